/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>
#include <sys/stat.h>

#include "cluster-error.h"
#include "cluster-fence-agents.h"
#include "cluster-lookup.h"
#include "cluster-run.h"
#include "cs-fence-agent.h"
#include "cs-fence-device.h"
#include "cs-fence-operations.h"
#include "cs-fence-schema.h"
#include "cs-fence-usage.h"
#include "cs-sbd-daemon.h"

/* What cluster-fence does with a fence agent. */

#define METADATA_MS 20000
#define DETECT_LIMIT_MS 60000
#define TRIES 3
/* What the library of fence-agents prints when it has done nothing. */
#define ALREADY_OFF "Success: Already OFF"
#define LOOK_AGAIN_US (G_USEC_PER_SEC / 2)

typedef struct
{
  const CsFencePlaces *places;
  const char *operation;
  const char *agent;
  const char *node;
  const char *plug;
  guint limit_ms;
  GVariant *parameters;
  int caller_fd;
} Request;

/* Other than before when the agent was replaced. NULL: it is not there */
static char *
name_version (Request *self)
{
  g_autofree char *path = g_build_filename (self->places->agents, self->agent, NULL);
  struct stat info;

  if (stat (path, &info) < 0)
    return NULL;
  return g_strdup_printf ("%s %" G_GINT64_FORMAT ".%09ld %" G_GINT64_FORMAT, self->agent, (gint64) info.st_mtim.tv_sec, info.st_mtim.tv_nsec, (gint64) info.st_size);
}

static CsFenceMetadata *
read_metadata (Request  *self,
               GError  **error)
{
  g_autoptr(CsFenceAgent) agent = cs_fence_agent_new (self->places->agents, self->agent, g_get_monotonic_time () + METADATA_MS * 1000, error);
  g_autofree char *output = NULL;
  const char *xml;
  int status;

  if (agent == NULL)
    return NULL;
  status = cs_fence_agent_run (agent, "metadata", &output, error);
  if (status < 0)
    return NULL;
  xml = status == 0 ? strchr (output, '<') : NULL; /* some warn before it */
  if (xml != NULL)
    return cs_fence_metadata_parse (xml, -1, error);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("%s did not return its metadata: %s"), self->agent, output);
  return NULL;
}

/* (transfer none): asked for once */
static CsFenceMetadata *
get_metadata (Request  *self,
              GError  **error)
{
  g_autofree char *version = name_version (self);
  CsFenceMetadata *metadata = version != NULL ? g_hash_table_lookup (self->places->known, version) : NULL;

  if (metadata != NULL)
    return metadata;
  metadata = read_metadata (self, error);
  if (metadata != NULL)
    g_hash_table_replace (self->places->known, version != NULL ? g_steal_pointer (&version) : g_strdup (""), metadata);
  return metadata;
}

static gboolean
is_given (Request          *self,
          CsFenceParameter *parameter)
{
  return g_variant_lookup (self->parameters, parameter->name, "&s", NULL) ||
         (parameter->obsoletes != NULL && g_variant_lookup (self->parameters, parameter->obsoletes, "&s", NULL));
}

static CsFenceAgent *
make_agent (Request          *self,
            CsFenceMetadata  *metadata,
            gint64            deadline_us,
            GError          **error)
{
  g_autoptr(CsFenceAgent) agent = cs_fence_agent_new (self->places->agents, self->agent, deadline_us, error);
  const char *plug_key = cs_fence_metadata_find (metadata, "plug") != NULL ? "plug" : cs_fence_metadata_find (metadata, "port") != NULL ? "port" : NULL;
  GVariantIter iter;
  const char *key, *value;

  if (agent == NULL)
    return NULL;
  agent->caller_fd = self->caller_fd;
  g_variant_iter_init (&iter, self->parameters);
  while (g_variant_iter_next (&iter, "{&s&s}", &key, &value))
    if (cs_fence_usage_is_passed (metadata, key, value) && !cs_fence_agent_add (agent, key, value, self->places->secrets, error))
      return NULL;
  if (*self->node != '\0' && !cs_fence_agent_add (agent, "nodename", self->node, self->places->secrets, error))
    return NULL;
  /* what the device is told for all nodes alike wins: it is one device a node then */
  if (*self->plug != '\0' && plug_key != NULL && !is_given (self, cs_fence_metadata_find (metadata, plug_key)) &&
      !cs_fence_agent_add (agent, plug_key, self->plug, self->places->secrets, error))
    return NULL;
  return g_steal_pointer (&agent);
}

static gboolean
is_answer (const char *action,
           int         status)
{
  return status == CS_FENCE_AGENT_OK || (status == CS_FENCE_AGENT_OFF && g_str_equal (action, "status"));
}

/* Again when it failed early; not when its time was over. Returns: the exit status of the agent, or -1 */
static int
run (Request       *self,
     CsFenceAgent  *agent,
     const char    *action,
     char         **output,
     GError       **error)
{
  gint64 begun_us = g_get_monotonic_time ();
  int status = -1;

  for (guint i = 0; i < TRIES; i++)
    {
      g_autofree char *said = NULL, *line = NULL;

      g_clear_error (error);
      status = cs_fence_agent_run (agent, action, &said, error);
      if (status >= 0 && is_answer (action, status))
        {
          if (output != NULL)
            *output = g_steal_pointer (&said);
          return status;
        }
      line = said != NULL ? cs_fence_usage_find_reason (said) : NULL;
      if (status >= 0)
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("%s failed at “%s” (exit status %d): %s"), self->agent, action, status,
                     line != NULL && *line != '\0' ? line : _("no error message"));
      if (g_get_monotonic_time () - begun_us > (agent->deadline_us - begun_us) * 7 / 10)
        break;
      g_usleep (LOOK_AGAIN_US);
    }
  return -1;
}

/* An agent that can tell is asked whether it is true. */
static gboolean
verify_off (Request          *self,
            CsFenceMetadata  *metadata,
            CsFenceAgent     *agent,
            gboolean         *is_verified,
            GError          **error)
{
  gboolean was_on = FALSE;
  int status = -1;

  *is_verified = cs_fence_metadata_has_action (metadata, "status");
  if (!*is_verified)
    return TRUE;
  for (;;)
    {
      status = run (self, agent, "status", NULL, error);
      was_on |= status == CS_FENCE_AGENT_OK;
      if (status != CS_FENCE_AGENT_OK || g_get_monotonic_time () + LOOK_AGAIN_US >= agent->deadline_us)
        break;
      g_usleep (LOOK_AGAIN_US);
    }
  if (status == CS_FENCE_AGENT_OFF)
    return TRUE;
  if (!was_on)
    return FALSE;
  /* The deadline can interrupt the last query. */
  g_clear_error (error);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("%s reported that it powered off “%s”, but the power status is still on"), self->agent, self->plug);
  return FALSE;
}

static gboolean
is (Request    *self,
    const char *operation)
{
  return g_str_equal (self->operation, operation);
}

static GVariant *
make_fenced (const char *output,
             gboolean    is_verified,
             gboolean    is_rebooted)
{
  return g_variant_new_parsed ("{'status': <''>, 'output': <%s>, 'verified': <%b>, 'rebooted': <%b>}", output, is_verified, is_rebooted);
}

/* A suspended machine would continue with its groups when it is next powered on, as after this fencing. Resuming it now,
 * before they start elsewhere, lets the second "off" discard its memory. A machine that runs in an error state is either
 * reset by "on", or makes it fail. */
static gboolean
switch_off (Request *self, CsFenceAgent *agent, char **output, GError **error)
{
  int before = cluster_fence_agent_is_silent (self->agent) ? run (self, agent, "status", NULL, error) : CS_FENCE_AGENT_OK;

  if (before < 0 || run (self, agent, "off", output, error) < 0)
    return FALSE;
  if (!cluster_fence_agent_may_misreport_off (self->agent) || (before != CS_FENCE_AGENT_OFF && strstr (*output, ALREADY_OFF) == NULL))
    return TRUE;
  if (run (self, agent, "on", NULL, error) >= 0)
    return run (self, agent, "off", NULL, error) >= 0;
  g_prefix_error (error, _("“%s” may only be suspended or in an error state, and cannot be powered on and off to rule that out: "), self->plug);
  return FALSE;
}

static GVariant *
fence (Request          *self,
       CsFenceMetadata  *metadata,
       CsFenceAgent     *agent,
       GError          **error)
{
  gboolean has_off = cs_fence_metadata_has_action (metadata, "off"), is_verified = FALSE;
  g_autofree char *output = NULL;

  if (!has_off && is (self, "hold-off"))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED, _("%s has no “off” action, so it cannot share a fence level with another device"), self->agent);
      return NULL;
    }
  if (!has_off || (is (self, "reboot") && cs_fence_usage_prefers_reboot (metadata, self->parameters)))
    {
      g_autoptr(GError) problem = NULL;

      if (run (self, agent, "reboot", &output, &problem) >= 0)
        return make_fenced (output, FALSE, TRUE);
      /* Some devices refuse to cycle a machine that is already off. */
      if (!has_off || g_get_monotonic_time () >= agent->deadline_us)
        {
          g_propagate_error (error, g_steal_pointer (&problem));
          return NULL;
        }
    }
  if (!switch_off (self, agent, &output, error) || !verify_off (self, metadata, agent, &is_verified, error))
    return NULL;
  return make_fenced (output, is_verified, FALSE);
}

static GVariant *
run_operation (Request          *self,
               CsFenceMetadata  *metadata,
               GError          **error)
{
  gboolean fences = is (self, "off") || is (self, "hold-off") || is (self, "reboot");
  guint limit_ms = self->limit_ms != 0 ? self->limit_ms : cs_fence_usage_get_limit_ms (metadata, self->parameters, fences || is (self, "on"));
  const char *action = is (self, "status") || is (self, "monitor") ? cs_fence_usage_choose_test (metadata, self->operation) : self->operation;
  g_autoptr(CsFenceAgent) agent = make_agent (self, metadata, g_get_monotonic_time () + (gint64) limit_ms * 1000, error);
  g_autofree char *output = NULL;
  int status;

  if (agent == NULL)
    return NULL;
  if (fences)
    return fence (self, metadata, agent, error);
  status = run (self, agent, action, &output, error);
  if (status < 0)
    return NULL;
  return g_variant_new_parsed ("{'status': <%s>, 'output': <%s>, 'ignores-plug': <%b>}", !g_str_equal (action, "status") ? "" : status == CS_FENCE_AGENT_OFF ? "off" : "on", output,
                               cs_fence_usage_ignores_plug (metadata, self->parameters));
}

/* The schema of the agent, with `unusable` (s) if it cannot fence. */
static GVariant *
describe (Request         *self,
          CsFenceMetadata *metadata)
{
  g_autoptr(GVariant) schema = g_variant_ref_sink (cs_fence_schema_new (metadata));
  g_auto(GVariantDict) result = G_VARIANT_DICT_INIT (schema);
  g_autoptr(GError) error = NULL;

  if (!cs_fence_usage_check_agent (metadata, self->agent, &error))
    g_variant_dict_insert (&result, "unusable", "s", error->message);
  return g_variant_dict_end (&result);
}

/* None is run for it: a package brings eighty. */
static GVariant *
list_agents (const char  *folder,
             GError     **error)
{
  g_autoptr(GDir) dir = g_dir_open (folder, 0, error);
  g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func (g_free);
  const char *name;

  if (dir == NULL)
    return NULL;
  while ((name = g_dir_read_name (dir)) != NULL)
    {
      g_autoptr(CsFenceAgent) agent = cs_fence_agent_new (folder, name, 0, NULL);

      if (agent != NULL && cluster_fence_agent_cuts_power (name) && cluster_fence_agent_get_proof (name) != CLUSTER_FENCE_PROOF_DUMMY)
        g_ptr_array_add (names, g_strdup (name));
    }
  g_ptr_array_sort (names, cluster_compare_strings);
  return g_variant_new_parsed ("{'agents': <%@as>}", g_variant_new_strv ((const char *const *) names->pdata, names->len));
}

static GVariant *
check_sbd (Request *self, GError **error)
{
  CsSbdHost host = { "/proc", "/sys/class/watchdog", self->places->agents };
  const ClusterRun detection = { .argv = CLUSTER_ARGV ("systemd-detect-virt", "--quiet", "--vm") };
  g_auto(ClusterRunResult) result = { 0 };
  g_autoptr(GError) problem = NULL;
  gboolean is_weak;

  host.is_virtual = cluster_run (&detection, DETECT_LIMIT_MS, &result, &problem);
  /* Without an answer, the watchdog of a virtual machine must not count as strong. */
  if (result.has_started && !result.has_ended)
    {
      g_propagate_error (error, g_steal_pointer (&problem));
      return NULL;
    }
  return cs_sbd_daemon_check (&host, self->parameters, self->plug, &is_weak, error) ? g_variant_new_parsed ("{'weak': <%b>}", is_weak) : NULL;
}

/**
 * cs_fence_operations_run:
 * @places: where agents and secrets are
 * @request: %CS_FENCE_REQUEST_TYPE
 * @caller_fd: the connection that brought it
 * @error: why not
 *
 * Carries out one request. Waits for the agent.
 *
 * Returns: (transfer floating) (nullable): what came of it, `a{sv}`
 */
GVariant *
cs_fence_operations_run (const CsFencePlaces  *places,
                         GVariant             *request,
                         int                   caller_fd,
                         GError              **error)
{
  static const char *const operations[] = { "metadata", "monitor", "status", "off", "hold-off", "reboot", "on", "list", NULL };
  Request self = { .places = places, .caller_fd = caller_fd };
  g_autoptr(GVariant) parameters = NULL;
  CsFenceMetadata *metadata;

  g_variant_get (request, "(&s&s&s&su@a{ss})", &self.operation, &self.agent, &self.node, &self.plug, &self.limit_ms, &parameters);
  self.parameters = parameters;
  if (g_str_equal (self.operation, "agents"))
    return list_agents (places->agents, error);
  if (is (&self, "sbd"))
    return check_sbd (&self, error);
  if (!g_strv_contains (operations, self.operation))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("“%s” is not a valid fence agent operation"), self.operation);
      return NULL;
    }
  metadata = get_metadata (&self, error);
  if (metadata == NULL)
    return NULL;
  if (is (&self, "metadata"))
    return describe (&self, metadata);
  return cs_fence_usage_check_agent (metadata, self.agent, error) ? run_operation (&self, metadata, error) : NULL;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-process-private.h"
#include "cluster-resource-private.h"
#include "cs-entry-points.h"
#include "cs-entry-probe.h"
#include "cs-entry-role.h"
#include "cs-health-spec.h"
#include "cs-hosted-secrets.h"
#include "cs-monitor-wire.h"
#include "cs-resource-log.h"

static void
host_log (ClusterResource *resource, GLogLevelFlags level, const char *message)
{
  g_autofree char *scrubbed = cs_hosted_secrets_scrub (resource->host_data, message);

  cs_resource_log_write (resource, level, scrubbed);
}

static gboolean
host_report (ClusterResource *resource, guint checkpoint, const char *message)
{
  return !cluster_resource_is_cancelled (resource);
}

static void
host_complete (ClusterResource *resource, ClusterResourceResult result, const GError *error)
{
}

static void
host_add_source (ClusterResource *resource, GSource *source)
{
}

static void
host_suspect (ClusterResource *resource, const char *message, gboolean certain)
{
}

static void
host_quorum_lost (ClusterResource *resource, const char *message)
{
}

static void
host_set_status (ClusterResource *resource, const char *name, GVariant *value)
{
}

static char *
host_scrub (ClusterResource *resource, const char *text)
{
  return cs_hosted_secrets_scrub (resource->host_data, text);
}

/* A temporary instance has no state in the cluster, so only its log messages go anywhere. */
static const ClusterResourceHost temporary_host = {
  .log = host_log,
  .report = host_report,
  .complete = host_complete,
  .add_source = host_add_source,
  .suspect = host_suspect,
  .quorum_lost = host_quorum_lost,
  .set_status = host_set_status,
  .scrub = host_scrub,
};

static CsProbeResult
call_probe (CsCall *call, ClusterResource *resource, GVariant *config, char **message)
{
  static const CsProbeResult results[] = {
    [CLUSTER_PROBE_UNKNOWN] = CS_PROBE_UNKNOWN, [CLUSTER_PROBE_STOPPED] = CS_PROBE_STOPPED,
    [CLUSTER_PROBE_RUNNING] = CS_PROBE_RUNNING, [CLUSTER_PROBE_PRESUMED] = CS_PROBE_PRESUMED,
    [CLUSTER_PROBE_PARTIAL] = CS_PROBE_PARTIAL, [CLUSTER_PROBE_SHARED] = CS_PROBE_SHARED,
  };
  g_autoptr (GError) error = NULL;
  guint result;

  if (call->table->probe == NULL)
    return CS_PROBE_SKIPPED;
  g_clear_pointer (&resource->node_addresses, g_strfreev);
  g_variant_lookup (config, "NodeAddresses", "^as", &resource->node_addresses);
  g_clear_pointer (&resource->disks, g_strfreev);
  g_variant_lookup (config, "Disks", "^as", &resource->disks);
  cs_call_enter (call, "probe");
  result = call->table->probe (resource, message, &error);
  cs_call_leave (call);
  if (result == CLUSTER_PROBE_UNKNOWN || result >= G_N_ELEMENTS (results))
    {
      g_free (*message);
      *message = error != NULL ? g_strdup (error->message) : NULL;
      return CS_PROBE_UNKNOWN;
    }
  if (result == CLUSTER_PROBE_STOPPED)
    {
      g_free (*message);
      *message = g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND) ? g_strdup (error->message) : NULL;
    }
  if (cs_probe_result_is_found (results[result]) && cs_entry_has_roles (call->table, resource))
    call->role = cs_entry_ask_role (call, resource, NULL);
  return results[result];
}

static gboolean
lacks_required_property (const ClusterResourceTable *table, GVariant *properties)
{
  for (const ClusterPropertySpec *spec = table->properties; spec != NULL && spec->name != NULL; spec++)
    {
      g_autoptr (GVariant) value = properties != NULL ? g_variant_lookup_value (properties, spec->name, NULL) : NULL;

      if ((spec->flags & CLUSTER_PROPERTY_REQUIRED) != 0 && value == NULL)
        return TRUE;
    }
  return FALSE;
}

static void
set_properties (ClusterResource *resource, const ClusterResourceTable *table, GVariant *config, GVariant *properties)
{
  g_autoptr (GVariant) resolved =
    properties != NULL ? cs_hosted_secrets_resolve (resource->host_data, properties) : NULL;

  cs_hosted_secrets_take_config (resource->host_data, config, FALSE);
  cluster_resource_set_properties (resource, table->properties, resolved);
}

/* Probes on an instance of its own, so that the probe sees the current name and properties and leaves nothing behind.
 */
static CsProbeResult
probe_as (CsCall *call, GVariant *config, const char *id, const char *name, char **message)
{
  g_autoptr (GVariant) properties = g_variant_lookup_value (config, "Private", G_VARIANT_TYPE_VARDICT);
  g_autoptr (GVariant) clone = g_variant_lookup_value (config, "Clone", G_VARIANT_TYPE_VARDICT);
  ClusterResource *hosted = call->instance->resource, *resource;
  g_autoptr (GError) error = NULL;
  CsProbeResult result = CS_PROBE_UNKNOWN;
  g_autoptr (CsHostedSecrets) secrets = cs_hosted_secrets_new ();
  g_autofree char *said = NULL;
  const char *group = "", *node = "";
  CsVerdict verdict;

  if (call->table->probe == NULL || lacks_required_property (call->table, properties))
    return CS_PROBE_SKIPPED;
  g_variant_lookup (config, "Group", "&s", &group);
  g_variant_lookup (config, "Node", "&s", &node);
  resource = cluster_resource_new (&temporary_host, secrets, id, name, call->table->type_name, group, node,
                                   hosted->run_directory);
  resource->ask = hosted->ask;
  resource->ask_data = hosted->ask_data;
  set_properties (resource, call->table, config, properties);
  cluster_resource_set_clone (resource, clone);
  g_set_object (&resource->cancellable, cluster_resource_get_cancellable (hosted));
  g_variant_lookup (config, "PendingTimeoutMs", "u", &resource->pending_timeout_ms);
  cs_call_enter (call, "open");
  resource->instance = cluster_resource_is_cancelled (resource) ? NULL : call->table->open (resource, &error);
  cs_call_leave (call);
  if (resource->instance != NULL)
    result = call_probe (call, resource, config, &said);
  if (result == CS_PROBE_STOPPED && said == NULL)
    said = g_strdup (cs_hosted_secrets_get_problem (secrets, &verdict));
  *message = cs_hosted_secrets_scrub (secrets, error != NULL ? error->message : said);
  if (resource->instance != NULL && call->table->close != NULL)
    {
      cs_call_enter (call, "close");
      call->table->close (resource);
      cs_call_leave (call);
    }
  cluster_process_tree_kill (resource);
  cluster_process_forget (resource);
  cluster_resource_free (resource);
  return result;
}

/*
 * Another resource with the same properties belongs on this node. The copy is that resource's, unless the module tells
 * the two apart by name, as some OCF agents do. A probe under an unused name shows which is the case.
 */
static CsProbeResult
rule_out_twin (CsCall *call, GVariant *config, CsProbeResult result)
{
  g_autofree char *id = NULL, *message = NULL;
  gboolean has_twin = FALSE;

  if (!cs_probe_result_is_found (result) || !g_variant_lookup (config, "Twin", "b", &has_twin) || !has_twin)
    return result;
  id = g_strreverse (g_strdup (call->instance->resource->id));
  return probe_as (call, config, id, id, &message) == CS_PROBE_STOPPED ? result : CS_PROBE_SHARED;
}

static void
set_output (CsCall *call, CsProbeResult result, const char *message)
{
  g_autofree char *text = cs_wire_dup_message (message);

  call->is_quiet = TRUE;
  call->output = g_variant_ref_sink (
    g_variant_new_parsed ("{'result': <%u>, 'message': <%s>, 'role': <%u>}", (guint) result, text, (guint) call->role));
}

/* A resource that fails only its thorough check, such as an active unit that does not answer, has not stopped. */
static gboolean
is_still_running (CsCall *call)
{
  g_autofree char *message = NULL;
  gboolean looks_alive;

  if (call->table->looks_alive == NULL)
    return FALSE;
  cs_call_enter (call, "looks_alive");
  looks_alive = call->table->looks_alive (call->instance->resource);
  cs_call_leave (call);
  return looks_alive && call_probe (call, call->instance->resource, call->input, &message) == CS_PROBE_RUNNING;
}

/* A module's checks pass while it waits for an application that was stopped outside the cluster to come back. */
static gboolean
is_awaited (CsCall *call)
{
  ClusterResource *resource = call->instance->resource;
  g_autofree char *message = NULL;

  return cluster_resource_get_restart_count (resource) % 2 != 0
         && call_probe (call, resource, call->input, &message) == CS_PROBE_STOPPED;
}

/* Probes a resource that counts as online, in or after maintenance. It adopts a role that was changed by hand. */
void
cs_entry_probe_online (CsCall *call)
{
  ClusterResource *resource = call->instance->resource;
  g_autoptr (GError) error = NULL;
  gboolean is_alive;

  /* The monitor adopts it again when maintenance ends. */
  if (g_atomic_pointer_get (&call->instance->handed_back) != NULL)
    {
      call->role = cluster_resource_get_role (resource);
      set_output (call, CS_PROBE_MANAGED, NULL);
      return;
    }
  cs_call_enter (call, "is_alive");
  is_alive = call->table->is_alive (resource, &error);
  cs_call_leave (call);
  if (cluster_resource_get_role (resource) == CLUSTER_ROLE_NONE)
    is_alive = is_alive ? !is_awaited (call) : is_still_running (call);
  else if (is_alive)
    {
      call->role = cs_entry_ask_role (call, resource, NULL);
      is_alive = call->role == CLUSTER_ROLE_PRIMARY || call->role == CLUSTER_ROLE_REPLICA;
      if (is_alive)
        g_atomic_int_set (&resource->role, (int) call->role);
    }
  set_output (call, is_alive ? CS_PROBE_MANAGED : CS_PROBE_STOPPED, NULL);
}

/* Runs the thorough health check for a drill. A failure is only reported, as the error of @call. */
void
cs_entry_probe_health (CsCall *call)
{
  cs_entry_check (call);
  for (guint i = 0; call->is_alive && i < call->instance->checks->len; i++)
    {
      g_autofree char *message = NULL;

      call->is_alive = cs_health_spec_run (call->instance->checks->pdata[i], call,
                                           cluster_resource_get_cancellable (call->instance->resource), &message)
                       == CS_ANSWER_PASSED;
      if (!call->is_alive)
        g_set_error_literal (&call->error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, message);
    }
  if (call->is_alive)
    set_output (call, CS_PROBE_MANAGED, NULL);
}

/* @call: its input is the resource's configuration; see %CS_WIRE_PROBE_VERB for its output */
void
cs_entry_probe (CsCall *call)
{
  g_autofree char *message = NULL;
  const char *name = "";
  CsProbeResult result;

  g_variant_lookup (call->input, "Name", "&s", &name);
  result =
    rule_out_twin (call, call->input, probe_as (call, call->input, call->instance->resource->id, name, &message));
  set_output (call, result, message);
}

/* The earlier probe may be long ago, so the copy is looked for again right before it is touched. */
static CsProbeResult
probe_again (CsCall *call)
{
  ClusterResource *resource = call->instance->resource;
  g_autofree char *message = NULL;
  CsProbeResult result =
    rule_out_twin (call, call->instance->found, call_probe (call, resource, call->instance->found, &message));

  g_atomic_int_set (&resource->was_found, cs_probe_result_is_found (result));
  if (result == CS_PROBE_RUNNING || result == CS_PROBE_PRESUMED)
    g_atomic_int_set (&resource->was_started, TRUE);
  return result;
}

/* Returns: whether to call online. If not, the call has failed, and terminate removes what is left of the copy */
gboolean
cs_entry_probe_before_online (CsCall *call)
{
  if (probe_again (call) != CS_PROBE_PARTIAL)
    return TRUE;
  call->result = CLUSTER_RESOURCE_FAILED;
  g_set_error_literal (&call->error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                       _ ("the running copy failed before it could be adopted"));
  return FALSE;
}

/* Returns: whether to call offline. If not, the copy is gone and the call is done */
gboolean
cs_entry_probe_before_offline (CsCall *call)
{
  CsProbeResult result = probe_again (call);

  call->result = CLUSTER_RESOURCE_DONE;
  if (result == CS_PROBE_UNKNOWN) /* the earlier finding stands */
    g_atomic_int_set (&call->instance->resource->was_found, TRUE);
  return cs_probe_result_is_found (result) || result == CS_PROBE_UNKNOWN;
}

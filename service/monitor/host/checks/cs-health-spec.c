/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <ifaddrs.h>
#include <netinet/in.h>

#include "cluster-command.h"
#include "cluster-duration.h"
#include "cluster-error.h"
#include "cluster-resource-private.h"
#include "cluster-run.h"
#include "cs-health-request.h"
#include "cs-health-spec.h"
#include "cs-secret.h"

/* The timeout is counted in slices, so a stall of the monitor costs the command at most one of them. */
#define SLICE_MS 250
/* The exit codes with which a shell says that it cannot run a program */
#define EXIT_NOT_EXECUTABLE 126
#define EXIT_NOT_FOUND 127

static gboolean
has_check_command (const CsInstance *instance)
{
  return (instance->table->flags & CLUSTER_RESOURCE_FLAG_CHECK_COMMAND) != 0;
}

/* Returns: (transfer full) (nullable): a private property of the given type, if the module shares it with the check */
static GVariant *
dup_shared (CsInstance *instance, const char *name, const char *type)
{
  g_autoptr (GVariant) value =
    has_check_command (instance) ? cluster_resource_get_property (instance->resource, name) : NULL;

  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE (type)) ? g_steal_pointer (&value) : NULL;
}

static char *
dup_shared_text (CsInstance *instance, const char *name)
{
  g_autoptr (GVariant) value = dup_shared (instance, name, "s");

  return value != NULL && *g_variant_get_string (value, NULL) != '\0' ? g_variant_dup_string (value, NULL) : NULL;
}

static void
take_command (CsHealthSpec *self, CsInstance *instance, const char *property, const char *command, GError **error)
{
  g_autoptr (GVariant) environment = dup_shared (instance, "Environment", "as");

  cluster_command_parse (property, command, &self->argv, error);
  self->user = dup_shared_text (instance, "User");
  self->directory = dup_shared_text (instance, "CurrentDirectory");
  self->environment = environment != NULL ? g_variant_dup_strv (environment, NULL) : NULL;
}

static CsHealthSpec *
finish (CsHealthSpec *self, const char *target, const GError *error)
{
  self->source = g_variant_ref_sink (g_variant_new ("(smsuuub)", target, self->id, self->interval_ms, self->timeout_ms,
                                                    self->misses, self->only_reports));
  self->target = g_strdup (target);
  self->problem = error != NULL ? g_strdup (error->message) : NULL;
  if (self->url != NULL || self->argv != NULL || self->problem != NULL)
    return self;
  cs_health_spec_unref (self);
  return NULL;
}

/* Returns: (nullable): the HealthCheck in @config */
CsHealthSpec *
cs_health_spec_new (CsInstance *instance, GVariant *config)
{
  g_autoptr (GVariant) check = config != NULL ? g_variant_lookup_value (config, "Check", G_VARIANT_TYPE_VARDICT) : NULL;
  const char *target = "", *action = "auto", *address = NULL;
  g_autoptr (GError) error = NULL;
  CsHealthSpec *self;

  if (check == NULL || !g_variant_lookup (check, "Target", "&s", &target))
    return NULL;
  self = g_atomic_rc_box_new0 (CsHealthSpec);
  g_variant_lookup (check, "IntervalMs", "u", &self->interval_ms);
  g_variant_lookup (check, "TimeoutMs", "u", &self->timeout_ms);
  g_variant_lookup (check, "Misses", "u", &self->misses);
  g_variant_lookup (check, "Action", "&s", &action);
  g_variant_lookup (check, "Address", "&s", &address);
  g_variant_lookup (check, "Id", "s", &self->id);
  g_variant_lookup (check, "HasOwnLimits", "b", &self->has_own_limits);
  g_variant_lookup (check, "AsksHolder", "b", &self->asks_holder);
  g_variant_lookup (check, "HasPassed", "b", &self->is_trusted);
  self->only_reports = g_str_equal (action, "report");
  self->is_trusted |= g_str_equal (action, "recover");
  if (g_str_equal (target, CS_SECRET_PLACEHOLDER))
    g_set_error (
      &error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
      _ ("The secret %s is not set, because exports do not contain secrets. Set it with “cluster resource set”"),
      "HealthCheck");
  else if (cs_health_is_url (target))
    self->url = cs_health_url_parse (target, address, &error);
  else
    take_command (self, instance, "HealthCheck", target, &error);
  return finish (self, target, error);
}

/* Returns: (nullable): the CheckCommand of a module with %CLUSTER_RESOURCE_FLAG_CHECK_COMMAND, as a health check that
 * acts from the start and at its first miss */
CsHealthSpec *
cs_health_spec_new_for_module (CsInstance *instance, GVariant *config, guint is_alive_ms)
{
  g_autofree char *command = dup_shared_text (instance, "CheckCommand");
  g_autoptr (GVariant) timeout = command != NULL ? dup_shared (instance, "CheckTimeoutMs", "u") : NULL;
  g_autoptr (GError) error = NULL;
  const char *action = "";
  CsHealthSpec *self;

  if (timeout == NULL)
    return NULL;
  self = g_atomic_rc_box_new0 (CsHealthSpec);
  self->is_trusted = TRUE;
  self->interval_ms = is_alive_ms;
  self->timeout_ms = g_variant_get_uint32 (timeout);
  self->misses = 1;
  g_variant_lookup (config, "HealthCheckIntervalMs", "u", &self->interval_ms);
  g_variant_lookup (config, "HealthCheckMisses", "u", &self->misses);
  g_variant_lookup (config, "HealthCheckAction", "&s", &action);
  self->only_reports = g_str_equal (action, "report");
  take_command (self, instance, "CheckCommand", command, &error);
  return finish (self, command, error);
}

CsHealthSpec *
cs_health_spec_ref (CsHealthSpec *self)
{
  return g_atomic_rc_box_acquire (self);
}

static void
spec_clear (gpointer data)
{
  CsHealthSpec *self = data;

  g_variant_unref (self->source);
  g_clear_pointer (&self->url, cs_health_url_unref);
  g_strfreev (self->argv);
  g_strfreev (self->environment);
  g_free (self->target);
  g_free (self->problem);
  g_free (self->user);
  g_free (self->directory);
  g_free (self->id);
}

void
cs_health_spec_unref (CsHealthSpec *self)
{
  g_atomic_rc_box_release_full (self, spec_clear);
}

/* Whether the check goes to a virtual IP address that is not on this node. A miss then says nothing about the service.
 */
gboolean
cs_health_spec_has_lost_address (const CsHealthSpec *self)
{
  g_autoptr (GInetAddress) wanted = NULL;
  struct ifaddrs *all;
  gboolean is_here = FALSE;

  if (self->url == NULL || !(self->url->has_default_host || self->asks_holder) || self->url->host == NULL)
    return FALSE;
  wanted = g_inet_address_new_from_string (self->url->host);
  if (wanted == NULL || g_inet_address_get_is_loopback (wanted) || getifaddrs (&all) != 0)
    return FALSE;
  for (const struct ifaddrs *one = all; one != NULL && !is_here; one = one->ifa_next)
    if (one->ifa_addr != NULL && one->ifa_addr->sa_family == g_inet_address_get_family (wanted))
      is_here =
        memcmp (one->ifa_addr->sa_family == AF_INET ? (void *) &((struct sockaddr_in *) one->ifa_addr)->sin_addr
                                                    : (void *) &((struct sockaddr_in6 *) one->ifa_addr)->sin6_addr,
                g_inet_address_to_bytes (wanted), g_inet_address_get_native_size (wanted))
        == 0;
  freeifaddrs (all);
  return !is_here;
}

static void
touch_call_cb (int pid, guint waited_ms, gpointer call)
{
  cs_call_touch (call);
}

static CsHealthAnswer
run_command (const CsHealthSpec *self, CsCall *call, GCancellable *cancellable, char **message)
{
  const ClusterRun run = { .argv = (const char *const *) self->argv,
                           .resource = call->instance->resource,
                           .directory = self->directory,
                           .environment = (const char *const *) self->environment,
                           .user = self->user,
                           .output = CLUSTER_RUN_OUTPUT_TAIL,
                           .quote = CLUSTER_RUN_QUOTE_LAST_LINE,
                           .cancellable = cancellable,
                           .tick = touch_call_cb,
                           .tick_data = call,
                           .tick_ms = SLICE_MS };
  g_auto (ClusterRunResult) result = { 0 };
  g_autoptr (GError) error = NULL;

  if (cluster_run (&run, self->timeout_ms, &result, &error))
    {
      *message = g_strdup_printf (_ ("'%.256s' succeeded"), self->argv[0]);
      return CS_ANSWER_PASSED;
    }
  *message = g_strdup (error->message);
  if (!result.has_started || result.exit_code == EXIT_NOT_EXECUTABLE || result.exit_code == EXIT_NOT_FOUND)
    return CS_ANSWER_UNKNOWN;
  return result.has_ended ? CS_ANSWER_MISSED : CS_ANSWER_TIMED_OUT;
}

/* Runs the check once on the thread of @call, and blocks. The answer means nothing if it was canceled. */
CsHealthAnswer
cs_health_spec_run (const CsHealthSpec *self, CsCall *call, GCancellable *cancellable, char **message)
{
  gboolean (*is_going_down) (void) = call->instance->resource->is_going_down;
  CsHealthAnswer answer = CS_ANSWER_UNKNOWN;

  if (self->problem != NULL)
    *message = g_strdup (self->problem);
  else if (self->url != NULL)
    answer = cs_health_request_run (self->url, self->timeout_ms, message);
  else
    answer = run_command (self, call, cancellable, message);
  if (answer != CS_ANSWER_PASSED && is_going_down != NULL && !g_cancellable_is_cancelled (cancellable)
      && is_going_down ())
    answer = CS_ANSWER_UNKNOWN;
  return answer;
}

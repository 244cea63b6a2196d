/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "ocf-check.h"
#include "ocf-engine.h"
#include "ocf-instance.h"
#include "ocf-meta.h"
#include "ocf-shells.h"

/* The longest that terminate waits for one action. */
#define TERMINATE_LIMIT_MS 60000

gpointer
ocf_instance_open (ClusterResource *resource, GError **error)
{
  OcfInstance *self = g_new0 (OcfInstance, 1);

  g_mutex_init (&self->lock);
  g_mutex_init (&self->setup_lock);
  return self;
}

void
ocf_instance_close (ClusterResource *resource)
{
  OcfInstance *self = cluster_resource_get_instance (resource);

  ocf_shells_leave (resource);
  g_clear_pointer (&self->setup, ocf_setup_unref);
  g_mutex_clear (&self->setup_lock);
  g_mutex_clear (&self->lock);
  g_free (self);
}

/* Reads the setup. Recurring checks reuse the last one while the properties are unchanged. */
OcfSetup *
ocf_instance_take_setup (ClusterResource *resource, gboolean is_recurring, GError **error)
{
  OcfInstance *self = cluster_resource_get_instance (resource);
  OcfSetup *setup = NULL;

  g_mutex_lock (&self->setup_lock);
  if (is_recurring && self->setup != NULL && ocf_setup_is_current (self->setup, resource))
    setup = ocf_setup_ref (self->setup);
  g_mutex_unlock (&self->setup_lock);
  if (setup != NULL)
    return setup;
  setup = ocf_setup_read (resource, error);
  if (setup == NULL)
    return NULL;
  g_mutex_lock (&self->setup_lock);
  g_clear_pointer (&self->setup, ocf_setup_unref);
  self->setup = ocf_setup_ref (setup);
  g_mutex_unlock (&self->setup_lock);
  return setup;
}

/* As ocf_instance_take_setup(), for an action that can wait for metadata that the agent has failed to give so far. */
OcfSetup *
ocf_instance_take_described_setup (ClusterResource *resource, gboolean is_recurring, GError **error)
{
  g_autoptr (OcfSetup) setup = ocf_instance_take_setup (resource, is_recurring, error);

  if (setup != NULL && setup->metadata == NULL && ocf_setup_retry_metadata (setup, resource, is_recurring))
    return ocf_instance_take_setup (resource, FALSE, error);
  return g_steal_pointer (&setup);
}

/* Returns: the check level of recurring checks */
guint
ocf_instance_get_depth (ClusterResource *resource)
{
  OcfInstance *self = cluster_resource_get_instance (resource);
  guint depth = (guint) cluster_resource_get_integer (resource, "MonitorDepth");

  return depth != self->refused_depth ? depth : 0;
}

static OcfCall
describe_call (ClusterResource *resource,
               OcfSetup *setup,
               const char *action,
               const char *timeout_property,
               char **meta)
{
  return (OcfCall){
    .identity = setup->identity,
    .action = action,
    .instance = setup->instance,
    .node = cluster_resource_get_node_name (resource),
    .parameters = setup->parameters,
    .meta = meta,
    .timeout_ms = ocf_setup_get_timeout (setup, resource, timeout_property, action),
  };
}

/* A container agent must not remove its container; see ocf-container.c. */
static char **
build_environment (const OcfCall *call)
{
  char **environment = ocf_environment_build (call);

  return ocf_engine_find (call->identity) != NULL ? g_environ_setenv (environment, "OCF_RESKEY_reuse", "true", TRUE)
                                                  : environment;
}

static OcfExit
run_locked (ClusterResource *resource,
            const OcfCall *call,
            char **environment,
            GCancellable *cancellable,
            char **reason)
{
  OcfInstance *self = cluster_resource_get_instance (resource);
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  return ocf_action_run (resource, call, environment, cancellable, reason);
}

/* Runs @action once, until it ends, times out or is cancelled. @notification: (nullable): see ocf_meta_build() */
OcfExit
ocf_instance_run (ClusterResource *resource,
                  OcfSetup *setup,
                  const char *action,
                  const char *timeout_property,
                  const char *const *notification,
                  char **reason)
{
  OcfInstance *self = cluster_resource_get_instance (resource);
  gboolean is_recovery = g_atomic_int_get (&self->is_recovering) && notification != NULL
                         && g_str_equal (notification[0], "pre") && g_str_equal (notification[1], "promote");
  g_auto (GStrv) meta = is_recovery ? ocf_meta_build_recovery (resource, setup, "promote")
                                    : ocf_meta_build (resource, setup, TRUE, notification);

  return ocf_instance_run_with_meta (resource, setup, action, timeout_property, meta, reason);
}

/* As ocf_instance_run(). @meta: NAME=VALUE entries */
OcfExit
ocf_instance_run_with_meta (ClusterResource *resource,
                            OcfSetup *setup,
                            const char *action,
                            const char *timeout_property,
                            char **meta,
                            char **reason)
{
  const OcfCall call = describe_call (resource, setup, action, timeout_property, meta);
  g_auto (GStrv) environment = build_environment (&call);

  return run_locked (resource, &call, environment, cluster_resource_get_cancellable (resource), reason);
}

/* These agents wait a minute for their guest by default. A node that has lost its lease has only TerminateTimeoutMs. */
static char **
add_force (char **environment, const OcfIdentity *identity)
{
  if (g_str_equal (identity->type, "VirtualDomain"))
    return g_environ_setenv (environment, "OCF_RESKEY_force_stop", "true", TRUE);
  if (g_str_equal (identity->type, "podman") || g_str_equal (identity->type, "docker"))
    return g_environ_setenv (environment, "OCF_RESKEY_force_kill", "true", TRUE);
  return environment;
}

static OcfExit
run_finally (ClusterResource *resource,
             OcfSetup *setup,
             const char *action,
             const char *timeout_property,
             char **meta,
             char **reason)
{
  OcfCall call = describe_call (resource, setup, action, timeout_property, meta);
  g_auto (GStrv) environment = NULL;

  call.timeout_ms = MIN (call.timeout_ms, TERMINATE_LIMIT_MS);
  environment = add_force (build_environment (&call), setup->identity);
  return run_locked (resource, &call, environment, NULL, reason);
}

/* Runs @action for terminate: it cannot be cancelled, and its timeout is limited. */
OcfExit
ocf_instance_run_finally (ClusterResource *resource,
                          OcfSetup *setup,
                          const char *action,
                          const char *timeout_property,
                          char **reason)
{
  g_auto (GStrv) meta = ocf_meta_build (resource, setup, TRUE, NULL);

  return run_finally (resource, setup, action, timeout_property, meta, reason);
}

/* Sends the notification of ocf_meta_build_recovery(), during terminate. */
void
ocf_instance_notify_recovery (ClusterResource *resource, OcfSetup *setup, gboolean is_primary)
{
  g_auto (GStrv) meta = ocf_meta_build_recovery (resource, setup, is_primary ? "demote" : "stop");
  g_autofree char *reason = NULL;

  run_finally (resource, setup, "notify", "NotifyTimeoutMs", meta, &reason);
}

/* Runs the recurring monitor. */
OcfExit
ocf_instance_run_check (ClusterResource *resource, OcfSetup *setup, char **reason)
{
  OcfInstance *self = cluster_resource_get_instance (resource);
  g_auto (GStrv) meta = ocf_meta_build (resource, setup, FALSE, NULL);
  OcfCall call = describe_call (resource, setup, "monitor", "MonitorTimeoutMs", meta);
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  call.interval_ms = OCF_MONITOR_INTERVAL_MS;
  call.depth = ocf_instance_get_depth (resource);
  return ocf_check_run (resource, setup, &call, cluster_resource_get_cancellable (resource), reason);
}

void
ocf_instance_set_error (GError **error, const OcfSetup *setup, const char *action, OcfExit code, const char *reason)
{
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("'%s' action of agent '%s': %s (exit code %d)%s%s"),
               action, setup->identity->text, ocf_action_describe (code), (int) code, *reason != '\0' ? ": " : "",
               reason);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <signal.h>

#include "cluster-error.h"
#include "service-bus.h"
#include "service-choices.h"
#include "service-order.h"
#include "service-probe.h"
#include "service-start.h"
#include "service-unit.h"

/* A job ends by the limits in its unit file; the cluster's own limit is PendingTimeout. */
#define JOB_LIMIT_MS (24u * 3600 * 1000)
#define TERMINATE_LIMIT_MS 15000

typedef struct
{
  GMutex lock;
  ServiceWatch *watch; /* (nullable) (owned): guarded by @lock */
} Service;

static void
set_watch (ClusterResource *resource,
           ServiceWatch    *watch)
{
  Service *service = cluster_resource_get_instance (resource);
  ServiceWatch *old;

  g_mutex_lock (&service->lock);
  old = service->watch;
  service->watch = watch;
  g_mutex_unlock (&service->lock);
  if (old != NULL)
    service_watch_free (old);
}

static gboolean
is_watched (ClusterResource *resource)
{
  Service *service = cluster_resource_get_instance (resource);
  gboolean has_watch;

  g_mutex_lock (&service->lock);
  has_watch = service->watch != NULL;
  g_mutex_unlock (&service->lock);
  return has_watch;
}

static gpointer
service_open (ClusterResource  *resource,
              GError          **error)
{
  Service *service = g_new0 (Service, 1);

  g_mutex_init (&service->lock);
  return service;
}

static void
service_close (ClusterResource *resource)
{
  Service *service = cluster_resource_get_instance (resource);

  set_watch (resource, NULL);
  g_mutex_clear (&service->lock);
  g_free (service);
}

static char *
get_unit (ClusterResource  *resource,
          GError          **error)
{
  g_autofree char *name = cluster_resource_dup_string (resource, "ServiceName");

  return service_unit_parse_name (name, error);
}

static gboolean
state_cb (const char *state,
          gpointer    user_data)
{
  ClusterResource *resource = user_data;
  g_autofree char *unit = get_unit (resource, NULL);

  if (*state == '\0')
    cluster_resource_suspect (resource, _("systemd was started anew"));
  else
    cluster_resource_signal_failure (resource, _("'%s' is %s; 'journalctl -u %s' has what it printed"), unit, state, unit);
  return G_SOURCE_CONTINUE;
}

static void
watch_unit (ClusterResource *resource,
            const char      *path)
{
  ServiceWatch *watch = service_watch_new (path);
  GSource *source = service_watch_get_source (watch);

  g_source_set_callback (source, G_SOURCE_FUNC (state_cb), resource, NULL);
  set_watch (resource, watch);
  cluster_resource_add_source (resource, source);
}

/* Why a unit is not active, in systemd's words */
static void
set_inactive_error (GError     **error,
                    const char  *unit,
                    const char  *path,
                    const char  *what)
{
  g_autofree char *result = service_unit_get_property (path, "org.freedesktop.systemd1.Service", "Result", NULL);

  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("'%s' %s (%s); 'journalctl -u %s' has what it printed"), unit, what,
               result != NULL ? result : "", unit);
}

/* Forgets how often the unit failed, or systemd may refuse to start it so soon. It is started also when this fails. */
static void
forget_failures (const char *unit)
{
  GVariant *reply = service_bus_call (NULL, NULL, "ResetFailedUnit", g_variant_new ("(s)", unit), NULL, NULL);

  g_clear_pointer (&reply, g_variant_unref);
}

/*
 * A unit that runs already has not seen what comes before it in the group: it would serve what lies under a file system that is mounted now, or listen
 * without the address. It is started anew, unless a probe has found that it can be adopted, or the cluster started it and only its resource monitor has ended since.
 */
static const char *
choose_method (ClusterResource *resource,
               const char      *unit,
               const char      *path)
{
  g_autofree char *state = NULL;

  if (!service_unit_is_active (path, &state, NULL))
    {
      if (g_strcmp0 (state, "failed") == 0)
        forget_failures (unit);
      return "StartUnit";
    }
  if (cluster_resource_was_found (resource))
    return "StartUnit";
  if (service_start_is_known (resource, path))
    {
      cluster_resource_log (resource, G_LOG_LEVEL_INFO, _("'%s' has run on without a resource monitor, and is taken over"), unit);
      return "StartUnit";
    }
  cluster_resource_log (resource, G_LOG_LEVEL_WARNING, _("'%s' was running already and is restarted; only the cluster should start it"), unit);
  return "RestartUnit";
}

static gboolean
start_unit (ClusterResource  *resource,
            const char       *unit,
            const char       *path,
            GError          **error)
{
  g_autofree char *result = NULL;
  g_autofree char *text = NULL;

  result = service_bus_run_job (choose_method (resource, unit, path), unit, JOB_LIMIT_MS, cluster_resource_get_cancellable (resource), error);
  if (result == NULL)
    return FALSE;
  if (!g_str_equal (result, "done"))
    {
      text = g_strdup_printf (_("was not started: %s"), result);
      set_inactive_error (error, unit, path, text);
      return FALSE;
    }
  return TRUE;
}

static ClusterResourceResult
service_online (ClusterResource  *resource,
                GError          **error)
{
  g_autofree char *unit = get_unit (resource, error);
  g_autofree char *path = NULL;
  g_autofree char *state = NULL;
  g_autofree char *text = NULL;
  g_autoptr(GError) problem = NULL;

  if (unit == NULL)
    return CLUSTER_RESOURCE_NOT_ON_ANY_NODE;
  path = service_unit_find (unit, &problem);
  if (path == NULL)
    {
      gboolean is_impossible = g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND)
                               || g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY);

      g_propagate_error (error, g_steal_pointer (&problem));
      return is_impossible ? CLUSTER_RESOURCE_NOT_ON_THIS_NODE : CLUSTER_RESOURCE_FAILED;
    }
  cluster_resource_report (resource, 1, _("systemd starts '%s'"), unit);
  if (!start_unit (resource, unit, path, error))
    return CLUSTER_RESOURCE_FAILED;
  watch_unit (resource, path);
  /* The watch sees what happens from now on; this, what happened before. */
  if (service_unit_is_active (path, &state, error))
    {
      service_start_note (resource, path);
      service_order_before_cluster (path);
      return CLUSTER_RESOURCE_DONE;
    }
  if (state != NULL)
    {
      text = g_strdup_printf (_("was started and is %s now"), state);
      set_inactive_error (error, unit, path, text);
    }
  return CLUSTER_RESOURCE_FAILED;
}

/* Whether it neither runs nor can be started: systemd refuses to stop such a unit. */
static gboolean
is_absent (const char *unit)
{
  g_autofree char *path = service_unit_load (unit, NULL);
  g_autofree char *load = path != NULL ? service_unit_get_property (path, NULL, "LoadState", NULL) : NULL;
  g_autofree char *state = NULL;

  if (load == NULL || g_str_equal (load, "loaded"))
    return FALSE;
  state = service_unit_get_property (path, NULL, "ActiveState", NULL);
  return g_strcmp0 (state, "inactive") == 0 || g_strcmp0 (state, "failed") == 0;
}

static ClusterResourceResult
service_offline (ClusterResource  *resource,
                 GError          **error)
{
  g_autofree char *unit = get_unit (resource, NULL);
  g_autofree char *result = NULL;

  set_watch (resource, NULL);
  service_start_forget (resource);
  /* With a name that cannot be one it was never online. */
  if (unit == NULL)
    return CLUSTER_RESOURCE_DONE;
  if (is_absent (unit))
    return CLUSTER_RESOURCE_DONE;
  result = service_bus_run_job ("StopUnit", unit, JOB_LIMIT_MS, cluster_resource_get_cancellable (resource), error);
  if (result == NULL)
    return CLUSTER_RESOURCE_FAILED;
  if (g_str_equal (result, "done"))
    return CLUSTER_RESOURCE_DONE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("'%s' was not stopped: %s; 'systemctl status %s' says more"), unit, result, unit);
  return CLUSTER_RESOURCE_FAILED;
}

/* Killed first, so that the stop has nothing to wait for. A unit runs on while systemd does not answer. */
static void
service_terminate (ClusterResource *resource)
{
  g_autofree char *unit = get_unit (resource, NULL);
  g_autofree char *path = NULL;
  g_autofree char *result = NULL;
  g_autoptr(GVariant) killed = NULL;
  g_autoptr(GError) error = NULL;

  set_watch (resource, NULL);
  service_start_forget (resource);
  if (unit == NULL)
    return;
  path = service_unit_load (unit, &error);
  if (path != NULL && !is_absent (unit))
    {
      killed = service_bus_call (NULL, NULL, "KillUnit", g_variant_new ("(ssi)", unit, "all", SIGKILL), NULL, NULL);
      result = service_bus_run_job ("StopUnit", unit, TERMINATE_LIMIT_MS, NULL, &error);
    }
  if (error == NULL || (path != NULL && is_absent (unit)))
    return;
  if (cluster_resource_was_started (resource))
    cluster_resource_signal_remains (resource, "%s", error->message);
  else
    cluster_resource_log (resource, G_LOG_LEVEL_CRITICAL, "%s", error->message);
}

static gboolean
service_is_alive (ClusterResource  *resource,
                  GError          **error)
{
  g_autofree char *unit = get_unit (resource, error);
  g_autofree char *path = unit != NULL ? service_unit_load (unit, error) : NULL;
  g_autofree char *state = NULL;
  g_autofree char *text = NULL;

  if (path == NULL)
    return FALSE;
  if (service_unit_is_active (path, &state, error))
    return TRUE;
  /* Offline follows, and waits for its end. */
  if (state != NULL && is_watched (resource) && service_bus_is_going_down ())
    return TRUE;
  if (state != NULL)
    {
      text = g_strdup_printf (_("is %s"), state);
      set_inactive_error (error, unit, path, text);
    }
  return FALSE;
}

static gboolean
service_looks_alive (ClusterResource *resource)
{
  return service_is_alive (resource, NULL);
}

static ClusterResourceResult
service_type_control (const char  *type_name,
                      const char  *verb,
                      GVariant    *input,
                      GVariant   **output,
                      GError     **error)
{
  return service_choices_run (verb, input, output, error);
}

static const ClusterPropertySpec properties[] = {
  { "ServiceName", "s", NULL, 0, 0, NULL, NULL, CLUSTER_PROPERTY_REQUIRED | CLUSTER_PROPERTY_RESTART, N_("The systemd service, as nginx.service") },
  { NULL },
};

static const ClusterResourceTable table = {
  .abi = CLUSTER_RESOURCE_ABI,
  .size = sizeof (ClusterResourceTable),
  .type_name = "generic-service",
  .display_name = N_("Generic Service"),
  .description = N_("A service that systemd starts and stops"),
  .version = PACKAGE_VERSION,
  .properties = properties,
  .open = service_open,
  .close = service_close,
  .online = service_online,
  .offline = service_offline,
  .probe = service_probe,
  .terminate = service_terminate,
  .looks_alive = service_looks_alive,
  .is_alive = service_is_alive,
  .resource_type_control = service_type_control,
};

const ClusterResourceTable *
cluster_resource_startup (const char  *type_name,
                          guint        abi_min,
                          guint        abi_max,
                          GError     **error)
{
  if (g_str_equal (type_name, table.type_name) && abi_min <= CLUSTER_RESOURCE_ABI && CLUSTER_RESOURCE_ABI <= abi_max)
    return &table;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE, _("this module serves '%s' with Resource API %d only"), table.type_name,
               CLUSTER_RESOURCE_ABI);
  return NULL;
}

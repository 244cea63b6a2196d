/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-process-private.h"
#include "cluster-resource-health.h"
#include "service-application.h"
#include "service-bus.h"
#include "service-claim.h"
#include "service-compose-stray.h"
#include "service-family.h"
#include "service-job.h"
#include "service-launch.h"
#include "service-order.h"
#include "service-start.h"
#include "service-stop.h"
#include "service-unit.h"

/* Returns a member other than the first that runs although only the cluster should start it. */
static const ServiceMember *
find_stray (ClusterResource *resource, GPtrArray *family)
{
  for (guint i = 1; i < family->len; i++)
    {
      ServiceMember *member = family->pdata[i];

      if (!member->is_trigger && service_member_is_running (member) && !service_claim_covers (resource, member)
          && (member->is_started || service_member_lists (family->pdata[0], "Triggers", member->name)))
        return member;
    }
  return NULL;
}

/*
 * A unit that runs already has not seen what comes before it in the group: it would serve the files below a new mount,
 * or listen without the virtual IP address. So it is restarted, unless the cluster started it or a probe adopted it.
 */
static const char *
choose_method (ClusterResource *resource, GPtrArray *family, const ServiceLimit *limit, GError **error)
{
  const ServiceMember *root = family->pdata[0];
  const ServiceMember *stray = find_stray (resource, family);
  gboolean is_active = service_member_is_active (root);

  if (is_active && service_start_is_known (resource, root->invocation))
    {
      cluster_resource_log (resource, G_LOG_LEVEL_INFO, _ ("'%s' kept running without a resource monitor; adopting it"),
                            root->name);
      return "StartUnit";
    }
  if (is_active ? cluster_resource_was_found (resource) : stray == NULL)
    return "StartUnit";
  cluster_resource_log (resource, G_LOG_LEVEL_WARNING,
                        _ ("'%s' was already running and is being restarted; only the cluster should start it"),
                        stray != NULL ? stray->name : root->name);
  if (stray == NULL)
    return "RestartUnit";
  return service_stop_cleanly (resource, root->name, limit, error) ? "StartUnit" : NULL;
}

/* The monitor freezes these units if another node may take over. */
static void
set_servers (ClusterResource *resource, GPtrArray *family)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new_null_terminated (family->len, g_free, TRUE);

  for (guint i = 0; i < family->len; i++)
    {
      const char *name = ((ServiceMember *) family->pdata[i])->name;

      if (i > 0 && service_claim_covers (resource, family->pdata[i]))
        continue;
      g_ptr_array_add (names, g_strdup (name));
      /* With Accept=yes, each connection gets a unit of its own. */
      if (g_str_has_suffix (name, ".socket") && strchr (name, '@') == NULL)
        g_ptr_array_add (names, g_strdup_printf ("%.*s@*.service", (int) (strrchr (name, '.') - name), name));
    }
  cluster_process_set_units (resource, (const char *const *) names->pdata);
}

/* Neither step is essential: if the unit depends on it, its start fails and says why. */
static void
prepare (ClusterResource *resource, GPtrArray *family, const ServiceLimit *limit)
{
  const ServiceMember *root = family->pdata[0];

  for (guint i = 0; i < family->len; i++)
    {
      const ServiceMember *member = family->pdata[i];

      cluster_resource_add_log_unit (resource, member->name);
      /* Resets the start rate limit. */
      if (g_str_equal (service_member_get_string (member, "ActiveState"), "failed"))
        {
          GVariant *reply =
            service_bus_call (NULL, NULL, "ResetFailedUnit", g_variant_new ("(s)", member->name), NULL, NULL);

          g_clear_pointer (&reply, g_variant_unref);
        }
      /* Offline stops an enabled socket, and a service may rely on it without declaring that. */
      if (service_member_lists (root, "TriggeredBy", member->name)
          && g_str_has_prefix (service_member_get_string (member, "UnitFileState"), "enabled"))
        g_free (service_job_run ("StartUnit", member->name, limit, NULL));
    }
}

/* These may be disabled here, so systemd may not have loaded them, and they are not in the family yet. */
static void
start_triggers (ClusterResource *resource, const char *property, const ServiceMember *root, const ServiceLimit *limit)
{
  g_auto (GStrv) names = cluster_resource_dup_strv (resource, property);

  for (guint i = 0; names[i] != NULL; i++)
    {
      g_autoptr (ServiceMember) unit = service_member_read (names[i], NULL);

      if (unit != NULL && service_member_lists (unit, "Triggers", root->name))
        g_free (service_job_run ("StartUnit", unit->name, limit, NULL));
    }
}

static gboolean
start (ClusterResource *resource, const char *unit, const ServiceLimit *limit, gboolean *is_started, GError **error)
{
  g_autoptr (GPtrArray) family = service_family_read (resource, unit, error);
  const ServiceMember *root = family != NULL ? family->pdata[0] : NULL;
  g_autofree char *result = NULL;
  g_autofree char *text = NULL;
  const char *method;

  if (family == NULL)
    return FALSE;
  if (service_member_is_system_target (root))
    {
      service_unit_set_system_target_error (error, root->name);
      return FALSE;
    }
  method = *is_started ? "StartUnit" : choose_method (resource, family, limit, error);
  if (method == NULL)
    return FALSE;
  if (!service_member_is_running (root) && !service_compose_stop_strays (root, limit, FALSE, error))
    return FALSE;
  set_servers (resource, family);
  prepare (resource, family, limit);
  start_triggers (resource, "TriggerUnits", root, limit);
  start_triggers (resource, "BootUnits", root, limit);
  result = service_job_run (method, unit, limit, error);
  if (result == NULL)
    return FALSE;
  *is_started = g_str_equal (result, "done");
  if (*is_started)
    return TRUE;
  text = g_strdup_printf (_ ("failed to start: %s"), result);
  service_unit_set_inactive_error (error, root->name, root->path, text);
  return FALSE;
}

/* The job of a unit does not wait for the units that it pulls in, unless it is ordered after them. */
static GPtrArray *
wait_for_members (ClusterResource *resource, const char *unit, const ServiceLimit *limit, GError **error)
{
  gint64 since = g_get_monotonic_time ();

  do
    {
      g_autoptr (GPtrArray) family = service_family_read (resource, unit, error);
      gboolean is_starting = FALSE;

      for (guint i = 1; family != NULL && i < family->len; i++)
        {
          const ServiceMember *member = family->pdata[i];

          is_starting |= member->is_started && service_member_get_job (member) != NULL;
        }
      if (!is_starting)
        return g_steal_pointer (&family);
    }
  while (service_limit_pause (limit, since, unit, error));
  return NULL;
}

/* Whether a member is inactive by design: it is masked or missing, a condition skipped it, or it is a finished job. */
static gboolean
is_excused (const ServiceMember *member, GError **error)
{
  const char *load = service_member_get_string (member, "LoadState");
  g_autoptr (GVariant) type = NULL;
  g_autofree char *result = NULL;
  guint64 checked_at = 0;

  if (!g_str_equal (service_member_get_string (member, "ActiveState"), "inactive"))
    return FALSE;
  g_variant_lookup (member->properties, "ConditionTimestampMonotonic", "t", &checked_at);
  if (checked_at == 0)
    return g_str_equal (load, "masked") || g_str_equal (load, "not-found");
  if (!service_member_get_flag (member, "ConditionResult", TRUE))
    return TRUE;
  if (!service_member_get_flag (member, "AssertResult", TRUE) || !g_str_has_suffix (member->name, ".service"))
    return FALSE;
  type = service_unit_get_own (member->name, member->path, "Type", "s", error);
  if (type == NULL || g_str_equal (g_variant_get_string (type, NULL), "oneshot"))
    return type != NULL;
  result = service_unit_dup_result (member->name, member->path);
  return g_strcmp0 (result, "exec-condition") == 0;
}

/* Debian's postgresql.service starts nothing when no instance of postgresql@.service is set to `auto`. */
static gboolean
check_has_instance (const ServiceMember *root, GError **error)
{
  int length = (int) (strrchr (root->name, '.') - root->name);
  g_autofree char *template_name = g_strdup_printf ("%.*s@.service", length, root->name);
  g_autoptr (GVariant) reply = NULL;

  if (g_str_has_suffix (root->name, ".service") && strchr (root->name, '@') == NULL
      && service_member_stands_for_others (root, NULL))
    reply = service_bus_call (NULL, NULL, "GetUnitFileState", g_variant_new ("(s)", template_name), "(s)", NULL);
  if (reply == NULL)
    return TRUE;
  g_set_error (
    error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
    _ (
      "'%s' starts no instance of '%s' on this node, so nothing would run; set ServiceName to an instance, such as %.*s@NAME.service"),
    root->name, template_name, length, root->name);
  return FALSE;
}

static GPtrArray *
list_vital (ClusterResource *resource, GPtrArray *family, GError **error)
{
  g_autoptr (GPtrArray) vital = g_ptr_array_new_with_free_func (service_member_unref);

  for (guint i = 0; i < family->len; i++)
    {
      ServiceMember *member = family->pdata[i];
      g_autoptr (GError) problem = NULL;
      g_autofree char *text = NULL;

      if (i > 0 && service_claim_covers (resource, member))
        continue;
      if (member->is_started && service_member_is_active (member))
        g_ptr_array_add (vital, service_member_ref (member));
      else if (member->is_started && (i == 0 || !is_excused (member, &problem)))
        {
          text = g_strdup_printf (_ ("was started but is now %s"), service_member_get_string (member, "ActiveState"));
          if (problem == NULL && !service_member_get_flag (member, "ConditionResult", TRUE)
              && service_member_get_time (member, "ConditionTimestampMonotonic") != 0)
            g_set_error (
              &problem, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
              _ ("systemd skipped '%s', because a condition is not met; for details, run: systemctl status %s"),
              member->name, member->name);
          else if (problem == NULL)
            service_unit_set_inactive_error (&problem, member->name, member->path, text);
          g_propagate_error (error, g_steal_pointer (&problem));
          return NULL;
        }
    }
  return g_steal_pointer (&vital);
}

/* `systemctl reload postgresql` reaches an instance only while the empty postgresql.service is active. Its other
 * instances are not started. */
static void
start_reloaders (const ServiceMember *root)
{
  g_autofree const char **names = service_member_get_list (root, "ReloadPropagatedFrom");

  for (guint i = 0; names[i] != NULL; i++)
    {
      g_autoptr (ServiceMember) unit = service_member_read (names[i], NULL);
      g_autoptr (GVariant) reply = NULL;

      if (unit != NULL && g_str_has_suffix (unit->name, ".service") && !service_member_is_running (unit)
          && service_member_stands_for_others (unit, NULL))
        reply = service_bus_call (NULL, NULL, "StartUnit", g_variant_new ("(ss)", unit->name, "ignore-requirements"),
                                  NULL, NULL);
    }
}

/**
 * service_launch:
 * @resource: a resource that is coming online
 * @unit: its unit, which systemd has loaded
 * @is_started: (inout): whether the unit's start job is done; a later attempt then does not restart the unit
 * @error: %CLUSTER_ERROR_NOT_FOUND: it cannot run on this node; %CLUSTER_ERROR_INVALID_ARGUMENT: it cannot run on any;
 *   %CLUSTER_ERROR_FAILED; or as service_job_run()
 *
 * Starts a unit and waits for the members of its family that start with it. Waits until it is cancelled.
 *
 * Returns: (transfer full) (element-type ServiceMember): the members that must stay active, @unit first
 */
GPtrArray *
service_launch (ClusterResource *resource, const char *unit, gboolean *is_started, GError **error)
{
  const ServiceLimit limit = { .cancellable = cluster_resource_get_cancellable (resource) };
  g_autoptr (GPtrArray) family = NULL;
  g_autoptr (GPtrArray) vital = NULL;
  gboolean starts_others = FALSE;

  if (start (resource, unit, &limit, is_started, error))
    family = wait_for_members (resource, unit, &limit, error);
  if (family != NULL)
    vital = list_vital (resource, family, error);
  if (vital == NULL)
    return NULL;
  for (guint i = 1; i < family->len; i++)
    starts_others |= ((ServiceMember *) family->pdata[i])->is_started;
  if (!starts_others && !check_has_instance (family->pdata[0], error))
    return NULL;
  set_servers (resource, family);
  service_application_prepare_freeze (resource, family);
  service_order_before_cluster (family);
  start_reloaders (family->pdata[0]);
  return g_steal_pointer (&vital);
}

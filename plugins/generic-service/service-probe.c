/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "service-claim.h"
#include "service-compose-stray.h"
#include "service-family.h"
#include "service-probe.h"
#include "service-start.h"
#include "service-unit.h"

/* Returns what runs of @member, or NULL. While a node boots, an enabled unit can be inactive with its start job queued.
 */
static char *
describe_member (const ServiceMember *member, GError **error)
{
  const char *state = service_member_get_string (member, "ActiveState");

  if (!g_str_equal (state, "inactive") && !g_str_equal (state, "failed"))
    return g_strdup_printf (_ ("'%s' is %s"), member->name, state);
  if (service_member_get_job (member) != NULL)
    return g_strdup_printf (_ ("systemd is about to start '%s'"), member->name);
  if (service_member_has_processes (member, error))
    return g_strdup_printf (_ ("'%s' has stopped but left processes running"), member->name);
  return NULL;
}

/* Only the resource's own unit makes a copy that can be adopted. Any other member that runs makes a partial one. */
ClusterProbeResult
service_probe (ClusterResource *resource, char **finding, GError **error)
{
  g_autofree char *name = cluster_resource_dup_string (resource, "ServiceName");
  g_autofree char *unit = service_unit_parse_name (name, NULL);
  g_autoptr (GPtrArray) family = NULL;
  GError *problem = NULL;

  if (unit == NULL)
    return CLUSTER_PROBE_STOPPED;
  family = service_family_read (resource, unit, error);
  if (family == NULL)
    return CLUSTER_PROBE_UNKNOWN;
  if (service_member_is_system_target (family->pdata[0]))
    return CLUSTER_PROBE_STOPPED;
  /* Another resource runs this unit here, perhaps under an alias or without the suffix. */
  if (service_start_is_foreign (resource, ((ServiceMember *) family->pdata[0])->invocation))
    return CLUSTER_PROBE_SHARED;
  for (guint i = 0; i < family->len && problem == NULL; i++)
    {
      *finding = describe_member (family->pdata[i], &problem);
      if (*finding != NULL)
        return service_member_is_active (family->pdata[0]) ? CLUSTER_PROBE_RUNNING : CLUSTER_PROBE_PARTIAL;
    }
  if (problem == NULL && (*finding = service_compose_describe_stray (family->pdata[0], &problem)) != NULL)
    return CLUSTER_PROBE_PARTIAL;
  if (problem == NULL && !g_str_equal (service_member_get_string (family->pdata[0], "LoadState"), "loaded"))
    g_free (service_unit_find (unit, error));
  if (problem == NULL)
    return CLUSTER_PROBE_STOPPED;
  g_propagate_error (error, problem);
  return CLUSTER_PROBE_UNKNOWN;
}

/* @error: %CLUSTER_ERROR_FAILED if a unit is known not to be active; with any other error its state is unknown */
gboolean
service_probe_check_units (ClusterResource *resource, GPtrArray *units, GError **error)
{
  for (guint i = 0; i < units->len; i++)
    {
      ServiceMember *member = units->pdata[i];
      g_autofree char *state = NULL, *text = NULL;
      GError *problem = NULL;

      if (!service_unit_is_active (member->path, &state, &problem))
        text = state != NULL ? g_strdup_printf (_ ("is %s"), state) : NULL;
      else if (service_member_has_lost_daemon (member, &problem))
        text = g_strdup (_ ("is active, but its daemon has exited"));
      /* After the state was read: a claim precedes the stop. */
      if (i > 0 && service_claim_covers (resource, member))
        g_clear_error (&problem);
      else if (text != NULL)
        service_unit_set_inactive_error (&problem, member->name, member->path, text);
      if (problem != NULL)
        {
          g_propagate_error (error, problem);
          return FALSE;
        }
    }
  return TRUE;
}

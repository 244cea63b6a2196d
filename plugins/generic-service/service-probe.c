/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "service-bus.h"
#include "service-probe.h"
#include "service-unit.h"

/* While a node boots, an enabled unit can be inactive with its start job still queued. */
static gboolean
has_job (const char *path)
{
  g_autoptr(GVariant) reply =
               service_bus_call (path, "org.freedesktop.DBus.Properties", "Get",
                                 g_variant_new ("(ss)", "org.freedesktop.systemd1.Unit", "Job"), "(v)", NULL);
  g_autoptr(GVariant) job = NULL;
  guint32 id = 0;

  if (reply == NULL)
    return FALSE;
  g_variant_get (reply, "(v)", &job);
  if (g_variant_is_of_type (job, G_VARIANT_TYPE ("(uo)")))
    g_variant_get (job, "(u&o)", &id, NULL);
  return id != 0;
}

ClusterProbeResult
service_probe (ClusterResource *resource, char **finding, GError **error)
{
  g_autofree char *name = cluster_resource_dup_string (resource, "ServiceName");
  g_autofree char *unit = service_unit_parse_name (name, NULL);
  g_autofree char *path = NULL, *state = NULL;
  gboolean is_queued, is_active;

  if (unit == NULL)
    return CLUSTER_PROBE_STOPPED;
  path = service_unit_load (unit, error);
  if (path == NULL)
    return CLUSTER_PROBE_UNKNOWN;
  /* The job is read first: if it finishes in between, the state shows its result. */
  is_queued = has_job (path);
  is_active = service_unit_is_active (path, &state, error);
  if (state == NULL)
    return CLUSTER_PROBE_UNKNOWN;
  if (g_str_equal (state, "inactive") || g_str_equal (state, "failed"))
    {
      *finding = is_queued ? g_strdup_printf (_("systemd is about to start '%s'"), unit) : NULL;
      return is_queued ? CLUSTER_PROBE_PARTIAL : CLUSTER_PROBE_STOPPED;
    }
  *finding = g_strdup_printf (_("'%s' is %s"), unit, state);
  return is_active ? CLUSTER_PROBE_RUNNING : CLUSTER_PROBE_PARTIAL;
}

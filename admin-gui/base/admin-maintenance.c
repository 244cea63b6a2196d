/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-maintenance.h"
#include "admin-value.h"

/* Returns: (nullable): the effect, end and reason of the maintenance mode of a cluster or group; NULL if its own mode
 * is off */
char *
admin_maintenance_describe (ClusterObject *object)
{
  g_autoptr (GVariant) is_on = cluster_object_get_value (object, "Maintenance");
  g_autoptr (GVariant) until = cluster_object_get_value (object, "MaintenanceUntil");
  g_autofree char *reason = NULL;
  GString *text;

  if (is_on == NULL || !g_variant_get_boolean (is_on))
    return NULL;
  text = g_string_new (CLUSTER_IS_CLUSTER (object)
                         ? _ ("No resource is started, stopped or failed over, and lost nodes are not fenced.")
                         : _ ("The group’s resources are not started, stopped or failed over."));
  if (until != NULL && g_variant_get_uint64 (until) != 0)
    {
      g_autofree char *moment = admin_value_of (object, "MaintenanceUntil");

      g_string_append_c (text, ' ');
      g_string_append_printf (text, _ ("Ends: %s."), moment);
    }
  reason = admin_value_of (object, "MaintenanceReason");
  if (!admin_value_is_nothing (reason))
    {
      g_string_append_c (text, ' ');
      g_string_append_printf (text, _ ("Reason: %s"), reason);
    }
  return g_string_free (text, FALSE);
}

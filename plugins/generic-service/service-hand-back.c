/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "service-bus.h"
#include "service-enable.h"
#include "service-family.h"
#include "service-hand-back.h"
#include "service-order.h"
#include "service-start.h"
#include "service-unit.h"

/* Returns the unit and its active sockets, as far as they can be enabled. */
static GStrv
list_boot_units (GPtrArray *family)
{
  g_autoptr (GStrvBuilder) units = g_strv_builder_new ();

  for (guint i = 0; i < family->len; i++)
    {
      const ServiceMember *member = family->pdata[i];

      if ((i == 0 || (member->is_trigger && service_member_is_active (member))) && service_enable_is_possible (member))
        g_strv_builder_add (units, member->name);
    }
  return g_strv_builder_end (units);
}

static gboolean
enable (char **units, GError **error)
{
  g_autoptr (GVariant) reloaded = NULL;

  for (guint i = 0; units[i] != NULL; i++)
    if (!service_enable (units[i], error))
      return FALSE;
  reloaded = service_bus_call (NULL, NULL, "Reload", NULL, NULL, error);
  return reloaded != NULL;
}

ClusterResourceResult
service_hand_back (ClusterResource *resource, GVariant *input, GVariant **output, GError **error)
{
  g_autofree char *name = cluster_resource_dup_string (resource, "ServiceName");
  g_autofree char *unit = service_unit_parse_name (name, error), *words = NULL;
  g_autoptr (GPtrArray) family = unit != NULL ? service_family_read (resource, unit, error) : NULL;
  const ServiceMember *member = family != NULL ? family->pdata[0] : NULL;
  gboolean is_at_boot = cluster_hand_back_has (input, "at-boot");
  g_auto (GStrv) units = NULL;

  if (member == NULL)
    return CLUSTER_RESOURCE_FAILED;
  units = list_boot_units (family);
  words = g_strjoinv (" ", units);
  if (!cluster_hand_back_has (input, "plan"))
    {
      if (is_at_boot && units[0] != NULL && !enable (units, error))
        return CLUSTER_RESOURCE_FAILED;
      service_order_forget (member->name);
      service_start_forget (resource);
    }
  if (units[0] == NULL)
    return cluster_hand_back_add (
      output, "warnings", _ ("'%s' cannot be enabled, so it starts after a reboot only if another unit pulls it in"),
      unit);
  if (!is_at_boot)
    return cluster_hand_back_add (
      output, "warnings",
      _ ("its storage will be missing after a reboot. Once that is mounted at boot, run: systemctl enable %s"), words);
  return cluster_hand_back_add (output, "notes", _ ("the start at boot is turned on for %s"), words);
}

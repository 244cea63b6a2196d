/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-command.h"
#include "service-bus.h"
#include "service-family.h"
#include "service-hand-back.h"
#include "service-order.h"
#include "service-start.h"
#include "service-unit.h"

#define SYSTEMCTL_MS 50000

static gboolean
is_init_script (const ServiceMember *member)
{
  return g_str_has_prefix (service_member_get_string (member, "SourcePath"), "/etc/init.d/");
}

/* Only systemctl can do this; systemd itself refuses. */
static gboolean
enable_init_script (ClusterResource *resource, const char *unit, GError **error)
{
  const char *const argv[] = { "systemctl", "enable", "--", unit, NULL };
  const ClusterProcessOptions options = { .argv = argv, .capture = TRUE };
  g_autoptr (ClusterProcess) process = cluster_process_spawn (resource, &options, error);

  return process != NULL && cluster_command_finish (process, argv[0], SYSTEMCTL_MS, NULL, error);
}

static gboolean
has_install_section (const char *unit)
{
  g_autoptr (GVariant) reply =
    service_bus_call (NULL, NULL, "GetUnitFileState", g_variant_new ("(s)", unit), "(s)", NULL);
  const char *state = "";

  if (reply != NULL)
    g_variant_get (reply, "(&s)", &state);
  return g_str_equal (state, "disabled") || g_str_equal (state, "indirect") || g_str_has_prefix (state, "enabled");
}

/* Returns BootUnits, as far as they can be enabled. If that is empty or was meant for another ServiceName, returns the
 * unit and its active sockets instead. */
static GStrv
list_boot_units (ClusterResource *resource, GPtrArray *family)
{
  g_auto (GStrv) names = cluster_resource_dup_strv (resource, "BootUnits");
  g_autoptr (GStrvBuilder) units = g_strv_builder_new ();
  gboolean is_known = FALSE;

  for (guint i = 0; names[i] != NULL; i++)
    is_known |= service_family_find (family, names[i]) != NULL;
  for (guint i = 0; is_known && names[i] != NULL; i++)
    if (has_install_section (names[i]))
      g_strv_builder_add (units, names[i]);
  for (guint i = 0; !is_known && i < family->len; i++)
    {
      const ServiceMember *member = family->pdata[i];

      if ((i == 0 || (member->is_trigger && service_member_is_active (member))) && has_install_section (member->name))
        g_strv_builder_add (units, member->name);
    }
  return g_strv_builder_end (units);
}

static gboolean
enable (char **units, GError **error)
{
  g_autoptr (GVariant) enabled =
    service_bus_call (NULL, NULL, "EnableUnitFiles", g_variant_new ("(^asbb)", units, FALSE, FALSE), NULL, error);
  g_autoptr (GVariant) reloaded = enabled != NULL ? service_bus_call (NULL, NULL, "Reload", NULL, NULL, error) : NULL;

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
  units = is_init_script (member) ? g_strdupv ((char *[]){ member->name, NULL }) : list_boot_units (resource, family);
  words = g_strjoinv (" ", units);
  if (!cluster_hand_back_has (input, "plan"))
    {
      if (is_at_boot && units[0] != NULL
          && !(is_init_script (member) ? enable_init_script (resource, units[0], error) : enable (units, error)))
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
      _ (
        "it will not start after a reboot, because its storage would be missing. Once that is mounted at boot, run: systemctl enable %s"),
      words);
  return cluster_hand_back_add (output, "notes", _ ("the start at boot is turned on for %s"), words);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-run.h"
#include "service-enable.h"

/* Turns on a unit's start at boot. Nothing in the cluster turns it off: `systemctl disable` deletes linked units and
 * aliases. */

#define ENABLE_LIMIT_MS 50000

static gboolean
is_init_script (const ServiceMember *unit)
{
  return g_str_has_prefix (service_member_get_string (unit, "SourcePath"), "/etc/init.d/");
}

gboolean
service_enable_is_possible (const ServiceMember *unit)
{
  static const char *const states[] = { "disabled", "enabled", "enabled-runtime", "indirect", "linked", NULL };

  return is_init_script (unit) || g_strv_contains (states, service_member_get_string (unit, "UnitFileState"));
}

/* Does nothing for a unit that is gone or cannot be enabled. The caller reloads systemd. Blocks. */
gboolean
service_enable (const char *name, GError **error)
{
  const char *const command[] = { "systemctl", "enable", "--quiet", "--no-reload", "--", name, NULL };
  g_autoptr (ServiceMember) unit = service_member_read (name, error);

  if (unit == NULL || !service_enable_is_possible (unit))
    return unit != NULL;
  /* Only systemctl can enable an init script; systemd itself refuses. */
  return cluster_run (&(ClusterRun){ .argv = command }, ENABLE_LIMIT_MS, NULL, error);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "service-member.h"
#include "service-properties.h"
#include "service-unit.h"

const ClusterPropertySpec service_properties[] = {
  { "ServiceName", "s", NULL, 0, 0, NULL, NULL, CLUSTER_PROPERTY_REQUIRED | CLUSTER_PROPERTY_RESTART,
    N_ ("Name of the systemd unit, such as nginx.service") },
  { "CheckCommand", "s", "''", 0, 0, NULL, NULL, CLUSTER_PROPERTY_COMMAND,
    N_ ("Command for IsAlive; exit code 0 means healthy. Startup waits until it succeeds") },
  { "CheckTimeoutMs", "u", "10000", 1, 3600000, NULL, "ms", 0, N_ ("Timeout for CheckCommand") },
  { "StopGraceMs", "u", "3600000", 0, 86400000, NULL, "ms", 0,
    N_ (
      "Time after which a unit that was stopped outside the cluster is started again; if set explicitly, that counts as a failure") },
  { "JobWaitMs", "u", "600000", 0, 86400000, NULL, "ms", 0,
    N_ ("Time that a planned move waits for the running job of a timer") },
  { "BootUnits", "as", "@as []", 0, 0, NULL, NULL, 0,
    N_ ("Units that started it at boot before it was adopted; a hand-back enables them again") },
  { NULL },
};

/* Returns a list that has only the ServiceMember for ServiceName. */
GPtrArray *
service_properties_read_unit (ClusterResource *resource, GError **error)
{
  g_autofree char *name = cluster_resource_dup_string (resource, "ServiceName");
  g_autofree char *unit = service_unit_parse_name (name, error);
  ServiceMember *member = unit != NULL ? service_member_read (unit, error) : NULL;
  GPtrArray *units;

  if (member == NULL)
    return NULL;
  units = g_ptr_array_new_with_free_func (service_member_unref);
  g_ptr_array_add (units, member);
  return units;
}

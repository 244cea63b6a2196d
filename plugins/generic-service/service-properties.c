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
    N_ ("Time for the repair of a failed restart; if set, a unit that stays stopped for longer has failed too") },
  { "JobWaitMs", "u", "600000", 0, 86400000, NULL, "ms", 0,
    N_ ("Time that a planned move waits for the running job of a timer") },
  { "BootUnits", "as", "@as []", 0, 0, NULL, NULL, 0,
    N_ ("Disabled units that are enabled on the last owner when the resource is deleted") },
  { "TriggerUnits", "as", "@as []", 0, 0, NULL, NULL, 0,
    N_ ("Socket and path units of the service that start with it, also on a node where they are disabled") },
  { "LocalData", "as", "@as []", 0, 0, NULL, NULL, 0,
    N_ ("Directories whose data keeps the group on its node, whatever the other nodes have there") },
  { "CronJobs", "as", "@as []", 0, 0, NULL, NULL, 0,
    N_ ("Further cron jobs that follow the resource, by their file or a part of their command") },
  { "LocalCronJobs", "as", "@as []", 0, 0, NULL, NULL, 0,
    N_ ("Cron jobs that each node runs for itself, by their file or a part of their command") },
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

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <unistd.h>

#include "cluster-resource-private.h"
#include "cs-resource-log.h"

/* syslog(3) priorities of GLib's levels. */
static const char *
priority_of (GLogLevelFlags level)
{
  if ((level & G_LOG_LEVEL_ERROR) != 0)
    return "2";
  if ((level & G_LOG_LEVEL_CRITICAL) != 0)
    return "3";
  if ((level & G_LOG_LEVEL_WARNING) != 0)
    return "4";
  if ((level & G_LOG_LEVEL_MESSAGE) != 0)
    return "5";
  return (level & G_LOG_LEVEL_INFO) != 0 ? "6" : "7";
}

/**
 * cs_resource_log_write:
 * @resource: a resource
 * @level: how bad it is
 * @message: one line
 *
 * Writes a line under the resource's name to the journal, or to standard error where there is no journal. Safe from any thread.
 */
void
cs_resource_log_write (ClusterResource *resource,
                       GLogLevelFlags   level,
                       const char      *message)
{
  const GLogField fields[] = {
    { "MESSAGE", message, -1 },
    { "PRIORITY", priority_of (level), -1 },
    { "SYSLOG_IDENTIFIER", "cluster-resource-monitor", -1 },
    { "CLUSTER_RESOURCE", resource->name, -1 },
    { "CLUSTER_RESOURCE_ID", cluster_resource_get_id (resource), -1 },
    { "CLUSTER_RESOURCE_TYPE", resource->type_name, -1 },
    { "CLUSTER_GROUP", resource->group_name, -1 },
  };

  if (access ("/run/systemd/journal/socket", W_OK) == 0
      && g_log_writer_journald (level, fields, G_N_ELEMENTS (fields), NULL) == G_LOG_WRITER_HANDLED)
    return;
  g_printerr ("%s: %s\n", resource->name, message);
}

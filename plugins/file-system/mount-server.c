/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cluster-error.h"
#include "cluster-reach.h"
#include "mount-paths.h"
#include "mount-server.h"
#include "mount-tool.h"

/* Applications outlive the reboot of a file server or a SAN, so its silence is a failure only if a failover would end
 * it. */

#define NFS_PORT "2049"
#define SMB_PORT "445"
#define GLUSTER_PORT "24007"

/* Returns: (nullable): the first group of @pattern in @text */
static char *
extract (const char *pattern, const char *text)
{
  g_autoptr (GRegex) regex = g_regex_new (pattern, 0, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;

  return g_regex_match (regex, text, 0, &match) ? g_match_info_fetch (match, 1) : NULL;
}

/* Returns: (nullable): HOST:PORT of the file server, if that is known */
static char *
find_server (const MountOptions *options)
{
  gboolean is_smb = g_str_has_prefix (options->device, "//");
  g_autofree char *host = extract (is_smb ? "^//([^/]+)" : "^([^/]+):/", options->device);
  g_autofree char *given = extract ("(?:^|,)port=([1-9][0-9]*)", options->options);
  const char *port = NULL;

  if (given != NULL)
    port = given;
  else if (is_smb)
    port = SMB_PORT;
  else if (*options->type == '\0' || g_str_has_prefix (options->type, "nfs"))
    port = NFS_PORT;
  else if (g_str_equal (options->type, "glusterfs"))
    port = GLUSTER_PORT;
  return host != NULL && port != NULL ? g_strjoin (":", host, port, NULL) : NULL;
}

static gboolean
should_wait (ClusterResource *resource, const MountOptions *options, const GError *problem, gint64 *excused_until)
{
  g_autofree char *server = find_server (options), *disk = mount_paths_find_lost_disk (resource);

  if ((server == NULL && disk == NULL) || !cluster_reach_may_wait (resource))
    return FALSE;
  /* This node's network works, so the server is busy. An error, such as a stale handle, needs a new mount. */
  if (server != NULL && cluster_reach_test (server) == CLUSTER_REACH_ANSWERS)
    return !g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_FAILED);
  return cluster_reach_compare (resource, server != NULL ? server : disk, excused_until);
}

/* Checks the paths and the file system, but only reports an outage that all nodes share. See cluster_reach_compare().
 */
gboolean
mount_server_check (ClusterResource *resource, const MountOptions *options, gint64 *excused_until, GError **error)
{
  g_autoptr (GError) problem = NULL;
  gboolean responds = mount_paths_wait (resource, options, &problem) && mount_tool_check (resource, options, &problem);

  if (!responds && !should_wait (resource, options, problem, excused_until))
    {
      g_propagate_error (error, g_steal_pointer (&problem));
      return FALSE;
    }
  cluster_reach_report_wait (resource, responds ? NULL : options->mount_point);
  return TRUE;
}

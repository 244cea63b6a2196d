/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cluster-reach.h"
#include "cs-file-servers.h"

/* Finds out whether a failover would end a wait for NFS, SMB or GlusterFS. The kernel does not tell which mount a
 * process waits for, so all of its mounts count. */

/* A shorter interruption costs the clients less than a failover. */
#define LASTING_US (30 * G_TIME_SPAN_SECOND)

/* Returns: (nullable): ADDRESS:PORT of the server in a line of proc_pid_mounts(5) */
static char *
parse_server (const char *line)
{
  g_auto (GStrv) fields = g_strsplit (line, " ", -1), options = NULL;
  const char *address = NULL, *port;

  if (g_strv_length (fields) >= 4 && g_str_equal (fields[2], "fuse.glusterfs"))
    return g_strdup_printf ("%.*s:24007", (int) strcspn (fields[0], ":"), fields[0]);
  if (g_strv_length (fields) < 4
      || !g_strv_contains ((const char *[]){ "nfs", "nfs4", "cifs", "smb3", NULL }, fields[2]))
    return NULL;
  port = g_str_has_prefix (fields[2], "nfs") ? "2049" : "445";
  options = g_strsplit (fields[3], ",", -1);
  for (guint i = 0; options[i] != NULL; i++)
    if (g_str_has_prefix (options[i], "addr="))
      address = options[i] + strlen ("addr=");
    else if (g_str_has_prefix (options[i], "port=") && !g_str_equal (options[i], "port=0"))
      port = options[i] + strlen ("port=");
  return address != NULL ? g_strdup_printf (strchr (address, ':') != NULL ? "[%s]:%s" : "%s:%s", address, port) : NULL;
}

/* Returns the mount table of the process, which is empty if that has exited. */
char *
cs_file_servers_read_mounts (int pid)
{
  g_autofree char *path = g_strdup_printf ("/proc/%d/mounts", pid);
  char *text = NULL;

  return g_file_get_contents (path, &text, NULL, NULL) ? text : g_strdup ("");
}

/* Returns whether this node has lacked a server in @mounts for some time, while a standby reaches each one that it
 * lacks. Blocks for some seconds for each silent server. */
gboolean
cs_file_servers_compare (CsFileServers *self, ClusterResource *resource, const char *mounts, gint64 now)
{
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_auto (GStrv) lines = g_strsplit (mounts, "\n", -1);
  gboolean has_lost = FALSE;

  for (guint i = 0; lines[i] != NULL && !cluster_resource_is_cancelled (resource); i++)
    {
      char *server = parse_server (lines[i]);

      if (server == NULL || !g_hash_table_add (seen, server) || cluster_reach_test (server) == CLUSTER_REACH_ANSWERS)
        continue;
      has_lost = TRUE;
      cluster_reach_compare (resource, server, &self->excused_until);
      if (now < self->excused_until)
        break;
    }
  if (!has_lost || now < self->excused_until)
    self->alone_since = 0;
  else if (self->alone_since == 0)
    self->alone_since = now;
  return self->alone_since != 0 && now >= self->alone_since + LASTING_US;
}

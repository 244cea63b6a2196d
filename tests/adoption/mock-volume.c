/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-resource-attributes.h"
#include "cluster-resource-health.h"

/* Stands in for replicated-volume in containers, which have no DRBD. The "volume" is a directory in /shared, its nodes
 * are n1 and n2, and each of its directories is a folder there. The files /shared/slow, fail-tunnel, fail-copy and
 * fail-last-pass steer an import. The pool "full" is refused, and a replacement only writes its input to
 * /shared/replaced. */

static const ClusterPropertySpec properties[] = {
  { "VolumeName", "s", "''", 0, 0, NULL, NULL, 0, "Name" },
  { "Size", "s", "''", 0, 0, NULL, NULL, 0, "Size" },
  { "Directories", "as", "@as []", 0, 0, NULL, NULL, 0, "Directories" },
  { "Source", "s", "''", 0, 0, NULL, NULL, 0, "Source" },
  { "FirstPass", "s", "'auto'", 0, 0, NULL, NULL, 0, "First pass" },
  { "Network", "s", "''", 0, 0, NULL, NULL, 0, "Network" },
  { NULL },
};

/* @script gets the volume's name as $0, and the directories as its arguments. */
static ClusterResourceResult
run (ClusterResource *resource, const char *script, GError **error)
{
  g_autofree char *name = cluster_resource_dup_string (resource, "VolumeName");
  g_auto (GStrv) directories = cluster_resource_dup_strv (resource, "Directories");
  const char *argv[] = { "/bin/sh", "-ec", script, name, directories[0], directories[1], NULL };
  int status;

  return g_spawn_sync (NULL, (char **) argv, NULL, 0, NULL, NULL, NULL, NULL, &status, error)
             && g_spawn_check_wait_status (status, error)
           ? CLUSTER_RESOURCE_DONE
           : CLUSTER_RESOURCE_FAILED;
}

static gboolean
exists (const char *path)
{
  return g_file_test (path, G_FILE_TEST_EXISTS);
}

static gboolean
is_alive (ClusterResource *resource, GError **error)
{
  g_autofree char *name = cluster_resource_dup_string (resource, "VolumeName"),
                  *source = cluster_resource_dup_string (resource, "Source"),
                  *pass = cluster_resource_dup_string (resource, "FirstPass");
  g_autofree char *path = g_strconcat ("/shared/volume.", name, NULL), *key = g_path_get_basename (path);
  gboolean is_source = g_str_equal (source, cluster_resource_get_node_name (resource)), is_ready = exists (path);
  gboolean is_copied = is_source && !exists ("/shared/slow") && !exists ("/shared/fail-copy");
  g_autofree char *record = g_strdup_printf (
    "format=1 port=7700 phase=%s current=n1/n2 node0=n1 node1=n2 size0=1073741824", is_ready ? "ready" : "new");

  if (is_source)
    cluster_resource_set_attribute (resource, "", key, record, CLUSTER_ATTRIBUTE_PERMANENT, NULL);
  if (exists ("/shared/fail-tunnel"))
    {
      cluster_resource_set_degraded (resource, "tunnel", "Run: ufw allow in on cluster-wg", NULL);
      return TRUE;
    }
  cluster_resource_set_figures (
    resource, is_ready ? g_variant_new_parsed ("{'imported': <true>, 'synchronous': <true>}")
                       : g_variant_new_parsed ("{'imported': <false>, 'import-percent': <%u>}", is_copied ? 100 : 40));
  if (!is_ready && exists ("/shared/fail-copy"))
    cluster_resource_set_degraded (resource, "import-failed", "The first copy has failed", NULL);
  if (is_ready || (is_copied && !g_str_equal (pass, "only")))
    cluster_resource_set_promotion_score (resource, NULL, 100, CLUSTER_ATTRIBUTE_REBOOT, NULL);
  return TRUE;
}

static gpointer
open_volume (ClusterResource *resource, GError **error)
{
  return resource;
}

static ClusterResourceResult
promote (ClusterResource *resource, GError **error)
{
  if (!exists ("/shared/fail-last-pass"))
    return run (
      resource,
      "for each; do to=/shared/volume.$0/${each##*/}; mkdir -p ${to%/*} $each; [ -e $to ] || cp -a $each $to; mount --bind $to $each; done",
      error);
  cluster_resource_set_degraded (resource, "import-failed", "The last pass has failed", NULL);
  g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_FAILED, "The last pass has failed");
  return CLUSTER_RESOURCE_NOT_ON_THIS_NODE;
}

static ClusterResourceResult
unmount (ClusterResource *resource, GError **error)
{
  return run (resource, "for each; do ! mountpoint -q $each || umount $each; done", error);
}

static void
terminate (ClusterResource *resource)
{
  unmount (resource, NULL);
}

static ClusterRole
get_role (ClusterResource *resource, GError **error)
{
  return run (resource, "exec mountpoint -q $1", NULL) == CLUSTER_RESOURCE_DONE ? CLUSTER_ROLE_PRIMARY
                                                                                : CLUSTER_ROLE_REPLICA;
}

static ClusterResourceResult
control_type (const char *type_name, const char *verb, GVariant *input, GVariant **output, GError **error)
{
  const char *pool = "", *peer = "", *size = "";
  guint port = 0;

  g_variant_lookup (input, "pool", "&s", &pool);
  g_variant_lookup (input, "peer", "&s", &peer);
  g_variant_lookup (input, "port", "u", &port);
  g_variant_lookup (input, "Size", "&s", &size);
  if (g_str_equal (pool, "full"))
    *output = g_variant_new_parsed ("{'problems': <[{'message': <'The pool is full'>}]>}");
  else if (g_str_equal (verb, "check-create") && *peer != '\0' && port != 7700)
    *output = g_variant_new_parsed ("{'problems': <[{'message': <'The foreseen port is not checked'>}]>}");
  else if (g_str_equal (verb, "check-create") && *peer != '\0')
    *output = g_variant_new_parsed ("{'reservation': %v}", g_variant_new_printf ("Reserve %s in a file", size));
  else if (g_variant_lookup (input, "attributes", "@a{ss}", NULL))
    *output = g_variant_new_parsed ("{'port': <@u 7700>, 'space-bytes': <@t 1000000>, 'free-bytes': <@t 3000000000>}");
  else
    *output = g_variant_new ("a{sv}", NULL);
  return CLUSTER_RESOURCE_DONE;
}

/* Only the second question finds the growth complete. */
static ClusterResourceResult
control_resource (ClusterResource *resource, const char *verb, GVariant *input, GVariant **output, GError **error)
{
  static int n_questions;

  if (g_str_equal (verb, "replace"))
    {
      g_autofree char *text = g_variant_print (input, FALSE);

      *output = g_variant_new_parsed ("{'message': <'It is being replaced.'>}");
      return g_file_set_contents ("/shared/replaced", text, -1, error) ? CLUSTER_RESOURCE_DONE
                                                                       : CLUSTER_RESOURCE_FAILED;
    }
  if (g_str_equal (verb, "check-copied"))
    return run (resource, "exec mountpoint -q $2", error);
  if (g_str_equal (verb, "copy"))
    {
      *output = g_variant_new_parsed ("{'unfinished': <%b>}", exists ("/shared/slow"));
      return run (resource, "touch /shared/copying; [ ! -e /shared/fail-copy ]", error);
    }
  if (!g_str_equal (verb, "growth"))
    return CLUSTER_RESOURCE_UNKNOWN_VERB;
  *output =
    g_variant_new_parsed (n_questions++ == 0 ? "{'growing': <true>, 'step': <'Synchronizing'>, 'percent': <@u 45>}"
                                             : "{'message': <'It has grown.'>}");
  return CLUSTER_RESOURCE_DONE;
}

static const ClusterResourceTable table = {
  .abi = CLUSTER_RESOURCE_ABI,
  .size = sizeof (ClusterResourceTable),
  .type_name = "replicated-volume",
  .display_name = "Mock Volume",
  .description = "A directory that all nodes of a lab share",
  .version = "1.0",
  .flags = CLUSTER_RESOURCE_FLAG_CONFIRM | CLUSTER_RESOURCE_FLAG_STORAGE,
  .properties = properties,
  .is_alive_poll_ms = 2000,
  .open = open_volume,
  .online = unmount,
  .offline = unmount,
  .terminate = terminate,
  .is_alive = is_alive,
  .promote = promote,
  .demote = unmount,
  .role = get_role,
  .resource_control = control_resource,
  .resource_type_control = control_type,
};

const ClusterResourceTable *
cluster_resource_startup (const char *type_name, guint abi_min, guint abi_max, GError **error)
{
  return &table;
}

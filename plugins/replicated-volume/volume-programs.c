/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>
#include <unistd.h>

#include "cluster-run.h"
#include "volume-programs.h"
#include "volume-tool.h"

#define CONFIGURATIONS CLUSTER_RUN_DIR "-drbd"
#define REGISTRY "/run/drbd"
#define TIMEOUT_MS 600000

static gboolean
run_drbdmeta (const VolumeDrbd *drbd, const VolumeBacking *backing, const char *command, GError **error)
{
  g_autofree char *minor = g_strdup_printf ("%u", drbd->minor);

  return cluster_run (&(ClusterRun){ .argv = CLUSTER_ARGV ("drbdmeta", "--force", minor, "v08", backing->metadata_path,
                                                           "flex-external", command) },
                      TIMEOUT_MS, NULL, error);
}

static gboolean
load_module (const VolumeDrbd *drbd, GError **error)
{
  g_autofree char *device = g_strdup_printf ("/sys/block/drbd%u", drbd->minor);

  if (g_file_test (device, G_FILE_TEST_EXISTS))
    return volume_fail (error, CLUSTER_ERROR_EXISTS,
                        _ ("Another DRBD resource has the minor number %u. Set the property Port to a free one"),
                        drbd->minor);
  return g_file_test ("/proc/drbd", G_FILE_TEST_EXISTS)
         || cluster_run (&(ClusterRun){ .argv = CLUSTER_ARGV ("modprobe", "drbd") }, TIMEOUT_MS, NULL, error);
}

static gboolean
add_link (const char *target, const char *link, GError **error)
{
  unlink (link);
  return symlink (target, link) == 0 || volume_fail_on_path (error, link);
}

/* The kernel runs drbdadm for its events, and refuses a resynchronization if that fails. This file has no handlers, and
 * keeps those of /etc/drbd.conf away. Nothing uses its addresses. */
static gboolean
register_resource (const VolumeDrbd *drbd, const VolumeBacking *backing, GError **error)
{
  g_autofree char *path = g_strdup_printf (CONFIGURATIONS "/%s.conf", drbd->name);
  g_autofree char *by_name = g_strdup_printf (REGISTRY "/drbd-resource-%s.conf", drbd->name);
  g_autofree char *by_minor = g_strdup_printf (REGISTRY "/drbd-minor-%u.conf", drbd->minor);
  g_autofree char *text = g_strdup_printf ("global { usage-count no; }\n"
                                           "resource \"%s\" {\n"
                                           "  device minor %u; disk \"%s\"; meta-disk \"%s\";\n"
                                           "  on \"_this_host\" { address 127.0.0.1:1; }\n"
                                           "  on \"_remote_host\" { address 127.0.0.2:1; }\n"
                                           "}\n",
                                           drbd->name, drbd->minor, backing->path, backing->metadata_path);

  g_mkdir_with_parents (REGISTRY, 0700);
  return g_file_set_contents (path, text, -1, error) && add_link (path, by_name, error)
         && add_link (path, by_minor, error);
}

gboolean
volume_programs_create_metadata (const VolumeDrbd *drbd, const VolumeBacking *backing, GError **error)
{
  return load_module (drbd, error) && run_drbdmeta (drbd, backing, "create-md", error);
}

gboolean
volume_programs_prepare (const VolumeDrbd *drbd, const VolumeBacking *backing, GError **error)
{
  return load_module (drbd, error) && register_resource (drbd, backing, error)
         && run_drbdmeta (drbd, backing, "apply-al", error);
}

guint
volume_programs_find_minor (const char *name)
{
  g_autofree char *path = g_strdup_printf (CONFIGURATIONS "/%s.conf", name);
  g_autofree char *text = NULL;
  const char *at = g_file_get_contents (path, &text, NULL, NULL) ? strstr (text, " minor ") : NULL;

  return at != NULL ? g_ascii_strtoull (at + strlen (" minor "), NULL, 10) : 0;
}

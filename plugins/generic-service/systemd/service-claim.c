/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>

#include "cluster-resource-private.h"
#include "service-claim.h"

/*
 * A resource claims its unit before it gives systemd a job for it. Another resource that pulls the unit in therefore
 * finds the claim by the time it sees the unit stop. A claim is the file RUN_DIR/service-claims/UNIT, so that it is
 * seen from every resource monitor. It holds the name of the group.
 */
#define FOLDER "service-claims"

/* Another resource may remove the empty folder between the two steps, so they are repeated. */
#define MAX_ATTEMPTS 5

void
service_claim_add (ClusterResource *resource, const char *unit)
{
  g_autofree char *folder = g_build_filename (resource->run_directory, FOLDER, NULL);
  g_autofree char *file = g_build_filename (folder, unit, NULL);
  gboolean is_written = FALSE;

  for (guint i = 0; i < MAX_ATTEMPTS && !is_written; i++)
    if (g_mkdir_with_parents (folder, 0755) == 0)
      is_written = g_file_set_contents_full (file, cluster_resource_get_group_name (resource), -1,
                                             G_FILE_SET_CONTENTS_NONE, 0644, NULL);
  if (!is_written)
    cluster_resource_log (resource, G_LOG_LEVEL_WARNING,
                          _ ("cannot create %s: %s; a resource that pulls in '%s' will fail when that unit stops"),
                          file, g_strerror (errno), unit);
}

void
service_claim_remove (ClusterResource *resource, const char *unit)
{
  g_autofree char *folder = g_build_filename (resource->run_directory, FOLDER, NULL);
  g_autofree char *file = g_build_filename (folder, unit, NULL);

  g_unlink (file);
  g_rmdir (folder);
}

static gboolean
is_claimed (ClusterResource *resource, const char *unit)
{
  g_autofree char *file = g_build_filename (resource->run_directory, FOLDER, unit, NULL);

  return g_file_test (file, G_FILE_TEST_EXISTS);
}

/**
 * service_claim_covers:
 * @resource: a resource
 * @member: a member of its family, other than its own unit
 *
 * @member remembers a claim, because the other resource may be deleted and leave the unit stopped.
 *
 * Returns: whether another resource has claimed @member under one of its names
 */
gboolean
service_claim_covers (ClusterResource *resource, ServiceMember *member)
{
  g_autofree const char **aliases = service_member_get_list (member, "Names");
  gboolean found = g_atomic_int_get (&member->is_claimed) || is_claimed (resource, member->name);

  for (guint i = 0; !found && aliases[i] != NULL; i++)
    found = is_claimed (resource, aliases[i]);
  if (found)
    g_atomic_int_set (&member->is_claimed, TRUE);
  return found;
}

/* Whether the group of @resource has an active server on this node, other than @unit. Blocks. */
gboolean
service_claim_has_neighbor (ClusterResource *resource, const ServiceMember *unit)
{
  g_autofree char *folder = g_build_filename (resource->run_directory, FOLDER, NULL);
  g_autoptr (GDir) claims = g_dir_open (folder, 0, NULL);
  const char *name;

  while (claims != NULL && (name = g_dir_read_name (claims)) != NULL)
    {
      g_autofree char *file = g_build_filename (folder, name, NULL), *group = NULL;
      g_autoptr (ServiceMember) other = NULL;

      if ((g_str_has_suffix (name, ".service") || g_str_has_suffix (name, ".socket"))
          && g_file_get_contents (file, &group, NULL, NULL)
          && g_str_equal (group, cluster_resource_get_group_name (resource)))
        other = service_member_read (name, NULL);
      if (other != NULL && !g_str_equal (other->path, unit->path) && service_member_is_active (other))
        return TRUE;
    }
  return FALSE;
}

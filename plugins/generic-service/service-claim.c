/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>

#include "cluster-resource-private.h"
#include "service-claim.h"

/*
 * A resource claims its unit before it gives systemd a job for it. Another resource that pulls the unit in therefore
 * finds the claim by the time it sees the unit stop. A claim is the empty file RUN_DIR/service-claims/UNIT, so that
 * it is seen from every resource monitor.
 */
#define FOLDER "service-claims"

/* Another resource may remove the empty folder between the two steps, so they are repeated. */
#define MAX_ATTEMPTS 5

void
service_claim_add (ClusterResource *resource, const char *unit)
{
  g_autofree char *folder = g_build_filename (resource->run_directory, FOLDER, NULL);
  g_autofree char *file = g_build_filename (folder, unit, NULL);
  int fd = -1;

  for (guint i = 0; i < MAX_ATTEMPTS && fd < 0; i++)
    if (g_mkdir_with_parents (folder, 0755) == 0)
      fd = g_open (file, O_WRONLY | O_CREAT | O_CLOEXEC, 0644);
  if (fd >= 0)
    g_close (fd, NULL);
  else
    cluster_resource_log (resource, G_LOG_LEVEL_WARNING,
                          _("cannot create %s: %s; a resource that pulls in '%s' will fail when that unit stops"),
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

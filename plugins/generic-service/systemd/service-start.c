/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gstdio.h>

#include "cluster-resource-private.h"
#include "service-member.h"
#include "service-start.h"
#include "service-unit.h"

/*
 * A service is no child of the resource monitor and outlives it. So that the next monitor knows it again, RUN_DIR/services/ID holds the name that systemd
 * gave to this very run of it. Where that cannot be written it is restarted, which is not worth an error.
 */

static char *
build_folder (ClusterResource *resource)
{
  return g_build_filename (resource->run_directory, "services", NULL);
}

static char *
build_file (ClusterResource *resource)
{
  return g_build_filename (resource->run_directory, "services", resource->id, NULL);
}

/**
 * service_start_note:
 * @resource: a resource that has come online
 * @path: its unit's object
 *
 * Remembers that the cluster started what runs now, until the machine is started anew.
 */
void
service_start_note (ClusterResource *resource,
                    const char      *path)
{
  g_autofree char *folder = build_folder (resource), *file = build_file (resource), *invocation = service_unit_get_invocation (path);

  if (invocation != NULL && g_mkdir_with_parents (folder, 0755) == 0)
    g_file_set_contents (file, invocation, -1, NULL);
}

/**
 * service_start_is_known:
 * @resource: a resource that is to come online
 * @invocation: (nullable): the current run of its unit
 *
 * Returns: whether the cluster itself started what runs now, for this resource, and did not stop it since
 */
gboolean
service_start_is_known (ClusterResource *resource,
                        const char      *invocation)
{
  g_autofree char *file = build_file (resource), *known = NULL;

  return invocation != NULL && g_file_get_contents (file, &known, NULL, NULL) && g_str_equal (known, invocation);
}

/**
 * service_start_is_foreign:
 * @resource: a resource
 * @invocation: (nullable): the current run of a unit
 *
 * Returns: whether that unit is online as another resource
 */
gboolean
service_start_is_foreign (ClusterResource *resource,
                          const char      *invocation)
{
  g_autofree char *folder = build_folder (resource);
  g_autoptr(GDir) entries = invocation != NULL ? g_dir_open (folder, 0, NULL) : NULL;
  const char *id;

  while (entries != NULL && (id = g_dir_read_name (entries)) != NULL)
    {
      g_autofree char *file = g_build_filename (folder, id, NULL), *known = NULL;

      if (!g_str_equal (id, resource->id) && g_file_get_contents (file, &known, NULL, NULL) && g_str_equal (known, invocation))
        return TRUE;
    }
  return FALSE;
}

/**
 * service_start_forget:
 * @resource: a resource that is stopped
 *
 * What runs from now on was started by somebody else.
 */
void
service_start_forget (ClusterResource *resource)
{
  g_autofree char *folder = build_folder (resource), *file = build_file (resource);

  g_unlink (file);
  g_rmdir (folder); /* when it was the last */
}

/* Tells the monitor the main process of @units. A unit of Type=simple or exec is active before its program has read its configuration. */
void
service_start_note_process (ClusterResource *resource,
              GPtrArray       *units)
{
  for (guint i = 0; i < units->len; i++)
    {
      const ServiceMember *member = units->pdata[i];
      g_autoptr(GVariant) pid = g_str_has_suffix (member->name, ".service") ? service_unit_get_own (member->name, member->path, "MainPID", "u", NULL) : NULL;
      g_autoptr(GVariant) type = NULL;

      if (pid == NULL || g_variant_get_uint32 (pid) == 0)
        continue;
      type = service_unit_get_own (member->name, member->path, "Type", "s", NULL);
      cluster_resource_note_process (resource, (int) g_variant_get_uint32 (pid),
                                     type != NULL && !cluster_resource_was_found (resource)
                                       && g_strv_contains ((const char *const[]) { "simple", "exec", "idle", NULL }, g_variant_get_string (type, NULL)));
      return;
    }
}

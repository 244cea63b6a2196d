/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "disk-options.h"

static gboolean
check (const DiskOptions  *options,
       GError            **error)
{
  g_auto(GStrv) reservations = g_strsplit (DISK_RESERVATIONS, "|", -1);

  if (options->path == NULL || *options->path == '\0')
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _("Path is empty; set it to a disk such as /dev/disk/by-id/…, or to a disk image file"));
  else if (!g_path_is_absolute (options->path))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("Path '%.256s' is not an absolute path"), options->path);
  else if (options->reservation == NULL || !g_strv_contains ((const char *const *) reservations, options->reservation))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("Reservation '%.64s' is not valid; use one of %s"),
                 options->reservation != NULL ? options->reservation : "", DISK_RESERVATIONS);
  else
    return TRUE;
  return FALSE;
}

/**
 * disk_options_read:
 * @resource: a resource
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: a property is wrong on every node
 *
 * Returns: (transfer full): its properties, or %NULL with @error
 */
DiskOptions *
disk_options_read (ClusterResource  *resource,
                   GError          **error)
{
  g_autoptr(DiskOptions) options = g_new0 (DiskOptions, 1);

  options->path = cluster_resource_dup_string (resource, "Path");
  options->reservation = cluster_resource_dup_string (resource, "Reservation");
  options->check_timeout_ms = (guint) cluster_resource_get_integer (resource, "CheckTimeoutMs");
  return check (options, error) ? g_steal_pointer (&options) : NULL;
}

/**
 * disk_options_parse:
 * @properties: `a{sv}` of a resource that may not exist yet
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT
 *
 * Returns: (transfer full): the same from what somebody is about to set
 */
DiskOptions *
disk_options_parse (GVariant  *properties,
                    GError   **error)
{
  g_autoptr(DiskOptions) options = g_new0 (DiskOptions, 1);

  options->check_timeout_ms = DISK_CHECK_MS;
  g_variant_lookup (properties, "Path", "s", &options->path);
  if (!g_variant_lookup (properties, "Reservation", "s", &options->reservation))
    options->reservation = g_strdup ("auto");
  g_variant_lookup (properties, "CheckTimeoutMs", "u", &options->check_timeout_ms);
  return check (options, error) ? g_steal_pointer (&options) : NULL;
}

/**
 * disk_options_free:
 * @options: (transfer full): options
 *
 * Frees @options.
 */
void
disk_options_free (DiskOptions *options)
{
  g_free (options->path);
  g_free (options->reservation);
  g_free (options);
}

/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <libmount.h>
#include <string.h>

#include "cluster-error.h"
#include "mount-options.h"

static const char *const names[] = { "Device", "MountPoint", "FileSystemType", "Options", "FsckPolicy", "KillUsers", "CreateMountPoint",
                                     "LazyUnmount", "WriteCheck", "StopTimeoutMs", "CheckTimeoutMs", NULL };

static char *
lookup_text (GVariant   *properties,
             const char *name,
             const char *fallback)
{
  char *text = NULL;

  return g_variant_lookup (properties, name, "s", &text) ? g_strstrip (text) : g_strdup (fallback);
}

static gboolean
lookup_boolean (GVariant   *properties,
                const char *name,
                gboolean    fallback)
{
  gboolean value = fallback;

  g_variant_lookup (properties, name, "b", &value);
  return value;
}

static guint
lookup_number (GVariant   *properties,
               const char *name,
               guint       fallback)
{
  guint32 value = fallback;

  g_variant_lookup (properties, name, "u", &value);
  return value;
}

static gboolean
check_device (const MountOptions  *options,
              GError             **error)
{
  if (*options->device == '\0')
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _("Device is empty; set it to a path such as /dev/disk/by-uuid/…, to UUID=… or to server:/export"));
  else if (*options->device == '-')
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("Device '%.256s' starts with '-'; use an absolute path"),
                 options->device);
  else
    return TRUE;
  return FALSE;
}

static gboolean
check_mount_point (MountOptions  *options,
                   GError       **error)
{
  g_autofree char *canonical = NULL;

  if (!g_path_is_absolute (options->mount_point))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("MountPoint '%.256s' is not an absolute path"),
                   options->mount_point);
      return FALSE;
    }
  canonical = g_canonicalize_filename (options->mount_point, NULL);
  if (g_str_equal (canonical, "/"))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("MountPoint must not be the root directory"));
      return FALSE;
    }
  g_free (options->mount_point);
  options->mount_point = g_steal_pointer (&canonical);
  return TRUE;
}

static gboolean
check_type (const MountOptions  *options,
            GError             **error)
{
  for (const char *at = options->type; *at != '\0'; at++)
    if (!g_ascii_isalnum (*at) && (at == options->type || strchr ("._-", *at) == NULL))
      {
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                     _("'%.64s' is not a valid file system type; use a name such as ext4 or xfs"), options->type);
        return FALSE;
      }
  return TRUE;
}

/* With these the kernel's table names something else than Device, or more than one mount: it could not be unmounted for certain. */
static gboolean
check_options (const MountOptions  *options,
               GError             **error)
{
  static const char *const refused[] = { "loop", "offset", "sizelimit", "rbind" };

  for (gsize i = 0; i < G_N_ELEMENTS (refused); i++)
    if (mnt_optstr_get_option (options->options, refused[i], NULL, NULL) == 0)
      {
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                     _("mount option '%s' is not supported because such a mount cannot be unmounted reliably; set Device to the partition itself, or use 'bind'"), refused[i]);
        return FALSE;
      }
  return TRUE;
}

static gboolean
check_word (const char  *property,
            const char  *word,
            const char  *choices,
            GError     **error)
{
  g_auto(GStrv) words = g_strsplit (choices, "|", -1);

  if (g_strv_contains ((const char *const *) words, word))
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("%s '%.64s' is not valid; use one of %s"), property, word, choices);
  return FALSE;
}

/**
 * mount_options_parse:
 * @properties: `a{sv}`
 * @property: (out) (optional): the property that is wrong
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: a property is wrong on every node
 *
 * Returns: (transfer full): what the properties mean, or %NULL with @error
 */
MountOptions *
mount_options_parse (GVariant    *properties,
                     const char **property,
                     GError     **error)
{
  g_autoptr(MountOptions) options = g_new0 (MountOptions, 1);
  const char *wrong = NULL;

  options->device = lookup_text (properties, "Device", "");
  options->mount_point = lookup_text (properties, "MountPoint", "");
  options->type = lookup_text (properties, "FileSystemType", "");
  options->options = lookup_text (properties, "Options", "");
  options->fsck_policy = lookup_text (properties, "FsckPolicy", "auto");
  options->kill_users = lookup_text (properties, "KillUsers", "kill");
  options->is_created = lookup_boolean (properties, "CreateMountPoint", TRUE);
  options->is_lazy = lookup_boolean (properties, "LazyUnmount", FALSE);
  options->is_written = lookup_boolean (properties, "WriteCheck", FALSE);
  options->stop_timeout_ms = lookup_number (properties, "StopTimeoutMs", MOUNT_STOP_MS);
  options->check_timeout_ms = lookup_number (properties, "CheckTimeoutMs", MOUNT_CHECK_MS);
  options->is_read_only = mount_options_has (options, "ro");
  if (g_str_equal (options->type, "auto"))
    *options->type = '\0';

  if (!check_device (options, error))
    wrong = "Device";
  else if (!check_mount_point (options, error))
    wrong = "MountPoint";
  else if (!check_type (options, error))
    wrong = "FileSystemType";
  else if (!check_options (options, error))
    wrong = "Options";
  else if (!check_word ("FsckPolicy", options->fsck_policy, MOUNT_FSCK_POLICIES, error))
    wrong = "FsckPolicy";
  else if (!check_word ("KillUsers", options->kill_users, MOUNT_KILL_USERS, error))
    wrong = "KillUsers";
  if (property != NULL)
    *property = wrong;
  return wrong == NULL ? g_steal_pointer (&options) : NULL;
}

/**
 * mount_options_read:
 * @resource: a resource
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: a property is wrong on every node
 *
 * Returns: (transfer full): its properties, or %NULL with @error
 */
MountOptions *
mount_options_read (ClusterResource  *resource,
                    GError          **error)
{
  GVariantDict dict;
  g_autoptr(GVariant) properties = NULL;

  g_variant_dict_init (&dict, NULL);
  for (guint i = 0; names[i] != NULL; i++)
    {
      g_autoptr(GVariant) value = cluster_resource_get_property (resource, names[i]);

      if (value != NULL)
        g_variant_dict_insert_value (&dict, names[i], value);
    }
  properties = g_variant_ref_sink (g_variant_dict_end (&dict));
  return mount_options_parse (properties, NULL, error);
}

/**
 * mount_options_has:
 * @options: options
 * @word: a mount option without value
 *
 * Returns: whether it is among Options
 */
gboolean
mount_options_has (const MountOptions *options,
                   const char         *word)
{
  g_auto(GStrv) words = g_strsplit (options->options, ",", -1);

  return g_strv_contains ((const char *const *) words, word);
}

/**
 * mount_options_is_remote:
 * @options: options
 *
 * Returns: whether Device is on another machine, as server:/export or //server/share
 */
gboolean
mount_options_is_remote (const MountOptions *options)
{
  return g_str_has_prefix (options->device, "//") || (*options->device != '/' && strstr (options->device, ":/") != NULL);
}

/**
 * mount_options_free:
 * @options: (transfer full): options
 *
 * Frees @options.
 */
void
mount_options_free (MountOptions *options)
{
  g_free (options->device);
  g_free (options->mount_point);
  g_free (options->type);
  g_free (options->options);
  g_free (options->fsck_policy);
  g_free (options->kill_users);
  g_free (options);
}

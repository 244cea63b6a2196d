/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <blkid.h>
#include <errno.h>
#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "mount-choices.h"
#include "mount-nesting.h"
#include "mount-source.h"
#include "mount-table.h"

static void
add_choice (GVariantBuilder *choices,
            const char      *value,
            const char      *description,
            const char      *state)
{
  g_variant_builder_open (choices, G_VARIANT_TYPE_VARDICT);
  g_variant_builder_add (choices, "{sv}", "value", g_variant_new_take_string (g_utf8_make_valid (value, -1)));
  g_variant_builder_add (choices, "{sv}", "description", g_variant_new_take_string (g_utf8_make_valid (description, -1)));
  g_variant_builder_add (choices, "{sv}", "state", g_variant_new_take_string (g_utf8_make_valid (state, -1)));
  g_variant_builder_close (choices);
}

/* Returns: (nullable): the value of a tag. Unlike blkid_get_tag_value(), this does not read the device again. */
static const char *
get_tag (blkid_dev   device,
         const char *tag)
{
  blkid_tag_iterate tags = blkid_tag_iterate_begin (device);
  const char *name, *value, *found = NULL;

  while (found == NULL && blkid_tag_next (tags, &name, &value) == 0)
    if (g_str_equal (name, tag))
      found = value;
  blkid_tag_iterate_end (tags);
  return found;
}

/* Neither a part of something larger, nor encrypted, nor swap */
static gboolean
is_mountable (const char *type)
{
  return type != NULL && !g_str_has_suffix (type, "_member") && !g_str_equal (type, "crypto_LUKS") && !g_str_equal (type, "swap");
}

static void
add_device (GVariantBuilder *choices,
            blkid_dev        device)
{
  const char *path = blkid_dev_devname (device);
  const char *type = get_tag (device, "TYPE");
  const char *uuid = get_tag (device, "UUID");
  g_autoptr(MountEntry) entry = NULL;
  g_autofree char *value = NULL;
  g_autofree char *description = NULL;
  g_autofree char *state = NULL;

  if (uuid == NULL || !is_mountable (type))
    return;
  value = g_strdup_printf ("UUID=%s", uuid);
  description = g_strjoin (", ", type, get_tag (device, "LABEL"), NULL);
  entry = mount_table_find_source (path);
  /* Translators: a device and the directory it is mounted on. */
  state = entry != NULL ? g_strdup_printf (_("%s on %s"), path, entry->target) : g_strdup (path);
  add_choice (choices, value, description, state);
}

/* The file systems on this node's devices, by the identity they keep wherever they are plugged in */
static gboolean
add_devices (GVariantBuilder  *choices,
             GError          **error)
{
  blkid_dev_iterate devices;
  blkid_cache cache;
  blkid_dev device;

  /* The system's cache may be outdated. */
  if (blkid_get_cache (&cache, "/dev/null") != 0)
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, g_strerror (ENOMEM));
      return FALSE;
    }
  blkid_probe_all (cache);
  devices = blkid_dev_iterate_begin (cache);
  while (blkid_dev_next (devices, &device) == 0)
    add_device (choices, device);
  blkid_dev_iterate_end (devices);
  blkid_put_cache (cache);
  return TRUE;
}

/* Those the kernel has loaded that live on a device */
static gboolean
add_types (GVariantBuilder  *choices,
           GError          **error)
{
  g_autofree char *text = NULL;
  g_auto(GStrv) lines = NULL;

  if (!g_file_get_contents ("/proc/filesystems", &text, NULL, error))
    return FALSE;
  lines = g_strsplit (text, "\n", -1);
  for (guint i = 0; lines[i] != NULL; i++)
    if (lines[i][0] == '\t')
      add_choice (choices, lines[i] + 1, _("supported by this node's kernel"), "");
  return TRUE;
}

/**
 * mount_choices_list:
 * @input: `property` s: `Device` or `FileSystemType`
 * @output: (out): `choices` aa{sv}, each with `value`, `description` and `state`: what it is, and what it is here
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: no choices for that property
 *
 * Returns: %CLUSTER_RESOURCE_DONE or %CLUSTER_RESOURCE_FAILED
 */
ClusterResourceResult
mount_choices_list (GVariant  *input,
                    GVariant **output,
                    GError   **error)
{
  g_auto(GVariantBuilder) choices = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  const char *property = "Device";
  gboolean is_listed;

  g_variant_lookup (input, "property", "&s", &property);
  if (g_str_equal (property, "Device"))
    is_listed = add_devices (&choices, error);
  else if (g_str_equal (property, "FileSystemType"))
    is_listed = add_types (&choices, error);
  else
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _("no choices are available for '%.64s', only for Device and FileSystemType"), property);
      return CLUSTER_RESOURCE_FAILED;
    }
  if (!is_listed)
    return CLUSTER_RESOURCE_FAILED;
  *output = g_variant_ref_sink (g_variant_new_parsed ("{'choices': <%*>}", g_variant_builder_end (&choices)));
  return CLUSTER_RESOURCE_DONE;
}

static void
add_problem (GVariantBuilder *problems,
             const char      *property,
             const char      *message)
{
  g_variant_builder_open (problems, G_VARIANT_TYPE_VARDICT);
  g_variant_builder_add (problems, "{sv}", "property", g_variant_new_string (property));
  g_variant_builder_add (problems, "{sv}", "message", g_variant_new_string (message));
  g_variant_builder_close (problems);
}

static void
check_place (GVariantBuilder    *problems,
             const MountOptions *options)
{
  g_autoptr(GError) error = NULL;
  g_auto(MountSource) source = { 0 };
  g_autoptr(MountEntry) entry = mount_table_find_target (options->mount_point);
  gboolean is_there = mount_source_find (options, &source, &error) && entry != NULL && mount_entry_is_of (entry, source.path);
  g_autofree char *message = NULL;

  if (error != NULL || (!is_there && !mount_source_claim (&source, &error)))
    add_problem (problems, "Device", error->message);
  g_clear_error (&error);
  if (entry == NULL && !mount_nesting_check_hides_nothing (options->mount_point, &error))
    message = g_strdup (error->message);
  else if (entry != NULL && !is_there)
    message = g_strdup_printf (_("'%s' is already mounted on '%s' on this node; unmount it or choose a different mount point"), entry->source, options->mount_point);
  else if (entry == NULL && !options->is_created && !g_file_test (options->mount_point, G_FILE_TEST_IS_DIR))
    message = g_strdup_printf (_("mount point '%s' does not exist on this node; create the directory or set CreateMountPoint to true"), options->mount_point);
  if (message != NULL)
    add_problem (problems, "MountPoint", message);
}

static ClusterResourceResult
answer_problems (GVariant  *input,
                 gboolean   is_local,
                 GVariant **output)
{
  g_auto(GVariantBuilder) problems = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  g_autoptr(GError) error = NULL;
  const char *property = NULL;
  g_autoptr(MountOptions) options = mount_options_parse (input, &property, &error);

  if (options == NULL)
    add_problem (&problems, property, error->message);
  else if (is_local)
    check_place (&problems, options);
  *output = g_variant_ref_sink (g_variant_new_parsed ("{'problems': <%*>}", g_variant_builder_end (&problems)));
  return CLUSTER_RESOURCE_DONE;
}

/**
 * mount_choices_validate:
 * @input: properties
 * @output: (out): `problems` aa{sv}
 * @error: not set
 *
 * Looks for what is wrong on every node.
 *
 * Returns: %CLUSTER_RESOURCE_DONE
 */
ClusterResourceResult
mount_choices_validate (GVariant  *input,
                        GVariant **output,
                        GError   **error)
{
  return answer_problems (input, FALSE, output);
}

/**
 * mount_choices_check:
 * @input: properties
 * @output: (out): `problems` aa{sv}
 * @error: not set
 *
 * Looks also for what is wrong on this node: a device that is missing or in use, a directory that is taken.
 *
 * Returns: %CLUSTER_RESOURCE_DONE
 */
ClusterResourceResult
mount_choices_check (GVariant  *input,
                     GVariant **output,
                     GError   **error)
{
  return answer_problems (input, TRUE, output);
}

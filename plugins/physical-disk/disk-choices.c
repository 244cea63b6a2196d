/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-reply.h"
#include "disk-choices.h"
#include "disk-options.h"
#include "disk-persist.h"
#include "disk-topology.h"

#define BY_ID "/dev/disk/by-id"
#define SECTOR_BYTES 512

/* What udev found out about a disk, as it keeps it for its own programs */
static char *
look_up (const char *facts,
         const char *name)
{
  g_autofree char *begin = g_strdup_printf ("E:%s=", name);
  const char *found = facts != NULL ? strstr (facts, begin) : NULL;
  const char *value = found != NULL ? found + strlen (begin) : "";

  return g_strndup (value, strcspn (value, "\n"));
}

static char *
read_facts (const char *device)
{
  g_autofree char *path = NULL;
  char *facts = NULL;
  struct stat info;

  if (stat (device, &info) < 0)
    return NULL;
  path = g_strdup_printf ("/run/udev/data/b%u:%u", major (info.st_rdev), minor (info.st_rdev));
  g_file_get_contents (path, &facts, NULL, NULL);
  return facts;
}

static void
append (GString    *text,
        const char *part)
{
  if (*part != '\0')
    g_string_append_printf (text, "%s%s", text->len > 0 ? ", " : "", part);
}

/* Returns: (transfer full): `4.0 TB, SAMSUNG MZ7LH, ext4, data`; %NULL when there is no medium */
static char *
describe (const char *device)
{
  g_autofree char *name = g_path_get_basename (device);
  g_autofree char *path = g_build_filename ("/sys/class/block", name, "size", NULL);
  g_autofree char *text = NULL;
  g_autofree char *size = NULL;
  g_autofree char *facts = NULL;
  g_autofree char *model = NULL;
  g_autofree char *type = NULL;
  g_autofree char *label = NULL;
  GString *description;

  if (!g_file_get_contents (path, &text, NULL, NULL) || g_ascii_strtoull (text, NULL, 10) == 0)
    return NULL;
  size = g_format_size (g_ascii_strtoull (text, NULL, 10) * SECTOR_BYTES);
  facts = read_facts (device);
  model = g_strdelimit (look_up (facts, "ID_MODEL"), "_", ' ');
  type = look_up (facts, "ID_FS_TYPE");
  label = look_up (facts, "ID_FS_LABEL");
  description = g_string_new (size);
  append (description, model);
  append (description, type);
  append (description, label);
  return g_string_free (description, FALSE);
}

/* @value: the name that the property would get; @device: as /dev/sdb */
static void
add_choice (GVariantBuilder *choices,
            const char      *value,
            const char      *device,
            const char      *description)
{
  g_variant_builder_open (choices, G_VARIANT_TYPE_VARDICT);
  g_variant_builder_add (choices, "{sv}", "value", g_variant_new_string (value));
  g_variant_builder_add (choices, "{sv}", "description", g_variant_new_string (description));
  g_variant_builder_add (choices, "{sv}", "state", g_variant_new_string (device));
  if (disk_topology_is_in_use (device))
    {
      g_autofree char *problem = g_strdup_printf (_("%s is in use"), device);

      g_variant_builder_add (choices, "{sv}", "problem", g_variant_new_string (problem));
    }
  g_variant_builder_close (choices);
}

/* The names udev gives to what a disk says of itself: they are the same on every node. */
static void
add_identities (GVariantBuilder *choices,
                GHashTable      *devices)
{
  g_autoptr(GDir) directory = g_dir_open (BY_ID, 0, NULL);
  const char *name;

  while (directory != NULL && (name = g_dir_read_name (directory)) != NULL)
    {
      g_autofree char *path = g_build_filename (BY_ID, name, NULL);
      char *device = strstr (name, "-part") == NULL ? realpath (path, NULL) : NULL;
      g_autofree char *description = device != NULL ? describe (device) : NULL;

      if (description != NULL)
        add_choice (choices, path, device, description);
      if (device != NULL)
        g_hash_table_add (devices, device);
    }
}

static gboolean
is_disk (const char *name)
{
  static const char *const others[] = { "loop", "ram", "zram", "sr", "fd", "nbd" };

  for (gsize i = 0; i < G_N_ELEMENTS (others); i++)
    if (g_str_has_prefix (name, others[i]))
      return FALSE;
  return TRUE;
}

/* Disks that have no such name */
static void
add_others (GVariantBuilder *choices,
            GHashTable      *devices)
{
  g_autoptr(GDir) directory = g_dir_open ("/sys/block", 0, NULL);
  const char *name;

  while (directory != NULL && (name = g_dir_read_name (directory)) != NULL)
    {
      g_autofree char *device = g_build_filename ("/dev", name, NULL);
      g_autofree char *description = is_disk (name) && !g_hash_table_contains (devices, device) ? describe (device) : NULL;

      if (description != NULL)
        add_choice (choices, device, device, description);
    }
}

/**
 * disk_choices_list:
 * @input: `property` s: `Path`
 * @output: (out): `choices` aa{sv}, each with `value`, `description` and `state`, and `problem` when it is in use: the disks of this node
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: no choices for that property
 *
 * Returns: %CLUSTER_RESOURCE_DONE or %CLUSTER_RESOURCE_FAILED
 */
ClusterResourceResult
disk_choices_list (GVariant  *input,
                   GVariant **output,
                   GError   **error)
{
  g_auto(GVariantBuilder) choices = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  g_autoptr(GHashTable) devices = g_hash_table_new_full (g_str_hash, g_str_equal, free, NULL);
  const char *property = "Path";

  g_variant_lookup (input, "property", "&s", &property);
  if (!g_str_equal (property, "Path"))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("no choices are available for '%.64s', only for Path"), property);
      return CLUSTER_RESOURCE_FAILED;
    }
  add_identities (&choices, devices);
  add_others (&choices, devices);
  *output = g_variant_ref_sink (g_variant_new_parsed ("{'choices': <%*>}", g_variant_builder_end (&choices)));
  return CLUSTER_RESOURCE_DONE;
}

static void
check_reservation (GVariantBuilder   *problems,
                   const DiskOptions *options)
{
  g_autofree char *device = realpath (options->path, NULL);
  g_autofree char *program = NULL;
  g_auto(DiskTopology) topology = { 0 };

  if (device != NULL)
    disk_topology_read (&topology, device);
  program = g_find_program_in_path (disk_persist_get_program (topology.is_multipath));
  if (program == NULL && g_str_equal (options->reservation, "scsi"))
    cluster_reply_add_problem (problems, "Reservation", "%s",
                 topology.is_multipath ? _("mpathpersist is not installed on this node; install multipath-tools")
                                       : _("sg_persist is not installed on this node; install sg3-utils"));
  if (topology.is_shared && !g_str_equal (options->reservation, "none"))
    cluster_reply_add_problem (problems, "Path", _("'%s' is a partition or volume, and only a whole disk can be reserved; set Path to the disk, or Reservation to 'none'"),
                 options->path);
}

static void
check_here (GVariantBuilder   *problems,
            const DiskOptions *options)
{
  struct stat info;

  check_reservation (problems, options);
  if (stat (options->path, &info) < 0)
    {
      cluster_reply_add_problem (problems, "Path", _("'%s' is not available on this node: %s"), options->path, g_strerror (errno));
      return;
    }
  if (!S_ISBLK (info.st_mode) && !S_ISREG (info.st_mode))
    cluster_reply_add_problem (problems, "Path", _("'%s' is not a block device or a regular file"), options->path);
  if (!S_ISBLK (info.st_mode))
    return;
  if (g_str_has_prefix (options->path, "/dev/sd") || g_str_has_prefix (options->path, "/dev/vd"))
    cluster_reply_add_problem (problems, "Path", _("'%s' may refer to a different disk after a reboot; use the disk's name in /dev/disk/by-id"), options->path);
  if (disk_topology_is_in_use (options->path))
    cluster_reply_add_problem (problems, "Path", _("'%s' is in use on this node; check for mounts, RAID, LVM or swap on it"), options->path);
}

static ClusterResourceResult
answer_problems (GVariant  *input,
                 gboolean   is_local,
                 GVariant **output)
{
  g_auto(GVariantBuilder) problems = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  g_autoptr(GError) error = NULL;
  g_autoptr(DiskOptions) options = disk_options_parse (input, &error);
  const char *path = "";

  g_variant_lookup (input, "Path", "&s", &path);
  if (options == NULL)
    cluster_reply_add_problem (&problems, g_path_is_absolute (path) ? "Reservation" : "Path", "%s", error->message);
  else if (is_local)
    check_here (&problems, options);
  *output = g_variant_ref_sink (g_variant_new_parsed ("{'problems': <%*>}", g_variant_builder_end (&problems)));
  return CLUSTER_RESOURCE_DONE;
}

/**
 * disk_choices_validate:
 * @input: properties
 * @output: (out): `problems` aa{sv}
 * @error: not set
 *
 * Looks for what is wrong on every node.
 *
 * Returns: %CLUSTER_RESOURCE_DONE
 */
ClusterResourceResult
disk_choices_validate (GVariant  *input,
                       GVariant **output,
                       GError   **error)
{
  return answer_problems (input, FALSE, output);
}

/**
 * disk_choices_check:
 * @input: properties
 * @output: (out): `problems` aa{sv}
 * @error: not set
 *
 * Looks also for what is wrong on this node: a disk that is missing or in use, a name that does not last. A reservation is not tried.
 *
 * Returns: %CLUSTER_RESOURCE_DONE
 */
ClusterResourceResult
disk_choices_check (GVariant  *input,
                    GVariant **output,
                    GError   **error)
{
  return answer_problems (input, TRUE, output);
}

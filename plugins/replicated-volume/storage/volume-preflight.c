/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <systemd/sd-login.h>

#include "cluster-guard.h"
#include "cluster-resource-attributes.h"
#include "cluster-review-private.h"
#include "cluster-run.h"
#include "cluster-shell.h"
#include "cluster-volume-record.h"
#include "mount-survey.h"
#include "mount-users.h"
#include "volume-accounts.h"
#include "volume-directories.h"
#include "volume-hand-back.h"
#include "volume-locks.h"
#include "volume-lvm.h"
#include "volume-originals.h"
#include "volume-pool.h"
#include "volume-port.h"
#include "volume-preflight.h"
#include "volume-root.h"
#include "volume-space.h"
#include "volume-subnet.h"
#include "volume-survey.h"

#define MODPROBE_TIMEOUT_MS 60000
#define SURVEY_US (5 * G_TIME_SPAN_SECOND)
/* If the size is to follow from the data */
#define SIZING_US (40 * G_TIME_SPAN_SECOND)
/* The journal and the inodes take the rest. */
#define USABLE_PERCENT 90

static const char *
get_string (GVariant *input, const char *key)
{
  const char *value = "";

  g_variant_lookup (input, key, "&s", &value);
  return value;
}

/* Takes the error, if there is one. */
static void
add_problem (GVariantBuilder *problems, const char *property, GError **error)
{
  if (*error != NULL)
    g_variant_builder_add_parsed (problems, "{'property': <%s>, 'message': <%s>}", property, (*error)->message);
  g_clear_error (error);
}

/* A directory whose data is on another volume looks empty, and must not be imported as such. */
static gboolean
check_directory (const char *path, const char *id, GError **error)
{
  g_autofree char *successor = volume_originals_dup_successor (path);
  g_autoptr (GPtrArray) list = successor != NULL && !g_str_equal (successor, id) ? volume_lvm_list (NULL) : NULL;
  g_autoptr (GPtrArray) table = mount_table_read (MOUNT_OWN_PROCESS);
  const VolumeStored *stored = list != NULL ? volume_lvm_pick (list, successor) : NULL;
  g_autofree char *pool = realpath (VOLUME_POOL_DIRECTORY, NULL);

  if (mount_path_is_within (pool != NULL ? pool : VOLUME_POOL_DIRECTORY, path))
    return volume_fail (error, CLUSTER_ERROR_INVALID_ARGUMENT,
                        _ ("'%s' contains the pool file, so it cannot be on a volume; name its other directories"),
                        path);
  if (stored != NULL)
    return volume_fail (
      error, CLUSTER_ERROR_EXISTS,
      _ (
        "the data of '%s' is on the volume '%s' (%s); delete that volume, or copy the data back and remove the file %s"),
      path, stored->id, stored->path, VOLUME_ORIGINALS_NOTE);
  for (guint i = 0; i < table->len; i++)
    {
      const MountEntry *entry = table->pdata[i];

      if (entry->source != NULL && g_str_has_prefix (entry->source, VOLUME_GUARD_PREFIX)
          && mount_path_is_within (path, entry->target))
        return volume_fail (error, CLUSTER_ERROR_EXISTS, _ ("another volume is mounted on '%s'"), entry->target);
    }
  return volume_directories_check_plain (path, error) && volume_accounts_check_logins (path, error);
}

/* The caller knows which of them stop with the group. Containers and guests run in scopes, and are left out. */
static void
add_services (const char *path, GVariantBuilder *services)
{
  g_autoptr (GArray) users = mount_users_list_covered (path, TRUE);

  for (guint i = 0; i < users->len; i++)
    {
      char *unit = NULL;

      if (sd_pid_get_unit (g_array_index (users, pid_t, i), &unit) >= 0 && g_str_has_suffix (unit, ".service"))
        g_variant_builder_add_parsed (services, "{'unit': <%s>, 'directory': <%s>}", unit, path);
      free (unit);
    }
}

static void
check_data (GVariant *input, guint64 size, GVariantBuilder *problems, GVariantDict *reply)
{
  g_autoptr (GHashTable) users = g_hash_table_new (NULL, NULL), groups = g_hash_table_new (NULL, NULL);
  gint64 deadline = g_get_monotonic_time () + (size > 0 ? SURVEY_US : SIZING_US);
  VolumeSurvey survey = { .users = users, .groups = groups, .deadline = deadline };
  GVariantBuilder services = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  g_autofree const char **listed = NULL;
  g_autoptr (GPtrArray) directories = NULL;
  g_autoptr (GError) error = NULL;
  gboolean is_source = FALSE;

  g_variant_lookup (input, "Directories", "^a&s", &listed);
  g_variant_lookup (input, "is-source", "b", &is_source);
  directories = volume_directories_resolve (listed, &error);
  for (guint i = 0; directories != NULL && i < directories->len; i++)
    {
      const VolumeDirectory *directory = directories->pdata[i];

      check_directory (directory->path, get_string (input, "VolumeName"), &error);
      volume_survey_add (&survey, directory->path, NULL, error == NULL ? &error : NULL);
      add_problem (problems, "Directories", &error);
      add_services (directory->path, &services);
    }
  add_problem (problems, "Directories", &error);
  if (is_source && size > 0)
    volume_survey_check_fit (&survey, size / 100 * USABLE_PERCENT, size / VOLUME_BYTES_PER_INODE, &error);
  add_problem (problems, "Size", &error);
  g_variant_dict_insert (reply, "data-files", "t", survey.n_files);
  g_variant_dict_insert (reply, "data-bytes", "t", survey.bytes);
  g_variant_dict_insert (reply, "space-bytes", "t", volume_survey_get_space (&survey));
  g_variant_dict_insert_value (reply, "owners", volume_accounts_describe (users, groups));
  g_variant_dict_insert_value (reply, "services", g_variant_builder_end (&services));
}

/* DRBD passes a direct write of 512 bytes on to a disk with larger sectors, which then fails. */
static gboolean
compare_sectors (GVariant *input, GVariantDict *reply, GError **error)
{
  guint own = 0, other = 0;
  gboolean is_kept = FALSE;

  g_variant_lookup (input, "is-kept", "b", &is_kept);
  g_variant_lookup (input, "sector-bytes", "u", &other);
  g_variant_dict_lookup (reply, "sector-bytes", "u", &own);
  return is_kept || !g_variant_lookup (input, "peer", "s", NULL) || own == 0 || other == 0 || own == other
         || volume_fail (
           error, CLUSTER_ERROR_INVALID_STATE,
           _ ("its pool has sectors of %u bytes, but the other copy's has %u; choose another disk or node"), own,
           other);
}

/* Returns the size, or 0. */
static guint64
check_pool (GVariant *input, GVariantBuilder *problems, GVariantDict *reply)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) owners = g_variant_lookup_value (input, "owners", G_VARIANT_TYPE (VOLUME_OWNERS_TYPE));
  guint64 size = 0;
  gboolean is_replacement = FALSE; /* the space of a stored copy does not count, because that is kept */

  g_variant_lookup (input, "is-replacement", "b", &is_replacement);
  if (g_variant_lookup (input, "Size", "s", NULL))
    volume_pool_parse_size (get_string (input, "Size"), &size, &error);
  add_problem (problems, "Size", &error);

  if (volume_preflight_check_software (&error)
      && volume_pool_check (get_string (input, "pool"), is_replacement ? "" : get_string (input, "VolumeName"), size,
                            reply, &error))
    compare_sectors (input, reply, &error);
  add_problem (problems, "", &error);
  if (owners != NULL)
    volume_accounts_compare (owners, &error);
  add_problem (problems, "", &error);
  volume_subnet_check_link (input, reply, &error);
  add_problem (problems, "", &error);
  return size;
}

/* A complete copy is used as it is, so it would take the place of the files that the caller wants to import. */
static gboolean
check_stored (const char *id, gboolean is_kept, GError **error)
{
  g_autoptr (GPtrArray) list = volume_lvm_list (NULL);
  const VolumeStored *stored = list != NULL ? volume_lvm_pick (list, id) : NULL;

  if (stored == NULL || volume_lvm_has_tag (stored, VOLUME_TAG_INCOMPLETE))
    return TRUE;
  if (!is_kept)
    return volume_fail (error, CLUSTER_ERROR_EXISTS,
                        _ ("%s has the data of an earlier volume '%s', of which the cluster has no record; choose "
                           "another name for the group, or destroy that data with: cluster volume delete %s"),
                        stored->path, id, id);
  return !stored->is_open
         || volume_fail (error, CLUSTER_ERROR_BUSY,
                         _ ("the kept volume is in use outside the cluster; disable its servers and "
                            "cluster-volume-%s.service, and reboot that node"),
                         id);
}

/* The data of a directory that has left the volume's list would return in place of the present files. */
static gboolean
check_new (const VolumeSite *site, const VolumeDirectory *directory, GError **error)
{
  g_autofree char *earlier = volume_root_build_path (site, VOLUME_ROOT_DATA, directory->key),
                  *root = volume_root_build_path (site, NULL, NULL);
  struct stat own, volume;

  if (stat (directory->path, &own) != 0)
    return volume_fail (error, CLUSTER_ERROR_NOT_FOUND, _ ("'%s' does not exist; create it first"), directory->path);
  if (stat (root, &volume) == 0 && own.st_dev == volume.st_dev)
    return volume_fail (error, CLUSTER_ERROR_EXISTS, _ ("'%s' is on the volume already"), directory->path);
  return !g_file_test (earlier, G_FILE_TEST_EXISTS)
         || volume_fail (error, CLUSTER_ERROR_EXISTS,
                         _ ("the volume has earlier data of '%s', which would hide the present files; to use that "
                            "data, add the directory to the volume's Directories, or else delete %s"),
                         directory->path, earlier);
}

/* The volume is mounted on the node that has the data. It must not be 90 % full afterward. */
static void
check_addition (GVariant *input, GVariantBuilder *problems, GVariantDict *reply)
{
  VolumeSite site = { .id = get_string (input, "VolumeName") };
  g_autofree char *path = volume_root_build_path (&site, NULL, NULL);
  g_autoptr (MountEntry) root = mount_table_find_target (path);
  g_autoptr (GVariant) owners = g_variant_lookup_value (input, "owners", G_VARIANT_TYPE (VOLUME_OWNERS_TYPE));
  g_autofree const char **listed = NULL;
  g_autoptr (GPtrArray) directories = NULL;
  g_autoptr (GError) error = NULL;
  struct statvfs info;
  guint64 bytes = 0;

  g_variant_lookup (input, "Directories", "^a&s", &listed);
  directories = root != NULL ? volume_directories_resolve (listed, NULL) : NULL;
  for (guint i = 0; directories != NULL && i < directories->len && error == NULL; i++)
    check_new (&site, directories->pdata[i], &error);
  if (error == NULL)
    check_data (input, 0, problems, reply);
  g_variant_dict_lookup (reply, "data-bytes", "t", &bytes);
  if (error == NULL && root != NULL && statvfs (path, &info) == 0
      && bytes + info.f_blocks / 10 * info.f_bsize > info.f_bavail * info.f_bsize)
    {
      g_autofree char *size = g_format_size_full (bytes, G_FORMAT_SIZE_IEC_UNITS);

      volume_fail (&error, CLUSTER_ERROR_FAILED,
                   _ ("the volume has no room for %s more; first run: cluster volume grow %s SIZE"), size, site.id);
    }
  if (error == NULL && owners != NULL)
    volume_accounts_compare (owners, &error);
  add_problem (problems, "Directories", &error);
}

static void
check_create (GVariant *input, GVariantBuilder *problems, GVariantDict *reply)
{
  g_autoptr (GError) error = NULL;
  guint port = volume_port_foresee (input);
  gboolean is_kept = FALSE;

  if (port != 0)
    g_variant_dict_insert (reply, "port", "u", port);
  g_variant_lookup (input, "is-kept", "b", &is_kept);
  check_stored (get_string (input, "VolumeName"), is_kept, &error);
  add_problem (problems, "", &error);
  check_data (input, check_pool (input, problems, reply), problems, reply);
}

static void
validate (GVariant *input, gboolean may_be_new, GVariantBuilder *problems)
{
  g_autofree const char **directories = NULL;
  g_autoptr (GError) error = NULL;

  if (!may_be_new || !g_str_equal (get_string (input, "Size"), CLUSTER_VOLUME_AUTOMATIC_SIZE))
    volume_pool_parse_size (get_string (input, "Size"), &(guint64){ 0 }, &error);
  add_problem (problems, "Size", &error);
  g_variant_lookup (input, "Directories", "^a&s", &directories);
  volume_directories_validate (directories, &error);
  add_problem (problems, "Directories", &error);
}

static GVariant *
plan_takeover (GVariant *input)
{
  g_autoptr (GPtrArray) paths = g_ptr_array_new_null_terminated (1, NULL, TRUE), directories = NULL;
  g_autofree const char **listed = NULL;

  g_variant_lookup (input, "Directories", "^a&s", &listed);
  directories = volume_directories_resolve (listed, NULL);
  for (guint i = 0; directories != NULL && i < directories->len; i++)
    g_ptr_array_add (paths, ((VolumeDirectory *) directories->pdata[i])->path);
  return mount_survey_plan ((const char *const *) paths->pdata, input);
}

static gboolean
list_stored (GVariantDict *reply, GError **error)
{
  g_autofree char *program = g_find_program_in_path ("lvm");
  g_autoptr (GPtrArray) list = program != NULL ? volume_lvm_list (error) : g_ptr_array_new ();
  g_autoptr (GVariantBuilder) volumes = g_variant_builder_new (G_VARIANT_TYPE ("aa{sv}"));

  for (guint i = 0; list != NULL && i < list->len; i++)
    {
      const VolumeStored *stored = list->pdata[i];

      g_variant_builder_add_parsed (
        volumes, "{'name': <%s>, 'id': <%s>, 'path': <%s>, 'size-bytes': <%t>, 'in-use': <%b>, 'replaced': <%b>}",
        stored->id, stored->id, stored->path, stored->size, stored->is_open,
        volume_lvm_pick (list, stored->id) != stored);
    }
  g_variant_dict_insert_value (reply, "volumes", g_variant_builder_end (volumes));
  return list != NULL;
}

static gboolean
delete_stored (const char *path, GError **error)
{
  g_autoptr (GPtrArray) list = volume_lvm_list (error);

  for (guint i = 0; list != NULL && i < list->len; i++)
    {
      const VolumeStored *stored = list->pdata[i];

      if (!g_str_equal (stored->path, path))
        continue;
      if (stored->is_open)
        return volume_fail (error, CLUSTER_ERROR_BUSY, _ ("'%s' is in use, so it is not deleted"), path);
      if (volume_lvm_pick (list, stored->id) == stored)
        volume_hand_back_revoke (&(VolumeSite){ .id = stored->id });
      return volume_lvm_run (
               CLUSTER_ARGV ("lvremove", "--yes", path, stored->metadata_size > 0 ? stored->metadata_path : NULL),
               error)
             && volume_space_release (error);
    }
  return list != NULL
         && volume_fail (error, CLUSTER_ERROR_NOT_FOUND,
                         _ ("'%s' is not a volume that the cluster has created on this node"), path);
}

static gboolean
keep_locks (GVariant *input, GError **error)
{
  g_autofree const char **directories = NULL;

  g_variant_lookup (input, "Directories", "^a&s", &directories);
  return volume_locks_keep (directories, error);
}

/* A node that lacks a copy needs room for one. */
static gboolean
review_pool (ClusterResource *resource, const char *id, GError **error)
{
  g_autofree char *text = cluster_resource_dup_string (resource, "Size"), *pool = NULL;
  g_autoptr (GPtrArray) list = volume_lvm_list (error);
  guint64 size = 0;

  if (list == NULL || volume_lvm_pick (list, id) != NULL
      || !cluster_resource_get_attribute (resource, NULL, "volume-pool", &pool, NULL))
    return list != NULL;
  return volume_pool_parse_size (text, &size, error) && volume_pool_check (pool, id, size, NULL, error);
}

static gboolean
review_directories (const char *const *listed, GError **error)
{
  g_autoptr (GPtrArray) directories = volume_directories_resolve (listed, error);

  for (guint i = 0; directories != NULL && i < directories->len; i++)
    if (!volume_directories_check_plain (((VolumeDirectory *) directories->pdata[i])->path, error))
      return FALSE;
  return directories != NULL;
}

/* Checks the module that the next boot loads. LINBIT's DRBD 9 has the same name, and takes precedence. */
static gboolean
check_module (GError **error)
{
  g_autofree char *version = cluster_run_for_output (
    &(ClusterRun){ .argv = CLUSTER_ARGV ("modinfo", "--field=version", "drbd") }, MODPROBE_TIMEOUT_MS, NULL);

  if (version == NULL)
    return volume_fail (error, CLUSTER_ERROR_NOT_FOUND,
                        _ ("the running kernel has no module 'drbd'; boot a kernel that has it, such as Debian's"));
  return g_str_has_prefix (version, "8.4")
         || volume_fail (error, CLUSTER_ERROR_INCOMPATIBLE,
                         _ ("DRBD %s is installed, but replicated volumes need the kernel's own DRBD 8.4; remove that "
                            "module's package, such as drbd-dkms"),
                         g_strchomp (version));
}

ClusterResourceResult
volume_preflight_control (const char *verb, GVariant *input, GVariant **output, GError **error)
{
  g_autoptr (GVariantBuilder) problems = g_variant_builder_new (G_VARIANT_TYPE ("aa{sv}"));
  g_autoptr (GVariantDict) reply = g_variant_dict_new (NULL);
  gboolean is_done = TRUE;

  if (g_str_equal (verb, "plan-takeover"))
    {
      *output = plan_takeover (input);
      return CLUSTER_RESOURCE_DONE;
    }
  if (g_str_equal (verb, "validate") || g_str_equal (verb, "check"))
    validate (input, g_str_equal (verb, "check"), problems);
  else if (g_str_equal (verb, "check-create") && g_variant_lookup (input, "is-addition", "b", NULL))
    check_addition (input, problems, reply);
  else if (g_str_equal (verb, "check-create"))
    check_create (input, problems, reply);
  else if (g_str_equal (verb, "check-pool"))
    check_pool (input, problems, reply);
  else if (g_str_equal (verb, "list-stored"))
    is_done = list_stored (reply, error);
  else if (g_str_equal (verb, "delete-stored"))
    is_done = delete_stored (get_string (input, "path"), error);
  else if (g_str_equal (verb, CLUSTER_GUARD_VERB))
    is_done = keep_locks (input, error);
  else
    return CLUSTER_RESOURCE_UNKNOWN_VERB;
  if (!is_done)
    return CLUSTER_RESOURCE_FAILED;
  g_variant_dict_insert_value (reply, "problems", g_variant_builder_end (problems));
  *output = g_variant_dict_end (reply);
  return CLUSTER_RESOURCE_DONE;
}

void
volume_preflight_review (ClusterResource *resource, const char *id, ClusterReview *review)
{
  g_auto (GStrv) directories = cluster_resource_dup_strv (resource, "Directories");
  g_autofree char *path = volume_root_build_path (&(VolumeSite){ .id = id }, NULL, NULL);
  g_autofree char *group = cluster_shell_quote (cluster_resource_get_group_name (resource));
  g_autoptr (MountEntry) root = mount_table_find_target (path);
  struct statvfs info;
  g_autoptr (GError) error = NULL;

  if (!volume_preflight_check_software (&error)
      || (!cluster_review_is_running (review) && !review_pool (resource, id, &error))
      || (root == NULL && !review_directories ((const char *const *) directories, &error)))
    cluster_review_add_obstacle (review, "%s", error->message);
  else if (!check_module (&error) && error->code == CLUSTER_ERROR_INCOMPATIBLE)
    cluster_review_add_warning (review, "%s", error->message);
  if (root != NULL && statvfs (path, &info) == 0
      && (info.f_bavail < info.f_blocks / 10 || info.f_favail < info.f_files / 10))
    {
      cluster_review_add_warning (
        review, _ ("the volume is over 90 %% full; delete files, or run: cluster volume grow %s SIZE"), group);
      cluster_review_add_remedy (review, g_variant_new_parsed ("{'action': <'grow-volume'>}"));
    }
}

gboolean
volume_preflight_check_software (GError **error)
{
  static const char *const programs[][2] = { { "drbdsetup", "drbd-utils" },
                                             { "mkfs.ext4", "e2fsprogs" },
                                             { "modprobe", "kmod" },
                                             { "lvm", "lvm2" },
                                             { "rsync", "rsync" } };
  g_autoptr (GString) missing = g_string_new (NULL);
  g_autofree char *status = NULL;

  for (gsize i = 0; i < G_N_ELEMENTS (programs); i++)
    {
      g_autofree char *path = g_find_program_in_path (programs[i][0]);

      if (path == NULL)
        g_string_append_printf (missing, " %s", programs[i][1]);
    }
  if (missing->len > 0)
    return volume_fail (error, CLUSTER_ERROR_NOT_FOUND,
                        _ ("this node lacks programs that replicated volumes need; run: apt install%s"), missing->str);
  if (!g_file_get_contents ("/proc/drbd", &status, NULL, NULL))
    return check_module (error);
  return g_str_has_prefix (status, "version: 8.4")
         || volume_fail (error, CLUSTER_ERROR_INCOMPATIBLE,
                         _ ("Replicated volumes need the kernel's own DRBD 8.4, but another version is loaded"));
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-copy.h"
#include "admin-group-summary.h"
#include "admin-health.h"
#include "admin-resource-health.h"
#include "admin-value.h"
#include "admin-volume.h"
#include "cluster-problem-list.h"

/* Where the data of an application is, and how current its copies are. */

/* Returns: the private property @name as text, or an empty string */
static char *
dup_parameter (ClusterObject *resource, const char *name)
{
  g_autoptr (GVariant) values = cluster_object_get_value (resource, "PrivateProperties");
  g_autofree const char **list = NULL;
  const char *text = "";

  if (values != NULL && g_variant_lookup (values, name, "^a&s", &list))
    return g_strjoinv (", ", (char **) list);
  if (values != NULL)
    g_variant_lookup (values, name, "&s", &text);
  return g_strdup (text);
}

static GVariant *
dup_figures (ClusterObject *resource, ClusterObject *node)
{
  g_autoptr (GVariant) entry = admin_resource_health_dup (resource, node);
  GVariant *figures = g_variant_lookup_value (entry, "figures", G_VARIANT_TYPE_VARDICT);

  return figures != NULL ? figures : g_variant_ref_sink (g_variant_new ("a{sv}", NULL));
}

/* Returns: (nullable): NULL if the copy is current */
static char *
describe_backlog (GVariant *figures, gboolean is_primary)
{
  gboolean is_synchronous = FALSE, has_data = FALSE;
  guint64 differing = 0;
  guint percent;

  if (g_variant_lookup (figures, "import-percent", "u", &percent))
    return g_strdup_printf (_ ("Importing the data: %u %%"), percent);
  if (!g_variant_lookup (figures, "synchronous", "b", &is_synchronous))
    return g_strdup (_ ("The copy is not running."));
  if (g_str_equal (cluster_problem_field (figures, "disk"), "failed"))
    return g_strdup (_ ("The disk has failed."));
  g_variant_lookup (figures, "has-data", "b", &has_data);
  g_variant_lookup (figures, "out-of-sync-bytes", "t", &differing);
  if (has_data && (is_primary || (is_synchronous && differing == 0)))
    return NULL;
  if (g_variant_lookup (figures, "resync-percent", "u", &percent))
    return g_strdup_printf (_ ("Catching up: %u %%"), percent);
  return g_strdup (is_synchronous ? _ ("The copies differ.") : _ ("Not current"));
}

static void
add_volume (GPtrArray *rows, ClusterObject *group, ClusterObject *volume)
{
  g_autoptr (GPtrArray) instances = admin_clone_list_instances (group);
  g_autofree char *directories = dup_parameter (volume, "Directories");
  g_autoptr (GString) text = g_string_new (_ ("Replicated volume"));
  g_autoptr (GVariant) first =
    instances->len > 0 ? dup_figures (volume, ((AdminInstance *) instances->pdata[0])->node) : NULL;
  guint64 bytes;
  guint percent;

  if (first != NULL && g_variant_lookup (first, "size-bytes", "t", &bytes)
      && g_variant_lookup (first, "used-percent", "u", &percent))
    {
      g_autofree char *size = g_format_size_full (bytes, G_FORMAT_SIZE_IEC_UNITS);

      g_string_append_printf (g_string_append (text, " · "), _ ("%u %% of %s used"), percent, size);
    }
  admin_group_summary_add (rows, volume, "info", *directories != '\0' ? directories : cluster_object_get_name (volume),
                           text->str);
  for (guint i = 0; i < instances->len; i++)
    {
      const AdminInstance *instance = instances->pdata[i];
      gboolean is_primary = g_str_equal (instance->role, "primary");
      g_autoptr (GVariant) figures = dup_figures (volume, instance->node);
      g_autofree char *backlog = describe_backlog (figures, is_primary);
      g_autofree char *title = g_strdup_printf (_ ("Copy on %s"), cluster_object_get_name (instance->node));

      if (backlog != NULL)
        admin_group_summary_add (rows, volume, admin_value_is (group, "State", "offline") ? "offline" : "warning",
                                 title, backlog);
      else
        admin_group_summary_add (rows, volume, "healthy", title,
                                 is_primary ? _ ("Current, and in use") : _ ("Current"));
    }
}

static void
add_database (GPtrArray *rows, ClusterObject *group, ClusterObject *database)
{
  g_autoptr (GPtrArray) copies = admin_copy_list (group, database);
  g_autofree char *directory = database != NULL ? dup_parameter (database, "DataDirectory") : g_strdup ("");
  g_autofree char *instance = database != NULL ? dup_parameter (database, "Instance") : g_strdup ("");
  g_autofree char *place = *instance != '\0' && admin_value_is (database, "Type", "postgresql-replicated")
                             ? g_strdup_printf (_ ("PostgreSQL instance “%s”"), instance)
                             : g_strdup (directory);

  if (*place != '\0')
    admin_group_summary_add (rows, database, "info", place, _ ("Each node has a copy on its own disk."));
  for (guint i = 0; i < copies->len; i++)
    {
      const AdminCopy *copy = copies->pdata[i];
      g_autofree char *text = g_strndup (copy->text->str, strcspn (copy->text->str, "\n"));
      gboolean is_lost = !copy->is_reachable || copy->state->severity != ADMIN_SEVERITY_NONE;

      admin_group_summary_add (rows, database != NULL ? database : group,
                               is_lost && !copy->is_primary ? "warning" : copy->state->name, copy->title, text);
    }
}

static void
add_storage (GPtrArray *rows, ClusterObject *resource, const char *place_key, const char *device_key)
{
  g_autofree char *place = dup_parameter (resource, place_key);
  g_autofree char *device = device_key != NULL ? dup_parameter (resource, device_key) : NULL;
  g_autofree char *text = device != NULL ? g_strdup_printf (_ ("On %s"), device) : g_strdup (_ ("Shared disk"));

  admin_group_summary_add (rows, resource, admin_health_get_state (resource)->name, place, text);
}

/* Adds one row for the data that is accepted to stay on each node. */
static void
add_local_data (GPtrArray *rows, ClusterObject *group, GPtrArray *resources)
{
  g_autoptr (GString) paths = g_string_new (NULL);
  gboolean is_all = FALSE;

  for (guint i = 0; i < resources->len; i++)
    {
      g_autoptr (GVariant) value = cluster_object_get_value (resources->pdata[i], "AcceptedDifferences");
      g_autofree const char **names = value != NULL ? g_variant_get_strv (value, NULL) : NULL;

      for (guint j = 0; names != NULL && names[j] != NULL; j++)
        if (g_str_equal (names[j], "data:*"))
          is_all = TRUE;
        else if (g_str_has_prefix (names[j], "data:"))
          g_string_append_printf (paths, "%s%s", paths->len > 0 ? ", " : "", names[j] + strlen ("data:"));
    }
  if (is_all)
    admin_group_summary_add (rows, group, "info", _ ("Each node keeps its own"),
                             rows->len > 0 ? _ ("Each node keeps its own copy of all other data that was found.")
                                           : _ ("The data stays behind when the group moves."));
  else if (paths->len > 0)
    admin_group_summary_add (rows, group, "info", paths->str, _ ("Each node keeps its own"));
}

/* Adds one row for the files in the list @property of all @resources. Problems of a kind with @prefix are theirs.
 * @label (nullable) says what the files are. */
static void
add_files (GPtrArray *rows,
           GPtrArray *resources,
           const char *property,
           const char *prefix,
           const char *label,
           const char *all_is_well)
{
  g_autoptr (GString) paths = g_string_new (NULL);
  g_autofree char *title = NULL;
  ClusterObject *first = NULL;
  AdminRemark *trouble = NULL;

  for (guint i = 0; i < resources->len; i++)
    {
      g_autoptr (GVariant) value = cluster_object_get_value (resources->pdata[i], property);
      g_autofree const char **files = value != NULL ? g_variant_get_strv (value, NULL) : NULL;
      GPtrArray *problems = admin_health_get_own (resources->pdata[i]);

      for (guint j = 0; files != NULL && files[j] != NULL; j++)
        if (g_path_is_absolute (files[j]))
          g_string_append_printf (paths, "%s%s", paths->len > 0 ? ", " : "", files[j]);
      if (first == NULL && paths->len > 0)
        first = resources->pdata[i];
      for (guint j = 0; problems != NULL && j < problems->len && trouble == NULL; j++)
        if (g_str_has_prefix (cluster_problem_get_kind (admin_remark_get_problem (problems->pdata[j])), prefix))
          trouble = problems->pdata[j];
    }
  title = label != NULL ? g_strdup_printf (_ ("%s: %s"), label, paths->str) : g_strdup (paths->str);
  if (first != NULL && trouble != NULL)
    admin_group_summary_add (rows, admin_remark_get_object (trouble), "warning", title,
                             admin_remark_get_title (trouble));
  else if (first != NULL)
    admin_group_summary_add (rows, first, "healthy", title, all_is_well);
}

static ClusterObject *
find_type (GPtrArray *resources, const char *type)
{
  for (guint i = 0; i < resources->len; i++)
    if (admin_value_is (resources->pdata[i], "Type", type))
      return resources->pdata[i];
  return NULL;
}

GPtrArray *
admin_group_summary_of_data (ClusterObject *group)
{
  GPtrArray *rows = g_ptr_array_new_with_free_func (g_object_unref);
  g_autoptr (GPtrArray) resources = admin_value_list_objects (group, "Resources");
  ClusterObject *volume = admin_volume_find (group), *guest = find_type (resources, "virtual-machine");
  gboolean has_mounts = find_type (resources, "file-system") != NULL;

  for (guint i = 0; i < resources->len; i++)
    if (admin_value_is (resources->pdata[i], "Type", "file-system"))
      add_storage (rows, resources->pdata[i], "MountPoint", "Device");
    else if (!has_mounts && admin_value_is (resources->pdata[i], "Type", "physical-disk"))
      add_storage (rows, resources->pdata[i], "Path", NULL);
  if (volume != NULL)
    add_volume (rows, group, volume);
  else if (admin_clone_is_promotable (group))
    add_database (rows, group, admin_copy_find_database (group));
  if (rows->len == 0 && guest != NULL)
    admin_group_summary_add (rows, guest, "info", _ ("The disks in the guest’s definition"),
                             _ ("The cluster keeps no copy of them."));
  add_files (rows, resources, "Checkpoints", "checkpoint-", NULL, _ ("Copied to all its nodes"));
  add_local_data (rows, group, resources);
  if (!admin_clone_is_promotable (group))
    add_files (rows, resources, "ConfigurationPaths", "configuration-differs", _ ("Configuration"),
               _ ("No known differences between nodes"));
  if (rows->len == 0)
    admin_group_summary_add (rows, group, "info", _ ("No storage"),
                             _ ("The cluster moves and copies no files for it."));
  return rows;
}

/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-template-list.h"

#define SUFFIX ".template"

/* In the order in which they are shown; what is none of them comes last. */
static const struct
{
  const char *name;
  const char *label;
} categories[] = {
  { "web", N_("Web") },
  { "database", N_("Databases") },
  { "files", N_("File Sharing") },
  { "machine", N_("Virtual Machines and Containers") },
  { "program", N_("Services and Programs") },
  { "network", N_("Network") },
};

static guint
get_place (const char *category)
{
  for (guint i = 0; i < G_N_ELEMENTS (categories); i++)
    if (g_str_equal (categories[i].name, category))
      return i;
  return G_N_ELEMENTS (categories);
}

/**
 * cluster_template_describe_category:
 * @category: of a template
 *
 * Returns: its name for people, translated
 */
const char *
cluster_template_describe_category (const char *category)
{
  guint place = get_place (category);

  return place < G_N_ELEMENTS (categories) ? _(categories[place].label) : _("Other");
}

/* CLUSTER_TEMPLATE_PATH, with colons between; or below the folders for data of the user, of this machine and of this installation. */
static char **
list_folders (void)
{
  const char *named = g_getenv ("CLUSTER_TEMPLATE_PATH");
  const char *const *system = g_get_system_data_dirs ();
  GPtrArray *folders = g_ptr_array_new ();

  if (named != NULL)
    {
      g_ptr_array_unref (folders);
      return g_strsplit (named, ":", -1);
    }
  g_ptr_array_add (folders, g_build_filename (g_get_user_data_dir (), "cluster-server", "templates", NULL));
  for (guint i = 0; system[i] != NULL; i++)
    g_ptr_array_add (folders, g_build_filename (system[i], "cluster-server", "templates", NULL));
  g_ptr_array_add (folders, g_strdup (CLUSTER_TEMPLATE_DIR));
  g_ptr_array_add (folders, NULL);
  return (char **) g_ptr_array_free (folders, FALSE);
}

static int
compare (gconstpointer a,
         gconstpointer b)
{
  const ClusterTemplate *one = *(ClusterTemplate *const *) a, *other = *(ClusterTemplate *const *) b;
  guint place = get_place (one->category), other_place = get_place (other->category);

  return place != other_place ? (int) place - (int) other_place : g_utf8_collate (one->label, other->label);
}

static void
read_folder (const char  *folder,
             char       **folders,
             GHashTable  *seen,
             GPtrArray   *templates,
             GPtrArray   *problems)
{
  g_autoptr(GDir) directory = g_dir_open (folder, 0, NULL);
  const char *name;

  while (directory != NULL && (name = g_dir_read_name (directory)) != NULL)
    {
      g_autofree char *path = g_build_filename (folder, name, NULL);
      g_autoptr(GError) error = NULL;
      ClusterTemplate *template;

      /* The first of a name counts: so a user's own takes the place of an installed one. */
      if (!g_str_has_suffix (name, SUFFIX) || !g_hash_table_add (seen, g_strdup (name)))
        continue;
      template = cluster_template_read (path, (const char *const *) folders, &error);
      if (template != NULL)
        g_ptr_array_add (templates, template);
      else if (problems != NULL)
        g_ptr_array_add (problems, g_strdup (error->message));
    }
}

/**
 * cluster_template_list:
 * @problems: (nullable) (element-type utf8): gets a sentence for each file that is wrong
 *
 * Returns: (transfer full) (element-type ClusterTemplate): the templates on this machine, sorted for people
 */
GPtrArray *
cluster_template_list (GPtrArray *problems)
{
  GPtrArray *templates = g_ptr_array_new_with_free_func ((GDestroyNotify) cluster_template_free);
  g_autoptr(GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_auto(GStrv) folders = list_folders ();

  for (guint i = 0; folders[i] != NULL; i++)
    read_folder (folders[i], folders, seen, templates, problems);
  g_ptr_array_sort (templates, compare);
  return templates;
}

/**
 * cluster_template_list_find:
 * @id: name of a template
 * @error: %CLUSTER_ERROR_NOT_FOUND, %CLUSTER_ERROR_INVALID_ARGUMENT: its file is wrong
 *
 * Returns: (transfer full) (nullable): the template
 */
ClusterTemplate *
cluster_template_list_find (const char  *id,
                            GError     **error)
{
  g_auto(GStrv) folders = list_folders ();
  g_autofree char *name = g_strconcat (id, SUFFIX, NULL);

  for (guint i = 0; folders[i] != NULL && *id != '\0' && strchr (id, '/') == NULL; i++)
    {
      g_autofree char *path = g_build_filename (folders[i], name, NULL);

      if (g_file_test (path, G_FILE_TEST_EXISTS))
        return cluster_template_read (path, (const char *const *) folders, error);
    }
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("Template “%s” does not exist. To list the templates, run: cluster template list"), id);
  return NULL;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "admin-change.h"
#include "admin-field-text.h"
#include "cluster-shell.h"

/* A name may begin like an option. */
static void
append_new_name (GString    *line,
                 const char *name)
{
  if (*name == '-')
    g_string_append (line, " --");
  cluster_shell_append (line, name);
}

/* `cluster group VERB NAME`; an id for a name that would read as an option, if it has one already. */
static GString *
begin (AdminForm  *form,
       guint       index,
       const char *verb)
{
  const char *name = admin_form_get_name (form, index), *kind = admin_form_get_kind (form);
  GString *line = g_string_new ("cluster");

  cluster_shell_append (line, kind);
  cluster_shell_append (line, verb);
  if (g_str_equal (admin_form_get_path (form, index), "/"))
    append_new_name (line, name);
  else if (!g_str_equal (kind, "cluster"))
    cluster_shell_append (line, *name != '-' && *name != '\0' ? name : strrchr (admin_form_get_path (form, index), '/') + 1);
  return line;
}

static void
end (GString *line,
     GString *text)
{
  if (text->len > 0)
    g_string_append_c (text, '\n');
  g_string_append (text, line->str);
  g_string_free (line, TRUE);
}

/* NAME=VALUE, for `set` and `create`. */
static guint
append_values (GString   *line,
               AdminForm *form,
               guint      index,
               gboolean   undeclared)
{
  GPtrArray *properties = admin_form_get_properties (form);
  guint count = 0;

  for (guint i = 0; i < properties->len; i++)
    {
      const AdminField *field = admin_property_get_field (properties->pdata[i]);
      GVariant *value = admin_property_get_value (properties->pdata[i]);
      gboolean needs_option = (field->flags & ADMIN_FIELD_UNDECLARED) != 0;
      g_autofree char *written = value != NULL ? admin_field_quote (field, value) : g_strdup ("");
      g_autofree char *word = g_strconcat (field->name, "=", written, NULL);

      if (needs_option != undeclared || (field->road != ADMIN_ROAD_COMMON && field->road != ADMIN_ROAD_PRIVATE)
          || !admin_property_changes (properties->pdata[i], index))
        continue;
      cluster_shell_append (line, word);
      count++;
    }
  return count;
}

/* All properties that `set` takes in one command; those that no type declares need an option, and one of their own. */
static void
append_set (GString   *text,
            AdminForm *form,
            guint      index,
            gboolean   undeclared)
{
  GString *line = begin (form, index, "set");

  if (undeclared)
    cluster_shell_append (line, "--private");
  if (append_values (line, form, index, undeclared) > 0)
    end (line, text);
  else
    g_string_free (line, TRUE);
}

static const char *
find_node (GHashTable *nodes,
           const char *path)
{
  GHashTableIter iter;
  const char *name, *other;

  g_hash_table_iter_init (&iter, nodes);
  while (g_hash_table_iter_next (&iter, (gpointer *) &name, (gpointer *) &other))
    if (g_str_equal (other, path))
      return name;
  return path;
}

/* The verb of the command for each other method, and its words: names for nodes. */
static void
append_call (GString           *text,
             AdminForm         *form,
             const AdminChange *change,
             GHashTable        *nodes)
{
  static const struct { const char *method, *verb; } verbs[] = {
    { "SetPreferredOwners", "owners" }, { "AddPossibleOwner", "add-owner" }, { "RemovePossibleOwner", "remove-owner" },
    { "SetDependencyExpression", "set-dependencies" }, { "Rename", "rename" },
  };
  g_autoptr(GVariant) argument = g_variant_get_child_value (change->arguments, 0);

  for (guint i = 0; i < G_N_ELEMENTS (verbs); i++)
    {
      GString *line;

      if (!g_str_equal (verbs[i].method, change->method))
        continue;
      line = begin (form, change->index, verbs[i].verb);
      if (g_variant_is_of_type (argument, G_VARIANT_TYPE_STRING))
        cluster_shell_append (line, g_variant_get_string (argument, NULL));
      else if (g_variant_is_of_type (argument, G_VARIANT_TYPE_OBJECT_PATH))
        cluster_shell_append (line, find_node (nodes, g_variant_get_string (argument, NULL)));
      else
        for (gsize j = 0; j < g_variant_n_children (argument); j++)
          {
            g_autoptr(GVariant) path = g_variant_get_child_value (argument, j);

            cluster_shell_append (line, find_node (nodes, g_variant_get_string (path, NULL)));
          }
      end (line, text);
    }
}

/**
 * admin_change_list_command:
 * @form: a form
 * @nodes: (element-type utf8 utf8): path of each node by its name
 *
 * Returns: (transfer full): the commands that do what the form would, one a line, ready for a shell; empty when nothing is changed
 */
char *
admin_change_list_command (AdminForm  *form,
                           GHashTable *nodes)
{
  g_autoptr(GPtrArray) changes = admin_change_list (form, nodes, NULL);
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < admin_form_get_n_objects (form); i++)
    {
      append_set (text, form, i, FALSE);
      append_set (text, form, i, TRUE);
      for (guint j = 0; j < changes->len; j++)
        if (((AdminChange *) changes->pdata[j])->index == i)
          append_call (text, form, changes->pdata[j], nodes);
    }
  return g_string_free (text, FALSE);
}

/**
 * admin_change_list_creation:
 * @form: a form about an object that is still to be made
 * @nodes: (element-type utf8 utf8): path of each node by its name
 * @options: (array zero-terminated=1): what `create` needs besides the name and the properties, as `--group=web`
 *
 * Returns: (transfer full): the commands that make it, one a line, ready for a shell
 */
char *
admin_change_list_creation (AdminForm         *form,
                            GHashTable        *nodes,
                            const char *const *options)
{
  g_autoptr(GPtrArray) changes = admin_change_list (form, nodes, NULL);
  const char *name = admin_form_get_name (form, 0);
  GString *text = g_string_new (NULL), *line = g_string_new ("cluster");

  cluster_shell_append (line, admin_form_get_kind (form));
  cluster_shell_append (line, "create");
  /* Behind `--` there are no options. */
  if (*name != '-')
    cluster_shell_append (line, name);
  for (guint i = 0; options[i] != NULL; i++)
    cluster_shell_append (line, options[i]);
  if (*name == '-')
    append_new_name (line, name);
  append_values (line, form, 0, FALSE);
  append_values (line, form, 0, TRUE);
  end (line, text);
  for (guint i = 0; i < changes->len; i++)
    if (!g_str_equal (((AdminChange *) changes->pdata[i])->method, "Rename"))
      append_call (text, form, changes->pdata[i], nodes);
  return g_string_free (text, FALSE);
}

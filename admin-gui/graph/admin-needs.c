/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-health.h"
#include "admin-needs.h"
#include "admin-state.h"
#include "cluster-expression.h"

/* What a resource needs, read from its DependencyExpression, which the service always writes as `a & (b | "c d")`. */

/**
 * admin_needs_get_resources:
 * @object: an object
 * @property: name on the bus of a property with the paths of resources
 *
 * Returns: (transfer full) (element-type ClusterObject): those of them that are known
 */
GPtrArray *
admin_needs_get_resources (ClusterObject *object,
                           const char    *property)
{
  GPtrArray *resources = g_ptr_array_new_with_free_func (g_object_unref);
  ClusterClient *client = cluster_object_get_client (object);
  g_autoptr(GVariant) value = cluster_object_get_value (object, property);
  g_autofree const char **paths = value != NULL ? g_variant_get_objv (value, NULL) : NULL;

  for (guint i = 0; client != NULL && paths != NULL && paths[i] != NULL; i++)
    {
      ClusterObject *found = cluster_client_get_object (client, paths[i]);

      if (found != NULL)
        g_ptr_array_add (resources, g_object_ref (found));
    }
  return resources;
}

static ClusterObject *
find_by_name (GPtrArray  *resources,
              const char *name)
{
  for (guint i = 0; i < resources->len; i++)
    if (g_str_equal (cluster_object_get_name (resources->pdata[i]), name))
      return resources->pdata[i];
  return NULL;
}

static GPtrArray *
add_need (GPtrArray *needs)
{
  g_ptr_array_add (needs, g_ptr_array_new_with_free_func (g_object_unref));
  return needs->pdata[needs->len - 1];
}

/* What has no name there, as while a new name is being told, is needed by itself. */
static void
add_rest (GPtrArray  *needs,
          GPtrArray  *resources,
          GHashTable *seen)
{
  for (guint i = 0; i < resources->len; i++)
    if (!g_hash_table_contains (seen, resources->pdata[i]))
      g_ptr_array_add (add_need (needs), g_object_ref (resources->pdata[i]));
}

static void
drop_empty (GPtrArray *needs)
{
  for (guint i = needs->len; i-- > 0;)
    if (((GPtrArray *) needs->pdata[i])->len == 0)
      g_ptr_array_remove_index (needs, i);
}

/**
 * admin_needs_read:
 * @resource: a resource
 *
 * Returns: (transfer full) (element-type GPtrArray): all that it needs; each is an array of #ClusterObject of which one is enough
 */
GPtrArray *
admin_needs_read (ClusterObject *resource)
{
  GPtrArray *needs = g_ptr_array_new_with_free_func ((GDestroyNotify) g_ptr_array_unref);
  g_autoptr(GPtrArray) resources = admin_needs_get_resources (resource, "Dependencies");
  g_autoptr(GHashTable) seen = g_hash_table_new (NULL, NULL);
  g_autoptr(GVariant) value = cluster_object_get_value (resource, "DependencyExpression");
  g_autoptr(GString) name = g_string_new (NULL);
  const char *at = value != NULL ? g_variant_get_string (value, NULL) : "";
  GPtrArray *need = add_need (needs);

  while (*at != '\0')
    {
      ClusterToken token = cluster_expression_scan (&at, name);
      ClusterObject *found = token == CLUSTER_TOKEN_NAME ? find_by_name (resources, name->str) : NULL;

      if (token == CLUSTER_TOKEN_AND)
        need = add_need (needs);
      if (found == NULL)
        continue;
      g_ptr_array_add (need, g_object_ref (found));
      g_hash_table_add (seen, found);
    }
  add_rest (needs, resources, seen);
  drop_empty (needs);
  return needs;
}

static char *
join (GPtrArray *texts,
      gboolean   is_choice)
{
  g_autoptr(GString) list = g_string_new (NULL);
  const char *last = texts->len > 0 ? texts->pdata[texts->len - 1] : NULL;

  if (texts->len < 2)
    return g_strdup (last);
  for (guint i = 0; i + 1 < texts->len; i++)
    /* Translators: between the members of a list. */
    g_string_append_printf (list, "%s%s", i > 0 ? _(", ") : "", (char *) texts->pdata[i]);
  return is_choice ? g_strdup_printf (_("%s or %s"), list->str, last) : g_strdup_printf (_("%s and %s"), list->str, last);
}

static char *
join_names (GPtrArray *resources,
            gboolean   is_choice)
{
  g_autoptr(GPtrArray) names = g_ptr_array_new ();

  for (guint i = 0; i < resources->len; i++)
    g_ptr_array_add (names, (char *) cluster_object_get_name (resources->pdata[i]));
  return join (names, is_choice);
}

/**
 * admin_needs_describe_list:
 * @needs: (element-type GPtrArray): as admin_needs_read() gives it
 *
 * Returns: (transfer full) (nullable): them in words, as “disk and either a or b”; %NULL for nothing
 */
char *
admin_needs_describe_list (GPtrArray *needs)
{
  g_autoptr(GPtrArray) texts = g_ptr_array_new_with_free_func (g_free);

  /* First what has no choice: then it is clear where a choice ends. */
  for (gboolean is_choice = FALSE; is_choice <= TRUE; is_choice++)
    for (guint i = 0; i < needs->len; i++)
      {
        GPtrArray *need = needs->pdata[i];
        g_autofree char *names = join_names (need, TRUE);

        if ((need->len > 1) == is_choice)
          /* Translators: a list of resources, one of which is enough: “either disk-1, disk-2 or disk-3”. */
          g_ptr_array_add (texts, is_choice ? g_strdup_printf (_("either %s"), names) : g_steal_pointer (&names));
      }
  return join (texts, FALSE);
}

/**
 * admin_needs_describe:
 * @resource: a resource
 *
 * Returns: (transfer full) (nullable): what it needs in words; %NULL for nothing
 */
char *
admin_needs_describe (ClusterObject *resource)
{
  g_autoptr(GPtrArray) needs = admin_needs_read (resource);

  return admin_needs_describe_list (needs);
}

/**
 * admin_needs_describe_dependents:
 * @resource: a resource
 *
 * Returns: (transfer full) (nullable): the resources that need it, in words; %NULL for none
 */
char *
admin_needs_describe_dependents (ClusterObject *resource)
{
  g_autoptr(GPtrArray) dependents = admin_needs_get_resources (resource, "Dependents");

  return join_names (dependents, FALSE);
}

/**
 * admin_needs_speak:
 * @resource: a resource
 *
 * Returns: (transfer full): what a screen reader says of it: its name, its state, what it needs and what needs it
 */
char *
admin_needs_speak (ClusterObject *resource)
{
  g_autofree char *needed = admin_needs_describe (resource);
  g_autofree char *dependents = admin_needs_describe_dependents (resource);
  GString *text = g_string_new (NULL);

  g_string_append_printf (text, _("%s, %s"), cluster_object_get_name (resource), admin_state_get_word (admin_health_get_named_state (resource)));
  g_string_append (text, _(", "));
  if (needed != NULL)
    /* Translators: said after the name of a resource: “server, Online, depends on address and disk, required by agent”. */
    g_string_append_printf (text, _("depends on %s"), needed);
  else
    g_string_append (text, _("no dependencies"));
  if (dependents != NULL)
    {
      g_string_append (text, _(", "));
      g_string_append_printf (text, _("required by %s"), dependents);
    }
  return g_string_free (text, FALSE);
}

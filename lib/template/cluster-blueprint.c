/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>
#include <sys/random.h>

#include "cluster-answers.h"
#include "cluster-blueprint.h"
#include "cluster-error.h"
#include "cluster-plain-value.h"
#include "cluster-setting.h"
#include "cluster-spelling.h"
#include "cluster-template-group.h"
#include "cluster-text-value.h"

typedef struct
{
  const ClusterTemplate *template;
  GHashTable *answers;
  GHashTable *types;
  ClusterBlueprint *blueprint;
  GHashTable *places;  /* id in the template -> place in the list, plus 1 */
  gboolean takes_parts; /* what cannot be made yet is left out */
} Making;

static void
free_resource (gpointer data)
{
  ClusterBlueprintResource *resource = data;

  g_free (resource->name);
  g_ptr_array_unref (resource->needs);
  g_clear_pointer (&resource->properties, g_variant_unref);
  g_clear_pointer (&resource->private_properties, g_variant_unref);
  g_free (resource);
}

static void
free_group (gpointer data)
{
  ClusterBlueprintGroup *group = data;

  g_free (group->name);
  g_clear_pointer (&group->properties, g_variant_unref);
  g_free (group);
}

/**
 * cluster_blueprint_free:
 * @self: (transfer full): a blueprint
 */
void
cluster_blueprint_free (ClusterBlueprint *self)
{
  g_free (self->name);
  g_ptr_array_unref (self->resources);
  g_clear_pointer (&self->properties, g_variant_unref);
  g_ptr_array_unref (self->dependents);
  g_ptr_array_unref (self->warnings);
  g_free (self);
}

typedef struct
{
  const char *name;
  const char *type; /* (nullable): there is no such property */
  const char *unit; /* (nullable) */
} Property;

/* @table: (nullable): what the type declares; NULL: the common properties */
static Property
find_property (GVariant   *table,
               const char *written)
{
  /* Secrets are declared by the resource type. */
  for (const ClusterSetting *common = cluster_setting_list (CLUSTER_KIND_RESOURCE); table == NULL && common->name != NULL; common++)
    if ((common->access == CLUSTER_ACCESS_WRITABLE || g_str_equal (common->name, "PossibleOwners"))
        && !g_str_equal (common->name, "SecretProperties") && cluster_spelling_is_property (common->name, written))
      return (Property) { common->name, common->type, common->unit };
  for (gsize i = 0; table != NULL && i < g_variant_n_children (table); i++)
    {
      g_autoptr(GVariant) row = g_variant_get_child_value (table, i);
      const char *name = "", *type = NULL, *unit = NULL;

      g_variant_lookup (row, "name", "&s", &name);
      g_variant_lookup (row, "unit", "&s", &unit);
      if (cluster_spelling_is_property (name, written) && g_variant_lookup (row, "type", "&s", &type))
        return (Property) { g_intern_string (name), g_intern_string (type), g_intern_string (unit) };
    }
  return (Property) { written };
}

/**
 * cluster_blueprint_get_common_type:
 * @property: name of a common property of resources
 *
 * Returns: (nullable): its type on the bus; %NULL when a template cannot set it
 */
const char *
cluster_blueprint_get_common_type (const char *property)
{
  return find_property (NULL, property).type;
}

/* All pieces of a list, or the one text. */
static char **
expand (Making                       *making,
        const ClusterTemplateSetting *setting,
        const char                   *type)
{
  g_autoptr(GPtrArray) texts = g_ptr_array_new ();

  if (*type != 'a' && setting->text != NULL)
    g_ptr_array_add (texts, cluster_answers_expand (making->answers, making->template, setting->text));
  for (guint i = 0; *type == 'a' && setting->list[i] != NULL; i++)
    g_ptr_array_add (texts, cluster_answers_expand (making->answers, making->template, setting->list[i]));
  g_ptr_array_add (texts, NULL);
  return (char **) g_ptr_array_free (g_steal_pointer (&texts), FALSE);
}

static gboolean
is_unanswered (Making                       *making,
               const ClusterTemplateSetting *setting)
{
  g_auto(GStrv) texts = expand (making, setting, "s");

  return g_strcmp0 (texts[0], "") == 0;
}

/* An older cluster may lack the property behind an optional question, so one without a value only gets a warning. */
static gboolean
skip_unknown (Making                         *making,
              const ClusterTemplateResource  *from,
              const ClusterTemplateSetting   *setting,
              GVariant                       *table,
              GError                        **error)
{
  ClusterSuggestion suggestion = { setting->name };
  g_autoptr(GError) cause = g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                                         _("Template “%s” sets property %s, which resource type “%s” does not have in this cluster"),
                                         making->template->label, setting->name, from != NULL ? from->type : "group");

  for (gsize i = 0; table != NULL && i < g_variant_n_children (table); i++)
    {
      g_autoptr(GVariant) row = g_variant_get_child_value (table, i);
      const char *name;

      if (g_variant_lookup (row, "name", "&s", &name))
        cluster_suggestion_consider (&suggestion, g_intern_string (name));
    }
  cluster_suggestion_add_to_error (&suggestion, &cause);
  if (!is_unanswered (making, setting))
    {
      g_propagate_error (error, g_steal_pointer (&cause));
      return FALSE;
    }
  g_ptr_array_add (making->blueprint->warnings, g_strdup (cause->message));
  return TRUE;
}

static gboolean
add_setting (Making                        *making,
             const ClusterTemplateSetting  *setting,
             const Property                *property,
             GHashTable                    *values,
             GError                       **error)
{
  g_auto(GStrv) texts = expand (making, setting, property->type);
  g_autofree char *warning = NULL;
  GVariant *value = NULL;

  if ((texts[0] != NULL && !cluster_plain_value_check_unit (property->name, setting->name, texts[0], &warning, error))
      || !cluster_text_value_parse (property->name, property->type, property->unit, texts, &value, error))
    {
      if (*property->type == 'a')
        g_prefix_error (error, "%s: ", setting->name);
      return FALSE;
    }
  if (value != NULL)
    g_hash_table_replace (values, g_strdup (property->name), value);
  return TRUE;
}

/* An unfinished blueprint gets a constant, so that it changes only when an answer does. */
static gboolean
generate_password (Making      *making,
                   const char  *name,
                   GHashTable  *values,
                   GError     **error)
{
  guchar bytes[24] = { 0 };

  if (g_hash_table_contains (values, name))
    return TRUE;
  if (!making->takes_parts && getentropy (bytes, sizeof bytes) != 0)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("Cannot generate a random value for %s"), name);
      return FALSE;
    }
  g_hash_table_insert (values, g_strdup (name), g_variant_ref_sink (g_variant_new_take_string (g_base64_encode (bytes, sizeof bytes))));
  return TRUE;
}

/* What has no value is left out: then it has its default. @from is NULL for a group. */
static GVariant *
build_properties (Making                         *making,
                  const ClusterTemplateResource  *from,
                  GPtrArray                      *settings,
                  GVariant                       *table,
                  GError                        **error)
{
  g_autoptr(GHashTable) values = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
  g_auto(GVariantDict) dict = G_VARIANT_DICT_INIT (NULL);
  GHashTableIter iter;
  gpointer name, value;

  for (guint i = 0; i < settings->len; i++)
    {
      const ClusterTemplateSetting *setting = settings->pdata[i];
      Property property = find_property (table, setting->name);

      if (setting->when != NULL && !cluster_answers_hold (making->answers, making->template, setting->when))
        continue;
      if (property.type == NULL ? !skip_unknown (making, from, setting, table, error) : !add_setting (making, setting, &property, values, error))
        return NULL;
    }
  for (guint i = 0; from != NULL && table != NULL && from->generated[i] != NULL; i++)
    if (!generate_password (making, find_property (table, from->generated[i]).name, values, error))
      return NULL;
  if (find_property (table, "PrefixLength").type != NULL && !cluster_plain_value_split_address (values, error))
    return NULL;
  g_hash_table_iter_init (&iter, values);
  while (g_hash_table_iter_next (&iter, &name, &value))
    g_variant_dict_insert_value (&dict, name, value);
  return g_variant_ref_sink (g_variant_dict_end (&dict));
}

/* What is not made does not count. */
static GPtrArray *
find_needs (Making                        *making,
            const ClusterTemplateResource *from)
{
  GPtrArray *needs = g_ptr_array_new_with_free_func ((GDestroyNotify) g_array_unref);

  for (guint i = 0; from->dependencies[i] != NULL; i++)
    {
      g_auto(GStrv) ids = g_strsplit (from->dependencies[i], "|", -1);
      g_autoptr(GArray) clause = g_array_new (FALSE, FALSE, sizeof (guint));

      for (guint j = 0; ids[j] != NULL; j++)
        {
          guint place = GPOINTER_TO_UINT (g_hash_table_lookup (making->places, ids[j]));

          if (place > 0)
            g_array_append_val (clause, ((guint) { place - 1 }));
        }
      if (clause->len > 0)
        g_ptr_array_add (needs, g_steal_pointer (&clause));
    }
  return needs;
}

static gboolean
add_resource (Making                         *making,
              const ClusterTemplateResource  *from,
              GError                        **error)
{
  GVariant *table = g_hash_table_lookup (making->types, from->type);
  g_autoptr(GPtrArray) common = g_ptr_array_new ();
  ClusterBlueprintResource *resource;

  if (table == NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("The template requires resource type “%s”, which this cluster does not have. Install its module on every node"), from->type);
      return FALSE;
    }
  resource = g_new0 (ClusterBlueprintResource, 1);
  resource->from = from;
  resource->name = cluster_answers_expand (making->answers, making->template, from->name);
  resource->needs = find_needs (making, from);
  g_ptr_array_add (making->blueprint->resources, resource);
  g_hash_table_insert (making->places, from->id, GUINT_TO_POINTER (making->blueprint->resources->len));
  if (from->group == NULL)
    g_ptr_array_extend (common, making->template->resource_properties, NULL, NULL);
  g_ptr_array_extend (common, from->properties, NULL, NULL);
  resource->properties = build_properties (making, from, common, NULL, error);
  if (resource->properties != NULL)
    resource->private_properties = build_properties (making, from, from->private_properties, table, error);
  for (guint i = 0; resource->private_properties != NULL && from->provides[i] != NULL; i++)
    g_hash_table_insert (making->places, from->provides[i], GUINT_TO_POINTER (making->blueprint->resources->len));
  return resource->private_properties != NULL;
}

/* Adds the resource, or with the key Each one resource for each item of an answer. */
static gboolean
add_resources (Making                         *making,
               const ClusterTemplateResource  *from,
               GError                        **error)
{
  g_auto(GStrv) items = *from->each != '\0' ? cluster_answers_split (making->answers, making->template, from->each) : NULL;
  GPtrArray *resources = making->blueprint->resources;

  if (items == NULL || items[0] == NULL)
    return add_resource (making, from, error);
  for (guint i = 0; items[i] != NULL; i++)
    {
      g_autoptr(GHashTable) answers = cluster_answers_copy_with (making->answers, from->each, items[i]);
      Making one = *making;
      ClusterBlueprintResource *added;
      g_autofree char *name = NULL;

      one.answers = answers;
      if (!add_resource (&one, from, error))
        return FALSE;
      added = resources->pdata[resources->len - 1];
      name = g_steal_pointer (&added->name);
      added->name = i == 0 ? g_strdup (name) : g_strdup_printf ("%s-%u", name, i + 1);
    }
  return TRUE;
}

static gboolean
add_groups (Making  *making,
            GError **error)
{
  g_autoptr(GVariant) table = cluster_template_group_list_properties ();
  const ClusterTemplate *template = making->template;

  making->blueprint->properties = build_properties (making, NULL, template->group_properties, table, error);
  if (making->blueprint->properties == NULL)
    return FALSE;
  for (guint i = 0; i < template->dependents->len; i++)
    {
      const ClusterTemplateGroup *from = template->dependents->pdata[i];
      ClusterBlueprintGroup *group;
      GVariant *properties;

      if (!cluster_answers_hold (making->answers, template, from->when))
        continue;
      properties = build_properties (making, NULL, from->properties, table, error);
      if (properties == NULL)
        return FALSE;
      group = g_new (ClusterBlueprintGroup, 1);
      *group = (ClusterBlueprintGroup) { from, cluster_answers_expand (making->answers, template, from->name), properties };
      g_ptr_array_add (making->blueprint->dependents, group);
    }
  return TRUE;
}

static gboolean
check_answers (const ClusterTemplate  *template,
               GHashTable             *answers,
               GError                **error)
{
  GHashTableIter iter;
  const char *id;

  g_hash_table_iter_init (&iter, answers);
  while (g_hash_table_iter_next (&iter, (gpointer *) &id, NULL))
    if (!g_str_equal (id, CLUSTER_TEMPLATE_NAME) && cluster_template_find_question (template, id) == NULL)
      {
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("Template “%s” has no setting “%s”"), template->id, id);
        return FALSE;
      }
  for (guint i = 0; i < template->questions->len; i++)
    {
      const ClusterTemplateQuestion *question = template->questions->pdata[i];
      g_autofree char *problem = cluster_answers_find_problem (answers, template, question);

      if (problem == NULL)
        continue;
      if (question->is_secret)
        {
          g_autofree char *cause = g_steal_pointer (&problem);

          problem = g_strjoin (" ", cause, question->help, NULL);
        }
      /* Translators: the label of a question, its name on the command line, and what is wrong with the answer. */
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("%s (%s): %s"), question->label, question->id, problem);
      return FALSE;
    }
  return TRUE;
}

static ClusterBlueprint *
make (const ClusterTemplate  *template,
      GHashTable             *answers,
      GHashTable             *types,
      gboolean                takes_parts,
      GError                **error)
{
  g_autoptr(ClusterBlueprint) self = g_new0 (ClusterBlueprint, 1);
  g_autoptr(GHashTable) places = g_hash_table_new (g_str_hash, g_str_equal);
  Making making = { template, answers, types, self, places, takes_parts };

  self->name = cluster_answers_get (answers, template, CLUSTER_TEMPLATE_NAME);
  self->resources = g_ptr_array_new_with_free_func (free_resource);
  self->dependents = g_ptr_array_new_with_free_func (free_group);
  self->warnings = g_ptr_array_new_with_free_func (g_free);
  if (!add_groups (&making, error) && !takes_parts)
    return NULL;
  for (guint i = 0; i < template->resources->len; i++)
    {
      const ClusterTemplateResource *resource = template->resources->pdata[i];
      g_autoptr(GError) cause = NULL;
      guint length = self->resources->len;

      if (resource->group != NULL && !cluster_answers_hold (answers, template, resource->group->when))
        continue;
      if (!cluster_answers_hold (answers, template, resource->when) || add_resources (&making, resource, &cause))
        continue;
      if (!takes_parts)
        {
          g_propagate_error (error, g_steal_pointer (&cause));
          return NULL;
        }
      g_ptr_array_set_size (self->resources, length);
      g_hash_table_remove (places, resource->id);
    }
  return g_steal_pointer (&self);
}

/**
 * cluster_blueprint_new:
 * @template: a template
 * @answers: (element-type utf8 utf8): answers to its questions, and the name of the application
 * @types: (element-type utf8 GVariant): what the resource types of the cluster declare, `Properties` by name
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: an answer is missing or wrong; %CLUSTER_ERROR_NOT_FOUND: a resource type is
 *
 * Returns: (transfer full) (nullable): what is to be made
 */
ClusterBlueprint *
cluster_blueprint_new (const ClusterTemplate  *template,
                       GHashTable             *answers,
                       GHashTable             *types,
                       GError                **error)
{
  return check_answers (template, answers, error) ? make (template, answers, types, FALSE, error) : NULL;
}

/**
 * cluster_blueprint_new_so_far:
 * @template: a template
 * @answers: (element-type utf8 utf8): some answers
 * @types: (element-type utf8 GVariant): as for cluster_blueprint_new()
 *
 * Returns: (transfer full): what can be told of it already, while people still write answers
 */
ClusterBlueprint *
cluster_blueprint_new_so_far (const ClusterTemplate *template,
                              GHashTable            *answers,
                              GHashTable            *types)
{
  return make (template, answers, types, TRUE, NULL);
}

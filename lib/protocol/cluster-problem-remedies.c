/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <string.h>

#include "cluster-plain-advice.h"
#include "cluster-problem-remedies.h"
#include "cluster-translate.h"
#include "cluster-volume-record.h"

/* Gives fields to the advice that a sender has put only into a text, so that no client has to read one. */

typedef struct
{
  const ClusterProblemSource *source;
  GHashTable *paths; /* (nullable): by noun and name, as "group/web"; filled when it is first needed */
} Reader;

/* Returns NULL if @object (nullable) has no such property. */
static char *
dup_text (const Reader *self, gpointer object, const char *property)
{
  g_autoptr (GVariant) value = object != NULL ? self->source->get_value (object, property) : NULL;

  return value != NULL ? g_variant_dup_string (value, NULL) : NULL;
}

/* @named (nullable) is the object whose name a command uses for @object. */
static void
learn_name (Reader *self, const char *noun, gpointer named, gpointer object)
{
  g_autofree char *name = dup_text (self, named, "Name");

  if (name != NULL)
    g_hash_table_insert (self->paths, g_strconcat (noun, "/", name, NULL), (gpointer) self->source->get_path (object));
}

static void
learn_names (Reader *self)
{
  g_autoptr (GPtrArray) groups = cluster_cache_list (self->source->cache, CLUSTER_KIND_GROUP);
  g_autoptr (GPtrArray) resources = cluster_cache_list (self->source->cache, CLUSTER_KIND_RESOURCE);

  self->paths = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  for (guint i = 0; i < groups->len; i++)
    learn_name (self, "group", groups->pdata[i], groups->pdata[i]);
  for (guint i = 0; i < resources->len; i++)
    {
      g_autofree char *type = dup_text (self, resources->pdata[i], "Type");
      g_autofree char *group = dup_text (self, resources->pdata[i], "Group");

      learn_name (self, "resource", resources->pdata[i], resources->pdata[i]);
      if (group != NULL && g_strcmp0 (type, CLUSTER_VOLUME_TYPE) == 0)
        learn_name (self, "volume", cluster_cache_lookup (self->source->cache, CLUSTER_KIND_GROUP, group),
                    resources->pdata[i]);
    }
}

/* Returns: (nullable): the path of the object that @advice acts on */
static const char *
find_object (Reader *self, const ClusterAdvice *advice)
{
  g_autofree char *key = NULL;

  if (advice->remedy.action == NULL)
    return NULL;
  if (advice->name == NULL)
    return cluster_kinds[CLUSTER_KIND_CLUSTER].path;
  if (self->paths == NULL)
    learn_names (self);
  key = g_strconcat (advice->noun, "/", advice->name, NULL);
  return g_hash_table_lookup (self->paths, key);
}

/* Returns a floating remedy. A command without a known object can only be copied. */
static GVariant *
new_remedy (Reader *self, const ClusterAdvice *advice)
{
  ClusterRemedy remedy = advice->remedy;

  remedy.object = find_object (self, advice);
  return cluster_remedy_to_variant (remedy.object != NULL ? &remedy : &(ClusterRemedy){ .command = remedy.command });
}

/* Removes the commands that have @words from @advised. Returns whether there was one. */
static gboolean
take_command (GPtrArray *advised, char **words)
{
  guint before = advised->len;

  for (guint i = advised->len; i-- > 0;)
    if (g_strv_equal ((const char *const *) ((ClusterAdvice *) advised->pdata[i])->words, (const char *const *) words))
      g_ptr_array_remove_index (advised, i);
  return advised->len < before;
}

/* Returns a floating copy of @remedy, and removes its command from @advised. A service of release 0.5 gives the
 * settings only in the command. */
static GVariant *
complete_remedy (GVariant *remedy, const char *details, GPtrArray *advised)
{
  g_auto (GVariantDict) fields = G_VARIANT_DICT_INIT (remedy);
  g_autoptr (ClusterAdvice) own = NULL;
  const char *command;

  if (g_variant_lookup (remedy, "command", "&s", &command))
    own = cluster_advice_new (command);
  if (own != NULL && own->remedy.settings != NULL && !g_variant_dict_contains (&fields, "settings"))
    g_variant_dict_insert (&fields, "settings", "^as", own->remedy.settings);
  if (own != NULL && (take_command (advised, own->words) || strstr (details, command) != NULL))
    g_variant_dict_insert (&fields, "in-details", "b", TRUE);
  return g_variant_dict_end (&fields);
}

static GVariant *
complete_problem (Reader *self, GVariant *problem)
{
  g_autoptr (GVariant) offered = g_variant_lookup_value (problem, "remedies", G_VARIANT_TYPE ("aa{sv}"));
  GVariantBuilder remedies = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  g_auto (GVariantDict) fields = G_VARIANT_DICT_INIT (problem);
  g_autoptr (GPtrArray) advised = NULL;
  const char *details = "";

  if (!g_variant_lookup (problem, CLUSTER_ENGLISH_DETAILS, "&s", &details))
    g_variant_lookup (problem, "details", "&s", &details);
  advised = cluster_plain_advice_list (details);
  for (gsize i = 0; offered != NULL && i < g_variant_n_children (offered); i++)
    {
      g_autoptr (GVariant) remedy = g_variant_get_child_value (offered, i);

      g_variant_builder_add_value (&remedies, complete_remedy (remedy, details, advised));
    }
  while (advised->len > 0)
    {
      g_autoptr (ClusterAdvice) advice = g_ptr_array_steal_index (advised, 0);
      g_autoptr (GVariant) remedy = g_variant_ref_sink (new_remedy (self, advice));

      g_variant_builder_add_value (&remedies, complete_remedy (remedy, details, advised));
    }
  g_variant_dict_insert_value (&fields, "remedies", g_variant_builder_end (&remedies));
  g_variant_dict_remove (&fields, CLUSTER_ENGLISH_DETAILS);
  return g_variant_ref_sink (g_variant_dict_end (&fields));
}

/* Replaces each of @problems (element-type GVariant). The commands in its details become its last remedies, unless it
 * has them already. A remedy whose command is in the details gets `in-details`. */
void
cluster_problem_remedies_complete (const ClusterProblemSource *source, GPtrArray *problems)
{
  Reader self = { source };

  for (guint i = 0; i < problems->len; i++)
    {
      g_autoptr (GVariant) problem = problems->pdata[i];

      problems->pdata[i] = complete_problem (&self, problem);
    }
  g_clear_pointer (&self.paths, g_hash_table_unref);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-group-links.h"
#include "cs-model-private.h"

/* Dependencies between groups, in both directions. The index holds ids, so groups may come and go in any order. */

struct _CsGroupLinks
{
  GHashTable *providers;  /* id -> GArray of CsLink; no array is empty */
  GHashTable *dependents; /* id -> GPtrArray of ids, sorted; no array is empty */
  GHashTable *sources;    /* id -> the GVariant that its links were read from */
  GHashTable *enforcing;  /* set of the ids of groups with EnforceAntiAffinity */
  GArray *no_links;
  GPtrArray *no_ids;
};

/* Reads the value of an entry of DependsOn, such as "same-node primary". */
gboolean
cs_link_flags_parse (const char *words, CsLinkFlags *flags, GError **error)
{
  g_auto(GStrv) list = g_strsplit_set (words, " \t,", -1);
  gboolean is_anywhere = FALSE;

  *flags = 0;
  for (guint i = 0; list[i] != NULL; i++)
    if (g_ascii_strcasecmp (list[i], "anywhere") == 0)
      is_anywhere = TRUE;
    else if (g_ascii_strcasecmp (list[i], "same-node") == 0)
      *flags |= CS_LINK_SAME_NODE;
    else if (g_ascii_strcasecmp (list[i], "primary") == 0)
      *flags |= CS_LINK_PRIMARY;
    else if (g_ascii_strcasecmp (list[i], "optional") == 0)
      *flags |= CS_LINK_OPTIONAL;
    else if (*list[i] != '\0')
      {
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                     _("“%s” is not a kind of dependency. Use anywhere, same-node, primary or optional"), list[i]);
        return FALSE;
      }
  if (!is_anywhere || !(*flags & CS_LINK_SAME_NODE))
    return TRUE;
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                       _("A dependency cannot be both anywhere and same-node"));
  return FALSE;
}

/* Returns the spelling that is stored and shown. */
const char *
cs_link_flags_to_string (CsLinkFlags flags)
{
  static const char *const words[] = {
    "anywhere",          "same-node",          "anywhere primary",          "same-node primary",
    "anywhere optional", "same-node optional", "anywhere primary optional", "same-node primary optional",
  };

  return words[flags % G_N_ELEMENTS (words)];
}

static void
clear_link (gpointer data)
{
  g_free (((CsLink *) data)->provider);
}

CsGroupLinks *
cs_group_links_new (void)
{
  CsGroupLinks *self = g_new0 (CsGroupLinks, 1);

  self->providers = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_array_unref);
  self->dependents = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_ptr_array_unref);
  self->sources = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
  self->enforcing = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->no_links = g_array_new (FALSE, FALSE, sizeof (CsLink));
  self->no_ids = g_ptr_array_new ();
  return self;
}

void
cs_group_links_free (CsGroupLinks *self)
{
  g_hash_table_unref (self->providers);
  g_hash_table_unref (self->dependents);
  g_hash_table_unref (self->sources);
  g_hash_table_unref (self->enforcing);
  g_array_unref (self->no_links);
  g_ptr_array_unref (self->no_ids);
  g_free (self);
}

static void
remove_links (CsGroupLinks *self, const char *id, GHashTable *changed)
{
  GArray *links = g_hash_table_lookup (self->providers, id);

  for (guint i = 0; links != NULL && i < links->len; i++)
    {
      const char *provider = g_array_index (links, CsLink, i).provider;
      GPtrArray *dependents = g_hash_table_lookup (self->dependents, provider);
      guint at;

      if (g_ptr_array_find_with_equal_func (dependents, id, g_str_equal, &at))
        g_ptr_array_remove_index (dependents, at);
      if (dependents->len == 0)
        g_hash_table_remove (self->dependents, provider);
      g_hash_table_add (changed, g_strdup (provider));
    }
  g_hash_table_remove (self->providers, id);
  g_hash_table_remove (self->sources, id);
}

static void
add_dependent (CsGroupLinks *self, const char *provider, const char *id)
{
  GPtrArray *dependents = g_hash_table_lookup (self->dependents, provider);
  guint at = 0;

  if (dependents == NULL)
    {
      dependents = g_ptr_array_new_with_free_func (g_free);
      g_hash_table_insert (self->dependents, g_strdup (provider), dependents);
    }
  while (at < dependents->len && g_strcmp0 (dependents->pdata[at], id) < 0)
    at++;
  g_ptr_array_insert (dependents, (int) at, g_strdup (id));
}

static void
add_links (CsGroupLinks *self, const char *id, GVariant *source, GHashTable *changed)
{
  GArray *links = g_array_new (FALSE, FALSE, sizeof (CsLink));
  const char *provider, *words;
  GVariantIter iter;

  g_array_set_clear_func (links, clear_link);
  g_variant_iter_init (&iter, source);
  while (g_variant_iter_next (&iter, "{&s&s}", &provider, &words))
    {
      CsLink link = { g_strdup (provider), 0 };

      cs_link_flags_parse (words, &link.flags, NULL); /* the gate has checked them */
      g_array_append_val (links, link);
      add_dependent (self, provider, id);
      g_hash_table_add (changed, g_strdup (provider));
    }
  g_hash_table_insert (self->providers, g_strdup (id), links);
  g_hash_table_insert (self->sources, g_strdup (id), g_variant_ref (source));
}

/* The group @id was loaded, or removed if @group is NULL. Adds the ids of the groups whose dependents may have changed
 * to the set @changed. */
void
cs_group_links_update (CsGroupLinks *self, const char *id, CsGroup *group, GHashTable *changed)
{
  GVariant *before = g_hash_table_lookup (self->sources, id);
  GVariant *after = group != NULL ? cs_properties_get (&group->properties, CS_GROUP_DEPENDS_ON) : NULL;

  if (group != NULL && cs_properties_get_boolean (&group->properties, CS_GROUP_ENFORCE_ANTI_AFFINITY))
    g_hash_table_add (self->enforcing, g_strdup (id));
  else
    g_hash_table_remove (self->enforcing, id);
  if (before != NULL && after != NULL && g_variant_equal (before, after))
    return;
  remove_links (self, id, changed);
  if (after != NULL && g_variant_n_children (after) > 0)
    add_links (self, id, after, changed);
}

/* Returns: (element-type CsLink): the dependencies of @group */
const GArray *
cs_group_links_get (CsModel *model, CsGroup *group)
{
  const GArray *links = g_hash_table_lookup (model->group_links->providers, group->id);

  return links != NULL ? links : model->group_links->no_links;
}

/* Returns: the ids of the groups whose DependsOn names @group */
const GPtrArray *
cs_group_links_get_dependent_ids (CsModel *model, CsGroup *group)
{
  const GPtrArray *ids = g_hash_table_lookup (model->group_links->dependents, group->id);

  return ids != NULL ? ids : model->group_links->no_ids;
}

/* Returns: (nullable): the dependency of @dependent on @provider */
const CsLink *
cs_group_links_find (CsModel *model, CsGroup *dependent, CsGroup *provider)
{
  const GArray *links = cs_group_links_get (model, dependent);

  for (guint i = 0; i < links->len; i++)
    if (g_str_equal (g_array_index (links, CsLink, i).provider, provider->id))
      return &g_array_index (links, CsLink, i);
  return NULL;
}

/* Whether @group has providers or dependents. */
gboolean
cs_group_links_has_any (CsModel *model, CsGroup *group)
{
  return cs_group_links_is_in_use (model)
         && (cs_group_links_get (model, group)->len > 0 || cs_group_links_get_dependent_ids (model, group)->len > 0);
}

/* Whether any group has a dependency. */
gboolean
cs_group_links_is_in_use (CsModel *model)
{
  return g_hash_table_size (model->group_links->providers) > 0;
}

/* Whether any group has EnforceAntiAffinity. */
gboolean
cs_group_links_is_any_enforcing (CsModel *model)
{
  return g_hash_table_size (model->group_links->enforcing) > 0;
}

/* Returns: (transfer container) (element-type CsGroup): the groups of which any one can satisfy @link */
GPtrArray *
cs_group_links_resolve (CsModel *model, const CsLink *link)
{
  CsGroup *provider = cs_model_get_group (model, link->provider);
  GPtrArray *groups = g_ptr_array_new ();

  if (provider != NULL)
    g_ptr_array_add (groups, provider);
  return groups;
}

/* Returns: (transfer container) (element-type CsGroup): the groups that have a dependency which resolves to @provider
 */
GPtrArray *
cs_group_links_list_dependents (CsModel *model, CsGroup *provider)
{
  const GPtrArray *ids = cs_group_links_get_dependent_ids (model, provider);
  GPtrArray *groups = g_ptr_array_new ();

  for (guint i = 0; i < ids->len; i++)
    {
      CsGroup *dependent = cs_model_get_group (model, ids->pdata[i]);

      if (dependent != NULL)
        g_ptr_array_add (groups, dependent);
    }
  return groups;
}

/* Whether @link makes @dependent and its provider move together. */
gboolean
cs_group_links_is_tie (CsModel *model, CsGroup *dependent, const CsLink *link)
{
  return (link->flags & CS_LINK_SAME_NODE) && cs_model_get_group (model, link->provider) != NULL;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-clone.h"
#include "cs-group-links.h"
#include "cs-model-private.h"

/*
 * Dependencies between groups, in both directions. The index holds the ids of the groups that users define, so they may
 * come and go in any order. The functions that return groups translate a clone into its instances or primary roles.
 */

/* The arrays hold CsLink. */
typedef struct
{
  GVariant *source; /* the value of DependsOn */
  GArray *all;
  GArray *of_instances; /* these two borrow the ids of the first */
  GArray *of_primaries;
} Links;

struct _CsGroupLinks
{
  GHashTable *providers;  /* id -> Links, if it has any */
  GHashTable *dependents; /* id -> GPtrArray of ids, sorted; no array is empty */
  GHashTable *enforcing;  /* set of the ids of groups with EnforceAntiAffinity */
  GArray *no_links;
  GPtrArray *no_ids;
};

/* Reads the value of an entry of DependsOn, such as "same-node primary". */
gboolean
cs_link_flags_parse (const char *words, CsLinkFlags *flags, GError **error)
{
  g_auto (GStrv) list = g_strsplit_set (words, " \t,", -1);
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
    else if (g_ascii_strcasecmp (list[i], "start-only") == 0)
      *flags |= CS_LINK_START_ONLY;
    else if (g_ascii_strcasecmp (list[i], "for-primary") == 0)
      *flags |= CS_LINK_FOR_PRIMARY;
    else if (g_ascii_strcasecmp (list[i], "follow-only") == 0)
      *flags |= CS_LINK_FOLLOW_ONLY;
    else if (g_ascii_strcasecmp (list[i], "prefer-node") == 0)
      *flags |= CS_LINK_PREFER_NODE;
    else if (*list[i] != '\0')
      {
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                     _ ("“%s” is not a kind of dependency. Use anywhere, same-node, primary, optional, start-only, "
                        "for-primary, follow-only or prefer-node"),
                     list[i]);
        return FALSE;
      }
  if (!is_anywhere || !(*flags & CS_LINK_SAME_NODE))
    return TRUE;
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                       _ ("A dependency cannot be both anywhere and same-node"));
  return FALSE;
}

/* Each macro doubles the list for one flag. */
#define WITH_PLACE(rest) "anywhere" rest, "same-node" rest
#define WITH_PRIMARY(rest) WITH_PLACE (rest), WITH_PLACE (" primary" rest)
#define WITH_OPTIONAL(rest) WITH_PRIMARY (rest), WITH_PRIMARY (" optional" rest)
#define WITH_START_ONLY(rest) WITH_OPTIONAL (rest), WITH_OPTIONAL (" start-only" rest)
#define WITH_FOR_PRIMARY(rest) WITH_START_ONLY (rest), WITH_START_ONLY (" for-primary" rest)
#define WITH_FOLLOW_ONLY(rest) WITH_FOR_PRIMARY (rest), WITH_FOR_PRIMARY (" follow-only" rest)

/* Returns the spelling that is stored and shown. */
const char *
cs_link_flags_to_string (CsLinkFlags flags)
{
  static const char *const words[] = { WITH_FOLLOW_ONLY (""), WITH_FOLLOW_ONLY (" prefer-node") };

  return words[flags % G_N_ELEMENTS (words)];
}

/* Whether the dependent must stop when the provider is not online. */
gboolean
cs_link_is_binding (const CsLink *link)
{
  return (link->flags & (CS_LINK_OPTIONAL | CS_LINK_START_ONLY)) == 0;
}

static void
free_links (gpointer data)
{
  Links *links = data;

  for (guint i = 0; i < links->all->len; i++)
    g_free (g_array_index (links->all, CsLink, i).provider);
  g_variant_unref (links->source);
  g_array_unref (links->all);
  g_array_unref (links->of_instances);
  g_array_unref (links->of_primaries);
  g_free (links);
}

CsGroupLinks *
cs_group_links_new (void)
{
  CsGroupLinks *self = g_new0 (CsGroupLinks, 1);

  self->providers = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, free_links);
  self->dependents = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_ptr_array_unref);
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
  g_hash_table_unref (self->enforcing);
  g_array_unref (self->no_links);
  g_ptr_array_unref (self->no_ids);
  g_free (self);
}

static void
remove_links (CsGroupLinks *self, const char *id, GHashTable *changed)
{
  const Links *links = g_hash_table_lookup (self->providers, id);

  for (guint i = 0; links != NULL && i < links->all->len; i++)
    {
      const char *provider = g_array_index (links->all, CsLink, i).provider;
      GPtrArray *dependents = g_hash_table_lookup (self->dependents, provider);
      guint at;

      if (g_ptr_array_find_with_equal_func (dependents, id, g_str_equal, &at))
        g_ptr_array_remove_index (dependents, at);
      if (dependents->len == 0)
        g_hash_table_remove (self->dependents, provider);
      g_hash_table_add (changed, g_strdup (provider));
    }
  g_hash_table_remove (self->providers, id);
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
  Links *links = g_new0 (Links, 1);
  const char *provider, *words;
  GVariantIter iter;

  links->source = g_variant_ref (source);
  links->all = g_array_new (FALSE, FALSE, sizeof (CsLink));
  links->of_instances = g_array_new (FALSE, FALSE, sizeof (CsLink));
  links->of_primaries = g_array_new (FALSE, FALSE, sizeof (CsLink));
  g_variant_iter_init (&iter, source);
  while (g_variant_iter_next (&iter, "{&s&s}", &provider, &words))
    {
      CsLink link = { g_strdup (provider), 0 };

      cs_link_flags_parse (words, &link.flags, NULL); /* the gate has checked them */
      g_array_append_val (links->all, link);
      g_array_append_val (link.flags & CS_LINK_FOR_PRIMARY ? links->of_primaries : links->of_instances, link);
      add_dependent (self, provider, id);
      g_hash_table_add (changed, g_strdup (provider));
    }
  g_hash_table_insert (self->providers, g_strdup (id), links);
}

/* The group @id was loaded, or removed if @group is NULL. Adds the ids of the groups whose dependents may have changed
 * to the set @changed. */
void
cs_group_links_update (CsGroupLinks *self, const char *id, CsGroup *group, GHashTable *changed)
{
  const Links *before = g_hash_table_lookup (self->providers, id);
  GVariant *after = group != NULL ? cs_properties_get (&group->properties, CS_GROUP_DEPENDS_ON) : NULL;

  if (group != NULL && cs_properties_get_boolean (&group->properties, CS_GROUP_ENFORCE_ANTI_AFFINITY))
    g_hash_table_add (self->enforcing, g_strdup (id));
  else
    g_hash_table_remove (self->enforcing, id);
  if (before != NULL && after != NULL && g_variant_equal (before->source, after))
    return;
  remove_links (self, id, changed);
  if (after != NULL && g_variant_n_children (after) > 0)
    add_links (self, id, after, changed);
}

static const char *
get_defined_id (const CsGroup *group)
{
  return group->clone != NULL ? group->clone->id : group->id;
}

/* Returns: (element-type CsLink): the dependencies of @group. A part of a clone has those that apply to it. */
const GArray *
cs_group_links_get (CsModel *model, CsGroup *group)
{
  const Links *links = g_hash_table_lookup (model->group_links->providers, get_defined_id (group));

  if (links == NULL)
    return model->group_links->no_links;
  if (group->part == CS_PART_NONE)
    return links->all;
  return group->part == CS_PART_PRIMARY ? links->of_primaries : links->of_instances;
}

/* Returns: the ids of the groups whose DependsOn names @group, or its clone */
const GPtrArray *
cs_group_links_get_dependent_ids (CsModel *model, CsGroup *group)
{
  const GPtrArray *ids = g_hash_table_lookup (model->group_links->dependents, get_defined_id (group));

  return ids != NULL ? ids : model->group_links->no_ids;
}

/* Returns: (nullable): the dependency of @dependent that names @provider or resolves to it */
const CsLink *
cs_group_links_find (CsModel *model, CsGroup *dependent, CsGroup *provider)
{
  const GArray *links = cs_group_links_get (model, dependent);

  for (guint i = 0; i < links->len; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);

      if (g_str_equal (link->provider, get_defined_id (provider))
          && (provider->part == CS_PART_NONE
              || !(link->flags & CS_LINK_PRIMARY) == (provider->part == CS_PART_INSTANCE)))
        return link;
    }
  return NULL;
}

/* Whether some group depends on @group. */
gboolean
cs_group_links_is_provider (CsModel *model, CsGroup *group)
{
  const GPtrArray *ids = cs_group_links_get_dependent_ids (model, group);

  for (guint i = 0; i < ids->len; i++)
    {
      CsGroup *dependent = cs_model_get_group (model, ids->pdata[i]);

      if (dependent != NULL && cs_group_links_find (model, dependent, group) != NULL)
        return TRUE;
    }
  return FALSE;
}

/* Whether @group has providers or dependents. */
gboolean
cs_group_links_has_any (CsModel *model, CsGroup *group)
{
  return cs_group_links_is_in_use (model)
         && (cs_group_links_get (model, group)->len > 0 || cs_group_links_is_provider (model, group));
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

/* @group may be NULL. */
static void
add_runnable (GPtrArray *groups, CsGroup *group, gboolean as_primary)
{
  if (cs_group_is_clone (group))
    g_ptr_array_extend (groups, as_primary ? group->primaries : group->instances, NULL, NULL);
  else if (group != NULL)
    g_ptr_array_add (groups, group);
}

/* Returns: (transfer container) (element-type CsGroup): the groups of which any one can satisfy @link */
GPtrArray *
cs_group_links_resolve (CsModel *model, const CsLink *link)
{
  CsGroup *provider = cs_model_get_group (model, link->provider);
  GPtrArray *groups = g_ptr_array_new ();

  add_runnable (groups, provider, (link->flags & CS_LINK_PRIMARY) != 0);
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
      const CsLink *link = dependent != NULL ? cs_group_links_find (model, dependent, provider) : NULL;

      if (link != NULL)
        add_runnable (groups, dependent, (link->flags & CS_LINK_FOR_PRIMARY) != 0);
    }
  return groups;
}

static gboolean
is_plain (const CsGroup *group)
{
  return group != NULL && group->part == CS_PART_NONE && !cs_group_is_clone (group);
}

/* Whether @link names the only primary of a clone, and may move it. */
static gboolean
pulls_primary (CsModel *model, CsGroup *dependent, const CsLink *link)
{
  const CsGroup *provider = cs_model_get_group (model, link->provider);
  CsLinkFlags tested = CS_LINK_SAME_NODE | CS_LINK_PRIMARY | CS_LINK_OPTIONAL | CS_LINK_FOLLOW_ONLY;

  return (link->flags & tested) == (CS_LINK_SAME_NODE | CS_LINK_PRIMARY) && cs_group_is_clone (provider)
         && provider->primaries->len == 1 && cs_group_is_desired (dependent);
}

/* Whether @link leads to a primary that it may move, directly or through plain groups. @seen has the groups that were
 * searched. */
static gboolean
leads_to_primary (CsModel *model, CsGroup *dependent, const CsLink *link, GHashTable *seen)
{
  CsGroup *provider = cs_model_get_group (model, link->provider);
  const GArray *links;

  if (!is_plain (provider))
    return pulls_primary (model, dependent, link);
  if ((link->flags & (CS_LINK_SAME_NODE | CS_LINK_OPTIONAL)) != CS_LINK_SAME_NODE || !g_hash_table_add (seen, provider))
    return FALSE;
  links = cs_group_links_get (model, provider);
  for (guint i = 0; i < links->len; i++)
    if (leads_to_primary (model, provider, &g_array_index (links, CsLink, i), seen))
      return TRUE;
  return FALSE;
}

/* Whether @link makes @dependent and its provider move together. Plain groups do. So does the only primary of a clone
 * with a dependent that should be online, if that is a plain group or the only primary of another clone. Plain groups
 * between two such primaries move with them. */
gboolean
cs_group_links_is_tie (CsModel *model, CsGroup *dependent, const CsLink *link)
{
  g_autoptr (GHashTable) seen = NULL;

  if (!(link->flags & CS_LINK_SAME_NODE))
    return FALSE;
  if (is_plain (dependent))
    return is_plain (cs_model_get_group (model, link->provider)) || pulls_primary (model, dependent, link);
  if (dependent->part != CS_PART_PRIMARY || dependent->clone->primaries->len != 1 || !cs_group_is_desired (dependent))
    return FALSE;
  seen = g_hash_table_new (NULL, NULL);
  return leads_to_primary (model, dependent, link, seen);
}

/* Whether @link makes @dependent go where its provider is, without ever moving the provider. */
gboolean
cs_group_links_is_anchor (CsModel *model, CsGroup *dependent, const CsLink *link)
{
  return (link->flags & CS_LINK_SAME_NODE) && !(link->flags & CS_LINK_OPTIONAL)
         && !cs_group_links_is_tie (model, dependent, link);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cs-drift.h"
#include "cs-engine-state.h"
#include "cs-level.h"
#include "cs-local-data.h"
#include "cs-phrase.h"
#include "cs-probe-state.h"
#include "cs-record.h"
#include "cs-reviews.h"
#include "cs-runtime.h"
#include "cs-traits.h"

/* Whether a group would start without its data on another node, by the reviews of its inspected resources. Reviews end
 * with their node, so the owner also stores its findings in the database, in the format of a review. They name no node:
 * the data is with the owner, or else the last one. An empty record means no data, and a missing one that nobody has
 * looked yet. Source: plugins/generic-service/inspection/README.md. */

static gboolean
is_data (const char *fact)
{
  return g_str_has_prefix (fact, CS_FACT_STANDBY_DATA) || g_str_has_prefix (fact, CS_FACT_DATA);
}

/* Whether the @answer (nullable) of a standby shows files in @directory. */
static gboolean
has_files (const CsReviewAnswer *answer, const char *directory)
{
  CsReviewItem item;

  for (gsize position = 0; cs_review_next (answer, &position, CLUSTER_REVIEW_FACT, &item);)
    if (is_data (item.name)
        && g_str_has_prefix (CS_FORMAT ("%s/", directory), CS_FORMAT ("%s/", strchr (item.name, ':') + 1)))
      return TRUE;
  return FALSE;
}

static gboolean
is_binding (const CsReviewItem *fact)
{
  return g_str_has_prefix (fact->name, CS_FACT_DATA) && !g_str_equal (fact->text, CS_DATA_DOUBTFUL);
}

static GVariant *
get_stored (CsEngine *self, CsResource *resource)
{
  GVariant *value =
    cs_tree_lookup (cs_model_get_tree (self->model), CS_FORMAT (CS_LOCAL_DATA_FOLDER "%s", resource->id), NULL);

  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE (CLUSTER_REVIEW_TYPE)) ? value : NULL;
}

/* Adds the directories in @findings (nullable) that @target lacks. The strings belong to @findings. */
static void
add_lacking (CsEngine *self,
             CsResource *resource,
             const CsReviewAnswer *findings,
             const CsNode *target,
             GPtrArray *directories)
{
  CsReviewItem item;

  for (gsize position = 0; cs_review_next (findings, &position, CLUSTER_REVIEW_FACT, &item);)
    {
      const char *directory = is_binding (&item) ? item.name + strlen (CS_FACT_DATA) : NULL;

      if (directory != NULL && !cs_local_data_is_accepted (resource, item.name)
          && (g_str_equal (item.text, CS_DATA_WRITTEN)
              || !has_files (cs_reviews_get (self, resource, target), directory))
          && !g_ptr_array_find_with_equal_func (directories, directory, g_str_equal, NULL))
        g_ptr_array_add (directories, (gpointer) directory);
    }
}

static CsPhrase
format_accept_all (CsResource *resource)
{
  return cs_phrase_format ("cluster resource accept %s %s", CS_WORD (cs_resource_get_name (resource)),
                           CS_WORD (CS_FACT_ALL_DATA));
}

/* Whether @resource may have data that @target lacks. */
static gboolean
is_unknown_for (CsEngine *self, CsResource *resource, const CsNode *target)
{
  return cs_local_data_is_unknown (self, resource) && cs_local_data_get_node (self, resource->group) != target;
}

/* Nodes of release 0.5 keep only these resources with their data, and all nodes must agree. */
static gboolean
names_unit (CsResource *resource)
{
  g_autofree const char **packages = cs_properties_get_strv (&resource->properties, CS_RESOURCE_PACKAGES);

  for (guint i = 0; packages[i] != NULL; i++)
    if (g_str_has_prefix (packages[i], "unit:"))
      return TRUE;
  return FALSE;
}

/* Returns the directories that @target lacks, or NULL. Sets @command to the one that accepts this. */
static char *
describe_lack (CsEngine *self, CsResource *resource, const CsNode *target, char **command)
{
  CsNode *node = cs_local_data_applies (self, resource) ? cs_local_data_get_node (self, resource->group) : NULL;
  g_autoptr (GPtrArray) directories = NULL;
  g_autoptr (CsReviewAnswer) stored = NULL;
  GString *words;

  if (node == NULL || node == target)
    return NULL;
  directories = g_ptr_array_new_null_terminated (1, NULL, TRUE);
  stored = cs_review_answer_new (get_stored (self, resource));
  add_lacking (self, resource, stored, target, directories);
  add_lacking (self, resource, cs_reviews_get (self, resource, node), target, directories); /* it may be newer */
  if (directories->len == 0)
    return NULL;
  words = g_string_new (CS_FORMAT ("cluster resource accept %s", CS_WORD (cs_resource_get_name (resource))));
  for (guint i = 0; i < directories->len; i++)
    g_string_append_printf (words, " %s", CS_WORD (CS_FORMAT (CS_FACT_DATA "%s", (char *) directories->pdata[i])));
  *command = g_string_free (words, FALSE);
  return g_strjoinv (", ", (char **) directories->pdata);
}

/* Whether the reviews of @resource look for its data, its configuration and its listeners. */
gboolean
cs_local_data_is_inspected (CsEngine *self, CsResource *resource)
{
  return cs_resource_get_trait_value (resource, CS_TRAIT_UNIT) != NULL
         || cs_resource_has_trait (resource, CS_TRAIT_INSPECTABLE);
}

/* Whether @group (nullable) has more than one possible owner, and is no clone. */
gboolean
cs_local_data_may_move (CsEngine *self, CsGroup *group)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  guint count = 0;

  if (group == NULL || group->part != CS_PART_NONE || cs_properties_get_boolean (&group->properties, CS_GROUP_CLONE))
    return FALSE;
  for (guint i = 0; i < nodes->len; i++)
    count += cs_group_allows_owner (group, ((CsNode *) nodes->pdata[i])->id) ? 1 : 0;
  return count > 1;
}

/* Whether data of @resource would keep its group on its node. An offline resource holds back no running group. */
gboolean
cs_local_data_applies (CsEngine *self, CsResource *resource)
{
  CsGroup *group = resource->group;

  return group != NULL && group->part == CS_PART_NONE && cs_local_data_is_inspected (self, resource)
         && (cs_level_is_reached (self->model, CS_LEVEL_7) || names_unit (resource))
         && !cs_local_data_is_accepted (resource, CS_FACT_ALL_DATA)
         && (cs_probe_is_desired (resource) || !cs_group_is_desired (group));
}

/* Whether @resource needs a record of its data, and has none. */
gboolean
cs_local_data_is_missing (CsEngine *self, CsResource *resource)
{
  return self->reviews->is_enabled && cs_level_is_reached (self->model, CS_LEVEL_7)
         && cs_local_data_applies (self, resource) && get_stored (self, resource) == NULL
         && cs_local_data_may_move (self, resource->group);
}

/* Whether @resource has run, but its node has yet to say whether it has data. */
gboolean
cs_local_data_is_unknown (CsEngine *self, CsResource *resource)
{
  CsNode *node;

  if (!cs_local_data_is_missing (self, resource)
      || !(resource->state == CS_RESOURCE_ONLINE || cs_probe_was_ever_started (resource)))
    return FALSE;
  node = cs_local_data_get_node (self, resource->group);
  return node != NULL && cs_reviews_apply (resource, node);
}

/* Whether that is so for a running @resource, and no failed review says that it may remain so. */
gboolean
cs_local_data_is_expected (CsEngine *self, CsResource *resource)
{
  static const ClusterReviewKind kinds[] = { CLUSTER_REVIEW_ADVICE, CLUSTER_REVIEW_WARNING };
  const CsReviewAnswer *answer;
  CsReviewItem item;

  if (resource->state != CS_RESOURCE_ONLINE || !cs_local_data_is_unknown (self, resource))
    return FALSE;
  answer = cs_reviews_get (self, resource, cs_local_data_get_node (self, resource->group));
  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    for (gsize position = 0; cs_review_next (answer, &position, kinds[i], &item);)
      if (g_str_equal (item.name, CS_REVIEW_FAILURE))
        return FALSE;
  return TRUE;
}

gboolean
cs_local_data_is_accepted (CsResource *resource, const char *fact)
{
  return cs_drift_is_accepted (cs_properties_get (&resource->properties, CS_RESOURCE_ACCEPTED_DIFFERENCES), fact);
}

/* Whether a review could find data that keeps @group on its node. */
gboolean
cs_local_data_is_possible (CsEngine *self, CsGroup *group)
{
  for (guint i = 0; i < group->resources->len && cs_group_is_desired (group); i++)
    if (cs_local_data_applies (self, group->resources->pdata[i]))
      return TRUE;
  return FALSE;
}

/* Returns the owner, or else the last one, or NULL. */
CsNode *
cs_local_data_get_node (CsEngine *self, CsGroup *group)
{
  const char *id = cs_group_get_owner (group);

  return cs_model_get_node (self->model,
                            *id != '\0' ? id : cs_properties_get_string (&group->properties, CS_GROUP_LAST_OWNER));
}

/* @answer is this node's review of @resource. A stopped server hides some data, so that counts only until the first
 * review that @saw_run. If the commit fails, the next review repeats it. */
void
cs_local_data_store (CsEngine *self, CsResource *resource, const CsReviewAnswer *answer, gboolean saw_run)
{
  GVariantBuilder facts = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE (CLUSTER_REVIEW_TYPE));
  g_autofree char *key = g_strconcat (CS_LOCAL_DATA_FOLDER, resource->id, NULL);
  GVariant *before = get_stored (self, resource);
  g_autoptr (GVariant) after = NULL;
  CsReviewItem item;

  if (!cs_local_data_is_inspected (self, resource)
      || !(saw_run
           || (cs_local_data_is_unknown (self, resource) && cs_local_data_get_node (self, resource->group)->is_local)))
    return;
  if (!cs_local_data_may_move (self, resource->group))
    {
      if (before != NULL)
        cs_transaction_delete (cs_engine_get_record (self), key);
      return;
    }
  for (gsize position = 0; cs_review_next (answer, &position, CLUSTER_REVIEW_FACT, &item);)
    if (is_data (item.name) && !g_str_equal (item.text, CS_DATA_DOUBTFUL))
      g_variant_builder_add (&facts, "(yss)", CLUSTER_REVIEW_FACT,
                             CS_FORMAT (CS_FACT_DATA "%s", strchr (item.name, ':') + 1), item.text);
  after = g_variant_ref_sink (g_variant_builder_end (&facts));
  if (before == NULL || !g_variant_equal (before, after))
    cs_transaction_set (cs_engine_get_record (self), key, after);
}

/* For a @resource that has never started. Returns a directory whose data @node has and @target lacks, or NULL. */
const char *
cs_local_data_find_on (CsEngine *self, CsResource *resource, const CsNode *node, const CsNode *target)
{
  CsReviewItem item;

  for (gsize position = 0;
       cs_review_next (cs_reviews_get (self, resource, node), &position, CLUSTER_REVIEW_FACT, &item);)
    {
      const char *directory = is_data (item.name) ? strchr (item.name, ':') + 1 : NULL;

      if (directory != NULL && !g_str_equal (item.text, CS_DATA_DOUBTFUL)
          && !cs_local_data_is_accepted (resource, CS_FORMAT (CS_FACT_DATA "%s", directory))
          && (g_str_equal (item.text, CS_DATA_WRITTEN)
              || !has_files (cs_reviews_get (self, resource, target), directory)))
        return directory;
    }
  return NULL;
}

/* Returns the data of @resource that @target lacks and the fix, or NULL. */
char *
cs_local_data_why_not (CsEngine *self, CsResource *resource, const CsNode *target)
{
  g_autofree char *command = NULL, *lack = describe_lack (self, resource, target, &command);

  if (lack == NULL && is_unknown_for (self, resource, target))
    return g_strdup_printf (_ ("node “%s” has not yet looked for the data of “%s”; if it has none, run: %s"),
                            cs_node_get_name (cs_local_data_get_node (self, resource->group)),
                            cs_resource_get_name (resource), format_accept_all (resource).text);
  if (lack == NULL)
    return NULL;
  return g_strdup_printf (_ ("the data in %s would stay on node “%s”; put it on a shared disk or, if each node may "
                             "keep its own, run: %s"),
                          lack, cs_node_get_name (cs_local_data_get_node (self, resource->group)), command);
}

/* Likewise, for a @group that is down. */
CsWhy *
cs_local_data_why_waiting (CsEngine *self, CsGroup *group, const CsNode *target)
{
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];
      g_autofree char *command = NULL, *lack = describe_lack (self, resource, target, &command), *cause = NULL;

      if (lack == NULL && is_unknown_for (self, resource, target))
        return cs_why_new (CS_FORMAT (_ ("waiting for node “%s”, which has not yet looked for the data of “%s”"),
                                      cs_node_get_name (cs_local_data_get_node (self, group)),
                                      cs_resource_get_name (resource)),
                           CS_FORMAT (_ ("to start without that data, run: %s"), format_accept_all (resource).text));
      if (lack == NULL)
        continue;
      cause = g_strdup_printf (_ ("waiting for node “%s”, which has the data in %s"),
                               cs_node_get_name (cs_local_data_get_node (self, group)), lack);
      return cs_why_new (cause, CS_FORMAT (_ ("to start without that data, run: %s"), command));
    }
  return NULL;
}

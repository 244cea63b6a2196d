/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-drift.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-phrase.h"
#include "cs-reviews.h"
#include "cs-run.h"
#include "cs-runtime.h"

static void
reviewer_free (gpointer data)
{
  g_hash_table_unref (((CsReviewer *) data)->answers);
  g_free (data);
}

CsReviews *
cs_reviews_new (void)
{
  CsReviews *self = g_new0 (CsReviews, 1);

  self->nodes = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, reviewer_free);
  self->changed = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  return self;
}

void
cs_reviews_free (CsReviews *self)
{
  g_hash_table_unref (self->nodes);
  g_hash_table_unref (self->changed);
  g_free (self);
}

CsReviewer *
cs_reviews_get_reviewer (CsEngine *self, const char *node)
{
  CsReviewer *reviewer = g_hash_table_lookup (self->reviews->nodes, node);

  if (reviewer == NULL)
    {
      reviewer = g_new0 (CsReviewer, 1);
      reviewer->answers =
        g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) cs_review_answer_free);
      g_hash_table_insert (self->reviews->nodes, g_strdup (node), reviewer);
    }
  return reviewer;
}

/* A copy keeps neither the whole message nor a tree of small values in memory, and its strings stay where they are. */
static CsReviewAnswer *
copy_answer (GVariant *answer)
{
  g_autoptr (GVariant) normal = g_variant_get_normal_form (answer);
  g_autoptr (GBytes) bytes = g_bytes_new (g_variant_get_data (normal), g_variant_get_size (normal));
  g_autoptr (GVariant) copy =
    g_variant_ref_sink (g_variant_new_from_bytes (G_VARIANT_TYPE (CLUSTER_REVIEW_TYPE), bytes, TRUE));

  return cs_review_answer_new (copy);
}

/* @answer may be NULL, empty or floating. Returns whether it is news. */
gboolean
cs_reviews_set (CsEngine *self, const char *node, const char *id, GVariant *answer)
{
  g_autoptr (GVariant) owned = answer != NULL ? g_variant_ref_sink (answer) : NULL;
  GHashTable *answers = cs_reviews_get_reviewer (self, node)->answers;
  const CsReviewAnswer *before = g_hash_table_lookup (answers, id);
  CsResource *resource = cs_model_get_resource (self->model, id);
  GVariant *data = cs_tree_lookup (cs_model_get_tree (self->model), CS_FORMAT (CS_LOCAL_DATA_FOLDER "%s", id), NULL);
  gboolean is_empty = owned == NULL || g_variant_n_children (owned) == 0;

  if (is_empty ? before == NULL : before != NULL && g_variant_equal (before->value, owned))
    return FALSE;
  self->due->failback |= cs_review_find (before, CLUSTER_REVIEW_OBSTACLE) != NULL;
  if (data != NULL && g_variant_get_size (data) > 0)
    cs_due_mark_all (self); /* the node may have the files that a group waits for */
  if (resource != NULL)
    cs_engine_mark_group (self, resource->group);
  if (g_str_equal (node, cs_model_get_local_node_id (self->model)))
    g_hash_table_add (self->reviews->changed, g_strdup (id));
  if (is_empty)
    g_hash_table_remove (answers, id);
  else
    g_hash_table_insert (answers, g_strdup (id), copy_answer (owned));
  return TRUE;
}

/* The resource has been deleted. */
void
cs_reviews_forget (CsEngine *self, const char *id)
{
  GHashTableIter iter;
  gpointer reviewer;

  g_hash_table_iter_init (&iter, self->reviews->nodes);
  while (g_hash_table_iter_next (&iter, NULL, &reviewer))
    g_hash_table_remove (((CsReviewer *) reviewer)->answers, id);
}

/* Whether @node is a possible owner of @resource, and so reviews it. */
gboolean
cs_reviews_apply (CsResource *resource, const CsNode *node)
{
  return resource->group != NULL && cs_properties_get_boolean (&node->properties, CS_NODE_CAN_HOST)
         && cs_resource_allows_owner (resource, node->id);
}

/* A quick test of whether cs_reviews_get() can return anything. */
gboolean
cs_reviews_exist (CsEngine *self)
{
  GHashTableIter iter;
  gpointer reviewer;

  g_hash_table_iter_init (&iter, self->reviews->nodes);
  while (g_hash_table_iter_next (&iter, NULL, &reviewer))
    if (g_hash_table_size (((CsReviewer *) reviewer)->answers) > 0)
      return TRUE;
  return FALSE;
}

/**
 * cs_reviews_get:
 * @self: an engine
 * @resource: (nullable): a resource or one of its parts; %NULL asks about the node itself
 * @node: any node
 *
 * The resource's group is marked whenever the answer changes. Read its items with cs_review_next().
 *
 * Returns: (transfer none) (nullable): the node's last answer; %NULL if the node is absent, is no possible owner, has
 *   not answered yet or has nothing to report
 */
const CsReviewAnswer *
cs_reviews_get (CsEngine *self, CsResource *resource, const CsNode *node)
{
  const CsReviewer *reviewer = g_hash_table_lookup (self->reviews->nodes, node->id);
  CsResource *definition = resource != NULL ? cs_resource_get_definition (resource) : NULL;
  const CsReviewAnswer *answer;

  if (reviewer == NULL || (!node->is_local && !node->is_up))
    return NULL;
  answer = g_hash_table_lookup (reviewer->answers, definition != NULL ? definition->id : CS_REVIEW_OF_NODE);
  return answer != NULL && (definition == NULL || cs_reviews_apply (definition, node)) ? answer : NULL;
}

static gboolean
is_account (const char *fact)
{
  return g_str_has_prefix (fact, CS_FACT_USER) || g_str_has_prefix (fact, CS_FACT_GROUP);
}

static gboolean
find_next_account (const CsReviewAnswer *answer, gsize *position, CsReviewItem *item)
{
  while (cs_review_next (answer, position, CLUSTER_REVIEW_FACT, item))
    if (is_account (item->name))
      return TRUE;
  return FALSE;
}

/* The usual case, which needs no comparison of all facts */
static gboolean
have_same_accounts (const CsReviewAnswer *reference, const CsReviewAnswer *other)
{
  gsize ours = 0, theirs = 0;
  CsReviewItem our, their;

  while (find_next_account (reference, &ours, &our))
    if (!find_next_account (other, &theirs, &their) || !g_str_equal (our.name, their.name)
        || !g_str_equal (our.text, their.text))
      return FALSE;
  return !find_next_account (other, &theirs, &their);
}

static gboolean
have_other_ids (CsResource *resource, const CsReviewAnswer *reference, const CsReviewAnswer *other)
{
  g_autoptr (GVariant) expected = cs_review_dup_facts (reference), found = cs_review_dup_facts (other);
  g_autoptr (GArray) differences =
    cs_drift_compare (expected, found, cs_properties_get (&resource->properties, CS_RESOURCE_ACCEPTED_DIFFERENCES));

  for (guint i = 0; i < differences->len; i++)
    if (is_account (g_array_index (differences, CsDifference, i).name))
      return TRUE;
  return FALSE;
}

/* Whether a user or group that @group needs has another ID on @node than on its owner. The last review of a lost owner
 * still counts, because the files on a shared disk keep its IDs. */
gboolean
cs_reviews_have_other_ids (CsEngine *self, CsGroup *group, const CsNode *node)
{
  const char *id = cs_group_get_owner (group);
  const CsReviewer *owner = g_hash_table_lookup (
    self->reviews->nodes, *id != '\0' ? id : cs_properties_get_string (&group->properties, CS_GROUP_LAST_OWNER));

  for (guint i = 0; owner != NULL && i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];
      const CsReviewAnswer *reference = g_hash_table_lookup (owner->answers, cs_resource_get_definition (resource)->id);
      const CsReviewAnswer *other = cs_reviews_get (self, resource, node);

      if (reference != NULL && other != NULL && !have_same_accounts (reference, other)
          && have_other_ids (resource, reference, other))
        return TRUE;
    }
  return FALSE;
}

/* Returns a warning if an earlier node of @nodes has one of the identities of the node at @index. */
char *
cs_reviews_find_shared_identity (CsEngine *self, CsResource *resource, const GPtrArray *nodes, guint index)
{
  const CsReviewAnswer *answer = cs_reviews_get (self, resource, nodes->pdata[index]);
  CsReviewItem own, other;

  for (gsize position = 0; cs_review_next (answer, &position, CLUSTER_REVIEW_IDENTITY, &own);)
    for (guint i = 0; i < index; i++)
      for (gsize at = 0;
           cs_review_next (cs_reviews_get (self, resource, nodes->pdata[i]), &at, CLUSTER_REVIEW_IDENTITY, &other);)
        if (g_str_equal (own.name, other.name))
          return g_strdup_printf (_ ("Nodes “%s” and “%s”: %s"), cs_node_get_name (nodes->pdata[i]),
                                  cs_node_get_name (nodes->pdata[index]), own.text);
  return NULL;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-engine-state.h"
#include "cs-problem-set.h"

static void
read_acknowledgement_of (CsProblemSet *self, CsProblem *problem, const char *id)
{
  g_autofree char *key = cs_problem_build_key (CS_ACKNOWLEDGEMENTS_FOLDER, id);
  GVariant *value = cs_tree_lookup (cs_model_get_tree (self->engine->model), key, NULL);
  guint64 until_us, now_us = self->engine->now.wall_us;
  guint rank;

  if (value == NULL || !g_variant_is_of_type (value, G_VARIANT_TYPE (CS_ACKNOWLEDGEMENT_TYPE)))
    return;
  g_variant_get (value, CS_ACKNOWLEDGEMENT_TYPE, &until_us, &rank, NULL, NULL, NULL);
  if (until_us <= now_us || rank < problem->rank)
    return;
  problem->acknowledgement = g_variant_ref (value);
  cs_problem_set_expire_in (self, (gint64) MIN (until_us - now_us, G_TIME_SPAN_MINUTE));
}

static void
read_acknowledgement (CsProblemSet *self, CsProblem *problem)
{
  g_autofree char *common = cs_problem_is_mergeable (problem) ? cs_problem_dup_common_id (problem) : NULL;

  read_acknowledgement_of (self, problem, problem->id);
  if (problem->acknowledgement == NULL && common != NULL)
    read_acknowledgement_of (self, problem, common);
}

static int
compare_peers (const CsProblem *a, const CsProblem *b)
{
  if ((a->acknowledgement != NULL) != (b->acknowledgement != NULL))
    return a->acknowledgement != NULL ? 1 : -1;
  if (a->rank != b->rank)
    return a->rank > b->rank ? -1 : 1;
  return a->kind != b->kind ? (int) a->kind - (int) b->kind : strcmp (a->id, b->id);
}

static int
compare (gconstpointer first, gconstpointer second)
{
  const CsProblem *a = *(CsProblem *const *) first, *b = *(CsProblem *const *) second;

  if (a->cause == b || b->cause == a)
    return a->cause == b ? 1 : -1;
  if (a->cause == b->cause)
    return compare_peers (a, b);
  return compare_peers (a->cause != NULL ? a->cause : a, b->cause != NULL ? b->cause : b);
}

CsProblemSet *
cs_problem_set_new (CsEngine *engine)
{
  CsProblemSet *self = g_new0 (CsProblemSet, 1);

  self->engine = engine;
  self->problems = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_problem_free);
  self->by_id = g_hash_table_new (g_str_hash, g_str_equal);
  self->expires_us = G_MAXINT64;
  return self;
}

void
cs_problem_set_free (CsProblemSet *self)
{
  g_hash_table_unref (self->by_id);
  g_ptr_array_unref (self->problems);
  g_free (self);
}

/* Returns @problem, which the caller must describe. */
CsProblem *
cs_problem_set_take (CsProblemSet *self, CsProblem *problem)
{
  problem->since_us = self->engine->now.wall_us;
  g_ptr_array_add (self->problems, problem);
  g_hash_table_insert (self->by_id, problem->id, problem);
  return problem;
}

/* @node is nullable. */
CsProblem *
cs_problem_set_add (CsProblemSet *self, CsProblemKind kind, const char *path, const char *name, CsNode *node)
{
  return cs_problem_set_take (self, cs_problem_new (kind, path, name, node));
}

CsProblem *
cs_problem_set_add_for_cluster (CsProblemSet *self, CsProblemKind kind)
{
  const char *name = cs_properties_get_string (cs_model_get_cluster (self->engine->model), CS_CLUSTER_NAME);

  return cs_problem_set_add (self, kind, CS_PATH_ROOT "/Cluster", name, NULL);
}

CsProblem *
cs_problem_set_add_for_node (CsProblemSet *self, CsProblemKind kind, CsNode *node)
{
  return cs_problem_set_add (self, kind, node->path, cs_node_get_name (node), node);
}

CsProblem *
cs_problem_set_add_for_group (CsProblemSet *self, CsProblemKind kind, CsGroup *group)
{
  return cs_problem_set_add (self, kind, group->path, cs_group_get_name (group), NULL);
}

/* The arguments are those of cs_problem_build_id(). Returns NULL if there is no such problem. */
CsProblem *
cs_problem_set_find (const CsProblemSet *self, CsProblemKind kind, const char *name, CsNode *node)
{
  g_autofree char *id = cs_problem_build_id (kind, name, node);

  return g_hash_table_lookup (self->by_id, id);
}

/* Returns the problem that keeps @node (nullable) from starting groups, or NULL. */
CsProblem *
cs_problem_set_find_absence (const CsProblemSet *self, CsNode *node)
{
  CsProblem *found = NULL;

  for (CsProblemKind kind = CS_PROBLEM_NODE_DOWN; kind <= CS_PROBLEM_NODE_STOPPED && node != NULL && found == NULL;
       kind++)
    found = cs_problem_set_find (self, kind, cs_node_get_name (node), NULL);
  return found;
}

/* Returns the problem which says that @group does not serve its clients, or NULL. */
CsProblem *
cs_problem_set_find_outage (const CsProblemSet *self, CsGroup *group)
{
  CsProblem *down = cs_problem_set_find (self, CS_PROBLEM_GROUP_DOWN, cs_group_get_name (group), NULL);

  return down != NULL ? down : cs_problem_set_find (self, CS_PROBLEM_NO_PRIMARY, cs_group_get_name (group), NULL);
}

void
cs_problem_set_expire_in (CsProblemSet *self, gint64 span_us)
{
  self->expires_us = MIN (self->expires_us, self->engine->now.steady_us + span_us);
}

/* A clone can lack the instance of one node, and have a failed one on another. */
static gboolean
is_unrelated (const CsProblem *problem)
{
  return problem->kind == CS_PROBLEM_RESOURCE_FAILED && *problem->cause->node != '\0'
         && !g_str_equal (problem->node, problem->cause->node);
}

/* Puts each consequence directly under its first cause, which takes the highest severity among them and passes its
 * acknowledgement on. Then sorts the problems. */
void
cs_problem_set_finish (CsProblemSet *self)
{
  CsProblem **problems = (CsProblem **) self->problems->pdata;

  for (guint i = 0; i < self->problems->len; i++)
    {
      CsProblem *problem = problems[i];

      if (problem->cause == NULL)
        continue;
      while (problem->cause->cause != NULL)
        problem->cause = problem->cause->cause;
      if (is_unrelated (problem))
        {
          problem->cause = NULL;
          continue;
        }
      read_acknowledgement (self, problem);
      if (problem->acknowledgement == NULL)
        problem->cause->rank = MAX (problem->cause->rank, problem->rank);
    }
  for (guint i = 0; i < self->problems->len; i++)
    if (problems[i]->cause == NULL)
      read_acknowledgement (self, problems[i]);
  for (guint i = 0; i < self->problems->len; i++)
    if (problems[i]->acknowledgement == NULL && problems[i]->cause != NULL
        && problems[i]->cause->acknowledgement != NULL)
      problems[i]->acknowledgement = g_variant_ref (problems[i]->cause->acknowledgement);
  g_ptr_array_sort (self->problems, compare);
}

/* An acknowledgement for its own node sets a problem apart. */
static gboolean
is_set_apart (const CsProblem *problem)
{
  const char *id = "";

  if (problem->acknowledgement != NULL)
    g_variant_get_child (problem->acknowledgement, 4, "&s", &id);
  return g_str_equal (id, problem->id);
}

static void
merge (CsProblemSet *self, const GPtrArray *members)
{
  CsProblem *common = cs_problem_set_take (self, cs_problem_new_common (self->engine->model, members));

  read_acknowledgement (self, common);
  for (guint i = 0; i < members->len; i++)
    ((CsProblem *) members->pdata[i])->cause = common;
}

/* Lists the causes that several nodes have in common under one problem. @self must be finished. */
void
cs_problem_set_merge_nodes (CsProblemSet *self)
{
  g_autoptr (GHashTable) by_id =
    g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_ptr_array_unref);
  CsProblem **problems = (CsProblem **) self->problems->pdata;
  guint count = self->problems->len;
  GHashTableIter iter;
  gpointer members;

  for (guint i = 0; i < count; i++)
    {
      g_autofree char *id = NULL;

      if (problems[i]->cause == NULL && cs_problem_is_mergeable (problems[i]) && !is_set_apart (problems[i]))
        id = cs_problem_dup_common_id (problems[i]);
      if (id == NULL || g_hash_table_contains (self->by_id, id))
        continue;
      if (!g_hash_table_contains (by_id, id))
        g_hash_table_insert (by_id, g_strdup (id), g_ptr_array_new ());
      g_ptr_array_add (g_hash_table_lookup (by_id, id), problems[i]);
    }
  g_hash_table_iter_init (&iter, by_id);
  while (g_hash_table_iter_next (&iter, NULL, &members))
    if (((GPtrArray *) members)->len > 1)
      merge (self, members);
  for (guint i = 0; i < count; i++)
    {
      CsProblem *problem = self->problems->pdata[i];

      if (problem->cause != NULL && problem->cause->cause != NULL)
        problem->cause = problem->cause->cause;
    }
  if (self->problems->len > count)
    g_ptr_array_sort (self->problems, compare);
}

static gboolean
is_shown_alike (const CsProblem *a, const CsProblem *b)
{
  if (!g_str_equal (a->id, b->id) || a->rank != b->rank || a->since_us != b->since_us || !g_str_equal (a->path, b->path)
      || !g_str_equal (a->name, b->name) || !g_str_equal (a->node, b->node) || !g_str_equal (a->summary, b->summary)
      || !g_str_equal (a->details, b->details) || a->remedies->len != b->remedies->len)
    return FALSE;
  if (a->cause == NULL || b->cause == NULL ? a->cause != b->cause : !g_str_equal (a->cause->id, b->cause->id))
    return FALSE;
  for (guint i = 0; i < a->remedies->len; i++)
    if (!g_variant_equal (a->remedies->pdata[i], b->remedies->pdata[i]))
      return FALSE;
  return a->acknowledgement == NULL || b->acknowledgement == NULL
           ? a->acknowledgement == b->acknowledgement
           : g_variant_equal (a->acknowledgement, b->acknowledgement);
}

/* Both sets must be finished. Returns the first problem that clients would see differently in them, or NULL. */
const CsProblem *
cs_problem_set_find_difference (const CsProblemSet *self, const CsProblemSet *other)
{
  const GPtrArray *longer = self->problems->len > other->problems->len ? self->problems : other->problems;
  const GPtrArray *shorter = longer == self->problems ? other->problems : self->problems;

  for (guint i = 0; i < longer->len; i++)
    if (i == shorter->len || !is_shown_alike (longer->pdata[i], shorter->pdata[i]))
      return longer->pdata[i];
  return NULL;
}

/* Returns a floating aa{sv} with at most @limit causes, and at most as many consequences. */
GVariant *
cs_problem_set_to_variant (const CsProblemSet *self, guint limit)
{
  g_auto (GVariantBuilder) list = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  guint n_causes = 0, n_consequences = 0;

  for (guint i = 0; i < self->problems->len && n_causes < limit; i++)
    {
      const CsProblem *problem = self->problems->pdata[i];

      n_causes += problem->cause == NULL;
      if (problem->cause == NULL || n_consequences++ < limit)
        g_variant_builder_add_value (&list, cs_problem_to_variant (problem));
    }
  return g_variant_builder_end (&list);
}

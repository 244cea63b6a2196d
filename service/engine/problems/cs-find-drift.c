/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-excerpt.h"
#include "cs-clone.h"
#include "cs-drift.h"
#include "cs-engine-state.h"
#include "cs-find.h"
#include "cs-phrase.h"
#include "cs-probe-state.h"
#include "cs-reviews.h"
#include "cs-sequence.h"

/* Finds the nodes whose facts about a resource differ from those of its owner, or of most nodes if it has none. */

#define DIFFERENCES_NAMED 5

static gboolean
is_updating (CsEngine *engine)
{
  g_autoptr (CsSequence) active = cs_sequence_read_active (cs_model_get_tree (engine->model));

  return active != NULL && active->kind == CS_SEQUENCE_UPDATE;
}

/* Returns the details of the problem. */
static char *
describe (const GArray *differences, const char *reference, const char *node)
{
  GString *text = g_string_new (NULL);
  guint named = 0;

  for (guint i = 0; i < differences->len; i++)
    {
      const CsDifference *difference = &g_array_index (differences, CsDifference, i);
      g_autofree char *sentence = NULL, *start = NULL;

      if (difference->is_implied || named++ >= DIFFERENCES_NAMED)
        continue;
      sentence = cs_drift_describe (difference, reference, node);
      start = cluster_excerpt_bytes (sentence, 600);
      g_string_append_printf (text, "%s%s.", named > 1 ? " " : "", start);
    }
  if (named > DIFFERENCES_NAMED)
    g_string_append_printf (
      text, ngettext (" There is %u more difference.", " There are %u more differences.", named - DIFFERENCES_NAMED),
      named - DIFFERENCES_NAMED);
  return g_string_free (text, FALSE);
}

/* A sync writes only the declared paths, so a file that they merely name needs a checkpoint. */
static char *
advise_checkpoint (const GArray *differences, const char *name)
{
  for (guint i = 0; i < differences->len; i++)
    {
      const char *path = cs_drift_get_checkpoint (&g_array_index (differences, CsDifference, i));

      if (path != NULL)
        return g_strdup_printf (_ (" To copy it now and after each change, run this on the node with the right file: "
                                   "cluster resource add-checkpoint %s %s"),
                                CS_WORD (name), CS_WORD (path));
    }
  return g_strdup ("");
}

/* Appends the module's advice about a fact that differs. It begins with the name of that fact. */
static void
append_advice (GString *text, const CsReviewAnswer *answer, const GArray *differences)
{
  gsize position = 0;
  CsReviewItem item;

  while (cs_review_next (answer, &position, CLUSTER_REVIEW_ADVICE, &item))
    for (guint i = 0; i < differences->len; i++)
      if (g_str_has_prefix (item.text, g_array_index (differences, CsDifference, i).name)
          && strstr (text->str, item.text) == NULL)
        g_string_append_printf (text, " %s", item.text);
}

static GVariant *
dup_notes (CsEngine *engine, CsResource *resource, const CsNode *node)
{
  return cs_review_dup_items (cs_reviews_get (engine, resource, node), CLUSTER_REVIEW_FILE);
}

static gboolean
would_sync_help (CsEngine *engine, CsResource *resource, CsNode *reference, CsNode *node, const GArray *differences)
{
  g_autoptr (GVariant) ours = dup_notes (engine, resource, reference), theirs = dup_notes (engine, resource, node);

  for (guint i = 0; i < differences->len; i++)
    if (cs_drift_can_copy (ours, g_array_index (differences, CsDifference, i).name)
        && cs_drift_can_copy (theirs, g_array_index (differences, CsDifference, i).name))
      return TRUE;
  return FALSE;
}

static gboolean
has_note (CsEngine *engine, CsResource *resource, const CsNode *node, const char *name)
{
  g_autoptr (GVariant) notes = dup_notes (engine, resource, node);

  return g_variant_lookup (notes, name, "s", NULL);
}

static gboolean
has_bad_files (CsEngine *engine, CsResource *resource, const CsNode *node)
{
  return has_note (engine, resource, node, CS_NOTE_TEST_FAILED)
         || has_note (engine, resource, node, CS_NOTE_RELOAD_FAILED);
}

static gboolean
spreads_defaults (CsEngine *engine, CsResource *resource, const CsNode *source, const GArray *differences)
{
  g_autoptr (GVariant) facts = cs_review_dup_facts (cs_reviews_get (engine, resource, source));
  g_autoptr (GVariant) notes = dup_notes (engine, resource, source);

  return !g_str_equal (cs_group_get_shown_owner (resource->group), source->id)
         && cs_drift_spreads_defaults (differences, facts, notes);
}

/* No package knows the defaults of a program that was installed by hand. On a standby that never had the group, the
 * files that are older than the running server may be those. */
static gboolean
may_be_installation (CsResource *resource, const CsNode *node, gint64 edited_ms)
{
  const CsProperties *properties = &resource->group->properties;
  const char *owner = cs_group_get_shown_owner (resource->group);

  return *owner != '\0' && !g_str_equal (owner, node->id) && edited_ms < resource->state_since_us / 1000
         && g_variant_n_children (cs_properties_get (properties, CS_GROUP_FAILOVERS)) == 0
         && *cs_properties_get_string (properties, CS_GROUP_CHOSEN_OWNER) == '\0'
         && *cs_properties_get_string (properties, CS_GROUP_DRAINED_FROM) == '\0';
}

/* A sync overwrites all nodes, so this looks at the differences of all. A node with an obstacle may fail the
 * configuration test, and a sync from it would be refused. Returns NULL if no edit has a time, or if the node with the
 * newest would also spread a package's defaults. */
static CsNode *
find_newest (CsEngine *engine, CsResource *resource, const GPtrArray *nodes, const GPtrArray *facts, guint reference)
{
  GVariant *accepted = cs_properties_get (&resource->properties, CS_RESOURCE_ACCEPTED_DIFFERENCES);
  g_autoptr (GArray) all = g_array_new (FALSE, FALSE, sizeof (CsDifference));
  g_autofree gboolean *agrees = g_new (gboolean, nodes->len);
  CsNode *newest = NULL;
  gint64 newest_ms = 0;

  for (guint i = 0; i < nodes->len; i++)
    {
      g_autoptr (GArray) differences = cs_drift_compare (facts->pdata[reference], facts->pdata[i], accepted);

      g_array_append_vals (all, differences->data, differences->len);
      agrees[i] = differences->len == 0;
    }
  for (guint i = 0; i < nodes->len && all->len > 0; i++)
    {
      g_autoptr (GVariant) notes = dup_notes (engine, resource, nodes->pdata[i]);
      gint64 edited_ms = cs_drift_find_last_edit (all, facts->pdata[i], notes);

      if (edited_ms <= newest_ms || has_note (engine, resource, nodes->pdata[i], CS_NOTE_RELOAD_FAILED)
          || (agrees[i] && has_note (engine, resource, nodes->pdata[reference], CS_NOTE_RELOAD_FAILED))
          || cs_review_find (cs_reviews_get (engine, resource, nodes->pdata[i]), CLUSTER_REVIEW_OBSTACLE) != NULL)
        continue;
      newest = nodes->pdata[agrees[i] && !has_bad_files (engine, resource, nodes->pdata[reference]) ? reference : i];
      newest_ms = edited_ms;
    }
  if (newest == NULL || spreads_defaults (engine, resource, newest, all)
      || (newest != nodes->pdata[reference] && may_be_installation (resource, newest, newest_ms)))
    return NULL;
  return newest;
}

/* The first remedy keeps the newest edit. Where that is unknown, the first only shows the differences. @reference and
 * @node are NULL if they must not be the source. */
static void
offer_syncs (CsProblem *problem, CsNode *newest, CsNode *reference, CsNode *node)
{
  CsNode *first = newest != NULL ? newest : reference != NULL ? reference : node;
  CsNode *second = first == node ? reference : node;

  if (newest == NULL)
    cs_problem_offer (problem, CS_REMEDY_DIFF);
  if (first != NULL)
    cs_problem_offer_on (problem, CS_REMEDY_SYNC, problem->path, problem->name, cs_node_get_name (first));
  if (second != NULL)
    cs_problem_offer_on (problem, CS_REMEDY_SYNC_BACK, problem->path, problem->name, cs_node_get_name (second));
  if (newest != NULL)
    cs_problem_offer (problem, CS_REMEDY_DIFF);
}

/* Returns the one of the two nodes that has an account which the other lacks, or NULL. */
static CsNode *
find_account_source (const GArray *differences, CsNode *reference, CsNode *node)
{
  CsNode *source = NULL;

  for (guint i = 0; i < differences->len; i++)
    {
      const CsDifference *difference = &g_array_index (differences, CsDifference, i);

      if (cs_drift_lacks_account (difference->name, difference->expected, difference->found))
        return reference;
      if (difference->expected == NULL && cs_drift_lacks_account (difference->name, difference->found, NULL))
        source = node;
    }
  return source;
}

static void
report (CsProblemSet *set,
        CsResource *resource,
        CsNode *reference,
        CsNode *node,
        CsNode *newest,
        const GArray *differences)
{
  const char *name = cs_resource_get_name (resource), *source = cs_node_get_name (reference);
  CsProblem *problem = cs_problem_set_add (set, CS_PROBLEM_CONFIGURATION_DIFFERS, resource->path, name, node);
  gboolean has_files = would_sync_help (set->engine, resource, reference, node, differences);
  g_autofree char *details = describe (differences, source, problem->node);
  g_autofree char *advice = advise_checkpoint (differences, name), *valid = NULL;
  g_autoptr (GString) text = g_string_new (details);
  CsNode *account_source = has_files ? NULL : find_account_source (differences, reference, node);
  CsNode *suspect = has_bad_files (set->engine, resource, node) ? node : reference;

  if (has_files && has_bad_files (set->engine, resource, suspect))
    g_string_append_printf (text, _ (" The files on %s have failed their test or reload."), cs_node_get_name (suspect));
  else if (has_files && newest != NULL)
    g_string_append_printf (text, _ (" The newest edit is on %s."), cs_node_get_name (newest));
  g_string_append (text, advice);
  append_advice (text, cs_reviews_get (set->engine, resource, reference), differences);
  append_advice (text, cs_reviews_get (set->engine, resource, node), differences);
  valid = g_utf8_make_valid (text->str, -1);
  g_ptr_array_add (problem->related, g_strdup (resource->group->path));
  cs_problem_describe (problem, valid, _ ("The configuration of “%s” on node “%s” differs from that on “%s”"), name,
                       problem->node, source);
  if (account_source != NULL)
    cs_problem_offer_on (problem, CS_REMEDY_SYNC, problem->path, problem->name, cs_node_get_name (account_source));
  if (has_files)
    offer_syncs (problem, newest, spreads_defaults (set->engine, resource, reference, differences) ? NULL : reference,
                 spreads_defaults (set->engine, resource, node, differences) ? NULL : node);
  else
    cs_problem_offer (problem, CS_REMEDY_DIFF);
  cs_problem_offer (problem, CS_REMEDY_ACCEPT);
}

static gboolean
are_facts_equal (CsEngine *engine, CsResource *resource, const GPtrArray *nodes)
{
  const CsReviewAnswer *first = NULL;

  for (guint i = 0; i < nodes->len; i++)
    {
      const CsReviewAnswer *answer = cs_reviews_get (engine, resource, nodes->pdata[i]);

      if (first != NULL && answer != NULL && !g_variant_equal (first->facts, answer->facts))
        return FALSE;
      first = first != NULL ? first : answer;
    }
  return TRUE;
}

static void
check_resource (CsProblemSet *set, CsResource *resource, const GPtrArray *all_nodes)
{
  GVariant *accepted = cs_properties_get (&resource->properties, CS_RESOURCE_ACCEPTED_DIFFERENCES);
  g_autoptr (GPtrArray) nodes = g_ptr_array_new ();
  g_autoptr (GPtrArray) facts = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  guint reference = G_MAXUINT;
  CsNode *newest = NULL;

  for (guint i = 0; i < all_nodes->len; i++)
    {
      CsNode *node = all_nodes->pdata[i];
      const CsReviewAnswer *answer = cs_reviews_get (set->engine, resource, node);

      if (cs_review_find (answer, CLUSTER_REVIEW_FACT) == NULL)
        continue;
      if (g_str_equal (cs_group_get_shown_owner (resource->group), node->id))
        reference = nodes->len;
      g_ptr_array_add (nodes, node);
      g_ptr_array_add (facts, cs_review_dup_facts (answer));
    }
  if (reference == G_MAXUINT)
    reference = cs_drift_find_majority ((GVariant *const *) facts->pdata, facts->len, accepted);
  for (guint i = 0; i < nodes->len; i++)
    {
      g_autoptr (GArray) differences = cs_drift_compare (facts->pdata[reference], facts->pdata[i], accepted);

      if (differences->len == 0 || is_updating (set->engine))
        continue;
      newest = newest != NULL ? newest : find_newest (set->engine, resource, nodes, facts, reference);
      report (set, resource, nodes->pdata[reference], nodes->pdata[i], newest, differences);
    }
}

void
cs_find_drift (CsProblemSet *set, const GPtrArray *groups)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (set->engine->model, CS_OBJECT_NODE);

  for (guint i = 0; i < groups->len && cs_reviews_exist (set->engine); i++)
    for (guint j = 0; j < ((CsGroup *) groups->pdata[i])->resources->len; j++)
      {
        CsResource *resource = ((CsGroup *) groups->pdata[i])->resources->pdata[j];

        if (!are_facts_equal (set->engine, resource, nodes) && cs_probe_is_desired (resource))
          check_resource (set, resource, nodes);
      }
}

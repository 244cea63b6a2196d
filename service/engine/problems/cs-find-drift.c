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
  g_autoptr(CsSequence) active = cs_sequence_read_active (cs_model_get_tree (engine->model));

  return active != NULL && active->kind == CS_SEQUENCE_UPDATE;
}

/* Returns the details of the problem. Sets @has_files if a copy of files would help. */
static char *
describe (const GArray *differences, const char *reference, const char *node, gboolean *has_files)
{
  GString *text = g_string_new (NULL);
  guint named = 0;

  for (guint i = 0; i < differences->len; i++)
    {
      const CsDifference *difference = &g_array_index (differences, CsDifference, i);
      g_autofree char *sentence = NULL, *start = NULL;

      *has_files |= g_str_has_prefix (difference->name, CS_FACT_FILE);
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
        return g_strdup_printf (_(" To copy it now and after each change, run this on the node with the right file: "
 "cluster resource add-checkpoint %s %s"),
                                   CS_WORD (name), CS_WORD (path));
    }
  return g_strdup ("");
}

/* Appends the module's advice about a fact that differs. It begins with the name of that fact. */
static void
append_advice (GString *text, GVariant *answer, const GArray *differences)
{
  gsize position = 0;
  CsReviewItem item;

  while (cs_review_next (answer, &position, CLUSTER_REVIEW_ADVICE, &item))
    for (guint i = 0; i < differences->len; i++)
      if (g_str_has_prefix (item.text, g_array_index (differences, CsDifference, i).name)
          && strstr (text->str, item.text) == NULL)
        g_string_append_printf (text, " %s", item.text);
}

static void
report (CsProblemSet *set, CsResource *resource, CsNode *reference, CsNode *node, const GArray *differences)
{
  const char *name = cs_resource_get_name (resource), *source = cs_node_get_name (reference);
  CsProblem *problem = cs_problem_set_add (set, CS_PROBLEM_CONFIGURATION_DIFFERS, resource->path, name, node);
  gboolean has_files = FALSE;
  g_autofree char *details = describe (differences, source, problem->node, &has_files);
  g_autofree char *advice = advise_checkpoint (differences, name), *valid = NULL;
  g_autoptr(GString) text = g_string_append (g_string_new (details), advice);

  append_advice (text, cs_reviews_get (set->engine, resource, reference), differences);
  append_advice (text, cs_reviews_get (set->engine, resource, node), differences);
  valid = g_utf8_make_valid (text->str, -1);
  g_ptr_array_add (problem->related, g_strdup (resource->group->path));
  cs_problem_describe (problem, valid,
                       _("The configuration of “%s” on node “%s” differs from that on “%s”"), name, problem->node,
                          source);
  cs_problem_offer (problem, CS_REMEDY_DIFF);
  if (has_files)
    {
      cs_problem_offer_on (problem, CS_REMEDY_SYNC, resource->path, name, source);
      cs_problem_offer (problem, CS_REMEDY_SYNC_BACK);
    }
  cs_problem_offer (problem, CS_REMEDY_ACCEPT);
}

static gboolean
are_answers_equal (CsEngine *engine, CsResource *resource, const GPtrArray *nodes)
{
  GVariant *first = NULL;

  for (guint i = 0; i < nodes->len; i++)
    {
      GVariant *answer = cs_reviews_get (engine, resource, nodes->pdata[i]);

      if (first != NULL && answer != NULL && !g_variant_equal (first, answer))
        return FALSE;
      first = first != NULL ? first : answer;
    }
  return TRUE;
}

static void
check_resource (CsProblemSet *set, CsResource *resource, const GPtrArray *all_nodes)
{
  GVariant *accepted = cs_properties_get (&resource->properties, CS_RESOURCE_ACCEPTED_DIFFERENCES);
  g_autoptr(GPtrArray) nodes = g_ptr_array_new ();
  g_autoptr(GPtrArray) facts = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  guint reference = G_MAXUINT;

  for (guint i = 0; i < all_nodes->len; i++)
    {
      CsNode *node = all_nodes->pdata[i];
      GVariant *answer = cs_reviews_get (set->engine, resource, node);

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
      g_autoptr(GArray) differences = cs_drift_compare (facts->pdata[reference], facts->pdata[i], accepted);

      if (differences->len > 0 && !is_updating (set->engine))
        report (set, resource, nodes->pdata[reference], nodes->pdata[i], differences);
    }
}

void
cs_find_drift (CsProblemSet *set, const GPtrArray *groups)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (set->engine->model, CS_OBJECT_NODE);

  for (guint i = 0; i < groups->len && cs_reviews_exist (set->engine); i++)
    for (guint j = 0; j < ((CsGroup *) groups->pdata[i])->resources->len; j++)
      {
        CsResource *resource = ((CsGroup *) groups->pdata[i])->resources->pdata[j];

        if (!are_answers_equal (set->engine, resource, nodes) && cs_probe_is_desired (resource))
          check_resource (set, resource, nodes);
      }
}

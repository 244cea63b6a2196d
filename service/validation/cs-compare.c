/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-configuration-calls.h"
#include "cs-round-differences.h"

/* Resource.Compare. The nodes compare their checkpoints with the cluster's version, list their facts, and then show the
 * files that differ, without their secrets. */

/* The values of most facts are digests, which stay on the nodes. */
static GVariant *
list_compared (CsRoundNode *node)
{
  GVariantBuilder facts = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{ss}"));
  const char *name, *value;
  GVariantIter iter;

  for (g_variant_iter_init (&iter, node->facts); g_variant_iter_next (&iter, "{&s&s}", &name, &value);)
    if (!g_str_has_prefix (name, CS_FACT_ACCOUNT) && !g_str_equal (name, CS_FACT_DECLARATIONS))
      g_variant_builder_add (&facts, "{ss}", name, g_str_has_prefix (name, CS_FACT_DATA) ? value : "");
  return g_variant_builder_end (&facts);
}

static void
answer (CsNodeRound *round)
{
  GVariantBuilder nodes = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("ao"));

  for (guint i = 0; i < round->nodes->len; i++)
    {
      CsRoundNode *node = round->nodes->pdata[i];
      g_autoptr (GArray) differences = cs_drift_compare (round->reference->facts, node->facts, round->accepted);

      if (!cs_drift_can_compare (round->reference->facts, node->facts))
        cs_node_round_warn (round, _ ("Node “%s” was left out: %s"), node->name,
                            _ ("its settings or its cluster key are being changed"));
      else
        g_variant_builder_add (&nodes, "o", node->path);
      for (guint j = 0; j < differences->len; j++)
        cs_round_add_difference (node, &g_array_index (differences, CsDifference, j));
    }
  cs_request_return (round->request,
                     g_variant_new_parsed (
                       "(%*, {'reference': <%o>, 'nodes': %v, 'warnings': %v, 'incomplete': <%b>, 'compared': %v})",
                       cs_node_round_list_differences (round), round->reference->path, g_variant_builder_end (&nodes),
                       g_variant_new_strv ((const char *const *) round->warnings->pdata, round->warnings->len),
                       round->is_incomplete, list_compared (round->reference)));
}

static void
choose_reference (CsNodeRound *round)
{
  g_autofree GVariant **facts = g_new (GVariant *, round->nodes->len);

  for (guint i = 0; i < round->nodes->len; i++)
    facts[i] = ((CsRoundNode *) round->nodes->pdata[i])->facts;
  round->reference = round->nodes->pdata[cs_drift_find_majority (facts, round->nodes->len, round->accepted)];
}

static void
read_texts (CsNodeRound *round)
{
  cs_node_round_take_facts (round);
  if (round->nodes->len == 0)
    {
      cs_request_return_new_error (round->request, CLUSTER_ERROR_NODE_DOWN,
                                   _ ("No possible owner of “%s” has answered. %s"), round->name,
                                   round->warnings->len > 0 ? (char *) round->warnings->pdata[0] : "");
      return;
    }
  if (round->reference == NULL)
    choose_reference (round);
  cs_round_ask_for_texts (round);
  cs_node_round_then (round, answer);
}

static void
list_facts (CsNodeRound *round)
{
  for (guint i = 0; i < round->nodes->len; i++)
    {
      CsRoundNode *node = round->nodes->pdata[i];

      cs_round_add_preview (node, FALSE);
      if (node->error != NULL && !g_error_matches (node->error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED))
        {
          cs_node_round_warn (round, _ ("The checkpoints of %s were not compared: %s"), node->name,
                              node->error->message);
          round->is_incomplete = TRUE;
        }
      cs_node_round_ask (node, "list", g_variant_new_parsed ("{'dated': <true>}"));
    }
  cs_node_round_then (round, read_texts);
}

void
cs_compare_begin (const CsRoundHost *host, CsRequest *request)
{
  CsResource *resource;
  CsNodeRound *round;

  request->is_need_optional = TRUE;
  if (!cs_request_require (request, CS_RIGHT_CONFIGURE & ~request->denied))
    return;
  round = cs_node_round_new (host, request, &resource);
  if (round == NULL)
    return;
  cs_node_round_add_possible_owners (round, resource);
  for (guint i = 0; i < round->nodes->len; i++)
    cs_round_ask_for_preview (round->nodes->pdata[i], NULL, "local");
  cs_node_round_then (round, list_facts);
}

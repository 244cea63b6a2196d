/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-configuration-calls.h"
#include "cs-round-differences.h"

/* Adds to the plan of Resource.AddCheckpoint what the first version replaces on the other nodes. */

static void
append (GVariantDict *plan, const char *key, GVariant *more)
{
  g_autoptr (GVariant) owned = g_variant_ref_sink (more);
  g_autoptr (GVariant) before = g_variant_dict_lookup_value (plan, key, g_variant_get_type (more));
  GVariant *const lists[] = { before, owned };
  GVariantBuilder all;

  g_variant_builder_init (&all, g_variant_get_type (more));
  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    for (gsize j = 0; lists[i] != NULL && j < g_variant_n_children (lists[i]); j++)
      {
        g_autoptr (GVariant) item = g_variant_get_child_value (lists[i], j);

        g_variant_builder_add_value (&all, item);
      }
  g_variant_dict_insert_value (plan, key, g_variant_builder_end (&all));
}

static void
answer (CsNodeRound *round)
{
  g_autoptr (GVariant) result = g_variant_get_child_value (round->held, 1);
  g_autoptr (GVariant) before = g_variant_lookup_value (result, "plan", G_VARIANT_TYPE_VARDICT);
  g_auto (GVariantDict) plan = G_VARIANT_DICT_INIT (before);

  append (&plan, "steps",
          g_variant_new_array (G_VARIANT_TYPE ("(sossu)"), (GVariant **) round->steps->pdata, round->steps->len));
  append (&plan, "warnings", g_variant_new_strv ((const char *const *) round->warnings->pdata, round->warnings->len));
  if (round->differences->len > 0)
    {
      g_variant_dict_insert_value (&plan, "differences", cs_node_round_list_differences (round));
      g_variant_dict_insert (&plan, "source", "s", round->reference->name);
    }
  cs_request_return (round->request,
                     g_variant_new_parsed ("(objectpath '/', {'plan': %v})", g_variant_dict_end (&plan)));
}

static void
plan_copies (CsNodeRound *round)
{
  g_autoptr (GPtrArray) stale = g_ptr_array_new ();

  for (guint i = 0; i < round->nodes->len; i++)
    {
      CsRoundNode *node = round->nodes->pdata[i];
      g_autoptr (GArray) differences = cs_drift_compare (round->reference->facts, node->facts, NULL);
      guint before = round->steps->len;

      for (guint j = 0; j < differences->len; j++)
        {
          const CsDifference *difference = &g_array_index (differences, CsDifference, j);
          const char *path = cs_drift_get_subject (difference->name);

          if (!g_str_has_prefix (difference->name, CS_FACT_FILE) || !g_str_has_prefix (path, round->only))
            continue;
          cs_round_add_difference (node, difference);
          cs_node_round_add_step (round, difference->expected != NULL ? "copy" : "remove", path, node->name);
        }
      if (round->steps->len > before && cs_node_round_is_online (node))
        g_ptr_array_add (stale, node);
    }
  cs_reload_plan_nodes (round, stale);
  answer (round);
}

static void
warn_of_packages (CsNodeRound *round)
{
  g_autofree const char **packaged = NULL;

  if (g_variant_lookup (round->reference->output, "packaged", "^a&s", &packaged))
    for (guint i = 0; packaged[i] != NULL; i++)
      if (g_str_has_prefix (packaged[i], round->only))
        {
          cs_node_round_warn (
            round,
            _ (
              "%s belongs to a package, and the checkpoint would replace it with the version of another node. Keep your own files in /etc"),
            packaged[i]);
          return;
        }
}

/* A checkpoint may be larger than a comparison, and needs no other node, so an incomplete list is no warning. */
static void
read_texts (CsNodeRound *round)
{
  cs_node_round_take_facts (round);
  g_ptr_array_set_size (round->warnings, 0);
  if (round->reference == NULL)
    {
      answer (round);
      return;
    }
  warn_of_packages (round);
  cs_round_warn_of_newer_files (round);
  cs_round_ask_for_texts (round);
  cs_node_round_then (round, plan_copies);
}

/* The source in a clone is the node that the request names, or else this one. Without an instance there, it is the
 * first that runs. */
static CsRoundNode *
find_instance (CsNodeRound *round)
{
  CsModel *model = cs_engine_get_model (round->host.engine);
  const char *path = cs_model_get_node (model, cs_model_get_local_node_id (model))->path;
  CsRoundNode *node;

  g_variant_lookup (round->request->options, "from", "&o", &path);
  node = cs_node_round_find (round, path);
  return node != NULL && cs_node_round_is_online (node) ? node : NULL;
}

/* Answers @request, whose @result is the engine's plan. */
void
cs_first_version_plan (const CsRoundHost *host, CsRequest *request, GVariant *result)
{
  CsResource *resource;
  CsNodeRound *round = cs_node_round_new (host, request, &resource);

  if (round == NULL)
    return;
  round->held = g_variant_ref (result);
  g_variant_get (request->parameters, "(&s)", &round->only);
  cs_node_round_add_possible_owners (round, resource);
  if (cs_resource_is_cloned (resource))
    round->reference = find_instance (round);
  for (guint i = 0; round->reference != NULL && round->nodes->len > 1 && i < round->nodes->len; i++)
    cs_node_round_ask (round->nodes->pdata[i], "list", g_variant_new_parsed ("{'packaged': <true>}"));
  cs_node_round_then (round, read_texts);
}

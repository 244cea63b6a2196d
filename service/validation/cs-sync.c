/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-configuration-calls.h"
#include "cs-phrase.h"
#include "cs-reviews.h"
#include "cs-round-differences.h"
#include "cs-sync-write.h"

/* Resource.Sync: list on all nodes, and test and read on the source. Only a plan shows files to the client, without
 * secrets. */

static void
check_source (CsNodeRound *round)
{
  CsRoundNode *source = round->reference;

  if (source->output != NULL && g_variant_lookup (source->output, "files", "*", NULL))
    cs_node_round_then_once (round, cs_sync_write);
  else
    cs_request_return_new_error (round->request, CLUSTER_ERROR_MODULE_FAILED,
                                 _ ("The files of %s cannot be copied, so nothing was changed: %s"), source->name,
                                 source->error != NULL ? source->error->message : "");
}

static void
complete_plan (CsNodeRound *round)
{
  g_autoptr (GPtrArray) stale = g_ptr_array_new ();

  for (guint i = 0; i < round->nodes->len; i++)
    {
      g_autoptr (GArray) files = cs_sync_list_files (round->nodes->pdata[i]);

      for (guint j = 0; j < files->len; j++)
        cs_round_add_difference (round->nodes->pdata[i], &g_array_index (files, CsDifference, j));
      if (files->len > 0 && cs_sync_must_reload (round->nodes->pdata[i]))
        g_ptr_array_add (stale, round->nodes->pdata[i]);
    }
  cs_reload_plan_nodes (round, stale);
  cs_node_round_return_plan (round);
}

/* Adds the steps that create the accounts of @node, and to @users those whose passwords it needs. Returns whether there
 * are any steps. */
static gboolean
plan_accounts (CsRoundNode *node, GHashTable *users)
{
  CsNodeRound *round = node->round;

  node->accounts = cs_account_plan_new (round->reference->output, node->output, node->name, round->accepted);
  for (guint i = 0; i < node->accounts->changes->len; i++)
    {
      const char *action;
      g_autofree char *name = cs_account_change_describe (node->accounts->changes->pdata[i], &action);

      cs_node_round_add_step (round, action, name, node->name);
    }
  for (guint i = 0; i < node->accounts->users->len; i++)
    g_hash_table_add (users, node->accounts->users->pdata[i]);
  for (guint i = 0; i < node->accounts->conflicts->len; i++)
    {
      cs_node_round_warn (round, "%s", (char *) node->accounts->conflicts->pdata[i]);
      cs_sync_note_gap (round, g_strdup (node->accounts->conflicts->pdata[i]));
    }
  return node->accounts->changes->len > 0;
}

/* Adds the steps for @node, and to @paths the files that it needs. Returns whether there are any steps. */
static gboolean
plan_node (CsRoundNode *node, GHashTable *paths)
{
  CsNodeRound *round = node->round;
  g_autoptr (GArray) differences = cs_drift_compare (round->reference->facts, node->facts, round->accepted);
  gboolean has_steps = FALSE;

  if (!cs_drift_can_compare (round->reference->facts, node->facts))
    {
      cs_node_round_warn (round, _ ("Node “%s” was left out: %s"), node->name,
                          _ ("its settings or its cluster key are being changed"));
      cs_sync_note_gap (round, g_strdup (round->warnings->pdata[round->warnings->len - 1]));
    }
  for (guint i = 0; i < differences->len; i++)
    {
      const CsDifference *difference = &g_array_index (differences, CsDifference, i);
      const char *path = cs_drift_get_subject (difference->name);
      g_autofree char *message = NULL;

      if (g_hash_table_contains (node->accounts->subjects, path))
        continue;
      if (!g_str_has_prefix (difference->name, CS_FACT_FILE))
        {
          message = cs_drift_describe (difference, round->reference->name, node->name);
          if (cs_drift_get_checkpoint (difference) != NULL)
            cs_node_round_warn (
              round, _ ("%s. It is outside ConfigurationPaths. To copy it, run: cluster resource add-checkpoint %s %s"),
              message, CS_WORD (round->name), CS_WORD (cs_drift_get_checkpoint (difference)));
          else
            cs_node_round_warn (round, _ ("%s. A sync does not change this, so correct this yourself"), message);
          continue;
        }
      cs_node_round_add_step (round, difference->expected != NULL ? "copy" : "remove", path, node->name);
      if (difference->expected != NULL)
        g_hash_table_add (paths, (gpointer) path);
      has_steps = TRUE;
    }
  return has_steps;
}

static gboolean
is_packaged (CsRoundNode *node, const char *path)
{
  g_autofree const char **paths = NULL;

  return g_variant_lookup (node->output, "packaged", "^a&s", &paths) && g_strv_contains (paths, path);
}

/* A package's files outside /etc must match its programs, so this round accepts their differences. Returns whether
 * there are any. */
static gboolean
leave_packaged (CsNodeRound *round)
{
  gboolean has_any = FALSE;

  for (guint i = 0; round->reference != NULL && i < round->nodes->len; i++)
    {
      CsRoundNode *node = round->nodes->pdata[i];
      g_autoptr (GArray) files = cs_sync_list_files (node);
      g_autoptr (GVariant) before = round->accepted;
      GVariantBuilder accepted = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);
      g_autofree const char **names = g_variant_get_strv (before, NULL);

      for (guint j = 0; names[j] != NULL; j++)
        g_variant_builder_add (&accepted, "s", names[j]);
      for (guint j = 0; j < files->len; j++)
        {
          const char *path = cs_drift_get_subject (g_array_index (files, CsDifference, j).name);

          if (!is_packaged (node, path) && !is_packaged (round->reference, path))
            continue;
          g_variant_builder_add (&accepted, "s", path);
          has_any = TRUE;
          cs_node_round_warn (
            round,
            _ (
              "%s belongs to a package, so it is not copied. Install the same version on all nodes, and keep your own changes in /etc"),
            path);
        }
      round->accepted = g_variant_ref_sink (g_variant_builder_end (&accepted));
    }
  return has_any;
}

/* The last review of @node counts only while it describes the present files. */
static gboolean
has_failed_reload (CsRoundNode *node)
{
  CsEngine *engine = node->round->host.engine;
  CsResource *resource = cs_node_round_get_resource (node->round);
  CsNode *reviewer = cs_model_get_node (cs_engine_get_model (engine), node->id);
  const CsReviewAnswer *answer =
    resource != NULL && reviewer != NULL ? cs_reviews_get (engine, resource, reviewer) : NULL;
  g_autoptr (GVariant) notes = cs_review_dup_items (answer, CLUSTER_REVIEW_FILE), facts = NULL;
  g_autoptr (GArray) changes = NULL;

  if (!g_variant_lookup (notes, CS_NOTE_RELOAD_FAILED, "s", NULL))
    return FALSE;
  facts = cs_review_dup_facts (answer);
  changes = cs_drift_compare (facts, node->facts, NULL);
  return changes->len == 0;
}

/* Refuses a sync that could not know whether it is complete, or that has no node to write. Returns whether it has. */
static gboolean
is_refused (CsNodeRound *round)
{
  for (guint i = 0; i < round->nodes->len; i++)
    {
      CsRoundNode *node = round->nodes->pdata[i];
      const char *cause = "";

      if (cs_drift_has_all_files (node->facts))
        continue;
      g_variant_lookup (node->output, "warning", "&s", &cause);
      cs_request_return_new_error (round->request, CLUSTER_ERROR_MODULE_FAILED,
                                   _ ("The copy would be incomplete, so nothing was changed. %s: %s"), node->name,
                                   cause);
      return TRUE;
    }
  if (round->nodes->len > 1 || round->n_down == 0)
    return FALSE;
  cs_request_return_new_error (round->request, CLUSTER_ERROR_NODE_DOWN,
                               _ ("No other possible owner of “%s” is up, so nothing was copied"), round->name);
  return TRUE;
}

static void
read_files (CsNodeRound *round)
{
  g_autoptr (GHashTable) paths = g_hash_table_new (g_str_hash, g_str_equal),
                         users = g_hash_table_new (g_str_hash, g_str_equal);
  gboolean has_steps = FALSE, has_packaged;

  if (round->reference->error != NULL)
    {
      check_source (round);
      return;
    }
  cs_node_round_take_facts (round);
  if (is_refused (round))
    return;
  has_packaged = leave_packaged (round);
  for (guint i = 0; round->reference != NULL && i < round->nodes->len; i++)
    {
      has_steps |= plan_accounts (round->nodes->pdata[i], users);
      has_steps |= plan_node (round->nodes->pdata[i], paths);
    }
  if (has_steps && has_failed_reload (round->reference))
    {
      cs_request_return_new_error (round->request, CLUSTER_ERROR_MODULE_FAILED,
                                   _ ("The files of %s cannot be copied, so nothing was changed: %s"),
                                   round->reference->name, _ ("their last reload has failed"));
      return;
    }
  if (has_steps)
    cs_round_warn_of_newer_files (round);
  if (round->request->plan && has_steps)
    {
      round->source = g_strdup (round->reference->name);
      cs_round_ask_for_texts (round);
      cs_node_round_then (round, complete_plan);
    }
  else if (round->request->plan)
    cs_node_round_return_plan (round);
  else if (!has_steps && round->gap != NULL)
    cs_sync_conclude (round);
  else if (!has_steps)
    cs_node_round_return (round, FALSE,
                          has_packaged || round->is_incomplete || round->n_down > 0 ? _ ("No file was changed")
                                                                                    : _ ("No files differ"));
  else
    {
      g_autofree const char **names = (const char **) g_hash_table_get_keys_as_array (paths, NULL);
      g_autofree const char **logins = (const char **) g_hash_table_get_keys_as_array (users, NULL);

      cs_node_round_ask (round->reference, "read",
                         g_variant_new_parsed ("{'paths': <%^as>, 'users': <%^as>}", names, logins));
      cs_node_round_then (round, check_source);
    }
}

static void
list_facts (CsNodeRound *round)
{
  if (cs_node_round_is_repeated (round))
    return;
  if (round->reference == NULL)
    {
      cs_request_return_new_error (
        round->request, CLUSTER_ERROR_NOT_POSSIBLE_OWNER,
        _ (
          "The files must come from a possible owner of “%s” that is up. Name the node that has the right ones: cluster resource sync %s --from=NODE"),
        round->name, CS_WORD (round->name));
      return;
    }
  for (guint i = 0; i < round->nodes->len; i++)
    cs_node_round_ask (round->nodes->pdata[i], "list", g_variant_new_parsed ("{'packaged': <true>}"));
  cs_node_round_then (round, read_files);
}

void
cs_sync_begin (const CsRoundHost *host, CsRequest *request)
{
  CsResource *resource;
  CsNodeRound *round;
  const char *source;

  if (g_variant_lookup (request->options, "checkpoint", "s", NULL)
      || g_variant_lookup (request->options, "version", "s", NULL)
      || g_variant_lookup (request->options, "node", "o", NULL))
    {
      cs_resolve_begin (host, request);
      return;
    }
  round = cs_node_round_new (host, request, &resource);
  if (round == NULL)
    return;
  cs_node_round_add_possible_owners (round, resource);
  if (g_variant_lookup (request->options, "from", "&o", &source))
    round->reference = cs_node_round_find (round, source);
  cs_node_round_then (round, list_facts);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-configuration-calls.h"
#include "cs-maintenance.h"
#include "cs-phrase.h"
#include "cs-reviews.h"
#include "cs-round-differences.h"

/* Resource.Sync: list on all nodes, and test and read on the source. The others then write, test and reload in turn.
 * The first that fails gets its files back, and ends the sync. Only a plan shows files to the client, without secrets.
 */

static void write_next (CsNodeRound *round);

/* Returns the CsDifference items of @node that a copy can remove. */
static GArray *
list_files (CsRoundNode *node)
{
  GArray *differences = cs_drift_compare (node->round->reference->facts, node->facts, node->round->accepted);

  for (guint i = differences->len; i > 0; i--)
    if (!g_str_has_prefix (g_array_index (differences, CsDifference, i - 1).name, CS_FACT_FILE))
      g_array_remove_index (differences, i - 1);
  return differences;
}

/* The cluster does nothing by itself to a resource in maintenance mode. */
static gboolean
must_reload (CsRoundNode *node)
{
  CsNodeRound *round = node->round;

  if (!cs_node_round_is_online (node))
    return FALSE;
  if (!cs_resource_is_maintained (cs_node_round_get_resource (round)))
    return TRUE;
  cs_node_round_warn (round, _ ("“%s” still uses the old files on %s. To reload it, run: cluster resource reload %s"),
                      round->name, node->name, CS_WORD (round->name));
  return FALSE;
}

/* Returns how many files @node has changed. */
static guint
count_written (CsRoundNode *node)
{
  g_autoptr (GArray) files = list_files (node);
  g_autofree const char **skipped = NULL;

  if (node->written == NULL)
    return 0;
  if (!g_variant_lookup (node->written, "skipped", "^a&s", &skipped))
    return files->len;
  return files->len - MIN (files->len, g_strv_length ((char **) skipped));
}

/* Appends to @done what @node has changed. */
static void
describe_node (CsRoundNode *node, GString *done)
{
  CsNodeRound *round = node->round;
  g_autofree const char **skipped = NULL;
  guint count = count_written (node);
  const char *kept = "";

  if (node->written == NULL)
    return;
  g_variant_lookup (node->written, "kept", "&s", &kept);
  g_variant_lookup (node->written, "skipped", "^a&s", &skipped);
  for (guint i = 0; skipped != NULL && skipped[i] != NULL; i++)
    cs_node_round_warn (round,
                        _ ("%s was not changed on %s, because only a link or a unit file leads to it. To copy it, add "
                           "it to ConfigurationPaths"),
                        skipped[i], node->name);
  if (count == 0)
    return;
  g_string_append (done, done->len > 0 ? "; " : "");
  g_string_append_printf (done, ngettext ("%u file on %s now matches %s", "%u files on %s now match %s", count), count,
                          node->name, round->reference->name);
  if (*kept != '\0')
    g_string_append_printf (done, _ (" (the previous files are in %s)"), kept);
}

static void
conclude (CsNodeRound *round)
{
  g_autoptr (GString) done = g_string_new (NULL), reloaded = g_string_new (NULL);
  CsRoundNode *failed = NULL;

  for (guint i = 0; i < round->nodes->len; i++)
    {
      CsRoundNode *node = round->nodes->pdata[i];

      failed = failed == NULL && node->error != NULL ? node : failed;
      describe_node (node, done);
      if (node->is_reloaded)
        g_string_append_printf (reloaded, "%s%s", reloaded->len > 0 ? ", " : "", node->name);
    }
  round->host.review (round->path, round->host.service);
  if (done->len > 0)
    cs_node_round_record (round, "configuration-synced", done->str);
  if (reloaded->len > 0)
    {
      g_autofree char *message = g_strdup_printf (_ ("Reloaded on %s"), reloaded->str);

      cs_node_round_record (round, "resource-reloaded", message);
      g_string_append_printf (done, ". %s", message);
    }
  if (round->failure != NULL)
    cs_request_return_new_error (round->request, CLUSTER_ERROR_MODULE_FAILED, "%s%s%s", done->str,
                                 done->len > 0 ? ". " : "", round->failure);
  else if (failed != NULL)
    cs_request_return_new_error (round->request, CLUSTER_ERROR_MODULE_FAILED,
                                 _ ("The files could not be written on %s: %s%s%s"), failed->name,
                                 failed->error->message, done->len > 0 ? ". " : "", done->str);
  else
    cs_node_round_return (round, done->len > 0, done->len > 0 ? done->str : _ ("No file was changed"));
}

static CsRoundNode *
get_current (CsNodeRound *round)
{
  return round->nodes->pdata[round->position - 1];
}

static void
check_restored (CsNodeRound *round)
{
  CsRoundNode *node = get_current (round);
  g_autofree char *cause = g_steal_pointer (&round->failure), *outcome = NULL;
  g_autofree const char **skipped = NULL;

  if (node->output != NULL && g_variant_lookup (node->output, "skipped", "^a&s", &skipped) && skipped[0] == NULL)
    {
      g_clear_pointer (&node->written, g_variant_unref);
      outcome = g_strdup_printf (_ ("The copy was stopped, and %s has its previous files again"), node->name);
    }
  else
    outcome =
      g_strdup_printf (_ ("The copy was stopped, but the previous files of %s could not be restored"), node->name);
  round->failure = g_strjoin (". ", outcome, cause, NULL);
  conclude (round);
}

/* Takes over @cause. */
static void
restore (CsRoundNode *node, char *cause)
{
  g_autoptr (GVariant) undo = g_variant_lookup_value (node->written, "undo", G_VARIANT_TYPE_VARDICT);

  node->round->failure = cause;
  if (undo != NULL)
    cs_node_round_ask (node, "write", undo);
  cs_node_round_then (node->round, check_restored);
}

/* The files stand if the resource has no way to reload. */
static void
check_reloaded (CsNodeRound *round)
{
  CsRoundNode *node = get_current (round);
  g_autofree char *cause = node->error != NULL ? cs_reload_describe_failure (node, "") : NULL;

  if (cause != NULL && !g_error_matches (node->error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED))
    {
      restore (node, g_steal_pointer (&cause));
      return;
    }
  if (cause != NULL)
    cs_node_round_warn (round, "%s", cause);
  node->is_reloaded = cause == NULL;
  g_clear_error (&node->error);
  cs_node_round_then (round, write_next);
}

static void
check_tested (CsNodeRound *round)
{
  CsRoundNode *node = get_current (round);

  if (node->error != NULL)
    restore (node, g_strdup_printf (_ ("The configuration test of “%s” failed on %s: %s"), round->name, node->name,
                                    node->error->message));
  else if (must_reload (node))
    {
      cs_node_round_ask (node, "reload", NULL);
      cs_node_round_then (round, check_reloaded);
    }
  else
    cs_node_round_then (round, write_next);
}

/* A monitor of release 0.4 offers no undo, and would fail a standby's test for the lack of the group's address. */
static void
check_written (CsNodeRound *round)
{
  CsRoundNode *node = get_current (round);
  gboolean is_standby = !cs_node_round_is_online (node);

  node->written = node->output != NULL ? g_variant_ref (node->output) : NULL;
  if (count_written (node) == 0)
    {
      cs_node_round_then (round, write_next);
      return;
    }
  if (cs_reload_has_test (round) && (!is_standby || g_variant_lookup (node->written, "undo", "*", NULL)))
    cs_node_round_ask (node, "test", g_variant_new_parsed ("{'standby': <%b>}", is_standby));
  cs_node_round_then (round, check_tested);
}

/* Each node gets all files that any node lacks, and the paths that differ on it. */
static void
write_next (CsNodeRound *round)
{
  while (round->position < round->nodes->len)
    {
      CsRoundNode *node = round->nodes->pdata[round->position++];
      g_autoptr (GArray) differences = list_files (node);
      g_auto (GVariantBuilder) paths = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a(sb)"));

      if (differences->len == 0)
        continue;
      for (guint j = 0; j < differences->len; j++)
        g_variant_builder_add (&paths, "(sb)", cs_drift_get_subject (g_array_index (differences, CsDifference, j).name),
                               g_array_index (differences, CsDifference, j).expected != NULL);
      cs_node_round_ask (
        node, "write",
        g_variant_new_parsed ("{'paths': %v, 'files': %v}", g_variant_builder_end (&paths), round->held));
      cs_node_round_then (round, check_written);
      return;
    }
  conclude (round);
}

/* The nodes that run the resource come first, because only a reload proves that the files load. */
static void
write_files (CsNodeRound *round)
{
  round->held = g_variant_lookup_value (round->reference->output, "files", NULL);
  for (guint i = 0, running = 0; i < round->nodes->len; i++)
    if (cs_node_round_is_online (round->nodes->pdata[i]))
      g_ptr_array_insert (round->nodes, (int) running++, g_ptr_array_steal_index (round->nodes, i));
  write_next (round);
}

static void
check_source (CsNodeRound *round)
{
  CsRoundNode *source = round->reference;

  if (source->output != NULL && g_variant_lookup (source->output, "files", "*", NULL))
    cs_node_round_then_once (round, write_files);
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
      g_autoptr (GArray) files = list_files (round->nodes->pdata[i]);

      for (guint j = 0; j < files->len; j++)
        cs_round_add_difference (round->nodes->pdata[i], &g_array_index (files, CsDifference, j));
      if (files->len > 0 && must_reload (round->nodes->pdata[i]))
        g_ptr_array_add (stale, round->nodes->pdata[i]);
    }
  cs_reload_plan_nodes (round, stale);
  cs_node_round_return_plan (round);
}

/* Adds the steps for @node, and to @paths the files that it needs. Returns whether there are any steps. */
static gboolean
plan_node (CsRoundNode *node, GPtrArray *paths)
{
  CsNodeRound *round = node->round;
  g_autoptr (GArray) differences = cs_drift_compare (round->reference->facts, node->facts, round->accepted);
  gboolean has_steps = FALSE;

  if (!cs_drift_can_compare (round->reference->facts, node->facts))
    cs_node_round_warn (round, _ ("Node “%s” was left out: %s"), node->name,
                        _ ("its settings or its cluster key are being changed"));
  for (guint i = 0; i < differences->len; i++)
    {
      const CsDifference *difference = &g_array_index (differences, CsDifference, i);
      const char *path = cs_drift_get_subject (difference->name);
      g_autofree char *message = NULL;

      if (!g_str_has_prefix (difference->name, CS_FACT_FILE))
        {
          message = cs_drift_describe (difference, round->reference->name, node->name);
          if (cs_drift_get_checkpoint (difference) != NULL)
            cs_node_round_warn (
              round, _ ("%s. It is outside ConfigurationPaths. To copy it, run: cluster resource add-checkpoint %s %s"),
              message, CS_WORD (round->name), CS_WORD (cs_drift_get_checkpoint (difference)));
          else
            cs_node_round_warn (round, _ ("%s. Only files are copied, so correct this yourself"), message);
          continue;
        }
      cs_node_round_add_step (round, difference->expected != NULL ? "copy" : "remove", path, node->name);
      if (difference->expected != NULL && !g_ptr_array_find_with_equal_func (paths, path, g_str_equal, NULL))
        g_ptr_array_add (paths, (gpointer) path);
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
      g_autoptr (GArray) files = list_files (node);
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
  GVariant *answer = resource != NULL && reviewer != NULL ? cs_reviews_get (engine, resource, reviewer) : NULL;
  g_autoptr (GVariant) notes = cs_review_dup_items (answer, CLUSTER_REVIEW_FILE), facts = NULL;
  g_autoptr (GArray) changes = NULL;

  if (!g_variant_lookup (notes, CS_NOTE_RELOAD_FAILED, "s", NULL))
    return FALSE;
  facts = cs_review_dup_facts (answer);
  changes = cs_drift_compare (facts, node->facts, NULL);
  return changes->len == 0;
}

static void
read_files (CsNodeRound *round)
{
  g_autoptr (GPtrArray) paths = g_ptr_array_new ();
  gboolean has_steps = FALSE, has_packaged;

  if (round->reference->error != NULL)
    {
      check_source (round);
      return;
    }
  cs_node_round_take_facts (round);
  has_packaged = leave_packaged (round);
  for (guint i = 0; round->reference != NULL && i < round->nodes->len; i++)
    has_steps |= plan_node (round->nodes->pdata[i], paths);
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
  else if (!has_steps)
    cs_node_round_return (round, FALSE,
                          has_packaged || round->is_incomplete ? _ ("No file was changed") : _ ("No files differ"));
  else
    {
      cs_node_round_ask (
        round->reference, "read",
        g_variant_new_parsed ("{'paths': %v}", g_variant_new_strv ((const char *const *) paths->pdata, paths->len)));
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

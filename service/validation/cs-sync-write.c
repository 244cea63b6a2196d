/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-configuration-calls.h"
#include "cs-drift.h"
#include "cs-maintenance.h"
#include "cs-phrase.h"
#include "cs-sync-write.h"

/* The changes of Resource.Sync. The nodes create the accounts that they lack. Then they write, test and reload in turn.
 * The first that fails its test or reload gets its files back, and ends the sync. */

static void write_next (CsNodeRound *round);

/* Returns the CsDifference items of @node that a copy can remove. */
GArray *
cs_sync_list_files (CsRoundNode *node)
{
  GArray *differences = cs_drift_compare (node->round->reference->facts, node->facts, node->round->accepted);

  for (guint i = differences->len; i > 0; i--)
    if (!g_str_has_prefix (g_array_index (differences, CsDifference, i - 1).name, CS_FACT_FILE))
      g_array_remove_index (differences, i - 1);
  return differences;
}

/* The cluster does nothing by itself to a resource in maintenance mode. */
gboolean
cs_sync_must_reload (CsRoundNode *node)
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
  g_autoptr (GArray) files = cs_sync_list_files (node);
  g_autofree const char **skipped = NULL;

  if (node->written == NULL)
    return 0;
  if (!g_variant_lookup (node->written, "skipped", "^a&s", &skipped))
    return files->len;
  return files->len - MIN (files->len, g_strv_length ((char **) skipped));
}

static void
describe_accounts (CsRoundNode *node, GString *done)
{
  guint count = node->accounts != NULL ? node->accounts->changes->len : 0;

  if (count == 0)
    return;
  g_string_append (done, done->len > 0 ? "; " : "");
  g_string_append_printf (done,
                          ngettext ("%u user, group or membership was added on %s",
                                    "%u users, groups and memberships were added on %s", count),
                          count, node->name);
}

/* Appends to @done what @node has changed. */
static void
describe_node (CsRoundNode *node, GString *done)
{
  CsNodeRound *round = node->round;
  guint count = count_written (node);
  const char *kept = "";

  if (node->written == NULL)
    return;
  g_variant_lookup (node->written, "kept", "&s", &kept);
  if (count == 0)
    return;
  g_string_append (done, done->len > 0 ? "; " : "");
  g_string_append_printf (done, ngettext ("%u file on %s now matches %s", "%u files on %s now match %s", count), count,
                          node->name, round->reference->name);
  if (*kept != '\0')
    g_string_append_printf (done, _ (" (the previous files are in %s)"), kept);
}

/* The sync goes on with what it can do, but then fails with the first such @message. Takes over @message. */
void
cs_sync_note_gap (CsNodeRound *round, char *message)
{
  if (round->gap == NULL)
    round->gap = message;
  else
    g_free (message);
}

void
cs_sync_conclude (CsNodeRound *round)
{
  g_autoptr (GString) done = g_string_new (NULL), reloaded = g_string_new (NULL);
  CsRoundNode *failed = NULL;

  for (guint i = 0; i < round->nodes->len; i++)
    {
      CsRoundNode *node = round->nodes->pdata[i];

      failed = failed == NULL && node->error != NULL ? node : failed;
      describe_accounts (node, done);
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
                                 _ ("The files could not be written on %s: %s%s%s%s%s"), failed->name,
                                 failed->error->message, done->len > 0 ? ". " : "", done->str,
                                 round->gap != NULL ? ". " : "", round->gap != NULL ? round->gap : "");
  else if (round->gap != NULL)
    cs_request_return_new_error (round->request, CLUSTER_ERROR_MODULE_FAILED, _ ("The copy is incomplete. %s%s%s"),
                                 done->str, done->len > 0 ? ". " : "", round->gap);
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
  cs_sync_conclude (round);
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
  else if (cs_sync_must_reload (node))
    {
      cs_node_round_ask (node, "reload", NULL);
      cs_node_round_then (round, check_reloaded);
    }
  else
    cs_node_round_then (round, write_next);
}

/* A standby is tested only if its previous files can be restored. */
static void
check_written (CsNodeRound *round)
{
  CsRoundNode *node = get_current (round);
  gboolean is_standby = !cs_node_round_is_online (node);
  g_autofree const char **skipped = NULL;

  node->written = node->output != NULL ? g_variant_ref (node->output) : NULL;
  if (node->written != NULL && g_variant_lookup (node->written, "skipped", "^a&s", &skipped) && skipped[0] != NULL)
    cs_sync_note_gap (
      round,
      g_strdup_printf (
        _ (
          "%s was not changed on %s, because only a link or a unit file leads to it. To copy it, add it to ConfigurationPaths"),
        skipped[0], node->name));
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
      g_autoptr (GArray) differences = cs_sync_list_files (node);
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
  cs_sync_conclude (round);
}

/* The nodes that run the resource come first, because only a reload proves that the files load. */
static void
check_accounts (CsNodeRound *round)
{
  for (guint i = 0, running = 0; i < round->nodes->len; i++)
    {
      CsRoundNode *node = round->nodes->pdata[i];

      if (node->error != NULL)
        {
          cs_sync_note_gap (round, g_strdup_printf (_ ("Not all accounts could be created on %s: %s"), node->name,
                                                    node->error->message));
          g_clear_pointer (&node->accounts, cs_account_plan_free);
          g_clear_error (&node->error);
        }
      if (cs_node_round_is_online (node))
        g_ptr_array_insert (round->nodes, (int) running++, g_ptr_array_steal_index (round->nodes, i));
    }
  write_next (round);
}

/* The reference has answered the step "read". */
void
cs_sync_write (CsNodeRound *round)
{
  g_autoptr (GVariant) passwords = g_variant_lookup_value (round->reference->output, "passwords", NULL);

  round->held = g_variant_lookup_value (round->reference->output, "files", NULL);
  for (guint i = 0; i < round->nodes->len && passwords != NULL; i++)
    {
      CsRoundNode *node = round->nodes->pdata[i];

      if (node->accounts->changes->len > 0)
        cs_node_round_ask (node, "accounts",
                           g_variant_new_parsed ("{'changes': %v, 'passwords': %v}",
                                                 cs_account_plan_list_changes (node->accounts), passwords));
    }
  cs_node_round_then (round, check_accounts);
}

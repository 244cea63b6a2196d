/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

#include "cs-level.h"
#include "cs-replica-fork.h"
#include "fake-team.h"
#include "sim-mutants.h"

/*
 * Saves the machines of a site at different times, restores them, and boots them in any order. The rules:
 *
 * - The nodes end with one history, and all of them vote. That takes at most one forced quorum.
 * - Quorum is forced only if a node names a rival, and never if most nodes have already committed a change without the
 * witness.
 * - Such a change is never lost. Nor is any change of the node on which quorum is forced.
 * - No node acknowledges an entry that it does not have.
 * - Fewer than half of the nodes set their databases aside, and none does before the restore.
 */

#define SECOND G_TIME_SPAN_SECOND

unsigned int sim_mutant;

typedef struct
{
  FakeTeam *team;
  GRand *random;
  FakeDisk *backups[FAKE_NODES_MAX + 1];
  FakeWitness *witness; /* (nullable): its backup */
  guint n_set_aside;
  gboolean is_lossy;
} Site;

static Site *current;

static guint
pick (Site *site, guint count)
{
  return g_rand_int_range (site->random, 0, (gint32) count);
}

static gboolean
drops_cb (const CsMessage *message, guint32 to)
{
  if (message->type == CS_MESSAGE_ACK && cs_replica_get_leader (current->team->nodes[to].replica) == to
      && cs_replica_get_epoch (current->team->nodes[to].replica) == message->epoch)
    {
      const CsEntry *sent, *held;
      guint64 index;

      g_variant_get_child (message->payload, 0, "t", &index);
      sent = fake_disk_get (current->team->nodes[to].disk, index);
      held = fake_disk_get (current->team->nodes[message->from].disk, index);
      if (sent != NULL && held != NULL && memcmp (sent->hash, held->hash, sizeof sent->hash) != 0)
        ck_abort_msg ("node %u has acknowledged another history", message->from);
    }
  return current->is_lossy && pick (current, 20) == 0;
}

static void
regroup (Site *site)
{
  g_autofree char *all = g_strndup ("12345", site->team->count);

  fake_team_divide (site->team, all);
}

static void
start (Site *site, guint32 node)
{
  FakeNode *it = &site->team->nodes[node];

  fake_team_start (site->team, node);
  if (g_variant_n_children (it->disk->voters) == 1)
    cs_replica_propose (it->replica);
  fake_team_settle (site->team, node);
  while (fake_team_disk (site->team, node))
    continue;
}

/* The service takes its incarnation from the clock, so a restore does not lower it. */
static void
replace_disk (Site *site, guint32 node, FakeDisk *disk)
{
  FakeNode *it = &site->team->nodes[node];

  fake_team_stop (site->team, node);
  disk->node = node;
  disk->incarnation = it->disk->incarnation;
  fake_disk_free (it->disk);
  it->disk = disk;
}

/* Shown with G_MESSAGES_DEBUG=all. */
static void
trace (Site *site)
{
  g_autoptr (GString) line = g_string_new (NULL);

  for (guint32 node = 1; node <= site->team->count; node++)
    {
      CsReplica *replica = site->team->nodes[node].replica;

      if (replica != NULL)
        g_string_append_printf (line, "n%u: leader %u, commit %u, voters %u, rival %u%s; ", node,
                                cs_replica_get_leader (replica), (guint) cs_replica_get_commit (replica),
                                cs_replica_get_voters (replica)->voters->len, cs_replica_get_rival (replica),
                                cs_replica_differs (replica) ? ", overruled" : "");
    }
  g_debug ("%s", line->str);
}

static void
run (Site *site, guint seconds)
{
  for (guint i = 0; i < seconds; i++)
    {
      fake_team_run (site->team, SECOND);
      trace (site);
      for (guint32 node = 1; node <= site->team->count; node++)
        if (site->team->nodes[node].is_up && cs_replica_differs (site->team->nodes[node].replica))
          {
            ck_assert_msg (2 * ++site->n_set_aside < site->team->count, "too many databases were set aside");
            replace_disk (site, node, fake_disk_new ());
            start (site, node);
            regroup (site);
          }
    }
}

static void
put (Site *site, const char *key, GVariant *value)
{
  g_autoptr (CsTransaction) change = cs_transaction_new ();
  CsReplicaRequest request = { ++site->team->tokens, CS_ENTRY_UPDATE, NULL, NULL, FALSE };
  guint32 leader = fake_team_leader (site->team);
  GQueue answers = G_QUEUE_INIT;

  cs_transaction_set (change, key, value);
  if (leader == 0)
    return;
  request.payload = cs_entry_payload_new (cs_transaction_to_variant (change));
  cs_replica_request (site->team->nodes[leader].replica, &site->team->now, &request, &answers);
  g_bytes_unref (request.payload);
  g_queue_clear_full (&answers, (GDestroyNotify) cs_replica_answer_free);
  fake_team_settle (site->team, leader);
  fake_team_run (site->team, SECOND / 100);
}

static void
set_votes (Site *site, guint32 node, guint votes)
{
  g_autofree char *key = g_strdup_printf ("/nodes/%u/Votes", node);

  put (site, key, g_variant_new_uint32 (votes));
  run (site, 3);
}

static guint
count_holders (Site *site, const char *key)
{
  guint count = 0;

  for (guint32 node = 1; node <= site->team->count; node++)
    count += site->team->nodes[node].is_up && cs_tree_lookup (site->team->nodes[node].tree, key, NULL) != NULL;
  return count;
}

static guint64
is_running_cb (const CsVoter *voter, gpointer team)
{
  return voter->node != CS_WITNESS_NODE && ((FakeTeam *) team)->nodes[voter->node].is_up;
}

/* Another history can take the vote of the witness away. */
static gboolean
needs_witness (Site *site)
{
  guint32 leader = fake_team_leader (site->team);

  return leader != 0
         && cs_voters_get_decided ((CsVoters *) cs_replica_get_voters (site->team->nodes[leader].replica),
                                   is_running_cb, site->team)
              == 0;
}

/* Makes the log longer and the epoch higher, independently of each other. */
static void
work (Site *site)
{
  for (guint i = pick (site, 3) * pick (site, 12); i > 0; i--)
    put (site, "/applications/work", g_variant_new_uint32 (g_rand_int (site->random)));
  for (guint i = pick (site, 3); i > 0 && fake_team_leader (site->team) != 0; i--)
    {
      guint32 leader = fake_team_leader (site->team);

      run (site, 2);
      fake_team_stop (site->team, leader);
      start (site, leader);
      regroup (site);
      run (site, 4);
    }
}

static void
shuffle (Site *site, guint32 *order)
{
  for (guint i = 0; i < site->team->count; i++)
    {
      guint other = pick (site, i + 1);

      order[i] = order[other];
      order[other] = i + 1;
    }
}

/* The node is saved as an ordinary voter, after it has given up its vote, or as the only voter. */
static void
save (Site *site, guint32 node)
{
  guint kind = pick (site, 5);

  work (site);
  for (guint32 i = 1; i <= site->team->count; i++)
    if (i == node ? kind <= 1 : kind == 2)
      set_votes (site, i, 0);
  site->backups[node] = fake_disk_copy (site->team->nodes[node].disk);
  if (site->witness == NULL && pick (site, 3) == 0)
    site->witness = fake_witness_copy (site->team->witness);
  for (guint32 i = 1; i <= site->team->count; i++)
    if (i == node ? kind <= 1 : kind == 2)
      set_votes (site, i, 1);
}

static void
found (Site *site)
{
  static const guint sizes[] = { 2, 2, 3, 3, 3, 4, 5 };
  guint count = sizes[pick (site, G_N_ELEMENTS (sizes))];

  site->team = fake_team_new (count, 1);
  site->team->witness = fake_witness_new ("w");
  for (guint32 node = 1; node <= count; node++)
    start (site, node);
  regroup (site);
  fake_team_raise (site->team, 1, CS_LEVEL_OLDEST);
  for (guint32 node = 1; node <= count; node++)
    {
      g_autofree char *key = g_strdup_printf ("/nodes/%u/Name", node);

      put (site, key, g_variant_new_string ("node"));
    }
  if (pick (site, 2) == 0)
    put (site, "/witness/Id", g_variant_new_string ("w"));
  run (site, 4);
}

/* Returns the key of a change that most nodes have committed meanwhile, or NULL. */
static char *
boot (Site *site)
{
  guint32 order[FAKE_NODES_MAX] = { 0 };
  char *kept = NULL;

  shuffle (site, order);
  for (guint i = 0; i < site->team->count; i++)
    {
      g_autofree char *key = g_strdup_printf ("/applications/boot-%u", i);

      /* Now and then all start again, and must compare their logs without a leader and with nothing in memory. */
      for (guint k = pick (site, 4) == 0 ? 0 : i; k <= i; k++)
        {
          fake_team_stop (site->team, order[k]);
          start (site, order[k]);
        }
      regroup (site);
      if (pick (site, 4) == 0)
        continue;
      run (site, 8);
      work (site);
      put (site, key, g_variant_new_boolean (TRUE));
      run (site, 2);
      if (kept == NULL && 2 * count_holders (site, key) > site->team->count && !needs_witness (site))
        kept = g_steal_pointer (&key);
    }
  return kept;
}

/* Acts as the operator, if a node asks for one. Returns whether one did. */
static gboolean
choose_history (Site *site)
{
  FakeTeam *team = site->team;
  guint first = pick (site, team->count);

  for (guint i = 0; i < team->count; i++)
    {
      guint32 node = (first + i) % team->count + 1;
      CsReplica *replica = team->nodes[node].replica;
      CsDigest chosen = *cs_replica_get_digest (replica);
      gboolean has_tail = fake_disk_get_last (team->nodes[node].disk) > cs_replica_get_applied (replica);
      GQueue answers = G_QUEUE_INIT;

      if (cs_replica_get_rival (replica) == 0)
        continue;
      cs_replica_force (replica, &team->now, ++team->tokens, &answers);
      ck_assert_msg (answers.length == 0, "the operator's choice was refused");
      fake_team_settle (team, node);
      run (site, 15);
      ck_assert (has_tail || cs_digest_equal (&chosen, cs_replica_get_digest (team->nodes[node].replica)));
      return TRUE;
    }
  return FALSE;
}

static void
check_settled (Site *site)
{
  FakeTeam *team = site->team;

  for (guint32 node = 1; node <= team->count; node++)
    set_votes (site, node, 1);
  put (site, "/applications/last", g_variant_new_boolean (TRUE));
  run (site, 2);
  ck_assert_uint_eq (count_holders (site, "/applications/last"), team->count);
  fake_team_check (team);
  for (guint32 node = 1; node <= team->count; node++)
    ck_assert (cs_replica_is_synced (team->nodes[node].replica)
               && cs_replica_get_rival (team->nodes[node].replica) == 0);
}

START_TEST (a_restored_site_comes_back)
{
  g_autoptr (GRand) random = g_rand_new_with_seed (_i);
  Site site = { .random = random };
  guint32 order[FAKE_NODES_MAX] = { 0 };
  g_autofree char *kept = NULL;

  found (&site);
  shuffle (&site, order);
  for (guint i = 0; i < site.team->count; i++)
    save (&site, order[i]);
  ck_assert_uint_eq (site.n_set_aside, 0);
  for (guint32 node = 1; node <= site.team->count; node++)
    replace_disk (&site, node, site.backups[node]);
  if (site.witness != NULL)
    {
      fake_witness_free (site.team->witness);
      site.team->witness = site.witness;
    }
  current = &site;
  site.team->drops = drops_cb;
  site.is_lossy = pick (&site, 2) == 0;
  kept = boot (&site);
  site.is_lossy = FALSE;
  run (&site, 20);
  ck_assert_msg (!choose_history (&site) || kept == NULL, "most nodes agreed, but an operator was needed");
  check_settled (&site);
  ck_assert_msg (kept == NULL || count_holders (&site, kept) == site.team->count, "a change of most nodes was lost");
  fake_team_free (site.team);
  current = NULL;
}
END_TEST

static int
count_failures (int seed, int count, enum print_output output)
{
  Suite *suite = suite_create ("restore");
  TCase *tests = tcase_create ("seeds");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_set_timeout (tests, 0);
  tcase_add_loop_test (tests, a_restored_site_comes_back, seed, seed + count);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, output);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed;
}

static int
count_survivors (int first, int count)
{
  int survivors = 0;

  for (sim_mutant = 1; sim_mutants[sim_mutant - 1].name != NULL; sim_mutant++)
    {
      int seed = first;

      while (seed < first + count && count_failures (seed, 1, CK_SILENT) == 0)
        seed++;
      survivors += seed == first + count;
      g_print ("%s at seed %d: %s\n", seed < first + count ? "Caught" : "NOT CAUGHT", seed,
               sim_mutants[sim_mutant - 1].name);
    }
  return survivors;
}

int
main (int argc, char **argv)
{
  int seed = 1, count = 100;
  gboolean tries_mutants = FALSE;
  const GOptionEntry entries[] = {
    { "seed", 0, 0, G_OPTION_ARG_INT, &seed, "The first seed", "N" },
    { "count", 0, 0, G_OPTION_ARG_INT, &count, "The number of seeds", "N" },
    { "mutants", 0, 0, G_OPTION_ARG_NONE, &tries_mutants, "Check that each deliberate fault breaks a rule", NULL },
    { NULL },
  };
  g_autoptr (GOptionContext) context = g_option_context_new (NULL);
  g_autoptr (GError) error = NULL;

  g_option_context_add_main_entries (context, entries, NULL);
  if (!g_option_context_parse (context, &argc, &argv, &error))
    {
      g_printerr ("%s\n", error->message);
      return EXIT_FAILURE;
    }
  return (tries_mutants ? count_survivors (seed, count) : count_failures (seed, count, CK_NORMAL)) != 0;
}

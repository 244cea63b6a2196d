/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "sim-mutants.h"
#include "volume-control.h"
#include "volume-round.h"
#include "volume-world.h"

/* usage: simulate-volumes RECORD-FIXTURE [--first=SEED] [--seeds=COUNT] [--mutants] [--verbose] */

#define N1 (&world.machines[0])
#define N2 (&world.machines[1])
#define EXPECT(condition) world_require (condition, G_STRLOC ": " #condition)

unsigned int sim_mutant;

static VolumeRecord
get_record (void)
{
  VolumeRecord record;

  EXPECT (volume_record_parse (&record, world.record, NULL));
  return record;
}

static gboolean
reports (Machine *m, const char *key)
{
  return g_hash_table_contains (m->degradations, key);
}

static gboolean
serves (Machine *m)
{
  guint before;

  world_settle ();
  before = world.writes;
  fake_drbd_write (m);
  return world.writes > before;
}

static gboolean
is_healthy (void)
{
  return N1->is_promoted != N2->is_promoted && N1->has_score && N2->has_score && world.writes > 0
         && N1->disk.writes == world.writes && N2->disk.writes == world.writes && get_record ().current == VOLUME_BOTH
         && get_record ().capacity == world.size
         && g_hash_table_size (N1->degradations) + g_hash_table_size (N2->degradations) == 0;
}

static gboolean
heals (void)
{
  N1->is_off = N2->is_off = N1->is_isolated = N2->is_isolated = world.is_cable_cut = FALSE;
  world_settle ();
  for (guint i = 0; i < 2 && !is_healthy (); i++)
    world_settle ();
  return is_healthy ();
}

/* Only a failed disk or import needs a person, who restarts the instance. */
static void
play_storm (void)
{
  world.is_stormy = TRUE;
  for (guint i = 0; i < 600; i++)
    world_step ();
  world.is_stormy = FALSE;
  for (Machine *m = N1; m <= N2; m++)
    if (m->instance != NULL && (m->drbd.disk == VOLUME_DISK_NONE || m->instance->import_error != NULL))
      world_stop (m, FALSE);
  /* If the source's disk fails just as a resynchronization ends, DRBD sees two histories. Both copies are complete. */
  if (!heals () && world.has_torn_resync)
    EXPECT (world_control (N1, "use", N1->is_promoted ? "n1" : "n2") && heals ());
  EXPECT (is_healthy ());
}

static void
lose_quorum_and_peer (void)
{
  N1->is_isolated = TRUE;
  EXPECT (!serves (N1));
  EXPECT (N2->is_promoted && reports (N1, "outage"));
  N1->is_isolated = FALSE;
  volume_round_run ((world.caller = N1)->instance, NULL);
  EXPECT (!N1->has_users && !N1->drbd.is_suspended && heals ());
  N1->is_isolated = N2->is_isolated = TRUE;
  world.is_wired = FALSE;
  EXPECT (serves (N2));
  world_cut_power (N1);
  EXPECT (!serves (N2));
  world_stop (N2, FALSE);
  N2->is_isolated = FALSE;
  EXPECT (serves (N2) && reports (N2, "no-switchover"));
}

static void
lose_all_power (void)
{
  world_cut_power (N1);
  world_cut_power (N2);
  N2->is_off = FALSE;
  EXPECT (!serves (N2) && reports (N2, "no-current-copy"));
  EXPECT (world_control (N2, "use", "n2") && serves (N2));
}

static void
replace_disk (void)
{
  EXPECT (!world_control (N2, "replace", "n1") && !world_control (N2, "use", "n2"));
  N1->disk.is_broken = TRUE;
  fake_drbd_fail_disk (N1);
  EXPECT (serves (N2) && reports (N1, "disk-failed"));
  EXPECT (!world_control (N1, "replace", "n2") && !world_control (N1, "replace", "n9"));
  EXPECT (world_control (N2, "replace", "n1") && heals ());
  /* The application does not find this one. */
  EXPECT (world_control (N2, "verify", "") && heals () && get_record ().verified_at > 0);
  N1->disk.is_broken = TRUE;
  EXPECT (serves (N2) && reports (N1, "disk-failed") && get_record ().current == VOLUME_ONLY (N2->instance->view.slot));
  EXPECT (world_control (N2, "replace", "n1") && get_record ().verified_at == 0);
}

static void
lose_only_current_disk (void)
{
  world_cut_power (N2);
  EXPECT (serves (N1));
  world_cut_power (N1);
  N1->is_off = N2->is_off = N1->disk.exists = FALSE;
  EXPECT (!serves (N1) && !serves (N2) && reports (N1, "disk-failed") && !world_control (N1, "use", "n1"));
  N1->disk.exists = TRUE;
}

static void
force_quorum (void)
{
  char *stale = g_strdup (world.record);
  Machine *chosen = world_chance (50) ? N1 : N2;
  guint kept;

  N2->is_isolated = world.is_cable_cut = TRUE;
  world.is_wired = FALSE;
  EXPECT (serves (N1));
  kept = world.writes;
  world_cut_power (N1);
  g_free (world.record);
  world.record = stale;
  world.is_overruled = TRUE;
  N2->is_isolated = FALSE;
  EXPECT (serves (N2) && !heals ());
  EXPECT (reports (N1, "diverged") && N1->disk.writes == kept);
  EXPECT (world_control (N2, "use", chosen->name) && serves (chosen));
}

static void
repeat_old_order (void)
{
  char *stale;

  EXPECT (world_control (N1, "replace", "n2"));
  stale = g_strdup (world.record);
  EXPECT (heals ());
  world_cut_power (N1);
  EXPECT (serves (N2));
  world_stop (N2, TRUE);
  g_free (world.record);
  world.record = stale;
  EXPECT (!serves (N2) && N2->disk.writes == world.writes);
}

static void
lose_record (void)
{
  g_clear_pointer (&world.record, g_free);
  EXPECT (serves (N1) && heals ());
  world_cut_power (N1);
  EXPECT (serves (N2));
  world_cut_power (N2);
  g_clear_pointer (&world.record, g_free);
  g_hash_table_remove_all (N1->notes);
  N1->is_off = FALSE;
  EXPECT (!serves (N1));
}

static void
tear_resync (void)
{
  world_stop (N2, TRUE);
  for (guint i = 0; i < 1000 && N1->drbd.link != VOLUME_LINK_COPYING; i++)
    world_step ();
  fake_drbd_step (N2);
  fake_drbd_fail_disk (N1);
  world_cut_power (N1);
  N1->is_off = FALSE;
  world.is_cable_cut = TRUE;
  EXPECT (serves (N1));
  world_stop (N1, TRUE);
  EXPECT (!heals () && N1->disk.writes == world.writes && world_control (N1, "use", "n1"));
}

static void
hang_disk (void)
{
  N1->drbd.awaits_disk = TRUE;
  EXPECT (!heals () && reports (N1, "outage"));
  N1->drbd.awaits_disk = FALSE;
}

static void
rename_node (void)
{
  world_stop (N2, TRUE);
  N2->name = "node 2/ü";
}

static void
verify_and_repair (void)
{
  EXPECT (world_control (N2, "verify", "") && heals () && get_record ().verified_at > 0);
  N2->disk.writes = 0;
  EXPECT (world_control (N2, "verify", "") && !heals () && reports (N1, "copies-differ"));
  EXPECT (world_control (N2, "repair", ""));
}

static void
hand_back (void)
{
  EXPECT (volume_control_release ((world.caller = N2)->instance, NULL));
  EXPECT (volume_control_release ((world.caller = N1)->instance, NULL) && serves (N1));
  world_cut_power (N1);
  world_cut_power (N2);
}

/* The counterexamples of the model that need too many coincidences for a storm */
static void
check_rare_rules (void)
{
  const VolumeView healthy = N2->instance->view;
  VolumeView view = healthy;

  EXPECT (volume_rules_may_connect (&view));
  view.state.disk = VOLUME_DISK_CONSISTENT;
  EXPECT (!volume_rules_may_connect (&view));
  view.record.writer = VOLUME_NOBODY;
  view.is_intact = TRUE;
  EXPECT (!volume_rules_may_connect (&view) && volume_rules_may_promote (&view));
  view.is_intact = FALSE;
  view.record.current = VOLUME_ONLY (view.slot);
  EXPECT (volume_rules_may_connect (&view) && !volume_rules_may_promote (&view));
  view.record.is_sealed = TRUE;
  EXPECT (!volume_rules_may_connect (&view) && volume_rules_may_promote (&view));
  view = N1->instance->view;
  EXPECT (volume_rules_may_admit (&view) && !volume_rules_may_admit (&healthy));
  view.record.slots[healthy.slot].state = VOLUME_COPY_WHOLE;
  EXPECT (!volume_rules_may_admit (&view));
}

static const char *
play (guint seed)
{
  static void (*const stories[]) (
    void) = { lose_quorum_and_peer, lose_all_power,   replace_disk, lose_only_current_disk,
              force_quorum,         repeat_old_order, lose_record,  rename_node,
              verify_and_repair,    hand_back,        hang_disk,    tear_resync,
              check_rare_rules };
  guint kind = seed % (5 * G_N_ELEMENTS (stories));

  world_begin (seed);
  if (kind < G_N_ELEMENTS (stories) || kind % 4 != 0)
    EXPECT (heals ());
  if (kind >= G_N_ELEMENTS (stories))
    play_storm ();
  else if (world.violation == NULL)
    {
      stories[kind]();
      EXPECT (heals ());
    }
  world_end ();
  return world.violation;
}

/* The fixture is read whole, and no word of it may be missing or have another type. */
static void
check_format (const char *fixture)
{
  g_autofree char *text = NULL, *written = NULL;
  VolumeRecord record;

  g_assert_true (g_file_get_contents (fixture, &text, NULL, NULL)
                 && volume_record_parse (&record, g_strchomp (text), NULL));
  g_assert_true (record.generation == 17 && record.port == 7701 && record.writer == 1 && record.current == VOLUME_BOTH);
  g_assert_true (record.is_ready && record.slots[0].order == 9 && record.slots[1].state == VOLUME_COPY_LIVE);
  g_assert_cmpstr (record.slots[1].node, ==, "node 2");
  written = volume_record_format (&record);
  g_assert_cmpstr (written, ==, text);
  for (char *at = strchr (text, '='); at != NULL; at = strchr (at + 1, '='))
    {
      g_autofree char *cut = g_strndup (text, at - text), *damaged = g_strconcat (cut, "=%z", at + 1, NULL);

      g_assert_false (volume_record_parse (&record, cut, NULL) || volume_record_parse (&record, damaged, NULL));
    }
}

static gboolean
find_violation (guint first, guint count)
{
  for (guint seed = first; seed < first + count; seed++)
    if (play (seed) != NULL)
      {
        g_print ("seed %u: %s\n", seed, world.violation);
        return TRUE;
      }
  g_print ("%u seeds: no violation\n", count);
  return FALSE;
}

int
main (int argc, char **argv)
{
  int first = 0, count = 100, has_mutants = FALSE, status = 0;
  const GOptionEntry entries[] = {
    { "first", 0, 0, G_OPTION_ARG_INT, &first, "The first seed", "SEED" },
    { "seeds", 0, 0, G_OPTION_ARG_INT, &count, "The number of seeds", "COUNT" },
    { "mutants", 0, 0, G_OPTION_ARG_NONE, &has_mutants, "Expect a violation from each deliberate fault", NULL },
    { "verbose", 0, 0, G_OPTION_ARG_NONE, &world.is_verbose, "Print each step", NULL },
    { NULL },
  };
  g_autoptr (GOptionContext) options = g_option_context_new ("RECORD-FIXTURE");

  g_option_context_add_main_entries (options, entries, NULL);
  if (!g_option_context_parse (options, &argc, &argv, NULL) || argc != 2)
    return 2;
  check_format (argv[1]);
  if (!has_mutants)
    return find_violation (first, count);
  for (sim_mutant = 1; sim_mutants[sim_mutant - 1].name != NULL; sim_mutant++)
    {
      g_print ("%s%s: ", sim_mutants[sim_mutant - 1].name, sim_mutants[sim_mutant - 1].is_made ? "" : " (not made)");
      status |= !find_violation (first, count);
    }
  return status;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "volume-chores.h"
#include "volume-control.h"
#include "volume-role.h"
#include "volume-round.h"
#include "volume-tool.h"
#include "volume-world.h"

World world;

gint64 __wrap_g_get_monotonic_time (void); /* NOLINT: the linker chooses this name */

typedef void (*Work) (Machine *m);

static void
say (Machine *m, const char *what)
{
  if (world.is_verbose && what != NULL)
    g_print ("%s: %s (disks %d/%d, link %d, writes %u of %u)\n", m->name, what, m->drbd.disk, m->drbd.peer_disk,
             m->drbd.link, m->disk.writes, world.writes);
}

static void
forget (Machine *m)
{
  g_clear_pointer (&m->instance, volume_instance_unref);
  g_hash_table_remove_all (m->degradations);
  m->has_score = m->has_failed = m->is_promoted = FALSE;
}

static void
run (Machine *m, Work work)
{
  Machine *outer = world.caller;

  if (m->is_busy || m->is_off)
    return;
  world.caller = m;
  m->is_busy = TRUE;
  if (m->instance == NULL)
    m->instance = volume_instance_new (m, NULL);
  work (m);
  m->is_busy = FALSE;
  world.caller = outer;
  if (m->is_off)
    forget (m);
}

static void
terminate (Machine *m)
{
  say (m, "terminate");
  m->has_failed = TRUE;
  if (volume_role_stop (m->instance, FALSE, NULL))
    forget (m);
}

static void
demote (Machine *m)
{
  if (m->is_promoted && !volume_role_demote (m->instance, NULL))
    m->has_failed = TRUE;
  m->is_promoted = FALSE;
}

static void
stop (Machine *m)
{
  say (m, "stop");
  demote (m);
  m->has_failed = TRUE;
  if (volume_role_stop (m->instance, TRUE, NULL))
    forget (m);
}

static void
crash_monitor (Machine *m)
{
  forget (m);
  m->instance = volume_instance_new (m, NULL);
  terminate (m);
}

static void
promote (Machine *m)
{
  ClusterResourceResult result;

  if (m->is_promoted || !m->instance->is_started)
    return;
  say (m, "promote");
  result = volume_role_promote (m->instance, NULL);
  m->is_promoted = result == CLUSTER_RESOURCE_DONE;
  m->has_failed |= result == CLUSTER_RESOURCE_FAILED;
}

static void
keep (Machine *m)
{
  volume_round_run (m->instance, NULL);
  volume_chores_run (m->instance);
}

/* What the cluster does */
static void
manage (Machine *m)
{
  Machine *peer = PEER (m);

  if (m->has_failed)
    run (m, terminate);
  else if (m->is_promoted && !m->has_score && peer->has_score)
    run (m, demote);
  else if (m->has_score && !m->is_isolated && (!peer->is_promoted || peer->is_isolated || peer->is_off))
    run (m, promote);
}

static void
cause_fault (Machine *m)
{
  static const Work orders[] = { promote, promote, promote, demote, stop, terminate, crash_monitor };
  guint choice = g_rand_int_range (world.random, 0, G_N_ELEMENTS (orders) + 8);

  if (choice >= 8)
    run (m, orders[choice - 8]);
  else if (choice < 2)
    world_cut_power (m);
  else if (choice < 5)
    {
      world.is_wired = FALSE;
      world.is_cable_cut = choice == 2;
    }
  else if (choice == 5)
    m->is_isolated = TRUE;
  else if (choice == 6 && !world.has_lost_disk)
    {
      say (m, "disk fails");
      fake_drbd_fail_disk (m);
    }
  else if (choice == 7 && world_chance (30))
    world.size += MIB;
}

gint64
__wrap_g_get_monotonic_time (void) /* NOLINT */
{
  return world.now;
}

void
world_begin (guint seed)
{
  world = (World){
    .random = g_rand_new_with_seed (seed), .now = 1, .size = 64 * MIB, .last_uuid = 1, .is_verbose = world.is_verbose
  };
  for (int i = 0; i < 2; i++)
    {
      world.machines[i].name = i == 0 ? "n1" : "n2";
      world.machines[i].notes = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, g_free);
      world.machines[i].degradations = g_hash_table_new (g_str_hash, g_str_equal);
    }
}

void
world_end (void)
{
  for (Machine *m = world.machines; m < world.machines + 2; m++)
    {
      fake_majority_deliver (m);
      forget (m);
      g_hash_table_unref (m->notes);
      g_hash_table_unref (m->degradations);
    }
  g_rand_free (world.random);
  g_free (world.record);
}

gboolean
world_chance (guint percent)
{
  return g_rand_int (world.random) % 100 < percent;
}

void
world_require (gboolean condition, const char *violation)
{
  if (condition || world.violation != NULL)
    return;
  world.violation = violation;
  say (world.machines, violation);
}

gboolean
world_pause (Machine *m, const char *call, GError **error)
{
  if (world.is_stormy && world_chance (call != NULL ? 15 : 2))
    for (int steps = g_rand_int_range (world.random, 1, PEER (m)->is_busy ? 8 : 80); steps > 0; steps--)
      world_step ();
  if (m->is_off)
    return volume_fail (error, CLUSTER_ERROR_FAILED, "no power");
  say (m, call);
  return TRUE;
}

void
world_step (void)
{
  Machine *m = &world.machines[g_rand_boolean (world.random)];
  int choice = g_rand_int_range (world.random, 0, 100);

  world.now += G_TIME_SPAN_SECOND / 2;
  if (choice < 25)
    fake_drbd_step (m);
  else if (choice < 50)
    fake_drbd_write (m);
  else if (choice < 72)
    run (m, keep);
  else if (choice < 82)
    manage (m);
  else if (choice < 85)
    fake_majority_deliver (m);
  else if (world.is_stormy && choice < 94)
    {
      m->is_off &= m->is_busy;
      m->is_isolated &= world_chance (70);
      world.is_cable_cut &= world_chance (70);
    }
  else if (world.is_stormy)
    cause_fault (m);
}

void
world_settle (void)
{
  world.is_stormy = FALSE;
  for (guint i = 0; i < 700; i++)
    world_step ();
}

void
world_cut_power (Machine *m)
{
  say (m, "power cut");
  m->is_off = TRUE;
  fake_drbd_vanish (m);
  if (!m->is_busy)
    forget (m);
}

void
world_stop (Machine *m, gboolean is_graceful)
{
  run (m, is_graceful ? stop : terminate);
}

gboolean
world_control (Machine *m, const char *verb, const char *node)
{
  g_autoptr (GVariant) input = g_variant_ref_sink (g_variant_new_parsed ("{'node': <%s>}", node));
  g_autoptr (GVariant) output = NULL;

  world.caller = m;
  return volume_control_run (m->instance, verb, input, &output, NULL) == CLUSTER_RESOURCE_DONE;
}

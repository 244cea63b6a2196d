/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "sim-machine.h"

/* A disk takes its time, and what it has not said to be done is done or not when the power goes: an operation as a whole, or nothing of it. */

static gint64
draw_time (SimNode *self)
{
  Sim *sim = self->sim;
  const SimStory *story = sim->story;

  if (sim->is_healed)
    return sim_random_spread (&sim->random, 100, 5 * SIM_MS);
  if (sim->now < self->slow_until)
    return sim_random_spread (&sim->random, 20 * SIM_MS, 2000 * SIM_MS);
  return sim_random_spread (&sim->random, story->disk_low_us, story->disk_high_us);
}

static void
begin (SimNode *self)
{
  sim_queue_push (&self->sim->queue, self->sim->now + draw_time (self), SIM_DISK, self->number, ++self->disk_life);
}

static void
collect (SimNode *self, gboolean flush)
{
  CsOperation *operation;
  CsReplicaTime now;

  sim_node_read_clock (self, &now);
  while ((operation = cs_replica_collect (self->replica, &now, flush)) != NULL)
    {
      g_queue_push_tail (&self->operations, operation);
      if (self->operations.length == 1)
        begin (self);
    }
}

/* Takes what the replica wants done. */
void
sim_disk_take (SimNode *self)
{
  collect (self, FALSE);
}

static void
carry_out (SimNode     *self,
           CsOperation *operation)
{
  Sim *sim = self->sim;

  sim_mix (sim, operation->number);
  sim_force_write (self, operation);
  sim_rules_write (self, operation);
  if (operation->kind == CS_OPERATION_READ && operation->entries->len == 0 && operation->read_from > self->disk->base_index)
    sim->counts[SIM_COUNT_OLD_READ]++;
  fake_disk_do (self->disk, operation);
}

/* The process ends while the disk is at work. */
void
sim_disk_cut (SimNode *self)
{
  CsOperation *operation = g_queue_peek_head (&self->operations);

  if (operation != NULL && (operation->kind == CS_OPERATION_WRITE || operation->kind == CS_OPERATION_INSTALL))
    {
      gboolean is_done = sim_random_hits (&self->sim->random, 500);

      self->sim->counts[is_done ? SIM_COUNT_CUT_DONE : SIM_COUNT_CUT_LOST]++;
      if (is_done)
        carry_out (self, operation);
    }
  g_queue_clear_full (&self->operations, (GDestroyNotify) cs_operation_free);
  self->disk_life++;
  self->fails_next = FALSE;
}

static gboolean
note_key (const char *key,
          GVariant   *value,
          guint64     revision,
          gpointer    user_data)
{
  g_ptr_array_add (user_data, g_strdup (key));
  return TRUE;
}

static void
replace_tree (SimNode *self)
{
  g_autoptr(GPtrArray) keys = g_ptr_array_new_with_free_func (g_free);

  self->sim->counts[SIM_COUNT_SNAPSHOTS]++;
  sim_note (self->sim, "%u installs a snapshot of %" G_GUINT64_FORMAT, self->number, self->disk->applied);
  cs_tree_visit (self->tree, "", note_key, keys);
  for (guint i = 0; i < keys->len; i++)
    cs_tree_remove (self->tree, keys->pdata[i]);
  fake_disk_fill (self->disk, self->tree);
  if (self->machine != NULL)
    sim_service_replaced (self->machine);
}

static CsOutcome
judge (SimNode     *self,
       CsOperation *operation)
{
  gboolean writes = operation->kind == CS_OPERATION_WRITE || operation->kind == CS_OPERATION_PROBE;

  if (self->fails_next && writes)
    return CS_OUTCOME_FAILED;
  if (self->sim->now < self->full_until && writes)
    return CS_OUTCOME_FULL;
  if (!writes && !self->sim->is_healed && sim_random_hits (&self->sim->random, 50))
    return CS_OUTCOME_REFUSED;
  return CS_OUTCOME_STORED;
}

/* After a failure the process ends, and is started again. */
static void
fail (SimNode     *self,
      CsOperation *operation)
{
  GQueue answers = G_QUEUE_INIT;
  CsReplicaTime now;

  self->sim->counts[SIM_COUNT_FAILED]++;
  sim_note (self->sim, "the disk of %u fails", self->number);
  sim_node_read_clock (self, &now);
  if (sim_random_hits (&self->sim->random, 500))
    carry_out (self, operation);
  cs_replica_stored (self->replica, &now, operation, CS_OUTCOME_FAILED, &answers);
  sim_node_answers (self, &answers);
  sim_node_end (self);
  sim_queue_push (&self->sim->queue, self->sim->now + sim_random_spread (&self->sim->random, 100 * SIM_MS, 4 * SIM_S), SIM_START,
                  self->number, self->life);
}

static void
finish (SimNode *self)
{
  CsOperation *operation = g_queue_pop_head (&self->operations);
  CsOutcome outcome = judge (self, operation);
  GQueue answers = G_QUEUE_INIT;
  CsReplicaTime now;

  if (outcome == CS_OUTCOME_FAILED)
    {
      fail (self, operation);
      return;
    }
  if (outcome == CS_OUTCOME_STORED)
    carry_out (self, operation);
  else if (outcome == CS_OUTCOME_FULL)
    self->sim->counts[SIM_COUNT_FULL]++;
  if (operation->kind == CS_OPERATION_INSTALL && outcome == CS_OUTCOME_STORED)
    replace_tree (self);
  sim_node_read_clock (self, &now);
  cs_replica_stored (self->replica, &now, operation, outcome, &answers);
  sim_node_answers (self, &answers);
  if (self->operations.length > 0)
    begin (self);
  sim_node_settle (self);
}

/* The first thing that it was given is done, unless the power goes now. */
void
sim_disk_done (SimNode *self)
{
  if (self->tears_next && !self->sim->story->has_witness)
    sim_fault_cut_power (self, SIM_S);
  else
    finish (self);
}

/* A service that exits cleanly first stores what it has applied; as cs_database_close(). */
void
sim_disk_flush (SimNode *self)
{
  collect (self, TRUE);
  while (self->operations.length > 0)
    finish (self);
}

/* It is slow no more. */
void
sim_disk_hurry (SimNode *self)
{
  if (self->operations.length > 0)
    begin (self);
}

/* An empty disk takes its place: a new database, that nobody knows. */
void
sim_disk_lose (SimNode *self)
{
  guint64 incarnation = self->disk->incarnation;

  fake_disk_free (self->disk);
  self->disk = fake_disk_new ();
  self->disk->node = self->number;
  self->disk->incarnation = incarnation;
  self->disk->level = self->sim->first_level;
  g_free (self->disk->database);
  self->disk->database = g_strdup_printf ("db%u-%u", self->number, ++self->disks);
  self->said_epoch = 0;
}

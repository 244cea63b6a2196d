/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-level.h"
#include "sim-guests.h"
#include "sim-handover.h"
#include "sim-machine.h"
#include "sim-manual.h"
#include "sim-servers.h"
#include "sim-suspension.h"

/* A cluster of several nodes in one process, on a clock that is not real. */

/* A write must be done so long after the rings have formed. */
#define PROGRESS_US (3 * SIM_S)

unsigned int sim_mutant;

void
sim_note (Sim        *self,
          const char *format,
          ...)
{
  va_list arguments;

  if (self->trace == NULL)
    return;
  fprintf (self->trace, "%10.6f ", self->now / 1e6);
  va_start (arguments, format);
  vfprintf (self->trace, format, arguments);
  va_end (arguments);
  fputc ('\n', self->trace);
}

static void
tell_voters (Sim        *self,
             const char *what,
             CsVoters   *voters)
{
  g_autoptr(GVariant) list = g_variant_ref_sink (cs_voters_to_variant (voters));
  g_autofree char *text = g_variant_print (list, FALSE);

  sim_note (self, "  %s: %s", what, text);
}

/* Where everybody stands. */
static void
tell (Sim *self)
{
  for (guint32 i = 1; i <= self->n_nodes; i++)
    {
      SimNode *node = &self->nodes[i];
      CsReplica *replica = node->replica;

      sim_note (self, "%u: disk %s, log %" G_GUINT64_FORMAT " to %" G_GUINT64_FORMAT ", %u things to do, ring %u%s%s", i, node->disk->database,
                node->disk->base_index + 1, fake_disk_get_last (node->disk), node->operations.length, node->ring,
                node->is_stalled ? ", breaking" : "", replica == NULL ? ", not running" : "");
      if (replica == NULL)
        continue;
      sim_note (self, "  role %d, leader %u, promised %" G_GUINT64_FORMAT ".%u, log to %" G_GUINT64_FORMAT " of %" G_GUINT64_FORMAT ", committed %"
                G_GUINT64_FORMAT ", applied %" G_GUINT64_FORMAT, replica->role, replica->leader, replica->promised >> 32, (guint32) replica->promised,
                cs_log_get_last_index (&replica->log), cs_log_get_last_epoch (&replica->log) >> 32, replica->commit, replica->applied);
      tell_voters (self, "voters", replica->voters);
      if (replica->voters_before != NULL)
        tell_voters (self, "before", replica->voters_before);
    }
}

/* The first one is kept, and ends the story. */
void
sim_violate (Sim        *self,
             const char *format,
             ...)
{
  va_list arguments;

  if (self->violation != NULL)
    return;
  va_start (arguments, format);
  self->violation = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  sim_note (self, "BROKEN: %s", self->violation);
  if (self->trace != NULL)
    tell (self);
}

void
sim_mix (Sim    *self,
         guint64 value)
{
  self->hash = (self->hash ^ value ^ (guint64) self->now) * G_GUINT64_CONSTANT (0x100000001b3);
}

/* What a service writes into its journal is part of the story. */
static void
log_cb (const char     *domain,
        GLogLevelFlags  level,
        const char     *message,
        gpointer        self)
{
  if ((level & (G_LOG_LEVEL_ERROR | G_LOG_LEVEL_CRITICAL)) == 0)
    {
      sim_note (self, "journal: %s", message);
      return;
    }
  g_log_default_handler (domain, level, message, NULL);
  sim_violate (self, "%s", message);
}

static void
set_up (Sim *self)
{
  const SimStory *story = self->story;
  g_autoptr(CsVoters) voters = cs_voters_new ();

  self->first_level = (story->way & SIM_RAISE) != 0 ? CS_LEVEL_OLDEST : CS_MESSAGE_LEVEL;
  for (guint32 i = 1; i <= story->n_voters; i++)
    {
      g_autofree char *database = g_strdup_printf ("db%u-0", i);

      cs_voters_add (voters, i, database);
    }
  for (guint32 i = 1; i <= self->n_nodes; i++)
    {
      SimNode *node = &self->nodes[i];

      node->sim = self;
      node->number = i;
      node->disk = fake_disk_new ();
      node->disk->node = i;
      node->disk->level = self->first_level;
      g_free (node->disk->database);
      node->disk->database = g_strdup_printf ("db%u-0", i);
      if (i <= story->n_voters)
        {
          g_variant_unref (node->disk->voters);
          node->disk->voters = g_variant_ref_sink (cs_voters_to_variant (voters));
          g_free (node->disk->lineage);
          node->disk->lineage = g_strdup ("lineage");
        }
      node->offset_us = 10 * SIM_S + (gint64) sim_random_draw (&self->random, 1000 * (guint64) SIM_S);
      node->wall_us = G_GINT64_CONSTANT (1600000000000000) + (gint64) sim_random_draw (&self->random, 10 * SIM_S);
      node->has_power = TRUE;
      sim_queue_push (&self->queue, sim_random_draw (&self->random, 2 * SIM_S), SIM_START, i, 0);
    }
  sim_rings_break (self, 100 * SIM_MS);
  if (story->has_votes || story->has_witness || (story->way & SIM_ENGINES) != 0)
    sim_queue_push (&self->queue, 500 * SIM_MS, SIM_CALL, 0, SIM_CALL_FIRST);
  sim_queue_push (&self->queue, SIM_S, SIM_CALL, 0, SIM_CALL_ANY);
  if ((story->way & SIM_RAISE) != 0)
    sim_queue_push (&self->queue, sim_random_draw (&self->random, story->calm_at), SIM_CALL, 0, SIM_CALL_RAISE);
  for (guint i = 0; i < story->n_faults; i++)
    sim_queue_push (&self->queue, story->faults[i].at, SIM_FAULT, 0, i);
  sim_queue_push (&self->queue, story->calm_at, SIM_HEAL, 0, 0);
  sim_queue_push (&self->queue, story->end_at - 2 * SIM_S, SIM_SETTLED, 0, 0);
}

static gboolean
is_wanted (Sim            *self,
           const SimEvent *event)
{
  SimNode *node = &self->nodes[event->node];

  switch (event->kind)
    {
    case SIM_INBOX:
      return node->replica != NULL && node->life == event->tag && node->inbox_at == event->at;
    case SIM_STRAY:
      return node->replica != NULL;
    case SIM_DISK:
      return node->disk_life == event->tag;
    case SIM_WAKE:
      return node->replica != NULL && node->life == event->tag && node->wake_at == event->at;
    case SIM_ENGINE:
      return node->machine != NULL && node->machine->turn_at == event->at;
    case SIM_START:
      return node->life == event->tag && node->replica == NULL;
    default:
      return TRUE;
    }
}

/* A service that stands still does it later. */
static gboolean
is_put_off (Sim            *self,
            const SimEvent *event)
{
  SimNode *node = &self->nodes[event->node];
  gint64 at = node->paused_until;

  if (event->kind > SIM_WAKE || at <= self->now)
    return FALSE;
  if (event->kind == SIM_INBOX)
    node->inbox_at = at;
  else if (event->kind == SIM_WAKE)
    node->wake_at = at;
  sim_queue_push (&self->queue, at, event->kind, event->node, event->tag);
  return TRUE;
}

static void
operate (Sim            *self,
         const SimEvent *event)
{
  if (event->kind == SIM_MANUAL_WORK)
    sim_manual_work (self);
  else if (event->kind == SIM_GUEST_WORK)
    sim_guests_work (self);
  else if (event->kind == SIM_GUEST_FAULT)
    sim_guests_strike (self, (guint) event->tag);
  else if (event->kind == SIM_HANDOVER_WORK)
    sim_handover_work (self, event->tag);
  else if (event->kind == SIM_SUSPENSION_WORK)
    sim_suspension_work (self, event->tag);
  else if (event->kind == SIM_SERVER_LOOK)
    sim_servers_look (self);
  else if (event->kind == SIM_EXIT)
    sim_handover_exit (&self->nodes[event->node], event->tag);
  else
    g_assert_not_reached ();
}

static void
happen (Sim            *self,
        const SimEvent *event)
{
  SimNode *node = &self->nodes[event->node];

  switch (event->kind)
    {
    case SIM_INBOX:
      sim_network_deliver (node);
      break;
    case SIM_STRAY:
      sim_network_stray (node, event->tag);
      break;
    case SIM_DISK:
      sim_disk_done (node);
      break;
    case SIM_WAKE:
      sim_node_wake (node);
      break;
    case SIM_RING:
      sim_rings_form (self);
      break;
    case SIM_FAULT:
      sim_fault_strike (self, &self->story->faults[event->tag]);
      break;
    case SIM_END:
      sim_fault_end (self, node, event->tag);
      break;
    case SIM_START:
      sim_node_start (node);
      break;
    case SIM_CALL:
      sim_call_make (self, event->tag);
      break;
    case SIM_SETTLED:
      sim_rest_look (self);
      break;
    case SIM_HEAL:
      sim_fault_heal (self);
      break;
    case SIM_ENGINE:
      sim_machine_turn (node->machine);
      break;
    case SIM_WITNESS:
      sim_witness_go_on (node, event->tag);
      break;
    case SIM_FENCE:
      sim_fences_go_on (self, event->tag);
      break;
    case SIM_FORCE:
      sim_force_go_on (node);
      break;
    default:
      operate (self, event);
    }
}

static void
check_progress (Sim *self)
{
  if (!self->is_healed || self->progress_at != 0)
    return;
  if (self->now > self->healed_at + self->stall_us + PROGRESS_US)
    sim_violate (self, "nothing was done for %d ms after all was mended", (int) ((self->now - self->healed_at) / SIM_MS));
}

static void
run (Sim *self)
{
  SimEvent event;

  while (self->violation == NULL && !self->is_over && sim_queue_pop (&self->queue, &event))
    {
      self->now = event.at;
      if (!is_wanted (self, &event) || is_put_off (self, &event))
        continue;
      happen (self, &event);
      check_progress (self);
    }
  if (self->violation == NULL)
    sim_rules_end (self);
}

static void
clear (Sim *self)
{
  for (guint32 i = 1; i <= self->n_nodes; i++)
    {
      SimNode *node = &self->nodes[i];

      node->has_power = FALSE;
      g_queue_clear_full (&node->operations, (GDestroyNotify) cs_operation_free);
      g_clear_pointer (&node->order, cs_witness_order_free);
      g_clear_pointer (&node->link.backup, fake_witness_free);
      g_clear_pointer (&node->replica, cs_replica_free);
      g_clear_pointer (&node->machine, sim_machine_free);
      g_clear_pointer (&node->tree, cs_tree_free);
      sim_network_empty (node);
      fake_disk_free (node->disk);
    }
  sim_servers_close (self);
  sim_queue_clear (&self->queue);
  g_ptr_array_unref (self->fencings);
  g_clear_pointer (&self->backup, cs_tree_free);
  g_clear_pointer (&self->undo, cs_transaction_free);
  g_clear_pointer (&self->disks, g_hash_table_unref);
  sim_sectors_close (self);
  fake_witness_free (self->witness);
  g_ptr_array_unref (self->strays);
  g_array_unref (self->calls);
  g_array_unref (self->attempts);
  g_array_unref (self->entries);
  g_array_unref (self->reigns);
}

/*
 * sim_story_run:
 * @counts: (out) (optional): what happened is added
 * @hash: (out) (optional): of all that happened
 * @is_told: all that happens is printed
 *
 * Returns: (transfer full) (nullable): what rule was broken
 */
char *
sim_story_run (const SimStory *story,
               guint64        *counts,
               guint64        *hash,
               gboolean        is_told)
{
  Sim self = { .story = story, .n_nodes = story->n_nodes, .trace = is_told ? stdout : NULL };

  sim_mutant = story->way & SIM_MUTANT_MASK;
  self.random.state = story->seed * 7919 + 1;
  g_log_set_default_handler (log_cb, &self);
  sim_queue_init (&self.queue);
  self.witness = fake_witness_new ("witness");
  self.strays = g_ptr_array_new_with_free_func ((GDestroyNotify) sim_packet_unref);
  self.fencings = g_ptr_array_new_with_free_func (sim_fencing_free);
  self.calls = g_array_new (FALSE, TRUE, sizeof (SimCall));
  self.attempts = g_array_new (FALSE, TRUE, sizeof (SimAttempt));
  self.entries = g_array_new (FALSE, TRUE, sizeof (SimEntry));
  self.reigns = g_array_new (FALSE, TRUE, sizeof (SimReign));
  sim_sectors_open (&self);
  set_up (&self);
  if (sim_manual_is_used (story))
    sim_queue_push (&self.queue, 0, SIM_MANUAL_WORK, 0, 0);
  if (sim_guests_are_used (story))
    sim_queue_push (&self.queue, 0, SIM_GUEST_WORK, 0, 0);
  if (sim_handover_is_used (story))
    sim_queue_push (&self.queue, 8 * SIM_S, SIM_HANDOVER_WORK, 0, 0);
  if (sim_suspension_is_used (story))
    sim_queue_push (&self.queue, SIM_S, SIM_SUSPENSION_WORK, 0, 0);
  if ((story->way & SIM_HEALTH) != 0)
    sim_servers_open (&self);
  run (&self);
  for (guint i = 0; counts != NULL && i < SIM_N_COUNTS; i++)
    counts[i] += self.counts[i];
  if (hash != NULL)
    *hash = self.hash;
  clear (&self);
  g_log_set_default_handler (g_log_default_handler, NULL);
  return self.violation;
}

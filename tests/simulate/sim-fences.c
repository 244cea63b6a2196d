/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdlib.h>

#include "cs-fence-executor.h"
#include "cs-fence-plan.h"
#include "sim-machine.h"
#include "sim-servers.h"
#include "sim-suspension.h"

/*
 * Fence devices, in the place of the executor's thread; the product's plan says which is asked when. A machine has a management board, and
 * two power supplies with a switch each. What a device was asked for it does, also when who asked has ended: two can cut each other off.
 */

#define ON_AFTER_US (2 * SIM_S)

SIM_WRAPS (cs_fence_executor_run_async);
SIM_WRAPS (cs_fence_executor_run_finish);

enum { BOARD, LEFT, RIGHT };

static const char *const names[SIM_DEVICES] = { "board", "left", "right" };

/* One order. No device is in two levels, so each is asked once at most. */
typedef struct
{
  guint number;
  SimNode *executor;
  guint64 life;
  SimNode *target;    /* (nullable): is to be cut off */
  GVariant *order;
  GAsyncReadyCallback callback; /* (nullable): not called yet */
  gpointer user_data;
  guint asked, done;  /* a bit for each device */
  int device;         /* that is at work; -1: none */
  gboolean will_act;
} Fencing;

void
sim_fences_add (Sim           *sim,
                CsTransaction *transaction)
{
  const char *levels = sim->story->fence_levels == 1 ? "[['board']]"
                       : (sim->story->way & SIM_HALF_LEVELS) != 0 ? "[['board'], ['left']]" : "[['board'], ['left', 'right']]";

  for (guint i = 0; i < (sim->story->fence_levels == 1 ? 1 : SIM_DEVICES); i++)
    {
      g_autofree char *name = g_strdup_printf ("/fence-devices/%s/Name", names[i]), *agent = g_strdup_printf ("/fence-devices/%s/Agent", names[i]);

      cs_transaction_set (transaction, name, g_variant_new_string (names[i]));
      /* A dummy agent does not replace a witness. */
      cs_transaction_set (transaction, agent, g_variant_new_string (sim_suspension_is_used (sim->story) ? "fence_lab" : "fence_dummy"));
    }
  for (guint32 i = 1; i <= sim->n_nodes; i++)
    {
      g_autofree char *key = g_strdup_printf ("/nodes/%u/FenceLevels", i);

      cs_transaction_set (transaction, key, g_variant_new_parsed (levels));
    }
}

void
sim_fences_trouble (Sim     *sim,
                    guint64  number)
{
  static const SimCount troubles[] = { SIM_COUNT_FENCE_SLOW, SIM_COUNT_FENCE_FAILED, SIM_COUNT_FENCE_FAILED, SIM_COUNT_FENCE_HUNG };
  SimRandom random = { number };
  SimDevice *device = &sim->devices[sim_random_hits (&random, 600) ? BOARD : sim_random_draw (&random, SIM_DEVICES)];
  gint64 us = sim_random_spread (&random, 8 * SIM_S, 60 * SIM_S);

  device->trouble = troubles[sim_random_draw (&random, G_N_ELEMENTS (troubles))];
  device->until = MIN (sim->now + us, sim->story->calm_at);
}

static void
ask_device (Fencing *self,
            guint    number)
{
  Sim *sim = self->executor->sim;
  SimCount trouble = sim->now < sim->devices[number].until ? sim->devices[number].trouble : SIM_N_COUNTS;
  gint64 us = sim_random_spread (&sim->random, 20 * SIM_MS, SIM_S);

  if (trouble == SIM_COUNT_FENCE_SLOW)
    us = sim_random_spread (&sim->random, 3 * SIM_S, 20 * SIM_S);
  else if (trouble == SIM_COUNT_FENCE_HUNG)
    us = SIM_AGENT_LIMIT_US;
  if (trouble != SIM_N_COUNTS && self->target != NULL)
    sim->counts[trouble]++;
  self->device = number;
  self->asked |= 1 << number;
  self->will_act = trouble != SIM_COUNT_FENCE_FAILED && trouble != SIM_COUNT_FENCE_HUNG;
  if (self->target != NULL)
    sim_note (sim, "%u asks %s to cut off %u: it %s in %d ms", self->executor->number, names[number], self->target->number,
              self->will_act ? "acts" : "fails", (int) (us / SIM_MS));
  sim_queue_push (&sim->queue, sim->now + us, SIM_FENCE, 0, self->number);
}

/* The plan cannot wait here: it is run anew with each answer, and gets one device further. */
static gboolean
call_cb (const char  *operation,
         GVariant    *device,
         gpointer     user_data,
         GError     **error)
{
  Fencing *self = user_data;
  const char *name;
  guint number = 0;

  g_variant_get_child (device, 0, "&s", &name);
  while (!g_str_equal (names[number], name))
    number++;
  if (self->device < 0 && (self->asked & 1 << number) == 0)
    ask_device (self, number);
  if ((self->done & 1 << number) != 0)
    return TRUE;
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, "it does not answer");
  return FALSE;
}

static void
answer (Fencing    *self,
        gboolean    ok,
        const char *device,
        GPtrArray  *failed,
        const char *message)
{
  GAsyncReadyCallback callback = self->callback;
  const char *id = "";

  self->callback = NULL;
  g_variant_lookup (self->order, "id", "&s", &id);
  if (callback != NULL)
    callback (NULL, (GAsyncResult *) g_variant_new_parsed ("{'id': <%s>, 'ok': <%b>, 'device': <%s>, 'failed': <%@as>, 'message': <%s>}", id, ok, device,
                                                          g_variant_new_strv (failed != NULL ? (const char *const *) failed->pdata : NULL, failed != NULL ? failed->len : 0), message),
              self->user_data);
}

static void
follow_plan (Fencing *self)
{
  Sim *sim = self->executor->sim;
  g_autoptr(GVariant) levels = g_variant_lookup_value (self->order, "levels", NULL);
  g_autofree char *device = NULL, *message = NULL;
  g_autoptr(GPtrArray) failed = g_ptr_array_new_with_free_func (g_free);
  int level = cs_fence_plan_run (self->target != NULL ? "fence" : "monitor", levels, call_cb, self, NULL, failed, &device, &message);

  sim_machine_visit (self->executor->machine);
  sim->counts[SIM_COUNT_FENCE_LEVEL] += level > 0;
  if ((sim->story->way & SIM_HASTY_DEVICES) != 0)
    answer (self, TRUE, device, NULL, "");
  else if (self->device < 0)
    answer (self, level >= 0, device, failed, message);
}

/* It says so a little later. */
static void
act (Fencing *self)
{
  Sim *sim = self->executor->sim;
  gint64 us = sim_random_spread (&sim->random, SIM_MS, SIM_S);

  self->will_act = FALSE;
  self->done |= 1 << self->device;
  sim_queue_push (&sim->queue, sim->now + us, SIM_FENCE, 0, self->number);
  if (self->target == NULL || (self->device != BOARD && self->done != (1 << LEFT | 1 << RIGHT)))
    return;
  sim->counts[SIM_COUNT_FENCED] += self->target->has_power;
  sim_fault_cut_power (self->target, us + sim_random_spread (&sim->random, ON_AFTER_US, sim->is_healed ? ON_AFTER_US : 10 * SIM_S));
}

void
sim_fences_go_on (Sim     *sim,
                  guint64  tag)
{
  Fencing *self = sim->fencings->pdata[tag];

  if (self->will_act)
    {
      act (self);
      return;
    }
  self->device = -1;
  if (self->executor->life != self->life)
    answer (self, FALSE, "", NULL, "nobody listens");
  else if (self->executor->paused_until > sim->now)
    sim_queue_push (&sim->queue, self->executor->paused_until, SIM_FENCE, 0, tag);
  else
    follow_plan (self);
}

/* Whether a machine may still be cut off. */
gboolean
sim_fences_are_busy (Sim *sim)
{
  for (guint i = 0; i < sim->fencings->len; i++)
    {
      Fencing *fencing = sim->fencings->pdata[i];

      if (fencing->callback != NULL && fencing->target != NULL)
        return TRUE;
    }
  return FALSE;
}

/* After all services have ended. */
void
sim_fencing_free (gpointer data)
{
  Fencing *self = data;

  answer (self, FALSE, "", NULL, "nobody listens");
  g_variant_unref (self->order);
  g_free (self);
}

void
__wrap_cs_fence_executor_run_async (CsFenceClient       *client,
                                    GVariant            *order,
                                    GCancellable        *withdrawal,
                                    GAsyncReadyCallback  callback,
                                    gpointer             user_data)
{
  SimNode *node = sim_here->node;
  Sim *sim = node->sim;
  Fencing self = { sim->fencings->len, node, node->life, NULL, g_variant_ref_sink (order), callback, user_data };
  const char *verb, *target;

  if (g_variant_lookup (order, "verb", "&s", &verb) && g_str_equal (verb, "fence") && g_variant_lookup (order, "target", "&s", &target))
    self.target = &sim->nodes[atoi (target + 1)];
  if (self.target != NULL && sim->sites != NULL)
    sim_harm_check_fencing (self.target);
  g_ptr_array_add (sim->fencings, g_memdup2 (&self, sizeof self));
  sim_queue_push (&sim->queue, sim->now, SIM_FENCE, 0, self.number);
}

GVariant *
__wrap_cs_fence_executor_run_finish (GAsyncResult *result)
{
  return g_variant_ref_sink ((GVariant *) result);
}

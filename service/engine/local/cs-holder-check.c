/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-action.h"
#include "cs-engine-state.h"
#include "cs-harmless.h"
#include "cs-holder-check.h"
#include "cs-observation.h"
#include "cs-probe-state.h"
#include "cs-run.h"

/* Asks the network whether another machine has the addresses of a group. */

#define TIMEOUT_MS 10000
/* The tickets of cs-reach-observer.c count up from 1. */
#define FIRST_TICKET (G_GUINT64_CONSTANT (1) << 62)

struct _CsHolderChecks
{
  GHashTable *running; /* ticket -> id of the group */
  guint64 n_tickets;
};

CsHolderChecks *
cs_holder_checks_new (void)
{
  CsHolderChecks *self = g_new0 (CsHolderChecks, 1);

  self->running = g_hash_table_new_full (g_int64_hash, g_int64_equal, g_free, g_free);
  return self;
}

void
cs_holder_checks_free (CsHolderChecks *self)
{
  g_hash_table_unref (self->running);
  g_free (self);
}

static void
ask (CsEngine *self, CsResource *resource)
{
  GVariantDict input;
  GHashTableIter iter;
  gpointer name, value;
  CsAction *action;

  g_variant_dict_init (&input, NULL);
  g_hash_table_iter_init (&iter, resource->private_properties);
  while (g_hash_table_iter_next (&iter, &name, &value))
    g_variant_dict_insert_value (&input, name, value);
  action = cs_action_add (
    self, CS_ACTION_OBSERVE,
    g_variant_new ("(ss@a{sv})", cs_resource_get_type_name (resource), CS_OBSERVE_HOLDER, g_variant_dict_end (&input)));
  action->ticket = FIRST_TICKET + self->holder_checks->n_tickets++;
  action->timeout_ms = TIMEOUT_MS;
  g_hash_table_insert (self->holder_checks->running, g_memdup2 (&action->ticket, sizeof action->ticket),
                       g_strdup (resource->group->id));
}

/* Begins a round, unless one is running or @group has no address. Its end marks the group. */
void
cs_holder_check_begin (CsEngine *self, CsGroup *group)
{
  CsHolderRun *run = &cs_engine_group_run (group)->holder;

  if (run->n_running > 0)
    return;
  run->highest = CS_HOLDER_NOBODY;
  run->lowest_level = CS_GATEWAY_ANSWERS;
  for (guint i = 0; i < group->resources->len; i++)
    if (cs_harmless_is_address (group->resources->pdata[i]) && cs_probe_is_desired (group->resources->pdata[i]))
      {
        ask (self, group->resources->pdata[i]);
        run->n_running++;
      }
}

static gboolean
is_of_group_cb (gpointer ticket, gpointer id, gpointer wanted)
{
  return g_str_equal (id, wanted);
}

/* Discards all answers about @group, including those that are still to come. */
void
cs_holder_check_forget (CsEngine *self, CsGroup *group)
{
  g_hash_table_foreach_remove (self->holder_checks->running, is_of_group_cb, group->id);
  cs_engine_group_run (group)->holder = (CsHolderRun){ 0 };
}

static CsHolder
parse_holder (GVariant *output)
{
  gboolean is_taken, is_senior = FALSE;

  if (output == NULL || !g_variant_lookup (output, "taken", "b", &is_taken))
    return CS_HOLDER_UNKNOWN;
  g_variant_lookup (output, "senior", "b", &is_senior);
  return !is_taken ? CS_HOLDER_NOBODY : is_senior ? CS_HOLDER_SENIOR : CS_HOLDER_OTHER;
}

/* See cs_engine_observed(). Returns whether @ticket belongs to a check for a holder. */
gboolean
cs_holder_check_take (CsEngine *self, guint64 ticket, GVariant *output)
{
  const char *id = g_hash_table_lookup (self->holder_checks->running, &ticket);
  CsGroup *group = id != NULL ? cs_model_get_group (self->model, id) : NULL;
  CsHolderRun *run = group != NULL ? &cs_engine_group_run (group)->holder : NULL;
  guint level = CS_GATEWAY_NO_ROUTE;

  g_hash_table_remove (self->holder_checks->running, &ticket);
  if (run == NULL || run->n_running == 0)
    return ticket >= FIRST_TICKET;
  if (output != NULL)
    g_variant_lookup (output, "gateway-level", "u", &level);
  run->lowest_level = MIN (run->lowest_level, level);
  run->highest = MAX (run->highest, parse_holder (output));
  if (--run->n_running > 0)
    return TRUE;
  run->n_alike = run->answer == run->highest ? run->n_alike + 1 : 1;
  run->answer = run->highest;
  run->has_gateway = run->lowest_level >= CS_GATEWAY_ON_LINK;
  run->n_unpinged = run->lowest_level == CS_GATEWAY_ON_LINK ? run->n_unpinged + 1 : 0;
  run->ended_us = self->now.steady_us;
  cs_engine_mark_group (self, group);
  return TRUE;
}

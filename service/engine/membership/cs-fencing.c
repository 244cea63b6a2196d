/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-fence-turns.h"
#include "cs-fencing-intent.h"
#include "cs-fencing-order.h"
#include "cs-fencing.h"
#include "cs-ownership.h"
#include "cs-pair.h"
#include "cs-phrase.h"
#include "cs-presence.h"
#include "cs-record.h"
#include "cs-shutdown-state.h"
#include "cs-shutdown.h"
#include "cs-survivor.h"
#include "cs-timers.h"

/*
 * How nodes are cut off: the node that leads has an executor run the agents of the node's fence devices, again after a while when they fail,
 * and believes them when the node has fallen silent.
 */

#define RETRY_FIRST_US (10 * G_USEC_PER_SEC)
#define RETRY_MOST_US (300 * G_USEC_PER_SEC)
#define RESTART_US (10 * G_USEC_PER_SEC) /* for a node that restarts its wedged Corosync */
#define SILENCE_US (20 * G_USEC_PER_SEC) /* that the network takes to notice a node's end, at most */

/* One attempt, or the wait for it. */
typedef struct
{
  char *id;              /* of the intent */
  char *order;           /* (nullable): of the attempt that is under way */
  char *executor;
  guint64 incarnation;   /* of the service there: its successor knows of no order */
  guint tries;
  gint64 next_us;        /* when it is tried again */
  gint64 turn_us;        /* of two voters: when the first turn of this node began */
  gint64 begun_us;
  gint64 deadline_us;    /* no answer came till then: it failed */
  gboolean was_silent;   /* at some time since the attempt began */
  char *device;          /* (nullable): that says that it cut the node off */
  gint64 believed_us;    /* until then it is waited for that the node falls silent */
  gboolean is_certain;   /* and it has: the node is off */
  gboolean is_reported;  /* the survivor of two nodes has recorded node-fenced */
  gboolean is_outlived;  /* the node was started anew since the attempt began */
  gboolean may_withdraw; /* this node runs the agents, and only because the node was lost */
} Run;

static void
run_free (gpointer data)
{
  Run *run = data;

  g_free (run->id);
  g_free (run->order);
  g_free (run->executor);
  g_free (run->device);
  g_free (run);
}

CsFencing *
cs_fencing_new (void)
{
  CsFencing *self = g_new0 (CsFencing, 1);

  self->attempts = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, run_free);
  self->results = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->timing = cs_fence_timing_new ();
  cs_fencing_init_checks (self);
  return self;
}

void
cs_fencing_free (CsFencing *self)
{
  cs_fencing_clear_checks (self);
  cs_fence_timing_free (self->timing);
  g_hash_table_unref (self->results);
  g_hash_table_unref (self->attempts);
  g_free (self);
}

/* Whether devices are at work on the node, or say that they cut it off, so that it must not be let in meanwhile. */
gboolean
cs_fencing_is_under_way (CsEngine   *self,
                         const char *node)
{
  g_autofree char *prefix = g_strconcat (node, "-", NULL);
  GHashTableIter iter;
  Run *run;

  g_hash_table_iter_init (&iter, self->fencing->attempts);
  while (g_hash_table_iter_next (&iter, NULL, (gpointer *) &run))
    if (g_str_has_prefix (run->id, prefix) && (run->order != NULL || run->device != NULL))
      return TRUE;
  return FALSE;
}

/* The device that cut off the node of that intent, when that is certain. */
const char *
cs_fencing_get_device (CsEngine   *self,
                       const char *id)
{
  Run *run = g_hash_table_lookup (self->fencing->attempts, id);

  return run != NULL && run->is_certain ? run->device : NULL;
}

static gboolean
awaits_agent (CsEngine *self,
              Run      *run)
{
  CsMember *executor = run->order != NULL ? cs_membership_find (self->presence->membership, run->executor) : NULL;

  return executor != NULL && executor->incarnation <= run->incarnation && self->now.steady_us < run->deadline_us;
}

/* Its machine was started anew: what it owned is known to have stopped. */
static gboolean
is_anew (CsEngine *self, CsNode *node)
{
  CsMember *member = cs_membership_find (self->presence->membership, node->id);
  const char *boot_id = cs_properties_get_string (&node->properties, CS_NODE_BOOT_ID);

  return member != NULL && member->boot_id != NULL && *boot_id != '\0' && !g_str_equal (member->boot_id, boot_id);
}

/* It has been off since the attempt began: nothing was heard of its machine for a while, or that was started anew. */
static gboolean
is_silent (CsEngine        *self,
           Run             *run,
           CsNode          *node,
           CsFencingIntent *intent)
{
  if (cs_fencing_target_responds (self, node, intent))
    return FALSE;
  run->was_silent |= !cs_membership_has_machine (self->presence->membership, node->id) || is_anew (self, node);
  return run->was_silent;
}

static void
record (CsEngine   *self,
        CsNode     *node,
        const char *severity,
        const char *kind,
        const char *device,
        const char *message)
{
  GVariantDict inputs;

  g_variant_dict_init (&inputs, NULL);
  g_variant_dict_insert (&inputs, "device", "s", device != NULL ? device : "");
  cs_engine_record (self, cs_event_new (self->now.wall_us, severity, kind, node->path, cs_node_get_name (node), "Fencing", g_variant_dict_end (&inputs), message));
}

/* If the node has booted faster than its device acted, the time that it needs to do so again; else 0. An earlier attempt would hit it after it has joined. */
static gint64
get_boot_us (CsEngine   *self,
             const char *node)
{
  g_autofree char *prefix = g_strconcat (node, "-", NULL);
  GHashTableIter iter;
  gint64 boot_us = 0;
  Run *run;

  g_hash_table_iter_init (&iter, self->fencing->attempts);
  while (g_hash_table_iter_next (&iter, NULL, (gpointer *) &run))
    if (g_str_has_prefix (run->id, prefix) && run->is_outlived && run->begun_us != 0 && (run->order != NULL || run->device != NULL))
      boot_us = MAX (boot_us, self->now.steady_us - run->begun_us + RETRY_FIRST_US);
  return MIN (boot_us, RETRY_MOST_US);
}

static void
fail (CsEngine   *self,
      Run        *run,
      CsNode     *node,
      const char *severity,
      const char *kind,
      const char *why)
{
  gint64 at_us = self->now.steady_us + MIN (MAX (get_boot_us (self, node->id), RETRY_FIRST_US << MIN (run->tries, 10)), RETRY_MOST_US);
  gint64 wait_us = (cs_pair_get_lost (self) == node ? cs_fence_turns_align (self, run->turn_us, at_us) : at_us) - self->now.steady_us;
  g_autofree char *message = !cs_fencing_may_try (self, node, run->id, run->tries + 1)
    ? g_strdup_printf (_("Fencing of node “%s” failed: %s"), cs_node_get_name (node), why)
    : g_strdup_printf (_("Fencing of node “%s” failed: %s. Retrying in %s"), cs_node_get_name (node), why, CS_DURATION (wait_us / G_USEC_PER_SEC * 1000));

  g_clear_pointer (&run->order, g_free);
  g_clear_pointer (&run->device, g_free);
  run->tries++;
  run->next_us = self->now.steady_us + wait_us;
  self->due->coordinator = TRUE; /* if the node is there it may come in now */
  record (self, node, severity, kind, run->device, message);
  if (cs_pair_get_lost (self) == node)
    cs_survivor_failed (self, run->tries, why);
  else
    cs_fencing_record_failure (self, run->id, run->tries, why);
}

static void
begin (CsEngine *self,
       Run      *run,
       CsNode   *node,
       gboolean  is_requested)
{
  const char *executor = cs_fencing_choose_executor (self, node->id, run->tries);
  CsNode *runs_there = executor != NULL ? cs_model_get_node (self->model, executor) : NULL;
  g_autoptr(GVariant) levels = runs_there != NULL ? cs_survivor_use_levels (self, node) : NULL;
  g_autofree char *message = NULL;
  guint limit_ms;

  if (runs_there == NULL)
    {
      fail (self, run, node, CS_EVENT_ERROR, "fencing-failed", _("no other node is available to run the fence agent"));
      return;
    }
  run->order = g_strdup_printf ("%s/%s-%" G_GUINT64_FORMAT, run->id, cs_model_get_local_node_id (self->model), ++self->fencing->last_order);
  g_free (run->executor);
  run->executor = g_strdup (executor);
  run->incarnation = cs_membership_find (self->presence->membership, executor)->incarnation;
  run->was_silent = run->is_outlived = run->is_reported = FALSE;
  limit_ms = cs_fencing_give_order (self, run->order, "fence", executor, node, levels);
  run->may_withdraw = !is_requested && runs_there->is_local;
  cs_fence_timing_begin (self, run->order, cs_node_is_admitted (node));
  run->begun_us = self->now.steady_us;
  run->deadline_us = self->now.steady_us + (gint64) limit_ms * 1000;
  message = g_strdup_printf (_("Fencing node “%s” from node “%s”"), cs_node_get_name (node), cs_node_get_name (runs_there));
  record (self, node, CS_EVENT_WARNING, "fencing-started", NULL, message);
}

/* The other one of two voters is off: this one may go on alone, and says in the log then what it knows. */
static void
confirm_alone (CsEngine *self,
               Run      *run,
               CsNode   *node)
{
  if (run->is_outlived)
    {
      fail (self, run, node, CS_EVENT_ERROR, "fencing-failed", _("the node restarted before fencing was confirmed"));
      return;
    }
  g_hash_table_replace (self->fencing->results, g_strdup (run->id), g_strdup (run->device));
  run->is_reported = run->is_reported || cs_fencing_report_if_idle (self, node, run->device);
  cs_survivor_go_on (self, run->device);
}

/* The devices say that it is done. */
static void
confirm (CsEngine        *self,
         Run             *run,
         CsNode          *node,
         CsFencingIntent *intent)
{
  gboolean was_certain = run->is_certain;

  run->is_certain = FALSE;
  if (!is_silent (self, run, node, intent))
    {
      if (self->now.steady_us < run->believed_us)
        return;
      cs_fencing_note_attempt (self, node, CS_FENCE_VERDICT_FALSE_SUCCESS, run->device, _("it reported a running node as powered off"));
      fail (self, run, node, CS_EVENT_CRITICAL, "fencing-suspicious",
            _("its fence devices report it as powered off, but it still responds. Check that they control the right machine"));
      return;
    }
  if (!was_certain)
    cs_fencing_note_attempt (self, node, CS_FENCE_VERDICT_SUCCESS, run->device, "");
  if (cs_pair_get_lost (self) == node)
    {
      confirm_alone (self, run, node);
      return;
    }
  if (!was_certain && *intent->author != '\0')
    cs_fencing_record_success (self, node, run->is_reported ? NULL : run->device);
  run->is_certain = TRUE;
  self->due->coordinator |= !was_certain; /* it is said with where its groups go */
}

/* @lost: (nullable): the other one of two voters */
static Run *
find_run (CsEngine        *self,
          CsFencingIntent *intent,
          CsNode          *lost)
{
  Run *run = g_hash_table_lookup (self->fencing->attempts, intent->id);
  const char *device;

  if (run != NULL)
    return run;
  run = g_new0 (Run, 1);
  run->id = g_strdup (intent->id);
  run->tries = intent->tries;
  /* A node that has rebooted since an operator asked gets time to be admitted, which ends the intent. */
  run->next_us = self->now.steady_us + (*intent->author != '\0' && is_anew (self, cs_model_get_node (self->model, intent->node)) ? RETRY_FIRST_US : 0);
  if (lost != NULL)
    run->next_us += (gint64) cs_survivor_get_delay_ms (self, lost) * 1000 + get_boot_us (self, lost->id);
  else if (*intent->author == '\0')
    run->next_us += (gint64) cs_properties_get_uint (cs_model_get_cluster (self->model), CS_CLUSTER_FENCE_DELAY) * 1000 + (self->presence->membership->was_wedged ? RESTART_US : 0);
  run->turn_us = run->next_us;
  if (*intent->author == '\0')
    run->next_us = MAX (run->next_us, MAX (cs_fencing_get_return (self, intent->node), cs_presence_get_awaited (self, intent->node)));
  device = lost == NULL ? g_hash_table_lookup (self->fencing->results, intent->id) : NULL; /* another node led when that was done */
  if (device != NULL)
    {
      run->device = g_strdup (device);
      run->believed_us = self->now.steady_us + SILENCE_US;
    }
  g_hash_table_insert (self->fencing->attempts, run->id, run);
  return run;
}

static void
look_at (CsEngine        *self,
         CsFencingIntent *intent,
         CsNode          *node)
{
  Run *run = find_run (self, intent, cs_pair_get_lost (self));
  gint64 at_us;

  if (self->survivor->levels != NULL && self->now.steady_us > run->turn_us) /* a correction ends the back-off */
    run->next_us = MIN (run->next_us, cs_fence_turns_align (self, run->turn_us, self->now.steady_us));
  if (run->order != NULL)
    {
      is_silent (self, run, node, intent);
      if (!awaits_agent (self, run))
        fail (self, run, node, CS_EVENT_ERROR, "fencing-failed", _("the node that runs the fence agent did not respond"));
    }
  else if (run->device != NULL)
    confirm (self, run, node, intent);
  else if (self->now.steady_us >= run->next_us && cs_fencing_may_try (self, node, run->id, run->tries)
           && (*intent->author != '\0' || (!cs_fencing_target_responds (self, node, intent) && !is_anew (self, node))))
    begin (self, run, node, *intent->author != '\0');
  at_us = run->order != NULL ? run->deadline_us : run->device != NULL ? MIN (run->believed_us, self->now.steady_us + G_USEC_PER_SEC) : run->next_us;
  if (at_us > self->now.steady_us)
    cs_timers_set (self->timers, CS_TIMER_FENCING, intent->id, at_us);
}

/* An agent may power a node off after its intent has ended, so the node stays out until then. In a pair, the attempt also delays the next one. */
static gboolean
is_remembered (CsEngine *self,
               Run      *run)
{
  gint64 until_us = run->order != NULL ? run->deadline_us : run->device != NULL ? run->believed_us : 0;

  if (self->now.steady_us >= until_us || !(cs_membership_is_pair (self->presence->membership) || awaits_agent (self, run)))
    return FALSE;
  cs_timers_set (self->timers, CS_TIMER_FENCING, run->id, until_us);
  return TRUE;
}

static void
forget_ended (CsEngine  *self,
              GPtrArray *intents)
{
  GHashTableIter iter;
  Run *run;

  g_hash_table_iter_init (&iter, self->fencing->attempts);
  while (g_hash_table_iter_next (&iter, NULL, (gpointer *) &run))
    {
      gboolean is_wanted = FALSE;

      for (guint i = 0; i < intents->len && !is_wanted; i++)
        is_wanted = g_str_equal (((CsFencingIntent *) intents->pdata[i])->id, run->id);
      if (is_wanted || is_remembered (self, run))
        continue;
      self->due->coordinator |= run->order != NULL || run->device != NULL; /* its node was kept out, and may come in now */
      g_hash_table_iter_remove (&iter);
    }
}

/* One of two voters does it on its own account: nothing can be put into the log before. */
static void
look_alone (CsEngine  *self,
            CsNode    *lost,
            GPtrArray *intents)
{
  if (!self->shutdown->is_begun && (cs_fencing_has_levels (self, lost) || self->survivor->levels != NULL) && cs_pair_may_fence (self, lost))
    look_at (self, intents->pdata[intents->len - 1], lost);
}

/* A node that has returned needs no further device. If it has restarted, it is not the service that was being fenced. */
void
cs_fencing_seen (CsEngine       *self,
                 const CsMember *member)
{
  g_autofree char *prefix = g_strconcat (member->node, "-", NULL);
  GHashTableIter iter;
  Run *run;

  g_hash_table_iter_init (&iter, self->fencing->attempts);
  while (g_hash_table_iter_next (&iter, NULL, (gpointer *) &run))
    if (g_str_has_prefix (run->id, prefix))
      {
        run->is_outlived |= g_ascii_strtoull (run->id + strlen (prefix), NULL, 10) != member->incarnation;
        if (run->order != NULL && run->may_withdraw)
          cs_fencing_withdraw_order (self, run->order);
        run->may_withdraw = FALSE;
      }
}

/* What the node that leads does about intents. */
void
cs_fencing_look (CsEngine *self)
{
  g_autoptr(GPtrArray) intents = cs_fencing_list_intents (self);
  CsNode *lost = cs_pair_get_lost (self);

  if (lost != NULL)
    g_ptr_array_add (intents, cs_fencing_intent_new (lost, self->survivor->tries));
  /* Contact is lost for a moment whenever a node dies: what is under way goes on meanwhile. */
  forget_ended (self, intents);
  cs_fence_timing_look (self);
  if (!self->is_started || !cs_shutdown_still_decides (self))
    return;
  if (lost != NULL)
    {
      look_alone (self, lost, intents);
      return;
    }
  if (!cs_presence_leads (self) || !self->presence->membership->has_quorum)
    return;
  cs_fencing_monitor (self);
  for (guint i = 0; i < intents->len; i++)
    {
      CsFencingIntent *intent = intents->pdata[i];
      CsNode *node = cs_model_get_node (self->model, intent->node);

      if (node != NULL && !cs_ownership_is_stopped (node) && cs_properties_get_uint64 (&node->properties, CS_NODE_INCARNATION) == intent->incarnation)
        look_at (self, intent, node);
    }
}

/* See cs_engine_fence_result(). An order that was withdrawn before any device failed has no @message. */
void
cs_fencing_take_result (CsEngine          *self,
                        const char        *id,
                        gboolean           ok,
                        const char        *device,
                        const char *const *failed,
                        const char        *message)
{
  const char *slash = strchr (id, '/');
  g_autofree char *intent_id = slash != NULL ? g_strndup (id, slash - id) : NULL;
  Run *run = intent_id != NULL ? g_hash_table_lookup (self->fencing->attempts, intent_id) : NULL;
  g_autofree char *node_id = g_strndup (id, strcspn (id, "-"));
  CsNode *node = cs_model_get_node (self->model, node_id);

  if (intent_id == NULL || cs_fencing_tested (self, id, ok, *device != '\0', message))
    return;
  cs_fence_timing_end (self, id, ok && (failed == NULL || failed[0] == NULL) ? device : NULL);
  if (run == NULL || g_strcmp0 (run->order, id) != 0)
    {
      if (ok && (run == NULL || run->order == NULL) && cs_fencing_is_intended (self, intent_id))
        g_hash_table_replace (self->fencing->results, g_steal_pointer (&intent_id), g_strdup (device));
      return;
    }
  if (node == NULL)
    return;
  self->fencing->monitor_us = 0; /* what is known of devices is looked at anew */
  cs_fencing_note_failures (self, node, ok ? "" : device, failed, message);
  self->due->coordinator = TRUE;
  if (!ok && *message != '\0' && (cs_fencing_is_intended (self, intent_id) || cs_membership_is_pair (self->presence->membership)))
    {
      fail (self, run, node, CS_EVENT_ERROR, "fencing-failed", message);
      return;
    }
  if (ok && cs_ownership_is_stopped (node) && (!cs_membership_has_machine (self->presence->membership, node->id) || is_anew (self, node)))
    cs_fencing_record_success (self, node, device);
  g_clear_pointer (&run->order, g_free);
  run->device = ok ? g_strdup (device) : NULL;
  run->next_us = ok ? run->next_us : self->now.steady_us + RETRY_FIRST_US;
  run->believed_us = self->now.steady_us + SILENCE_US;
  run->is_certain = FALSE;
}

/* What devices have said about intents whose id begins so counts no longer. Of two nodes, see is_remembered(). */
void
cs_fencing_disbelieve (CsEngine   *self,
                       const char *prefix)
{
  gboolean is_pair = cs_membership_is_pair (self->presence->membership);
  GHashTableIter iter;
  const char *id;
  Run *run;

  g_hash_table_iter_init (&iter, self->fencing->results);
  while (g_hash_table_iter_next (&iter, (gpointer *) &id, NULL))
    if (g_str_has_prefix (id, prefix))
      g_hash_table_iter_remove (&iter);
  g_hash_table_iter_init (&iter, self->fencing->attempts);
  while (!is_pair && g_hash_table_iter_next (&iter, NULL, (gpointer *) &run))
    if (run->device != NULL && g_str_has_prefix (run->id, prefix))
      g_hash_table_iter_remove (&iter);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-commit.h"
#include "cs-decision.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-fencing-decide.h"
#include "cs-fencing-intent.h"
#include "cs-fencing-order.h"
#include "cs-fencing.h"
#include "cs-lease.h"
#include "cs-maintenance.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-presence.h"
#include "cs-run.h"
#include "cs-sbd-check.h"
#include "cs-self-fencing-wait.h"

/* Decides which nodes to fence, and records the outcome. */

#define FOLDER "/fencings/"

/* An operator's request to fence a healthy node expires after this many failures. It must not succeed days later, when
 * the device is repaired. */
#define MOST_TRIES_ON_REQUEST 5

static void
add_event (CsDecision *self, CsNode *node, const char *severity, const char *kind, const char *format)
{
  g_autofree char *message = g_strdup_printf (format, cs_node_get_name (node));

  cs_transaction_add_event (cs_decision_get_change (self),
                            cs_event_new (self->engine->now.wall_us, severity, kind, node->path,
                                          cs_node_get_name (node), "Fencing", NULL, message));
}

static gboolean
has_intent (GPtrArray *intents, const char *node)
{
  for (guint i = 0; i < intents->len; i++)
    if (g_str_equal (((CsFencingIntent *) intents->pdata[i])->node, node))
      return TRUE;
  return FALSE;
}

/* Whether the intent is obsolete: the node has stopped, returned or been evicted. */
static gboolean
is_over (CsDecision *self, CsNode *node, CsFencingIntent *intent, gboolean *is_cancelled)
{
  const char *membership =
    node != NULL ? cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP) : CS_MEMBERSHIP_DOWN;

  *is_cancelled = FALSE;
  if (node == NULL || cs_ownership_is_stopped (node) || g_hash_table_contains (self->stopped, node->id)
      || cs_properties_get_uint64 (&node->properties, CS_NODE_INCARNATION) != intent->incarnation)
    return TRUE;
  *is_cancelled = g_str_equal (membership, CS_MEMBERSHIP_UP) && *intent->author == '\0';
  return *is_cancelled || (intent->tries >= MOST_TRIES_ON_REQUEST && cs_node_is_admitted (node));
}

static void
end_intent (CsDecision *self, CsFencingIntent *intent, CsNode *node, gboolean is_cancelled)
{
  g_autofree char *key = g_strconcat (FOLDER, intent->id, NULL);

  cs_transaction_delete_tree (cs_decision_get_change (self), key);
  if (is_cancelled)
    add_event (self, node, CS_EVENT_NOTICE, "fencing-cancelled", _ ("Node “%s” rejoined before it was fenced"));
  else if (node != NULL && cs_node_is_admitted (node) && node->incarnation == intent->incarnation)
    add_event (self, node, CS_EVENT_WARNING, "fencing-cancelled", _ ("Node “%s” is up, so fencing was canceled"));
}

/* An operator cancels a fencing request. A running agent is not stopped, and a lost node is still fenced. */
void
cs_fencing_withdraw (CsEngine *self, const char *node_id)
{
  g_autoptr (CsFencingIntent) intent = cs_fencing_find_intent (self, node_id);
  CsNode *node = cs_model_get_node (self->model, node_id);
  CsDecision decision = { self };

  if (intent == NULL || node == NULL
      || !g_str_equal (cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP), CS_MEMBERSHIP_UP))
    return;
  end_intent (&decision, intent, node, FALSE);
  cs_ownership_require_node (self, decision.change, node);
  cs_engine_commit (self, decision.change, NULL);
}

static gboolean
has_cause_for_fencing (CsEngine *self)
{
  g_autoptr (GPtrArray) resources = cs_model_list_runnable (self->model, CS_OBJECT_RESOURCE);

  for (guint i = 0; i < resources->len; i++)
    {
      const CsResourceRun *run = cs_engine_resource_run (resources->pdata[i]);

      if (run->remains != CS_REMAINS_NONE || run->fence_step != CS_FENCE_STEP_NONE)
        return TRUE;
    }
  return FALSE;
}

/* Withdraws this node's request to be fenced for a failed stop, if the stop has succeeded after all. The first attempt
 * is left alone, because its agent is probably running. A refused withdrawal is repeated after the next attempt. */
void
cs_fencing_review_own_request (CsEngine *self)
{
  CsNode *here = cs_presence_get_local_node (self);
  g_autoptr (CsFencingIntent) intent = here != NULL ? cs_fencing_find_intent (self, here->id) : NULL;
  g_autofree char *key = NULL;
  CsDecision decision = { self };

  if (intent == NULL)
    self->fencing->withdrawn_tries = 0;
  if (intent == NULL || intent->tries == self->fencing->withdrawn_tries || intent->incarnation != here->incarnation
      || !cs_fencing_intent_is_for_stop (intent) || !cs_lease_is_connected (self) || has_cause_for_fencing (self))
    return;
  self->fencing->withdrawn_tries = intent->tries;
  key = g_strconcat (FOLDER, intent->id, "/Author", NULL);
  end_intent (&decision, intent, here, FALSE);
  cs_transaction_add_condition (decision.change, CS_CONDITION_EQUAL, key, g_variant_new_string (intent->author), 0);
  cs_ownership_require_node (self, decision.change, here);
  cs_engine_commit (self, decision.change, NULL);
}

/* Marks the nodes that a device has fenced as stopped. */
void
cs_fencing_decide_stopped (CsDecision *self)
{
  CsEngine *engine = self->engine;
  g_autoptr (GPtrArray) nodes = cs_model_list (engine->model, CS_OBJECT_NODE);

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      g_autofree char *id = cs_fencing_make_intent_id (node), *basis = NULL;
      const char *device = cs_fencing_get_device (engine, id);

      if (device == NULL || cs_ownership_is_stopped (node) || !cs_decision_is_lost (self, node)
          || g_hash_table_contains (self->admitted, node->id) || g_hash_table_contains (self->stopped, node->id))
        continue;
      basis = g_strconcat (CS_STOPPED_BY_FENCING, device, NULL);
      cs_decision_note_stopped (self, node, basis);
      cs_decision_set (self, CS_OBJECT_NODE, node->id, "LastFenced", g_variant_new_uint64 (engine->now.wall_us));
    }
}

/* Adds the intents that are needed, and removes obsolete ones. */
void
cs_fencing_decide (CsDecision *self)
{
  CsEngine *engine = self->engine;
  g_autoptr (GPtrArray) intents = cs_fencing_list_intents (engine),
                        nodes = cs_model_list (engine->model, CS_OBJECT_NODE);
  gboolean is_cancelled;

  for (guint i = 0; i < intents->len; i++)
    {
      CsFencingIntent *intent = intents->pdata[i];
      CsNode *node = cs_model_get_node (engine->model, intent->node);

      if (is_over (self, node, intent, &is_cancelled))
        end_intent (self, intent, node, is_cancelled);
    }
  /* No group fails over in maintenance mode, so fencing would only kill resources. */
  for (guint i = 0; i < nodes->len && !cs_cluster_is_maintained (cs_model_get_cluster (engine->model)); i++)
    {
      CsNode *node = nodes->pdata[i];

      if (!cs_decision_is_lost (self, node) || g_hash_table_contains (self->stopped, node->id)
          || has_intent (intents, node->id) || !cs_fencing_has_levels (engine, node)
          || g_hash_table_contains (self->admitted, node->id))
        continue;
      cs_decision_require_node (self, node);
      cs_fencing_intend (engine, cs_decision_get_change (self), node, "");
      add_event (
        self, node, CS_EVENT_WARNING, "fencing-wanted",
        cs_fencing_get_return (engine, node->id) == 0
          ? _ ("Node “%s” was lost while it owned groups and will be fenced")
          : _ (
              "Corosync was stopped on node “%s” while it owned groups. The node will be fenced unless it rejoins within "
              "a few seconds"));
    }
}

/* Describes the progress of fencing the node, for users. */
char *
cs_fencing_describe (CsEngine *self, CsNode *node)
{
  g_autoptr (CsFencingIntent) intent = cs_fencing_find_intent (self, node->id);

  g_autofree char *watchdog = cs_self_fencing_describe (self, node);
  g_autofree char *hazard = cs_fencing_describe_hazard (self, node);
  g_autofree char *id = cs_fencing_make_intent_id (node);

  if (hazard != NULL && watchdog == NULL)
    return g_steal_pointer (&hazard);
  if (!cs_fencing_has_levels (self, node))
    return watchdog != NULL ? g_steal_pointer (&watchdog) : g_strdup (_ ("it has no fence device"));
  if (cs_fencing_is_held (self, node, id))
    return watchdog != NULL
             ? g_steal_pointer (&watchdog)
             : g_strdup (_ ("it is not fenced, because it went down in place of another node during a fence "
                            "drill. Power it on, and correct the plugs"));
  if (intent == NULL && cs_cluster_is_maintained (cs_model_get_cluster (self->model)))
    return g_strdup (_ ("fencing starts when maintenance mode ends"));
  if (intent == NULL)
    return g_strdup (_ ("fencing is about to start"));
  if (intent->tries == 0 && *intent->author == '\0' && cs_fencing_get_return (self, node->id) != 0)
    return g_strdup (_ ("Corosync was stopped there, and fencing starts unless it rejoins within a few seconds"));
  if (*intent->author == '\0' && cs_presence_get_awaited (self, node->id) > self->now.steady_us)
    return g_strdup (_ ("the cluster is starting, and fencing starts unless the node boots within 30 seconds"));
  if (intent->tries == 0)
    return g_strdup (_ ("fencing is in progress"));
  return g_strdup_printf (_ ("fencing attempt %u failed: %s"), intent->tries, intent->message);
}

/* A device may wrongly report a node as off, and the same service may be lost again under the same id. So a device's
 * result is discarded with its intent, after a failed attempt, and when the node is admitted. */
static void
outdate_results (CsEngine *self, const char *key)
{
  gboolean is_intent = g_str_has_prefix (key, FOLDER);
  g_auto (GStrv) parts = NULL;
  g_autofree char *prefix = NULL;
  CsNode *node;

  if (!is_intent && !(g_str_has_prefix (key, "/nodes/") && g_str_has_suffix (key, "/Membership")))
    return;
  parts = g_strsplit (key, "/", 4);
  prefix = g_strconcat (parts[2], is_intent ? "" : "-", NULL);
  node = cs_model_get_node (self->model, parts[2]);
  if (is_intent ? g_str_has_suffix (key, "/Tries") || !cs_fencing_is_intended (self, parts[2])
                : node == NULL
                    || g_str_equal (cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP), CS_MEMBERSHIP_UP))
    {
      cs_fencing_disbelieve (self, prefix);
      self->due->coordinator = TRUE; /* its node's admission may have waited for it */
    }
}

/* An intent, a device or a node's fencing levels have changed. */
void
cs_fencing_applied (CsEngine *self, const char *key)
{
  static const char *const settings[] = { "/cluster/FencingPolicy", "/cluster/AllowWeakWatchdog",
                                          "/cluster/OnLeaseLost", NULL };
  gboolean is_device = g_str_has_prefix (key, "/fence-devices/"),
           is_level = g_str_has_prefix (key, "/nodes/") && g_str_has_suffix (key, "/FenceLevels");
  g_autoptr (GPtrArray) objects = NULL;

  outdate_results (self, key);
  cs_fence_timing_applied (self, key);
  if (g_str_has_prefix (key, FOLDER))
    cs_engine_mark_all (self); /* the reasons of the waiting groups change */
  if (is_level || (is_device && !g_str_has_suffix (key, "/LastTest")))
    {
      cs_fencing_monitor_soon (self);
      cs_sbd_check_soon (self);
    }
  if (!is_device && !is_level && !g_str_has_suffix (key, "/SelfFencing") && !g_str_has_suffix (key, "/Sbd")
      && !g_strv_contains (settings, key))
    return;
  self->due->coordinator = self->due->promise = TRUE;
  cs_model_touch (self->model, CS_OBJECT_CLUSTER, "");
  objects = cs_model_list (self->model, is_device ? CS_OBJECT_NODE : CS_OBJECT_FENCE_DEVICE);
  for (guint i = 0; i < objects->len; i++)
    cs_model_touch (self->model, is_device ? CS_OBJECT_NODE : CS_OBJECT_FENCE_DEVICE, *(char **) objects->pdata[i]);
}

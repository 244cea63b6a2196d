/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cs-admission.h"
#include "cs-decision.h"
#include "cs-doubt.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-fencing-intent.h"
#include "cs-fencing-order.h"
#include "cs-fencing.h"
#include "cs-newcomer.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-presence.h"
#include "cs-runtime.h"
#include "cs-safety.h"
#include "cs-shutdown-state.h"
#include "cs-unfenced.h"

/*
 * Who is a member, as all agree: a node whose service came up is admitted with its incarnation; one that vanished is down when it owned
 * nothing, else lost until it is known that what it ran has stopped.
 */

static const char *
text_of (CsNode *node,
         guint   property)
{
  return cs_properties_get_string (&node->properties, property);
}

/* A service that left in order, or was counted as stopped, is not admitted as if it had not been: only its successor is. */
static gboolean
may_enter (CsNode         *node,
           const CsMember *member)
{
  guint64 known = cs_properties_get_uint64 (&node->properties, CS_NODE_INCARNATION);
  const char *membership = text_of (node, CS_NODE_MEMBERSHIP);
  gboolean has_vanished = cs_properties_get_uint64 (&node->properties, CS_NODE_LOST_AT) != 0;

  if (!member->is_synced || member->incarnation == 0 || cs_node_is_admitted (node))
    return FALSE;
  if (member->incarnation == known)
    return g_str_equal (membership, CS_MEMBERSHIP_LOST) || (g_str_equal (membership, CS_MEMBERSHIP_DOWN) && has_vanished);
  return member->incarnation > known;
}

static void
add_event (CsDecision *self,
           CsNode     *node,
           const char *severity,
           const char *kind,
           const char *format)
{
  g_autofree char *message = g_strdup_printf (format, cs_node_get_name (node));
  GVariantDict inputs;

  g_variant_dict_init (&inputs, NULL);
  g_variant_dict_insert (&inputs, "before", "s", text_of (node, CS_NODE_MEMBERSHIP));
  g_variant_dict_insert (&inputs, "incarnation", "t", node->is_up ? node->incarnation : cs_properties_get_uint64 (&node->properties, CS_NODE_INCARNATION));
  cs_transaction_add_event (cs_decision_get_change (self), cs_event_new (self->engine->now.wall_us, severity, kind, node->path, cs_node_get_name (node), "Membership",
                                                                         g_variant_dict_end (&inputs), message));
}

static gboolean
has_rebooted (CsNode         *node,
              const CsMember *member)
{
  const char *boot_id = text_of (node, CS_NODE_BOOT_ID);

  return *boot_id != '\0' && g_strcmp0 (boot_id, member->boot_id) != 0;
}

static void
admit (CsDecision     *self,
       CsNode         *node,
       const CsMember *member)
{
  CsTransaction *change = cs_decision_get_change (self);
  g_autofree char *missed = g_strconcat (CS_KEY_MISSED_FOLDER, node->id, NULL);

  cs_decision_require_node (self, node);
  if (cs_tree_lookup (cs_model_get_tree (self->engine->model), missed, NULL) != NULL)
    cs_transaction_delete (change, missed);
  g_hash_table_add (self->admitted, node->id);
  if (has_rebooted (node, member))
    g_hash_table_add (self->rebooted, node->id);
  if (*text_of (node, CS_NODE_MEMBERSHIP) == '\0' && !node->is_local && self->engine->doubts->last_round != 0) /* earlier rounds do not concern a new node */
    cs_decision_set (self, CS_OBJECT_NODE, node->id, "Probed", g_variant_new (CS_DOUBT_RECORD_TYPE, cs_doubt_get_record (self->engine, node)->round, NULL));
  if (*text_of (node, CS_NODE_MEMBERSHIP) == '\0' && !node->is_local)
    cs_newcomer_add (self->engine, change, node);
  cs_decision_set (self, CS_OBJECT_NODE, node->id, "Membership", g_variant_new_string (CS_MEMBERSHIP_UP));
  cs_decision_set (self, CS_OBJECT_NODE, node->id, "Incarnation", g_variant_new_uint64 (member->incarnation));
  cs_decision_set (self, CS_OBJECT_NODE, node->id, "BootId", g_variant_new_string (member->boot_id != NULL ? member->boot_id : ""));
  cs_ownership_drop (self->engine, change, CS_OBJECT_NODE, node->id, "LostAt");
  cs_ownership_drop (self->engine, change, CS_OBJECT_NODE, node->id, "StoppedBy");
  if (!cs_presence_goes_on (node, member, FALSE)) /* a service that is started anew is no node that comes back */
    cs_ownership_drop (self->engine, change, CS_OBJECT_NODE, node->id, "Failback");
  add_event (self, node, CS_EVENT_NOTICE, "node-up",
             g_hash_table_contains (self->rebooted, node->id) ? _("Node “%s” is up after a reboot, so its previous "
                                                                  "resources are known to have stopped") : _("Node “%s” is up"));
}

/* The device that is said to have cut the node off, when its machine is there and was not started anew; else %NULL. */
static const char *
find_liar (CsNode         *node,
           const CsMember *member)
{
  const char *basis = text_of (node, CS_NODE_STOPPED_BY), *boot_id = text_of (node, CS_NODE_BOOT_ID);

  return g_str_has_prefix (basis, CS_STOPPED_BY_FENCING) && *boot_id != '\0' && g_strcmp0 (boot_id, member->boot_id) == 0 ? basis + strlen (CS_STOPPED_BY_FENCING) : NULL;
}

/* Of a node that nobody hears a device must be believed. This is the first that is known otherwise, and the node may end itself in a moment. Source: protocol.md D.4. */
static void
tell_of_liar (CsDecision *self,
              CsNode     *node,
              const char *device)
{
  g_autofree char *basis = g_strconcat ("doubted ", text_of (node, CS_NODE_STOPPED_BY), NULL);
  g_autofree char *message = g_strdup_printf (_("Fence device “%s” reported node “%s” as powered off, but the node kept "
                                                "running. Its groups may have run on two nodes (split brain). Check "
                                                "their data, and check that the device controls the right machine"), device, cs_node_get_name (node));

  cs_decision_require_node (self, node);
  cs_ownership_drop (self->engine, cs_decision_get_change (self), CS_OBJECT_NODE, node->id, "LastFenced");
  if (!g_hash_table_contains (self->admitted, node->id))
    cs_decision_set (self, CS_OBJECT_NODE, node->id, "StoppedBy", g_variant_new_string (basis));
  cs_transaction_add_event (cs_decision_get_change (self), cs_event_new (self->engine->now.wall_us, CS_EVENT_CRITICAL, "fencing-suspicious", node->path, cs_node_get_name (node), "Fencing",
                                                                         g_variant_new_parsed ("{'device': <%s>}", device), message));
}

static void
report_loss (CsDecision *self,
             CsNode     *node)
{
  guint n_others, n_safe = cs_safety_count_owned (self->engine->model, node->id, &n_others);

  if (n_safe == 0 || cs_safety_has_left_running (node))
    add_event (self, node, CS_EVENT_CRITICAL, "node-lost", _("Node “%s” was lost and is unclean. Its groups are blocked until it is known to be down"));
  else if (n_others > 0)
    add_event (self, node, CS_EVENT_CRITICAL, "node-lost", _("Node “%s” was lost and is unclean. Its groups that need fencing are blocked until it is known to be down"));
  else
    add_event (self, node, CS_EVENT_CRITICAL, "node-lost", _("Node “%s” was lost. Its groups can fail over without fencing"));
}

/* Returns the device that has powered @node off, or NULL. The survivor of two nodes fences without an intent. */
static const char *
find_fencing_device (CsEngine *self,
                     CsNode   *node)
{
  g_autofree char *id = cs_fencing_make_intent_id (node);
  const char *device = cs_fencing_get_device (self, id);

  return device != NULL || cs_membership_has_machine (self->presence->membership, node->id) ? device : g_hash_table_lookup (self->fencing->results, id);
}

static void
miss (CsDecision *self,
      CsNode     *node,
      gboolean    owns)
{
  gboolean has_left_ring = cs_membership_has_left_ring (self->engine->presence->membership, node->id);
  const char *device = owns ? NULL : find_fencing_device (self->engine, node);
  g_autofree char *basis = device != NULL ? g_strconcat (CS_STOPPED_BY_FENCING, device, NULL) : NULL;

  cs_decision_require_node (self, node);
  if (basis != NULL)
    cs_ownership_set_fenced (cs_decision_get_change (self), node, basis);
  else
    cs_decision_set (self, CS_OBJECT_NODE, node->id, "Membership", g_variant_new_string (owns ? CS_MEMBERSHIP_LOST : CS_MEMBERSHIP_DOWN));
  cs_decision_set (self, CS_OBJECT_NODE, node->id, "LostAt", g_variant_new_uint64 (self->engine->now.wall_us));
  if (owns)
    g_hash_table_add (self->lost, node->id);
  else
    cs_ownership_require_idle (self->engine, cs_decision_get_change (self), node);
  if (owns && has_left_ring)
    {
      g_hash_table_add (self->engine->presence->expected, g_strdup (node->id));
      add_event (self, node, CS_EVENT_WARNING, "node-away", _("Corosync was stopped cleanly on node “%s”, probably for a "
                                                              "restart. Its groups keep running, and the node is expected "
                                                              "to rejoin"));
    }
  else if (owns)
    report_loss (self, node);
  else
    add_event (self, node, CS_EVENT_WARNING, "node-down", _("Node “%s” is down. It owned no groups"));
}

/* A clean stop of Corosync is only inferred from timing. A node that does not rejoin must raise the same alert as any lost node. */
static void
report_if_overdue (CsDecision *self,
                   CsNode     *node)
{
  CsEngine *engine = self->engine;
  gint64 until_us = cs_fencing_get_return (engine, node->id);

  if (until_us == 0 || !g_hash_table_contains (engine->presence->expected, node->id) || !cs_decision_is_lost (self, node))
    return;
  if (until_us > engine->now.steady_us)
    {
      cs_due_coordinate_at (engine, until_us);
      return;
    }
  g_hash_table_remove (engine->presence->expected, node->id);
  report_loss (self, node);
}

/* Nothing is decided about a node that may still be booting, as the whole cluster is. */
static gboolean
is_awaited (CsEngine *self,
            CsNode   *node)
{
  gint64 until_us = cs_presence_get_awaited (self, node->id);

  if (until_us <= self->now.steady_us)
    return FALSE;
  cs_due_coordinate_at (self, until_us);
  return TRUE;
}

/* A node is kept out while its fence device is at work. One of two voters takes the quorum with it when the device acts, so its groups must leave before.
 * A fenced node that is back before anybody has missed it never counts as lost, so only its reboot ends the fencing. */
static void
let_in (CsDecision     *self,
        CsNode         *node,
        const CsMember *member)
{
  gboolean was_fenced_unnoticed = !cs_decision_is_lost (self, node) && find_fencing_device (self->engine, node) != NULL;

  if (!cs_fencing_is_under_way (self->engine, node->id))
    admit (self, node, member);
  else if ((was_fenced_unnoticed || cs_membership_is_pair (self->engine->presence->membership)) && has_rebooted (node, member) && !cs_ownership_is_stopped (node))
    cs_decision_note_stopped (self, node, "reboot");
}

/* After maintenance mode, even a node that owned nothing may be running something. Fencing settles that. */
static void
settle_doubt (CsDecision *self,
              CsNode     *node,
              gboolean    owns)
{
  CsEngine *engine = self->engine;
  gboolean has_vanished = cs_ownership_is_stopped (node) && cs_properties_get_uint64 (&node->properties, CS_NODE_LOST_AT) != 0;

  if (cs_doubt_is_node_off (engine, node))
    {
      cs_decision_require_node (self, node);
      cs_decision_set (self, CS_OBJECT_NODE, node->id, "Probed", g_variant_new (CS_DOUBT_RECORD_TYPE, engine->doubts->last_round, NULL));
    }
  else if (has_vanished && !owns && !cs_membership_has_machine (engine->presence->membership, node->id)
           && cs_fencing_has_levels (engine, node) && cs_doubt_is_node_awaited (engine, node) && !is_awaited (engine, node))
    {
      cs_decision_require_node (self, node);
      cs_decision_set (self, CS_OBJECT_NODE, node->id, "Membership", g_variant_new_string (CS_MEMBERSHIP_LOST));
      cs_ownership_drop (engine, self->change, CS_OBJECT_NODE, node->id, "StoppedBy");
      add_event (self, node, CS_EVENT_CRITICAL, "node-lost", _("Node “%s” is unclean, because resources may have been started there in maintenance mode"));
    }
}

void
cs_admission_decide (CsDecision *self)
{
  CsEngine *engine = self->engine;
  g_autoptr(GPtrArray) nodes = cs_model_list (engine->model, CS_OBJECT_NODE);
  g_autoptr(GHashTable) owners = cs_ownership_collect_hosts (engine);

  self->is_cold = cs_ownership_is_cold_start (engine);
  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      CsMember *member = cs_membership_find (engine->presence->membership, node->id);
      const char *liar = member != NULL ? find_liar (node, member) : NULL;

      if (member != NULL && may_enter (node, member))
        let_in (self, node, member);
      else if (member == NULL && g_str_equal (text_of (node, CS_NODE_MEMBERSHIP), CS_MEMBERSHIP_UP) && !cs_presence_is_away (engine, node->id) &&
               !is_awaited (engine, node) && !(g_hash_table_contains (owners, node->id) && cs_shutdown_is_unattended (engine, node)))
        miss (self, node, g_hash_table_contains (owners, node->id));
      else if (member == NULL && cs_doubt_is_recorded (engine, node))
        settle_doubt (self, node, g_hash_table_contains (owners, node->id));
      report_if_overdue (self, node);
      if (liar != NULL)
        tell_of_liar (self, node, liar);
    }
  self->is_cold &= g_hash_table_size (self->admitted) > 0;
  /* Nobody was there to see whether a machine without its service has lost power, too. Without fencing nothing would make sure. */
  if (g_str_equal (cs_properties_get_string (cs_model_get_cluster (engine->model), CS_CLUSTER_FENCING_POLICY), "none"))
    return;
  for (guint i = 0; i < nodes->len && self->is_cold && g_hash_table_size (self->rebooted) > 0; i++)
    cs_ownership_drop (engine, self->change, CS_OBJECT_NODE, ((CsNode *) nodes->pdata[i])->id, "Ended");
}

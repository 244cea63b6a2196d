/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include <glib/gi18n-lib.h>

#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-fencing-intent.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-pair.h"
#include "cs-presence.h"
#include "cs-record.h"
#include "cs-sequence.h"

/*
 * That a node is to be cut off stands in the tree before anything is done about it: so the majority has agreed, and whoever leads next goes
 * on. It is taken out again when the node is known to have stopped, or came back before.
 */

#define FOLDER "/fencings/"

/*
 * How long a cleanly stopped Corosync may take to return before its node is fenced. A restart takes two or three seconds, or more on a busy
 * machine. With two voters, the remaining node needs the rest of its lease (at least ten seconds long) for the fence device. If both nodes are
 * alive, it must also finish before the other may begin: see cs_survivor_get_delay_ms().
 */
#define RETURN_US (10 * G_USEC_PER_SEC)
#define RETURN_TO_ONE_US (4500 * G_TIME_SPAN_MILLISECOND)

char *
cs_fencing_make_intent_id (CsNode *node)
{
  return g_strdup_printf ("%s-%" G_GUINT64_FORMAT, node->id, cs_properties_get_uint64 (&node->properties, CS_NODE_INCARNATION));
}

/* (transfer full): one that stands in no tree, since nothing can be put there before it is done. */
CsFencingIntent *
cs_fencing_intent_new (CsNode *node,
                       guint   tries)
{
  CsFencingIntent *self = g_new0 (CsFencingIntent, 1);

  self->id = cs_fencing_make_intent_id (node);
  self->node = g_strdup (node->id);
  self->author = g_strdup ("");
  self->message = g_strdup ("");
  self->incarnation = cs_properties_get_uint64 (&node->properties, CS_NODE_INCARNATION);
  self->tries = tries;
  return self;
}

void
cs_fencing_intent_free (CsFencingIntent *self)
{
  g_free (self->id);
  g_free (self->node);
  g_free (self->author);
  g_free (self->message);
  g_free (self);
}

/* Whether its only cause is a failed stop. The node withdraws it if the stop succeeds after all. */
gboolean
cs_fencing_intent_is_for_stop (const CsFencingIntent *self)
{
  return g_str_equal (self->author, "OnStopFailure");
}

static gboolean
collect (const char *key,
         GVariant   *value,
         guint64     revision,
         gpointer    user_data)
{
  g_auto(GStrv) parts = g_strsplit (key, "/", 4);

  if (g_strv_length (parts) == 4 && g_str_equal (parts[3], "Node"))
    g_ptr_array_add (user_data, g_strdup (parts[2]));
  return TRUE;
}

static GVariant *
look_up (CsEngine   *self,
         const char *id,
         const char *property,
         const char *type)
{
  g_autofree char *key = g_strconcat (FOLDER, id, "/", property, NULL);
  GVariant *value = cs_tree_lookup (cs_model_get_tree (self->model), key, NULL);

  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE (type)) ? value : NULL;
}

gboolean
cs_fencing_is_intended (CsEngine   *self,
                        const char *id)
{
  return look_up (self, id, "Node", "s") != NULL;
}

static char *
text_of (CsEngine   *self,
         const char *id,
         const char *property)
{
  GVariant *value = look_up (self, id, property, "s");

  return value != NULL ? g_variant_dup_string (value, NULL) : g_strdup ("");
}

static CsFencingIntent *
read_intent (CsEngine   *self,
             const char *id)
{
  CsFencingIntent *intent = g_new0 (CsFencingIntent, 1);
  GVariant *incarnation = look_up (self, id, "Incarnation", "t"), *tries = look_up (self, id, "Tries", "u");

  intent->id = g_strdup (id);
  intent->node = text_of (self, id, "Node");
  intent->author = text_of (self, id, "Author");
  intent->message = text_of (self, id, "Message");
  intent->incarnation = incarnation != NULL ? g_variant_get_uint64 (incarnation) : 0;
  intent->tries = tries != NULL ? g_variant_get_uint32 (tries) : 0;
  return intent;
}

/* (transfer full) (element-type CsFencingIntent) */
GPtrArray *
cs_fencing_list_intents (CsEngine *self)
{
  g_autoptr(GPtrArray) ids = g_ptr_array_new_with_free_func (g_free);
  GPtrArray *intents = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_fencing_intent_free);

  cs_tree_visit (cs_model_get_tree (self->model), FOLDER, collect, ids);
  for (guint i = 0; i < ids->len; i++)
    g_ptr_array_add (intents, read_intent (self, ids->pdata[i]));
  return intents;
}

/* (transfer full) (nullable) */
CsFencingIntent *
cs_fencing_find_intent (CsEngine   *self,
                        const char *node)
{
  g_autoptr(GPtrArray) intents = cs_fencing_list_intents (self);

  for (guint i = 0; i < intents->len; i++)
    if (g_str_equal (((CsFencingIntent *) intents->pdata[i])->node, node))
      return g_ptr_array_steal_index (intents, i);
  return NULL;
}

static void
set (CsTransaction *change,
     const char    *id,
     const char    *property,
     GVariant      *value)
{
  g_autofree char *key = g_strconcat (FOLDER, id, "/", property, NULL);

  cs_transaction_set (change, key, value);
}

/* The node is to be cut off, with the service that it has now. @author: empty: the cluster itself wants it. */
void
cs_fencing_intend (CsEngine      *self,
                   CsTransaction *change,
                   CsNode        *node,
                   const char    *author)
{
  guint64 incarnation = cs_properties_get_uint64 (&node->properties, CS_NODE_INCARNATION);
  g_autofree char *id = cs_fencing_make_intent_id (node);

  set (change, id, "Node", g_variant_new_string (node->id));
  set (change, id, "Incarnation", g_variant_new_uint64 (incarnation));
  set (change, id, "Author", g_variant_new_string (author));
  set (change, id, "Time", g_variant_new_uint64 (self->now.wall_us));
}

/* Records a failed attempt in the intent with @id, so that every node can describe it. */
void
cs_fencing_record_failure (CsEngine *self, const char *id, guint tries, const char *message)
{
  g_autofree char *node_key = g_strconcat (FOLDER, id, "/Node", NULL);
  CsTransaction *change = cs_engine_new_change (self, NULL);

  cs_transaction_add_condition (change, CS_CONDITION_EXISTS, node_key, NULL, 0);
  set (change, id, "Tries", g_variant_new_uint32 (tries));
  set (change, id, "Message", g_variant_new_string (message));
  cs_engine_commit (self, change, NULL);
}

static gboolean
is_lost (const CsNode *node)
{
  return g_str_equal (cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP), CS_MEMBERSHIP_LOST);
}

/* As cs_fencing_intend(), but only this service makes an attempt, and only one. A miswired device must not hit the wrong machine twice. */
void
cs_fencing_intend_once (CsEngine *self, CsTransaction *change, CsNode *node, const char *author)
{
  g_autofree char *id = cs_fencing_make_intent_id (node);

  cs_fencing_intend (self, change, node, author);
  set (change, id, "OnlyBy", g_variant_new_take_string (cs_fencing_make_intent_id (cs_presence_get_local_node (self))));
}

void
cs_fencing_withdraw_once (CsEngine *self, CsTransaction *change, const CsNode *node)
{
  g_autoptr(CsFencingIntent) intent = cs_fencing_find_intent (self, node->id);
  g_autofree char *key = intent != NULL ? g_strconcat (FOLDER, intent->id, NULL) : NULL;

  if (intent == NULL || look_up (self, intent->id, "OnlyBy", "s") == NULL || is_lost (node))
    return;
  cs_ownership_require_same (self, change, CS_OBJECT_NODE, node->id, "Membership");
  cs_transaction_delete_tree (change, key);
}

/* Keeps the lost @node from being fenced, until an operator asks for it. */
void
cs_fencing_hold (CsEngine *self, CsTransaction *change, const CsNode *node)
{
  g_autoptr(CsFencingIntent) intent = cs_fencing_find_intent (self, node->id);
  g_autofree char *key = intent != NULL ? g_strconcat (FOLDER, intent->id, "/Node", NULL) : NULL;

  if (intent == NULL)
    return;
  cs_transaction_add_condition (change, CS_CONDITION_EXISTS, key, NULL, 0);
  set (change, intent->id, "Held", g_variant_new_boolean (TRUE));
}

/* Whether a drill has ordered the fencing of a node other than @lost, and that node is still up. */
static gboolean
has_drill_missed (CsEngine *self, const CsNode *lost)
{
  g_autoptr(CsSequence) drill = cs_sequence_read_active (cs_model_get_tree (self->model));
  const CsStep *step = drill != NULL ? cs_sequence_get_current (drill) : NULL;
  g_autofree char *key = step != NULL ? g_strconcat ("boot-", step->node, NULL) : NULL;
  const CsMember *target = step != NULL ? cs_membership_find (self->presence->membership, step->node) : NULL;
  const char *boot_id;

  return target != NULL && g_str_equal (step->action, "fence") && !g_str_equal (step->node, lost->id)
         && g_variant_dict_lookup (drill->data, key, "&s", &boot_id) && g_strcmp0 (target->boot_id, boot_id) == 0;
}

/*
 * Whether @node was lost in place of the node that a drill has fenced. The plugs are then wrong, so its own plug may
 * stop yet another machine, and its success would prove nothing.
 */
gboolean
cs_fencing_is_held (CsEngine *self, const CsNode *node, const char *id)
{
  g_autofree char *author = text_of (self, id, "Author");

  return *author == '\0' && (look_up (self, id, "Held", "b") != NULL || has_drill_missed (self, node));
}

/* Whether an attempt may begin after @tries failures. There is no limit for a lost node. */
gboolean
cs_fencing_may_try (CsEngine *self, const CsNode *node, const char *id, guint tries)
{
  GVariant *only_by = look_up (self, id, "OnlyBy", "s");
  g_autofree char *here = NULL;

  /* One of two voters may try the plugs that an operator has just corrected. */
  if (cs_fencing_is_held (self, node, id) && self->survivor->levels == NULL)
    return FALSE;
  if (only_by == NULL || is_lost (node) || cs_pair_get_lost (self) == node)
    return TRUE;
  here = cs_fencing_make_intent_id (cs_presence_get_local_node (self));
  /* Until this service is admitted, the log still has the incarnation of its predecessor. */
  return tries == 0 && cs_node_is_admitted (cs_presence_get_local_node (self))
         && g_str_equal (g_variant_get_string (only_by, NULL), here);
}

/* Steady time until which a node whose Corosync was stopped in order is waited for; 0: it was lost. */
gint64
cs_fencing_get_return (CsEngine   *self,
                       const char *node)
{
  const gint64 *since_us = g_hash_table_lookup (self->presence->absent_since, node);

  if (since_us == NULL || !cs_membership_has_left_ring (self->presence->membership, node))
    return 0;
  return *since_us + (cs_membership_is_pair (self->presence->membership) ? RETURN_TO_ONE_US : RETURN_US);
}

/* Whether the service to be fenced still responds, or another one on a machine that has not rebooted. */
gboolean
cs_fencing_target_responds (CsEngine *self, CsNode *node, CsFencingIntent *intent)
{
  CsMember *member = cs_membership_find (self->presence->membership, node->id);
  const char *boot_id = cs_properties_get_string (&node->properties, CS_NODE_BOOT_ID);

  return member != NULL
         && (member->incarnation == intent->incarnation
             || (*boot_id != '\0' && g_strcmp0 (member->boot_id, boot_id) == 0));
}

/* @device has fenced @node. A node with groups gets this event when they fail over. Returns whether it was recorded. */
gboolean
cs_fencing_report_if_idle (CsEngine *self, CsNode *node, const char *device)
{
  const char *membership = cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP);
  g_autoptr(GHashTable) hosts = cs_ownership_collect_hosts (self);
  g_autofree char *basis = g_strconcat (CS_STOPPED_BY_FENCING, device, NULL), *message = NULL;

  if (g_hash_table_contains (hosts, node->id) || g_str_equal (membership, CS_MEMBERSHIP_LOST)
      || g_str_equal (membership, CS_MEMBERSHIP_FENCED))
    return FALSE;
  message =
    g_strdup_printf (_("Node “%s” was fenced by device “%s”. It owned no groups"), cs_node_get_name (node), device);
  cs_engine_record (self, cs_event_new (self->now.wall_us, CS_EVENT_WARNING, "node-fenced", node->path,
                                        cs_node_get_name (node), "Fencing",
                                        g_variant_new_parsed ("{'basis': <%s>}", basis), message));
  cs_engine_send_record (self);
  return TRUE;
}

/* A device that answers after its node was recorded as down still proves that the node is off. */
static void
prove_off (CsEngine *self, CsNode *node, const char *device)
{
  g_autofree char *basis = g_strconcat (CS_STOPPED_BY_FENCING, device, NULL);
  CsTransaction *change;

  if (!g_str_equal (cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP), CS_MEMBERSHIP_DOWN)
      || cs_properties_get_uint64 (&node->properties, CS_NODE_LOST_AT) == 0
      || cs_membership_has_machine (self->presence->membership, node->id))
    return;
  change = cs_engine_new_change (self, NULL);
  cs_ownership_require_node (self, change, node);
  cs_ownership_set_fenced (change, node, basis);
  cs_engine_commit (self, change, NULL);
}

/* A node without groups counts as stopped as soon as it is gone, so no decision waits for its fence device. Call this
 * when the device has succeeded and the node has gone down. A fence drill has its own, stricter check.
 * @device is NULL if the event has been recorded. */
void
cs_fencing_record_success (CsEngine *self, CsNode *node, const char *device)
{
  g_autoptr(CsSequence) sequence = cs_sequence_read_active (cs_model_get_tree (self->model));
  CsTransaction *change;

  if (device != NULL && cs_fencing_report_if_idle (self, node, device))
    prove_off (self, node, device);
  if (sequence != NULL && sequence->kind == CS_SEQUENCE_FENCE_DRILL)
    return;
  change = cs_engine_new_change (self, NULL);
  cs_ownership_require_same (self, change, CS_OBJECT_NODE, node->id, "Name");
  cs_engine_set (change, CS_OBJECT_NODE, node->id, "LastFenced", g_variant_new_uint64 (self->now.wall_us));
  cs_engine_commit (self, change, NULL);
}

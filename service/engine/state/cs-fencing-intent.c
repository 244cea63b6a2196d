/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cs-engine-private.h"
#include "cs-event.h"
#include "cs-fencing.h"

/*
 * That a node is to be cut off stands in the tree before anything is done about it: so the majority has agreed, and whoever leads next goes
 * on. It is taken out again when the node is known to have stopped, or came back before.
 */

#define FOLDER "/fencings/"

/*
 * So long a Corosync that was stopped in order may take to be back before its node is cut off: a restart takes two or three seconds, on a busy
 * machine more. The one that stays of two voters needs the rest of its own lease, ten seconds, for the fence device; and it is to be done before
 * the other one may begin, should both live: see cs_survivor_get_delay_ms().
 */
#define RETURN_US (10 * G_USEC_PER_SEC)
#define RETURN_TO_ONE_US (4500 * G_TIME_SPAN_MILLISECOND)

/* An operator's wish to cut off a node that is well ends after so many failures: it must not come true days later, when the device is mended. */
#define MOST_TRIES_ON_REQUEST 5

static char *
make_id (CsNode *node)
{
  return g_strdup_printf ("%s-%" G_GUINT64_FORMAT, node->id, cs_properties_get_uint64 (&node->properties, CS_NODE_INCARNATION));
}

/* (transfer full): one that stands in no tree, since nothing can be put there before it is done. */
CsFencingIntent *
cs_fencing_intent_new (CsNode *node,
                       guint   tries)
{
  CsFencingIntent *self = g_new0 (CsFencingIntent, 1);

  self->id = make_id (node);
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
  g_autofree char *id = make_id (node);

  set (change, id, "Node", g_variant_new_string (node->id));
  set (change, id, "Incarnation", g_variant_new_uint64 (incarnation));
  set (change, id, "Author", g_variant_new_string (author));
  set (change, id, "Time", g_variant_new_uint64 (self->now.wall_us));
}

static void
add_event (CsDecision *self,
           CsNode     *node,
           const char *severity,
           const char *kind,
           const char *format)
{
  g_autofree char *message = g_strdup_printf (format, cs_node_get_name (node));

  cs_transaction_add_event (cs_decision_get_change (self),
                            cs_event_new (self->engine->now.wall_us, severity, kind, node->path, cs_node_get_name (node), "Fencing", NULL, message));
}

static gboolean
has_intent (GPtrArray  *intents,
            const char *node)
{
  for (guint i = 0; i < intents->len; i++)
    if (g_str_equal (((CsFencingIntent *) intents->pdata[i])->node, node))
      return TRUE;
  return FALSE;
}

/* Nothing is left to do about it: the node stopped, came back, or is gone from the cluster. */
static gboolean
is_over (CsDecision      *self,
         CsNode          *node,
         CsFencingIntent *intent,
         gboolean        *is_cancelled)
{
  const char *membership = node != NULL ? cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP) : CS_MEMBERSHIP_DOWN;

  *is_cancelled = FALSE;
  if (node == NULL || cs_ownership_is_stopped (node) || g_hash_table_contains (self->stopped, node->id) || cs_properties_get_uint64 (&node->properties, CS_NODE_INCARNATION) != intent->incarnation)
    return TRUE;
  *is_cancelled = g_str_equal (membership, CS_MEMBERSHIP_UP) && *intent->author == '\0';
  return *is_cancelled || (intent->tries >= MOST_TRIES_ON_REQUEST && cs_node_is_admitted (node));
}

static void
end_intent (CsDecision      *self,
            CsFencingIntent *intent,
            CsNode          *node,
            gboolean         is_cancelled)
{
  g_autofree char *key = g_strconcat (FOLDER, intent->id, NULL);

  cs_transaction_delete_tree (cs_decision_get_change (self), key);
  if (is_cancelled)
    add_event (self, node, CS_EVENT_NOTICE, "fencing-cancelled", _("Node “%s” came back before it was cut off"));
  else if (node != NULL && cs_node_is_admitted (node) && node->incarnation == intent->incarnation)
    add_event (self, node, CS_EVENT_WARNING, "fencing-cancelled", _("Node “%s” is up, and it is no longer tried to cut it off"));
}

/* An operator takes back what was asked for. A device that is at work is not stopped; a node that is lost is cut off all the same. */
void
cs_fencing_withdraw (CsEngine   *self,
                     const char *node_id)
{
  g_autoptr(CsFencingIntent) intent = cs_fencing_find_intent (self, node_id);
  CsNode *node = cs_model_get_node (self->model, node_id);
  CsDecision decision = { self };

  if (intent == NULL || node == NULL || !g_str_equal (cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP), CS_MEMBERSHIP_UP))
    return;
  end_intent (&decision, intent, node, FALSE);
  cs_ownership_require_node (self, decision.change, node);
  cs_engine_commit (self, decision.change, NULL);
}

/* A part of what the node that leads decides: whom a device has cut off is known to have stopped. */
void
cs_fencing_decide_stopped (CsDecision *self)
{
  CsEngine *engine = self->engine;
  g_autoptr(GPtrArray) nodes = cs_model_list (engine->model, CS_OBJECT_NODE);

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      g_autofree char *id = make_id (node), *basis = NULL;
      const char *device = cs_fencing_get_device (engine, id);

      if (device == NULL || cs_ownership_is_stopped (node) || !cs_decision_is_lost (self, node) || g_hash_table_contains (self->admitted, node->id) ||
          g_hash_table_contains (self->stopped, node->id))
        continue;
      basis = g_strconcat (CS_STOPPED_BY_FENCING, device, NULL);
      cs_decision_note_stopped (self, node, basis);
    }
}

/* What is wanted, as a part of what the node that leads decides. */
void
cs_fencing_decide (CsDecision *self)
{
  CsEngine *engine = self->engine;
  g_autoptr(GPtrArray) intents = cs_fencing_list_intents (engine), nodes = cs_model_list (engine->model, CS_OBJECT_NODE);
  gboolean is_cancelled;

  for (guint i = 0; i < intents->len; i++)
    {
      CsFencingIntent *intent = intents->pdata[i];
      CsNode *node = cs_model_get_node (engine->model, intent->node);

      if (is_over (self, node, intent, &is_cancelled))
        end_intent (self, intent, node, is_cancelled);
    }
  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];

      if (!cs_decision_is_lost (self, node) || g_hash_table_contains (self->stopped, node->id) || has_intent (intents, node->id) ||
          !cs_fencing_has_levels (engine, node) || g_hash_table_contains (self->admitted, node->id))
        continue;
      cs_decision_require_node (self, node);
      cs_fencing_intend (engine, cs_decision_get_change (self), node, "");
      add_event (self, node, CS_EVENT_WARNING, "fencing-wanted",
                 cs_fencing_get_return (engine, node->id) == 0 ? _("Node “%s” was lost while it owned groups: it is to be cut off")
                 : _("Corosync was stopped on node “%s”, which owned groups: it is to be cut off unless it is back in a few seconds"));
    }
}

/* Steady time until which a node whose Corosync was stopped in order is waited for; 0: it was lost. */
gint64
cs_fencing_get_return (CsEngine   *self,
                       const char *node)
{
  const gint64 *since_us = g_hash_table_lookup (self->standing.absent_since, node);

  if (since_us == NULL || !cs_membership_has_left_ring (self->standing.membership, node))
    return 0;
  return *since_us + (cs_membership_is_pair (self->standing.membership) ? RETURN_TO_ONE_US : RETURN_US);
}

/* For people: how it stands with cutting the node off. */
char *
cs_fencing_describe (CsEngine *self,
                     CsNode   *node)
{
  g_autoptr(CsFencingIntent) intent = cs_fencing_find_intent (self, node->id);

  g_autofree char *watchdog = cs_self_fencing_describe (self, node);

  if (!cs_fencing_has_levels (self, node))
    return watchdog != NULL ? g_steal_pointer (&watchdog) : g_strdup (_("no fence device can cut it off"));
  if (intent == NULL)
    return g_strdup (_("it is about to be cut off"));
  if (intent->tries == 0 && *intent->author == '\0' && cs_fencing_get_return (self, node->id) != 0)
    return g_strdup (_("its Corosync was stopped in order: unless it is back in a few seconds, its fence devices cut it off"));
  if (*intent->author == '\0' && cs_standing_get_awaited (self, node->id) > self->now.steady_us)
    return g_strdup (_("the whole cluster is starting: unless it boots within half a minute, its fence devices cut it off"));
  if (intent->tries == 0)
    return g_strdup (_("its fence devices are cutting it off"));
  return g_strdup_printf (_("it could not be cut off (attempt %u): %s"), intent->tries, intent->message);
}

/*
 * A device may say that a node is off which is not, and the same service may be lost a second time, under the same id. So the word of a device
 * ends with its intent, with a failed attempt, and when the node is let in.
 */
static void
outdate_results (CsEngine   *self,
                 const char *key)
{
  gboolean is_intent = g_str_has_prefix (key, FOLDER);
  g_auto(GStrv) parts = NULL;
  g_autofree char *prefix = NULL;
  CsNode *node;

  if (!is_intent && !(g_str_has_prefix (key, "/nodes/") && g_str_has_suffix (key, "/Membership")))
    return;
  parts = g_strsplit (key, "/", 4);
  prefix = g_strconcat (parts[2], is_intent ? "" : "-", NULL);
  node = cs_model_get_node (self->model, parts[2]);
  if (is_intent ? g_str_has_suffix (key, "/Tries") || !cs_fencing_is_intended (self, parts[2])
                : node == NULL || g_str_equal (cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP), CS_MEMBERSHIP_UP))
    {
      cs_fencing_disbelieve (self, prefix);
      self->standing.is_due = TRUE; /* its node may have been kept out for it */
    }
}

/* An intent, a device or a node's levels are others now. */
void
cs_fencing_applied (CsEngine   *self,
                    const char *key)
{
  static const char *const settings[] = { "/cluster/FencingPolicy", "/cluster/AllowWeakWatchdog", "/cluster/OnLeaseLost", NULL };
  gboolean is_device = g_str_has_prefix (key, "/fence-devices/"), is_level = g_str_has_prefix (key, "/nodes/") && g_str_has_suffix (key, "/FenceLevels");
  g_autoptr(GPtrArray) objects = NULL;

  outdate_results (self, key);
  if (g_str_has_prefix (key, FOLDER))
    cs_engine_mark_all (self); /* what its groups wait for is said in other words */
  if (is_level || (is_device && !g_str_has_suffix (key, "/LastTest")))
    cs_fencing_monitor_soon (self);
  if (!is_device && !is_level && !g_str_has_suffix (key, "/SelfFencing") && !g_strv_contains (settings, key))
    return;
  self->standing.is_due = self->watch.is_due = TRUE;
  cs_model_touch (self->model, CS_OBJECT_CLUSTER, "");
  objects = cs_model_list (self->model, is_device ? CS_OBJECT_NODE : CS_OBJECT_FENCE_DEVICE);
  for (guint i = 0; i < objects->len; i++)
    cs_model_touch (self->model, is_device ? CS_OBJECT_NODE : CS_OBJECT_FENCE_DEVICE, *(char **) objects->pdata[i]);
}

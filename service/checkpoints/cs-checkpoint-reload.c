/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-checkpoint-item.h"
#include "cs-event.h"
#include "cs-maintenance.h"
#include "cs-monitor-wire.h"

/*
 * Tests and reloads a running resource whose files a pass has replaced. The nodes take turns through a key beside the
 * head of the resource's first checkpoint. After a failure the key stays, and no other node reloads that version.
 * Reviews report an instance that is left with its old files.
 */

/* The node, the version, and whether the reload has failed. */
#define TURN_TYPE "(stb)"
#define CALL_TIMEOUT_MS 70000
/* The resource must stay well for this long before the next node reloads. */
#define SETTLE_MS 3000
#define TURN_MAX_US ((gint64) 3 * CALL_TIMEOUT_MS * 1000)

typedef struct
{
  CsCheckpointSync *sync;
  CsCheckpointItem *item;
  char *key;
  guint64 version;
  guint64 revision; /* at which this node took the turn */
  gint64 online_us; /* since when the resource was online before the reload */
  gboolean was_sick;
} Turn;

/* Returns: (nullable): the resource, or its part, if it is online on this node */
static CsResource *
get_online (CsCheckpointItem *item)
{
  CsCheckpointSlot *slot = item->slots->pdata[0];
  CsResource *resource = cs_checkpoint_slot_is_owner (slot) ? cs_checkpoint_slot_get_resource (slot) : NULL;

  return resource != NULL && resource->type != NULL && resource->state == CS_RESOURCE_ONLINE ? resource : NULL;
}

/* Returns a number that rises with each save of any checkpoint of @item. */
static guint64
read_version (CsCheckpointItem *item)
{
  guint64 version = 0;

  for (guint i = 0; i < item->slots->len; i++)
    {
      g_autoptr (CsCheckpointHead) head = cs_checkpoint_slot_read_head (item->slots->pdata[i]);

      version += head->serial;
    }
  return version;
}

static void
set_turn (Turn *self, CsTransaction *change, gboolean has_failed)
{
  cs_transaction_set (
    change, self->key,
    g_variant_new (TURN_TYPE, cs_model_get_local_node_id (self->sync->model), self->version, has_failed));
}

static void
turn_free (Turn *self)
{
  self->item->is_reloading = FALSE;
  cs_checkpoint_item_unref (self->item);
  cs_checkpoint_sync_unref (self->sync);
  g_free (self->key);
  g_free (self);
}

static void
record (Turn *self, const char *severity, const char *kind, const char *message)
{
  CsResource *resource = cs_model_get_resource (self->sync->model, self->item->id);
  CsTransaction *change;

  if (resource == NULL || self->sync->is_closed)
    return;
  change = cs_transaction_new ();
  cs_transaction_add_event (change, cs_event_new (g_get_real_time (), severity, kind, resource->path,
                                                  cs_resource_get_name (resource), "checkpoint", NULL, message));
  cs_database_submit (self->sync->database, change, 0, NULL, NULL);
}

static const char *
get_node_name (Turn *self)
{
  const char *name =
    cs_model_get_name (self->sync->model, CS_OBJECT_NODE, cs_model_get_local_node_id (self->sync->model));

  return name != NULL ? name : "";
}

/* Frees @self. With a @failure, the other nodes keep their old configuration. */
static void
end_turn (Turn *self, const char *failure)
{
  g_autoptr (CsTransaction) change = cs_transaction_new ();
  g_autofree char *message = NULL;

  cs_transaction_add_condition (change, CS_CONDITION_REVISION, self->key, NULL, self->revision);
  if (failure != NULL)
    {
      message = g_strdup_printf (_ ("The reload with the new files failed on %s, so no other node reloads them: %s"),
                                 get_node_name (self), failure);
      record (self, CS_EVENT_WARNING, "reload-failed", message);
      set_turn (self, change, TRUE);
    }
  else
    cs_transaction_delete (change, self->key);
  if (!self->sync->is_closed)
    cs_database_submit (self->sync->database, g_steal_pointer (&change), 0, NULL, NULL);
  turn_free (self);
}

static gboolean
settled_cb (gpointer user_data)
{
  Turn *self = user_data;
  CsResource *resource = get_online (self->item);

  if (resource == NULL || resource->state_since_us != self->online_us)
    end_turn (self, _ ("the resource has stopped"));
  else if (!self->was_sick && cs_health_is_sick (&resource->check))
    end_turn (self, _ ("the resource now misses its health check"));
  else
    end_turn (self, NULL);
  return G_SOURCE_REMOVE;
}

static void
reloaded_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) output = cs_monitors_control_finish (CS_MONITORS (source), result, &error);
  g_autofree char *message = NULL;
  Turn *self = user_data;

  if (output == NULL || self->sync->is_closed)
    {
      gboolean is_harmless = error == NULL || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED)
                             || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE);

      end_turn (self, is_harmless ? NULL : error->message);
      return;
    }
  for (guint i = 0; i < self->item->slots->len; i++)
    cs_checkpoint_trial_note_reload (self->item->slots->pdata[i]);
  message = g_strdup_printf (_ ("Reloaded on %s, because a checkpoint has replaced its files"), get_node_name (self));
  record (self, CS_EVENT_NOTICE, "resource-reloaded", message);
  g_timeout_add (SETTLE_MS, settled_cb, self);
}

/* A failed test concerns only this node, and its review reports it. */
static void
tested_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GVariant) output = cs_monitors_control_finish (CS_MONITORS (source), result, NULL), config = NULL;
  Turn *self = user_data;
  CsResource *resource = !self->sync->is_closed ? get_online (self->item) : NULL;

  if (output == NULL || resource == NULL)
    {
      end_turn (self, NULL);
      return;
    }
  self->online_us = resource->state_since_us;
  self->was_sick = cs_health_is_sick (&resource->check);
  config = g_variant_ref_sink (self->sync->get_config (resource->id, self->sync->user_data));
  cs_monitors_control_async (self->sync->monitors, resource->type->name, resource->id, config, "reload",
                             g_variant_new ("a{sv}", NULL), CALL_TIMEOUT_MS, NULL, reloaded_cb, self);
}

static void
taken_cb (guint64 index, const GError *error, gpointer user_data)
{
  Turn *self = user_data;
  CsResource *resource = !self->sync->is_closed && self->item->reload_us != 0 ? get_online (self->item) : NULL;

  self->revision = index;
  if (error != NULL)
    turn_free (self);
  else if (resource == NULL)
    end_turn (self, NULL);
  else
    {
      self->item->reload_us = 0;
      cs_monitors_control_async (self->sync->monitors, resource->type->name, NULL, NULL, CS_WIRE_CONFIGURATION_VERB,
                                 g_variant_new_parsed ("{'step': <'test'>, 'config': %v, 'input': <@a{sv} {}>}",
                                                       self->sync->get_config (resource->id, self->sync->user_data)),
                                 CALL_TIMEOUT_MS, NULL, tested_cb, self);
    }
}

/* Whether this node may take the turn from its holder. It gives up the reload of a version that has failed. */
static gboolean
is_free (CsCheckpointSync *self, CsCheckpointItem *item, GVariant *turn, guint64 revision)
{
  g_autofree char *id = NULL;
  gboolean has_failed;
  guint64 version;
  CsNode *node;

  if (turn == NULL || !g_variant_is_of_type (turn, G_VARIANT_TYPE (TURN_TYPE)))
    return TRUE;
  g_variant_get (turn, TURN_TYPE, &id, &version, &has_failed);
  if (has_failed && version == read_version (item))
    {
      item->reload_us = 0;
      return FALSE;
    }
  if (revision != item->turn_revision)
    item->turn_seen_us = g_get_monotonic_time ();
  item->turn_revision = revision;
  node = cs_model_get_node (self->model, id);
  return has_failed || node == NULL || node->is_local || !node->is_up
         || g_get_monotonic_time () - item->turn_seen_us > TURN_MAX_US;
}

/* To be called about once a second. */
void
cs_checkpoint_reload_advance (CsCheckpointSync *self, CsCheckpointItem *item)
{
  CsCheckpointSlot *slot = item->slots->pdata[0];
  g_autofree char *folder = NULL, *key = NULL;
  CsTransaction *change;
  guint64 revision = 0;
  GVariant *stored;
  Turn *turn;

  if (item->reload_us == 0 || item->is_reloading)
    return;
  if (!cs_checkpoint_slot_is_owner (slot) || !cs_resource_is_started (cs_checkpoint_slot_get_resource (slot)))
    item->reload_us = 0;
  if (item->reload_us == 0 || g_get_monotonic_time () < item->reload_us || get_online (item) == NULL
      || cs_resource_is_maintained (get_online (item)) || !cs_database_has_contact (self->database))
    return;
  folder = cs_checkpoint_build_folder (CS_CHECKPOINT_VERSIONS, item->id, slot->path);
  key = g_strconcat (folder, "/reloading", NULL);
  stored = cs_tree_lookup (cs_model_get_tree (self->model), key, &revision);
  if (!is_free (self, item, stored, revision))
    return;
  turn = g_new (Turn, 1);
  *turn = (Turn){ g_rc_box_acquire (self), g_rc_box_acquire (item), g_strdup (key), read_version (item) };
  change = cs_transaction_new ();
  cs_transaction_add_condition (change, CS_CONDITION_REVISION, key, NULL, stored != NULL ? revision : 0);
  set_turn (turn, change, FALSE);
  item->is_reloading = TRUE;
  cs_database_submit (self->database, change, 0, taken_cb, turn);
}

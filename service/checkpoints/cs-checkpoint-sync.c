/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-checkpoint-item.h"
#include "cs-clone.h"

#define TICK_MS 1000

static void
update_items (CsCheckpointSync *self)
{
  g_autoptr (GPtrArray) resources = self->is_stale ? cs_model_list (self->model, CS_OBJECT_RESOURCE) : NULL;
  g_autoptr (GHashTable) items = NULL;
  GHashTable *old = self->items;

  if (resources == NULL)
    return;
  self->is_stale = FALSE;
  self->needs_sweep = TRUE;
  items = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, cs_checkpoint_item_unref);
  for (guint i = 0; i < resources->len; i++)
    if (g_variant_n_children (
          cs_properties_get (&((CsResource *) resources->pdata[i])->properties, CS_RESOURCE_CHECKPOINTS))
        > 0)
      {
        CsCheckpointItem *item = cs_checkpoint_item_update (self, resources->pdata[i]);

        g_hash_table_insert (items, item->id, item);
      }
  self->items = g_steal_pointer (&items);
  g_hash_table_unref (old);
}

/* Returns: (nullable): the item of the resource with @id, which may be a part of a clone */
static CsCheckpointItem *
find_item (CsCheckpointSync *self, const char *id)
{
  CsResource *resource = id != NULL ? cs_model_get_resource (self->model, id) : NULL;

  if (resource == NULL || resource->is_role
      || g_variant_n_children (cs_properties_get (&resource->properties, CS_RESOURCE_CHECKPOINTS)) == 0)
    return NULL;
  update_items (self);
  return g_hash_table_lookup (self->items, cs_resource_get_definition (resource)->id);
}

static void
swept_cb (guint64 index, const GError *error, gpointer user_data)
{
  CsCheckpointSync *self = user_data;

  self->needs_sweep |= error != NULL;
  cs_checkpoint_sync_unref (self);
}

static void
sweep (CsCheckpointSync *self)
{
  g_autoptr (CsTransaction) change = NULL;

  if (!self->needs_sweep || !cs_database_is_synced (self->database) || !cs_database_has_contact (self->database))
    return;
  self->needs_sweep = FALSE;
  change = cs_checkpoint_store_new_sweep (self->model);
  if (change->changes->len > 0)
    cs_database_submit (self->database, g_steal_pointer (&change), 0, swept_cb, g_rc_box_acquire (self));
}

static void
advance_all (CsCheckpointSync *self, guint ticks)
{
  g_autoptr (GList) items = NULL;

  update_items (self);
  sweep (self);
  items = g_hash_table_get_values (self->items);
  for (GList *link = items; link != NULL; link = link->next)
    {
      CsCheckpointItem *item = link->data;

      item->wait -= MIN (item->wait, ticks);
      for (guint i = 0; i < item->slots->len; i++)
        {
          cs_checkpoint_slot_follow_owner (item->slots->pdata[i]);
          cs_checkpoint_trial_advance (item->slots->pdata[i]);
          cs_checkpoint_slot_flush (item->slots->pdata[i]);
        }
      cs_checkpoint_reload_advance (self, item);
      cs_checkpoint_item_advance (self, item);
    }
}

static gboolean
tick_cb (gpointer user_data)
{
  CsCheckpointSync *self = user_data;

  advance_all (self, 1);
  if (g_hash_table_size (self->items) > 0 || self->needs_sweep)
    return G_SOURCE_CONTINUE;
  self->tick_id = 0;
  return G_SOURCE_REMOVE;
}

static gboolean
soon_cb (gpointer user_data)
{
  CsCheckpointSync *self = user_data;

  self->soon_id = 0;
  advance_all (self, 0);
  if (self->tick_id == 0)
    self->tick_id = g_timeout_add (TICK_MS, tick_cb, self);
  return G_SOURCE_REMOVE;
}

static void
advance_soon (CsCheckpointSync *self)
{
  if (self->soon_id == 0)
    self->soon_id = g_timeout_add (20, soon_cb, self);
}

CsCheckpointSync *
cs_checkpoint_sync_new (CsModel *model,
                        CsDatabase *database,
                        CsMonitors *monitors,
                        CsCheckpointGetConfig get_config,
                        gpointer user_data)
{
  CsCheckpointSync *self = g_rc_box_new0 (CsCheckpointSync);

  self->model = g_object_ref (model);
  self->database = g_object_ref (database);
  self->monitors = g_object_ref (monitors);
  self->get_config = get_config;
  self->user_data = user_data;
  self->items = g_hash_table_new (g_str_hash, g_str_equal);
  cs_checkpoint_sync_applied (self, NULL);
  return self;
}

void
cs_checkpoint_sync_free (CsCheckpointSync *self)
{
  self->is_closed = TRUE;
  g_clear_handle_id (&self->tick_id, g_source_remove);
  g_clear_handle_id (&self->soon_id, g_source_remove);
  cs_checkpoint_sync_unref (self);
}

/* To be called after every change of the model. @applied is %NULL if anything may have changed. */
void
cs_checkpoint_sync_applied (CsCheckpointSync *self, CsApplied *applied)
{
  for (guint i = 0; applied != NULL && i < applied->changes->len; i++)
    {
      const char *key = ((CsAppliedChange *) applied->changes->pdata[i])->key;
      g_auto (GStrv) parts = g_str_has_prefix (key, CS_CHECKPOINT_VERSIONS) && g_str_has_suffix (key, "/head")
                               ? g_strsplit (key, "/", 5)
                               : NULL;
      CsCheckpointItem *item = parts != NULL ? g_hash_table_lookup (self->items, parts[3]) : NULL;
      gboolean is_list = g_str_has_suffix (key, "/Checkpoints");

      self->is_stale |= is_list;
      if (item != NULL)
        item->wait = 0;
      if (is_list || item != NULL || (g_hash_table_size (self->items) > 0 && g_str_has_suffix (key, "/Owner")))
        advance_soon (self);
    }
  self->is_stale |= applied == NULL;
  if (applied == NULL)
    advance_soon (self);
}

static void
end_trials (CsCheckpointSync *self, const char *resource_id, gboolean has_failed)
{
  CsCheckpointItem *item = find_item (self, resource_id);

  for (guint i = 0; item != NULL && i < item->slots->len; i++)
    cs_checkpoint_trial_end (item->slots->pdata[i], has_failed);
}

void
cs_checkpoint_sync_note_order (CsCheckpointSync *self, const CsOrder *order)
{
  if (order->kind == CS_ORDER_OFFLINE || order->kind == CS_ORDER_TERMINATE)
    end_trials (self, order->resource_id, order->kind == CS_ORDER_TERMINATE || order->is_recovery);
}

void
cs_checkpoint_sync_note_report (CsCheckpointSync *self, const CsReport *report)
{
  if (report->kind == CS_REPORT_SETTLED)
    {
      self->is_settled = TRUE;
      advance_soon (self);
    }
  else if (report->kind == CS_REPORT_STATE && report->state == CS_RESOURCE_FAILED)
    end_trials (self, report->resource_id, TRUE);
}

/* The resource has reloaded its files on this node. */
void
cs_checkpoint_sync_note_reload (CsCheckpointSync *self, const char *resource_id)
{
  CsCheckpointItem *item = find_item (self, resource_id);

  for (guint i = 0; item != NULL && i < item->slots->len; i++)
    cs_checkpoint_trial_note_reload (item->slots->pdata[i]);
}

/* The caller reloads the resource itself, or reports why it does not. */
void
cs_checkpoint_sync_cancel_reload (CsCheckpointSync *self, const char *resource_id)
{
  CsCheckpointItem *item = self != NULL ? find_item (self, resource_id) : NULL;

  if (item != NULL)
    item->reload_us = 0;
}

/* Returns: whether this call of ResourceMonitor.Ask was about a checkpoint. The pool has verified `type`. */
gboolean
cs_checkpoint_sync_answer (CsCheckpointSync *self, GDBusMethodInvocation *invocation)
{
  static const char *const methods[] = { "LoadCheckpoint", "SaveCheckpoint", "NoteCheckpoint", NULL };
  g_autofree char *method = NULL, *type = NULL;
  g_autoptr (GVariant) options = NULL;
  g_auto (GStrv) words = NULL;
  CsCheckpointSlot *slot;

  g_variant_get (g_dbus_method_invocation_get_parameters (invocation), "(s^as@a{sv})", &method, &words, &options);
  if (!g_strv_contains (methods, method))
    return FALSE;
  g_variant_lookup (options, "type", "s", &type);
  slot = g_strv_length (words) == 2 ? cs_checkpoint_item_find_slot (find_item (self, words[0]), words[1]) : NULL;
  if (slot != NULL && g_strcmp0 (type, cs_resource_get_type_name (cs_model_get_resource (self->model, words[0]))) == 0)
    cs_checkpoint_answer (slot, invocation);
  else
    g_dbus_method_invocation_return_error (invocation, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
                                           _ ("the checkpoint was removed"));
  return TRUE;
}

/* Runs a pass of @mode over @path, or over all checkpoints if that is %NULL, once this node has applied @revision.
 * It succeeds at once if the resource has no checkpoints or cannot run on this node. */
void
cs_checkpoint_sync_run_async (CsCheckpointSync *self,
                              const char *resource_id,
                              const char *path,
                              CsCheckpointMode mode,
                              guint64 revision,
                              GAsyncReadyCallback callback,
                              gpointer user_data)
{
  g_autoptr (GTask) task = g_task_new (NULL, NULL, callback, user_data);
  CsCheckpointItem *item = self != NULL ? find_item (self, resource_id) : NULL;

  if (item == NULL)
    {
      g_task_return_boolean (task, TRUE);
      return;
    }
  cs_checkpoint_item_ask (item, g_steal_pointer (&task), path, mode, revision);
  advance_soon (self);
}

gboolean
cs_checkpoint_sync_run_finish (GAsyncResult *result, GError **error)
{
  return g_task_propagate_boolean (G_TASK (result), error);
}

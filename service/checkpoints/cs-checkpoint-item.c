/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>

#include "cluster-error.h"
#include "cs-checkpoint-item.h"
#include "cs-clone.h"
#include "cs-migration-record.h"

/* Calls the monitor for the checkpoints of one resource, one call at a time. */

/* An owner looks at its files at every tick, unless there are more resources than this. */
#define OWNERS_PER_TICK 25
#define STANDBY_TICKS 5
#define CALL_TIMEOUT_MS 90000
#define WAIT_US (60 * G_TIME_SPAN_SECOND)
/* Time for Resource.Reload to take over, and for the other checkpoints of the same change to arrive. */
#define RELOAD_DELAY_US G_TIME_SPAN_SECOND

typedef struct
{
  char *path; /* (nullable): all */
  CsCheckpointMode mode;
  guint64 revision;
  gint64 deadline_us;
} Wish;

typedef struct
{
  CsCheckpointSync *sync;
  CsCheckpointItem *item;
} Call;

static void
wish_free (gpointer data)
{
  g_free (((Wish *) data)->path);
  g_free (data);
}

/* Answers the first task, with an error unless @message is empty. */
static void
answer_task (CsCheckpointItem *item, const char *message)
{
  g_autoptr (GTask) task = g_queue_pop_head (&item->tasks);

  if (*message == '\0')
    g_task_return_boolean (task, TRUE);
  else
    g_task_return_new_error (task, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, "%s", message);
}

static void
item_clear (gpointer data)
{
  CsCheckpointItem *item = data;

  while (item->tasks.length > 0)
    answer_task (item, _ ("The checkpoint was removed, or the cluster service is stopping"));
  g_ptr_array_unref (item->slots);
  g_free (item->id);
}

void
cs_checkpoint_item_unref (gpointer item)
{
  g_rc_box_release_full (item, item_clear);
}

static void
sync_clear (gpointer data)
{
  CsCheckpointSync *self = data;

  g_hash_table_unref (self->items);
  g_object_unref (self->model);
  g_object_unref (self->database);
  g_object_unref (self->monitors);
}

CsCheckpointSlot *
cs_checkpoint_item_find_slot (CsCheckpointItem *item, const char *path)
{
  for (guint i = 0; item != NULL && i < item->slots->len; i++)
    if (g_str_equal (((CsCheckpointSlot *) item->slots->pdata[i])->path, path))
      return item->slots->pdata[i];
  return NULL;
}

/* Returns: (transfer full): the item of @resource, with a slot for each of its present checkpoints */
CsCheckpointItem *
cs_checkpoint_item_update (CsCheckpointSync *self, CsResource *resource)
{
  g_autofree const char **paths = cs_properties_get_strv (&resource->properties, CS_RESOURCE_CHECKPOINTS);
  CsCheckpointItem *old = g_hash_table_lookup (self->items, resource->id),
                   *item = old != NULL ? g_rc_box_acquire (old) : g_rc_box_new0 (CsCheckpointItem);
  GPtrArray *slots = g_ptr_array_new_with_free_func (cs_checkpoint_slot_unref);

  for (guint i = 0; paths[i] != NULL; i++)
    {
      CsCheckpointSlot *slot = cs_checkpoint_item_find_slot (old, paths[i]);

      g_ptr_array_add (slots, slot != NULL
                                ? g_rc_box_acquire (slot)
                                : cs_checkpoint_slot_new (self->model, self->database, resource->id, paths[i]));
    }
  if (old == NULL)
    item->id = g_strdup (resource->id);
  g_clear_pointer (&item->slots, g_ptr_array_unref);
  item->slots = slots;
  item->wait = 0;
  return item;
}

/* Returns: (nullable): the resource, or its part on this node, if this node is a possible owner that has its module */
static CsResource *
get_resource (CsCheckpointSync *self, CsCheckpointItem *item)
{
  CsResource *resource = cs_model_get_resource (self->model, item->id);
  const char *node = cs_model_get_local_node_id (self->model);

  if (resource == NULL || resource->group == NULL || resource->type == NULL || !resource->type->is_available
      || resource->type->problem != NULL)
    return NULL;
  if (!cs_group_allows_owner (resource->group, node) && !cs_checkpoint_slot_is_owner (item->slots->pdata[0]))
    return NULL;
  return cs_resource_get_part_on (resource, node);
}

/* The monitor could not report this failure itself. */
static void
note_failed_call (CsCheckpointSync *self, CsCheckpointItem *item, const GError *error)
{
  item->failed_calls++;
  item->wait = STANDBY_TICKS;
  if (item->failed_calls == 1 || get_resource (self, item) == NULL)
    return;
  for (guint i = 0; i < item->slots->len; i++)
    cs_checkpoint_slot_set (item->slots->pdata[i], "failed", g_variant_new_string (error->message));
}

static void
called_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autofree Call *call = user_data;
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) output = cs_monitors_control_finish (CS_MONITORS (source), result, &error);
  g_autofree char *message = NULL;
  CsCheckpointItem *item = call->item;
  gboolean is_waiting = FALSE, has_replaced = FALSE;

  item->is_busy = FALSE;
  if (output != NULL)
    {
      item->failed_calls = 0;
      g_variant_lookup (output, "error", "s", &message);
      if (g_variant_lookup (output, "is-waiting", "b", &is_waiting) && is_waiting)
        item->wait = MIN (item->wait, 1);
      if (g_variant_lookup (output, "has-replaced", "b", &has_replaced) && has_replaced)
        item->reload_us = g_get_monotonic_time () + RELOAD_DELAY_US;
    }
  else if (!call->sync->is_closed)
    note_failed_call (call->sync, item, error);
  if (item->is_asked)
    answer_task (item, error != NULL ? error->message : message != NULL ? message : "");
  item->is_asked = FALSE;
  if (!call->sync->is_closed)
    cs_checkpoint_item_advance (call->sync, item);
  cs_checkpoint_item_unref (item);
  cs_checkpoint_sync_unref (call->sync);
}

/* Returns the paths, each with a text that changes when the monitor has a reason for a pass. */
static GVariant *
list_stamps (CsCheckpointItem *item, const char *path)
{
  g_auto (GVariantBuilder) stamps = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{ss}"));

  for (guint i = 0; i < item->slots->len; i++)
    {
      CsCheckpointSlot *slot = item->slots->pdata[i];
      g_autoptr (CsCheckpointHead) head = cs_checkpoint_slot_read_head (slot);
      g_autofree char *stamp =
        g_strdup_printf ("%s %" PRIu64 " %d %d %u", item->id, head->revision, cs_checkpoint_slot_is_owner (slot),
                         cs_checkpoint_slot_may_save (slot, head), item->failed_calls);

      if (path == NULL || g_str_equal (path, slot->path))
        g_variant_builder_add (&stamps, "{ss}", slot->path, stamp);
    }
  return g_variant_builder_end (&stamps);
}

static void
call_monitor (CsCheckpointSync *self,
              CsCheckpointItem *item,
              CsResource *resource,
              CsCheckpointMode mode,
              const char *path)
{
  g_autoptr (GVariant) plain = g_variant_ref_sink (self->get_config (resource->id, self->user_data)), config = NULL;
  g_auto (GVariantDict) fields = G_VARIANT_DICT_INIT (plain);
  Call *call = g_new0 (Call, 1);

  g_variant_dict_insert (&fields, "CheckpointPass", "(su@a{ss})", resource->id, mode, list_stamps (item, path));
  config = g_variant_ref_sink (g_variant_dict_end (&fields));
  call->sync = g_rc_box_acquire (self);
  call->item = g_rc_box_acquire (item);
  item->is_busy = TRUE;
  cs_monitors_control_async (self->monitors, resource->type->name, resource->id, config, CS_CHECKPOINT_VERB,
                             g_variant_new ("a{sv}", NULL), CALL_TIMEOUT_MS, NULL, called_cb, call);
}

/* During a migration, the module is in charge of the files. */
static gboolean
may_call (CsCheckpointSync *self, CsCheckpointItem *item, CsResource *resource)
{
  for (guint i = 0; i < item->slots->len; i++)
    if (cs_checkpoint_trial_is_falling_back (item->slots->pdata[i]))
      return FALSE;
  return self->is_settled && !cs_migration_is_active (resource->group) && cs_database_is_synced (self->database)
         && cs_database_has_contact (self->database);
}

/* Makes the next call to the monitor, if one is due. */
void
cs_checkpoint_item_advance (CsCheckpointSync *self, CsCheckpointItem *item)
{
  CsResource *resource = item->is_busy ? NULL : get_resource (self, item);
  const Wish *wish = item->tasks.length > 0 ? g_task_get_task_data (item->tasks.head->data) : NULL;

  if (item->is_busy)
    return;
  if (wish != NULL && (resource == NULL || g_get_monotonic_time () > wish->deadline_us))
    answer_task (item, resource == NULL ? "" : _ ("The checkpoint could not be brought up to date in time"));
  else if (resource == NULL || !may_call (self, item, resource))
    return;
  else if (wish != NULL && wish->revision <= cs_database_get_revision (self->database))
    {
      item->is_asked = TRUE;
      call_monitor (self, item, resource, wish->mode, wish->path);
    }
  else if (item->wait == 0)
    {
      item->wait = cs_checkpoint_slot_is_owner (item->slots->pdata[0])
                     ? MIN (1 + g_hash_table_size (self->items) / OWNERS_PER_TICK, STANDBY_TICKS)
                     : STANDBY_TICKS;
      call_monitor (self, item, resource, CS_CHECKPOINT_POLL, NULL);
    }
}

/* Queues a pass, which answers @task. Takes over @task. */
void
cs_checkpoint_item_ask (CsCheckpointItem *item, GTask *task, const char *path, CsCheckpointMode mode, guint64 revision)
{
  Wish wish = { g_strdup (path), mode, revision, g_get_monotonic_time () + WAIT_US };

  g_task_set_task_data (task, g_memdup2 (&wish, sizeof wish), wish_free);
  g_queue_push_tail (&item->tasks, task);
}

void
cs_checkpoint_sync_unref (CsCheckpointSync *self)
{
  g_rc_box_release_full (self, sync_clear);
}

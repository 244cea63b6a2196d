/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <limits.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-checkpoint-slot.h"
#include "cs-event.h"
#include "cs-migrate.h"

/* Answers LoadCheckpoint, SaveCheckpoint and NoteCheckpoint; see org.cluster.ResourceMonitor.xml. */

#define FIELD_BYTES_MAX (600UL * 1024)
/* An application that keeps its state in a checkpoint must not flood the events. */
#define EVENTS_PER_HOUR 20

typedef struct
{
  CsCheckpointSlot *slot;
  GDBusMethodInvocation *invocation;
  CsCheckpointHead *head; /* the new value */
  GVariant *chunks;
  GVariant *base;
  GVariant *options; /* of SaveCheckpoint */
  gboolean is_forced;
  gboolean is_complete; /* the transaction under way is the last one */
} Saving;

typedef struct
{
  CsCheckpointSlot *slot;
  GDBusMethodInvocation *invocation;
} Migrating;

static void
reply (GDBusMethodInvocation *invocation, GVariant *result)
{
  g_dbus_method_invocation_return_value (invocation, g_variant_new ("(v)", result));
}

static GVariant *
dup_options (GDBusMethodInvocation *invocation)
{
  return g_variant_get_child_value (g_dbus_method_invocation_get_parameters (invocation), 2);
}

/* A version with a missing chunk arrives empty, and the monitor reports that. */
static void
add_version (CsCheckpointSlot *self,
             const CsCheckpointHead *head,
             GVariantDict *state,
             const char *key,
             GVariant *digests)
{
  g_autoptr (GVariant) chunks = cs_checkpoint_head_dup_chunks (head, cs_model_get_tree (self->model), digests);

  g_variant_dict_insert_value (state, key, chunks != NULL ? chunks : g_variant_new (CS_CHECKPOINT_CHUNKS_TYPE, NULL));
}

static void
load (CsCheckpointSlot *self, GDBusMethodInvocation *invocation, gboolean is_start)
{
  g_autoptr (CsCheckpointHead) head = cs_checkpoint_slot_read_head (self);
  g_autoptr (GVariant) record = cs_checkpoint_slot_dup_record (self);
  g_auto (GVariantDict) state = G_VARIANT_DICT_INIT (NULL);
  g_autoptr (GVariant) options = dup_options (invocation);
  guint64 seen = 0, known = 0;
  gboolean falls_back;

  if (cs_checkpoint_slot_get_resource (self) == NULL || (!is_start && cs_checkpoint_trial_is_falling_back (self)))
    {
      g_dbus_method_invocation_return_error (invocation, CLUSTER_ERROR, CLUSTER_ERROR_BUSY,
                                             _ ("%s is being changed; try again"), self->path);
      return;
    }
  g_variant_lookup (record, "serial", "t", &seen);
  g_variant_dict_insert_value (&state, "record", record);
  g_variant_dict_insert (&state, "revision", "t", head->revision);
  g_variant_dict_insert (&state, "serial", "t", head->serial);
  g_variant_dict_insert (&state, "may-save", "b", cs_checkpoint_slot_may_save (self, head));
  g_variant_dict_insert (&state, "has-head", "b", head->revision != 0);
  g_variant_dict_insert (&state, "is-mine", "b",
                         seen != head->serial && g_str_equal (head->node, cs_model_get_local_node_id (self->model)));
  g_variant_lookup (options, "known", "t", &known);
  falls_back = is_start && cs_checkpoint_trial_wants_fallback (self, head);
  if (known != 0 && known == head->serial && known == seen && !falls_back)
    g_variant_dict_insert (&state, "is-known", "b", TRUE);
  else if (head->serial != 0)
    add_version (self, head, &state, "current", head->current);
  if (falls_back)
    add_version (self, head, &state, "good", head->good);
  reply (invocation, g_variant_dict_end (&state));
}

static void
begin_trial (CsCheckpointSlot *self, GVariant *options, const char *started)
{
  g_autoptr (CsCheckpointHead) head = cs_checkpoint_slot_read_head (self);
  g_autoptr (GVariant) digests = g_variant_lookup_value (options, "digests", G_VARIANT_TYPE_STRING_ARRAY);
  gboolean is_fallback = g_str_equal (started, "good");
  guint64 serial = 0;

  g_variant_lookup (options, "serial", "t", &serial);
  if (g_str_equal (started, "current") && serial == head->serial)
    cs_checkpoint_trial_begin (self, head->current, FALSE);
  else
    cs_checkpoint_trial_begin (self, is_fallback ? head->good : digests, is_fallback);
}

static void
note (CsCheckpointSlot *self, GDBusMethodInvocation *invocation, GVariant *options)
{
  static const char *const fields[][2] = {
    { "base", CS_CHECKPOINT_INDEX_TYPE },    { "serial", "t" },      { "failed", "s" },      { "unsaved", "s" },
    { "copies", CS_CHECKPOINT_COPIES_TYPE }, { "newest-copy", "s" }, { "copy-edited", "x" }, { "is-rejected", "b" },
  };
  g_autofree char *started = NULL;
  gboolean is_clean = FALSE;

  if (g_variant_get_size (options) > CS_CHECKPOINT_VALUE_MAX)
    {
      g_dbus_method_invocation_return_error (invocation, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                                             _ ("the resource monitor sent an invalid checkpoint"));
      return;
    }
  for (guint i = 0; i < G_N_ELEMENTS (fields); i++)
    {
      g_autoptr (GVariant) value = g_variant_lookup_value (options, fields[i][0], G_VARIANT_TYPE (fields[i][1]));

      if (value != NULL)
        cs_checkpoint_slot_set (self, fields[i][0], value);
    }
  g_variant_lookup (options, "is-clean", "b", &is_clean);
  if (g_variant_lookup (options, "started", "s", &started))
    begin_trial (self, options, started);
  if (cs_checkpoint_slot_is_owner (self) && (is_clean || (started != NULL && !g_str_equal (started, "failed"))))
    cs_checkpoint_slot_set (self, "is-author", g_variant_new_boolean (TRUE));
  cs_checkpoint_slot_flush (self);
  reply (invocation, g_variant_new_boolean (TRUE));
}

static void
finish_saving (Saving *saving, const GError *error)
{
  CsCheckpointSlot *self = saving->slot;
  gint64 edited_us;

  self->is_saving = FALSE;
  if (error == NULL)
    {
      if (g_variant_lookup (saving->options, "edited", "x", &edited_us))
        cs_checkpoint_slot_set (self, "edited", g_variant_new_int64 (edited_us));
      cs_checkpoint_slot_set (self, "base", saving->base);
      cs_checkpoint_slot_set (self, "serial", g_variant_new_uint64 (saving->head->serial));
      reply (saving->invocation, g_variant_new_boolean (TRUE));
    }
  else
    g_dbus_method_invocation_return_gerror (saving->invocation, error);
  while (self->waiting->len > 0)
    load (self, g_ptr_array_steal_index (self->waiting, 0), FALSE);
  cs_checkpoint_head_free (saving->head);
  g_variant_unref (saving->chunks);
  g_variant_unref (saving->base);
  g_variant_unref (saving->options);
  g_free (saving);
  cs_checkpoint_slot_unref (self);
}

/* The author of an edit is known only by its node. A forced save has the event of the command that forced it. */
static void
add_event (Saving *saving, CsTransaction *change)
{
  CsCheckpointSlot *self = saving->slot;
  CsResource *resource = cs_model_get_resource (self->model, self->resource_id);
  const char *node = cs_model_get_name (self->model, CS_OBJECT_NODE, saving->head->node);
  g_autofree char *first = NULL, *message = NULL;
  guint count;

  if (self->n_events == 0 || g_get_monotonic_time () - self->events_us >= G_TIME_SPAN_HOUR)
    {
      self->events_us = g_get_monotonic_time ();
      self->n_events = 0;
    }
  if (saving->is_forced || node == NULL || !g_variant_lookup (saving->options, "changes", "(su)", &first, &count)
      || strlen (first) > PATH_MAX || self->n_events++ >= EVENTS_PER_HOUR)
    return;
  if (count <= 1)
    message = g_strdup_printf (_ ("%s was saved on %s, and is copied to the other nodes"), first, node);
  else
    message =
      g_strdup_printf (ngettext ("%s and %u more file were saved on %s, and are copied to the other nodes",
                                 "%s and %u more files were saved on %s, and are copied to the other nodes", count - 1),
                       first, count - 1, node);
  cs_transaction_add_event (change, cs_event_new (g_get_real_time (), CS_EVENT_NOTICE, "configuration-synced",
                                                  resource->path, cs_resource_get_name (resource), "checkpoint",
                                                  g_variant_new_parsed ("{'author': <%s>}", node), message));
}

/* Stores the missing chunks in small transactions. The last one also makes them the current version. */
static void
save_more_cb (guint64 index, const GError *error, gpointer user_data)
{
  Saving *saving = user_data;
  CsCheckpointSlot *self = saving->slot;
  CsTree *tree = cs_model_get_tree (self->model);
  CsResource *resource = cs_checkpoint_slot_get_resource (self);
  g_autoptr (GError) removed = NULL;
  g_autofree char *owner_key = NULL;
  CsTransaction *change;

  if (resource == NULL)
    g_set_error (&removed, CLUSTER_ERROR, CLUSTER_ERROR_BUSY, _ ("%s is being changed; try again"), self->path);
  if (error != NULL || saving->is_complete || resource == NULL)
    {
      finish_saving (saving, error != NULL ? error : removed);
      return;
    }
  change = cs_transaction_new ();
  cs_checkpoint_store_require_list (tree, self->resource_id, change);
  owner_key = g_strdup_printf ("/groups/%s/Owner", resource->group->id);
  if (!saving->is_forced)
    cs_transaction_add_condition (change, CS_CONDITION_EQUAL, owner_key,
                                  g_variant_new_string (cs_model_get_local_node_id (self->model)), 0);
  saving->is_complete = cs_checkpoint_store_add_chunks (saving->head, tree, saving->chunks, change);
  if (saving->is_complete)
    {
      cs_checkpoint_head_write (saving->head, tree, self->proven != NULL ? self->proven : self->trial, change);
      add_event (saving, change);
    }
  cs_database_submit (self->database, change, 0, save_more_cb, saving);
}

static gboolean
check_save (CsCheckpointSlot *self, const CsCheckpointHead *head, GVariant *options, GError **error)
{
  g_autoptr (GVariant) chunks = g_variant_lookup_value (options, "chunks", G_VARIANT_TYPE (CS_CHECKPOINT_CHUNKS_TYPE));
  g_autoptr (GVariant) base = g_variant_lookup_value (options, "base", G_VARIANT_TYPE (CS_CHECKPOINT_INDEX_TYPE));
  guint64 revision = 0;

  g_variant_lookup (options, "revision", "t", &revision);
  if (chunks == NULL || base == NULL || g_variant_n_children (chunks) == 0
      || g_variant_get_size (base) > FIELD_BYTES_MAX)
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                         _ ("the resource monitor sent an invalid checkpoint"));
  else if (!cs_database_has_contact (self->database))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NO_QUORUM, _ ("%s cannot be saved without quorum"), self->path);
  else if (self->is_saving || revision != head->revision)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT, _ ("%s is being changed; try again"), self->path);
  else
    return cs_checkpoint_store_check_room (head, cs_model_get_tree (self->model), chunks, error);
  return FALSE;
}

static void
save (CsCheckpointSlot *self, GDBusMethodInvocation *invocation, GVariant *options)
{
  g_autoptr (CsCheckpointHead) head = cs_checkpoint_slot_read_head (self);
  CsResource *resource = cs_checkpoint_slot_get_resource (self);
  g_autoptr (GError) error = NULL;
  Saving *saving;

  if (!check_save (self, head, options, &error))
    {
      g_dbus_method_invocation_return_gerror (invocation, error);
      return;
    }
  saving = g_new0 (Saving, 1);
  saving->slot = g_rc_box_acquire (self);
  saving->invocation = invocation;
  saving->options = g_variant_ref (options);
  saving->chunks = g_variant_lookup_value (options, "chunks", NULL);
  saving->base = g_variant_lookup_value (options, "base", NULL);
  g_variant_lookup (options, "is-forced", "b", &saving->is_forced);
  g_variant_unref (head->current);
  head->current = g_variant_ref_sink (cs_checkpoint_list_digests (saving->chunks));
  /* The first version of a running resource is the best one known. */
  if (head->revision == 0 && resource != NULL && resource->state == CS_RESOURCE_ONLINE)
    {
      g_variant_unref (head->good);
      head->good = g_variant_ref (head->current);
    }
  g_free (head->node);
  head->node = g_strdup (cs_model_get_local_node_id (self->model));
  head->serial++;
  saving->head = g_steal_pointer (&head);
  self->is_saving = TRUE;
  save_more_cb (0, NULL, saving);
}

/* After a conflict, another node has migrated the checkpoint, or has changed it. */
static void
migrated_cb (guint64 index, const GError *error, gpointer user_data)
{
  g_autofree Migrating *migrating = user_data;

  if (error == NULL || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT))
    cs_checkpoint_answer (migrating->slot, migrating->invocation);
  else
    g_dbus_method_invocation_return_gerror (migrating->invocation, error);
  cs_checkpoint_slot_unref (migrating->slot);
}

/* No pass may begin before the newest files are a version. Returns: whether it has taken over @invocation */
static gboolean
migrate (CsCheckpointSlot *self, GDBusMethodInvocation *invocation)
{
  CsTree *tree = cs_model_get_tree (self->model);
  CsTransaction *change = cs_migrate_checkpoint (tree, self->resource_id, self->path);
  Migrating *migrating;

  if (change == NULL)
    return FALSE;
  cs_checkpoint_store_require_list (tree, self->resource_id, change);
  migrating = g_new (Migrating, 1);
  *migrating = (Migrating){ g_rc_box_acquire (self), invocation };
  cs_database_submit (self->database, change, 0, migrated_cb, migrating);
  return TRUE;
}

/* Takes over @invocation, a call of ResourceMonitor.Ask with one of the three methods. */
void
cs_checkpoint_answer (CsCheckpointSlot *self, GDBusMethodInvocation *invocation)
{
  g_autoptr (GVariant) options = dup_options (invocation);
  g_autofree char *method = NULL;
  gboolean is_start = FALSE;

  g_variant_get_child (g_dbus_method_invocation_get_parameters (invocation), 0, "s", &method);
  g_variant_lookup (options, "start", "b", &is_start);
  if (g_str_equal (method, "SaveCheckpoint"))
    save (self, invocation, options);
  else if (g_str_equal (method, "NoteCheckpoint"))
    note (self, invocation, options);
  else if (self->is_saving && !is_start)
    g_ptr_array_add (self->waiting, invocation);
  else if (!migrate (self, invocation))
    load (self, invocation, is_start);
}

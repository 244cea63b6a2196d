/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-checkpoint-slot.h"
#include "cs-clone.h"

typedef struct
{
  CsCheckpointSlot *slot;
  GVariant *record;
} Writing;

static void
slot_clear (gpointer data)
{
  CsCheckpointSlot *self = data;

  g_clear_pointer (&self->record, g_variant_unref);
  g_clear_pointer (&self->trial, g_variant_unref);
  g_clear_pointer (&self->proven, g_variant_unref);
  g_ptr_array_unref (self->waiting);
  g_free (self->resource_id);
  g_free (self->path);
  g_free (self->record_key);
  g_object_unref (self->model);
  g_object_unref (self->database);
}

static char *
build_node_key (CsCheckpointSlot *self, const char *root)
{
  g_autofree char *folder = cs_checkpoint_build_folder (root, self->resource_id, self->path);

  return g_strconcat (folder, "/nodes/", cs_model_get_local_node_id (self->model), NULL);
}

static gboolean
is_author (CsCheckpointSlot *self)
{
  g_autoptr (GVariant) record = cs_checkpoint_slot_dup_record (self);
  gboolean value = FALSE;

  g_variant_lookup (record, "is-author", "b", &value);
  return value;
}

static gboolean
is_empty (GVariant *value)
{
  if (g_variant_is_of_type (value, G_VARIANT_TYPE_STRING))
    return *g_variant_get_string (value, NULL) == '\0';
  return g_variant_is_of_type (value, G_VARIANT_TYPE_ARRAY) && g_variant_n_children (value) == 0;
}

/* The part of @record that the engine lists as problems has a key of its own, because it rarely changes. */
static void
write_troubles (CsCheckpointSlot *self, GVariant *record, CsTransaction *change)
{
  g_auto (GVariantBuilder) copies = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a(ss)"));
  g_autofree char *key = build_node_key (self, CS_CHECKPOINT_TROUBLES), *failed = NULL, *unsaved = NULL;
  g_autoptr (GVariantIter) iter = NULL;
  g_autoptr (GVariant) troubles = NULL;
  GVariant *stored = cs_tree_lookup (cs_model_get_tree (self->model), key, NULL);
  const char *copy, *cause;
  gboolean has_copies = FALSE;

  if (!g_variant_lookup (record, "failed", "s", &failed))
    failed = g_strdup ("");
  if (!g_variant_lookup (record, "unsaved", "s", &unsaved))
    unsaved = g_strdup ("");
  g_variant_lookup (record, "copies", CS_CHECKPOINT_COPIES_TYPE, &iter);
  for (; iter != NULL && g_variant_iter_next (iter, "(&s&s@" CS_CHECKPOINT_INDEX_TYPE ")", &copy, &cause, NULL);
       has_copies = TRUE)
    g_variant_builder_add (&copies, "(ss)", copy, cause);
  troubles = g_variant_ref_sink (g_variant_new (CS_CHECKPOINT_TROUBLES_TYPE, failed, unsaved, &copies));
  if (*failed == '\0' && *unsaved == '\0' && !has_copies)
    cs_transaction_delete (change, key);
  else if (stored == NULL || !g_variant_equal (stored, troubles))
    cs_transaction_set (change, key, troubles);
}

static void
written_cb (guint64 index, const GError *error, gpointer user_data)
{
  g_autofree Writing *writing = user_data;
  CsCheckpointSlot *self = writing->slot;

  self->is_writing = FALSE;
  if (error == NULL && self->record == writing->record)
    g_clear_pointer (&self->record, g_variant_unref);
  if (error == NULL)
    cs_checkpoint_slot_flush (self);
  g_variant_unref (writing->record);
  cs_checkpoint_slot_unref (self);
}

CsCheckpointSlot *
cs_checkpoint_slot_new (CsModel *model, CsDatabase *database, const char *resource_id, const char *path)
{
  CsCheckpointSlot *self = g_rc_box_new0 (CsCheckpointSlot);

  self->model = g_object_ref (model);
  self->database = g_object_ref (database);
  self->resource_id = g_strdup (resource_id);
  self->path = g_strdup (path);
  self->record_key = build_node_key (self, CS_CHECKPOINT_VERSIONS);
  self->waiting = g_ptr_array_new ();
  return self;
}

void
cs_checkpoint_slot_unref (gpointer self)
{
  g_rc_box_release_full (self, slot_clear);
}

/* Returns: (nullable): the resource, or its part on this node; %NULL if it no longer has this checkpoint */
CsResource *
cs_checkpoint_slot_get_resource (CsCheckpointSlot *self)
{
  CsResource *resource = cs_model_get_resource (self->model, self->resource_id);
  g_autofree const char **paths =
    resource != NULL ? cs_properties_get_strv (&resource->properties, CS_RESOURCE_CHECKPOINTS) : NULL;

  if (paths == NULL || resource->group == NULL || !g_strv_contains (paths, self->path))
    return NULL;
  return cs_resource_get_part_on (resource, cs_model_get_local_node_id (self->model));
}

CsCheckpointHead *
cs_checkpoint_slot_read_head (CsCheckpointSlot *self)
{
  return cs_checkpoint_head_read (cs_model_get_tree (self->model), self->resource_id, self->path);
}

/* Returns: (transfer full): `a{sv}` */
GVariant *
cs_checkpoint_slot_dup_record (CsCheckpointSlot *self)
{
  GVariant *record =
    self->record != NULL ? self->record : cs_tree_lookup (cs_model_get_tree (self->model), self->record_key, NULL);

  if (record == NULL || !g_variant_is_of_type (record, G_VARIANT_TYPE_VARDICT))
    record = g_variant_new ("a{sv}", NULL);
  return g_variant_ref_sink (record);
}

/* Changes one field of the record. cs_checkpoint_slot_flush() stores it. A floating @value is taken over. */
void
cs_checkpoint_slot_set (CsCheckpointSlot *self, const char *key, GVariant *value)
{
  g_autoptr (GVariant) record = cs_checkpoint_slot_dup_record (self), owned = g_variant_ref_sink (value);
  g_autoptr (GVariant) before = g_variant_lookup_value (record, key, NULL);
  g_auto (GVariantDict) fields = G_VARIANT_DICT_INIT (record);

  if (before != NULL ? g_variant_equal (before, owned) : is_empty (owned))
    return;
  g_variant_dict_insert_value (&fields, key, owned);
  g_clear_pointer (&self->record, g_variant_unref);
  self->record = g_variant_ref_sink (g_variant_dict_end (&fields));
}

/* Stores a changed record. After a failure, the next call tries again. */
void
cs_checkpoint_slot_flush (CsCheckpointSlot *self)
{
  CsTransaction *change;
  Writing *writing;

  if (self->record == NULL || self->is_writing || cs_checkpoint_slot_get_resource (self) == NULL
      || !cs_database_has_contact (self->database))
    return;
  change = cs_transaction_new ();
  cs_checkpoint_store_require_list (cs_model_get_tree (self->model), self->resource_id, change);
  cs_transaction_set (change, self->record_key, self->record);
  write_troubles (self, self->record, change);
  writing = g_new0 (Writing, 1);
  writing->slot = g_rc_box_acquire (self);
  writing->record = g_variant_ref (self->record);
  self->is_writing = TRUE;
  cs_database_submit (self->database, change, 0, written_cb, writing);
}

gboolean
cs_checkpoint_slot_is_owner (CsCheckpointSlot *self)
{
  CsResource *resource = cs_checkpoint_slot_get_resource (self);

  return resource != NULL
         && g_str_equal (cs_group_get_owner (resource->group), cs_model_get_local_node_id (self->model));
}

/* Of a clone's instances, the one on which the checkpoint was added saves it first, if it runs. */
static gboolean
yields_first_save (CsCheckpointSlot *self, const CsCheckpointHead *head)
{
  g_autofree char *key = g_strconcat (head->folder, "/added-on", NULL);
  GVariant *value = head->serial == 0 ? cs_tree_lookup (cs_model_get_tree (self->model), key, NULL) : NULL;
  CsResource *other;
  CsNode *node;

  if (value == NULL || !g_variant_is_of_type (value, G_VARIANT_TYPE_STRING))
    return FALSE;
  node = cs_model_get_node (self->model, g_variant_get_string (value, NULL));
  if (node == NULL || node->is_local || !node->is_up)
    return FALSE;
  other = cs_resource_get_part_on (cs_model_get_resource (self->model, self->resource_id), node->id);
  return cs_resource_is_instance (other) && cs_resource_is_started (other);
}

/* Whether edits on this node are saved without a command. An owner qualifies once it has run the resource or has had
 * no edits, so that the arrival of a group does not spread what was changed on a standby. */
gboolean
cs_checkpoint_slot_may_save (CsCheckpointSlot *self, const CsCheckpointHead *head)
{
  if (!cs_checkpoint_slot_is_owner (self) || yields_first_save (self, head))
    return FALSE;
  return cs_checkpoint_slot_get_resource (self)->state == CS_RESOURCE_ONLINE || is_author (self);
}

/* Records whether this node is such an owner. */
void
cs_checkpoint_slot_follow_owner (CsCheckpointSlot *self)
{
  gboolean is_owner = cs_checkpoint_slot_is_owner (self);

  if (is_owner != is_author (self)
      && (!is_owner || cs_checkpoint_slot_get_resource (self)->state == CS_RESOURCE_ONLINE))
    cs_checkpoint_slot_set (self, "is-author", g_variant_new_boolean (is_owner));
}

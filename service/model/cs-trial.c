/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-attributes.h"
#include "cs-kind.h"
#include "cs-model-private.h"
#include "cs-trial.h"

/* How to take back one key. */
typedef struct
{
  CsAppliedChange change; /* first, so that an array of these can stand in a CsApplied */
  guint64 key_revision;
  guint64 *object_revision; /* nullable: the field of an object that existed before the trial */
  guint64 old_object_revision;
} Undo;

struct _CsTrial
{
  CsModel *model;
  guint64 revision;
  GHashTable *names; /* the model's index of names, set aside */
  GPtrArray *undos;
  GHashTable *deleted;   /* set of ids */
  GHashTable *started;   /* set of ids */
  CsFenceDevice *device; /* (nullable) */
};

static void
undo_free (gpointer data)
{
  Undo *undo = data;

  g_free (undo->change.key);
  g_clear_pointer (&undo->change.before, g_variant_unref);
  g_free (undo);
}

/**
 * cs_trial_split_key:
 * @key: a key of the tree
 * @kind: (out): the kind of its object
 * @property: (out): the rest of @key below the object; empty for the object itself
 *
 * Returns: (transfer full) (nullable): the id of the node, group or resource that @key belongs to,
 *   "" for the cluster, or %NULL for any other key
 */
char *
cs_trial_split_key (const char *key, CsObjectKind *kind, const char **property)
{
  const char *id = cs_kind_split_key (key, kind);
  gsize length;

  if (id == NULL
      || (*kind != CS_OBJECT_CLUSTER && *kind != CS_OBJECT_NODE && *kind != CS_OBJECT_GROUP
          && *kind != CS_OBJECT_RESOURCE))
    return NULL;
  length = *kind == CS_OBJECT_CLUSTER ? 0 : strcspn (id, "/");
  *property = id + length + (id[length] == '/' ? 1 : 0);
  return g_strndup (id, length);
}

/**
 * cs_trial_begin:
 * @model: the model
 *
 * Returns: (transfer full): a trial; end it with cs_trial_end()
 */
CsTrial *
cs_trial_begin (CsModel *model)
{
  CsTrial *self = g_new0 (CsTrial, 1);

  self->model = model;
  self->revision = model->revision;
  self->names = model->names;
  self->undos = g_ptr_array_new_with_free_func (undo_free);
  self->deleted = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->started = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  model->names = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  model->trial = self;
  return self;
}

/* Makes the trial apply changes of @device too. They must not delete it. */
void
cs_trial_include_device (CsTrial *self, CsFenceDevice *device)
{
  self->device = device;
}

static gboolean
is_key_of_device (CsTrial *self, const char *key)
{
  CsObjectKind kind;
  const char *id = self->device != NULL ? cs_kind_split_key (key, &kind) : NULL;

  return id != NULL && kind == CS_OBJECT_FENCE_DEVICE && g_str_has_prefix (id, self->device->id)
         && id[strlen (self->device->id)] == '/';
}

/* Returns: (nullable): where the revision of an object is kept, unless the trial has changed it */
static guint64 *
find_object_revision (CsTrial *self, CsObjectKind kind, const char *id)
{
  gpointer object = NULL;
  guint64 *revision = &self->model->cluster_revision;

  if (kind != CS_OBJECT_CLUSTER)
    object = g_hash_table_lookup (cs_model_get_objects (self->model, kind), id);
  if (kind != CS_OBJECT_CLUSTER && object == NULL)
    return NULL;
  if (kind == CS_OBJECT_NODE)
    revision = &((CsNode *) object)->revision;
  else if (kind == CS_OBJECT_GROUP)
    revision = &((CsGroup *) object)->revision;
  else if (kind == CS_OBJECT_RESOURCE)
    revision = &((CsResource *) object)->revision;
  return *revision <= self->revision ? revision : NULL;
}

/* Removing an object would lose its run-time state, so it is only marked as deleted. */
static void
note_deletion (CsTrial *self, const CsChange *change)
{
  const char *property;
  CsObjectKind kind;
  g_autofree char *id = cs_trial_split_key (change->key, &kind, &property);

  if (id != NULL && kind != CS_OBJECT_CLUSTER && change->kind != CS_CHANGE_SET
      && (*property == '\0' || g_str_equal (property, "Name")))
    g_hash_table_add (self->deleted, g_steal_pointer (&id));
}

/* Returns: (transfer none) (nullable): how to take it back; %NULL if nothing was changed */
static Undo *
apply_change (CsTrial *self, const CsChange *change)
{
  CsTree *tree = self->model->tree;
  const char *property;
  CsObjectKind kind;
  g_autofree char *id = cs_trial_split_key (change->key, &kind, &property);
  guint64 key_revision;
  GVariant *before = cs_tree_lookup (tree, change->key, &key_revision);
  gboolean is_device = is_key_of_device (self, change->key);
  Undo *undo;

  if ((id != NULL ? g_hash_table_contains (self->deleted, id)
                  : !is_device && !g_str_has_prefix (change->key, CS_ATTRIBUTES_FOLDER))
      || before == change->value
      || (before != NULL && change->value != NULL && g_variant_equal (before, change->value)))
    return NULL;
  /* These two add and remove networks and interfaces, which have run-time state too. */
  if (id != NULL && kind == CS_OBJECT_NODE && (g_str_equal (property, "Name") || g_str_equal (property, "Addresses")))
    return NULL;
  undo = g_new0 (Undo, 1);
  undo->change.key = g_strdup (change->key);
  undo->change.before = before != NULL ? g_variant_ref (before) : NULL;
  undo->key_revision = key_revision;
  undo->object_revision = id != NULL ? find_object_revision (self, kind, id) : NULL;
  if (is_device && self->device->revision <= self->revision)
    undo->object_revision = &self->device->revision;
  undo->old_object_revision = undo->object_revision != NULL ? *undo->object_revision : 0;
  g_ptr_array_add (self->undos, undo);
  if (change->value != NULL)
    cs_tree_set (tree, change->key, change->value, self->model->revision + 1);
  else
    cs_tree_remove (tree, change->key);
  return undo;
}

/**
 * cs_trial_apply:
 * @self: a trial
 * @change: changes to the cluster, nodes, groups, resources and attributes; other keys and all conditions are
 *   ignored
 *
 * Applies @change as the next revision. Deleted objects stay: see cs_trial_is_deleted().
 *
 * Returns: whether any value changed
 */
gboolean
cs_trial_apply (CsTrial *self, CsTransaction *change)
{
  g_autoptr (GPtrArray) changed = g_ptr_array_new ();
  CsApplied applied = { .index = self->model->revision + 1, .changes = changed };

  for (guint i = 0; i < change->changes->len; i++)
    note_deletion (self, change->changes->pdata[i]);
  for (guint i = 0; i < change->changes->len; i++)
    {
      Undo *undo = apply_change (self, change->changes->pdata[i]);

      if (undo != NULL)
        g_ptr_array_add (changed, undo);
    }
  cs_model_applied (self->model, &applied);
  return changed->len > 0;
}

/**
 * cs_trial_is_deleted:
 * @self: a trial
 * @id: of a node, a group or a resource
 *
 * Returns: whether a change of the trial deletes it
 */
gboolean
cs_trial_is_deleted (CsTrial *self, const char *id)
{
  const CsGroup *group = g_hash_table_size (self->deleted) > 0 ? cs_model_get_group (self->model, id) : NULL;
  const CsResource *resource = g_hash_table_size (self->deleted) > 0 ? cs_model_get_resource (self->model, id) : NULL;

  if (group != NULL && group->clone != NULL)
    id = group->clone->id;
  else if (resource != NULL && resource->definition != NULL)
    id = resource->definition->id;
  return g_hash_table_contains (self->deleted, id);
}

/* Returns the trial that is under way, or NULL. */
CsTrial *
cs_trial_get (CsModel *model)
{
  return model->trial;
}

/* Supposes that an operator has asked to start the group, which ends its wait after a cold start. */
void
cs_trial_ask_start (CsTrial *self, const char *group)
{
  g_hash_table_add (self->started, g_strdup (group));
}

/* @self: (nullable) */
gboolean
cs_trial_is_start_asked (CsTrial *self, const char *group)
{
  return self != NULL && g_hash_table_contains (self->started, group);
}

/**
 * cs_trial_end:
 * @self: (transfer full): a trial
 *
 * Restores the tree and the objects with their revisions. Objects that the trial created are freed.
 */
void
cs_trial_end (CsTrial *self)
{
  CsModel *model = self->model;
  CsApplied applied = { .index = self->revision, .changes = self->undos };

  for (guint i = self->undos->len; i-- > 0;)
    {
      Undo *undo = self->undos->pdata[i];

      if (undo->change.before != NULL)
        cs_tree_set (model->tree, undo->change.key, undo->change.before, undo->key_revision);
      else
        cs_tree_remove (model->tree, undo->change.key);
    }
  cs_model_applied (model, &applied);
  for (guint i = 0; i < self->undos->len; i++)
    {
      Undo *undo = self->undos->pdata[i];

      if (undo->object_revision != NULL)
        *undo->object_revision = undo->old_object_revision;
    }
  g_hash_table_unref (model->names);
  model->names = self->names;
  model->trial = NULL;
  g_ptr_array_unref (self->undos);
  g_hash_table_unref (self->deleted);
  g_hash_table_unref (self->started);
  g_free (self);
}

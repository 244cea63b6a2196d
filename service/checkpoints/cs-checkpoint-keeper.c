/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-checkpoint-keeper.h"
#include "cs-checkpoint.h"

#define TRY_AGAIN_MS 5000

struct _CsCheckpointKeeper
{
  CsModel *model;
  CsDatabase *database;
  GHashTable *waiting; /* key in the database → Saved: not known to be there yet */
  guint again_id;
  gboolean is_closed;
};

/* What a monitor has saved; a newer one takes its place. */
typedef struct
{
  CsCheckpointKeeper *keeper;
  char *key;
  char *resource_id;
  char *path;
  GVariant *files;
  gboolean is_under_way;
} Saved;

static void
saved_clear (gpointer data)
{
  Saved *saved = data;

  g_free (saved->key);
  g_free (saved->resource_id);
  g_free (saved->path);
  g_variant_unref (saved->files);
}

static void
saved_unref (gpointer data)
{
  g_rc_box_release_full (data, saved_clear);
}

/**
 * cs_checkpoint_keeper_new:
 * @model: the cluster
 * @database: its database
 *
 * Returns: (transfer full): a keeper
 */
CsCheckpointKeeper *
cs_checkpoint_keeper_new (CsModel    *model,
                          CsDatabase *database)
{
  CsCheckpointKeeper *self = g_rc_box_new0 (CsCheckpointKeeper);

  self->model = g_object_ref (model);
  self->database = g_object_ref (database);
  self->waiting = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, saved_unref);
  return self;
}

static void
keeper_clear (gpointer data)
{
  CsCheckpointKeeper *self = data;

  g_hash_table_unref (self->waiting);
  g_object_unref (self->model);
  g_object_unref (self->database);
}

/**
 * cs_checkpoint_keeper_free:
 * @self: (transfer full): a keeper
 *
 * Frees @self. What is not in the database yet is told again by the monitor when a service attaches to it.
 */
void
cs_checkpoint_keeper_free (CsCheckpointKeeper *self)
{
  self->is_closed = TRUE;
  g_clear_handle_id (&self->again_id, g_source_remove);
  g_rc_box_release_full (self, keeper_clear);
}

static void submit (Saved *saved);

static gboolean
again_cb (gpointer user_data)
{
  CsCheckpointKeeper *self = user_data;
  g_autoptr(GList) all = g_hash_table_get_values (self->waiting);

  self->again_id = 0;
  for (GList *l = all; l != NULL; l = l->next)
    if (!((Saved *) l->data)->is_under_way)
      submit (l->data);
  return G_SOURCE_REMOVE;
}

static void
submitted (guint64       index,
           const GError *error,
           gpointer      user_data)
{
  Saved *saved = user_data;
  CsCheckpointKeeper *self = saved->keeper;
  gboolean is_newest = g_hash_table_lookup (self->waiting, saved->key) == saved;

  saved->is_under_way = FALSE;
  if (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT))
    g_message (_("The saved data of checkpoint %s was discarded, because its resource has moved to another node or no "
                 "longer has checkpoints"), saved->path);
  if (is_newest && (error == NULL || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT)))
    g_hash_table_remove (self->waiting, saved->key);
  else if (is_newest && !self->is_closed && self->again_id == 0)
    self->again_id = g_timeout_add (TRY_AGAIN_MS, again_cb, self);
  saved_unref (saved);
  g_rc_box_release_full (self, keeper_clear);
}

/* Judged when it is applied: the resource must still be this node's, and have checkpoints. */
static void
submit (Saved *saved)
{
  CsCheckpointKeeper *self = saved->keeper;
  CsResource *resource = cs_model_get_resource (self->model, saved->resource_id);
  CsTransaction *change;
  g_autofree char *owner_key = NULL, *list_key = NULL;

  if (resource == NULL || resource->group == NULL)
    {
      g_hash_table_remove (self->waiting, saved->key);
      return;
    }
  change = cs_transaction_new ();
  owner_key = g_strdup_printf ("/groups/%s/Owner", resource->group->id);
  list_key = g_strdup_printf ("/resources/%s/Checkpoints", resource->id);
  cs_transaction_add_condition (change, CS_CONDITION_EQUAL, owner_key, g_variant_new_string (cs_model_get_local_node_id (self->model)), 0);
  cs_transaction_add_condition (change, CS_CONDITION_EXISTS, list_key, NULL, 0);
  cs_transaction_set (change, saved->key, g_variant_new ("(s@" CS_CHECKPOINT_FILES_TYPE ")", cs_model_get_local_node_id (self->model), saved->files));
  saved->is_under_way = TRUE;
  g_rc_box_acquire (self);
  cs_database_submit (self->database, change, 0, submitted, g_rc_box_acquire (saved));
}

/**
 * cs_checkpoint_keeper_keep:
 * @self: a keeper
 * @resource_id: a resource that runs here, or has just been stopped
 * @path: what its monitor calls a checkpoint; not believed
 * @files: %CS_CHECKPOINT_FILES_TYPE
 *
 * Saves a checkpoint; when that is not possible now, then later.
 */
void
cs_checkpoint_keeper_keep (CsCheckpointKeeper *self,
                           const char         *resource_id,
                           const char         *path,
                           GVariant           *files)
{
  CsResource *resource = cs_model_get_resource (self->model, resource_id);
  g_autofree const char **paths = resource != NULL ? cs_properties_get_strv (&resource->properties, CS_RESOURCE_CHECKPOINTS) : NULL;
  Saved *saved;

  if (paths == NULL || !g_strv_contains (paths, path) || g_variant_get_size (files) > CS_TREE_VALUE_MAX - 1024)
    return;
  saved = g_rc_box_new0 (Saved);
  saved->keeper = self;
  saved->key = cs_checkpoint_build_key (resource_id, path);
  saved->resource_id = g_strdup (resource_id);
  saved->path = g_strdup (path);
  saved->files = g_variant_ref (files);
  g_hash_table_replace (self->waiting, saved->key, saved);
  submit (saved);
}

/**
 * cs_checkpoint_keeper_hurry:
 * @self: a keeper
 *
 * What could not be saved before is tried now. To be called before a group may be handed over, after which it would be refused.
 */
void
cs_checkpoint_keeper_hurry (CsCheckpointKeeper *self)
{
  if (self->again_id == 0)
    return;
  g_source_remove (self->again_id);
  again_cb (self);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cs-checkpoint.h"
#include "cs-entry.h"
#include "cs-key.h"
#include "cs-restore-staging.h"

/* A larger entry of the log could delay the renewal of leases. */
#define BATCH_BYTES (512UL * 1024)
/* What an entry needs for a change besides its key and value, and for everything but its changes. */
#define CHANGE_OVERHEAD 32
#define ENTRY_OVERHEAD (1024UL * 1024)

typedef struct
{
  CsDatabase *database;
  GQueue batches; /* CsTransaction */
  gboolean changes_data;
  guint timeout_ms;
  CsDatabaseDone done;
  gpointer user_data;
} Staging;

static gsize
measure (const CsChange *change)
{
  return strlen (change->key) + (change->value != NULL ? g_variant_get_size (change->value) : 0) + CHANGE_OVERHEAD;
}

/* A chunk of a checkpoint has no effect until a head lists it. */
static gboolean
is_chunk (const CsChange *change)
{
  return change->kind == CS_CHANGE_SET && g_str_has_prefix (change->key, CS_CHECKPOINT_VERSIONS)
         && strstr (change->key, "/chunks/") != NULL;
}

/* Applications' keys, the saved state of modules, and checkpoints in the format of earlier releases. */
static gboolean
is_data (const CsChange *change)
{
  return cs_key_is_application (change->key)
         || (change->kind == CS_CHANGE_SET && g_str_has_prefix (change->key, "/checkpoints/")
             && !g_str_has_prefix (change->key, CS_CHECKPOINT_VERSIONS));
}

/* Data takes effect at once, so it leaves the restore only if that would not fit otherwise. */
static gboolean
is_oversized (const CsTransaction *restore)
{
  gsize size = ENTRY_OVERHEAD;

  for (guint i = 0; i < restore->changes->len; i++)
    size += is_chunk (restore->changes->pdata[i]) ? 0 : measure (restore->changes->pdata[i]);
  return size > CS_ENTRY_PAYLOAD_MAX;
}

static void
submit_next (guint64 index, const GError *error, gpointer user_data)
{
  Staging *self = user_data;
  g_autoptr (GError) problem = error != NULL ? g_error_copy (error) : NULL;

  if (problem == NULL && !g_queue_is_empty (&self->batches))
    {
      cs_database_submit (self->database, g_queue_pop_head (&self->batches), self->timeout_ms, submit_next, self);
      return;
    }
  if (problem != NULL && self->changes_data)
    g_prefix_error (
      &problem, "%s",
      _ ("A part of the backup's data may have been restored, so repeat the restore. Its last step failed: "));
  self->done (index, problem, self->user_data);
  g_queue_clear_full (&self->batches, (GDestroyNotify) cs_transaction_free);
  g_object_unref (self->database);
  g_free (self);
}

/* A batch expects the same revision as @restore, except of the keys that the batches change. */
static CsTransaction *
add_batch (Staging *self, const CsTransaction *restore, const char *author)
{
  CsTransaction *batch = cs_transaction_new ();

  batch->author = g_strdup (author != NULL ? author : "-");
  for (guint i = 0; i < restore->conditions->len; i++)
    {
      const CsCondition *condition = restore->conditions->pdata[i];

      if (condition->kind == CS_CONDITION_UNCHANGED_SINCE
          && !(self->changes_data && g_str_equal (condition->key, "/applications")))
        cs_transaction_add_condition (batch, condition->kind, condition->key, NULL, condition->revision);
    }
  g_queue_push_tail (&self->batches, batch);
  return batch;
}

/* Makes @restore fail if the staged chunks of its checkpoints are swept away as unused before it is committed. */
void
cs_restore_staging_require_chunks (CsTransaction *restore, CsTree *tree)
{
  for (guint i = 0; i < restore->changes->len; i++)
    {
      const CsChange *change = restore->changes->pdata[i];
      g_autofree char *folder = g_path_get_dirname (change->key);
      g_autofree const char **digests = NULL;

      if (change->kind != CS_CHANGE_SET || !g_str_has_prefix (change->key, CS_CHECKPOINT_VERSIONS)
          || !g_variant_is_of_type (change->value, G_VARIANT_TYPE (CS_CHECKPOINT_HEAD_TYPE)))
        continue;
      g_variant_get_child (change->value, 2, "^a&s", &digests);
      for (guint j = 0; digests[j] != NULL; j++)
        {
          g_autofree char *key = g_strconcat (folder, "/chunks/", digests[j], NULL);

          if (cs_tree_lookup (tree, key, NULL) != NULL)
            cs_transaction_add_condition (restore, CS_CONDITION_EXISTS, key, NULL, 0);
        }
    }
}

gboolean
cs_restore_staging_is_needed (const CsTransaction *restore)
{
  gboolean with_data = is_oversized (restore);

  for (guint i = 0; i < restore->changes->len; i++)
    if (is_chunk (restore->changes->pdata[i]) || (with_data && is_data (restore->changes->pdata[i])))
      return TRUE;
  return FALSE;
}

/* Commits the bulk of @restore in small entries, each within @timeout_ms. The caller then builds the restore again,
 * which leaves out what the database already has. */
void
cs_restore_staging_run (CsDatabase *database,
                        const CsTransaction *restore,
                        const char *author,
                        guint timeout_ms,
                        CsDatabaseDone done,
                        gpointer user_data)
{
  Staging *self = g_new (Staging, 1);
  CsTransaction *batch = NULL;
  gsize size = 0;

  *self = (Staging){ g_object_ref (database), G_QUEUE_INIT, is_oversized (restore), timeout_ms, done, user_data };
  for (guint i = 0; i < restore->changes->len; i++)
    {
      const CsChange *change = restore->changes->pdata[i];

      if (!is_chunk (change) && !(self->changes_data && is_data (change)))
        continue;
      if (batch == NULL || size >= BATCH_BYTES)
        {
          batch = add_batch (self, restore, author);
          size = 0;
        }
      size += measure (change);
      if (change->kind == CS_CHANGE_SET)
        cs_transaction_set (batch, change->key, change->value);
      else
        cs_transaction_delete (batch, change->key);
    }
  submit_next (cs_database_get_revision (database), NULL, self);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gstdio.h>
#include <string.h>

#include "admin-drafts.h"

/* So long nothing is saved under a key before it is written: people type faster than disks like. */
#define PAUSE_MS 500

/**
 * AdminDrafts:
 *
 * What people typed and did not finish, each under a key, in a file of its own in the user's state directory. It is written shortly after the typing ends,
 * as a whole or not at all, so that a crash takes no more than the last word. Never save a secret: it would lie on the disk.
 */
struct _AdminDrafts
{
  GObject parent_instance;

  char *folder;         /* (owned) */
  GHashTable *unsaved;  /* (owned) (element-type utf8 GVariant): what is not in its file yet, by key */
  GHashTable *writing;  /* (owned) (element-type utf8 GVariant): drafts that are being written; NULL for one that was forgotten since */
  guint save_id;
};

typedef struct
{
  AdminDrafts *drafts; /* (owned) */
  char *key;           /* (owned) */
} Writing;

G_DEFINE_FINAL_TYPE (AdminDrafts, admin_drafts, G_TYPE_OBJECT)

static void save_soon (AdminDrafts *self);

static void
admin_drafts_finalize (GObject *object)
{
  AdminDrafts *self = ADMIN_DRAFTS (object);

  admin_drafts_flush (self);
  g_hash_table_unref (self->unsaved);
  g_hash_table_unref (self->writing);
  g_free (self->folder);
  G_OBJECT_CLASS (admin_drafts_parent_class)->finalize (object);
}

static void
admin_drafts_class_init (AdminDraftsClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_drafts_finalize;
}

static void
unref_draft (gpointer draft)
{
  g_clear_pointer (&draft, g_variant_unref);
}

static void
admin_drafts_init (AdminDrafts *self)
{
  self->unsaved = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
  self->writing = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, unref_draft);
}

/**
 * admin_drafts_new:
 * @folder: where the files are
 *
 * Returns: (transfer full): the drafts that are there
 */
AdminDrafts *
admin_drafts_new (const char *folder)
{
  AdminDrafts *self = g_object_new (ADMIN_TYPE_DRAFTS, NULL);

  self->folder = g_strdup (folder);
  return self;
}

/**
 * admin_drafts_get_default:
 *
 * Returns: (transfer none): the drafts of this user, for as long as the program runs
 */
AdminDrafts *
admin_drafts_get_default (void)
{
  static AdminDrafts *drafts;

  if (drafts == NULL)
    {
      g_autofree char *folder = g_build_filename (g_get_user_state_dir (), "cluster-administrator", "drafts", NULL);

      drafts = admin_drafts_new (folder);
    }
  return drafts;
}

/* A key may hold anything, as the name of a cluster. */
static char *
get_file (AdminDrafts *self,
          const char  *key)
{
  g_autofree char *name = g_compute_checksum_for_string (G_CHECKSUM_SHA256, key, -1);

  return g_build_filename (self->folder, name, NULL);
}

static GBytes *
print (GVariant *draft)
{
  char *text = g_variant_print (draft, TRUE);

  return g_bytes_new_take (text, strlen (text));
}

/**
 * admin_drafts_load:
 * @self: the drafts
 * @key: whose, as `new-group`
 *
 * Returns: (transfer full) (nullable): what was saved last; %NULL when that was forgotten, or cannot be read
 */
GVariant *
admin_drafts_load (AdminDrafts *self,
                   const char  *key)
{
  GVariant *unsaved = g_hash_table_lookup (self->unsaved, key);
  g_autofree char *file = get_file (self, key), *text = NULL;
  g_autoptr(GError) error = NULL;
  GVariant *draft;

  if (unsaved != NULL)
    return g_variant_ref (unsaved);
  /* The file is out of date until the write has ended. */
  if (g_hash_table_lookup_extended (self->writing, key, NULL, (gpointer *) &draft))
    return draft != NULL ? g_variant_ref (draft) : NULL;
  if (!g_file_get_contents (file, &text, NULL, &error))
    {
      if (!g_error_matches (error, G_FILE_ERROR, G_FILE_ERROR_NOENT))
        g_message ("%s", error->message);
      return NULL;
    }
  draft = g_variant_parse (NULL, text, NULL, NULL, &error);
  if (draft == NULL)
    g_message ("%s is no draft: %s", file, error->message);
  return draft;
}

static void
written_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  Writing *writing = user_data;
  g_autoptr(GError) error = NULL;

  if (!g_file_replace_contents_finish (G_FILE (source), result, NULL, &error))
    g_message ("A draft is not kept: %s", error->message);
  else if (g_hash_table_lookup (writing->drafts->writing, writing->key) == NULL)
    g_unlink (g_file_peek_path (G_FILE (source)));
  g_hash_table_remove (writing->drafts->writing, writing->key);
  if (g_hash_table_size (writing->drafts->unsaved) > 0)
    save_soon (writing->drafts);
  g_object_unref (writing->drafts);
  g_free (writing->key);
  g_free (writing);
}

static void
write_draft (AdminDrafts *self,
             const char  *key,
             GVariant    *draft)
{
  g_autofree char *name = get_file (self, key);
  g_autoptr(GFile) file = g_file_new_for_path (name);
  g_autoptr(GBytes) text = print (draft);
  Writing *writing = g_new (Writing, 1);

  writing->drafts = g_object_ref (self);
  writing->key = g_strdup (key);
  g_hash_table_insert (self->writing, g_strdup (key), g_variant_ref (draft));
  g_file_replace_contents_bytes_async (file, text, NULL, FALSE, G_FILE_CREATE_PRIVATE | G_FILE_CREATE_REPLACE_DESTINATION, NULL, written_cb, writing);
}

/* One writer a file; what comes while it writes waits for it. */
static gboolean
save_cb (gpointer user_data)
{
  AdminDrafts *self = user_data;
  GHashTableIter iter;
  const char *key;
  GVariant *draft;

  self->save_id = 0;
  g_mkdir_with_parents (self->folder, 0700);
  g_hash_table_iter_init (&iter, self->unsaved);
  while (g_hash_table_iter_next (&iter, (gpointer *) &key, (gpointer *) &draft))
    if (!g_hash_table_contains (self->writing, key))
      {
        write_draft (self, key, draft);
        g_hash_table_iter_remove (&iter);
      }
  return G_SOURCE_REMOVE;
}

static void
save_soon (AdminDrafts *self)
{
  g_clear_handle_id (&self->save_id, g_source_remove);
  self->save_id = g_timeout_add (PAUSE_MS, save_cb, self);
}

/**
 * admin_drafts_save:
 * @self: the drafts
 * @key: whose
 * @draft: what was typed, without secrets; a floating reference is taken
 *
 * Keeps it in place of what was there. Call it at every change: it is written once nothing came for half a second.
 */
void
admin_drafts_save (AdminDrafts *self,
                   const char  *key,
                   GVariant    *draft)
{
  g_hash_table_insert (self->unsaved, g_strdup (key), g_variant_ref_sink (draft));
  save_soon (self);
}

/**
 * admin_drafts_forget:
 * @self: the drafts
 * @key: whose
 *
 * It is finished, or nobody wants it any more.
 */
void
admin_drafts_forget (AdminDrafts *self,
                     const char  *key)
{
  g_autofree char *file = get_file (self, key);

  g_hash_table_remove (self->unsaved, key);
  if (g_hash_table_contains (self->writing, key))
    g_hash_table_insert (self->writing, g_strdup (key), NULL);
  g_unlink (file);
}

/**
 * admin_drafts_flush:
 * @self: the drafts
 *
 * Writes at once what is not written yet; for the end of the program, as it waits for the disk.
 */
void
admin_drafts_flush (AdminDrafts *self)
{
  GHashTableIter iter;
  const char *key;
  GVariant *draft;

  /* An older text, still on its way, would come last. */
  while (g_hash_table_size (self->writing) > 0)
    g_main_context_iteration (NULL, TRUE);
  g_clear_handle_id (&self->save_id, g_source_remove);
  g_mkdir_with_parents (self->folder, 0700);
  g_hash_table_iter_init (&iter, self->unsaved);
  while (g_hash_table_iter_next (&iter, (gpointer *) &key, (gpointer *) &draft))
    {
      g_autofree char *file = get_file (self, key), *text = g_variant_print (draft, TRUE);
      g_autoptr(GError) error = NULL;

      if (!g_file_set_contents_full (file, text, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0600, &error))
        g_message ("A draft is not kept: %s", error->message);
    }
  g_hash_table_remove_all (self->unsaved);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-outage-file.h"

/*
 * The file `outages` has a checksum, the cluster's id, the time of saving and the tracks. While they do not change,
 * only the small file `outages.seen` is written. It repeats that time, and says until when the tracks were current.
 */

#define FILE_TYPE "(sx" CS_TRACKS_TYPE ")"
#define CHECKSUM_BYTES 64

struct CsOutageFile
{
  char *path;
  char *seen_path;
  char *cluster_id;
  GThreadPool *writer;
  gint64 saved_us;
  int n_queued;   /* atomic */
  int has_failed; /* atomic: the last write of the tracks */
};

typedef struct
{
  GVariant *content; /* NULL: only the times are written */
  gint64 times_us[2];
} Write;

static void
write_content (CsOutageFile *self, GVariant *content)
{
  const guchar *data = g_variant_get_data (content);
  gsize size = g_variant_get_size (content);
  g_autofree char *checksum = g_compute_checksum_for_data (G_CHECKSUM_SHA256, data, size);
  g_autoptr (GString) text = g_string_append_len (g_string_new (checksum), (const char *) data, (gssize) size);
  g_autoptr (GError) error = NULL;

  g_file_set_contents_full (self->path, text->str, (gssize) text->len,
                            G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE, 0600, &error);
  if (error != NULL && !g_atomic_int_get (&self->has_failed))
    g_message ("The record of outages cannot be saved: %s", error->message);
  g_atomic_int_set (&self->has_failed, error != NULL);
}

static void
write_cb (gpointer data, gpointer user_data)
{
  g_autofree Write *write = data;
  g_autoptr (GVariant) content = write->content;
  CsOutageFile *self = user_data;

  if (content != NULL)
    write_content (self, content);
  else /* if this is lost, more time is unknown */
    g_file_set_contents_full (self->seen_path, (const char *) write->times_us, sizeof write->times_us,
                              G_FILE_SET_CONTENTS_NONE, 0600, NULL);
  g_atomic_int_add (&self->n_queued, -1);
}

static GVariant *
read_content (CsOutageFile *self)
{
  g_autofree char *data = NULL, *checksum = NULL;
  g_autoptr (GBytes) bytes = NULL;
  gsize size;

  if (!g_file_get_contents (self->path, &data, &size, NULL))
    return NULL;
  if (size > CHECKSUM_BYTES)
    {
      bytes = g_bytes_new (data + CHECKSUM_BYTES, size - CHECKSUM_BYTES);
      checksum = g_compute_checksum_for_bytes (G_CHECKSUM_SHA256, bytes);
    }
  if (checksum != NULL && memcmp (checksum, data, CHECKSUM_BYTES) == 0)
    return g_variant_ref_sink (g_variant_new_from_bytes (G_VARIANT_TYPE (FILE_TYPE), bytes, FALSE));
  g_message ("%s is damaged. Earlier outages are fetched from the other nodes", self->path);
  return NULL;
}

static gint64
read_seen (CsOutageFile *self, gint64 saved_us)
{
  g_autofree char *data = NULL;
  gint64 times_us[2];
  gsize size;

  if (!g_file_get_contents (self->seen_path, &data, &size, NULL) || size != sizeof times_us)
    return saved_us;
  memcpy (times_us, data, size);
  return times_us[0] == saved_us ? MAX (times_us[1], saved_us) : saved_us;
}

CsOutageFile *
cs_outage_file_new (const char *directory, const char *cluster_id)
{
  CsOutageFile *self = g_new0 (CsOutageFile, 1);

  self->path = g_build_filename (directory, "outages", NULL);
  self->seen_path = g_build_filename (directory, "outages.seen", NULL);
  self->cluster_id = g_strdup (cluster_id);
  self->writer = g_thread_pool_new (write_cb, self, 1, FALSE, NULL);
  return self;
}

/* Waits for the disk. */
void
cs_outage_file_free (CsOutageFile *self)
{
  g_thread_pool_free (self->writer, FALSE, TRUE);
  g_free (self->path);
  g_free (self->seen_path);
  g_free (self->cluster_id);
  g_free (self);
}

/* Fills the empty @log. The time since the last save is unknown. The record of another cluster is ignored. */
void
cs_outage_file_load (CsOutageFile *self, CsOutageLog *log, gint64 now_us)
{
  g_autoptr (GVariant) content = read_content (self), tracks = NULL;
  const char *cluster_id;
  gint64 saved_us, seen_us;

  if (content == NULL)
    return;
  g_variant_get (content, "(&sx@" CS_TRACKS_TYPE ")", &cluster_id, &saved_us, &tracks);
  if (!g_str_equal (cluster_id, self->cluster_id))
    return;
  seen_us = read_seen (self, saved_us);
  cs_outage_log_fill (log, tracks, 0, G_MAXINT64);
  cs_outage_log_lose_sight (log, MIN (seen_us, now_us));
}

/* Stores that @log is current at @now_us. It does not wait for the disk. */
void
cs_outage_file_save (CsOutageFile *self, CsOutageLog *log, gint64 now_us)
{
  Write *write = g_new0 (Write, 1);

  if (log->is_unsaved || g_atomic_int_get (&self->has_failed))
    {
      self->saved_us = now_us;
      write->content = g_variant_ref_sink (
        g_variant_new ("(sx@" CS_TRACKS_TYPE ")", self->cluster_id, now_us, cs_outage_log_to_variant (log)));
    }
  log->is_unsaved = FALSE;
  write->times_us[0] = self->saved_us;
  write->times_us[1] = now_us;
  g_atomic_int_inc (&self->n_queued);
  g_thread_pool_push (self->writer, write, NULL);
}

gboolean
cs_outage_file_is_busy (CsOutageFile *self)
{
  return g_atomic_int_get (&self->n_queued) > 0;
}

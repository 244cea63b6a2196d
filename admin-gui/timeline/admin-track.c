/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-track.h"

static void
track_free (gpointer data)
{
  AdminTrack *self = data;

  g_free (self->title);
  g_variant_unref (self->availability);
  g_ptr_array_unref (self->periods);
  g_free (self);
}

static int
compare (gconstpointer first, gconstpointer second)
{
  const AdminTrack *a = *(AdminTrack *const *) first, *b = *(AdminTrack *const *) second;
  guint64 a_us = admin_track_get_time (a, "unplanned"), b_us = admin_track_get_time (b, "unplanned");

  return a_us != b_us ? (a_us < b_us ? 1 : -1) : g_utf8_collate (a->title, b->title);
}

/* Makes a track for each group from the reply of GetOutages. The group that was down longest comes first. */
GPtrArray *
admin_tracks_make (GPtrArray *periods, GVariant *availability)
{
  g_autoptr(GHashTable) by_path = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  GPtrArray *tracks = g_ptr_array_new_with_free_func (track_free);

  for (gsize i = 0; i < g_variant_n_children (availability); i++)
    {
      AdminTrack *track = g_new0 (AdminTrack, 1);
      const char *path = "", *name = "";

      track->availability = g_variant_get_child_value (availability, i);
      g_variant_lookup (track->availability, "group", "&o", &path);
      g_variant_lookup (track->availability, "name", "&s", &name);
      track->title = g_strdup (name);
      track->periods = g_ptr_array_new_with_free_func (g_object_unref);
      g_hash_table_insert (by_path, g_strdup (path), track);
      g_ptr_array_add (tracks, track);
    }
  for (guint i = 0; i < periods->len; i++)
    {
      AdminTrack *track = g_hash_table_lookup (by_path, cluster_outage_get_group_path (periods->pdata[i]));

      if (track != NULL)
        g_ptr_array_add (track->periods, g_object_ref (periods->pdata[i]));
    }
  g_ptr_array_sort (tracks, compare);
  return tracks;
}

/* Returns the microseconds of the last 30 days that were of @kind. */
guint64
admin_track_get_time (const AdminTrack *self, const char *kind)
{
  guint64 time_us = 0;

  g_variant_lookup (self->availability, kind, "t", &time_us);
  return time_us;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-track.h"

/**
 * admin_track_new:
 * @object: the cluster, a node or a group
 * @icon_name: of its kind
 *
 * Returns: (transfer full): the track of an object of which nothing is known
 */
AdminTrack *
admin_track_new (ClusterObject *object,
                 const char    *icon_name)
{
  AdminTrack *self = g_new0 (AdminTrack, 1);

  self->path = g_strdup (cluster_object_get_path (object));
  self->title = g_strdup (cluster_object_get_name (object));
  self->icon_name = icon_name;
  self->stretches = g_array_new (FALSE, FALSE, sizeof (AdminStretch));
  self->moments = g_array_new (FALSE, FALSE, sizeof (guint));
  return self;
}

/**
 * admin_track_free:
 * @self: a track
 */
void
admin_track_free (AdminTrack *self)
{
  g_array_unref (self->stretches);
  g_array_unref (self->moments);
  g_free (self->path);
  g_free (self->title);
  g_free (self);
}

/* Index of the first element whose time is later; the times of @elements rise. */
static guint
find_moment (AdminTrack *self,
             AdminStory *story,
             gint64      time_us)
{
  guint low = 0, high = self->moments->len;

  while (low < high)
    {
      guint middle = low + (high - low) / 2;

      if (admin_story_get (story, g_array_index (self->moments, guint, middle))->time_us < time_us)
        low = middle + 1;
      else
        high = middle;
    }
  return low;
}

/**
 * admin_track_find:
 * @self: a track
 * @time_us: a time
 *
 * Returns: index of the stretch in which that is; %G_MAXUINT when it is before the first
 */
guint
admin_track_find (AdminTrack *self,
                  gint64      time_us)
{
  guint low = 0, high = self->stretches->len;

  while (low < high)
    {
      guint middle = low + (high - low) / 2;

      if (g_array_index (self->stretches, AdminStretch, middle).from_us <= time_us)
        low = middle + 1;
      else
        high = middle;
    }
  return low > 0 ? low - 1 : G_MAXUINT;
}

/**
 * admin_track_pack:
 * @self: a track
 * @story: of which it is
 * @scale: the part of time that is shown
 * @least_distance: between two marks, as a share of the scale
 *
 * Returns: (transfer full) (element-type AdminTrackMark): the marks of that part; those that would lie on one another are one, which is as bad as the worst
 */
GArray *
admin_track_pack (AdminTrack           *self,
                  AdminStory           *story,
                  const AdminTimescale *scale,
                  double                least_distance)
{
  GArray *marks = g_array_new (FALSE, FALSE, sizeof (AdminTrackMark));

  for (guint i = find_moment (self, story, scale->from_us); i < self->moments->len; i++)
    {
      guint index = g_array_index (self->moments, guint, i);
      const AdminMoment *moment = admin_story_get (story, index);
      double place = admin_timescale_get_place (scale, moment->time_us);
      AdminTrackMark *before = marks->len > 0 ? &g_array_index (marks, AdminTrackMark, marks->len - 1) : NULL;

      if (moment->time_us > scale->to_us)
        break;
      if (before == NULL || place - before->place >= least_distance)
        {
          AdminTrackMark mark = { index, index, 1, place };

          g_array_append_val (marks, mark);
          continue;
        }
      before->n++;
      before->last = index;
      if (moment->what->mark > admin_story_get (story, before->moment)->what->mark)
        before->moment = index;
    }
  return marks;
}

/**
 * admin_track_cut:
 * @self: a track
 * @from_us: where the part of time that is shown begins
 * @to_us: where it ends
 * @least_us: the shortest time that can be seen
 *
 * Returns: (transfer full) (element-type AdminTrackBar): its stretches in that part; those too short to be seen share a bar of @least_us, which is as bad
 *   as the worst
 */
GArray *
admin_track_cut (AdminTrack *self,
                 gint64      from_us,
                 gint64      to_us,
                 gint64      least_us)
{
  GArray *bars = g_array_new (FALSE, FALSE, sizeof (AdminTrackBar));
  const AdminStretch *stretches = (const AdminStretch *) (gpointer) self->stretches->data;
  guint n = self->stretches->len;

  if (n > 0)
    from_us = MAX (from_us, stretches[0].from_us);
  while (n > 0 && from_us < to_us)
    {
      guint found = admin_track_find (self, from_us), i = found != G_MAXUINT ? found : 0;
      AdminTrackBar bar = { stretches[i], i + 1 < n ? stretches[i + 1].from_us : to_us };

      bar.to_us = MIN (MAX (bar.to_us, from_us + least_us), to_us);
      while (++i < n && stretches[i].from_us < bar.to_us)
        if (stretches[i].state->severity > bar.stretch.state->severity)
          bar.stretch = stretches[i];
      bar.stretch.from_us = from_us;
      g_array_append_val (bars, bar);
      from_us = bar.to_us;
    }
  return bars;
}

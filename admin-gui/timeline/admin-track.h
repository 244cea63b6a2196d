/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-state.h"
#include "admin-story.h"
#include "admin-timescale.h"

G_BEGIN_DECLS

/**
 * AdminStretch:
 * @from_us: when it began, in microseconds UTC
 * @state: (nullable): how the object was; %NULL: nothing is known
 * @owner: which node owned the group: admin_story_get_text(); 0: none, or not known
 *
 * A time in which nothing changed. It ends where the next one begins.
 */
typedef struct
{
  gint64 from_us;
  const AdminState *state;
  guint owner;
} AdminStretch;

/**
 * AdminTrack:
 * @path: of the object
 * @title: its name
 * @icon_name: of its kind
 * @stretches: (element-type AdminStretch): in the order of time
 * @moments: (element-type guint): numbers of the moments of the story that have a mark
 * @weight: how much happened to it
 *
 * What a timeline shows of one object: the cluster, a node or a group, with its resources.
 */
typedef struct
{
  char *path;
  char *title;
  const char *icon_name;
  GArray *stretches;
  GArray *moments;
  guint weight;
} AdminTrack;

/**
 * AdminTrackMark:
 * @moment: the worst of them
 * @last: the last of them
 * @n: how many moments there are: so close that they share a mark
 * @place: as admin_timescale_get_place() gives it
 */
typedef struct
{
  guint moment;
  guint last;
  guint n;
  double place;
} AdminTrackMark;

/**
 * AdminTrackBar:
 * @stretch: what is drawn, and from when
 * @to_us: until when
 */
typedef struct
{
  AdminStretch stretch;
  gint64 to_us;
} AdminTrackBar;

AdminTrack *admin_track_new  (ClusterObject        *object,
                              const char           *icon_name);
void        admin_track_free (AdminTrack           *self);
GArray     *admin_track_pack (AdminTrack           *self,
                              AdminStory           *story,
                              const AdminTimescale *scale,
                              double                least_distance);
GArray     *admin_track_cut  (AdminTrack           *self,
                              gint64                from_us,
                              gint64                to_us,
                              gint64                least_us);
guint       admin_track_find (AdminTrack           *self,
                              gint64                time_us);

G_END_DECLS

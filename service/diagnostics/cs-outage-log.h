/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-periods.h"

G_BEGIN_DECLS

#define CS_OUTAGES_KEPT_US (90 * G_TIME_SPAN_DAY)
#define CS_OUTAGES_PERIODS_MAX 2000
/* Two nodes whose clocks differ by less than this use each other's times unchanged. */
#define CS_CLOCK_SLACK_US (2 * G_TIME_SPAN_SECOND)
/* In place of a group's id: the track that is online while the node could observe the groups. */
#define CS_TRACK_OBSERVER ""
/* The id, name and periods of each track. */
#define CS_TRACKS_TYPE "a(ss" CS_PERIODS_TYPE ")"

typedef struct
{
  char *id;
  char *name;
  GArray *periods;
  GVariant *stored; /* (nullable): the same as an element of CS_TRACKS_TYPE */
} CsTrack;

/* With @back 0, returns the current period. */
static inline const CsPeriod *
cs_track_get_last (const CsTrack *track, int back)
{
  return cs_periods_get (track->periods, (int) track->periods->len - 1 - back);
}

/* The past of all groups, as one node knows it. Call cs_outage_log_touch() after changing a track. */
typedef struct
{
  GTree *tracks; /* id -> CsTrack */
  gboolean is_unsaved;
} CsOutageLog;

CsOutageLog *cs_outage_log_new (void);
void cs_outage_log_free (CsOutageLog *self);
CsTrack *cs_outage_log_get (CsOutageLog *self, const char *id, const char *name);
void cs_outage_log_touch (CsOutageLog *self, CsTrack *track);
void cs_outage_log_paint (CsOutageLog *self, CsTrack *track, const CsPeriod *period, gint64 end_us);
void cs_outage_log_begin (CsOutageLog *self, CsTrack *track, const CsPeriod *period);
void cs_outage_log_note_help (CsOutageLog *self, CsTrack *track, const char *cause, const char *help);
CsPeriodKind cs_outage_log_find_provider (CsOutageLog *self, const GArray *links, const char **name);
void cs_outage_log_lose_sight (CsOutageLog *self, gint64 since_us);
void cs_outage_log_expire (CsOutageLog *self, gint64 now_us);
GVariant *cs_outage_log_to_variant (CsOutageLog *self);
void cs_outage_log_fill (CsOutageLog *self, GVariant *tracks, gint64 shift_us, gint64 now_us);
GVariant *cs_outage_log_list_gaps (CsOutageLog *self);
GVariant *cs_outage_log_extract (CsOutageLog *self, GVariant *gaps, const char *after, gint64 then_us, gint64 now_us);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsOutageLog, cs_outage_log_free)

G_END_DECLS

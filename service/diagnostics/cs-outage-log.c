/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-excerpt.h"
#include "cs-group-links.h"
#include "cs-outage-log.h"

/* The states of other nodes' groups arrive a little after a node has rejoined. */
#define GAP_MARGIN_US (5 * G_TIME_SPAN_SECOND)
/* A clock that is further off was probably set wrong after much of the record was written. Converting that part would
 * copy it to another time. */
#define SHIFT_MAX_US G_TIME_SPAN_MINUTE
/* An answer to another node ends with the track that exceeds this. */
#define PAGE_PERIODS 1000
#define TEXT_CHARS_MAX 200

static void
track_free (gpointer data)
{
  CsTrack *track = data;

  g_free (track->id);
  g_free (track->name);
  g_array_unref (track->periods);
  g_clear_pointer (&track->stored, g_variant_unref);
  g_free (track);
}

static int
compare_ids (gconstpointer first, gconstpointer second, gpointer user_data)
{
  return g_strcmp0 (first, second);
}

/* Returns the periods of @track that lie in the known periods of @wanted. All other time is unknown. */
static GArray *
clip (const CsTrack *track, const GArray *wanted, gint64 now_us)
{
  GArray *part = cs_periods_new ();

  for (int i = 0; i < (int) wanted->len; i++)
    {
      gint64 from_us = cs_periods_get (wanted, i)->start_us, to_us = cs_periods_get_end (wanted, i, now_us);

      if (cs_periods_get (wanted, i)->kind == CS_PERIOD_UNKNOWN)
        continue;
      for (int j = MAX (0, cs_periods_find (track->periods, from_us)); j <= cs_periods_find (track->periods, to_us);
           j++)
        {
          CsPeriod period = *cs_periods_get (track->periods, j);

          period.start_us = MAX (period.start_us, from_us);
          cs_periods_paint (part, &period, MIN (cs_periods_get_end (track->periods, j, now_us), to_us));
        }
    }
  return part;
}

/* Returns the parts of @gaps in which this node was observing, as online periods. @shift_us is added to @gaps. */
static GArray *
find_known (CsOutageLog *self, GVariant *gaps, gint64 shift_us, gint64 now_us)
{
  const GArray *sight = cs_outage_log_get (self, CS_TRACK_OBSERVER, NULL)->periods;
  GArray *known = cs_periods_new ();
  gint64 from_us, to_us;
  GVariantIter iter;

  if (ABS (shift_us) > SHIFT_MAX_US)
    return known;
  g_variant_iter_init (&iter, gaps);
  while (g_variant_iter_next (&iter, "(xx)", &from_us, &to_us))
    for (int i = cs_periods_find (sight, from_us + shift_us); i <= cs_periods_find (sight, to_us + shift_us); i++)
      {
        gint64 start_us = MAX (from_us + shift_us, cs_periods_get (sight, i)->start_us);
        gint64 end_us = MIN (to_us + shift_us, cs_periods_get_end (sight, i, now_us));

        if (cs_periods_get (sight, i)->kind == CS_PERIOD_ONLINE && start_us < end_us)
          cs_periods_paint (known, CS_PERIOD (MAX (1, start_us - GAP_MARGIN_US), CS_PERIOD_ONLINE, "", "", ""),
                            MIN (end_us + GAP_MARGIN_US, now_us));
      }
  return known;
}

/* The shift is an estimate, which differs at each exchange. A short period amid unknown time would therefore be copied
 * to a new place each time, so it is left out. */
static void
shift_periods (GArray *periods, gint64 shift_us)
{
  for (int i = 0; i < (int) periods->len; i++)
    {
      CsPeriod *period = &g_array_index (periods, CsPeriod, i);

      if (cs_periods_get (periods, i - 1)->kind == CS_PERIOD_UNKNOWN
          && cs_periods_get (periods, i + 1)->kind == CS_PERIOD_UNKNOWN
          && cs_periods_get_end (periods, i, G_MAXINT64) - period->start_us < CS_CLOCK_SLACK_US)
        period->kind = CS_PERIOD_UNKNOWN;
      period->start_us += shift_us;
    }
}

CsOutageLog *
cs_outage_log_new (void)
{
  CsOutageLog *self = g_new0 (CsOutageLog, 1);

  self->tracks = g_tree_new_full (compare_ids, NULL, NULL, track_free);
  return self;
}

void
cs_outage_log_free (CsOutageLog *self)
{
  g_tree_unref (self->tracks);
  g_free (self);
}

/* Creates the track if it is missing. @name (nullable) is the current name of the group. */
CsTrack *
cs_outage_log_get (CsOutageLog *self, const char *id, const char *name)
{
  CsTrack *track = g_tree_lookup (self->tracks, id);

  if (track == NULL)
    {
      track = g_new0 (CsTrack, 1);
      *track = (CsTrack){ g_strdup (id), g_strdup (""), cs_periods_new (), NULL };
      g_tree_insert (self->tracks, track->id, track);
    }
  if (name != NULL && !g_str_equal (name, track->name))
    {
      g_free (track->name);
      track->name = g_strdup (name);
      cs_outage_log_touch (self, track);
    }
  return track;
}

void
cs_outage_log_touch (CsOutageLog *self, CsTrack *track)
{
  cs_periods_expire (track->periods, 0, CS_OUTAGES_PERIODS_MAX);
  g_clear_pointer (&track->stored, g_variant_unref);
  self->is_unsaved = TRUE;
}

/* Like cs_periods_paint(), and limits the length of the texts. */
void
cs_outage_log_paint (CsOutageLog *self, CsTrack *track, const CsPeriod *period, gint64 end_us)
{
  g_autofree char *text = cluster_excerpt_characters (period->text, TEXT_CHARS_MAX);
  g_autofree char *help = cluster_excerpt_characters (period->help, TEXT_CHARS_MAX);

  cs_periods_paint (track->periods,
                    &(CsPeriod){ period->start_us, period->kind, period->node, period->cause, text, help }, end_us);
  cs_outage_log_touch (self, track);
}

/* Makes @period the current one, unless it only continues that. */
void
cs_outage_log_begin (CsOutageLog *self, CsTrack *track, const CsPeriod *period)
{
  const CsPeriod *last = cs_periods_get (track->periods, (int) track->periods->len - 1);

  if (last->kind != period->kind || (period->kind == CS_PERIOD_ONLINE && !g_str_equal (last->node, period->node)))
    cs_outage_log_paint (self, track, period, G_MAXINT64);
}

/* Notes @help in the current unplanned outage of @track, if it has one of that @cause (nullable). */
void
cs_outage_log_note_help (CsOutageLog *self, CsTrack *track, const char *cause, const char *help)
{
  CsPeriod outage = *cs_periods_get (track->periods, (int) track->periods->len - 1);

  if (outage.kind != CS_PERIOD_UNPLANNED || (cause != NULL && !g_str_equal (cause, outage.cause)))
    return;
  outage.help = help;
  cs_outage_log_paint (self, track, &outage, G_MAXINT64);
}

/* Returns the kind of the current outage of a group that @links require, or CS_PERIOD_ONLINE. Sets @name to its name.
 */
CsPeriodKind
cs_outage_log_find_provider (CsOutageLog *self, const GArray *links, const char **name)
{
  CsPeriodKind worst = CS_PERIOD_ONLINE;

  for (guint i = 0; i < links->len; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);
      const CsTrack *track = g_tree_lookup (self->tracks, link->provider);
      const CsPeriod *last = track != NULL ? cs_periods_get (track->periods, (int) track->periods->len - 1) : NULL;

      if (last == NULL || (link->flags & CS_LINK_OPTIONAL) || !cs_period_is_outage (last) || last->kind <= worst)
        continue;
      worst = last->kind;
      *name = track->name;
    }
  return worst;
}

/* Makes all time from @since_us on unknown. */
void
cs_outage_log_lose_sight (CsOutageLog *self, gint64 since_us)
{
  for (GTreeNode *node = g_tree_node_first (self->tracks); node != NULL; node = g_tree_node_next (node))
    {
      CsTrack *track = g_tree_node_value (node);

      if (cs_periods_get (track->periods, (int) track->periods->len - 1)->kind == CS_PERIOD_DELETED)
        continue;
      cs_periods_paint (track->periods, CS_PERIOD (since_us, CS_PERIOD_UNKNOWN, "", "", ""), G_MAXINT64);
      cs_outage_log_touch (self, track);
    }
}

/* Applies the retention. */
void
cs_outage_log_expire (CsOutageLog *self, gint64 now_us)
{
  g_autoptr (GPtrArray) gone = g_ptr_array_new ();

  for (GTreeNode *node = g_tree_node_first (self->tracks); node != NULL; node = g_tree_node_next (node))
    {
      CsTrack *track = g_tree_node_value (node);

      if (cs_periods_expire (track->periods, now_us - CS_OUTAGES_KEPT_US, CS_OUTAGES_PERIODS_MAX))
        cs_outage_log_touch (self, track);
      if (track->periods->len == 1 && cs_periods_get (track->periods, 0)->kind == CS_PERIOD_DELETED)
        g_ptr_array_add (gone, track->id);
    }
  for (guint i = 0; i < gone->len; i++)
    g_tree_remove (self->tracks, gone->pdata[i]);
}

/* Returns a floating value of CS_TRACKS_TYPE. Only the tracks that have changed are converted again. */
GVariant *
cs_outage_log_to_variant (CsOutageLog *self)
{
  GVariantBuilder list;

  g_variant_builder_init (&list, G_VARIANT_TYPE (CS_TRACKS_TYPE));
  for (GTreeNode *node = g_tree_node_first (self->tracks); node != NULL; node = g_tree_node_next (node))
    {
      CsTrack *track = g_tree_node_value (node);

      if (track->stored == NULL)
        {
          track->stored = g_variant_ref_sink (
            g_variant_new ("(ss@" CS_PERIODS_TYPE ")", track->id, track->name, cs_periods_to_variant (track->periods)));
          g_variant_get_data (track->stored); /* serializes it once, instead of in every save */
        }
      g_variant_builder_add_value (&list, track->stored);
    }
  return g_variant_builder_end (&list);
}

/* Takes from @tracks what this log does not know. @shift_us is added to their times. */
void
cs_outage_log_fill (CsOutageLog *self, GVariant *tracks, gint64 shift_us, gint64 now_us)
{
  const char *id, *name;
  GVariantIter iter;
  GVariant *value;

  g_variant_iter_init (&iter, tracks);
  while (g_variant_iter_loop (&iter, "(&s&s@" CS_PERIODS_TYPE ")", &id, &name, &value))
    {
      g_autoptr (GArray) other = cs_periods_from_variant (value);
      CsTrack *track = cs_outage_log_get (self, id, g_tree_lookup (self->tracks, id) == NULL ? name : NULL);

      if (shift_us != 0)
        shift_periods (other, shift_us);
      if (cs_periods_fill (track->periods, other, now_us))
        cs_outage_log_touch (self, track);
    }
}

/* Returns a floating a(xx): the times in which neither this node nor one that it has asked was observing. */
GVariant *
cs_outage_log_list_gaps (CsOutageLog *self)
{
  const GArray *sight = cs_outage_log_get (self, CS_TRACK_OBSERVER, NULL)->periods;
  GVariantBuilder gaps;

  g_variant_builder_init (&gaps, G_VARIANT_TYPE ("a(xx)"));
  for (int i = -1; i + 1 < (int) sight->len; i++)
    if (cs_periods_get (sight, i)->kind == CS_PERIOD_UNKNOWN)
      g_variant_builder_add (&gaps, "(xx)", cs_periods_get (sight, i)->start_us, cs_periods_get_end (sight, i, 0));
  return g_variant_builder_end (&gaps);
}

/* Answers another node with what this one knows about its @gaps, for the tracks behind the id @after. Returns a
 * floating tuple of @now_us, the value of @after for the next page or "", and the tracks. The observer's track comes
 * last, so that an interrupted transfer leaves the gaps open. @then_us is the time on the asking node. */
GVariant *
cs_outage_log_extract (CsOutageLog *self, GVariant *gaps, const char *after, gint64 then_us, gint64 now_us)
{
  gint64 shift_us = ABS (now_us - then_us) > CS_CLOCK_SLACK_US ? now_us - then_us : 0;
  g_autoptr (GArray) known = find_known (self, gaps, shift_us, now_us);
  GTreeNode *node = g_tree_upper_bound (self->tracks, after);
  GVariantBuilder list;
  guint n_periods = 0;

  g_variant_builder_init (&list, G_VARIANT_TYPE (CS_TRACKS_TYPE));
  do
    {
      CsTrack *track = node != NULL ? g_tree_node_value (node) : cs_outage_log_get (self, CS_TRACK_OBSERVER, NULL);
      g_autoptr (GArray) part = clip (track, known, now_us);

      if (part->len > 0)
        g_variant_builder_add (&list, "(ss@" CS_PERIODS_TYPE ")", track->id, track->name, cs_periods_to_variant (part));
      n_periods += part->len;
      after = track->id;
      node = node != NULL ? g_tree_node_next (node) : NULL;
    }
  while (*after != '\0' && n_periods < PAGE_PERIODS);
  return g_variant_new ("(xs@" CS_TRACKS_TYPE ")", now_us, after, g_variant_builder_end (&list));
}

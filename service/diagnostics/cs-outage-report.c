/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-dictionary.h"
#include "cs-outage-report.h"
#include "cs-path.h"

/* Answers Cluster.GetOutages. */

#define WINDOW_US (30 * G_TIME_SPAN_DAY)
/* Shorter unknown times are not listed. A restart of the service leaves one. */
#define GAP_US (5 * G_TIME_SPAN_SECOND)
#define LIMIT_DEFAULT 1000
#define LIMIT_MAX 10000

static const char *const kind_names[] = { "unknown", "online", "planned", "unplanned", "deleted" };

typedef struct
{
  const CsTrack *track;
  int index;
} Item;

typedef struct
{
  guint64 since_us;
  guint64 until_us;
  gint64 from_us, to_us; /* the time that the availability covers */
  gboolean has_gaps;
  guint limit;
  const char *object; /* (nullable) */
  gboolean has_periods;
  gboolean has_availability;
} Filter;

static void
view_free (gpointer data)
{
  CsTrack *view = data;

  g_array_unref (view->periods);
  g_free (view);
}

/* Returns a copy of @track that borrows its strings. In it, unknown time that ends in an outage belongs to that outage,
 * as after a power failure of all nodes. The record keeps the gap, because another node may still fill it. */
static CsTrack *
view_new (const CsTrack *track)
{
  CsTrack *view = g_memdup2 (track, sizeof *track);

  view->periods = g_array_sized_new (FALSE, FALSE, sizeof (CsPeriod), track->periods->len);
  for (int i = 0; i < (int) track->periods->len; i++)
    {
      const CsPeriod *next = cs_periods_get (track->periods, i + 1);
      CsPeriodKind before = cs_periods_get (view->periods, (int) view->periods->len - 1)->kind;
      CsPeriod period = *cs_periods_get (track->periods, i);

      if (period.kind == CS_PERIOD_UNKNOWN && cs_period_is_outage (next)
          && (before == next->kind || (before == CS_PERIOD_ONLINE && next->kind == CS_PERIOD_UNPLANNED)))
        period = (CsPeriod){ period.start_us, next->kind, next->node, next->cause, next->text, next->help };
      if (period.kind == CS_PERIOD_UNCHECKED)
        period.kind = CS_PERIOD_UNKNOWN;
      if (period.kind != before || !cs_period_is_outage (&period))
        g_array_append_val (view->periods, period);
    }
  return view;
}

static int
compare_items (gconstpointer first, gconstpointer second)
{
  const Item *a = first, *b = second;
  gint64 a_us = cs_periods_get (a->track->periods, a->index)->start_us;
  gint64 b_us = cs_periods_get (b->track->periods, b->index)->start_us;

  return a_us != b_us ? (a_us < b_us ? 1 : -1) : g_strcmp0 (a->track->name, b->track->name);
}

/* Returns the keyword for the end of @outage, and sets @text. */
static const char *
find_ending (const CsPeriod *outage, const CsPeriod *next, char **text)
{
  static const char *const endings[][2] = {
    [CS_PERIOD_UNKNOWN] = { "unknown", N_ ("The state became unknown") },
    [CS_PERIOD_PLANNED] = { "offline", N_ ("Taken offline") },
    [CS_PERIOD_UNPLANNED] = { "failure", N_ ("Became an unplanned outage") },
    [CS_PERIOD_DELETED] = { "deleted", N_ ("The group was deleted") },
  };
  gboolean is_elsewhere = *outage->node != '\0' && !g_str_equal (outage->node, next->node);

  if (next->kind != CS_PERIOD_ONLINE)
    {
      *text = g_strdup (_ (endings[next->kind][1]));
      return endings[next->kind][0];
    }
  if (is_elsewhere && outage->kind == CS_PERIOD_UNPLANNED)
    {
      *text = g_strdup_printf (_ ("Failed over to %s"), next->node);
      return "failover";
    }
  if (is_elsewhere)
    {
      *text = g_strdup_printf (_ ("Moved to node %s"), next->node);
      return "move";
    }
  *text = *next->node != '\0' ? g_strdup_printf (_ ("Online again on %s"), next->node) : g_strdup (_ ("Online again"));
  return outage->kind == CS_PERIOD_UNPLANNED ? "recovery" : "start";
}

static void
add_group (GVariantBuilder *entry, const char *id, const char *name)
{
  g_autofree char *path = cs_path_build (CS_OBJECT_GROUP, id);

  g_variant_builder_init (entry, G_VARIANT_TYPE_VARDICT);
  cs_dictionary_add (entry, "group", g_variant_new_object_path (path));
  cs_dictionary_add (entry, "name", g_variant_new_string (name));
}

static GVariant *
describe_period (const Item *item, gint64 now_us)
{
  const GArray *periods = item->track->periods;
  const CsPeriod *period = cs_periods_get (periods, item->index);
  gint64 end_us = MAX (cs_periods_get_end (periods, item->index, now_us), period->start_us);
  gboolean is_over = item->index + 1 < (int) periods->len;
  const CsPeriod gap = {
    0, CS_PERIOD_UNKNOWN, "", "unobserved", _ ("No node with quorum could observe the group"), ""
  };
  g_autofree char *ending = NULL;
  GVariantBuilder entry;

  add_group (&entry, item->track->id, item->track->name);
  cs_dictionary_add (&entry, "kind", g_variant_new_string (kind_names[period->kind]));
  cs_dictionary_add (&entry, "start", g_variant_new_uint64 ((guint64) period->start_us));
  if (is_over)
    cs_dictionary_add (&entry, "end", g_variant_new_uint64 ((guint64) end_us));
  cs_dictionary_add (&entry, "duration", g_variant_new_uint64 ((guint64) (end_us - period->start_us)));
  cs_dictionary_add (&entry, "node", g_variant_new_string (period->node));
  if (period->kind == CS_PERIOD_ONLINE)
    return g_variant_builder_end (&entry);
  if (period->kind == CS_PERIOD_UNKNOWN && *period->cause == '\0')
    period = &gap;
  cs_dictionary_add (&entry, "cause", g_variant_new_string (period->cause));
  cs_dictionary_add (&entry, "cause-text", g_variant_new_string (period->text));
  if (!is_over)
    return g_variant_builder_end (&entry);
  cs_dictionary_add (&entry, "ended-by",
                     g_variant_new_string (find_ending (period, cs_periods_get (periods, item->index + 1), &ending)));
  cs_dictionary_add (&entry, "ended-text",
                     *period->help != '\0' ? g_variant_new_printf ("%s (%s)", ending, period->help)
                                           : g_variant_new_string (ending));
  return g_variant_builder_end (&entry);
}

static GVariant *
describe_availability (const CsTrack *track, gint64 from_us, gint64 to_us)
{
  guint64 sums_us[CS_PERIOD_DELETED + 1] = { 0 }, counted_us;
  GVariantBuilder entry;
  guint count = 0;

  for (int i = cs_periods_find (track->periods, from_us); i < (int) track->periods->len && from_us < to_us; i++)
    {
      const CsPeriod *period = cs_periods_get (track->periods, i);
      gint64 end_us = MIN (cs_periods_get_end (track->periods, i, to_us), to_us);

      if (period->start_us > to_us)
        break;
      sums_us[period->kind] += (guint64) MAX (0, end_us - MAX (period->start_us, from_us));
      count += period->kind == CS_PERIOD_UNPLANNED;
    }
  sums_us[CS_PERIOD_UNKNOWN] += sums_us[CS_PERIOD_DELETED];
  counted_us = sums_us[CS_PERIOD_ONLINE] + sums_us[CS_PERIOD_UNPLANNED];
  add_group (&entry, track->id, track->name);
  for (guint kind = 0; kind < CS_PERIOD_DELETED; kind++)
    cs_dictionary_add (&entry, kind_names[kind], g_variant_new_uint64 (sums_us[kind]));
  cs_dictionary_add (&entry, "count", g_variant_new_uint32 (count));
  if (counted_us > 0)
    cs_dictionary_add (&entry, "availability",
                       g_variant_new_double ((double) sums_us[CS_PERIOD_ONLINE] / (double) counted_us));
  return g_variant_builder_end (&entry);
}

/* Keeps the newest @limit of @items, sorted. Returns the start of the oldest if there are that many, else 0. */
static gint64
keep_newest (GArray *items, guint limit)
{
  const Item *last;

  g_array_sort (items, compare_items);
  if (items->len < limit || limit == 0)
    return 0;
  g_array_set_size (items, limit);
  last = &g_array_index (items, Item, limit - 1);
  return cs_periods_get (last->track->periods, last->index)->start_us;
}

/* Adds the periods of @track that @filter selects, unless they began before @oldest_us. */
static void
collect (GArray *items, const CsTrack *track, const Filter *filter, gint64 oldest_us, gint64 now_us)
{
  for (Item item = { track, (int) track->periods->len - 1 }; item.index >= 0; item.index--)
    {
      const CsPeriod *period = cs_periods_get (track->periods, item.index);
      gint64 end_us = cs_periods_get_end (track->periods, item.index, now_us);
      gboolean is_gap = period->kind == CS_PERIOD_UNKNOWN && end_us - period->start_us >= GAP_US;

      if (period->start_us < oldest_us)
        return;
      if ((guint64) end_us >= filter->since_us && (guint64) period->start_us < filter->until_us
          && (cs_period_is_outage (period) || (filter->has_gaps && is_gap)
              || (filter->has_periods && period->kind == CS_PERIOD_ONLINE)))
        g_array_append_val (items, item);
    }
}

static Filter
read_filter (GVariant *options, gint64 now_us)
{
  Filter filter = { .limit = LIMIT_DEFAULT, .has_availability = TRUE, .until_us = G_MAXUINT64 };
  gboolean has_start = g_variant_lookup (options, "since", "t", &filter.since_us);
  gboolean has_end = g_variant_lookup (options, "until", "t", &filter.until_us);

  filter.to_us = (gint64) MIN (filter.until_us, (guint64) now_us);
  filter.from_us =
    has_start && has_end ? (gint64) MIN (filter.since_us, (guint64) filter.to_us) : filter.to_us - WINDOW_US;
  g_variant_lookup (options, "gaps", "b", &filter.has_gaps);
  g_variant_lookup (options, "limit", "u", &filter.limit);
  g_variant_lookup (options, "object", "&o", &filter.object);
  g_variant_lookup (options, "periods", "b", &filter.has_periods);
  g_variant_lookup (options, "availability", "b", &filter.has_availability);
  filter.limit = MIN (filter.limit, LIMIT_MAX);
  return filter;
}

/* Returns the floating reply. An open overview asks after every event, so old periods are not even collected. */
GVariant *
cs_outage_report_make (CsOutageLog *log, CsModel *model, GVariant *options, gint64 now_us)
{
  g_autoptr (GArray) items = g_array_new (FALSE, FALSE, sizeof (Item));
  g_autoptr (GPtrArray) views = g_ptr_array_new_with_free_func (view_free);
  Filter filter = read_filter (options, now_us);
  GVariantBuilder outages, availability;
  gint64 oldest_us = 0;

  g_variant_builder_init (&outages, G_VARIANT_TYPE ("aa{sv}"));
  g_variant_builder_init (&availability, G_VARIANT_TYPE ("aa{sv}"));
  for (GTreeNode *node = g_tree_upper_bound (log->tracks, CS_TRACK_OBSERVER); node != NULL;
       node = g_tree_node_next (node))
    {
      CsTrack *track = g_tree_node_value (node);
      g_autofree char *path = filter.object != NULL ? cs_path_build (CS_OBJECT_GROUP, track->id) : NULL;

      if (g_strcmp0 (path, filter.object) != 0)
        continue;
      track = view_new (track);
      g_ptr_array_add (views, track);
      if (filter.limit > 0)
        collect (items, track, &filter, oldest_us, now_us);
      if (items->len > 2 * filter.limit)
        oldest_us = keep_newest (items, filter.limit);
      if (filter.has_availability && (filter.object != NULL || cs_model_get_group (model, track->id) != NULL))
        g_variant_builder_add_value (&availability, describe_availability (track, filter.from_us, filter.to_us));
    }
  keep_newest (items, filter.limit);
  for (guint i = 0; i < items->len; i++)
    g_variant_builder_add_value (&outages, describe_period (&g_array_index (items, Item, i), now_us));
  return g_variant_new ("(aa{sv}aa{sv})", &outages, &availability);
}

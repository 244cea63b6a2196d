/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-periods.h"

/* The past of one group, as consecutive periods. */

static const CsPeriod unknown = { 0, CS_PERIOD_UNKNOWN, "", "", "", "" };

static CsPeriod
copy (const CsPeriod *period, gint64 start_us)
{
  return (CsPeriod){ start_us,
                     period->kind,
                     g_ref_string_new_intern (period->node),
                     g_ref_string_new_intern (period->cause),
                     g_ref_string_new_intern (period->text),
                     g_ref_string_new_intern (period->help) };
}

static void
clear (gpointer data)
{
  CsPeriod *period = data;

  g_ref_string_release ((char *) period->node);
  g_ref_string_release ((char *) period->cause);
  g_ref_string_release ((char *) period->text);
  g_ref_string_release ((char *) period->help);
}

/* An outage keeps its first cause. */
static void
join_with_previous (GArray *self, int index)
{
  const CsPeriod *before = cs_periods_get (self, index - 1);
  CsPeriod *period;

  if (index >= (int) self->len)
    return;
  period = &g_array_index (self, CsPeriod, index);
  if (period->kind != before->kind || (period->kind == CS_PERIOD_ONLINE && !g_str_equal (period->node, before->node)))
    return;
  if (index > 0 && *period->help != '\0')
    {
      const char *help = before->help;

      period[-1].help = period->help;
      period->help = help;
    }
  g_array_remove_index (self, (guint) index);
}

GArray *
cs_periods_new (void)
{
  GArray *self = g_array_new (FALSE, FALSE, sizeof (CsPeriod));

  g_array_set_clear_func (self, clear);
  return self;
}

/* Skips the periods of @value that are out of order. A kind from a later release is unknown. */
GArray *
cs_periods_from_variant (GVariant *value)
{
  GArray *self = cs_periods_new ();
  CsPeriod read, own;
  GVariantIter iter;
  guint8 kind;

  g_variant_iter_init (&iter, value);
  while (
    g_variant_iter_next (&iter, "(xy&s&s&s&s)", &read.start_us, &kind, &read.node, &read.cause, &read.text, &read.help))
    {
      if (read.start_us <= cs_periods_get (self, (int) self->len - 1)->start_us)
        continue;
      read.kind = kind <= CS_PERIOD_UNCHECKED ? kind : CS_PERIOD_UNKNOWN;
      own = copy (&read, read.start_us);
      g_array_append_val (self, own);
    }
  return self;
}

/* Returns a floating value of CS_PERIODS_TYPE. */
GVariant *
cs_periods_to_variant (const GArray *self)
{
  GVariantBuilder list;

  g_variant_builder_init (&list, G_VARIANT_TYPE (CS_PERIODS_TYPE));
  for (int i = 0; i < (int) self->len; i++)
    {
      const CsPeriod *period = cs_periods_get (self, i);

      g_variant_builder_add (&list, "(xyssss)", period->start_us, period->kind, period->node, period->cause,
                             period->text, period->help);
    }
  return g_variant_builder_end (&list);
}

/* An @index outside the array gives an unknown period that starts at 0. The result is valid until @self changes. */
const CsPeriod *
cs_periods_get (const GArray *self, int index)
{
  return index >= 0 && index < (int) self->len ? &g_array_index (self, CsPeriod, index) : &unknown;
}

gint64
cs_periods_get_end (const GArray *self, int index, gint64 now_us)
{
  return index + 1 < (int) self->len ? cs_periods_get (self, index + 1)->start_us : now_us;
}

/* Returns the index of the period that contains @time_us, or -1. */
int
cs_periods_find (const GArray *self, gint64 time_us)
{
  int low = 0, high = (int) self->len;

  while (low < high)
    {
      int middle = (low + high) / 2;

      if (cs_periods_get (self, middle)->start_us > time_us)
        high = middle;
      else
        low = middle + 1;
    }
  return low - 1;
}

gboolean
cs_period_is_outage (const CsPeriod *period)
{
  return period->kind == CS_PERIOD_PLANNED || period->kind == CS_PERIOD_UNPLANNED;
}

/* Replaces the time from the start of @period until @end_us. With G_MAXINT64, @period is the current one. */
void
cs_periods_paint (GArray *self, const CsPeriod *period, gint64 end_us)
{
  int first = cs_periods_find (self, period->start_us - 1) + 1, last = cs_periods_find (self, end_us);
  guint n_added = end_us != G_MAXINT64 ? 2 : 1;
  CsPeriod added[2];

  if (end_us <= period->start_us)
    return;
  added[0] = copy (period, period->start_us);
  if (n_added == 2)
    added[1] = copy (cs_periods_get (self, last), end_us);
  if (last >= first)
    g_array_remove_range (self, (guint) first, (guint) (last + 1 - first));
  g_array_insert_vals (self, (guint) first, added, n_added);
  join_with_previous (self, first + 1);
  join_with_previous (self, first);
}

/* Takes from @other what is unknown in @self, up to @now_us. Returns whether there was anything. */
gboolean
cs_periods_fill (GArray *self, const GArray *other, gint64 now_us)
{
  gboolean is_changed = FALSE;

  for (int i = 0; i < (int) other->len; i++)
    {
      CsPeriod part = *cs_periods_get (other, i);
      gint64 end_us = MIN (cs_periods_get_end (other, i, now_us), now_us);

      while (part.kind != CS_PERIOD_UNKNOWN && part.start_us < end_us)
        {
          int index = cs_periods_find (self, part.start_us);
          gint64 next_us = MIN (cs_periods_get_end (self, index, end_us), end_us);

          if (cs_periods_get (self, index)->kind == CS_PERIOD_UNKNOWN)
            {
              cs_periods_paint (self, &part, next_us);
              is_changed = TRUE;
            }
          part.start_us = next_us;
        }
    }
  return is_changed;
}

/* Drops the periods that ended before @before_us, and the oldest beyond @n_max. Returns whether there were any. */
gboolean
cs_periods_expire (GArray *self, gint64 before_us, guint n_max)
{
  guint n = self->len > n_max ? self->len - n_max : 0;

  while (n + 1 < self->len && cs_periods_get (self, (int) n + 1)->start_us < before_us)
    n++;
  if (n > 0)
    g_array_remove_range (self, 0, n);
  return n > 0;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-alarms.h"

/* A lull begins when no start or other awaited call has begun or ended for this long. */
#define LULL_US 30000

struct _CsAlarms
{
  GSource source;
  CsCallPool *calls;
  GSequence *by_time; /* CsAlarm */
  GQueue for_lull;    /* CsAlarm; a separate list, because every call postpones the lull for all of them */
};

static int
compare_times (gconstpointer a, gconstpointer b, gpointer user_data)
{
  const CsAlarm *one = a, *other = b;

  return (one->time > other->time) - (one->time < other->time);
}

static void
wake_at (CsAlarms *self, gint64 time)
{
  gint64 ready = g_source_get_ready_time (&self->source);

  if (ready < 0 || time < ready)
    g_source_set_ready_time (&self->source, time);
}

/* Returns: (nullable): an alarm that is due. Otherwise sets @next to the time of the first one, or to -1. */
static CsAlarm *
find_due (CsAlarms *self, gint64 now, gint64 *next)
{
  CsAlarm *first =
    g_sequence_is_empty (self->by_time) ? NULL : g_sequence_get (g_sequence_get_begin_iter (self->by_time));

  if (self->for_lull.length > 0 && (first == NULL || cs_alarms_get_lull (self) < first->time))
    {
      first = self->for_lull.head->data;
      *next = cs_alarms_get_lull (self);
    }
  else
    *next = first != NULL ? first->time : -1;
  return *next <= now ? first : NULL;
}

static gboolean
dispatch (GSource *source, GSourceFunc callback, gpointer user_data)
{
  CsAlarms *self = (CsAlarms *) source;
  gint64 now = g_get_monotonic_time (), next;
  CsAlarm *alarm;

  while ((alarm = find_due (self, now, &next)) != NULL)
    {
      cs_alarms_clear (self, alarm);
      alarm->ring (alarm->user_data, now);
    }
  g_source_set_ready_time (source, next);
  return G_SOURCE_CONTINUE;
}

CsAlarms *
cs_alarms_new (CsCallPool *calls)
{
  static GSourceFuncs alarm_funcs = { .dispatch = dispatch };
  CsAlarms *self = (CsAlarms *) g_source_new (&alarm_funcs, sizeof (CsAlarms));

  self->calls = calls;
  self->by_time = g_sequence_new (NULL);
  g_source_attach (&self->source, NULL);
  return self;
}

/* Makes @alarm ring at @time (monotonic microseconds), unless it is set to an earlier one. %G_MAXINT64 means never. */
void
cs_alarms_set (CsAlarms *self, CsAlarm *alarm, gint64 time)
{
  if (time >= (alarm->place != NULL ? alarm->time : G_MAXINT64))
    return;
  g_clear_pointer (&alarm->place, g_sequence_remove);
  alarm->time = time;
  alarm->place = g_sequence_insert_sorted (self->by_time, alarm, compare_times, NULL);
  wake_at (self, time);
}

/* Makes @alarm ring in the next lull, unless its time comes first. */
void
cs_alarms_set_for_lull (CsAlarms *self, CsAlarm *alarm)
{
  if (alarm->lull.data != NULL)
    return;
  alarm->lull.data = alarm;
  g_queue_push_tail_link (&self->for_lull, &alarm->lull);
  wake_at (self, cs_alarms_get_lull (self));
}

void
cs_alarms_clear (CsAlarms *self, CsAlarm *alarm)
{
  g_clear_pointer (&alarm->place, g_sequence_remove);
  if (g_steal_pointer (&alarm->lull.data) != NULL)
    g_queue_unlink (&self->for_lull, &alarm->lull);
}

/* Returns: when the current lull began, or when the next one begins if nothing else happens */
gint64
cs_alarms_get_lull (CsAlarms *self)
{
  return cs_call_pool_get_busy_at (self->calls) + LULL_US;
}

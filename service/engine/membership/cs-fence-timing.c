/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-fence-time.h"
#include "cs-fence-timing.h"
#include "cs-fencing-intent.h"
#include "cs-fencing-order.h"
#include "cs-fencing.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-presence.h"
#include "cs-timers.h"

/* Measures how long fence devices take. Every node times an operator's request, because the coordinator may be its
 * target. The node that leads afterwards records the result. */

#define INTENTS "/fencings/"
#define MOST_STARTS 64
#define MOST_MS (10 * 60 * 1000)
/* A node that was lost may have been off already, so such a measurement matters only if it is long. */
#define LEAST_UNPROVEN_MS 1500
#define RETRY_US (2 * G_TIME_SPAN_SECOND)

typedef struct
{
  gint64 steady_us;
  gboolean is_running;
} Start;

struct _CsFenceTiming
{
  GHashTable *starts;  /* id of an order or an intent -> Start */
  GHashTable *results; /* id of a device -> CsFenceTime that is not in the log yet */
  gint64 earliest_us;  /* of the next commit */
};

CsFenceTiming *
cs_fence_timing_new (void)
{
  CsFenceTiming *self = g_new0 (CsFenceTiming, 1);

  self->starts = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->results = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  return self;
}

void
cs_fence_timing_free (CsFenceTiming *self)
{
  g_hash_table_unref (self->starts);
  g_hash_table_unref (self->results);
  g_free (self);
}

/* The order or intent with @id begins now. @is_running: its target is known to have power. */
void
cs_fence_timing_begin (CsEngine *self, const char *id, gboolean is_running)
{
  GHashTable *starts = self->fencing->timing->starts;
  Start start = { self->now.steady_us, is_running };

  if (g_hash_table_size (starts) >= MOST_STARTS) /* their results were lost */
    g_hash_table_remove_all (starts);
  g_hash_table_replace (starts, g_strdup (id), g_memdup2 (&start, sizeof start));
}

/* One fast run only halves the time, so a device that is sometimes slow keeps a margin. */
static void
note_result (CsEngine *self, const char *device_id, guint ms, gboolean is_running)
{
  const CsFenceTime *pending = g_hash_table_lookup (self->fencing->timing->results, device_id);
  CsFenceTime time = pending != NULL ? *pending : cs_fence_time_read (self->model, device_id);

  if (!is_running && ms <= MAX (time.ms, LEAST_UNPROVEN_MS))
    return;
  time.ms = CLAMP (MAX (ms, time.ms / 2), 1, MOST_MS);
  time.is_proven |= is_running;
  g_hash_table_replace (self->fencing->timing->results, g_strdup (device_id), g_memdup2 (&time, sizeof time));
}

/* The devices of a level run in turn, and each is credited with the time of the whole level. */
static void
note_level (CsEngine *self, const char *devices, const Start *start)
{
  g_autoptr (GPtrArray) all = cs_model_list (self->model, CS_OBJECT_FENCE_DEVICE);
  g_auto (GStrv) names = g_strsplit (devices, ", ", -1);
  gint64 ms = (self->now.steady_us - start->steady_us) / G_TIME_SPAN_MILLISECOND;

  for (guint i = all->len; i-- > 0;)
    if (!g_strv_contains ((const char *const *) names, cs_fence_device_get_name (all->pdata[i])))
      g_ptr_array_remove_index (all, i);
    else
      ms -= cs_fencing_get_own_delay_ms (all->pdata[i]);
  for (guint i = 0; i < all->len; i++)
    note_result (self, ((CsFenceDevice *) all->pdata[i])->id, (guint) CLAMP (ms, 0, MOST_MS), start->is_running);
}

/* @order has ended. @devices names those that succeeded, and is NULL if any device has failed. */
void
cs_fence_timing_end (CsEngine *self, const char *order, const char *devices)
{
  GHashTable *starts = self->fencing->timing->starts;
  g_autofree char *intent = g_strndup (order, strcspn (order, "/"));
  const Start *start = g_hash_table_lookup (starts, g_hash_table_contains (starts, order) ? order : intent);

  if (start != NULL && devices != NULL)
    note_level (self, devices, start);
  g_hash_table_remove (starts, order);
  g_hash_table_remove (starts, intent);
}

static void
note_intent (CsEngine *self, const char *id)
{
  g_autofree char *node_id = g_strndup (id, strcspn (id, "-"));
  g_autoptr (CsFencingIntent) intent = cs_fencing_find_intent (self, node_id);
  CsNode *node = cs_model_get_node (self->model, node_id);

  if (intent != NULL && (intent->tries > 0 || *intent->author == '\0'))
    g_hash_table_remove (self->fencing->timing->starts, intent->id);
  else if (intent != NULL && node != NULL && cs_node_is_admitted (node))
    cs_fence_timing_begin (self, intent->id, TRUE);
}

void
cs_fence_timing_applied (CsEngine *self, const char *key)
{
  g_return_if_fail (key != NULL);

  if (g_str_has_prefix (key, INTENTS))
    note_intent (self, key + strlen (INTENTS));
  if (!g_str_has_prefix (key, CS_FENCE_TIME_PREFIX))
    return;
  key += strlen (CS_FENCE_TIME_PREFIX);
  g_hash_table_remove (self->fencing->timing->results, key);
  if (cs_model_get_fence_device (self->model, key) != NULL)
    cs_model_touch (self->model, CS_OBJECT_FENCE_DEVICE, key);
}

static void
committed_cb (CsEngine *self, const char *subject, const GError *error)
{
  self->fencing->timing->earliest_us = error != NULL ? self->now.steady_us + RETRY_US : 0;
  if (error != NULL)
    cs_timers_set (self->timers, CS_TIMER_FENCING, "timing", self->fencing->timing->earliest_us);
}

/* Runs in every turn of the engine. */
void
cs_fence_timing_look (CsEngine *self)
{
  CsFenceTiming *timing = self->fencing->timing;
  const CsFenceTime *time;
  GHashTableIter iter;
  const char *id;

  if (self->now.steady_us < timing->earliest_us || !cs_presence_leads (self) || !self->presence->membership->has_quorum)
    return;
  g_hash_table_iter_init (&iter, timing->results);
  while (g_hash_table_iter_next (&iter, (gpointer *) &id, (gpointer *) &time))
    {
      CsTransaction *change;

      if (cs_model_get_fence_device (self->model, id) == NULL
          || cs_fence_time_read (self->model, id).revision != time->revision)
        {
          g_hash_table_iter_remove (&iter);
          continue;
        }
      change = cs_engine_new_change (self, NULL);
      cs_ownership_require_same (self, change, CS_OBJECT_FENCE_DEVICE, id, "Name");
      cs_fence_time_write (change, id, *time);
      timing->earliest_us = G_MAXINT64;
      cs_engine_commit_own (self, change, committed_cb, id);
      return;
    }
}

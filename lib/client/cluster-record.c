/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-event.h"
#include "cluster-record.h"

struct _ClusterRecord
{
  ClusterClient *source;   /* (owned) (nullable): the cluster itself, which still knows what happened until then */
  guint64 time_us;
  GVariant *events;        /* (owned) (nullable): aa{sv}, oldest first */
};

/*
 * cluster_record_new:
 * @source: (nullable): a client of the same cluster, to ask for events
 *
 * Returns: (transfer full): the record of no time yet
 */
ClusterRecord *
cluster_record_new (ClusterClient *source)
{
  ClusterRecord *self = g_new0 (ClusterRecord, 1);

  self->source = source != NULL ? g_object_ref (source) : NULL;
  return self;
}

void
cluster_record_free (ClusterRecord *self)
{
  g_clear_object (&self->source);
  g_clear_pointer (&self->events, g_variant_unref);
  g_free (self);
}

/* @events: (nullable): aa{sv}: then the source is not asked */
void
cluster_record_set (ClusterRecord *self,
                    guint64        time_us,
                    GVariant      *events)
{
  GVariant *before = self->events;

  self->time_us = time_us;
  self->events = events != NULL ? g_variant_ref_sink (events) : NULL;
  g_clear_pointer (&before, g_variant_unref);
}

guint64
cluster_record_get_time_us (ClusterRecord *self)
{
  return self->time_us;
}

/* ---- events that were kept ---- */

static guint
rank (const char *severity)
{
  static const char *const severities[] = { "info", "notice", "warning", "error", "critical" };

  for (guint i = 0; i < G_N_ELEMENTS (severities); i++)
    if (g_strcmp0 (severities[i], severity) == 0)
      return i;
  return 0;
}

static gboolean
is_wanted (ClusterEvent *event,
           GVariant     *filter)
{
  guint64 since = 0, until = G_MAXUINT64, after = 0, before = G_MAXUINT64;
  guint64 id = cluster_event_get_id (event), time_us = cluster_event_get_time_us (event);
  const char *object = NULL, *severity = NULL, *kind = NULL;

  g_variant_lookup (filter, "since", "t", &since);
  g_variant_lookup (filter, "until", "t", &until);
  g_variant_lookup (filter, "after", "t", &after);
  g_variant_lookup (filter, "before", "t", &before);
  g_variant_lookup (filter, "object", "&o", &object);
  g_variant_lookup (filter, "severity", "&s", &severity);
  g_variant_lookup (filter, "kind", "&s", &kind);
  return time_us >= since && time_us <= until && id > after && id < before
         && (object == NULL || g_strcmp0 (object, cluster_event_get_object_path (event)) == 0)
         && (kind == NULL || g_strcmp0 (kind, cluster_event_get_kind (event)) == 0)
         && rank (cluster_event_get_severity (event)) >= rank (severity);
}

/* Numbers rise: index of the first event that has at least that one. */
static gsize
find_event (GVariant *events,
            guint64   id)
{
  gsize low = 0, high = g_variant_n_children (events);

  while (low < high)
    {
      gsize middle = low + (high - low) / 2;
      g_autoptr(GVariant) fields = g_variant_get_child_value (events, middle);
      guint64 found = 0;

      g_variant_lookup (fields, "id", "t", &found);
      if (found < id)
        low = middle + 1;
      else
        high = middle;
    }
  return low;
}

/* As the service does: the first ones behind `after`, or else the last ones; oldest first. */
static GPtrArray *
choose (GVariant *events,
        GVariant *filter)
{
  g_autoptr(GPtrArray) chosen = g_ptr_array_new_with_free_func (g_object_unref);
  guint64 after = 0, before = G_MAXUINT64;
  gboolean from_start = g_variant_lookup (filter, "after", "t", &after);
  guint32 limit = G_MAXUINT32;
  gsize first, end;

  g_variant_lookup (filter, "before", "t", &before);
  g_variant_lookup (filter, "limit", "u", &limit);
  first = from_start ? find_event (events, after) : 0;
  end = find_event (events, before);
  for (gsize i = 0; first + i < end && chosen->len < limit; i++)
    {
      g_autoptr(GVariant) fields = g_variant_get_child_value (events, from_start ? first + i : end - 1 - i);
      g_autoptr(ClusterEvent) event = cluster_event_new (fields);

      if (is_wanted (event, filter))
        g_ptr_array_add (chosen, g_steal_pointer (&event));
    }
  for (guint i = 0; !from_start && i < chosen->len / 2; i++)
    {
      gpointer other = chosen->pdata[chosen->len - 1 - i];

      chosen->pdata[chosen->len - 1 - i] = chosen->pdata[i];
      chosen->pdata[i] = other;
    }
  return g_steal_pointer (&chosen);
}

/* ---- events that the cluster still has ---- */

static void
got_events_cb (GObject      *source,
               GAsyncResult *result,
               gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  GError *error = NULL;
  GPtrArray *events = cluster_client_get_events_finish (CLUSTER_CLIENT (source), result, &error);

  if (events != NULL)
    g_task_return_pointer (task, events, (GDestroyNotify) g_ptr_array_unref);
  else
    g_task_return_error (task, error);
}

static GVariant *
end_then (ClusterRecord *self,
          GVariant      *filter)
{
  guint64 until = G_MAXUINT64;
  GVariantDict dict;

  g_variant_lookup (filter, "until", "t", &until);
  g_variant_dict_init (&dict, filter);
  g_variant_dict_insert (&dict, "until", "t", MIN (until, self->time_us));
  return g_variant_dict_end (&dict);
}

/*
 * cluster_record_get_events_async:
 * @filter: a{sv}, as of the method Events
 * @task: (transfer full): gets what cluster_client_get_events_async() gives
 */
void
cluster_record_get_events_async (ClusterRecord *self,
                                 GVariant      *filter,
                                 GTask         *task)
{
  if (self->events != NULL)
    g_task_return_pointer (task, choose (self->events, filter), (GDestroyNotify) g_ptr_array_unref);
  else if (self->source != NULL)
    {
      cluster_client_get_events_async (self->source, end_then (self, filter), g_task_get_cancellable (task), got_events_cb, task);
      return;
    }
  else
    g_task_return_new_error (task, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("No events were recorded for that time"));
  g_object_unref (task);
}

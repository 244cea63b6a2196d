/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-clone.h"
#include "cs-meter.h"
#include "cs-path.h"

#define INTERVAL_US (CS_METER_INTERVAL_S * G_TIME_SPAN_SECOND)
#define KEPT_US G_TIME_SPAN_HOUR
/* The kernel counts processor time in steps of 10 ms, which are too coarse for a shorter span. */
#define SHORTEST_US (G_TIME_SPAN_SECOND / 2)
#define NODE_KEY ""

typedef struct
{
  gint64 time_us;
  double cpu;
  guint64 memory_used;
} Sample;

typedef struct
{
  GArray *samples; /* Sample, oldest first */
  CsReading last;  /* with the size of the resource, if it has one */
  gint64 last_us;
  gboolean is_running; /* @last is valid */
  gboolean has_cpu;    /* the last sample belongs to this run */
} Series;

struct _CsMeter
{
  CsModel *model;
  CsReadingFunc simulate; /* (nullable) */
  gpointer user_data;
  GHashTable *series; /* NODE_KEY or the ID of a resource -> Series */
  guint timer_id;
};

static void
series_free (gpointer data)
{
  g_array_unref (((Series *) data)->samples);
  g_free (data);
}

static Series *
ensure_series (CsMeter *self, const char *key)
{
  Series *series = g_hash_table_lookup (self->series, key);

  if (series == NULL)
    {
      series = g_new0 (Series, 1);
      series->samples = g_array_new (FALSE, FALSE, sizeof (Sample));
      g_hash_table_insert (self->series, g_strdup (key), series);
    }
  return series;
}

/* Returns: the process of a resource that runs on this node, or 0 */
static guint
find_process (CsMeter *self, CsResource *resource)
{
  guint pid = 0;

  if (resource->figures != NULL && resource->group != NULL
      && g_str_equal (cs_group_get_owner (resource->group), cs_model_get_local_node_id (self->model)))
    g_variant_lookup (resource->figures, "process-id", "u", &pid);
  return pid;
}

/* @resource is NULL for the node. A resource has the size of the node unless its figures give one. */
static gboolean
take_reading (CsMeter *self, CsResource *resource, gint64 time_us, CsReading *reading)
{
  guint pid = resource != NULL ? find_process (self, resource) : 0;

  *reading = ensure_series (self, NODE_KEY)->last;
  if (resource == NULL)
    return self->simulate != NULL ? self->simulate (0, time_us, reading, self->user_data)
                                  : cs_reading_take_machine ("/proc", reading);
  if (pid == 0)
    return FALSE;
  g_variant_lookup (resource->figures, "cpus", "u", &reading->n_cpus);
  g_variant_lookup (resource->figures, "memory-bytes", "t", &reading->memory_total);
  return self->simulate != NULL ? self->simulate (pid, time_us, reading, self->user_data)
                                : cs_reading_take_process (pid, reading);
}

/* The first reading of a run, and one with counters that went back, only serve as the base of the next. */
static void
add_sample (CsMeter *self, Series *series, CsResource *resource, gint64 time_us)
{
  CsReading reading;
  gboolean was_running = series->is_running;

  series->is_running = take_reading (self, resource, time_us, &reading);
  series->has_cpu = was_running && series->is_running && reading.started_us == series->last.started_us
                    && reading.busy_us >= series->last.busy_us && time_us > series->last_us;
  if (series->has_cpu)
    {
      double offered_us = (double) (time_us - series->last_us) * MAX (reading.n_cpus, 1);
      Sample sample = { time_us, MIN ((double) (reading.busy_us - series->last.busy_us) / offered_us, 1),
                        reading.memory_used };

      g_array_append_val (series->samples, sample);
    }
  series->last = reading;
  series->last_us = time_us;
}

/* A simulated machine also has a past, so that the demo shows whole charts at once. */
static void
sample_object (CsMeter *self, CsResource *resource, gint64 now_us)
{
  const char *key = resource != NULL ? cs_resource_get_definition (resource)->id : NODE_KEY;
  gboolean is_new = !g_hash_table_contains (self->series, key);
  Series *series = ensure_series (self, key);

  if (series->is_running && now_us - series->last_us < SHORTEST_US)
    return;
  for (gint64 time_us = now_us - KEPT_US; is_new && self->simulate != NULL && time_us < now_us; time_us += INTERVAL_US)
    add_sample (self, series, resource, time_us);
  add_sample (self, series, resource, now_us);
}

/* The samples of a resource outlast its run, so that its chart survives a restart or a move. */
static gboolean
expire_cb (gpointer key, gpointer value, gpointer now)
{
  gint64 now_us = *(gint64 *) now;
  Series *series = value;
  guint n_old = 0;

  if (now_us - series->last_us >= SHORTEST_US)
    series->is_running = series->has_cpu = FALSE;
  while (n_old < series->samples->len && g_array_index (series->samples, Sample, n_old).time_us <= now_us - KEPT_US)
    n_old++;
  if (n_old > 0)
    g_array_remove_range (series->samples, 0, n_old);
  return !series->is_running && series->samples->len == 0;
}

static gboolean
timer_cb (gpointer user_data)
{
  cs_meter_sample (user_data, cs_reading_get_time ());
  return G_SOURCE_CONTINUE;
}

static GVariant *
list_samples (const Series *series, gint64 offset_us)
{
  GVariantBuilder list = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a(tdt)"));

  for (guint i = 0; series != NULL && i < series->samples->len; i++)
    {
      const Sample *sample = &g_array_index (series->samples, Sample, i);

      g_variant_builder_add (&list, "(tdt)", (guint64) (sample->time_us + offset_us), sample->cpu, sample->memory_used);
    }
  return g_variant_builder_end (&list);
}

/* @simulate (nullable) replaces /proc. */
CsMeter *
cs_meter_new (CsModel *model, CsReadingFunc simulate, gpointer user_data)
{
  CsMeter *self = g_new (CsMeter, 1);

  *self = (CsMeter){ model, simulate, user_data, g_hash_table_new_full (g_str_hash, g_str_equal, g_free, series_free),
                     g_timeout_add_seconds (CS_METER_INTERVAL_S, timer_cb, self) };
  sample_object (self, NULL, cs_reading_get_time ());
  return self;
}

void
cs_meter_free (CsMeter *self)
{
  g_source_remove (self->timer_id);
  g_hash_table_unref (self->series);
  g_free (self);
}

/* The meter's own timer calls this. */
void
cs_meter_sample (CsMeter *self, gint64 now_us)
{
  g_autoptr (GPtrArray) resources = cs_model_list_runnable (self->model, CS_OBJECT_RESOURCE);

  sample_object (self, NULL, now_us);
  for (guint i = 0; i < resources->len; i++)
    if (!((CsResource *) resources->pdata[i])->is_role && find_process (self, resources->pdata[i]) != 0)
      sample_object (self, resources->pdata[i], now_us);
  g_hash_table_foreach_remove (self->series, expire_cb, &now_us);
}

/* Returns: (transfer floating): the answer to GetUsage of a resource that exists, or of the node for NULL */
GVariant *
cs_meter_describe (CsMeter *self, const char *resource_id, gboolean has_history, gint64 now_us)
{
  CsResource *defined = resource_id != NULL ? cs_model_get_resource (self->model, resource_id) : NULL;
  CsResource *resource =
    defined != NULL ? cs_resource_get_part_on (defined, cs_model_get_local_node_id (self->model)) : NULL;
  const char *key = resource_id != NULL ? resource_id : NODE_KEY;
  Series *series = g_hash_table_lookup (self->series, key);
  gboolean is_here = resource == NULL || find_process (self, resource) != 0;
  GVariantDict usage = G_VARIANT_DICT_INIT (NULL);
  gint64 real_us = g_get_real_time ();

  /* What has just started need not wait for the timer. */
  if (is_here && (series == NULL || !series->has_cpu))
    sample_object (self, resource, now_us);
  series = g_hash_table_lookup (self->series, key);
  g_variant_dict_insert (&usage, "time", "t", (guint64) real_us);
  g_variant_dict_insert (&usage, "interval", "t", (guint64) INTERVAL_US);
  if (is_here && series->is_running)
    {
      if (series->has_cpu)
        g_variant_dict_insert (&usage, "cpu", "d",
                               g_array_index (series->samples, Sample, series->samples->len - 1).cpu);
      g_variant_dict_insert (&usage, "cpus", "u", series->last.n_cpus);
      g_variant_dict_insert (&usage, "memory-used", "t", series->last.memory_used);
      g_variant_dict_insert (&usage, "memory-total", "t", series->last.memory_total);
      g_variant_dict_insert (&usage, "uptime", "t", (guint64) MAX (now_us - series->last.started_us, 0));
    }
  if (has_history)
    g_variant_dict_insert_value (&usage, "samples", list_samples (series, real_us - now_us));
  return g_variant_dict_end (&usage);
}

/* Answers Node.GetUsage and Resource.GetUsage. A call about another node that exists has been forwarded to it. */
void
cs_meter_answer (CsMeter *self, CsRequest *request)
{
  const char *here = cs_model_get_local_node_id (self->model), *node;
  g_autofree char *here_path = cs_path_build (CS_OBJECT_NODE, here);
  gboolean is_resource = request->kind == CS_OBJECT_RESOURCE, has_history = FALSE;

  g_variant_lookup (request->options, "history", "b", &has_history);
  if (is_resource && cs_model_get_resource (self->model, request->object_id) == NULL)
    cs_request_return_new_error (request, CLUSTER_ERROR_NOT_FOUND, _ ("The resource no longer exists"));
  else if (!is_resource && !g_str_equal (request->object_id, here))
    cs_request_return_new_error (request, CLUSTER_ERROR_NOT_FOUND, _ ("%s is not a node of this cluster"),
                                 request->object_id);
  else if (g_variant_lookup (request->options, "node", "&o", &node) && !g_str_equal (node, here_path))
    cs_request_return_new_error (request, CLUSTER_ERROR_NOT_FOUND, _ ("%s is not a node of this cluster"), node);
  else
    cs_request_return (request,
                       g_variant_new ("(@a{sv})", cs_meter_describe (self, is_resource ? request->object_id : NULL,
                                                                     has_history, cs_reading_get_time ())));
}

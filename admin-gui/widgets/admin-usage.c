/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-duration.h"
#include "admin-usage.h"

#define REFRESH_S 15
#define TIMEOUT_MS 5000

typedef struct
{
  gint64 time_us;
  double cpu;
  guint64 memory_used;
} Sample;

struct _AdminUsage
{
  GObject parent_instance;
  ClusterObject *object; /* (owned) */
  gboolean has_history;
  AdminUsageNow now;
  gboolean is_known;
  GHashTable *samples; /* the path of a node -> GArray of Sample */
  guint refresh_id;    /* while the widget is mapped */
};

G_DEFINE_FINAL_TYPE (AdminUsage, admin_usage, G_TYPE_OBJECT)

typedef struct
{
  AdminUsage *usage;
  char *node;
} Question;

/* Returns: (nullable): the node that has the present values */
static ClusterObject *
get_host (AdminUsage *self)
{
  ClusterClient *client = cluster_object_get_client (self->object);
  g_autoptr (GVariant) owner = cluster_object_get_value (self->object, "OwnerNode");

  if (owner == NULL || client == NULL)
    return CLUSTER_IS_NODE (self->object) ? self->object : NULL;
  return cluster_client_get_object (client, g_variant_get_string (owner, NULL));
}

/* Only the ages count, so a node with a wrong clock has a correct chart. */
static void
keep_samples (AdminUsage *self, const char *node, GVariant *answer)
{
  g_autoptr (GVariantIter) iter = NULL;
  guint64 node_us, time_us;
  gint64 now_us = g_get_monotonic_time ();
  GArray *samples;
  Sample sample;

  if (!g_variant_lookup (answer, "time", "t", &node_us) || !g_variant_lookup (answer, "samples", "a(tdt)", &iter))
    return;
  samples = g_array_new (FALSE, FALSE, sizeof (Sample));
  while (g_variant_iter_next (iter, "(tdt)", &time_us, &sample.cpu, &sample.memory_used))
    {
      sample.time_us = now_us - (gint64) (node_us - time_us);
      g_array_append_val (samples, sample);
    }
  g_hash_table_insert (self->samples, g_strdup (node), samples);
}

static void
answered_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autofree Question *question = user_data;
  g_autoptr (AdminUsage) self = question->usage;
  g_autofree char *node = question->node;
  g_autoptr (GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, NULL), answer = NULL;
  ClusterObject *host = get_host (self);

  if (reply != NULL && g_variant_is_of_type (reply, G_VARIANT_TYPE ("(a{sv})")))
    answer = g_variant_get_child_value (reply, 0);
  if (answer != NULL)
    keep_samples (self, node, answer);
  if (host != NULL && g_str_equal (cluster_object_get_path (host), node))
    self->is_known = answer != NULL && g_variant_lookup (answer, "cpu", "d", &self->now.cpu)
                     && g_variant_lookup (answer, "cpus", "u", &self->now.cpus)
                     && g_variant_lookup (answer, "memory-used", "t", &self->now.memory_used)
                     && g_variant_lookup (answer, "memory-total", "t", &self->now.memory_total)
                     && g_variant_lookup (answer, "uptime", "t", &self->now.uptime_us);
  g_signal_emit_by_name (self, "changed");
}

static void
ask (AdminUsage *self, ClusterObject *node)
{
  Question question = { g_object_ref (self), g_strdup (cluster_object_get_path (node)) };
  GVariantDict options = G_VARIANT_DICT_INIT (NULL);

  g_variant_dict_insert (&options, "history", "b", self->has_history);
  g_variant_dict_insert (&options, "timeout-ms", "u", TIMEOUT_MS);
  if (node != self->object)
    g_variant_dict_insert (&options, "node", "o", question.node);
  cluster_object_query_async (self->object, "GetUsage", NULL, g_variant_dict_end (&options), NULL, answered_cb,
                              g_memdup2 (&question, sizeof question));
}

static gboolean
is_connected (AdminUsage *self)
{
  ClusterClient *client = cluster_object_get_client (self->object);

  return client != NULL && cluster_client_get_connected (client);
}

static gboolean
refresh_cb (gpointer user_data)
{
  AdminUsage *self = user_data;

  if (is_connected (self) && get_host (self) != NULL)
    ask (self, get_host (self));
  else if (self->is_known)
    {
      self->is_known = FALSE;
      g_signal_emit_by_name (self, "changed");
    }
  return G_SOURCE_CONTINUE;
}

static void
state_changed_cb (AdminUsage *self)
{
  if (self->refresh_id != 0)
    refresh_cb (self);
}

/* A resource may have run on any node within the hour. */
static void
map_cb (AdminUsage *self)
{
  GListModel *nodes = self->has_history && !CLUSTER_IS_NODE (self->object) && is_connected (self)
                        ? cluster_client_get_nodes (cluster_object_get_client (self->object))
                        : NULL;

  self->refresh_id = g_timeout_add_seconds (REFRESH_S, refresh_cb, self);
  refresh_cb (self);
  for (guint i = 0; nodes != NULL && i < g_list_model_get_n_items (nodes); i++)
    {
      g_autoptr (ClusterObject) node = g_list_model_get_item (nodes, i);

      if (node != get_host (self))
        ask (self, node);
    }
}

static void
unmap_cb (AdminUsage *self)
{
  g_clear_handle_id (&self->refresh_id, g_source_remove);
}

static int
compare_samples (gconstpointer a, gconstpointer b)
{
  gint64 first = ((const AdminUsageSample *) a)->time_us, second = ((const AdminUsageSample *) b)->time_us;

  return (first > second) - (first < second);
}

static void
admin_usage_finalize (GObject *object)
{
  AdminUsage *self = ADMIN_USAGE (object);

  unmap_cb (self);
  g_object_unref (self->object);
  g_hash_table_unref (self->samples);
  G_OBJECT_CLASS (admin_usage_parent_class)->finalize (object);
}

static void
admin_usage_class_init (AdminUsageClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_usage_finalize;
  g_signal_new ("changed", ADMIN_TYPE_USAGE, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
admin_usage_init (AdminUsage *self)
{
  self->samples = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_array_unref);
}

/* Returns: (transfer full): the usage of @object, which is polled only while @widget is mapped */
AdminUsage *
admin_usage_new (ClusterObject *object, GtkWidget *widget, gboolean has_history)
{
  AdminUsage *self = g_object_new (ADMIN_TYPE_USAGE, NULL);

  self->object = g_object_ref (object);
  self->has_history = has_history;
  g_signal_connect_object (object, "changed::State", G_CALLBACK (state_changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (object, "changed::OwnerNode", G_CALLBACK (state_changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (widget, "map", G_CALLBACK (map_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (widget, "unmap", G_CALLBACK (unmap_cb), self, G_CONNECT_SWAPPED);
  if (gtk_widget_get_mapped (widget))
    map_cb (self);
  return self;
}

/* Returns: (nullable): %NULL while it is unknown */
const AdminUsageNow *
admin_usage_get_now (AdminUsage *self)
{
  return self->is_known ? &self->now : NULL;
}

/* Returns: (transfer full) (element-type AdminUsageSample): the samples of all nodes that have answered, oldest first
 */
GArray *
admin_usage_dup_samples (AdminUsage *self)
{
  GArray *all = g_array_new (FALSE, FALSE, sizeof (AdminUsageSample));
  GHashTableIter iter;
  gpointer samples;

  for (g_hash_table_iter_init (&iter, self->samples); g_hash_table_iter_next (&iter, NULL, &samples);)
    for (guint i = 0; i < ((GArray *) samples)->len && self->now.memory_total > 0; i++)
      {
        const Sample *kept = &g_array_index ((GArray *) samples, Sample, i);
        AdminUsageSample sample = { kept->time_us, kept->cpu,
                                    (double) kept->memory_used / (double) self->now.memory_total };

        g_array_append_val (all, sample);
      }
  g_array_sort (all, compare_samples);
  return all;
}

char *
admin_usage_format_cpu (const AdminUsageNow *now)
{
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%.0f %% of %u CPU", "%.0f %% of %u CPUs", now->cpus),
                          now->cpu * 100, now->cpus);
}

char *
admin_usage_format_memory (const AdminUsageNow *now)
{
  g_autofree char *used = g_format_size_full (now->memory_used, G_FORMAT_SIZE_IEC_UNITS);
  g_autofree char *total = g_format_size_full (now->memory_total, G_FORMAT_SIZE_IEC_UNITS);

  return g_strdup_printf (_ ("%s of %s"), used, total);
}

/* Rounds down to one unit. */
char *
admin_usage_format_uptime (const AdminUsageNow *now)
{
  guint days = (guint) (now->uptime_us / G_TIME_SPAN_DAY);
  guint64 unit_us = now->uptime_us >= 2 * G_TIME_SPAN_HOUR     ? G_TIME_SPAN_HOUR
                    : now->uptime_us >= 2 * G_TIME_SPAN_MINUTE ? G_TIME_SPAN_MINUTE
                                                               : G_TIME_SPAN_SECOND;

  if (days >= 2)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u day", "%u days", days), days);
  return admin_duration_format ((now->uptime_us - now->uptime_us % unit_us) / 1000);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-moment.h"
#include "admin-outages.h"
#include "cluster-availability.h"

/* The states of groups follow their events after a moment. */
#define AFTER_EVENT_MS 1500
/* An outage can begin or end without an event. */
#define DURING_OUTAGE_MS 10000
#define IDLE_MS 30000

struct _AdminOutages
{
  GObject parent_instance;

  ClusterClient *client;
  GVariant *filter;
  AdminPeriod period; /* if has_period */
  gboolean has_period;
  GPtrArray *list;        /* (nullable): ClusterOutage */
  GVariant *availability; /* (nullable) */
  char *problem;          /* (nullable) */
  GCancellable *asking;   /* (nullable) */
  guint timeout_id;
  gboolean is_watched;
  gboolean is_outdated; /* something has happened since the last question */
};

static guint changed_signal;

G_DEFINE_FINAL_TYPE (AdminOutages, admin_outages, G_TYPE_OBJECT)

static void ask_cb (gpointer user_data);

static void
schedule (AdminOutages *self, guint delay_ms)
{
  g_clear_handle_id (&self->timeout_id, g_source_remove);
  if (self->is_watched && self->asking == NULL)
    self->timeout_id = g_timeout_add_once (delay_ms, ask_cb, self);
}

static gboolean
has_current_failure (AdminOutages *self)
{
  for (guint i = 0; self->list != NULL && i < self->list->len; i++)
    if (cluster_outage_get_end_us (self->list->pdata[i]) == 0
        && g_str_equal (cluster_outage_get_kind (self->list->pdata[i]), "unplanned"))
      return TRUE;
  return FALSE;
}

static void
answered_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr(GError) error = NULL;
  GVariant *availability = NULL;
  GPtrArray *list = cluster_client_get_outages_finish (CLUSTER_CLIENT (source), result, &availability, &error);
  AdminOutages *self = user_data;

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED)) /* @self may have been freed */
    return;
  g_clear_object (&self->asking);
  g_free (self->problem);
  self->problem = error != NULL ? g_strdup (error->message) : NULL;
  if (list != NULL)
    {
      g_clear_pointer (&self->list, g_ptr_array_unref);
      g_clear_pointer (&self->availability, g_variant_unref);
      self->list = list;
      self->availability = availability;
    }
  schedule (self, self->is_outdated ? AFTER_EVENT_MS : has_current_failure (self) ? DURING_OUTAGE_MS : IDLE_MS);
  g_signal_emit (self, changed_signal, 0);
}

static GVariant *
make_filter (AdminOutages *self)
{
  g_auto(GVariantDict) filter = G_VARIANT_DICT_INIT (self->filter);
  gint64 span_us = self->period.span_us;

  if (self->has_period)
    {
      /* The availability covers the period only if it has an end. The service cuts that off at its own time. */
      g_variant_dict_insert (&filter, "since", "t",
                             (guint64) (span_us != 0 ? g_get_real_time () - span_us : self->period.since_us));
      g_variant_dict_insert (&filter, "until", "t", (guint64) (span_us != 0 ? G_MAXINT64 : self->period.until_us));
      g_variant_dict_insert (&filter, "gaps", "b", TRUE);
      g_variant_dict_insert (&filter, "availability", "b", TRUE);
    }
  return g_variant_ref_sink (g_variant_dict_end (&filter));
}

static void
ask_cb (gpointer user_data)
{
  AdminOutages *self = user_data;
  g_autoptr(GVariant) filter = make_filter (self);

  self->timeout_id = 0;
  self->is_outdated = FALSE;
  self->asking = g_cancellable_new ();
  cluster_client_get_outages_async (self->client, filter, self->asking, answered_cb, self);
}

static void
news_cb (AdminOutages *self)
{
  if (!self->is_outdated)
    schedule (self, AFTER_EVENT_MS);
  self->is_outdated = TRUE;
}

static void
admin_outages_finalize (GObject *object)
{
  AdminOutages *self = ADMIN_OUTAGES (object);

  g_cancellable_cancel (self->asking);
  g_clear_object (&self->asking);
  g_clear_handle_id (&self->timeout_id, g_source_remove);
  g_clear_pointer (&self->list, g_ptr_array_unref);
  g_clear_pointer (&self->availability, g_variant_unref);
  g_variant_unref (self->filter);
  g_object_unref (self->client);
  g_free (self->problem);
  G_OBJECT_CLASS (admin_outages_parent_class)->finalize (object);
}

static void
admin_outages_class_init (AdminOutagesClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_outages_finalize;
  changed_signal = g_signal_new ("changed", ADMIN_TYPE_OUTAGES, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
admin_outages_init (AdminOutages *self)
{
}

/* With @has_periods, the list also has the times in which the groups were online, and the availability is fetched. */
AdminOutages *
admin_outages_new (ClusterClient *client, guint limit, gboolean has_periods)
{
  AdminOutages *self = g_object_new (ADMIN_TYPE_OUTAGES, NULL);

  self->client = g_object_ref (client);
  self->filter = g_variant_ref_sink (
    g_variant_new_parsed ("{'limit': <%u>, 'periods': <%b>, 'availability': <%b>}", limit, has_periods, has_periods));
  g_signal_connect_object (client, "event", G_CALLBACK (news_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (client, "ready", G_CALLBACK (news_cb), self, G_CONNECT_SWAPPED);
  return self;
}

/* Forgets the last answer, and fetches the outages, the unknown times and the availability in @period. */
void
admin_outages_set_period (AdminOutages *self, const AdminPeriod *period)
{
  self->period = *period;
  self->has_period = TRUE;
  g_cancellable_cancel (self->asking);
  g_clear_object (&self->asking);
  g_clear_pointer (&self->list, g_ptr_array_unref);
  g_clear_pointer (&self->availability, g_variant_unref);
  g_clear_pointer (&self->problem, g_free);
  schedule (self, 0);
}

/* Has the outages of one group, and its availability in the last 30 days. */
AdminOutages *
admin_outages_new_for_group (ClusterObject *group)
{
  AdminOutages *self = admin_outages_new (cluster_object_get_client (group), 0, FALSE);

  /* A failing health check begins an outage without an event. */
  g_signal_connect_object (cluster_client_get_cluster (self->client), "changed::Problems", G_CALLBACK (news_cb), self,
                           G_CONNECT_SWAPPED);
  g_variant_unref (self->filter);
  self->filter = g_variant_ref_sink (
    g_variant_new_parsed ("{'object': <%o>, 'limit': <uint32 100>}", cluster_object_get_path (group)));
  return self;
}

/* The service is asked only while the record is watched. */
void
admin_outages_set_watched (AdminOutages *self, gboolean is_watched)
{
  self->is_watched = is_watched;
  schedule (self, 0);
}

/* Returns the outages, newest first, or NULL before the first answer. */
GPtrArray *
admin_outages_get_list (AdminOutages *self)
{
  return self->list;
}

/* Returns an aa{sv}, or NULL before the first answer. */
GVariant *
admin_outages_get_availability (AdminOutages *self)
{
  return self->availability;
}

/* Returns the service's time of the last answer, or 0 if no period is current. */
gint64
admin_outages_get_time (AdminOutages *self)
{
  for (guint i = 0; self->list != NULL && i < self->list->len; i++)
    if (cluster_outage_get_end_us (self->list->pdata[i]) == 0)
      return admin_outage_get_end (self->list->pdata[i]);
  return 0;
}

/* Returns why the last question failed, or NULL. */
const char *
admin_outages_get_problem (AdminOutages *self)
{
  return self->problem;
}

static gboolean
is_unplanned (ClusterOutage *outage)
{
  return g_str_equal (cluster_outage_get_kind (outage), "unplanned");
}

/* Returns: (transfer container): at most @count of @outages, in their order. Planned ones only fill the room that is
 * left. */
GPtrArray *
admin_outages_choose (GPtrArray *outages, guint count)
{
  GPtrArray *chosen = g_ptr_array_new ();
  guint room = count;

  for (guint i = 0; i < outages->len && room > 0; i++)
    room -= is_unplanned (outages->pdata[i]) ? 1 : 0;
  for (guint i = 0; i < outages->len && chosen->len < count; i++)
    if (is_unplanned (outages->pdata[i]) || room > 0)
      {
        room -= is_unplanned (outages->pdata[i]) ? 0 : 1;
        g_ptr_array_add (chosen, outages->pdata[i]);
      }
  return chosen;
}

/* A current period is known until the time of the answer. */
gint64
admin_outage_get_end (ClusterOutage *outage)
{
  guint64 duration_us = 0;

  g_variant_lookup (cluster_outage_get_fields (outage), "duration", "t", &duration_us);
  return (gint64) (cluster_outage_get_start_us (outage) + duration_us);
}

char *
admin_outage_dup_title (ClusterOutage *outage)
{
  const char *name = cluster_outage_get_name (outage), *kind = cluster_outage_get_kind (outage);
  g_autofree char *time =
    cluster_availability_format_time ((guint64) admin_outage_get_end (outage) - cluster_outage_get_start_us (outage));

  if (g_str_equal (kind, "online"))
    return g_strdup_printf (_("%s was online for %s"), name, time);
  if (g_str_equal (kind, "planned"))
    return g_strdup_printf (_("%s: planned outage of %s"), name, time);
  if (cluster_outage_get_end_us (outage) == 0)
    return g_strdup_printf (_("%s has been down for %s"), name, time);
  return g_strdup_printf (_("%s was down for %s"), name, time);
}

/* Returns the start, the cause and what ended the outage. */
char *
admin_outage_dup_details (ClusterOutage *outage)
{
  const char *cause = cluster_outage_get_cause_text (outage), *ending = cluster_outage_get_ended_text (outage);
  g_autofree char *when = admin_moment_format (cluster_outage_get_start_us (outage));

  if (*cause == '\0')
    cause = cluster_outage_get_node (outage);
  return g_strjoin (" · ", when, *cause != '\0' ? cause : NULL, *ending != '\0' ? ending : NULL, NULL);
}

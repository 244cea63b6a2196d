/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-application-groups.h"
#include "admin-moment.h"
#include "admin-outages.h"
#include "cluster-availability.h"
#include "cluster-problem-list.h"

/* The states of groups follow their events after a moment. */
#define AFTER_EVENT_MS 1500
/* An outage can begin or end without an event. */
#define DURING_OUTAGE_MS 10000
#define IDLE_MS 30000
/* Addresses stop and start a moment apart from the clone that they follow. */
#define FOLLOWING_US (5 * G_TIME_SPAN_SECOND)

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
  gboolean is_by_application; /* @list and @availability count an application once */
  gboolean is_cut;            /* the answer reached the limit */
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

/* Returns: (nullable): the clone whose addresses the group at @path holds */
static ClusterObject *
find_clone (ClusterClient *client, const char *path)
{
  ClusterObject *group = cluster_client_get_object (client, path);

  return CLUSTER_IS_GROUP (group) && admin_application_groups_is_part (CLUSTER_GROUP (group))
           ? CLUSTER_OBJECT (admin_application_groups_get_main (CLUSTER_GROUP (group)))
           : NULL;
}

/* Whether one of @others (nullable, newest first) is of the same kind as @outage, and covers its time. */
static gboolean
is_covered (ClusterOutage *outage, GPtrArray *others)
{
  guint64 latest_us = cluster_outage_get_start_us (outage) + FOLLOWING_US;
  guint low = 0, high = others != NULL ? others->len : 0;

  while (low < high)
    if (cluster_outage_get_start_us (others->pdata[(low + high) / 2]) > latest_us)
      low = (low + high) / 2 + 1;
    else
      high = (low + high) / 2;
  for (guint i = low; others != NULL && i < others->len; i++)
    {
      gint64 end_us = admin_outage_get_end (others->pdata[i]);

      if (end_us < (gint64) cluster_outage_get_start_us (outage)
          || end_us + FOLLOWING_US < admin_outage_get_end (outage))
        break;
      if ((gint64) cluster_outage_get_start_us (others->pdata[i]) <= admin_outage_get_end (outage)
          && g_str_equal (cluster_outage_get_kind (others->pdata[i]), cluster_outage_get_kind (outage)))
        return TRUE;
    }
  return FALSE;
}

/* A group that was stopped to be deleted, such as the trial of an adoption, had no outage. */
static gboolean
is_removal (ClusterOutage *outage)
{
  return g_str_equal (cluster_outage_get_kind (outage), "planned")
         && g_str_equal (cluster_problem_field (cluster_outage_get_fields (outage), "ended-by"), "deleted");
}

/* Returns @outages without removals, and without those of addresses that only repeat an outage of their clone. */
static GPtrArray *
fold_outages (ClusterClient *client, GPtrArray *outages)
{
  g_autoptr (GHashTable) by_group =
    g_hash_table_new_full (g_str_hash, g_str_equal, NULL, (GDestroyNotify) g_ptr_array_unref);
  GPtrArray *kept = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; i < outages->len; i++)
    {
      const char *path = cluster_outage_get_group_path (outages->pdata[i]);

      if (!g_hash_table_contains (by_group, path))
        g_hash_table_insert (by_group, (char *) path, g_ptr_array_new ());
      g_ptr_array_add (g_hash_table_lookup (by_group, path), outages->pdata[i]);
    }
  for (guint i = 0; i < outages->len; i++)
    {
      ClusterOutage *outage = outages->pdata[i];
      ClusterObject *clone = find_clone (client, cluster_outage_get_group_path (outage));

      if (!is_removal (outage)
          && (clone == NULL || !is_covered (outage, g_hash_table_lookup (by_group, cluster_object_get_path (clone)))))
        g_ptr_array_add (kept, g_object_ref (outage));
    }
  return kept;
}

/* Returns: (nullable): the one group through which clients reach @group, if that is not @group itself */
static ClusterObject *
find_only_front (ClusterObject *group)
{
  g_autoptr (GPtrArray) fronts =
    CLUSTER_IS_GROUP (group) ? admin_application_groups_list_fronts (CLUSTER_GROUP (group)) : NULL;

  return fronts != NULL && fronts->len == 1 && fronts->pdata[0] != group ? fronts->pdata[0] : NULL;
}

/* A load balancer gets one entry. As in its summary, the figures are those of its addresses. */
static GVariant *
fold_availability (ClusterClient *client, GVariant *availability)
{
  g_auto (GVariantBuilder) kept = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));

  for (gsize i = 0; i < g_variant_n_children (availability); i++)
    {
      g_autoptr (GVariant) entry = g_variant_get_child_value (availability, i);
      const char *path = cluster_problem_field (entry, "group");
      ClusterObject *clone = find_clone (client, path);
      g_auto (GVariantDict) fields = G_VARIANT_DICT_INIT (entry);

      if (find_only_front (clone) != NULL)
        {
          g_variant_dict_insert (&fields, "group", "o", cluster_object_get_path (clone));
          g_variant_dict_insert (&fields, "name", "s", cluster_object_get_name (clone));
          g_variant_builder_add_value (&kept, g_variant_dict_end (&fields));
        }
      else if (find_only_front (cluster_client_get_object (client, path)) == NULL)
        g_variant_builder_add_value (&kept, entry);
    }
  return g_variant_ref_sink (g_variant_builder_end (&kept));
}

static void
keep_answer (AdminOutages *self, GPtrArray *list, GVariant *availability)
{
  guint limit = G_MAXUINT;

  g_variant_lookup (self->filter, "limit", "u", &limit);
  self->is_cut = list->len >= limit;
  g_clear_pointer (&self->list, g_ptr_array_unref);
  g_clear_pointer (&self->availability, g_variant_unref);
  self->list = self->is_by_application ? fold_outages (self->client, list) : g_ptr_array_ref (list);
  if (availability != NULL)
    self->availability =
      self->is_by_application ? fold_availability (self->client, availability) : g_variant_ref (availability);
}

static void
answered_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) availability = NULL;
  g_autoptr (GPtrArray) list =
    cluster_client_get_outages_finish (CLUSTER_CLIENT (source), result, &availability, &error);
  AdminOutages *self = user_data;

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED)) /* @self may have been freed */
    return;
  g_clear_object (&self->asking);
  g_free (self->problem);
  self->problem = error != NULL ? g_strdup (error->message) : NULL;
  if (list != NULL)
    keep_answer (self, list, availability);
  schedule (self, self->is_outdated ? AFTER_EVENT_MS : has_current_failure (self) ? DURING_OUTAGE_MS : IDLE_MS);
  g_signal_emit (self, changed_signal, 0);
}

static GVariant *
make_filter (AdminOutages *self)
{
  g_auto (GVariantDict) filter = G_VARIANT_DICT_INIT (self->filter);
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
  g_autoptr (GVariant) filter = make_filter (self);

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
  self->is_by_application = !has_periods;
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
  self->is_by_application = FALSE;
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

/* Whether older outages may be missing from the list. */
gboolean
admin_outages_is_cut (AdminOutages *self)
{
  return self->is_cut;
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
    return g_strdup_printf (_ ("%s was online for %s"), name, time);
  if (g_str_equal (kind, "planned"))
    return g_strdup_printf (_ ("%s: planned outage of %s"), name, time);
  if (cluster_outage_get_end_us (outage) == 0)
    return g_strdup_printf (_ ("%s has been down for %s"), name, time);
  return g_strdup_printf (_ ("%s was down for %s"), name, time);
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

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "admin-story-private.h"

/* Where a story has its moments from: the events, and the revisions of the configuration. */

/* So many events are asked for first, and so many at once when it goes further back. */
#define FIRST_LENGTH 1000
#define PAGE_LENGTH 5000
/* The service keeps a hundred thousand. */
#define MAX_LENGTH 150000
/* Revisions of the configuration that are marked. */
#define MAX_REVISIONS 500
/* Changes of the configuration come in numbers. */
#define REVISIONS_DELAY_MS 500

static AdminMoment
read_event (AdminStory   *self,
            ClusterEvent *event)
{
  g_autoptr(GVariant) inputs = g_variant_lookup_value (cluster_event_get_fields (event), "inputs", G_VARIANT_TYPE_VARDICT);
  const char *owner = NULL, *former = NULL;

  if (inputs != NULL)
    {
      g_variant_lookup (inputs, "node", "&s", &owner);
      g_variant_lookup (inputs, "from", "&s", &former);
    }
  return (AdminMoment) {
    .id = cluster_event_get_id (event),
    .time_us = (gint64) cluster_event_get_time_us (event),
    .what = admin_happening_of (event),
    .object = admin_story_take_text (self, cluster_event_get_object_path (event)),
    .owner = admin_story_take_text (self, owner),
    .former = admin_story_take_text (self, former),
  };
}

static int
compare (gconstpointer a,
         gconstpointer b)
{
  const AdminMoment *one = a, *other = b;

  if (one->time_us != other->time_us)
    return one->time_us < other->time_us ? -1 : 1;
  return one->id < other->id ? -1 : one->id > other->id;
}

/* The clocks of the nodes differ by a little. */
static void
add_last (AdminStory  *self,
          AdminMoment  moment)
{
  guint index = self->moments->len;

  while (index > 0 && compare (&g_array_index (self->moments, AdminMoment, index - 1), &moment) > 0)
    index--;
  g_array_insert_val (self->moments, index, moment);
}

static void
add_all (AdminStory *self,
         GArray     *moments)
{
  g_array_append_vals (self->moments, moments->data, moments->len);
  g_array_sort (self->moments, compare);
}

static void
set_problem (AdminStory   *self,
             const GError *error)
{
  g_free (self->problem);
  self->problem = error != NULL ? g_strdup (error->message) : NULL;
}

/* ---- events ---- */

/* Something happens. */
void
admin_story_take_event (AdminStory   *self,
                        ClusterEvent *event)
{
  /* It may have been in an answer already. */
  if (cluster_event_get_id (event) <= self->last_id)
    return;
  self->last_id = cluster_event_get_id (event);
  add_last (self, read_event (self, event));
  if (self->moments->len > MAX_LENGTH)
    {
      g_array_remove_range (self->moments, 0, PAGE_LENGTH);
      self->is_complete = FALSE;
    }
  g_signal_emit_by_name (self, "changed");
}

static void
take_older (AdminStory *self,
            GPtrArray  *events)
{
  g_autoptr(GArray) moments = g_array_new (FALSE, FALSE, sizeof (AdminMoment));

  for (guint i = 0; i < events->len; i++)
    {
      AdminMoment moment = read_event (self, events->pdata[i]);

      if (self->first_id != 0 && moment.id >= self->first_id)
        continue;
      g_array_append_val (moments, moment);
    }
  if (moments->len > 0)
    {
      self->first_id = g_array_index (moments, AdminMoment, 0).id;
      self->first_us = g_array_index (moments, AdminMoment, 0).time_us;
      self->last_id = MAX (self->last_id, g_array_index (moments, AdminMoment, moments->len - 1).id);
      add_all (self, moments);
    }
  else
    self->is_complete = TRUE;
}

static void
got_events_cb (GObject      *source,
               GAsyncResult *result,
               gpointer      user_data)
{
  g_autoptr(AdminStory) self = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GPtrArray) events = cluster_client_get_events_finish (CLUSTER_CLIENT (source), result, &error);

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    return;
  g_clear_object (&self->asking);
  set_problem (self, error);
  if (events != NULL)
    take_older (self, events);
  g_signal_emit_by_name (self, "extended");
  g_signal_emit_by_name (self, "changed");
  if (events != NULL)
    admin_story_ask_for_older (self);
}

/* Unless it goes back far enough, or they are on their way. */
void
admin_story_ask_for_older (AdminStory *self)
{
  GVariantDict filter;

  if (self->is_complete || self->asking != NULL || self->moments->len >= MAX_LENGTH || (self->first_id != 0 && self->first_us <= self->wanted_us))
    return;
  g_variant_dict_init (&filter, NULL);
  g_variant_dict_insert (&filter, "limit", "u", (guint32) (self->first_id == 0 ? FIRST_LENGTH : PAGE_LENGTH));
  if (self->first_id != 0)
    g_variant_dict_insert (&filter, "before", "t", self->first_id);
  self->asking = g_cancellable_new ();
  cluster_client_get_events_async (self->client, g_variant_dict_end (&filter), self->asking, got_events_cb, g_object_ref (self));
}

/* ---- the configuration ---- */

/* An object is created by the revision that first gives it a name. */
static void
take_creations (AdminStory *self,
                GVariant   *revision,
                gint64      time_us)
{
  g_autoptr(GVariant) changes = g_variant_lookup_value (revision, "changes", G_VARIANT_TYPE ("aa{sv}"));

  for (gsize i = 0; changes != NULL && i < g_variant_n_children (changes); i++)
    {
      g_autoptr(GVariant) change = g_variant_get_child_value (changes, i), before = g_variant_lookup_value (change, "before", NULL);
      g_autofree char *path = NULL;
      g_auto(GStrv) parts = NULL;
      const char *key = "";

      g_variant_lookup (change, "key", "&s", &key);
      if (before != NULL || !g_str_has_suffix (key, "/Name"))
        continue;
      /* "/groups/ID/Name" is a key of the object "/org/cluster/group/ID". */
      parts = g_strsplit (key, "/", -1);
      if (g_strv_length (parts) != 4 || !g_str_has_suffix (parts[1], "s"))
        continue;
      path = g_strdup_printf ("/org/cluster/%.*s/%s", (int) strlen (parts[1]) - 1, parts[1], parts[2]);
      if (!g_hash_table_contains (self->creations, path))
        g_hash_table_insert (self->creations, g_steal_pointer (&path), g_memdup2 (&time_us, sizeof time_us));
    }
}

static void
take_revisions (AdminStory *self,
                GVariant   *revisions)
{
  for (gsize i = g_variant_n_children (revisions); i > 0; i--)
    {
      g_autoptr(GVariant) revision = g_variant_get_child_value (revisions, i - 1);
      guint64 number = 0, time_us = 0;

      g_variant_lookup (revision, "revision", "t", &number);
      g_variant_lookup (revision, "time", "t", &time_us);
      if (number <= self->last_revision)
        continue;
      self->last_revision = number;
      take_creations (self, revision, (gint64) time_us);
      add_last (self, (AdminMoment) { number, (gint64) time_us, admin_happening_of_change (), admin_story_take_text (self, "/org/cluster/Cluster"), 0, 0 });
    }
}

static void
got_revisions_cb (GObject      *source,
                  GAsyncResult *result,
                  gpointer      user_data)
{
  g_autoptr(AdminStory) self = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error);
  g_autoptr(GVariant) revisions = reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    return;
  if (revisions != NULL)
    take_revisions (self, revisions);
  else if (!g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED))
    set_problem (self, error);
  g_signal_emit_by_name (self, "changed");
}

void
admin_story_ask_for_revisions (AdminStory *self)
{
  ClusterCluster *cluster = cluster_client_get_cluster (self->client);
  GVariantDict filter;

  if (cluster == NULL || cluster_client_get_record_time (self->client) != 0)
    return;
  g_variant_dict_init (&filter, NULL);
  g_variant_dict_insert (&filter, "limit", "u", (guint32) MAX_REVISIONS);
  g_variant_dict_insert (&filter, "after", "t", self->last_revision);
  cluster_object_query_async (CLUSTER_OBJECT (cluster), "History", NULL, g_variant_dict_end (&filter), self->cancellable, got_revisions_cb, g_object_ref (self));
}

static gboolean
ask_for_revisions_cb (gpointer user_data)
{
  AdminStory *self = user_data;

  self->revisions_id = 0;
  admin_story_ask_for_revisions (self);
  return G_SOURCE_REMOVE;
}

/* Something in the database changed: maybe the configuration. */
void
admin_story_ask_for_revisions_soon (AdminStory *self)
{
  if (self->revisions_id == 0)
    self->revisions_id = g_timeout_add (REVISIONS_DELAY_MS, ask_for_revisions_cb, self);
}

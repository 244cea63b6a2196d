/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-alert-channel.h"
#include "cs-alert-queue.h"
#include "cs-alerts.h"
#include "cs-database-cluster.h"
#include "cs-event.h"
#include "cs-incident-senders.h"
#include "cs-outage.h"

/* A new coordinator first deals with the failover, and lets its predecessor record the delivery that was under way. */
#define TAKE_CHARGE_MS 1000
/* A node without enough votes has lost quorum. With enough votes, it may just be waiting for an election. */
#define NO_VOTES_MS 500
#define NO_COORDINATOR_MS 30000
/* Less than the time for which clients wait for a reply. */
#define TEST_LIMIT_MS 100000
#define COMMIT_MS 5000

struct CsAlerts
{
  CsAlertHost host;
  GHashTable *channels; /* alert id -> CsAlertChannel; NULL once closed */
  gboolean is_loaded;   /* host.last_event is known */
  gboolean is_cleanup_due;
  CsIncidentSenders *incidents; /* (nullable): while this node is in charge */
  CsOutage *outage;
  gboolean had_quorum; /* since the last report */
  guint loss_delay_ms;
  guint run_id;
  guint charge_id;
  guint loss_id;
};

typedef struct
{
  CsAlerts *alerts;
  CsRequest *request;
  char *failure; /* (nullable) */
} Test;

static void
clear (gpointer data)
{
  CsAlerts *self = data;

  g_clear_pointer (&self->host.quorum_loss, g_variant_unref);
  g_free (self->host.client.socket_path);
}

static void
release (CsAlerts *self)
{
  g_rc_box_release_full (self, clear);
}

/* Returns: (transfer full) (nullable): the id of the alert that a key below CS_DELIVERIES_FOLDER belongs to */
static char *
get_owner (const char *key)
{
  gsize length = strlen (CS_DELIVERIES_FOLDER);

  if (strncmp (key, CS_DELIVERIES_FOLDER, length) != 0 || g_str_has_prefix (key, CS_INCIDENTS_FOLDER))
    return NULL;
  return g_strndup (key + length, strcspn (key + length, "/"));
}

static gboolean
is_enabled (CsAlert *alert)
{
  return alert != NULL && cs_properties_get_boolean (&alert->properties, CS_ALERT_ENABLED);
}

typedef struct
{
  CsModel *model;
  CsTransaction *change;
} Cleanup;

/* A disabled alert loses its cursor and its open problems, because it does not catch up when it is enabled again. */
static gboolean
clean_up_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  Cleanup *cleanup = user_data;
  g_autofree char *id = get_owner (key);
  CsAlert *alert = id != NULL ? cs_model_get_alert (cleanup->model, id) : NULL;

  if (id != NULL && (alert == NULL || (!is_enabled (alert) && !g_str_has_suffix (key, "/Last"))))
    cs_transaction_delete (cleanup->change, key);
  return TRUE;
}

static void
clean_up (CsAlerts *self)
{
  g_autoptr (CsTransaction) change = cs_transaction_new ();
  Cleanup cleanup = { self->host.client.model, change };

  self->is_cleanup_due = FALSE;
  cs_tree_visit (cs_model_get_tree (cleanup.model), CS_DELIVERIES_FOLDER, clean_up_cb, &cleanup);
  if (!cs_transaction_is_empty (change))
    cs_database_submit (self->host.database, g_steal_pointer (&change), COMMIT_MS, NULL, NULL);
}

static gboolean
run_cb (gpointer user_data)
{
  CsAlerts *self = user_data;
  GHashTableIter iter;
  gpointer channel;

  self->run_id = 0;
  if (self->host.is_in_charge && self->is_cleanup_due)
    clean_up (self);
  if (self->incidents != NULL)
    cs_incident_senders_run (self->incidents);
  g_hash_table_iter_init (&iter, self->channels);
  while (g_hash_table_iter_next (&iter, NULL, &channel))
    cs_alert_channel_run (channel);
  return G_SOURCE_REMOVE;
}

/* Everything else in the main loop comes first. */
static void
schedule (CsAlerts *self)
{
  if (self->run_id == 0 && (g_hash_table_size (self->channels) > 0 || self->is_cleanup_due))
    self->run_id = g_idle_add (run_cb, self);
}

static gboolean
is_obsolete_cb (gpointer id, gpointer channel, gpointer model)
{
  return !is_enabled (cs_model_get_alert (model, id));
}

static void
update_channels (CsAlerts *self)
{
  g_autoptr (GPtrArray) alerts = cs_model_list (self->host.client.model, CS_OBJECT_ALERT);

  self->is_cleanup_due |= g_hash_table_foreach_remove (self->channels, is_obsolete_cb, self->host.client.model) > 0;
  for (guint i = 0; i < alerts->len && self->is_loaded; i++)
    {
      CsAlert *alert = alerts->pdata[i];
      CsAlertChannel *channel = g_hash_table_lookup (self->channels, alert->id);

      if (channel != NULL)
        cs_alert_channel_update (channel);
      else if (is_enabled (alert))
        g_hash_table_insert (self->channels, g_strdup (alert->id), cs_alert_channel_new (&self->host, alert));
    }
}

static void
offer (CsAlerts *self, GVariant *event)
{
  GHashTableIter iter;
  gpointer channel;

  g_hash_table_iter_init (&iter, self->channels);
  while (g_hash_table_iter_next (&iter, NULL, &channel))
    cs_alert_channel_offer (channel, event);
}

static void
load_channel_cb (gpointer id, gpointer channel, gpointer user_data)
{
  cs_alert_channel_load (channel);
}

static void
last_event_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  CsAlerts *self = user_data;
  g_autoptr (GVariant) events = cs_database_events_finish (CS_DATABASE (source), result, NULL);
  g_autoptr (GVariant) last =
    events != NULL && g_variant_n_children (events) > 0 ? g_variant_get_child_value (events, 0) : NULL;

  if (self->channels != NULL)
    {
      self->host.last_event = MAX (self->host.last_event, last != NULL ? cs_alert_get_event_id (last) : 0);
      self->is_loaded = TRUE;
      g_hash_table_foreach (self->channels, load_channel_cb, NULL);
      update_channels (self);
      schedule (self);
    }
  release (self);
}

static gboolean
take_charge_cb (gpointer user_data)
{
  CsAlerts *self = user_data;

  self->charge_id = 0;
  self->host.is_in_charge = self->is_cleanup_due = TRUE;
  self->incidents = cs_incident_senders_new (&self->host);
  schedule (self);
  return G_SOURCE_REMOVE;
}

/* Returns: (transfer full): an event about this node */
static GVariant *
new_own_event (CsAlerts *self, const char *severity, const char *kind, const char *message)
{
  CsModel *model = self->host.client.model;
  const char *id = cs_model_get_local_node_id (model), *name = cs_model_get_name (model, CS_OBJECT_NODE, id);
  g_autofree char *path = cs_path_build (CS_OBJECT_NODE, id);

  return g_variant_ref_sink (
    cs_event_new (g_get_real_time (), severity, kind, path, name != NULL ? name : id, NULL, NULL, message));
}

/* Nothing can be recorded without quorum, and no coordinator may be left to report it. */
static gboolean
report_loss_cb (gpointer user_data)
{
  CsAlerts *self = user_data;
  g_autoptr (GVariant) event = NULL;

  self->loss_id = 0;
  self->had_quorum = FALSE;
  /* An evicted node is no longer in its own model. */
  if (self->host.is_stopping
      || cs_model_get_node (self->host.client.model, cs_model_get_local_node_id (self->host.client.model)) == NULL)
    return G_SOURCE_REMOVE;
  event = cs_outage_begin (self->outage);
  if (g_hash_table_size (self->channels) > 0)
    self->host.quorum_loss = g_variant_ref (event);
  offer (self, event);
  schedule (self);
  return G_SOURCE_REMOVE;
}

static void
note_quorum (CsAlerts *self)
{
  g_clear_handle_id (&self->loss_id, g_source_remove);
  self->had_quorum = TRUE;
  g_clear_pointer (&self->host.quorum_loss, g_variant_unref);
  cs_outage_end (self->outage);
}

static void
answer_test_cb (guint64 index, const GError *error, gpointer user_data)
{
  Test *test = user_data;

  if (test->failure == NULL)
    cs_request_return_changed (test->request, NULL, 0, NULL);
  else
    cs_request_return_new_error (test->request, CLUSTER_ERROR_FAILED, _ ("The test event could not be delivered: %s"),
                                 test->failure);
  cs_request_unref (test->request);
  release (test->alerts);
  g_free (test->failure);
  g_free (test);
}

static void
test_sent_cb (CsAlertResult result, const char *message, gpointer user_data)
{
  Test *test = user_data;
  CsAlertHost *host = &test->alerts->host;
  CsAlert *alert =
    test->alerts->channels != NULL ? cs_model_get_alert (host->client.model, test->request->object_id) : NULL;
  g_autoptr (CsTransaction) change = cs_transaction_new ();

  test->failure = result != CS_ALERT_DELIVERED ? g_strdup (message) : NULL;
  if (alert != NULL && cs_database_has_contact (host->database))
    cs_alert_add_outcome (change, host->client.model, alert, test->failure);
  if (cs_transaction_is_empty (change))
    answer_test_cb (0, NULL, test);
  else
    cs_database_submit (host->database, g_steal_pointer (&change), COMMIT_MS, answer_test_cb, test);
}

/* @socket_path is where cluster-alert listens. @model and @database must stay valid until cs_alerts_close(). */
CsAlerts *
cs_alerts_new (CsModel *model, CsDatabase *database, const char *socket_path)
{
  CsAlerts *self = g_rc_box_new0 (CsAlerts);

  self->host = (CsAlertHost){ .client = { model, g_strdup (socket_path) }, .database = database };
  self->channels = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) cs_alert_channel_close);
  self->outage = cs_outage_new (model, database);
  cs_alerts_reload (self);
  return self;
}

void
cs_alerts_close (CsAlerts *self)
{
  g_clear_handle_id (&self->run_id, g_source_remove);
  g_clear_handle_id (&self->charge_id, g_source_remove);
  g_clear_handle_id (&self->loss_id, g_source_remove);
  g_clear_pointer (&self->incidents, cs_incident_senders_free);
  g_clear_pointer (&self->outage, cs_outage_close);
  g_clear_pointer (&self->channels, g_hash_table_unref);
  release (self);
}

/* The database was replaced by another node's. */
void
cs_alerts_reload (CsAlerts *self)
{
  g_autoptr (GVariant) filter = g_variant_ref_sink (g_variant_new_parsed ("{'limit': <uint32 1>}"));

  self->is_loaded = FALSE;
  self->host.last_event = 0;
  update_channels (self);
  cs_database_events_async (self->host.database, filter, last_event_cb, g_rc_box_acquire (self));
}

/* Call this after the model has seen @applied. */
void
cs_alerts_applied (CsAlerts *self, CsApplied *applied)
{
  gboolean has_changed = FALSE;

  for (guint i = 0; i < applied->changes->len; i++)
    {
      const char *key = ((CsAppliedChange *) applied->changes->pdata[i])->key;
      g_autofree char *id = get_owner (key);

      has_changed |= id != NULL || g_str_has_prefix (key, "/alerts/") || g_str_has_prefix (key, CS_OPEN_PROBLEMS_FOLDER)
                     || g_str_has_prefix (key, CS_INCIDENTS_FOLDER);
      if (id != NULL && cs_model_get_alert (self->host.client.model, id) != NULL)
        cs_model_touch (self->host.client.model, CS_OBJECT_ALERT, id);
    }
  if (has_changed)
    update_channels (self);
  for (guint i = 0; i < applied->events->len; i++)
    {
      self->host.last_event = MAX (self->host.last_event, cs_alert_get_event_id (applied->events->pdata[i]));
      offer (self, applied->events->pdata[i]);
    }
  if (has_changed || applied->events->len > 0)
    schedule (self);
}

/* The coordinator or the quorum may have changed. @has_votes: the reachable nodes have a majority of the votes. */
void
cs_alerts_look_at_cluster (CsAlerts *self, gboolean has_votes)
{
  guint delay_ms = has_votes ? NO_COORDINATOR_MS : NO_VOTES_MS;

  if (!cs_database_leads (self->host.database))
    {
      g_clear_handle_id (&self->charge_id, g_source_remove);
      g_clear_pointer (&self->incidents, cs_incident_senders_free);
      self->host.is_in_charge = FALSE;
    }
  else if (!self->host.is_in_charge && self->charge_id == 0)
    self->charge_id = g_timeout_add (TAKE_CHARGE_MS, take_charge_cb, self);
  if (cs_database_has_contact (self->host.database))
    note_quorum (self);
  else if (self->had_quorum && (self->loss_id == 0 || delay_ms != self->loss_delay_ms))
    {
      g_clear_handle_id (&self->loss_id, g_source_remove);
      self->loss_delay_ms = delay_ms;
      self->loss_id = g_timeout_add (delay_ms, report_loss_cb, self);
    }
}

/* This node is shutting down cleanly. From now on it reports neither failed deliveries nor the loss of quorum. */
void
cs_alerts_note_shutdown (CsAlerts *self)
{
  self->host.is_stopping = TRUE;
}

/* Answers Alert.Test. The alert must exist. */
void
cs_alerts_test (CsAlerts *self, CsRequest *request)
{
  g_autoptr (GVariant) event = new_own_event (self, CS_EVENT_NOTICE, "alert-test", _ ("This is a test of the alert"));
  Test *test = g_new0 (Test, 1);

  test->alerts = g_rc_box_acquire (self);
  test->request = cs_request_ref (request);
  cs_alert_client_send (&self->host.client, cs_model_get_alert (self->host.client.model, request->object_id), event,
                        TEST_LIMIT_MS, test_sent_cb, test);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-database-cluster.h"
#include "cs-incident-list.h"
#include "cs-incident-senders.h"

/*
 * There is one sender for each receiver. It outlives a change or the deletion of its alert until its incidents are
 * closed, so a former receiver that is down does not delay the new one.
 */

#define REPEAT_S 60U
#define COMMIT_MS 5000

struct CsIncidentSenders
{
  CsAlertHost *host;
  GPtrArray *senders;
  guint repeat_id;
};

typedef struct
{
  CsIncidentSenders *owner; /* NULL once closed */
  CsIncidentList list;
  CsTransaction *delivered; /* (nullable): records the request that is under way */
  guint failures;           /* in a row */
  guint rejections;
  gint64 failing_since_us;
  guint back_off_id;
  guint commit_pause_id; /* after a commit has failed */
  gboolean is_committing;
  gboolean is_repetition_due;
} Sender;

static void
clear (gpointer data)
{
  cs_incident_list_clear (&((Sender *) data)->list);
}

static void
close_sender (gpointer data)
{
  Sender *self = data;

  self->owner = NULL;
  g_clear_handle_id (&self->commit_pause_id, g_source_remove);
  g_clear_handle_id (&self->back_off_id, g_source_remove);
  g_rc_box_release_full (self, clear);
}

static gboolean
back_off_cb (gpointer user_data)
{
  Sender *self = user_data;

  self->back_off_id = 0;
  cs_incident_senders_run (self->owner);
  return G_SOURCE_REMOVE;
}

static void
back_off (Sender *self, guint pause_s)
{
  guint back_off_s = MIN (1U << MIN (self->failures, 16), REPEAT_S);

  self->failures++;
  if (self->back_off_id == 0)
    self->back_off_id = g_timeout_add (MAX (back_off_s, pause_s) * 1000, back_off_cb, self);
}

static gboolean
resume_cb (gpointer user_data)
{
  Sender *self = user_data;

  self->commit_pause_id = 0;
  self->is_committing = FALSE;
  cs_incident_senders_run (self->owner);
  return G_SOURCE_REMOVE;
}

static void
committed_cb (guint64 index, const GError *error, gpointer user_data)
{
  Sender *self = user_data;

  if (self->owner != NULL && error != NULL)
    self->commit_pause_id = g_timeout_add (COMMIT_MS, resume_cb, self);
  else if (self->owner != NULL)
    resume_cb (self);
  g_rc_box_release_full (self, clear);
}

/* Takes @change. */
static void
commit (Sender *self, CsTransaction *change)
{
  self->is_committing = TRUE;
  cs_database_submit (self->owner->host->database, change, COMMIT_MS, committed_cb, g_rc_box_acquire (self));
}

static void
request_repetition (CsIncidentSenders *self)
{
  for (guint i = 0; i < self->senders->len; i++)
    ((Sender *) self->senders->pdata[i])->is_repetition_due = TRUE;
}

/* Returns: (transfer full): what to commit */
static CsTransaction *
handle_result (Sender *self, CsAlertResult result, const char *message)
{
  CsModel *model = self->list.model;
  CsAlert *alert = self->list.is_used ? cs_model_get_alert (model, self->list.settings->id) : NULL;
  gboolean is_delivered = result == CS_ALERT_DELIVERED;
  gboolean is_skipped = result == CS_ALERT_REJECTED && ++self->rejections >= CS_ALERT_REJECTIONS_MAX;
  CsTransaction *change = is_delivered || is_skipped ? g_steal_pointer (&self->delivered) : cs_transaction_new ();

  if (self->failures == 0)
    self->failing_since_us = g_get_monotonic_time ();
  if (alert != NULL && (is_delivered || cs_alert_has_failed (self->owner->host, result, self->failing_since_us)))
    cs_alert_add_outcome (change, model, alert, is_delivered ? NULL : message);
  if (alert != NULL && is_skipped)
    cs_alert_add_rejection (change, alert, "problem-raised", message);
  if (is_delivered || is_skipped)
    self->failures = self->rejections = 0;
  else
    back_off (self, result >= CS_ALERT_THROTTLED ? result - CS_ALERT_THROTTLED : 0);
  /* The former and the new URL may lead to the same Alertmanager. */
  if (is_delivered && !self->list.is_used)
    request_repetition (self->owner);
  return change;
}

/* A repetition changes nothing in the list. It is neither retried nor recorded, because the next one follows. */
static void
sent_cb (CsAlertResult result, const char *message, gpointer user_data)
{
  Sender *self = user_data;
  g_autoptr (CsTransaction) change = NULL;

  if (self->owner != NULL && !cs_transaction_is_empty (self->delivered))
    change = handle_result (self, result, message);
  g_clear_pointer (&self->delivered, cs_transaction_free);
  if (change != NULL && !cs_transaction_is_empty (change))
    commit (self, g_steal_pointer (&change));
  else if (self->owner != NULL)
    cs_incident_senders_run (self->owner);
  g_rc_box_release_full (self, clear);
}

/* Begins the next commit or delivery. Returns: whether the sender is still needed */
static gboolean
run (Sender *self)
{
  g_autoptr (CsTransaction) change = cs_transaction_new ();
  g_autoptr (GVariant) event = NULL;
  gboolean has_incidents;

  if (self->is_committing || self->delivered != NULL)
    return TRUE;
  has_incidents = cs_incident_list_update (&self->list, g_get_real_time (), change);
  if (!cs_transaction_is_empty (change))
    {
      commit (self, g_steal_pointer (&change));
      return TRUE;
    }
  event = self->back_off_id == 0 ? cs_incident_list_get_next (&self->list, self->is_repetition_due, change) : NULL;
  self->is_repetition_due = FALSE;
  if (event == NULL)
    return has_incidents || self->list.is_used;
  self->delivered = g_steal_pointer (&change);
  cs_alert_client_send (&self->owner->host->client, self->list.settings, g_variant_ref_sink (event), G_MAXUINT, sent_cb,
                        g_rc_box_acquire (self));
  return TRUE;
}

static Sender *
add_sender (CsIncidentSenders *self, const char *name, GVariant *stored)
{
  Sender *sender = g_rc_box_new0 (Sender);

  sender->owner = self;
  sender->is_repetition_due = TRUE;
  cs_incident_list_init (&sender->list, self->host->client.model, name, stored);
  g_ptr_array_add (self->senders, sender);
  return sender;
}

static gboolean
load_sender_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  CsIncidentSenders *self = user_data;
  const char *name = key + strlen (CS_RECEIVERS_FOLDER);

  for (guint i = 0; i < self->senders->len; i++)
    if (g_str_equal (((Sender *) self->senders->pdata[i])->list.name, name))
      return TRUE;
  if (g_variant_is_of_type (value, G_VARIANT_TYPE_VARDICT))
    add_sender (self, name, value);
  return TRUE;
}

static Sender *
get_sender (CsIncidentSenders *self, CsAlert *alert)
{
  g_autoptr (GVariant) stored = NULL;
  g_autofree char *name = NULL;

  for (guint i = 0; i < self->senders->len; i++)
    if (cs_incident_list_has_receiver (&((Sender *) self->senders->pdata[i])->list, alert))
      return self->senders->pdata[i];
  name = g_uuid_string_random ();
  stored = g_variant_ref_sink (g_variant_new_parsed ("{'Id': <%s>}", alert->id));
  return add_sender (self, name, stored);
}

static void
assign_sender (CsIncidentSenders *self, CsAlert *alert)
{
  Sender *sender = get_sender (self, alert);

  sender->list.is_used = TRUE;
  if (sender->list.settings->revision == alert->revision)
    return;
  /* The change may be the repair. */
  cs_incident_list_take_settings (&sender->list, alert);
  g_clear_handle_id (&sender->back_off_id, g_source_remove);
  sender->failures = sender->rejections = 0;
  sender->is_repetition_due = TRUE;
}

static gboolean
repeat_cb (gpointer user_data)
{
  request_repetition (user_data);
  cs_incident_senders_run (user_data);
  return G_SOURCE_CONTINUE;
}

CsIncidentSenders *
cs_incident_senders_new (CsAlertHost *host)
{
  CsIncidentSenders *self = g_new0 (CsIncidentSenders, 1);

  self->host = host;
  self->senders = g_ptr_array_new_with_free_func (close_sender);
  return self;
}

/* The results of deliveries that are under way are ignored. The next coordinator sends them again. */
void
cs_incident_senders_free (CsIncidentSenders *self)
{
  g_clear_handle_id (&self->repeat_id, g_source_remove);
  g_ptr_array_unref (self->senders);
  g_free (self);
}

/* An alert, an open problem or an incident may have changed. */
void
cs_incident_senders_run (CsIncidentSenders *self)
{
  CsModel *model = self->host->client.model;
  g_autoptr (GPtrArray) alerts = cs_model_list (model, CS_OBJECT_ALERT);

  cs_tree_visit (cs_model_get_tree (model), CS_RECEIVERS_FOLDER, load_sender_cb, self);
  for (guint i = 0; i < self->senders->len; i++)
    ((Sender *) self->senders->pdata[i])->list.is_used = FALSE;
  for (guint i = 0; i < alerts->len; i++)
    if (cs_alert_follows_problems (alerts->pdata[i]))
      assign_sender (self, alerts->pdata[i]);
  for (guint i = self->senders->len; i-- > 0;)
    if (!run (self->senders->pdata[i]))
      g_ptr_array_remove_index (self->senders, i);
  if (self->senders->len == 0)
    g_clear_handle_id (&self->repeat_id, g_source_remove);
  else if (self->repeat_id == 0)
    self->repeat_id = g_timeout_add_seconds (REPEAT_S, repeat_cb, self);
}

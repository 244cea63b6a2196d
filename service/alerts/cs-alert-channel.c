/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-alert-channel.h"
#include "cs-alert-incident.h"
#include "cs-alert-ledger.h"
#include "cs-alert-queue.h"
#include "cs-database-cluster.h"
#include "cs-event.h"

/*
 * Events are delivered one at a time and in order. After each, the coordinator commits the alert's cursor, and every
 * node removes the event from its own queue. The next event waits for that commit, so a coordinator that dies causes
 * at most one duplicate.
 */

#define BACK_OFF_MAX_S 300U
/* An alert counts as failed when its deliveries have been failing, or throttled, for this long. */
#define FAILURE_PATIENCE_S 2
#define THROTTLE_PATIENCE_S 300
/* Alertmanager keeps its alerts only in memory, and expects clients to repeat them. */
#define REPEAT_S 60
#define OWN_EVENTS_MAX 16
#define COMMIT_MS 5000
#define PAGE_SIZE 1000U
/* A starting service reads the events behind the cursor, so it is also moved over events that are filtered out. */
#define CURSOR_LAG_MAX 1000

struct CsAlertChannel
{
  CsAlertHost *host; /* NULL once closed */
  char *id;
  char *cursor_key;
  CsAlertQueue queue;
  GQueue own_events; /* GVariant: not recorded, so only this node can deliver them */
  GVariant *sending; /* (nullable) */
  guint64 revision;  /* of the alert */
  guint64 cursor;    /* the highest that was stored or submitted */
  guint64 asked_at;  /* last_event of the host when the page that is being read was asked for */
  guint failures;    /* in a row */
  guint rejections;  /* of the first event */
  gint64 first_attempt_us;
  guint back_off_id;
  guint repeat_id;
  gboolean is_throttled; /* the receiver asked for the back-off */
  gboolean is_cursor_due;
  gboolean is_loading;
  gboolean is_committing;
};

static void
clear (gpointer data)
{
  CsAlertChannel *self = data;

  cs_alert_queue_clear (&self->queue);
  g_queue_clear_full (&self->own_events, (GDestroyNotify) g_variant_unref);
  g_free (self->cursor_key);
  g_free (self->id);
}

static void
release (CsAlertChannel *self)
{
  g_rc_box_release_full (self, clear);
}

/* Returns: (nullable): %NULL if the channel is closed or its alert is gone */
static CsAlert *
get_alert (CsAlertChannel *self)
{
  return self->host != NULL ? cs_model_get_alert (self->host->client.model, self->id) : NULL;
}

static gboolean
read_cursor (CsAlertChannel *self, guint64 *cursor)
{
  GVariant *value = cs_tree_lookup (cs_model_get_tree (self->host->client.model), self->cursor_key, NULL);

  if (value == NULL || !g_variant_is_of_type (value, G_VARIANT_TYPE_UINT64))
    return FALSE;
  *cursor = g_variant_get_uint64 (value);
  return TRUE;
}

static void
add_event (CsTransaction *change, CsAlert *alert, const char *severity, const char *kind, char *message)
{
  cs_transaction_add_event (change, cs_event_new (g_get_real_time (), severity, kind, alert->path,
                                                  cs_alert_get_name (alert), NULL, NULL, message));
  g_free (message);
}

/* cs-incident-senders.c reports the problems to PagerDuty and Alertmanager. */
static void
enqueue (CsAlertChannel *self, CsAlert *alert, GVariant *event)
{
  gboolean is_open = cs_alert_ledger_find (self->host->client.model, alert, event) != NULL
                     || cs_alert_queue_has_problem_resolved_by (&self->queue, event);

  if (!is_open && cs_alert_is_about_problem (event) && cs_alert_follows_problems (alert))
    self->queue.seen = MAX (self->queue.seen, cs_alert_get_event_id (event));
  else
    cs_alert_queue_offer (&self->queue, alert, event, is_open);
}

static gboolean
is_about_alert (GVariant *event)
{
  const char *object = "";

  g_variant_lookup (event, "object", "&o", &object);
  return g_str_has_prefix (object, CS_PATH_ROOT "/alert/");
}

/* A failure is itself an event for the other alerts. If only such events wait, reporting it could start a loop. */
static gboolean
is_worth_reporting (CsAlertChannel *self, CsAlertResult result)
{
  if (!cs_alert_has_failed (self->host, result, self->first_attempt_us))
    return FALSE;
  for (GList *link = self->queue.events.head; link != NULL; link = link->next)
    if (!is_about_alert (link->data))
      return TRUE;
  return !is_about_alert (self->sending);
}

static void
add_cursor (CsAlertChannel *self, CsTransaction *change)
{
  self->cursor = cs_alert_queue_get_position (&self->queue);
  self->is_cursor_due = FALSE;
  cs_transaction_set (change, self->cursor_key, g_variant_new_uint64 (self->cursor));
}

static void
end_back_off (CsAlertChannel *self)
{
  g_clear_handle_id (&self->back_off_id, g_source_remove);
  self->failures = 0;
}

static gboolean
back_off_cb (gpointer user_data)
{
  CsAlertChannel *self = user_data;

  self->back_off_id = 0;
  cs_alert_channel_run (self);
  return G_SOURCE_REMOVE;
}

static void
committed_cb (guint64 index, const GError *error, gpointer user_data)
{
  CsAlertChannel *self = user_data;

  self->is_committing = FALSE;
  cs_alert_channel_run (self);
  release (self);
}

/* The event that was sent is delivered or given up. */
static void
remove_sent (CsAlertChannel *self, CsAlert *alert, CsTransaction *change)
{
  guint dropped = self->queue.dropped;

  self->rejections = 0;
  if (g_queue_remove (&self->own_events, self->sending))
    g_variant_unref (self->sending);
  if (cs_alert_get_event_id (self->sending) == 0)
    return;
  cs_alert_queue_advance (&self->queue, cs_alert_get_event_id (self->sending));
  add_cursor (self, change);
  cs_alert_ledger_record (self->host->client.model, alert, self->sending, change);
  /* Reporting this while the queue is still long would push out further events. */
  if (dropped == 0 || self->queue.events.length > CS_ALERT_QUEUE_MAX / 2)
    return;
  self->queue.dropped = 0;
  add_event (change, alert, CS_EVENT_ERROR, "alert-dropped",
             g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "Alert “%s” skipped %u event because its queue was full",
                                           "Alert “%s” skipped %u events because its queue was full", dropped),
                              cs_alert_get_name (alert), dropped));
}

/* One event that the receiver never accepts must not block all later ones. */
static void
give_up (CsAlertChannel *self, CsAlert *alert, CsTransaction *change, const char *message)
{
  if (!is_about_alert (self->sending))
    cs_alert_add_rejection (change, alert, cs_alert_get_text (self->sending, "kind"), message);
  remove_sent (self, alert, change);
}

static void
handle_result (CsAlertChannel *self, CsAlert *alert, CsAlertResult result, const char *message)
{
  g_autoptr (CsTransaction) change = cs_transaction_new ();
  gboolean is_delivered = result == CS_ALERT_DELIVERED;
  guint pause_s = result >= CS_ALERT_THROTTLED ? result - CS_ALERT_THROTTLED : 0;
  guint back_off_s = MIN (1U << MIN (self->failures, 16), BACK_OFF_MAX_S);

  self->is_throttled = result >= CS_ALERT_THROTTLED;
  if (is_delivered || is_worth_reporting (self, result))
    cs_alert_add_outcome (change, self->host->client.model, alert, is_delivered ? NULL : message);
  if (is_delivered)
    remove_sent (self, alert, change);
  else if (result == CS_ALERT_REJECTED && ++self->rejections >= CS_ALERT_REJECTIONS_MAX)
    give_up (self, alert, change, message);
  else
    self->back_off_id = g_timeout_add (MAX (back_off_s, pause_s) * 1000, back_off_cb, self);
  self->failures = self->back_off_id != 0 ? self->failures + 1 : 0;
  if (cs_transaction_is_empty (change) || !cs_database_has_contact (self->host->database))
    return;
  self->is_committing = TRUE;
  cs_database_submit (self->host->database, g_steal_pointer (&change), COMMIT_MS, committed_cb,
                      g_rc_box_acquire (self));
}

static void
sent_cb (CsAlertResult result, const char *message, gpointer user_data)
{
  CsAlertChannel *self = user_data;
  CsAlert *alert = get_alert (self);

  /* A repetition is neither retried nor recorded, because the next one follows anyway. */
  if (alert != NULL && !g_variant_lookup (self->sending, "repeated", "*", NULL))
    handle_result (self, alert, result, message);
  g_clear_pointer (&self->sending, g_variant_unref);
  cs_alert_channel_run (self);
  release (self);
}

static void
send_event (CsAlertChannel *self, CsAlert *alert, GVariant *event)
{
  g_autoptr (GVariant) complete = NULL;

  self->sending = g_variant_ref_sink (event);
  if (self->failures == 0)
    self->first_attempt_us = g_get_monotonic_time ();
  complete = cs_alert_ledger_complete (self->host->client.model, alert, event);
  cs_alert_client_send (&self->host->client, alert, complete, G_MAXUINT, sent_cb, g_rc_box_acquire (self));
}

static gboolean
repeat_cb (gpointer user_data)
{
  CsAlertChannel *self = user_data;
  CsAlert *alert = get_alert (self);
  g_autoptr (GPtrArray) events = g_ptr_array_new ();

  if (alert == NULL || !cs_alert_has_format (alert, "alertmanager") || self->sending != NULL || self->back_off_id != 0
      || self->is_committing)
    return G_SOURCE_CONTINUE;
  if (self->host->is_in_charge)
    cs_alert_ledger_list (self->host->client.model, alert, events);
  if (self->host->quorum_loss != NULL && cs_alert_wants (alert, self->host->quorum_loss))
    g_ptr_array_add (events, self->host->quorum_loss);
  if (events->len > 0)
    send_event (
      self, alert,
      g_variant_new_parsed ("{'repeated': %v}", g_variant_new_array (NULL, (GVariant **) events->pdata, events->len)));
  return G_SOURCE_CONTINUE;
}

static void page_cb (GObject *source, GAsyncResult *result, gpointer user_data);

static void
read_page (CsAlertChannel *self)
{
  g_autoptr (GVariant) filter =
    g_variant_ref_sink (g_variant_new_parsed ("{'after': <%t>, 'limit': <%u>}", self->queue.seen, PAGE_SIZE));

  self->is_loading = TRUE;
  self->asked_at = self->host->last_event;
  cs_database_events_async (self->host->database, filter, page_cb, g_rc_box_acquire (self));
}

/* Live events are ignored while loading, so reading ends only when none has arrived meanwhile. */
static void
page_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  CsAlertChannel *self = user_data;
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) events = cs_database_events_finish (CS_DATABASE (source), result, &error);
  CsAlert *alert = get_alert (self);
  gsize count = events != NULL && alert != NULL ? g_variant_n_children (events) : 0;

  self->is_loading = FALSE;
  for (gsize i = 0; i < count; i++)
    {
      g_autoptr (GVariant) event = g_variant_get_child_value (events, i);

      enqueue (self, alert, event);
    }
  if (alert != NULL && error != NULL)
    g_warning ("Earlier events could not be read for an alert: %s", error->message);
  else if (alert != NULL && self->queue.seen < self->host->last_event
           && (count > 0 || self->asked_at != self->host->last_event))
    read_page (self);
  cs_alert_channel_run (self);
  release (self);
}

CsAlertChannel *
cs_alert_channel_new (CsAlertHost *host, CsAlert *alert)
{
  CsAlertChannel *self = g_rc_box_new0 (CsAlertChannel);

  self->host = host;
  self->id = g_strdup (alert->id);
  self->cursor_key = g_strconcat (CS_DELIVERIES_FOLDER, alert->id, "/Cursor", NULL);
  self->revision = alert->revision;
  self->repeat_id = g_timeout_add_seconds (REPEAT_S, repeat_cb, self);
  cs_alert_channel_load (self);
  return self;
}

/* Frees @self. The result of a delivery that is under way is ignored. */
void
cs_alert_channel_close (CsAlertChannel *self)
{
  end_back_off (self);
  g_source_remove (self->repeat_id);
  self->host = NULL;
  release (self);
}

/* Fills the queue from the database. An alert without a cursor is new, and begins with the next event. */
void
cs_alert_channel_load (CsAlertChannel *self)
{
  cs_alert_queue_clear (&self->queue);
  self->cursor = self->host->last_event;
  self->is_cursor_due = !read_cursor (self, &self->cursor);
  self->queue.seen = self->cursor;
  if (self->cursor < self->host->last_event && !self->is_loading)
    read_page (self);
}

/* The alert or its cursor may have changed. */
void
cs_alert_channel_update (CsAlertChannel *self)
{
  CsAlert *alert = get_alert (self);
  guint64 stored;

  if (read_cursor (self, &stored) && stored >= self->cursor)
    {
      if (stored > self->cursor) /* another node is delivering */
        self->queue.dropped = self->rejections = self->failures = 0;
      self->is_cursor_due &= stored == self->cursor && stored != cs_alert_queue_get_position (&self->queue);
      self->cursor = stored;
      cs_alert_queue_advance (&self->queue, stored);
    }
  if (alert->revision == self->revision)
    return;
  /* The change may be the repair. A wider filter must not reach back to old events after a restart. */
  self->revision = alert->revision;
  self->rejections = 0;
  self->is_cursor_due = TRUE;
  end_back_off (self);
}

/* An event without an id is delivered by this node, even without quorum. */
void
cs_alert_channel_offer (CsAlertChannel *self, GVariant *event)
{
  CsAlert *alert = get_alert (self);

  if (cs_alert_get_event_id (event) != 0 && !self->is_loading)
    enqueue (self, alert, event);
  if (cs_alert_get_event_id (event) != 0 || !cs_alert_wants (alert, event))
    return;
  if (self->own_events.length == OWN_EVENTS_MAX)
    g_variant_unref (g_queue_pop_head (&self->own_events));
  g_queue_push_tail (&self->own_events, g_variant_ref (event));
  if (!self->is_throttled)
    end_back_off (self);
}

/* Begins the next delivery, if one is possible. */
void
cs_alert_channel_run (CsAlertChannel *self)
{
  CsAlert *alert = get_alert (self);
  gboolean is_in_charge = alert != NULL && self->host->is_in_charge && !self->is_loading && !self->is_committing;
  GVariant *event = g_queue_peek_head (&self->own_events);

  if (is_in_charge
      && (self->is_cursor_due || cs_alert_queue_get_position (&self->queue) >= self->cursor + CURSOR_LAG_MAX))
    {
      CsTransaction *change = cs_transaction_new ();

      add_cursor (self, change);
      cs_database_submit (self->host->database, change, COMMIT_MS, NULL, NULL);
    }
  if (event == NULL && is_in_charge)
    event = g_queue_peek_head (&self->queue.events);
  if (alert != NULL && event != NULL && self->sending == NULL && self->back_off_id == 0)
    send_event (self, alert, event);
}

/* Whether attempts that began at a monotonic time, and have now ended with @result, make an alert count as failed. */
gboolean
cs_alert_has_failed (const CsAlertHost *host, CsAlertResult result, gint64 first_attempt_us)
{
  gint64 delay_s = (g_get_monotonic_time () - first_attempt_us) / G_USEC_PER_SEC;

  if (host->is_stopping)
    return FALSE;
  return result >= CS_ALERT_THROTTLED ? delay_s + (result - CS_ALERT_THROTTLED) >= THROTTLE_PATIENCE_S
                                      : delay_s >= FAILURE_PATIENCE_S;
}

/* Adds LastDelivery to @change, and an event if the state of the alert changes. @failure is %NULL after a success. */
void
cs_alert_add_outcome (CsTransaction *change, CsModel *model, CsAlert *alert, const char *failure)
{
  GVariant *last = cs_alert_get_last_delivery (alert, cs_model_get_tree (model));
  const char *node = cs_model_get_name (model, CS_OBJECT_NODE, cs_model_get_local_node_id (model));
  const char *name = cs_alert_get_name (alert), *last_failure = "";
  g_autofree char *key = g_strconcat (CS_DELIVERIES_FOLDER, alert->id, "/Last", NULL);

  if (last != NULL)
    g_variant_lookup (last, "message", "&s", &last_failure);
  if (g_strcmp0 (failure, last_failure) == 0)
    return;
  cs_transaction_set (change, key,
                      g_variant_new_parsed ("{'time': <%t>, 'ok': <%b>, 'message': <%s>, 'node': <%s>}",
                                            (guint64) g_get_real_time (), failure == NULL,
                                            failure != NULL ? failure : "", node != NULL ? node : ""));
  if (failure != NULL && *last_failure == '\0')
    add_event (change, alert, CS_EVENT_ERROR, "alert-failed",
               g_strdup_printf (_ ("Alert “%s” could not be delivered: %s"), name, failure));
  else if (failure == NULL && *last_failure != '\0')
    add_event (change, alert, CS_EVENT_NOTICE, "alert-ready", g_strdup_printf (_ ("Alert “%s” works again"), name));
}

/* Adds to @change that an event of @kind is skipped. @message is the receiver's last answer. */
void
cs_alert_add_rejection (CsTransaction *change, CsAlert *alert, const char *kind, const char *message)
{
  add_event (change, alert, CS_EVENT_ERROR, "alert-dropped",
             g_strdup_printf (_ ("Alert “%s” skipped an event of kind %s because it was rejected repeatedly: %s"),
                              cs_alert_get_name (alert), kind, message));
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-alert-class.h"
#include "cs-alert-incident.h"
#include "cs-alert-meaning.h"
#include "cs-alert-queue.h"
#include "cs-severity.h"

/* An incident manager or a chat notifies people of each event. By default it gets problems, and the events that need a
 * person although they leave no problem behind. */
static const char *const incident_kinds[] = {
  "alert-dropped", "changes-discarded", "database-recovered", "databases-differ", "fencing-suspicious",
  "node-copied",   "problem-raised",    "quorum-lost",        "unexpected-role",  NULL,
};

/* A chat also learns of these. They need nobody, so they open no incident. */
static const char *const update_kinds[] = { "update-cancelled", "update-done", "update-failed", "update-started",
                                            NULL };

static gboolean
is_chat (CsAlert *alert)
{
  return cs_alert_has_format (alert, "slack") || cs_alert_has_format (alert, "teams");
}

static gboolean
passes_filters (CsAlert *alert, const char *severity, const char *kind)
{
  const char *lowest = cs_properties_get_string (&alert->properties, CS_ALERT_SEVERITY);
  g_autofree const char **kinds = cs_properties_get_strv (&alert->properties, CS_ALERT_KINDS);
  const CsAlertClass *class;

  if (kinds[0] == NULL)
    severity = cs_alert_meaning_weigh (kind, severity);
  if (cs_severity_from_string (severity) < cs_severity_from_string (lowest))
    return FALSE;
  if (kinds[0] == NULL)
    return !(cs_alert_follows_problems (alert) || is_chat (alert)) || g_strv_contains (incident_kinds, kind)
           || (is_chat (alert) && g_strv_contains (update_kinds, kind));
  class = cs_alert_class_find (kind);
  return g_strv_contains (kinds, kind) || (class != NULL && g_strv_contains (kinds, class->name));
}

gboolean
cs_alert_queue_has_problem_resolved_by (CsAlertQueue *self, GVariant *event)
{
  const char *problem;

  if (!g_str_equal (cs_alert_get_text (event, "kind"), "problem-resolved"))
    return FALSE;
  problem = cs_alert_get_input (event, "id");
  for (GList *link = self->events.head; link != NULL; link = link->next)
    if (g_str_equal (cs_alert_get_input (link->data, "id"), problem))
      return TRUE;
  return FALSE;
}

/* Each retry of a broken resource causes the same events. Programs may count them, but people need them only once. */
static gboolean
note_repetition (CsAlertQueue *self, CsAlert *alert, GVariant *event)
{
  static const char *const retry_kinds[] = {
    "failover", "gave-up", "promote-failed", "resource-failed", "restart", NULL
  };
  const char *kind = cs_alert_get_text (event, "kind"), *object = "";
  guint64 time_us = 0;

  if (!g_strv_contains (retry_kinds, kind) || *cs_properties_get_string (&alert->properties, CS_ALERT_MAIL) == '\0'
      || g_variant_n_children (cs_properties_get (&alert->properties, CS_ALERT_KINDS)) > 0)
    return FALSE;
  g_variant_lookup (event, "time", "t", &time_us);
  g_variant_lookup (event, "object", "&o", &object);
  if (self->recent == NULL || ABS ((gint64) (time_us - self->recent_us)) > G_TIME_SPAN_HOUR)
    {
      g_clear_pointer (&self->recent, g_hash_table_unref);
      self->recent = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
      self->recent_us = time_us;
    }
  return !g_hash_table_add (self->recent, g_strjoin (" ", kind, object, cs_alert_get_text (event, "message"), NULL));
}

/* A lost resolution would leave an incident open, so other old events go first. */
static void
drop_oldest (CsAlertQueue *self)
{
  GList *link = self->events.head;

  for (guint i = 0; i < CS_ALERT_QUEUE_MAX / 2 && cs_alert_incident_find_resolved (link->data) != NULL; i++)
    link = link->next;
  g_variant_unref (link->data);
  g_queue_delete_link (&self->events, link);
  self->dropped++;
}

/* Whether @event passes the filters, or resolves an event that does. An alert is not sent the news of its own failure.
 */
gboolean
cs_alert_wants (CsAlert *alert, GVariant *event)
{
  const CsAlertIncident *resolved = cs_alert_incident_find_resolved (event);
  const char *severity = cs_alert_get_text (event, "severity"), *kind = cs_alert_get_text (event, "kind"), *object = "";

  g_variant_lookup (event, "object", "&o", &object);
  if (g_str_equal (object, alert->path) && !g_str_equal (kind, "alert-dropped"))
    return FALSE;
  /* The node sent this event when it happened, and has only now been able to record it. */
  if (*cs_alert_get_input (event, "late") != '\0')
    return FALSE;
  if (resolved != NULL && (!resolved->is_implied || cs_alert_follows_problems (alert))
      && passes_filters (alert, resolved->severity != NULL ? resolved->severity : severity, resolved->opened_by))
    return TRUE;
  return passes_filters (alert, severity, kind);
}

/* Returns: 0 for an event that is not recorded in the database */
guint64
cs_alert_get_event_id (GVariant *event)
{
  guint64 id = 0;

  g_variant_lookup (event, "id", "t", &id);
  return id;
}

/* Queues @event if it is new and @alert wants it. @is_open: @alert has delivered its problem before. */
void
cs_alert_queue_offer (CsAlertQueue *self, CsAlert *alert, GVariant *event, gboolean is_open)
{
  guint64 id = cs_alert_get_event_id (event);

  if (id <= self->seen)
    return;
  self->seen = id;
  if (!is_open && !cs_alert_wants (alert, event) && !cs_alert_queue_has_problem_resolved_by (self, event))
    return;
  if (note_repetition (self, alert, event))
    return;
  g_queue_push_tail (&self->events, g_variant_ref (event));
  if (self->events.length > CS_ALERT_QUEUE_MAX)
    drop_oldest (self);
}

/* The events up to the id @done need no delivery any more. */
void
cs_alert_queue_advance (CsAlertQueue *self, guint64 done)
{
  self->seen = MAX (self->seen, done);
  while (self->events.length > 0 && cs_alert_get_event_id (g_queue_peek_head (&self->events)) <= done)
    g_variant_unref (g_queue_pop_head (&self->events));
}

/* Returns: the id up to which nothing is left to deliver */
guint64
cs_alert_queue_get_position (CsAlertQueue *self)
{
  return self->events.length > 0 ? cs_alert_get_event_id (g_queue_peek_head (&self->events)) - 1 : self->seen;
}

void
cs_alert_queue_clear (CsAlertQueue *self)
{
  g_queue_clear_full (&self->events, (GDestroyNotify) g_variant_unref);
  g_clear_pointer (&self->recent, g_hash_table_unref);
  self->seen = 0;
  self->dropped = 0;
}

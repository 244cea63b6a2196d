/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-alert-incident.h"
#include "cs-alert-queue.h"
#include "cs-dictionary.h"
#include "cs-event.h"
#include "cs-incident-list.h"
#include "cs-migrate-alerts.h"

/*
 * Compares the incidents with the open problems, and notes in each incident what the receiver has yet to be told. That
 * is committed before anything is sent, so every coordinator knows all incidents that a receiver may have.
 *
 * Neither receiver can change the severity of an incident or withdraw an acknowledgement, so the incident is replaced.
 */

/* The event of the problem, with `cluster` and `opening` added; the Due flags; the time of the end, or 0. */
#define INCIDENT_TYPE "(a{sv}ux)"
#define INCIDENT_FORMAT "(@a{sv}ux)"
/* Keeps a request within the size that cluster-alert reads. */
#define INCIDENTS_MAX 2000
/* The rest follows in the next transaction. */
#define CHANGES_MAX 200
/* Alertmanager asks for this, because it may restart before it has passed a resolution on. */
#define REPEAT_END_US (5 * G_TIME_SPAN_MINUTE)
/* A former receiver may be gone for good. */
#define GIVE_UP_US G_TIME_SPAN_DAY

/* In the order of delivery. */
typedef enum
{
  DUE_TRIGGER = 1 << 0,
  DUE_ACKNOWLEDGE = 1 << 1,
  DUE_RESOLVE = 1 << 2,
} Due;

typedef struct
{
  const char *key;
  GVariant *event;
  guint due;
  gint64 ended_us;
} Incident;

typedef struct
{
  const CsIncidentList *list;
  GHashTable *problems; /* id -> the event of an open problem that has no incident so far */
  CsTransaction *change;
  gint64 now_us;
} Update;

static gboolean
is_pagerduty (const CsIncidentList *self)
{
  return cs_alert_has_format (self->settings, "pagerduty");
}

static gboolean
is_acknowledged (GVariant *event)
{
  return *cs_alert_get_input (event, "acknowledged") != '\0';
}

static gboolean
differ (GVariant *a, GVariant *b, const char *field)
{
  return !g_str_equal (cs_alert_get_text (a, field), cs_alert_get_text (b, field));
}

static void
clear_incident (gpointer data)
{
  g_variant_unref (((Incident *) data)->event);
}

static gboolean
read_incident_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  Incident incident = { key };

  if (!g_variant_is_of_type (value, G_VARIANT_TYPE (INCIDENT_TYPE)))
    return TRUE;
  g_variant_get (value, INCIDENT_FORMAT, &incident.event, &incident.due, &incident.ended_us);
  g_array_append_val (user_data, incident);
  return TRUE;
}

/* Returns: (transfer full): Incident, oldest first. They are valid until the database changes. */
static GArray *
read_incidents (const CsIncidentList *self)
{
  g_autofree char *folder = g_strconcat (CS_INCIDENTS_FOLDER, self->name, "/", NULL);
  GArray *incidents = g_array_new (FALSE, FALSE, sizeof (Incident));

  g_array_set_clear_func (incidents, clear_incident);
  cs_tree_visit (cs_model_get_tree (self->model), folder, read_incident_cb, incidents);
  return incidents;
}

static gboolean
read_problem_cb (const char *key, GVariant *event, guint64 revision, gpointer problems)
{
  if (g_variant_is_of_type (event, G_VARIANT_TYPE_VARDICT))
    g_hash_table_insert (problems, (gpointer) cs_alert_get_input (event, "id"), event);
  return TRUE;
}

static void
store (CsTransaction *change, const char *key, GVariant *event, guint due, gint64 ended_us)
{
  cs_transaction_set (change, key, g_variant_new (INCIDENT_FORMAT, event, due, ended_us));
}

/* Returns: (transfer floating): @problem with the fields by which the receiver knows the incident */
static GVariant *
identify (GVariant *problem, const char *cluster, const char *name, const char *opening)
{
  g_autoptr (GVariantDict) fields = g_variant_dict_new (problem);

  g_variant_dict_insert (fields, "cluster", "s", cluster);
  g_variant_dict_insert (fields, "name", "s", name);
  g_variant_dict_insert (fields, "opening", "s", opening);
  return g_variant_dict_end (fields);
}

/* An incident that the receiver has not got yet is still sent if its problem has ended, so that people learn of it. */
static void
follow_problem (Update *self, const Incident *incident)
{
  const char *id = cs_alert_get_input (incident->event, "id");
  GVariant *before = incident->event, *problem = g_hash_table_lookup (self->problems, id);
  gboolean is_changed;

  if (problem == NULL || !cs_alert_wants (self->list->settings, problem)
      || (is_acknowledged (problem) ? !is_pagerduty (self->list)
                                    : is_acknowledged (before) || differ (before, problem, "severity")))
    {
      store (self->change, incident->key, before, DUE_RESOLVE | (problem == NULL ? incident->due & DUE_TRIGGER : 0),
             self->now_us);
      return;
    }
  g_hash_table_remove (self->problems, id);
  is_changed = differ (before, problem, "message") || differ (before, problem, "severity");
  /* If someone has resolved an acknowledged incident by hand, another trigger would page again. */
  if (is_acknowledged (before) && is_acknowledged (problem) && !differ (before, problem, "severity"))
    return;
  if (is_changed || is_acknowledged (before) != is_acknowledged (problem))
    store (self->change, incident->key,
           identify (problem, cs_alert_get_text (before, "cluster"), cs_alert_get_text (before, "name"),
                     cs_alert_get_text (before, "opening")),
           incident->due | (is_changed ? DUE_TRIGGER : 0) | (is_acknowledged (problem) ? DUE_ACKNOWLEDGE : 0), 0);
}

static void
consider_forgetting (Update *self, const Incident *incident)
{
  CsAlert *alert = self->list->settings;
  gint64 age_us = self->now_us - incident->ended_us;
  g_autofree char *message = NULL;

  /* Another alert may now report the same problem to the same Alertmanager, so a former one repeats nothing. */
  if (incident->due == 0 && (is_pagerduty (self->list) || !self->list->is_used || ABS (age_us) > REPEAT_END_US))
    cs_transaction_delete (self->change, incident->key);
  if (incident->due == 0 || self->list->is_used || age_us < GIVE_UP_US)
    return;
  cs_transaction_delete (self->change, incident->key);
  if (!is_pagerduty (self->list))
    return;
  message =
    g_strdup_printf (_ ("Alert “%s” could not reach its former receiver for a day. Close the incident of %s by hand"),
                     cs_alert_get_name (alert), cs_alert_get_input (incident->event, "id"));
  cs_transaction_add_event (self->change, cs_event_new (self->now_us, CS_EVENT_ERROR, "alert-dropped", alert->path,
                                                        cs_alert_get_name (alert), NULL, NULL, message));
}

/* Returns whether an incident was added. */
static gboolean
consider_opening (Update *self, GVariant *problem)
{
  const CsIncidentList *list = self->list;
  g_autofree char *opening = g_strdup_printf ("%" G_GINT64_FORMAT "-%03u", self->now_us, self->change->changes->len);
  g_autofree char *key = g_strconcat (CS_INCIDENTS_FOLDER, list->name, "/", opening, NULL);
  GVariant *event = cs_migrate_take_incident (list->model, list->settings, problem, self->change);

  if (event == NULL && !is_acknowledged (problem) && cs_alert_wants (list->settings, problem))
    event = identify (problem, cs_model_get_name (list->model, CS_OBJECT_CLUSTER, ""),
                      cs_alert_get_text (problem, "name"), opening);
  if (event != NULL)
    store (self->change, key, event, DUE_TRIGGER, 0);
  return event != NULL;
}

/* The settings contain secrets, so they are stored only as long as there are incidents. */
static void
update_settings (const CsIncidentList *self, gboolean is_needed, CsTransaction *change)
{
  g_autofree char *key = g_strconcat (CS_RECEIVERS_FOLDER, self->name, NULL);
  GVariant *stored = cs_tree_lookup (cs_model_get_tree (self->model), key, NULL);
  g_auto (GVariantBuilder) fields = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_VARDICT);
  g_autoptr (GVariant) settings = NULL;

  cs_dictionary_add (&fields, "Id", g_variant_new_string (self->settings->id));
  for (guint i = 0; i < self->settings->properties.count; i++)
    cs_dictionary_add (&fields, cs_alert_specs[i].name, cs_properties_get (&self->settings->properties, i));
  settings = g_variant_ref_sink (g_variant_builder_end (&fields));
  if (!is_needed && stored != NULL)
    cs_transaction_delete (change, key);
  else if (is_needed && (stored == NULL || !g_variant_equal (stored, settings)))
    cs_transaction_set (change, key, settings);
}

/* Returns: (transfer floating): the event of @incident with the `action` that @step stands for */
static GVariant *
new_request (const Incident *incident, Due step)
{
  g_autoptr (GVariantDict) fields = g_variant_dict_new (incident->event);

  g_variant_dict_insert (fields, "action", "s",
                         step == DUE_RESOLVE       ? "resolve"
                         : step == DUE_ACKNOWLEDGE ? "acknowledge"
                                                   : "trigger");
  return g_variant_dict_end (fields);
}

/* PagerDuty takes one step at a time. Open incidents come first, so that a replacement leaves no gap. */
static GVariant *
get_next_step (const GArray *incidents, CsTransaction *delivered)
{
  const Incident *next = NULL;
  Due step;

  for (guint i = 0; i < incidents->len; i++)
    {
      const Incident *incident = &g_array_index (incidents, Incident, i);

      if (incident->due != 0 && (next == NULL || (next->ended_us != 0 && incident->ended_us == 0)))
        next = incident;
    }
  if (next == NULL)
    return NULL;
  step = 1U << g_bit_nth_lsf (next->due, -1);
  store (delivered, next->key, next->event, next->due & ~step, next->ended_us);
  return new_request (next, step);
}

static GVariant *
get_whole_list (const GArray *incidents, gboolean repeats, CsTransaction *delivered)
{
  g_auto (GVariantBuilder) events = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));

  for (guint i = 0; i < incidents->len && delivered->changes->len < CHANGES_MAX; i++)
    {
      const Incident *incident = &g_array_index (incidents, Incident, i);

      if (incident->due != 0)
        store (delivered, incident->key, incident->event, 0, incident->ended_us);
    }
  if (incidents->len == 0 || (!repeats && cs_transaction_is_empty (delivered)))
    return NULL;
  for (guint i = 0; i < incidents->len; i++)
    {
      const Incident *incident = &g_array_index (incidents, Incident, i);

      g_variant_builder_add_value (&events,
                                   new_request (incident, incident->ended_us != 0 ? DUE_RESOLVE : DUE_TRIGGER));
    }
  return g_variant_new_parsed ("{'repeated': %v}", g_variant_builder_end (&events));
}

/* @stored is the value of the key @name in CS_RECEIVERS_FOLDER, or a dictionary with only the `Id` of an alert. */
void
cs_incident_list_init (CsIncidentList *self, CsModel *model, const char *name, GVariant *stored)
{
  CsAlert *settings = cs_alert_new (cs_alert_get_text (stored, "Id"), cs_model_get_table (model, CS_OBJECT_ALERT));

  for (guint i = 0; i < settings->properties.count; i++)
    settings->properties.values[i] =
      g_variant_lookup_value (stored, cs_alert_specs[i].name, G_VARIANT_TYPE (cs_alert_specs[i].type));
  *self = (CsIncidentList){ model, g_strdup (name), settings };
}

void
cs_incident_list_clear (CsIncidentList *self)
{
  cs_alert_free (self->settings);
  g_free (self->name);
}

/* PagerDuty finds an incident by the routing key, whichever URL the request takes. */
gboolean
cs_incident_list_has_receiver (const CsIncidentList *self, CsAlert *alert)
{
  guint address = is_pagerduty (self) ? CS_ALERT_ROUTING_KEY : CS_ALERT_WEBHOOK;

  return g_str_equal (alert->id, self->settings->id)
         && cs_alert_has_format (alert, cs_properties_get_string (&self->settings->properties, CS_ALERT_FORMAT))
         && g_variant_equal (cs_properties_get (&alert->properties, address),
                             cs_properties_get (&self->settings->properties, address));
}

/* Copies the settings of @alert. */
void
cs_incident_list_take_settings (CsIncidentList *self, CsAlert *alert)
{
  CsProperties *copy = &self->settings->properties;

  for (guint i = 0; i < copy->count; i++)
    {
      g_clear_pointer (&copy->values[i], g_variant_unref);
      copy->values[i] = g_variant_ref (cs_properties_get (&alert->properties, i));
    }
  self->settings->revision = alert->revision;
}

/* Adds to @change what makes the incidents agree with the problems. Returns: whether there are any incidents */
gboolean
cs_incident_list_update (const CsIncidentList *self, gint64 now_us, CsTransaction *change)
{
  g_autoptr (GHashTable) problems = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GArray) incidents = read_incidents (self);
  Update update = { self, problems, change, now_us };
  guint count = incidents->len;
  GHashTableIter iter;
  gpointer problem;

  if (self->is_used)
    cs_tree_visit (cs_model_get_tree (self->model), CS_OPEN_PROBLEMS_FOLDER, read_problem_cb, problems);
  for (guint i = 0; i < incidents->len && change->changes->len < CHANGES_MAX; i++)
    {
      const Incident *incident = &g_array_index (incidents, Incident, i);

      if (!self->is_used && (incident->ended_us == 0 || (incident->due & DUE_TRIGGER) != 0))
        store (change, incident->key, incident->event, DUE_RESOLVE, now_us);
      else if (incident->ended_us == 0)
        follow_problem (&update, incident);
      else
        consider_forgetting (&update, incident);
    }
  g_hash_table_iter_init (&iter, problems);
  while (count < INCIDENTS_MAX && change->changes->len < CHANGES_MAX && g_hash_table_iter_next (&iter, NULL, &problem))
    count += consider_opening (&update, problem) ? 1 : 0;
  update_settings (self, count > 0, change);
  return count > 0;
}

/* Returns: (transfer floating) (nullable): the next event for cluster-alert. Commit @delivered once it has arrived.
 * With @repeats, Alertmanager gets the list even if nothing has changed. */
GVariant *
cs_incident_list_get_next (const CsIncidentList *self, gboolean repeats, CsTransaction *delivered)
{
  g_autoptr (GArray) incidents = read_incidents (self);

  return is_pagerduty (self) ? get_next_step (incidents, delivered) : get_whole_list (incidents, repeats, delivered);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <json-glib/json-glib.h>

#include "cs-alert-body.h"
#include "cs-notice.h"

/* The JSON document for each value of Format. The functions that return a GVariant return a floating one. */

/* Slack shortens a longer text, and Teams refuses a message of more than 28 KB. */
#define CHAT_CHARACTERS 3000
#define PAGERDUTY_SUMMARY_BYTES 1024
/* Open alerts are repeated every minute. They must outlast an election or a restart of the cluster. */
#define ALERTMANAGER_LIFETIME_US G_TIME_SPAN_HOUR
/* Alertmanager ignores a resolution whose time is still ahead on its own clock. */
#define CLOCK_SKEW_US (30 * G_TIME_SPAN_SECOND)

/* Chat services take `<…>` as a link or a mention. */
static GVariant *
new_chat_text (const CsNotice *notice, glong characters)
{
  g_autofree char *summary = cs_notice_summarize (notice), *start = cs_notice_shorten (summary, characters);
  g_autoptr (GString) text = g_string_new (start);

  g_string_replace (text, "&", "&amp;", 0);
  g_string_replace (text, "<", "&lt;", 0);
  g_string_replace (text, ">", "&gt;", 0);
  return g_variant_new_string (text->str);
}

static GVariant *
new_plain (const CsNotice *notice)
{
  g_autoptr (GPtrArray) fields = cs_notice_list_fields (notice);
  GVariantBuilder body;

  g_variant_builder_init (&body, G_VARIANT_TYPE_VARDICT);
  g_variant_builder_add (&body, "{sv}", "id", g_variant_new_uint64 (notice->id));
  for (guint i = 0; i < fields->len; i += 2)
    g_variant_builder_add (&body, "{sv}", fields->pdata[i], g_variant_new_string (fields->pdata[i + 1]));
  g_variant_builder_add (&body, "{sv}", "text", new_chat_text (notice, G_MAXLONG));
  return g_variant_builder_end (&body);
}

/* Google Chat takes the same body, as long as it has no other member. */
static GVariant *
new_slack (const CsNotice *notice)
{
  return g_variant_new_parsed ("{'text': %v}", new_chat_text (notice, CHAT_CHARACTERS));
}

/* Unlike a TextBlock, a TextRun is not interpreted as Markdown. */
static GVariant *
new_paragraph (const char *text, const char *color)
{
  g_autofree char *start = cs_notice_shorten (text, CHAT_CHARACTERS);

  return g_variant_new_parsed (
    "{'type': <'RichTextBlock'>, 'inlines': <[{'type': 'TextRun', 'text': %s, 'color': %s}]>}", start, color);
}

static const char *
choose_color (const CsNotice *notice)
{
  const char *severity = cs_notice_get (notice, "severity");

  if (cs_alert_incident_find_resolved (notice->event) != NULL)
    return "good";
  if (g_str_equal (severity, "error") || g_str_equal (severity, "critical"))
    return "attention";
  return g_str_equal (severity, "warning") ? "warning" : "default";
}

static GVariant *
new_teams (const CsNotice *notice)
{
  g_autofree char *summary = cs_notice_summarize (notice), *time = g_date_time_format (notice->time, "%F %T %Z");
  g_autofree char *details = g_strjoin (" · ", cs_notice_get (notice, "kind"), notice->node, time, NULL);
  GVariant *card =
    g_variant_new_parsed ("{'$schema': <'http://adaptivecards.io/schemas/adaptive-card.json'>,"
                          " 'type': <'AdaptiveCard'>, 'version': <'1.2'>, 'body': <[%v, %v]>}",
                          new_paragraph (summary, choose_color (notice)), new_paragraph (details, "default"));

  return g_variant_new_parsed ("{'type': <'message'>, 'attachments': <[{'contentUrl': <@ms nothing>,"
                               " 'contentType': <'application/vnd.microsoft.card.adaptive'>, 'content': %v}]>}",
                               card);
}

/* An open incident keeps the name that the cluster had when it was opened. */
static const char *
get_cluster (const CsNotice *notice, GVariant *event)
{
  const char *name = event != NULL ? cs_alert_get_text (event, "cluster") : "";

  return *name != '\0' ? name : cs_alert_get_text (notice->request, "cluster");
}

/* Returns: `trigger`, `acknowledge` or `resolve` */
static const char *
get_action (GVariant *event)
{
  const char *action = cs_alert_get_text (event, "action");

  if (*action != '\0')
    return action;
  return cs_alert_incident_find_resolved (event) != NULL ? "resolve" : "trigger";
}

static gboolean
is_resolution (GVariant *event)
{
  return g_str_equal (get_action (event), "resolve");
}

/* Events API v2. */
static GVariant *
new_pagerduty (const CsNotice *notice)
{
  g_autofree char *incident = cs_alert_incident_new_key (notice->event);
  g_autofree char *scoped =
    g_strconcat (incident, get_cluster (notice, notice->event), cs_notice_get (notice, "opening"), NULL);
  g_autofree char *key = g_compute_checksum_for_string (G_CHECKSUM_SHA256, scoped, -1);
  g_autofree char *summary = cs_notice_summarize (notice), *time = cs_notice_format_utc (notice);
  const char *routing_key = cs_alert_get_text (notice->request, "RoutingKey");
  const char *severity = cs_notice_get (notice, "severity"), *action = get_action (notice->event);

  if (!g_str_equal (action, "trigger"))
    return g_variant_new_parsed ("{'routing_key': %s, 'event_action': %s, 'dedup_key': %s}", routing_key, action, key);
  if (strlen (summary) > PAGERDUTY_SUMMARY_BYTES)
    *g_utf8_prev_char (summary + PAGERDUTY_SUMMARY_BYTES + 1) = '\0';
  return g_variant_new_parsed ("{'routing_key': <%s>, 'event_action': <'trigger'>, 'dedup_key': <%s>, 'payload': <{"
                               "'summary': <%s>, 'source': <%s>, 'severity': <%s>, 'timestamp': <%s>,"
                               " 'component': <%s>, 'group': <%s>, 'class': <%s>, 'custom_details': %v}>}",
                               routing_key, key, summary, notice->node,
                               g_str_equal (severity, "notice") ? "info" : severity, time,
                               cs_notice_get (notice, "name"), get_cluster (notice, NULL),
                               cs_alert_incident_get_kind (notice->event), new_plain (notice));
}

/* The labels identify an alert, so they must not depend on the sender or on the time. */
static GVariant *
new_labels (const CsNotice *notice, GVariant *event)
{
  const CsAlertIncident *resolved = cs_alert_incident_find_resolved (event);
  const char *const labels[][2] = {
    { "alertname", cs_alert_incident_get_kind (event) },
    { "cluster", get_cluster (notice, event) },
    { "severity",
      resolved != NULL && resolved->severity != NULL ? resolved->severity : cs_alert_get_text (event, "severity") },
    { "name", cs_alert_get_text (event, "name") },
    { "problem", cs_alert_get_input (event, "id") },
  };
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE ("a{ss}"));
  for (guint i = 0; i < G_N_ELEMENTS (labels); i++)
    if (*labels[i][1] != '\0')
      g_variant_builder_add (&builder, "{ss}", labels[i][0], labels[i][1]);
  return g_variant_builder_end (&builder);
}

static GVariant *
new_time_from_now (GTimeSpan span_us)
{
  g_autoptr (GDateTime) now = g_date_time_new_now_utc (), time = g_date_time_add (now, span_us);

  return g_variant_new_take_string (g_date_time_format_iso8601 (time));
}

/* An event that nothing resolves has no end, so that Alertmanager applies its resolve_timeout. */
static void
add_alert (GVariantBuilder *alerts, const CsNotice *notice, GVariant *event, gboolean is_resolved)
{
  g_auto (GVariantDict) alert = G_VARIANT_DICT_INIT (NULL);
  g_autofree char *summary =
    g_strconcat (cs_notice_describe_clients (event), cs_alert_get_text (event, "message"), NULL);

  g_variant_dict_insert_value (&alert, "labels", new_labels (notice, event));
  g_variant_dict_insert_value (&alert, "annotations", g_variant_new_parsed ("{'summary': %s}", summary));
  if (is_resolved)
    g_variant_dict_insert_value (&alert, "endsAt", new_time_from_now (-CLOCK_SKEW_US));
  else if (cs_alert_incident_is_opened (event))
    {
      g_variant_dict_insert_value (&alert, "startsAt", new_time_from_now (0));
      g_variant_dict_insert_value (&alert, "endsAt", new_time_from_now (ALERTMANAGER_LIFETIME_US));
    }
  g_variant_builder_add_value (alerts, g_variant_dict_end (&alert));
}

static gboolean
has_same_labels (const CsNotice *notice, GVariant *opened)
{
  g_autoptr (GVariant) before = g_variant_ref_sink (new_labels (notice, opened));
  g_autoptr (GVariant) now = g_variant_ref_sink (new_labels (notice, notice->event));

  return g_variant_equal (before, now);
}

/* The end of an earlier incident is left out if a later one has the same labels. */
static void
add_repeated (GVariantBuilder *alerts, const CsNotice *notice, GVariant *events)
{
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (gsize i = g_variant_n_children (events); i-- > 0;)
    {
      g_autoptr (GVariant) event = g_variant_get_child_value (events, i);
      g_autoptr (GVariant) labels = g_variant_ref_sink (new_labels (notice, event));

      if (g_hash_table_add (seen, g_variant_print (labels, FALSE)) || !is_resolution (event))
        add_alert (alerts, notice, event, is_resolution (event));
    }
}

/* API v2. A problem that is raised again with another severity replaces its earlier alert. */
static GVariant *
new_alertmanager (const CsNotice *notice)
{
  g_autoptr (GVariant) opened = g_variant_lookup_value (notice->event, "opened", G_VARIANT_TYPE_VARDICT);
  g_autoptr (GVariant) repeated = g_variant_lookup_value (notice->event, "repeated", G_VARIANT_TYPE ("aa{sv}"));
  gboolean is_resolved = is_resolution (notice->event);
  GVariantBuilder alerts;

  g_variant_builder_init (&alerts, G_VARIANT_TYPE ("aa{sv}"));
  if (repeated != NULL)
    add_repeated (&alerts, notice, repeated);
  if (opened != NULL && (is_resolved || !has_same_labels (notice, opened)))
    add_alert (&alerts, notice, opened, TRUE);
  if (repeated == NULL && (opened == NULL || !is_resolved))
    add_alert (&alerts, notice, notice->event, is_resolved);
  return g_variant_builder_end (&alerts);
}

/* Returns: (transfer full): the event of @request (see cs-alert-wire.h) as one line of JSON */
char *
cs_alert_body_new (GVariant *request, const char *format)
{
  static const struct
  {
    const char *name;
    GVariant *(*build) (const CsNotice *notice);
  } formats[] = {
    { "json", new_plain },
    { "slack", new_slack },
    { "teams", new_teams },
    { "pagerduty", new_pagerduty },
    { "alertmanager", new_alertmanager },
  };
  g_auto (CsNotice) notice = cs_notice_read (request);
  g_autoptr (GVariant) body = NULL;
  guint at = G_N_ELEMENTS (formats) - 1;

  while (at > 0 && !g_str_equal (formats[at].name, format))
    at--;
  body = g_variant_ref_sink (formats[at].build (&notice));
  /* json-glib does not escape U+001F. */
  return g_strdelimit (json_gvariant_serialize_data (body, NULL), "\x1f", ' ');
}

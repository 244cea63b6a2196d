/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include <json-glib/json-glib.h>

#include "cs-alert-class.h"
#include "cs-alert-text.h"

/* Formats an event for its receiver. Names and messages come from users, so each format escapes them. */

/* The version of Pacemaker whose interface for alert agents is provided. */
#define PACEMAKER_VERSION "2.1.5"
#define SUBJECT_CHARACTERS 160
/* RFC 2047 limits a line with an encoded word to 76 characters, and RFC 5322 any line to 998 bytes. */
#define ENCODED_WORD_BYTES 39
#define LINE_BYTES 900
/* Linux refuses to run a program with a variable of 128 KiB. */
#define VARIABLE_CHARACTERS 8192

typedef struct
{
  GVariant *request;
  GVariant *event;
  GDateTime *time; /* in the local time zone */
  guint64 id;
  char *object_kind; /* such as `group` */
  const char *node;  /* the node that the event is about, or that reported or sends it */
} Notice;

static void
notice_clear (Notice *self)
{
  g_variant_unref (self->event);
  g_date_time_unref (self->time);
  g_free (self->object_kind);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Notice, notice_clear)

static const char *
get (const Notice *self, const char *name)
{
  return cs_alert_text_get (self->event, name);
}

static Notice
read_notice (GVariant *request)
{
  Notice self = { request, g_variant_lookup_value (request, "event", G_VARIANT_TYPE_VARDICT) };
  g_autoptr(GDateTime) epoch = g_date_time_new_from_unix_local (0);
  g_auto(GStrv) parts = NULL;
  const char *path = "/";
  guint64 time_us = 0;

  if (self.event == NULL)
    self.event = g_variant_ref_sink (g_variant_new ("a{sv}", NULL));
  g_variant_lookup (self.event, "id", "t", &self.id);
  g_variant_lookup (self.event, "time", "t", &time_us);
  g_variant_lookup (self.event, "object", "&o", &path);
  self.time = g_date_time_add (epoch, (GTimeSpan) MIN (time_us, G_MAXINT64 / 2));
  if (self.time == NULL)
    self.time = g_date_time_new_now_local ();
  parts = g_strsplit (path, "/", -1);
  self.object_kind = g_ascii_strdown (g_strv_length (parts) > 3 ? parts[3] : "cluster", -1);
  self.node = get (&self, g_str_equal (self.object_kind, "node") ? "name" : "node");
  if (*self.node == '\0')
    self.node = cs_alert_text_get (request, "sender");
  return self;
}

static char *
format_utc (const Notice *self)
{
  g_autoptr(GDateTime) utc = g_date_time_to_utc (self->time);

  return g_date_time_format (utc, "%Y-%m-%dT%H:%M:%S.%fZ");
}

static char *
replace_controls (char *text)
{
  for (char *at = text; *at != '\0'; at++)
    if (g_ascii_iscntrl (*at))
      *at = ' ';
  return text;
}

/* One line, such as `[lab] error: resource db: exited with status 1`. */
static char *
summarize (const Notice *self)
{
  return replace_controls (g_strdup_printf ("[%s] %s: %s %s: %s", cs_alert_text_get (self->request, "cluster"),
                                            get (self, "severity"), self->object_kind, get (self, "name"),
                                            get (self, "message")));
}

static char *
shorten (const char *text, glong characters)
{
  return g_utf8_substring (text, 0, MIN (characters, g_utf8_strlen (text, -1)));
}

/* As in date(1), %N stands for nanoseconds, and a width selects their leading digits. */
static char *
format_timestamp (const Notice *self)
{
  g_autofree char *nanoseconds = g_date_time_format (self->time, "%f000");
  g_autoptr(GString) format = g_string_new (NULL);
  char *text;

  for (const char *at = cs_alert_text_get (self->request, "TimestampFormat"); *at != '\0'; at++)
    {
      gsize digits = *at == '%' ? strspn (at + 1, G_CSET_DIGITS) : 0;

      if (*at == '%' && at[digits + 1] == 'N')
        {
          guint64 width = digits > 0 ? g_ascii_strtoull (at + 1, NULL, 10) : 9;

          g_string_append_len (format, nanoseconds, (gssize) MIN (width, 9));
          at += digits + 1;
          continue;
        }
      if (g_str_has_prefix (at, "%%"))
        g_string_append_c (format, *at++);
      g_string_append_c (format, *at);
    }
  text = g_date_time_format (self->time, format->str);
  return text != NULL ? text : format_utc (self);
}

/* Scripts paste these values into log lines and mail headers, so each is a single line. */
static void
put (char ***environment, const char *name, const char *value)
{
  g_autofree char *line = replace_controls (shorten (value, VARIABLE_CHARACTERS));

  *environment = g_environ_setenv (*environment, name, line, TRUE);
}

static void
put_number (char ***environment, const char *name, gint64 number)
{
  g_autofree char *text = g_strdup_printf ("%" G_GINT64_FORMAT, number);

  put (environment, name, text);
}

static void
put_class (char ***environment, const Notice *self, const CsAlertClass *class)
{
  g_autoptr(GVariant) inputs = g_variant_lookup_value (self->event, "inputs", G_VARIANT_TYPE_VARDICT);
  const char *path = "/";

  g_variant_lookup (self->event, "object", "&o", &path);
  put (environment, "CRM_alert_kind", class->name);
  if (class->description != NULL)
    put (environment, "CRM_alert_desc", class->description);
  if (class->task != NULL)
    {
      put (environment, "CRM_alert_task", class->task);
      put_number (environment, "CRM_alert_rc", class->code);
    }
  else if (g_str_equal (self->object_kind, "node"))
    put (environment, "CRM_alert_nodeid", strrchr (path, '/') + 1);
  if (g_str_equal (class->name, "resource"))
    {
      put (environment, "CRM_alert_rsc", get (self, "name"));
      put (environment, "CRM_alert_interval", "0");
      put (environment, "CRM_alert_target_rc", "0");
      put (environment, "CRM_alert_status", "0");
      put (environment, "CRM_alert_exec_time", "0");
    }
  if (g_str_equal (class->name, "attribute") && inputs != NULL)
    {
      put (environment, "CRM_alert_attribute_name", cs_alert_text_get (inputs, "attribute"));
      put (environment, "CRM_alert_attribute_value", cs_alert_text_get (inputs, "value"));
    }
}

static void
put_pacemaker (char ***environment, const Notice *self)
{
  const CsAlertClass *class = cs_alert_class_find (get (self, "kind"));
  g_autofree char *timestamp = format_timestamp (self), *microseconds = g_date_time_format (self->time, "%f");

  put (environment, "CRM_alert_version", PACEMAKER_VERSION);
  put (environment, "CRM_alert_kind", "cluster");
  put (environment, "CRM_alert_desc", get (self, "message"));
  put (environment, "CRM_alert_node", self->node);
  put (environment, "CRM_alert_recipient", cs_alert_text_get (self->request, "Recipient"));
  put (environment, "CRM_alert_timestamp", timestamp);
  put (environment, "CRM_alert_timestamp_usec", microseconds);
  put_number (environment, "CRM_alert_timestamp_epoch", g_date_time_to_unix (self->time));
  put_number (environment, "CRM_alert_node_sequence", (gint64) self->id);
  if (class != NULL)
    put_class (environment, self, class);
}

/* Returns: (transfer full): names and values in turn. All three methods deliver these fields. */
static GPtrArray *
list_fields (const Notice *self)
{
  g_autofree char *time = format_utc (self);
  const char *const fields[][2] = {
    { "cluster", cs_alert_text_get (self->request, "cluster") },
    { "alert", cs_alert_text_get (self->request, "Name") },
    { "time", time },
    { "severity", get (self, "severity") },
    { "kind", get (self, "kind") },
    { "object", self->object_kind },
    { "name", get (self, "name") },
    { "node", self->node },
    { "message", get (self, "message") },
  };
  GPtrArray *list = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < G_N_ELEMENTS (fields); i++)
    {
      g_ptr_array_add (list, g_strdup (fields[i][0]));
      g_ptr_array_add (list, g_strdup (fields[i][1]));
    }
  return list;
}

/* Returns: the length of the longest start of @text that has at most @limit bytes and ends with a whole character */
static gsize
measure_piece (const char *text, gsize limit)
{
  return strnlen (text, limit + 1) <= limit ? strlen (text) : (gsize) (g_utf8_prev_char (text + limit + 1) - text);
}

static void
append_subject (GString *mail, const char *subject)
{
  g_string_append (mail, "Subject:");
  if (g_str_is_ascii (subject) && strstr (subject, "=?") == NULL)
    {
      g_string_append_printf (mail, " %s\n", subject);
      return;
    }
  for (const char *at = subject; *at != '\0'; at += measure_piece (at, ENCODED_WORD_BYTES))
    {
      g_autofree char *word = g_base64_encode ((const guchar *) at, measure_piece (at, ENCODED_WORD_BYTES));

      g_string_append_printf (mail, " =?UTF-8?B?%s?=\n", word);
    }
}

/* Returns: the string @name of an `a{sv}`, or "" */
const char *
cs_alert_text_get (GVariant *dictionary, const char *name)
{
  const char *text = "";

  g_variant_lookup (dictionary, name, "&s", &text);
  return text;
}

/* The variables of the event override those that the user has set. */
char **
cs_alert_text_new_environment (GVariant *request)
{
  g_auto(Notice) self = read_notice (request);
  g_autoptr(GPtrArray) fields = list_fields (&self);
  g_autoptr(GVariantIter) iter = NULL;
  char **environment = g_get_environ ();
  const char *name, *value;

  g_variant_lookup (request, "Environment", "a{ss}", &iter);
  while (iter != NULL && g_variant_iter_next (iter, "{&s&s}", &name, &value))
    environment = g_environ_setenv (environment, name, value, TRUE);
  for (guint i = 0; i < fields->len; i += 2)
    {
      g_autofree char *upper = g_ascii_strup (fields->pdata[i], -1);
      g_autofree char *variable = g_strconcat ("CLUSTER_EVENT_", upper, NULL);

      put (&environment, variable, fields->pdata[i + 1]);
    }
  put_number (&environment, "CLUSTER_EVENT_ID", (gint64) self.id);
  put_pacemaker (&environment, &self);
  return environment;
}

/* Chat services show the member `text`, and take `<…>` in it as a link or a mention. */
char *
cs_alert_text_new_json (GVariant *request)
{
  g_auto(Notice) self = read_notice (request);
  g_autoptr(GPtrArray) fields = list_fields (&self);
  g_autofree char *summary = summarize (&self);
  g_autoptr(GString) text = g_string_new (summary);
  g_autoptr(JsonNode) root = json_node_new (JSON_NODE_OBJECT);
  JsonObject *object = json_object_new ();

  json_node_take_object (root, object);
  json_object_set_int_member (object, "id", (gint64) self.id);
  for (guint i = 0; i < fields->len; i += 2) /* json-glib does not escape U+001F */
    json_object_set_string_member (object, fields->pdata[i], g_strdelimit (fields->pdata[i + 1], "\x1f", ' '));
  g_string_replace (text, "&", "&amp;", 0);
  g_string_replace (text, "<", "&lt;", 0);
  g_string_replace (text, ">", "&gt;", 0);
  json_object_set_string_member (object, "text", text->str);
  return json_to_string (root, FALSE);
}

/* sendmail adds the sender. */
char *
cs_alert_text_new_mail (GVariant *request)
{
  g_auto(Notice) self = read_notice (request);
  g_autoptr(GPtrArray) fields = list_fields (&self);
  g_autofree char *summary = summarize (&self), *subject = shorten (summary, SUBJECT_CHARACTERS);
  GString *mail = g_string_new (NULL);

  g_string_append_printf (mail, "To: %s\n", cs_alert_text_get (request, "Mail"));
  append_subject (mail, subject);
  g_string_append (mail, "Auto-Submitted: auto-generated\nMIME-Version: 1.0\n"
                         "Content-Type: text/plain; charset=UTF-8\nContent-Transfer-Encoding: 8bit\n\n");
  g_string_append_printf (mail, "%-10s%" G_GUINT64_FORMAT "\n", "id", self.id);
  for (guint i = 0; i < fields->len; i += 2)
    for (const char *at = replace_controls (fields->pdata[i + 1]); *at != '\0'; at += measure_piece (at, LINE_BYTES))
      g_string_append_printf (mail, "%-10s%.*s\n", at == fields->pdata[i + 1] ? (char *) fields->pdata[i] : "",
                              (int) measure_piece (at, LINE_BYTES), at);
  return g_string_free (mail, FALSE);
}

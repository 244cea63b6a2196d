/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-alert-class.h"
#include "cs-alert-text.h"
#include "cs-notice.h"

/* Formats an event for a program or as mail. Names and messages come from users, so each format escapes them. */

/* The version of Pacemaker whose interface for alert agents is provided. */
#define PACEMAKER_VERSION "2.1.5"
#define SUBJECT_CHARACTERS 160
/* RFC 2047 limits a line with an encoded word to 76 characters, and RFC 5322 any line to 998 bytes. */
#define ENCODED_WORD_BYTES 39
#define LINE_BYTES 900
/* Linux refuses to run a program with a variable of 128 KiB. */
#define VARIABLE_CHARACTERS 8192

/* As in date(1), %N stands for nanoseconds, and a width selects their leading digits. */
static char *
format_timestamp (const CsNotice *self)
{
  g_autofree char *nanoseconds = g_date_time_format (self->time, "%f000");
  g_autoptr (GString) format = g_string_new (NULL);
  char *text;

  for (const char *at = cs_alert_get_text (self->request, "TimestampFormat"); *at != '\0'; at++)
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
  return text != NULL ? text : cs_notice_format_utc (self);
}

/* Scripts paste these values into log lines and mail headers, so each is a single line. */
static void
put (char ***environment, const char *name, const char *value)
{
  g_autofree char *line = cs_notice_replace_controls (cs_notice_shorten (value, VARIABLE_CHARACTERS));

  *environment = g_environ_setenv (*environment, name, line, TRUE);
}

static void
put_number (char ***environment, const char *name, gint64 number)
{
  g_autofree char *text = g_strdup_printf ("%" G_GINT64_FORMAT, number);

  put (environment, name, text);
}

static void
put_class (char ***environment, const CsNotice *self, const CsAlertClass *class)
{
  g_autoptr (GVariant) inputs = g_variant_lookup_value (self->event, "inputs", G_VARIANT_TYPE_VARDICT);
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
      put (environment, "CRM_alert_rsc", cs_notice_get (self, "name"));
      put (environment, "CRM_alert_interval", "0");
      put (environment, "CRM_alert_target_rc", "0");
      put (environment, "CRM_alert_status", "0");
      put (environment, "CRM_alert_exec_time", "0");
    }
  if (g_str_equal (class->name, "attribute") && inputs != NULL)
    {
      put (environment, "CRM_alert_attribute_name", cs_alert_get_text (inputs, "attribute"));
      put (environment, "CRM_alert_attribute_value", cs_alert_get_text (inputs, "value"));
    }
}

static void
put_pacemaker (char ***environment, const CsNotice *self)
{
  const CsAlertClass *class = cs_alert_class_find (cs_notice_get (self, "kind"));
  g_autofree char *timestamp = format_timestamp (self), *microseconds = g_date_time_format (self->time, "%f");

  put (environment, "CRM_alert_version", PACEMAKER_VERSION);
  put (environment, "CRM_alert_kind", "cluster");
  put (environment, "CRM_alert_desc", cs_notice_get (self, "message"));
  put (environment, "CRM_alert_node", self->node);
  put (environment, "CRM_alert_recipient", cs_alert_get_text (self->request, "Recipient"));
  put (environment, "CRM_alert_timestamp", timestamp);
  put (environment, "CRM_alert_timestamp_usec", microseconds);
  put_number (environment, "CRM_alert_timestamp_epoch", g_date_time_to_unix (self->time));
  put_number (environment, "CRM_alert_node_sequence", (gint64) self->id);
  if (class != NULL)
    put_class (environment, self, class);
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

/* The variables of the event override those that the user has set. */
char **
cs_alert_text_new_environment (GVariant *request)
{
  g_auto (CsNotice) self = cs_notice_read (request);
  g_autoptr (GPtrArray) fields = cs_notice_list_fields (&self);
  g_autoptr (GVariantIter) iter = NULL;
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

/* Without MailFrom, sendmail adds the sender. */
char *
cs_alert_text_new_mail (GVariant *request)
{
  g_auto (CsNotice) self = cs_notice_read (request);
  g_autoptr (GPtrArray) fields = cs_notice_list_fields (&self);
  g_autofree char *summary = cs_notice_summarize (&self), *subject = cs_notice_shorten (summary, SUBJECT_CHARACTERS);
  GString *mail = g_string_new (NULL);

  if (*cs_alert_get_text (request, "MailFrom") != '\0')
    g_string_append_printf (mail, "From: %s\n", cs_alert_get_text (request, "MailFrom"));
  g_string_append_printf (mail, "To: %s\n", cs_alert_get_text (request, "Mail"));
  append_subject (mail, subject);
  g_string_append (mail, "Auto-Submitted: auto-generated\nMIME-Version: 1.0\n"
                         "Content-Type: text/plain; charset=UTF-8\nContent-Transfer-Encoding: 8bit\n\n");
  g_string_append_printf (mail, "%-10s%" G_GUINT64_FORMAT "\n", "id", self.id);
  for (guint i = 0; i < fields->len; i += 2)
    for (const char *at = cs_notice_replace_controls (fields->pdata[i + 1]); *at != '\0';
         at += measure_piece (at, LINE_BYTES))
      g_string_append_printf (mail, "%-10s%.*s\n", at == fields->pdata[i + 1] ? (char *) fields->pdata[i] : "",
                              (int) measure_piece (at, LINE_BYTES), at);
  return g_string_free (mail, FALSE);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-excerpt.h"
#include "cs-alert-meaning.h"
#include "cs-clients.h"
#include "cs-notice.h"

void
cs_notice_clear (CsNotice *self)
{
  g_variant_unref (self->event);
  g_date_time_unref (self->time);
  g_free (self->object_kind);
}

const char *
cs_notice_get (const CsNotice *self, const char *name)
{
  return cs_alert_get_text (self->event, name);
}

CsNotice
cs_notice_read (GVariant *request)
{
  CsNotice self = { request, g_variant_lookup_value (request, "event", G_VARIANT_TYPE_VARDICT) };
  g_autoptr (GDateTime) epoch = g_date_time_new_from_unix_local (0);
  g_auto (GStrv) parts = NULL;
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
  self.node = cs_notice_get (&self, g_str_equal (self.object_kind, "node") ? "name" : "node");
  if (*self.node == '\0' && *cs_alert_get_input (self.event, "id") != '\0')
    self.node = cs_alert_get_input (
      self.event, g_str_has_prefix (cs_notice_get (&self, "kind"), "problem-") ? "problem-node" : "node");
  if (*self.node == '\0')
    self.node = cs_alert_get_text (request, "sender");
  return self;
}

char *
cs_notice_format_utc (const CsNotice *self)
{
  g_autoptr (GDateTime) utc = g_date_time_to_utc (self->time);

  return g_date_time_format (utc, "%Y-%m-%dT%H:%M:%S.%fZ");
}

char *
cs_notice_replace_controls (char *text)
{
  for (char *at = text; *at != '\0'; at++)
    if (g_ascii_iscntrl (*at))
      *at = ' ';
  return text;
}

/* Returns: the sentence with which every text begins, and a blank; or "" */
const char *
cs_notice_describe_clients (GVariant *event)
{
  const char *clients = cs_alert_meaning_judge_clients (event);

  if (g_str_equal (clients, CS_CLIENTS_AFFECTED))
    return "Clients are affected. ";
  if (g_str_equal (clients, CS_CLIENTS_UNAFFECTED))
    return "Clients are not affected. ";
  return *clients != '\0' ? "Clients may be affected. " : "";
}

/* One line, such as `Clients may be affected. [lab] error: resource db: exited with status 1`. */
char *
cs_notice_summarize (const CsNotice *self)
{
  gboolean is_resolved = g_str_equal (cs_notice_get (self, "kind"), "problem-resolved");

  return cs_notice_replace_controls (g_strdup_printf (
    "%s[%s] %s: %s %s: %s", cs_notice_describe_clients (self->event), cs_alert_get_text (self->request, "cluster"),
    is_resolved ? "resolved" : cs_notice_get (self, "severity"), self->object_kind, cs_notice_get (self, "name"),
    cs_notice_get (self, "message")));
}

char *
cs_notice_shorten (const char *text, glong characters)
{
  return cluster_excerpt_characters (text, characters);
}

/* Returns: (transfer full): names and values in turn. All three methods deliver these fields. */
GPtrArray *
cs_notice_list_fields (const CsNotice *self)
{
  g_autofree char *time = cs_notice_format_utc (self);
  const char *const fields[][2] = {
    { "clients", cs_alert_meaning_judge_clients (self->event) },
    { "cluster", cs_alert_get_text (self->request, "cluster") },
    { "alert", cs_alert_get_text (self->request, "Name") },
    { "time", time },
    { "severity", cs_notice_get (self, "severity") },
    { "kind", cs_notice_get (self, "kind") },
    { "object", self->object_kind },
    { "name", cs_notice_get (self, "name") },
    { "node", self->node },
    { "message", cs_notice_get (self, "message") },
    { "problem", cs_alert_get_input (self->event, "id") },
  };
  GPtrArray *list = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < G_N_ELEMENTS (fields); i++)
    {
      g_ptr_array_add (list, g_strdup (fields[i][0]));
      g_ptr_array_add (list, g_strdup (fields[i][1]));
    }
  return list;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>
#include <systemd/sd-journal.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-excerpt.h"
#include "cs-journal.h"
#include "cs-secret.h"

#define LINES_DEFAULT 1000
#define LINES_MAX 100000
#define MESSAGE_BYTES_MAX 4096
/* systemd puts the instances of cluster-resource-monitor@.service into this slice. */
#define MONITOR_SLICE "system-cluster\\x2dresource\\x2dmonitor.slice"

static GLogLevelFlags
level_of (const char *severity)
{
  if (g_str_equal (severity, "info") || g_str_equal (severity, "notice"))
    return G_LOG_LEVEL_MESSAGE;
  return G_LOG_LEVEL_WARNING; /* GLib has no level above that lets the process live */
}

/**
 * cs_journal_write_event:
 * @event: see cs_event_new()
 *
 * Logs an event, with fields CLUSTER_EVENT, CLUSTER_OBJECT and CLUSTER_NAME to look for.
 */
void
cs_journal_write_event (GVariant *event)
{
  const char *severity = "info", *kind = "", *object = "", *name = "", *message = "", *node = NULL;
  g_autofree char *located = NULL;

  g_variant_lookup (event, "severity", "&s", &severity);
  g_variant_lookup (event, "kind", "&s", &kind);
  g_variant_lookup (event, "object", "&o", &object);
  g_variant_lookup (event, "name", "&s", &name);
  g_variant_lookup (event, "message", "&s", &message);
  /* Every node logs the event, so "this node" in a module's message would mislead. */
  if (g_str_equal (kind, "resource-failed") && g_variant_lookup (event, "node", "&s", &node))
    message = located = g_strdup_printf (_("on node “%s”: %s"), node, message);
  g_log_structured ("clusterd", level_of (severity), "CLUSTER_EVENT", kind, "CLUSTER_OBJECT", object, "CLUSTER_NAME", name, "MESSAGE", "%s: %s", name, message);
}

typedef struct
{
  guint64 since;
  guint64 until;
  guint limit;
  guint priority;
} Query;

/* Returns: (nullable): a field of the current entry, as valid UTF-8 */
char *
cs_journal_read_field (sd_journal *journal,
                       const char *field)
{
  gsize length, skip = strlen (field) + 1;
  const void *data;

  if (sd_journal_get_data (journal, field, &data, &length) < 0 || length < skip)
    return NULL;
  return g_utf8_make_valid ((const char *) data + skip, length - skip);
}

static char *
format_line (guint64     time_us,
             const char *who,
             const char *message)
{
  g_autoptr(GDateTime) time = g_date_time_new_from_unix_utc (time_us / G_USEC_PER_SEC);
  g_autofree char *stamp = g_date_time_format (time, "%Y-%m-%dT%H:%M:%S");

  return g_strdup_printf ("%s.%06uZ %s: %s", stamp, (guint) (time_us % G_USEC_PER_SEC), who, message);
}

/* Returns the current entry as a line, without @secrets (nullable) and without recognizable passwords. */
char *
cs_journal_format_entry (sd_journal *journal,
                         guint64     time_us,
                         GPtrArray  *secrets)
{
  g_autofree char *who = cs_journal_read_field (journal, "SYSLOG_IDENTIFIER"), *message = cs_journal_read_field (journal, "MESSAGE");
  g_autofree char *scrubbed = cs_secret_scrub (message != NULL ? message : "", secrets);
  g_autofree char *shown = cluster_excerpt_bytes (scrubbed, MESSAGE_BYTES_MAX);

  return format_line (time_us, who != NULL ? who : "?", shown);
}

void
cs_journal_match (sd_journal *journal,
                  const char *field,
                  const char *value)
{
  g_autofree char *text = g_strconcat (field, "=", value, NULL);

  sd_journal_add_match (journal, text, 0);
}

/**
 * cs_journal_match_own:
 * @journal: a journal
 * @field: a field that the writer of an entry sets
 * @value: its value
 * @has_other_users: whether a resource monitor that does not run as root may have written the entries
 *
 * Adds an alternative that selects these entries if the cluster has written them. Any user can set @field, but only
 * journald sets the fields that begin with an underscore.
 */
void
cs_journal_match_own (sd_journal *journal,
                      const char *field,
                      const char *value,
                      gboolean    has_other_users)
{
  g_autofree char *own_uid = g_strdup_printf ("%u", geteuid ());

  cs_journal_match (journal, field, value);
  cs_journal_match (journal, "_UID", "0");
  cs_journal_match (journal, "_UID", own_uid);
  sd_journal_add_disjunction (journal);
  if (!has_other_users)
    return;
  cs_journal_match (journal, field, value);
  cs_journal_match (journal, "_SYSTEMD_SLICE", MONITOR_SLICE);
  sd_journal_add_disjunction (journal);
}

/* Where the service is not started by systemd, or keeps no journal, there is not a single line, whenever it was. */
static gboolean
has_lines (sd_journal *journal)
{
  return sd_journal_seek_tail (journal) >= 0 && sd_journal_previous (journal) > 0;
}

static GPtrArray *
collect (sd_journal *journal,
         Query      *query)
{
  GPtrArray *lines = g_ptr_array_new_with_free_func (g_free);

  if (query->until != 0)
    sd_journal_seek_realtime_usec (journal, query->until + 1);
  else
    sd_journal_seek_tail (journal);
  while (lines->len < query->limit && sd_journal_previous (journal) > 0)
    {
      guint64 time_us;
      g_autofree char *priority = cs_journal_read_field (journal, "PRIORITY");

      if (sd_journal_get_realtime_usec (journal, &time_us) < 0 || time_us < query->since)
        break;
      if (priority == NULL || (guint) g_ascii_strtoull (priority, NULL, 10) <= query->priority)
        g_ptr_array_add (lines, cs_journal_format_entry (journal, time_us, NULL));
    }
  for (guint i = 0; i < lines->len / 2; i++)
    {
      gpointer swap = lines->pdata[i];

      lines->pdata[i] = lines->pdata[lines->len - 1 - i];
      lines->pdata[lines->len - 1 - i] = swap;
    }
  g_ptr_array_add (lines, NULL);
  return lines;
}

static void
read_in_thread (GTask        *task,
                gpointer      source,
                gpointer      task_data,
                GCancellable *cancellable)
{
  sd_journal *journal = NULL;
  int status = sd_journal_open (&journal, SD_JOURNAL_LOCAL_ONLY);
  GPtrArray *lines;

  if (status < 0)
    {
      g_task_return_new_error (task, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("The journal of this machine cannot be read: %s"), g_strerror (-status));
      return;
    }
  cs_journal_match_own (journal, "SYSLOG_IDENTIFIER", "clusterd", FALSE);
  cs_journal_match_own (journal, "SYSLOG_IDENTIFIER", "cluster-resource-monitor", TRUE);
  if (!has_lines (journal))
    {
      sd_journal_close (journal);
      g_task_return_new_error (task, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
                               _("The journal has no entries from the cluster service. It is not persistent, the "
                                 "service may not read it, or the service was not started by systemd"));
      return;
    }
  lines = collect (journal, task_data);
  sd_journal_close (journal);
  g_task_return_pointer (task, g_ptr_array_free (lines, FALSE), (GDestroyNotify) g_strfreev);
}

/**
 * cs_journal_read_async:
 * @options: `since` t, `until` t, `limit` u, `priority` u
 * @callback: called when it is read
 * @user_data: for @callback
 *
 * Reads what the service and its resource monitors logged, in a thread.
 */
void
cs_journal_read_async (GVariant            *options,
                       GAsyncReadyCallback  callback,
                       gpointer             user_data)
{
  g_autoptr(GTask) task = g_task_new (NULL, NULL, callback, user_data);
  Query *query = g_new0 (Query, 1);

  query->limit = LINES_DEFAULT;
  query->priority = 7;
  g_variant_lookup (options, "since", "t", &query->since);
  g_variant_lookup (options, "until", "t", &query->until);
  g_variant_lookup (options, "limit", "u", &query->limit);
  g_variant_lookup (options, "priority", "u", &query->priority);
  query->limit = MIN (query->limit, LINES_MAX);
  g_task_set_task_data (task, query, g_free);
  g_task_run_in_thread (task, read_in_thread);
}

/**
 * cs_journal_read_finish:
 * @result: of cs_journal_read_async()
 * @error: %CLUSTER_ERROR_NOT_FOUND: there is no journal, or nothing of the service in it; %CLUSTER_ERROR_FAILED: it cannot be read
 *
 * Returns: (transfer full): the lines, oldest first
 */
char **
cs_journal_read_finish (GAsyncResult  *result,
                        GError       **error)
{
  return g_task_propagate_pointer (G_TASK (result), error);
}

/**
 * cs_journal_make_events_filter:
 * @options: as for cs_journal_read_async()
 *
 * Returns: (transfer floating): the filter of cs_database_events_async() that asks for the same
 */
GVariant *
cs_journal_make_events_filter (GVariant *options)
{
  static const char *const severities[] = { "critical", "critical", "critical", "error", "warning", "notice" };
  static const char *const same[] = { "since", "until", "limit" };
  GVariantDict filter;
  guint priority = 7;

  g_variant_dict_init (&filter, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (same); i++)
    {
      g_autoptr(GVariant) value = g_variant_lookup_value (options, same[i], NULL);

      if (value != NULL)
        g_variant_dict_insert_value (&filter, same[i], value);
    }
  g_variant_lookup (options, "priority", "u", &priority);
  if (priority < G_N_ELEMENTS (severities))
    g_variant_dict_insert (&filter, "severity", "s", severities[priority]);
  return g_variant_dict_end (&filter);
}

/**
 * cs_journal_format_events:
 * @why: why these are no lines of the journal
 * @events: `aa{sv}`, recorded events
 *
 * Returns: (transfer full): a line that says @why, and one an event, as those of the journal
 */
char **
cs_journal_format_events (const char *why,
                          GVariant   *events)
{
  GPtrArray *lines = g_ptr_array_new ();
  GVariantIter iter;
  GVariant *event;

  g_ptr_array_add (lines, g_strdup_printf (_("%s. The cluster's events are shown instead:"), why));
  g_variant_iter_init (&iter, events);
  while ((event = g_variant_iter_next_value (&iter)) != NULL)
    {
      const char *name = "", *message = "";
      g_autofree char *text = NULL;
      guint64 time_us = 0;

      g_variant_lookup (event, "time", "t", &time_us);
      g_variant_lookup (event, "name", "&s", &name);
      g_variant_lookup (event, "message", "&s", &message);
      text = g_strdup_printf ("%s: %s", name, message);
      g_ptr_array_add (lines, format_line (time_us, "clusterd", text));
      g_variant_unref (event);
    }
  g_ptr_array_add (lines, NULL);
  return (char **) g_ptr_array_free (lines, FALSE);
}

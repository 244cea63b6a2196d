/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>
#include <systemd/sd-journal.h>

G_BEGIN_DECLS

void   cs_journal_write_event (GVariant *event);
char  *cs_journal_read_field  (sd_journal *journal, const char *field);
char  *cs_journal_format_entry (sd_journal *journal, guint64 time_us, GPtrArray *secrets);
void   cs_journal_match       (sd_journal *journal, const char *field, const char *value);
void   cs_journal_match_own   (sd_journal *journal, const char *field, const char *value, gboolean has_other_users);

/* as, oldest first; options: since t, until t, limit u, priority u */
void   cs_journal_read_async  (GVariant *options, GAsyncReadyCallback callback, gpointer user_data);
char **cs_journal_read_finish (GAsyncResult *result, GError **error);

GVariant *cs_journal_make_events_filter (GVariant *options);
char    **cs_journal_format_events      (const char *why, GVariant *events);

G_END_DECLS

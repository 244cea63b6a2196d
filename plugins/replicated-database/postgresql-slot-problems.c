/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-resource-health.h"
#include "cluster-shell.h"
#include "postgresql-slot-hold.h"
#include "postgresql-slot-problems.h"
#include "postgresql-slots.h"

/* A consumer that reconnects or polls leaves its slot inactive for a moment. */
#define IDLE_LIMIT (10 * G_TIME_SPAN_SECOND)
/* A message has at most 1 KiB. */
#define NAMES_MAX 4

/* A replica that copies logical slots has a session for that. Not every version has the column failover. */
#define SLOTS_SQL                                                                                                      \
  "SELECT slot_name, " POSTGRESQL_IS_LOGICAL " AND to_json(s) ->> 'failover' IS DISTINCT FROM 'true' "                 \
  "AND EXISTS (SELECT FROM pg_stat_replication r WHERE usename = '" REPLICA_USER "' AND state = 'streaming' "          \
  "AND application_name ~ '/[0-9]+$' AND NOT EXISTS (SELECT FROM pg_stat_activity "                                    \
  "WHERE application_name = '" POSTGRESQL_HOLD_SESSION "' || md5(r.application_name))), "                              \
  "CASE WHEN NOT active AND restart_lsn IS NOT NULL "                                                                  \
  "THEN concat_ws(' ', slot_name, restart_lsn, confirmed_flush_lsn) END "                                              \
  "FROM pg_replication_slots s WHERE NOT temporary AND wal_status IS DISTINCT FROM 'lost' "                            \
  "AND NOT starts_with(slot_name, '" POSTGRESQL_SLOT_PREFIX "') ORDER BY 1"

enum
{
  COLUMN_NAME,
  COLUMN_WOULD_BE_LOST,
  COLUMN_IDLE_STATE,
};

char *
postgresql_slot_problems_join (GPtrArray *names)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < MIN (names->len, NAMES_MAX); i++)
    g_string_append_printf (text, i > 0 ? ", %s" : "%s", (char *) names->pdata[i]);
  if (names->len > NAMES_MAX)
    g_string_append (text, ", …");
  return g_string_free (text, FALSE);
}

gboolean
postgresql_slot_problems_is_expendable (ClusterResource *resource, const char *name)
{
  g_auto (GStrv) patterns = cluster_resource_dup_strv (resource, "ExpendableSlots");

  for (guint i = 0; patterns != NULL && patterns[i] != NULL; i++)
    if (g_pattern_match_simple (patterns[i], name))
      return TRUE;
  return FALSE;
}

/* The command keeps the patterns that are set already. */
char *
postgresql_slot_problems_format_acceptance (ClusterResource *resource, GPtrArray *names)
{
  g_auto (GStrv) patterns = cluster_resource_dup_strv (resource, "ExpendableSlots");
  g_autoptr (GString) setting = g_string_new ("ExpendableSlots=");
  g_autofree char *name = cluster_shell_quote (cluster_resource_get_name (resource));
  g_autofree char *quoted = NULL;

  for (guint i = 0; patterns != NULL && patterns[i] != NULL; i++)
    g_string_append_printf (setting, "%s,", patterns[i]);
  for (guint i = 0; i < names->len; i++)
    g_string_append_printf (setting, i > 0 ? ",%s" : "%s", (char *) names->pdata[i]);
  if (setting->len > 300)
    g_string_assign (setting, "ExpendableSlots=*");
  quoted = cluster_shell_quote (setting->str);
  return g_strdup_printf ("cluster resource set %s %s", name, quoted);
}

/* The engine refuses planned switchovers while the primary has a condition with this key. A replica needs a moment to
 * notice a slot, and does so before a switchover to it. */
static void
report_loss (PostgresqlServer *self, PGresult *slots)
{
  ClusterResource *resource = self->base.resource;
  g_autoptr (GPtrArray) names = g_ptr_array_new ();
  g_autofree char *list = NULL, *command = NULL, *message = NULL;
  gint64 now = g_get_monotonic_time ();

  for (int row = 0; row < PQntuples (slots); row++)
    if (postgresql_link_is_true (slots, row, COLUMN_WOULD_BE_LOST)
        && !postgresql_slot_problems_is_expendable (resource, PQgetvalue (slots, row, COLUMN_NAME)))
      g_ptr_array_add (names, PQgetvalue (slots, row, COLUMN_NAME));
  if (names->len == 0 || self->uncopied_since == 0)
    self->uncopied_since = names->len > 0 ? now : 0;
  if (names->len > 0 && now - self->uncopied_since >= IDLE_LIMIT)
    {
      list = postgresql_slot_problems_join (names);
      command = postgresql_slot_problems_format_acceptance (resource, names);
      message = g_strdup_printf (_ ("A replica does not copy these logical slots, so planned switchovers are refused: "
                                    "%s. If it was started by an earlier release, restart it. To accept the loss, "
                                    "run: %s"),
                                 list, command);
    }
  cluster_resource_set_degraded (resource, "no-switchover", message, NULL);
}

static void
report_idle (PostgresqlServer *self, PGresult *slots)
{
  g_autoptr (GHashTable) before = g_steal_pointer (&self->idle_slots);
  g_autoptr (GPtrArray) names = g_ptr_array_new ();
  g_autofree char *list = NULL, *message = NULL;
  gint64 now = g_get_monotonic_time ();

  self->idle_slots = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  for (int row = 0; row < PQntuples (slots); row++)
    {
      const char *state = PQgetvalue (slots, row, COLUMN_IDLE_STATE);
      const gint64 *since = before != NULL ? g_hash_table_lookup (before, state) : NULL;

      if (*state == '\0')
        continue;
      g_hash_table_insert (self->idle_slots, g_strdup (state), g_memdup2 (since != NULL ? since : &now, sizeof now));
      if (since != NULL && now - *since >= IDLE_LIMIT)
        g_ptr_array_add (names, PQgetvalue (slots, row, COLUMN_NAME));
    }
  list = postgresql_slot_problems_join (names);
  if (names->len > 0)
    message = g_strdup_printf (
      g_dngettext (GETTEXT_PACKAGE,
                   "The inactive replication slot %s holds WAL, which will fill the disk. "
                   "Start its consumer, or run on the primary: SELECT pg_drop_replication_slot('%s')",
                   "The inactive replication slots %s hold WAL, which will fill the disk. "
                   "Start their consumers, or drop each on the primary: SELECT pg_drop_replication_slot('%s')",
                   names->len),
      list, (char *) names->pdata[0]);
  replica_server_show (&self->base, "inactive slots that hold WAL", list);
  cluster_resource_set_degraded (self->base.resource, "inactive-slot", message, NULL);
}

void
postgresql_slot_problems_update (PostgresqlServer *self, gboolean is_primary)
{
  g_autoptr (PGresult) slots = is_primary ? postgresql_server_query (self, NULL, SLOTS_SQL, NULL) : NULL;

  if (is_primary && slots == NULL)
    return;
  report_loss (self, slots);
  report_idle (self, slots);
}

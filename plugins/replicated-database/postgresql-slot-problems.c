/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-resource-health.h"
#include "postgresql-slot-problems.h"
#include "postgresql-slots.h"
#include "replica-file.h"
#include "replica-storage.h"

/* A consumer that reconnects or polls leaves its slot inactive for a moment. */
#define IDLE_LIMIT (10 * G_TIME_SPAN_SECOND)
/* A message has at most 1 KiB. */
#define NAMES_MAX 4
/* In the state directory: the slots that a failover would lose, and those that the last one has lost. */
#define AT_RISK_FILE "slots-at-risk"
#define LOST_FILE "slots-lost"

/* The columns failover and conflicting do not exist in every version. */
#define SLOTS_SQL                                                                                                      \
  "SELECT slot_name, slot_type = 'logical' AND to_json(s) ->> 'failover' IS DISTINCT FROM 'true' "                     \
  "AND to_json(s) ->> 'conflicting' IS DISTINCT FROM 'true', "                                                         \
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

static char *
join_names (GPtrArray *names)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < MIN (names->len, NAMES_MAX); i++)
    g_string_append_printf (text, i > 0 ? ", %s" : "%s", (char *) names->pdata[i]);
  if (names->len > NAMES_MAX)
    g_string_append (text, ", …");
  return g_string_free (text, FALSE);
}

static gboolean
is_expendable (char **patterns, const char *name)
{
  for (guint i = 0; patterns != NULL && patterns[i] != NULL; i++)
    if (g_pattern_match_simple (patterns[i], name))
      return TRUE;
  return FALSE;
}

/* The command keeps the patterns that are set already. */
static char *
format_acceptance (ClusterResource *resource, char **patterns, GPtrArray *names)
{
  g_autoptr (GString) setting = g_string_new ("ExpendableSlots=");
  g_autofree char *name = g_shell_quote (cluster_resource_get_name (resource));
  g_autofree char *quoted = NULL;
  gboolean is_plain = g_regex_match_simple ("^[\\w.-]+\\z", cluster_resource_get_name (resource), 0, 0);

  for (guint i = 0; patterns != NULL && patterns[i] != NULL; i++)
    g_string_append_printf (setting, "%s,", patterns[i]);
  for (guint i = 0; i < names->len; i++)
    g_string_append_printf (setting, i > 0 ? ",%s" : "%s", (char *) names->pdata[i]);
  if (setting->len > 300)
    g_string_assign (setting, "ExpendableSlots=*");
  quoted = strspn (setting->str, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "_=,") == setting->len
             ? g_strdup (setting->str)
             : g_shell_quote (setting->str);
  return g_strdup_printf ("cluster resource set %s %s", is_plain ? cluster_resource_get_name (resource) : name, quoted);
}

/* @list is NULL if no slot is at risk. A file keeps it, because the node may lose power and a rewind drops the slots.
 */
static void
remember_at_risk (ReplicaServer *server, const char *list)
{
  g_autofree char *known = replica_file_read (server->state_directory, AT_RISK_FILE, server->uid, NULL);

  if (g_strcmp0 (known, list) == 0)
    return;
  if (list != NULL)
    replica_file_write (server->state_directory, AT_RISK_FILE, list, server->uid, server->gid, NULL);
  else
    replica_file_remove (server->state_directory, AT_RISK_FILE, server->uid, NULL);
}

/* Otherwise the problem no-switchover would just end, and nothing would show that the consumers have stopped. */
static void
report_lost (ReplicaServer *server, gboolean follows_another)
{
  const char *directory = server->state_directory;
  g_autofree char *at_risk = follows_another ? replica_file_read (directory, AT_RISK_FILE, server->uid, NULL) : NULL;
  g_autofree char *lost = NULL, *message = NULL;

  if (at_risk != NULL && replica_file_write (directory, LOST_FILE, at_risk, server->uid, server->gid, NULL))
    remember_at_risk (server, NULL);
  if (replica_storage_is_recent (directory, LOST_FILE))
    lost = replica_file_read (directory, LOST_FILE, server->uid, NULL);
  if (lost != NULL && g_utf8_validate (lost, -1, NULL))
    message = g_strdup_printf (_ ("A failover has lost these logical slots: %s. Create them on the new primary, and "
                                  "synchronize their consumers again. This warning ends after a day"),
                               lost);
  cluster_resource_set_degraded (server->resource, "slot-lost", message, NULL);
}

/* The engine refuses planned switchovers while the primary has a condition with this key. */
static void
report_loss (PostgresqlServer *self, PGresult *slots)
{
  ClusterResource *resource = self->base.resource;
  g_auto (GStrv) patterns = cluster_resource_dup_strv (resource, "ExpendableSlots");
  g_autoptr (GPtrArray) names = g_ptr_array_new ();
  g_autofree char *list = NULL, *command = NULL, *message = NULL;

  for (int row = 0; row < PQntuples (slots); row++)
    if (postgresql_link_is_true (slots, row, COLUMN_WOULD_BE_LOST)
        && !is_expendable (patterns, PQgetvalue (slots, row, COLUMN_NAME)))
      g_ptr_array_add (names, PQgetvalue (slots, row, COLUMN_NAME));
  if (names->len > 0 && cluster_resource_get_max_instances (resource) > 1)
    {
      list = join_names (names);
      command = format_acceptance (resource, patterns, names);
      message = g_strdup_printf (
        g_dngettext (GETTEXT_PACKAGE,
                     "A failover would lose the logical slot %s with its unread changes, so planned switchovers are "
                     "refused. Only slots with the failover option of PostgreSQL 17 follow the primary. "
                     "To accept the loss, run: %s",
                     "A failover would lose the logical slots %s with their unread changes, so planned switchovers are "
                     "refused. Only slots with the failover option of PostgreSQL 17 follow the primary. "
                     "To accept the loss, run: %s",
                     names->len),
        list, command);
    }
  if (slots != NULL)
    remember_at_risk (&self->base, list);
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
  list = join_names (names);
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
  report_lost (&self->base, !is_primary && self->is_streaming);
  report_idle (self, slots);
}

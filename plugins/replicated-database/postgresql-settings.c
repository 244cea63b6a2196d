/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-run.h"
#include "postgresql-files.h"
#include "postgresql-settings.h"
#include "postgresql-tls.h"
#include "replica-file.h"
#include "site-network.h"

#define ASK_LIMIT_MS 60000

typedef enum
{
  USE_ALWAYS,
  USE_UNLESS_SET, /* the property Settings may change it */
  USE_STREAMING,  /* except during a point-in-time recovery */
  USE_RESERVED,   /* the value comes from elsewhere, and Settings must not have it */
} Use;

/* docs/postgresql.md gives the reason for each row. */
static const struct
{
  const char *name;
  const char *value;
  Use use;
  const char *stock; /* PostgreSQL's default, if it differs */
} table[] = {
  { "full_page_writes", "on", USE_ALWAYS },
  { "wal_log_hints", "on", USE_ALWAYS, "off" },
  { "recovery_min_apply_delay", "0", USE_ALWAYS },
  { "recovery_target_action", "promote", USE_ALWAYS },
  { "archive_cleanup_command", "", USE_ALWAYS },
  { "wal_receiver_status_interval", "10s", USE_ALWAYS },
  { "fsync", "on", USE_UNLESS_SET },
  { "wal_retrieve_retry_interval", "500ms", USE_UNLESS_SET, "5s" },
  { "recovery_target", "", USE_STREAMING },
  { "recovery_target_lsn", "", USE_STREAMING },
  { "recovery_target_name", "", USE_STREAMING },
  { "recovery_target_time", "", USE_STREAMING },
  { "recovery_target_xid", "", USE_STREAMING },
  { "recovery_target_timeline", "latest", USE_STREAMING },
  { "recovery_end_command", "", USE_STREAMING },
  { "cluster_server.history", NULL, USE_RESERVED },
  { "cluster_server.sealed", NULL, USE_RESERVED },
  { "config_file", NULL, USE_RESERVED },
  { "data_directory", NULL, USE_RESERVED },
  { "hba_file", NULL, USE_RESERVED },
  { "hot_standby", NULL, USE_RESERVED },
  { "ident_file", NULL, USE_RESERVED },
  { "include", NULL, USE_RESERVED },
  { "include_dir", NULL, USE_RESERVED },
  { "include_if_exists", NULL, USE_RESERVED },
  { "port", NULL, USE_RESERVED },
  { "primary_conninfo", NULL, USE_RESERVED },
  { "primary_slot_name", NULL, USE_RESERVED },
  { "promote_trigger_file", NULL, USE_RESERVED },
  { "sync_replication_slots", NULL, USE_RESERVED },
  { "synchronized_standby_slots", NULL, USE_RESERVED },
  { "synchronous_standby_names", NULL, USE_RESERVED },
  { "unix_socket_directories", NULL, USE_RESERVED },
};

static gboolean
check_entry (const char *name, const char *value, GError **error)
{
  gboolean is_taken = g_ascii_strcasecmp (name, "wal_level") == 0 && g_ascii_strcasecmp (value, "minimal") == 0;

  for (guint i = 0; i < G_N_ELEMENTS (table); i++)
    is_taken |= table[i].use != USE_UNLESS_SET && g_ascii_strcasecmp (table[i].name, name) == 0;
  if (is_taken)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _ ("replication depends on %s, so it cannot be set to “%s” here"), name, value);
  else if (!g_regex_match_simple ("^[A-Za-z_][A-Za-z0-9_]*(\\.[A-Za-z_][A-Za-z0-9_]*)?\\z", name, 0, 0))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("“%s” is not the name of a setting"), name);
  else
    return TRUE;
  return FALSE;
}

/* `postgres -C` parses the settings and exits. */
static gboolean
ask_server (GVariant *settings, guint version, GError **error)
{
  g_autofree char *program = g_strdup_printf ("/usr/lib/postgresql/%u/bin/postgres", version);
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_auto (ClusterRunResult) result = { 0 };
  g_auto (GStrv) argv = NULL;
  const char *name, *value, *cause;
  GVariantIter iter;

  g_strv_builder_add_many (builder, "setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups", program, "-C",
                           "port", "--config-file=/dev/null", "-D", "/", NULL);
  for (g_variant_iter_init (&iter, settings); g_variant_iter_next (&iter, "{&s&s}", &name, &value);)
    {
      g_autofree char *option = g_strconcat (name, "=", value, NULL);

      g_strv_builder_add_many (builder, "-c", option, NULL);
    }
  argv = g_strv_builder_end (builder);
  if (!cluster_run (&(ClusterRun){ .argv = (const char *const *) argv, .name = program, .accepts_any_status = TRUE },
                    ASK_LIMIT_MS, &result, error))
    return FALSE;
  if (result.status == 0)
    return TRUE;
  cause = strstr (result.errors, ":  ");
  cause = cause != NULL ? cause + 3 : result.errors;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, "%.*s", (int) strcspn (cause, "\n"), cause);
  return FALSE;
}

/* A value may be copied from postgresql.conf with its quotes. */
static GVariant *
unquote_all (GVariant *settings)
{
  GVariantBuilder plain;
  const char *name, *value;
  GVariantIter iter;

  g_variant_builder_init (&plain, G_VARIANT_TYPE ("a{ss}"));
  for (g_variant_iter_init (&iter, settings); g_variant_iter_next (&iter, "{&s&s}", &name, &value);)
    g_variant_builder_add (&plain, "{s@s}", name, g_variant_new_take_string (postgresql_files_unquote (value)));
  return g_variant_ref_sink (g_variant_builder_end (&plain));
}

GVariant *
postgresql_settings_dup_property (ClusterResource *resource)
{
  g_autoptr (GVariant) written = cluster_resource_get_property (resource, "Settings");

  return unquote_all (written);
}

void
postgresql_settings_append_property (ClusterResource *resource, GString *text)
{
  g_autoptr (GVariant) settings = postgresql_settings_dup_property (resource);
  const char *name, *value;
  GVariantIter iter;

  for (g_variant_iter_init (&iter, settings); g_variant_iter_next (&iter, "{&s&s}", &name, &value);)
    if (check_entry (name, value, NULL))
      postgresql_settings_append (text, name, value);
}

void
postgresql_settings_add_property (ClusterResource *resource, PostgresqlFiles *files)
{
  g_autoptr (GVariant) settings = postgresql_settings_dup_property (resource);
  char *name, *value;
  GVariantIter iter;

  for (g_variant_iter_init (&iter, settings); g_variant_iter_next (&iter, "{&ss}", &name, &value);)
    g_hash_table_insert (files->settings, g_ascii_strdown (name, -1), value);
}

void
postgresql_settings_append (GString *text, const char *name, const char *value)
{
  g_autofree char *lower = g_ascii_strdown (name, -1);
  g_autoptr (GString) escaped = g_string_new (value);

  g_string_replace (escaped, "\\", "\\\\", 0);
  g_string_replace (escaped, "'", "\\'", 0);
  g_string_replace (escaped, "\n", "\\n", 0);
  g_string_append_printf (text, "%s = '%s'\n", lower, escaped->str);
}

/* Of two lines for one setting, the later one counts. */
void
postgresql_settings_append_overrides (PostgresqlServer *self, GString *text)
{
  ClusterResource *resource = self->base.resource;
  g_autofree char *timeout =
    g_strdup_printf ("%u", (guint) cluster_resource_get_integer (resource, "ReplicaTimeoutMs"));
  gboolean is_recovery = self->mode == POSTGRESQL_MODE_RECOVERY;

  for (guint i = 0; i < G_N_ELEMENTS (table); i++)
    if (table[i].use != USE_RESERVED && (table[i].use != USE_STREAMING || !is_recovery))
      postgresql_settings_append (text, table[i].name, table[i].value);
  postgresql_settings_append (text, "hot_standby", is_recovery ? "off" : "on");
  /* On a primary, it would apply to the site's subscriptions. */
  if (self->upstream != NULL)
    postgresql_settings_append (text, "wal_receiver_timeout", timeout);
  if (self->version < 16)
    postgresql_settings_append (text, "promote_trigger_file", "");
  if (self->has_minimal_log)
    postgresql_settings_append (text, "wal_level", "replica");
  if (!replica_server_has_mode (&self->base, "asynchronous"))
    postgresql_settings_append (text, "synchronous_commit", self->awaits_apply ? "remote_apply" : "on");
  postgresql_settings_append (text, "ssl", "on");
  if (self->names_old_certificate)
    postgresql_tls_append (self, text);
  postgresql_settings_append_property (resource, text);
  if (postgresql_server_requires_tls (self))
    postgresql_settings_append (text, "ssl", "on");
  /* An archive may hang, or hold a timeline that the primary has never had. */
  if (!is_recovery && self->mode != POSTGRESQL_MODE_BACKUP)
    postgresql_settings_append (text, "restore_command", "");
}

/* Other spellings of a boolean are not a change. */
static gboolean
is_same (const char *site, const char *value)
{
  return g_ascii_strcasecmp (site, value) == 0
         || (g_str_equal (value, "on") && g_regex_match_simple ("^(t|y|1$)", site, G_REGEX_CASELESS | G_REGEX_RAW, 0));
}

static void
append_change (GString *text, const PostgresqlFiles *site, const char *name, const char *stock, const char *value)
{
  if (!is_same (postgresql_files_get (site, name, stock != NULL ? stock : value), value))
    postgresql_settings_append (text, name, value);
}

void
postgresql_settings_append_changes (GString *text, const PostgresqlFiles *site, gboolean is_synchronous)
{
  for (guint i = 0; i < G_N_ELEMENTS (table); i++)
    if (table[i].use != USE_RESERVED)
      append_change (text, site, table[i].name, table[i].stock, table[i].value);
  append_change (text, site, "hot_standby", NULL, "on");
  append_change (text, site, "ssl", "off", "on");
  append_change (text, site, "promote_trigger_file", NULL, "");
  if (is_same (postgresql_files_get (site, "wal_level", ""), "minimal"))
    postgresql_settings_append (text, "wal_level", "replica");
  if (is_synchronous && !is_same (postgresql_files_get (site, "synchronous_commit", ""), "remote_apply"))
    append_change (text, site, "synchronous_commit", NULL, "on");
  if (postgresql_files_get (site, "wal_keep_size", NULL) == NULL)
    g_string_append (text, POSTGRESQL_DEFAULT_KEEP_SIZE);
}

/* A base backup takes two senders. PostgreSQL's default leaves room for further nodes. */
guint
postgresql_settings_count_senders (guint configured, guint n_copies)
{
  return configured >= 2 * n_copies ? configured : MAX (2 * n_copies, 10);
}

void
postgresql_settings_append_network (PostgresqlServer *self, GString *text)
{
  g_auto (GStrv) addresses = site_network_list_addresses (self->base.resource, (const char *const *) self->base.served);
  g_autofree char *list = g_strjoinv (",", addresses);

  postgresql_settings_append (text, "listen_addresses", list);
  postgresql_tls_append (self, text);
}

void
postgresql_settings_share (PostgresqlServer *self)
{
  g_autofree char *parent = g_path_get_dirname (self->own_config);
  g_autofree char *directory = g_build_filename (parent, "conf.d", NULL);
  g_autofree char *old = replica_file_read (directory, POSTGRESQL_SHARED_FILE, self->base.uid, NULL);
  g_autoptr (GString) text = g_string_new ("# Generated by Cluster Server from the property Settings.\n");
  g_autofree char *site = replica_file_read (self->base.run_directory, POSTGRESQL_SAVED_FILE, self->base.uid, NULL);

  if (self->senders_line != NULL && site != NULL && strstr (site, "max_wal_senders = ") == NULL)
    g_string_append (text, self->senders_line);
  if (site != NULL && !g_regex_match_simple ("^wal_keep_size = ", site, G_REGEX_MULTILINE | G_REGEX_RAW, 0))
    g_string_append (text, POSTGRESQL_DEFAULT_KEEP_SIZE);
  postgresql_settings_append_property (self->base.resource, text);
  /* A start that fails early has not decided these. */
  if (self->base.served != NULL)
    {
      postgresql_settings_append (text, "ssl", "on");
      postgresql_settings_append_network (self, text);
    }
  /* Only a start outside the cluster needs this copy of the settings, and conf.d need not exist. */
  if (g_strcmp0 (old, text->str) != 0)
    (void) replica_file_write (directory, POSTGRESQL_SHARED_FILE, text->str, self->base.uid, self->base.gid, NULL);
}

gboolean
postgresql_settings_check (GVariant *written, guint version, GError **error)
{
  g_autoptr (GVariant) settings = unquote_all (written);
  const char *name, *value;
  GVariantIter iter;

  for (g_variant_iter_init (&iter, settings); g_variant_iter_next (&iter, "{&s&s}", &name, &value);)
    if (!check_entry (name, value, error))
      return FALSE;
  return version == 0 || g_variant_n_children (settings) == 0 || ask_server (settings, version, error);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "postgresql-access.h"
#include "postgresql-driver.h"
#include "postgresql-plan.h"
#include "postgresql-settings.h"
#include "replica-file.h"
#include "replica-stray.h"
#include "site-confinement.h"
#include "site-units.h"

static void
describe_access (const PostgresqlFiles *files, GVariant *input, SiteNotes *notes)
{
  g_autofree const char **given = NULL;
  const char *const *clients = g_variant_lookup (input, "Clients", "^a&s", &given) ? given : CLUSTER_ARGV ("auto");
  g_autoptr (GString) networks = g_string_new (NULL);

  for (guint i = 0; clients[i] != NULL; i++)
    if (postgresql_access_is_network (clients[i]))
      site_notes_append (networks, "%s", clients[i]);
  site_notes_add (notes->notes, _ ("The role %s is created, and may log in only from the nodes."), REPLICA_USER);
  if (strchr (postgresql_files_get (files, "listen_addresses", ""), '*') == NULL)
    site_notes_add (notes->notes, "%s",
                    _ ("The server can also be reached at the cluster addresses and the virtual ones."));
  if (networks->len > 0)
    site_notes_add (notes->notes, _ ("pg_hba.conf admits every role with a password from: %s."), networks->str);
  if (g_strv_contains (clients, "auto") && postgresql_access_needs_subnet (files))
    site_notes_add (
      notes->notes, "%s",
      _ (
        "If this node is the first primary, pg_hba.conf admits the subnet of the virtual IP address, over TLS and with a password, but no superuser. For other clients, or if that subnet is public, list the networks with --set=clients=."));
  if (g_strv_contains (clients, "auto") && postgresql_access_has_unused_rules (files))
    site_notes_add (notes->warnings, "%s",
                    _ ("pg_hba.conf has network rules, but the server listens only on localhost. A database in use is "
                       "taken over only when you have removed them, or confirmed them with Clients=none."));
}

/* The site's values are left out, because commands and connection strings may have secrets. */
static void
describe_settings (const PostgresqlFiles *files, GVariant *input, SiteNotes *notes)
{
  const char *const *managed =
    CLUSTER_ARGV ("synchronous_standby_names", "synchronized_standby_slots", "primary_conninfo", "primary_slot_name");
  g_autoptr (GString) changes = g_string_new (NULL), list = g_string_new (NULL);
  g_autoptr (GVariant) settings = g_variant_lookup_value (input, "Settings", G_VARIANT_TYPE ("a{ss}"));
  const char *mode = "", *configured = postgresql_files_get (files, "max_wal_senders", "10");
  g_auto (GStrv) lines = NULL;
  guint n_copies = 1, senders;

  g_variant_lookup (input, "Replication", "&s", &mode);
  g_variant_lookup (input, "copies", "u", &n_copies);
  postgresql_settings_append_changes (changes, files, !g_str_equal (mode, "asynchronous"));
  lines = g_strsplit (changes->str, "\n", -1);
  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_autofree char *value = NULL, *name = postgresql_files_parse_setting (lines[i], &value);

      if (name != NULL && (settings == NULL || !g_variant_lookup (settings, name, "&s", NULL)))
        site_notes_append (list, "%s=%s", name, *value != '\0' ? value : "''");
    }
  for (guint i = 0; managed[i] != NULL; i++)
    if (*postgresql_files_get (files, managed[i], "") != '\0')
      site_notes_append (list, "%s", managed[i]);
  if (list->len > 0)
    site_notes_add (notes->notes, _ ("These settings change: %s."), list->str);
  if (settings != NULL)
    g_variant_lookup (settings, "max_wal_senders", "&s", &configured);
  senders = (guint) g_ascii_strtoull (configured + (*configured == '\''), NULL, 10);
  if (postgresql_settings_count_senders (senders, n_copies) != senders)
    site_notes_add (notes->notes,
                    _ ("max_wal_senders rises from %u to %u. A standby outside the cluster needs as much."), senders,
                    postgresql_settings_count_senders (senders, n_copies));
}

/* postmaster.opts has each argument of the last start in double quotes. */
static void
describe_options (const PostgresqlFiles *files, const char *directory, SiteNotes *notes)
{
  g_autofree char *path = g_build_filename (directory, "postmaster.opts", NULL);
  g_autofree char *text = site_file_read (path, files->user, NULL, NULL);
  g_autoptr (GRegex) regex =
    g_regex_new ("\"(?:--|-c(?:\" \")?)(?!config.file|(?<=--)listen_addresses=\\*)([\\w.-]+)=([^\"]*)|\"(-[^cD-])",
                 G_REGEX_RAW, 0, NULL);
  g_autoptr (GString) list = g_string_new (NULL);
  g_autoptr (GMatchInfo) match = NULL;

  for (g_regex_match (regex, text != NULL ? text : "", 0, &match); g_match_info_matches (match);
       g_match_info_next (match, NULL))
    {
      g_autofree char *name = g_match_info_expand_references (match, "\\1\\3", NULL),
                      *value = g_match_info_fetch (match, 2);

      if (g_strcmp0 (postgresql_files_get (files, name, NULL), value) != 0)
        site_notes_append (list, "%s", name);
    }
  if (list->len > 0)
    site_notes_add (
      notes->warnings,
      _ ("The server was started with options that the cluster does not pass: %s. Put them into postgresql.conf."),
      list->str);
}

void
postgresql_plan_describe (GVariant *input, SiteNotes *notes)
{
  ReplicaServer server = { .driver = &postgresql_driver };
  g_autoptr (PostgresqlFiles) files = NULL;
  g_autofree char *config = NULL, *unit = NULL;
  const char *instance = "main";
  guint version = 0;

  g_variant_lookup (input, "Instance", "&s", &instance);
  g_variant_lookup (input, "Version", "u", &version);
  version = postgresql_version_find (instance, version, NULL);
  if (version == 0)
    return;
  config = g_strdup_printf (POSTGRESQL_ETC "%u/%s/postgresql.conf", version, instance);
  files = postgresql_files_read (config, POSTGRESQL_ETC, postgresql_driver.user);
  postgresql_files_add_altered (files);
  server.directory = (char *) postgresql_files_get (files, "data_directory", "/");
  if (replica_file_exists (server.directory, REPLICA_MARKER_FILE))
    return;
  site_notes_add (notes->notes,
                  replica_stray_exists (&server, NULL)
                    ? _ ("PostgreSQL %u on port %s restarts when the group goes online, and no longer starts at boot.")
                    : _ ("PostgreSQL %u on port %s is started only by the cluster."),
                  version, postgresql_files_get (files, "port", "5432"));
  describe_settings (files, input, notes);
  describe_access (files, input, notes);
  describe_options (files, server.directory, notes);
  unit = g_strdup_printf ("postgresql@%u-%s.service", version, instance);
  site_confinement_describe (unit, files->user, notes);
}

char *
postgresql_plan_find_rivals (GVariant *input)
{
  g_autofree char *pattern = NULL;
  const char *instance = "main";

  g_variant_lookup (input, "Instance", "&s", &instance);
  pattern = postgresql_server_dup_rivals (instance);
  return site_units_describe_rivals (pattern);
}

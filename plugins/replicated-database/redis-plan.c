/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "redis-config.h"
#include "redis-driver.h"
#include "redis-plan.h"
#include "replica-file.h"
#include "replica-stray.h"
#include "site-confinement.h"

/* Secrets, roles and the way in which the process runs. The notes cover these in words. */
#define UNLISTED                                                                                                       \
  "^(bind|dir|user|master.*|replicaof|replica-announce-.*|rename-command|daemonize|supervised|pidfile|logfile)$"
/* The cluster's value is not Redis's default. */
#define UNUSUAL "^(appendonly|appendfsync|stop-writes-on-bgsave-error|repl-diskless-sync-delay|repl-backlog-ttl)$"

static void
describe_settings (GHashTable *site, ReplicaServer *server, gboolean is_anonymous, SiteNotes *notes)
{
  g_autofree char *overrides = redis_config_format_overrides (site, server, "", "", "", TRUE, is_anonymous);
  g_auto (GStrv) lines = g_strsplit (g_strchomp (overrides), "\n", -1);
  g_autoptr (GString) list = g_string_new (NULL);

  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_auto (GStrv) words = redis_config_split_line (lines[i]);
      const char *old = g_hash_table_lookup (site, words[0]);

      if (!g_regex_match_simple (UNLISTED, words[0], 0, 0)
          && (old != NULL ? g_ascii_strcasecmp (old, words[1]) != 0 : g_regex_match_simple (UNUSUAL, words[0], 0, 0)))
        site_notes_append (list, "%s=%s", words[0], words[1]);
    }
  if (g_hash_table_contains (site, "min-replicas-to-write"))
    site_notes_append (list, "min-replicas-to-write");
  if (list->len > 0)
    site_notes_add (notes->notes, _ ("These settings change: %s."), list->str);
  if (g_str_equal (redis_config_get (site, "replica-priority"), "0"))
    site_notes_add (
      notes->notes, "%s",
      _ (
        "With replica-priority 0, this node is promoted only as a last resort. To rule that out, set the group's PrimaryRules."));
}

static void
describe_access (GHashTable *site, GVariant *input, gboolean is_anonymous, SiteNotes *notes)
{
  gboolean has_login = redis_config_has_login (site);
  g_auto (GStrv) bound = redis_config_list_bound (site);
  const char *password = "";

  g_variant_lookup (input, "Password", "&s", &password);
  if (!g_strv_contains ((const char *const *) bound, "0.0.0.0"))
    site_notes_add (notes->notes, "%s",
                    _ ("The server can also be reached at the cluster addresses and the virtual ones."));
  site_notes_add (
    notes->notes,
    _ ("The user %s is created. The log goes to the journal, and CONFIG REWRITE, ACL SAVE and FAILOVER stop working."),
    REPLICA_USER);
  if (*password != '\0' && has_login)
    site_notes_add (
      notes->notes, "%s",
      _ (
        "The property Password enables the user “default” and replaces its passwords. To keep them, use --set=keep-logins=yes instead."));
  else if (*password == '\0' && !has_login && !is_anonymous)
    site_notes_add (
      notes->warnings, "%s",
      _ (
        "The configuration has no password for clients, so the server will not start. Copy the configuration of the existing server, or set the property Password."));
}

void
redis_plan_describe (GVariant *input, SiteNotes *notes)
{
  g_autoptr (RedisLayout) layout = redis_layout_new (input);
  ReplicaServer server = { .driver = &redis_driver, .directory = layout->directory, .port = layout->port };
  g_autoptr (GHashTable) site = NULL;
  g_autoptr (GError) error = NULL;
  gboolean is_anonymous = FALSE;

  if (replica_file_exists (layout->directory, REPLICA_MARKER_FILE) || !g_file_test (layout->config, G_FILE_TEST_EXISTS))
    return;
  site = redis_config_read (layout, &error);
  if (site == NULL || !redis_config_check_takeover (site, layout, &error))
    {
      site_notes_add (notes->warnings, "%s", error->message);
      return;
    }
  g_variant_lookup (input, "AllowAnonymous", "b", &is_anonymous);
  site_notes_add (
    notes->notes,
    replica_stray_exists (&server, NULL)
      ? _ (
          "%s restarts with %s when the group goes online, and no longer starts at boot. First save any changes from CONFIG SET or ACL SETUSER.")
      : _ ("%s is started only by the cluster, with %s."),
    layout->program, layout->config);
  describe_settings (site, &server, is_anonymous, notes);
  describe_access (site, input, is_anonymous, notes);
  site_confinement_describe (layout->unit, layout->name, notes);
}

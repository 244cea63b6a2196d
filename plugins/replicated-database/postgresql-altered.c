/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-shell.h"
#include "postgresql-altered.h"
#include "replica-file.h"

#define NAMES_MAX 200
#define COMMAND_MAX 600
/* In the state directory. */
#define SAVED_FILE "altered-settings"

/* Only a short word of one of PostgreSQL's own settings is shown. Commands and the settings of applications may hold
 * secrets. */
static gboolean
is_public (const char *name, const char *value)
{
  return strchr (name, '.') == NULL && !g_str_has_suffix (name, "_command")
         && g_regex_match_simple ("^[A-Za-z0-9_.-]{1,32}\\z", value, 0, 0);
}

static void
add_advice (ReplicaServer *server, GTree *altered, ClusterReview *review)
{
  const char *name = cluster_resource_get_name (server->resource);
  g_autofree char *word = cluster_shell_quote (name);
  g_autoptr (GString) settings = g_string_new (NULL);

  for (GTreeNode *node = g_tree_node_first (altered); node != NULL && settings->len < COMMAND_MAX;
       node = g_tree_node_next (node))
    {
      const char *key = g_tree_node_key (node), *value = g_tree_node_value (node);

      g_string_append_printf (settings, " Settings.%s=%s", key, is_public (key, value) ? value : "VALUE");
    }
  if (settings->len > 0)
    cluster_review_add_advice (
      review,
      _ (
        "%s has settings from ALTER SYSTEM, which changes only one node. To apply them to all nodes, run: cluster resource set %s%s"),
      POSTGRESQL_AUTO_FILE, word, settings->str);
}

gboolean
postgresql_altered_save (ReplicaServer *server, GError **error)
{
  g_autofree char *text = replica_file_read (server->directory, POSTGRESQL_AUTO_FILE, server->uid, NULL);

  /* After an interrupted attempt, the file may already be the primary's. */
  if (text == NULL || (!server->findings.is_usable && replica_file_exists (server->state_directory, SAVED_FILE)))
    return TRUE;
  return replica_file_write (server->state_directory, SAVED_FILE, text, server->uid, server->gid, error);
}

gboolean
postgresql_altered_restore (ReplicaServer *server, GError **error)
{
  g_autofree char *text = replica_file_read (server->state_directory, SAVED_FILE, server->uid, NULL);

  return text == NULL
         || (replica_file_write (server->directory, POSTGRESQL_AUTO_FILE, text, server->uid, server->gid, error)
             && replica_file_remove (server->state_directory, SAVED_FILE, server->uid, error));
}

GTree *
postgresql_altered_read (ReplicaServer *server, PostgresqlFiles *files)
{
  g_autofree char *text = replica_file_read (server->directory, POSTGRESQL_AUTO_FILE, server->uid, NULL);
  g_auto (GStrv) lines = g_strsplit (text != NULL ? text : "", "\n", -1);
  GTree *altered = g_tree_new_full ((GCompareDataFunc) (GCallback) strcmp, NULL, g_free, g_free);

  for (guint i = 0; lines[i] != NULL; i++)
    {
      char *value, *name = postgresql_files_parse_setting (lines[i], &value);

      if (name == NULL)
        continue;
      if (!g_regex_match_simple ("^(" POSTGRESQL_NODE_SETTINGS ")$", name, 0, 0))
        g_tree_insert (altered, g_strdup (name), g_strdup (value));
      g_hash_table_insert (files->settings, name, value);
    }
  return altered;
}

/* The values may be secrets, so the fact has only their digest. */
void
postgresql_altered_review (ReplicaServer *server, GTree *altered, ClusterReview *review)
{
  g_autofree char *key = cluster_resource_dup_string (server->resource, "ReplicationPassword");
  g_autoptr (GString) names = g_string_new (NULL), all = g_string_new (NULL);
  g_autofree char *path = g_build_filename (server->directory, POSTGRESQL_AUTO_FILE, NULL), *digest = NULL;

  if (key == NULL)
    return;
  cluster_review_watch_path (review, path);
  for (GTreeNode *node = g_tree_node_first (altered); node != NULL; node = g_tree_node_next (node))
    {
      g_string_append_printf (all, "%s=%s\n", (char *) g_tree_node_key (node), (char *) g_tree_node_value (node));
      if (names->len < NAMES_MAX)
        g_string_append_printf (names, "%s%s", names->len > 0 ? ", " : "", (char *) g_tree_node_key (node));
    }
  digest = g_compute_hmac_for_string (G_CHECKSUM_SHA256, (const guchar *) key, strlen (key), all->str, -1);
  g_string_append_printf (names, " (%.8s)", digest);
  cluster_review_add_fact (review, POSTGRESQL_AUTO_FILE, all->len > 0 ? names->str : "");
  add_advice (server, altered, review);
}

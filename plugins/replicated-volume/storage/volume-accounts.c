/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <grp.h>
#include <pwd.h>
#include <stdio.h>
#include <string.h>

#include "mount-table.h"
#include "volume-accounts.h"
#include "volume-tool.h"

#define USER "user "
#define GROUP "group "
/* An entry includes the members of a group. */
#define ENTRY_BYTES (1 << 20)
#define OWNERS_MAX 200
#define FIRST_PERSON 1000

static void
add_owner (GVariantBuilder *owners, const char *kind, const char *name, guint id, const struct passwd *user)
{
  g_autofree char *key = g_strconcat (kind, name, NULL);
  g_autofree char *home = g_utf8_make_valid (user != NULL ? user->pw_dir : "", -1);
  g_autofree char *shell = g_utf8_make_valid (user != NULL ? user->pw_shell : "", -1);

  if (g_utf8_validate (key, -1, NULL))
    g_variant_builder_add (owners, "(suuss)", key, id, user != NULL ? user->pw_gid : id, home, shell);
}

GVariant *
volume_accounts_describe (GHashTable *users, GHashTable *groups)
{
  g_autoptr (GVariantBuilder) owners = g_variant_builder_new (G_VARIANT_TYPE (VOLUME_OWNERS_TYPE));
  g_autofree char *buffer = g_malloc (ENTRY_BYTES);
  GHashTableIter iter;
  gpointer id;

  g_hash_table_iter_init (&iter, users);
  for (guint i = 0; i < OWNERS_MAX && g_hash_table_iter_next (&iter, &id, NULL); i++)
    {
      struct passwd entry, *user = NULL;

      if (getpwuid_r (GPOINTER_TO_UINT (id), &entry, buffer, ENTRY_BYTES, &user) != 0 || user == NULL)
        continue;
      add_owner (owners, USER, user->pw_name, user->pw_uid, user);
      g_hash_table_add (groups, GUINT_TO_POINTER (user->pw_gid));
    }
  g_hash_table_iter_init (&iter, groups);
  for (guint i = 0; i < 2 * OWNERS_MAX && g_hash_table_iter_next (&iter, &id, NULL); i++)
    {
      struct group entry, *group = NULL;

      if (getgrgid_r (GPOINTER_TO_UINT (id), &entry, buffer, ENTRY_BYTES, &group) == 0 && group != NULL)
        add_owner (owners, GROUP, group->gr_name, group->gr_gid, NULL);
    }
  return g_variant_builder_end (owners);
}

/* Adds the command, if any, that gives this node the account @owner. Groups come first, because users name them. */
static void
add_command (GString *commands, GVariant *owner, char *buffer)
{
  struct passwd user_entry, *user = NULL;
  struct group group_entry, *group = NULL;
  g_autofree char *word = NULL, *home_word = NULL, *shell_word = NULL, *command = NULL;
  const char *key, *name, *home, *shell;
  guint32 id, group_id;

  g_variant_get (owner, "(&suu&s&s)", &key, &id, &group_id, &home, &shell);
  name = strchr (key, ' ') != NULL ? strchr (key, ' ') + 1 : "";
  word = g_shell_quote (name);
  home_word = g_shell_quote (home);
  shell_word = g_shell_quote (shell);
  if (g_str_has_prefix (key, GROUP) && getgrnam_r (name, &group_entry, buffer, ENTRY_BYTES, &group) == 0
      && (group == NULL || group->gr_gid != id))
    {
      command = g_strdup_printf ("; %s --gid %u %s", group != NULL ? "groupmod" : "groupadd", id, word);
      g_string_prepend (commands, command);
    }
  if (!g_str_has_prefix (key, USER) || getpwnam_r (name, &user_entry, buffer, ENTRY_BYTES, &user) != 0)
    return;
  if (user == NULL)
    g_string_append_printf (commands, "; useradd --uid %u --gid %u --home-dir %s --shell %s %s", id, group_id,
                            home_word, shell_word, word);
  else if (user->pw_uid != id)
    g_string_append_printf (commands, "; usermod --uid %u %s", id, word);
}

gboolean
volume_accounts_compare (GVariant *owners, GError **error)
{
  g_autoptr (GString) commands = g_string_new (NULL);
  g_autofree char *buffer = g_malloc (ENTRY_BYTES);

  for (gsize i = 0; i < g_variant_n_children (owners); i++)
    {
      g_autoptr (GVariant) owner = g_variant_get_child_value (owners, i);

      add_command (commands, owner, buffer);
    }
  return commands->len == 0
         || volume_fail (
           error, CLUSTER_ERROR_CONFLICT,
           _ (
             "the owners of the data have other IDs on this node, or none, so they would lose access after a move. Run this here, then correct the owners of their local files, and set the passwords of new users:%s"),
           commands->str + 1);
}

gboolean
volume_accounts_check_logins (const char *path, GError **error)
{
  g_autofree char *buffer = g_malloc (ENTRY_BYTES);
  FILE *file = fopen ("/etc/passwd", "re");
  struct passwd entry, *user;
  gboolean is_safe = TRUE;

  while (is_safe && file != NULL && fgetpwent_r (file, &entry, buffer, ENTRY_BYTES, &user) == 0)
    {
      g_autofree char *keys = g_build_filename (user->pw_dir, ".ssh", "authorized_keys", NULL);

      if (user->pw_uid >= FIRST_PERSON && mount_path_is_within (keys, path) && g_file_test (keys, G_FILE_TEST_EXISTS))
        is_safe = volume_fail (
          error, CLUSTER_ERROR_CONFLICT,
          _ (
            "the standby would lack '%s', so %s could not log in there; name only the data directories below '%s', or move the keys with sshd's AuthorizedKeysFile"),
          keys, user->pw_name, path);
    }
  if (file != NULL)
    fclose (file);
  return is_safe;
}

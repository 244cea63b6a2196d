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

GVariant *
volume_accounts_describe (GHashTable *users, GHashTable *groups)
{
  g_autoptr(GVariantBuilder) owners = g_variant_builder_new (G_VARIANT_TYPE ("a{su}"));
  g_autofree char *buffer = g_malloc (ENTRY_BYTES);

  for (int is_group = 0; is_group < 2; is_group++)
    {
      guint n_ids;
      g_autofree gpointer *ids = g_hash_table_get_keys_as_array (is_group ? groups : users, &n_ids);

      for (guint i = 0; i < MIN (n_ids, OWNERS_MAX); i++)
        {
          guint id = GPOINTER_TO_UINT (ids[i]);
          struct passwd user_entry, *user = NULL;
          struct group group_entry, *group = NULL;
          g_autofree char *key = NULL;

          if (is_group && getgrgid_r (id, &group_entry, buffer, ENTRY_BYTES, &group) == 0 && group != NULL)
            key = g_strconcat (GROUP, group->gr_name, NULL);
          if (!is_group && getpwuid_r (id, &user_entry, buffer, ENTRY_BYTES, &user) == 0 && user != NULL)
            key = g_strconcat (USER, user->pw_name, NULL);
          if (key != NULL && g_utf8_validate (key, -1, NULL))
            g_variant_builder_add (owners, "{su}", key, id);
        }
    }
  return g_variant_builder_end (owners);
}

gboolean
volume_accounts_compare (GVariant *owners, GError **error)
{
  g_autoptr(GString) commands = g_string_new (NULL);
  g_autofree char *buffer = g_malloc (ENTRY_BYTES);

  for (gsize i = 0; i < g_variant_n_children (owners); i++)
    {
      struct passwd user_entry, *user = NULL;
      struct group group_entry, *group = NULL;
      g_autofree char *key = NULL;
      guint32 id;

      g_variant_get_child (owners, i, "{su}", &key, &id);
      if (g_str_has_prefix (key, USER) && getpwnam_r (key + strlen (USER), &user_entry, buffer, ENTRY_BYTES, &user) == 0
          && (user == NULL || user->pw_uid != id))
        g_string_append_printf (commands, "; %s --uid %u %s", user != NULL ? "usermod" : "useradd -N", id,
                                key + strlen (USER));
      if (g_str_has_prefix (key, GROUP)
          && getgrnam_r (key + strlen (GROUP), &group_entry, buffer, ENTRY_BYTES, &group) == 0
          && (group == NULL || group->gr_gid != id))
        g_string_append_printf (commands, "; %s --gid %u %s", group != NULL ? "groupmod" : "groupadd", id,
                                key + strlen (GROUP));
    }
  return commands->len == 0
         || volume_fail (
           error, CLUSTER_ERROR_CONFLICT,
           _("the owners of the data have other IDs on this node, or none, so they would lose access after a move. Run this here, and correct the owners of their local files:%s"),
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
          _("the standby would lack '%s', so %s could not log in there; name only the data directories below '%s', or move the keys with sshd's AuthorizedKeysFile"),
            keys, user->pw_name, path);
    }
  if (file != NULL)
    fclose (file);
  return is_safe;
}

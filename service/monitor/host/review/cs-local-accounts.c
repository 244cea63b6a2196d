/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <grp.h>
#include <pwd.h>
#include <shadow.h>
#include <stdio.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-run.h"
#include "cs-accounts.h"
#include "cs-checkpoint-files.h"
#include "cs-drift.h"
#include "cs-local-accounts.h"
#include "cs-unit-files.h"

/* Lists and creates the users and groups in /etc; see cs-accounts.h. Those of a directory service are never copied.
 * Everything here blocks. */

#define COMMAND_MS 30000
/* An entry includes the members of a group. */
#define ENTRY_SIZE (1 << 20)
#define FIRST_PERSON 1000

typedef struct
{
  const char *action;
  const char *name;
  guint id;
  const char *group;
  const char *comment;
  const char *home;
  const char *shell;
} Change;

G_DEFINE_AUTOPTR_CLEANUP_FUNC (FILE, fclose)

static GVariant *
new_text (const char *text)
{
  return g_variant_new_take_string (g_utf8_make_valid (text != NULL ? text : "", -1));
}

static GVariant *
list_users (char *buffer)
{
  GVariantBuilder users = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a(suusss)"));
  g_autoptr (FILE) file = fopen ("/etc/passwd", "re");
  struct passwd user, *found;

  while (file != NULL && fgetpwent_r (file, &user, buffer, ENTRY_SIZE, &found) == 0)
    if (g_utf8_validate (user.pw_name, -1, NULL))
      g_variant_builder_add (&users, "(suu@s@s@s)", user.pw_name, user.pw_uid, user.pw_gid, new_text (user.pw_gecos),
                             new_text (user.pw_dir), new_text (user.pw_shell));
  return g_variant_builder_end (&users);
}

static GVariant *
list_groups (char *buffer)
{
  GVariantBuilder groups = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a(suas)"));
  g_autoptr (FILE) file = fopen ("/etc/group", "re");
  struct group group, *found;

  while (file != NULL && fgetgrent_r (file, &group, buffer, ENTRY_SIZE, &found) == 0)
    {
      g_auto (GVariantBuilder) members = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);

      for (guint i = 0; group.gr_mem != NULL && group.gr_mem[i] != NULL; i++)
        g_variant_builder_add_value (&members, new_text (group.gr_mem[i]));
      if (g_utf8_validate (group.gr_name, -1, NULL))
        g_variant_builder_add (&groups, "(suas)", group.gr_name, group.gr_gid, &members);
    }
  return g_variant_builder_end (&groups);
}

/* Takes @name (nullable). */
static void
need (GTree *needed, const char *prefix, char *name)
{
  g_autofree char *owned = name;

  if (name != NULL && g_utf8_validate (name, -1, NULL))
    g_tree_replace (needed, g_strconcat (prefix, name, NULL), NULL);
}

/* The accounts that the facts name, the groups of units, and the owners of the files. */
static GVariant *
list_needed (GVariant *config, const CsConfigurationFiles *list, GVariant *facts)
{
  g_autoptr (GTree) needed = g_tree_new_full ((GCompareDataFunc) (GCallback) strcmp, NULL, g_free, NULL);
  g_autoptr (GHashTable) users = g_hash_table_new (NULL, NULL), groups = g_hash_table_new (NULL, NULL);
  GVariantBuilder names = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);
  g_autofree const char **paths = NULL;
  const char *name;
  GVariantIter iter;

  for (g_variant_iter_init (&iter, facts); g_variant_iter_next (&iter, "{&s&s}", &name, NULL);)
    if (g_str_has_prefix (name, CS_FACT_USER) || g_str_has_prefix (name, CS_FACT_GROUP)
        || g_str_has_prefix (name, CS_FACT_NEEDED_USER))
      need (needed, "", g_strdup (cs_drift_get_subject (name)));
  g_variant_lookup (config, "ConfigurationPaths", "^a&s", &paths);
  for (guint i = 0; paths != NULL && paths[i] != NULL; i++)
    if (g_str_has_prefix (paths[i], CS_UNIT_PREFIX))
      need (needed, CS_FACT_GROUP, cs_unit_files_dup_setting (paths[i] + strlen (CS_UNIT_PREFIX), "Group"));
  for (guint i = 0; i < list->files->len; i++)
    {
      const CsConfigurationFile *file = &g_array_index (list->files, CsConfigurationFile, i);

      if (file->is_compared && g_hash_table_add (users, GUINT_TO_POINTER (file->info.st_uid)))
        need (needed, CS_FACT_USER, cs_checkpoint_name_user (file->info.st_uid));
      if (file->is_compared && g_hash_table_add (groups, GUINT_TO_POINTER (file->info.st_gid)))
        need (needed, CS_FACT_GROUP, cs_checkpoint_name_group (file->info.st_gid));
    }
  for (GTreeNode *node = g_tree_node_first (needed); node != NULL; node = g_tree_node_next (node))
    g_variant_builder_add (&names, "s", g_tree_node_key (node));
  return g_variant_builder_end (&names);
}

static Change
get_change (GVariant *changes, gsize index)
{
  Change change;

  g_variant_get_child (changes, index, "(&s&su&s&s&s&s)", &change.action, &change.name, &change.id, &change.group,
                       &change.comment, &change.home, &change.shell);
  return change;
}

/* @input: (nullable) */
static gboolean
run (ClusterResource *resource, const char *const *argv, const char *input, GError **error)
{
  const ClusterRun command = {
    .argv = argv, .resource = resource, .has_own_tree = TRUE, .input = input, .accepts_any_status = TRUE
  };
  g_auto (ClusterRunResult) result = { 0 };

  if (!cluster_run (&command, COMMAND_MS, &result, error))
    return FALSE;
  if (result.status == 0)
    return TRUE;
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED,
                       *result.reason != '\0' ? result.reason : argv[0]);
  return FALSE;
}

/* Returns the ID of the user or group @name, or -1. */
static gint64
find_id (const char *name, gboolean is_user)
{
  g_autofree char *buffer = g_malloc (ENTRY_SIZE);
  struct passwd user, *found_user = NULL;
  struct group group, *found_group = NULL;

  if (is_user)
    getpwnam_r (name, &user, buffer, ENTRY_SIZE, &found_user);
  else
    getgrnam_r (name, &group, buffer, ENTRY_SIZE, &found_group);
  return found_user != NULL ? (gint64) user.pw_uid : found_group != NULL ? (gint64) group.gr_gid : -1;
}

static gboolean
create_group (ClusterResource *resource, const char *name, guint id, GError **error)
{
  g_autofree char *number = g_strdup_printf ("%u", id);
  const char *argv[] = { "groupadd", "--gid", number, "--", name, NULL };

  return find_id (name, FALSE) >= 0 || run (resource, argv, NULL, error);
}

/* userdel also removes a group with the user's name, which may be older than the user. */
static gboolean
remove_user (ClusterResource *resource, const char *name, GError **error)
{
  const char *argv[] = { "userdel", "--", name, NULL };
  gint64 gid = find_id (name, FALSE);

  return run (resource, argv, NULL, error) && (gid < 0 || create_group (resource, name, (guint) gid, error));
}

/* The hash is no argument, because every user can see those. The home directory is data, so it is not created. */
static gboolean
create_user (ClusterResource *resource, const Change *user, GVariant *passwords, GError **error)
{
  static const char *const set_password[] = { "chpasswd", "--encrypted", NULL };
  g_autofree char *id = g_strdup_printf ("%u", user->id), *days = NULL, *line = NULL;
  g_autoptr (GStrvBuilder) command = g_strv_builder_new ();
  g_auto (GStrv) argv = NULL;
  const char *hash = "";
  gint64 expiry = -1;

  if (find_id (user->name, TRUE) >= 0)
    return TRUE;
  if (passwords != NULL)
    g_variant_lookup (passwords, user->name, "(&sx)", &hash, &expiry);
  days = g_strdup_printf ("%" G_GINT64_FORMAT, expiry);
  g_strv_builder_add_many (command, "useradd", "--no-create-home", "--no-user-group", "--no-log-init", "--uid", id,
                           "--gid", user->group, "--comment", user->comment, "--home-dir", user->home, "--shell",
                           user->shell, NULL);
  if (expiry >= 0)
    g_strv_builder_add_many (command, "--expiredate", days, NULL);
  else if (user->id < FIRST_PERSON)
    g_strv_builder_add (command, "--system");
  g_strv_builder_add_many (command, "--", user->name, NULL);
  argv = g_strv_builder_end (command);
  line = g_strconcat (user->name, ":", hash, "\n", NULL);
  if (!run (resource, (const char *const *) argv, NULL, error))
    return FALSE;
  if (*hash == '\0' || run (resource, set_password, line, error))
    return TRUE;
  remove_user (resource, user->name, NULL);
  return FALSE;
}

static gboolean
is_member (const Change *change)
{
  g_autofree char *buffer = g_malloc (ENTRY_SIZE);
  struct group group, *found = NULL;

  getgrnam_r (change->group, &group, buffer, ENTRY_SIZE, &found);
  return found != NULL && g_strv_contains ((const char *const *) group.gr_mem, change->name);
}

/* Returns a floating CS_ACCOUNTS_TYPE for the resource with @config, whose files and @facts are known. */
GVariant *
cs_local_accounts_list (GVariant *config, const CsConfigurationFiles *list, GVariant *facts)
{
  g_autofree char *buffer = g_malloc (ENTRY_SIZE);
  GVariant *parts[] = { list_users (buffer), list_groups (buffer), list_needed (config, list, facts) };

  return g_variant_new_tuple (parts, G_N_ELEMENTS (parts));
}

/* Returns a floating CS_PASSWORDS_TYPE, which no client may see. */
GVariant *
cs_local_accounts_read_passwords (const char *const *users, GError **error)
{
  g_auto (GVariantBuilder) passwords = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE (CS_PASSWORDS_TYPE));
  g_autoptr (FILE) file = users[0] != NULL ? fopen ("/etc/shadow", "re") : NULL;
  g_autofree char *buffer = NULL;
  struct spwd entry, *found;

  if (users[0] != NULL && file == NULL && errno != ENOENT)
    {
      cs_checkpoint_fail (error, "/etc/shadow", g_strerror (errno));
      return NULL;
    }
  buffer = g_malloc (ENTRY_SIZE);
  while (file != NULL && fgetspent_r (file, &entry, buffer, ENTRY_SIZE, &found) == 0)
    if (g_strv_contains (users, entry.sp_namp))
      g_variant_builder_add (&passwords, "{s(@sx)}", entry.sp_namp, new_text (entry.sp_pwdp), (gint64) entry.sp_expire);
  return g_variant_builder_end (&passwords);
}

/* @changes is an array of CS_ACCOUNT_CHANGE_TYPE, and @passwords (nullable) a CS_PASSWORDS_TYPE. What exists is kept.
 */
gboolean
cs_local_accounts_create (ClusterResource *resource, GVariant *changes, GVariant *passwords, GError **error)
{
  gboolean is_done = TRUE;

  for (gsize i = 0; i < g_variant_n_children (changes) && is_done; i++)
    {
      Change change = get_change (changes, i);
      const char *join[] = { "gpasswd", "--add", change.name, "--", change.group, NULL };

      if (g_str_equal (change.action, CS_ACCOUNT_CREATE_GROUP))
        is_done = create_group (resource, change.name, change.id, error);
      else if (g_str_equal (change.action, CS_ACCOUNT_CREATE_USER))
        is_done = create_user (resource, &change, passwords, error);
      else if (!is_member (&change))
        is_done = run (resource, join, NULL, error);
    }
  return is_done;
}

/* Reverses the part of @changes that was made. */
gboolean
cs_local_accounts_remove (ClusterResource *resource, GVariant *changes, GError **error)
{
  gboolean is_done = TRUE;

  for (gsize i = g_variant_n_children (changes); i > 0 && is_done; i--)
    {
      Change change = get_change (changes, i - 1);
      const char *leave[] = { "gpasswd", "--delete", change.name, "--", change.group, NULL };
      const char *remove_group[] = { "groupdel", "--", change.name, NULL };

      if (g_str_equal (change.action, CS_ACCOUNT_CREATE_GROUP))
        is_done = find_id (change.name, FALSE) != change.id || run (resource, remove_group, NULL, error);
      else if (g_str_equal (change.action, CS_ACCOUNT_CREATE_USER))
        is_done = find_id (change.name, TRUE) != change.id || remove_user (resource, change.name, error);
      else if (is_member (&change))
        is_done = run (resource, leave, NULL, error);
    }
  return is_done;
}

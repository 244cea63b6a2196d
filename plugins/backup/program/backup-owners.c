/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fts.h>
#include <glib/gi18n-lib.h>
#include <grp.h>
#include <linux/limits.h>
#include <linux/posix_acl.h>
#include <linux/posix_acl_xattr.h>
#include <pwd.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/xattr.h>

#include "backup-machine.h"
#include "backup-owners.h"

/* Source: "Users, Groups, UIDs and GIDs on systemd Systems". Nothing allocates the IDs from FIRST_SPARE_ID, and systemd
 * itself changes the owner of a dynamic user's files. */
#define FIRST_REGULAR_ID 1000
#define FIRST_SPARE_ID 60578
#define FIRST_DYNAMIC_ID 61184
#define LAST_DYNAMIC_ID 65519
#define CAPABILITIES "security.capability"

typedef struct posix_acl_xattr_entry AclEntry;

typedef struct
{
  struct posix_acl_xattr_header header;
  AclEntry entries[XATTR_SIZE_MAX / sizeof (AclEntry)];
} Acl;

/* Returns the ID that replaces @id. */
typedef guint (*Visit) (GHashTable *table, const char *key, guint id);

static gboolean
is_user (const char *account)
{
  return *account == 'u';
}

static const char *
get_name (const char *account)
{
  return account + strcspn (account, ":") + (strchr (account, ':') != NULL);
}

/* Returns the first account that has @id, and is of the same kind as @like. */
static const char *
find_account (GVariant *accounts, const char *like, guint id)
{
  GVariantIter iter;
  const char *account;
  guint found;

  g_variant_get_data (accounts); /* its strings are borrowed */
  for (g_variant_iter_init (&iter, accounts); g_variant_iter_next (&iter, "{&su}", &account, &found);)
    if (found == id && is_user (account) == is_user (like))
      return account;
  return NULL;
}

static gboolean
is_taken (GVariant *const *nodes, const char *like, guint id)
{
  for (; nodes != NULL && *nodes != NULL; nodes++)
    if (find_account (*nodes, like, id) != NULL)
      return TRUE;
  return FALSE;
}

static const char *
make_key (BackupTask *task, const char *like, guint id)
{
  return backup_task_format (task, "%s:%u", is_user (like) ? "user" : "group", id);
}

static guint
get_id (GHashTable *ids, const char *key)
{
  return GPOINTER_TO_UINT (g_hash_table_lookup (ids, key));
}

static const char **
list_keys (BackupTask *task, GHashTable *table)
{
  guint count;
  const char **keys = backup_task_keep (task, g_hash_table_get_keys_as_array (table, &count));

  qsort (keys, count, sizeof *keys, cluster_compare_strings);
  return keys;
}

/* This process's own IDs, which are root's, are the same everywhere. */
static guint
visit_id (Visit visit, GHashTable *table, gboolean is_uid, guint id)
{
  char key[sizeof "group:4294967295"];

  g_snprintf (key, sizeof key, "%s:%u", is_uid ? "user" : "group", id);
  return id == 0 || id == (is_uid ? geteuid () : getegid ()) ? id : visit (table, key, id);
}

static guint
collect (GHashTable *ids, const char *key, guint id)
{
  if (!g_hash_table_contains (ids, key))
    g_hash_table_insert (ids, g_strdup (key), GUINT_TO_POINTER (id));
  return id;
}

static guint
replace (GHashTable *changes, const char *key, guint id)
{
  return g_hash_table_contains (changes, key) ? get_id (changes, key) : id;
}

static int
compare_entries (const void *a, const void *b)
{
  const AclEntry *one = a, *other = b;
  guint first = GUINT32_FROM_LE (one->e_id), second = GUINT32_FROM_LE (other->e_id);

  return one->e_tag != other->e_tag ? GUINT16_FROM_LE (one->e_tag) - GUINT16_FROM_LE (other->e_tag)
                                    : (first > second) - (first < second);
}

static gboolean
visit_acl (const char *path, const char *attribute, Visit visit, GHashTable *table)
{
  Acl acl;
  /* The kernel clears a buffer of the size that it is offered, and most files have no ACL. */
  gssize size = lgetxattr (path, attribute, NULL, 0) < 0 ? -1 : lgetxattr (path, attribute, &acl, XATTR_SIZE_MAX);
  gsize count = size > 0 ? (gsize) size / sizeof (AclEntry) : 0;
  gboolean is_changed = FALSE;

  if (size < 0)
    return errno == ENODATA || errno == ENOTSUP;
  for (AclEntry *entry = acl.entries; entry < acl.entries + count; entry++)
    {
      guint tag = GUINT16_FROM_LE (entry->e_tag), old = GUINT32_FROM_LE (entry->e_id);
      guint id = tag == ACL_USER || tag == ACL_GROUP ? visit_id (visit, table, tag == ACL_USER, old) : old;

      is_changed |= id != old;
      entry->e_id = GUINT32_TO_LE (id);
    }
  qsort (acl.entries, count, sizeof (AclEntry), compare_entries);
  return !is_changed || lsetxattr (path, attribute, &acl, size, 0) == 0;
}

/* A change of the owner clears the capabilities, and the bits for setuid and setgid. */
static gboolean
change_owner (const char *path, mode_t mode, guint user, guint group)
{
  char capabilities[64];
  gssize size = lgetxattr (path, CAPABILITIES, capabilities, sizeof capabilities);

  return lchown (path, user, group) == 0 && ((mode & (S_ISUID | S_ISGID)) == 0 || chmod (path, mode & ALLPERMS) == 0)
         && (size <= 0 || lsetxattr (path, CAPABILITIES, capabilities, size, 0) == 0);
}

static gboolean
visit_file (const FTSENT *entry, Visit visit, GHashTable *table)
{
  const struct stat *info = entry->fts_statp;
  const char *path = entry->fts_accpath;
  guint user, group;

  if (entry->fts_info == FTS_NS || entry->fts_info == FTS_ERR || entry->fts_info == FTS_DNR)
    return FALSE;
  user = visit_id (visit, table, TRUE, info->st_uid);
  group = visit_id (visit, table, FALSE, info->st_gid);
  return ((user == info->st_uid && group == info->st_gid) || change_owner (path, info->st_mode, user, group))
         && visit_acl (path, "system.posix_acl_access", visit, table)
         && (!S_ISDIR (info->st_mode) || visit_acl (path, "system.posix_acl_default", visit, table));
}

/* A file with several names is changed once. */
static gboolean
apply (const char *root, GHashTable *changes, GError **error)
{
  g_autoptr (GHashTable) linked = g_hash_table_new (NULL, NULL);
  FTS *tree = fts_open ((char *const *) CLUSTER_ARGV (root), FTS_PHYSICAL | FTS_NOCHDIR | FTS_XDEV, NULL);
  gboolean is_done = tree != NULL || backup_fail_on_path (error, root);

  for (FTSENT *entry; is_done && (entry = fts_read (tree)) != NULL;)
    {
      gboolean is_repeated =
        entry->fts_info == FTS_DP
        || ((entry->fts_info == FTS_F || entry->fts_info == FTS_SL || entry->fts_info == FTS_DEFAULT)
            && entry->fts_statp->st_nlink > 1
            && !g_hash_table_add (linked, GSIZE_TO_POINTER (entry->fts_statp->st_ino)));

      is_done = is_repeated || visit_file (entry, replace, changes) || backup_fail_on_path (error, entry->fts_path);
    }
  if (tree != NULL)
    fts_close (tree);
  return is_done;
}

/* Whether each of the first @count nodes has @id for @account, or for nobody */
static gboolean
suits (GVariant *const *nodes, guint count, const char *account, guint id)
{
  guint own;

  for (guint i = 0; i < count; i++)
    if (!(g_variant_lookup (nodes[i], account, "u", &own) && own == id) && find_account (nodes[i], account, id) != NULL)
      return FALSE;
  return TRUE;
}

/* It prefers an ID that a node has given the account, and then the old one. @chosen has those of other accounts. */
static guint
choose_id (BackupTask *task,
           GVariant *then,
           GVariant *const *nodes,
           guint count,
           const char *account,
           GHashTable *chosen)
{
  guint id = FIRST_REGULAR_ID - 1;

  for (guint i = 0; i < count; i++)
    if (g_variant_lookup (nodes[i], account, "u", &id) && suits (nodes, count, account, id))
      return id;
  if (g_variant_lookup (then, account, "u", &id) && !is_taken (nodes, account, id)
      && g_hash_table_add (chosen, (char *) make_key (task, account, id)))
    return id;
  id = id < FIRST_REGULAR_ID ? FIRST_REGULAR_ID - 1 : FIRST_REGULAR_ID;
  while (is_taken (nodes, account, id) || find_account (then, account, id) != NULL
         || !g_hash_table_add (chosen, (char *) make_key (task, account, id)))
    id = id >= FIRST_REGULAR_ID ? id + 1 : id > 100 ? id - 1 : FIRST_REGULAR_ID;
  return id;
}

/* Returns NULL if @node has @account with @id. */
static const char *
build_command (BackupTask *task, GVariant *node, const char *account, guint id, gboolean gets_group)
{
  const char *name = backup_task_quote (task, get_name (account)), *kind = is_user (account) ? "user" : "group",
             *group = "";
  guint found;

  if (g_variant_lookup (node, account, "u", &found))
    return found != id ? backup_task_format (task, "%smod --%cid %u %s", kind, *kind, id, name) : NULL;
  if (is_user (account))
    group =
      gets_group || g_variant_lookup (node, backup_task_format (task, "group:%s", get_name (account)), "u", &found)
        ? backup_task_format (task, "--gid %s ", name)
        : "--user-group ";
  return backup_task_format (task, "%sadd %s--%cid %u %s%s", kind, id < FIRST_REGULAR_ID ? "--system " : "", *kind, id,
                             group, name);
}

void
backup_owners_scan (BackupTask *task, const char *path, GHashTable *ids)
{
  FTS *tree = fts_open ((char *const *) CLUSTER_ARGV (path), FTS_PHYSICAL | FTS_NOCHDIR, NULL);

  for (FTSENT *entry; tree != NULL && !task->is_interrupted && (entry = fts_read (tree)) != NULL;)
    if (entry->fts_info != FTS_DP)
      visit_file (entry, collect, ids);
  if (tree != NULL)
    fts_close (tree);
}

GHashTable *
backup_owners_new_set (void)
{
  return g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
}

const char **
backup_owners_name (BackupTask *task, GHashTable *ids, GVariant *accounts)
{
  g_autoptr (GHashTable) names = g_hash_table_new (g_str_hash, g_str_equal);

  for (const char **key = list_keys (task, ids); *key != NULL; key++)
    {
      const char *account = find_account (accounts, *key, get_id (ids, *key));

      if (account != NULL)
        g_hash_table_add (names, (char *) account);
    }
  return list_keys (task, names);
}

GVariant *
backup_owners_look_up (BackupTask *task, GVariant *accounts, GHashTable *ids, const char *const *names)
{
  GVariantBuilder all = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{su}"));
  const struct passwd *user;
  const struct group *group;
  guint id;

  for (gsize i = 0; i < g_variant_n_children (accounts); i++)
    g_variant_builder_add_value (&all, backup_task_hold (task, g_variant_get_child_value (accounts, i)));
  for (const char **key = ids != NULL ? list_keys (task, ids) : NULL; key != NULL && *key != NULL; key++)
    {
      id = get_id (ids, *key);
      if (find_account (accounts, *key, id) != NULL || (id >= FIRST_DYNAMIC_ID && id <= LAST_DYNAMIC_ID))
        continue;
      if (is_user (*key) && (user = getpwuid (id)) != NULL)
        g_variant_builder_add (&all, "{su}", backup_task_format (task, "user:%s", user->pw_name), id);
      else if (!is_user (*key) && (group = getgrgid (id)) != NULL)
        g_variant_builder_add (&all, "{su}", backup_task_format (task, "group:%s", group->gr_name), id);
    }
  for (; *names != NULL; names++)
    if (g_variant_lookup (accounts, *names, "u", &id))
      continue;
    else if (is_user (*names) && (user = getpwnam (get_name (*names))) != NULL)
      g_variant_builder_add (&all, "{su}", *names, user->pw_uid);
    else if (!is_user (*names) && (group = getgrnam (get_name (*names))) != NULL)
      g_variant_builder_add (&all, "{su}", *names, group->gr_gid);
  return backup_task_hold (task, g_variant_builder_end (&all));
}

/* The ID of a missing account is not kept even if it is free, because the next new account would get it. */
gboolean
backup_owners_map (BackupTask *task,
                   const char *root,
                   GHashTable *ids,
                   GVariant *then,
                   GVariant *now,
                   GVariant *const *others,
                   GError **error)
{
  g_autoptr (GHashTable) changes = g_hash_table_new (g_str_hash, g_str_equal);
  guint spare = FIRST_SPARE_ID;

  for (const char **key = list_keys (task, ids); *key != NULL; key++)
    {
      guint old = get_id (ids, *key), id = old;
      const char *account = find_account (then, *key, old);

      if (account != NULL ? !g_variant_lookup (now, account, "u", &id)
                          : find_account (now, *key, old) != NULL || is_taken (others, *key, old))
        {
          do
            id = spare++;
          while (find_account (now, *key, id) != NULL || is_taken (others, *key, id)
                 || g_hash_table_contains (ids, make_key (task, *key, id)));
          backup_task_add (task, "warnings",
                           _ ("%s of the backup is no account here, so its files have the unused ID %u"),
                           account != NULL ? account : *key, id);
        }
      if (id != old)
        g_hash_table_insert (changes, (char *) *key, GUINT_TO_POINTER (id));
    }
  return backup_task_check_wanted (task, error) && (g_hash_table_size (changes) == 0 || apply (root, changes, error));
}

/* A manifest without "owners" names no account of a directory service, so the IDs of those stay. */
gboolean
backup_owners_adopt (BackupTask *task,
                     const char *root,
                     GHashTable *ids,
                     GVariant *manifest,
                     GVariant *const *others,
                     GError **error)
{
  GVariant *then = backup_task_get_map (task, manifest, "accounts", "a{su}");
  GVariant *now = backup_owners_look_up (task, backup_task_hold (task, backup_machine_list_accounts ()),
                                         g_variant_lookup (manifest, "owners", "as", NULL) ? ids : NULL,
                                         backup_owners_name (task, ids, then));

  return backup_owners_map (task, root, ids, then, now, others, error);
}

const char **
backup_owners_suggest (BackupTask *task,
                       GVariant *then,
                       GVariant *const *nodes,
                       const char *const *needed,
                       const char *const *shared)
{
  g_autoptr (GHashTable) all = g_hash_table_new (g_str_hash, g_str_equal),
                         chosen = g_hash_table_new (g_str_hash, g_str_equal);
  guint n_nodes = 0;
  const char **commands;

  while (nodes[n_nodes] != NULL)
    n_nodes++;
  commands = backup_task_keep (task, g_new0 (const char *, n_nodes));
  for (const char *const *account = needed; *account != NULL; account++)
    g_hash_table_add (all, (char *) *account);
  for (const char *const *account = shared; *account != NULL; account++)
    g_hash_table_add (all, (char *) *account);
  /* The groups sort first. */
  for (const char **account = list_keys (task, all); *account != NULL; account++)
    {
      const char *group = backup_task_format (task, "group:%s", get_name (*account));
      guint count = g_strv_contains (shared, *account) ? n_nodes : 1;
      guint id = choose_id (task, then, nodes, count, *account, chosen);

      for (guint i = 0; i < count; i++)
        {
          const char *command =
            build_command (task, nodes[i], *account, id,
                           i == 0 ? g_hash_table_contains (all, group) : g_strv_contains (shared, group));

          if (command != NULL)
            commands[i] = commands[i] != NULL ? backup_task_format (task, "%s; %s", commands[i], command) : command;
        }
    }
  return commands;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <grp.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-run.h"
#include "cs-drift.h"
#include "cs-stamp.h"
#include "cs-system-facts.h"
#include "cs-unit-files.h"

#define ASK_LIMIT_MS 30000
#define DPKG_STATUS "/var/lib/dpkg/status"
#define SAMBA_USERS "samba:"
#define ENTRY_SIZE 65536
#define ACCOUNTS_MAX 1000
/* The paths of one dpkg-query. Only 64 KiB of its answer are captured. */
#define QUERY_BYTES 20000

void
cs_system_facts_clear (CsSystemFacts *self)
{
  g_free (self->package_stamp);
  g_free (self->packages);
  g_free (self->samba_stamp);
  g_free (self->passdb);
  g_free (self->passdb_stamp);
  g_free (self->samba_users);
}

/* Takes @value. */
static void
add_fact (GTree *facts, const char *prefix, const char *name, char *value)
{
  g_autofree char *key = g_strconcat (prefix, name, NULL), *owned = value;

  g_tree_replace (facts, g_utf8_make_valid (key, -1), g_utf8_make_valid (owned, -1));
}

/* Returns the command's output, or NULL if it exits with more than @worst_code. */
static char *
ask (ClusterResource *resource, const char *const *argv, int worst_code)
{
  const ClusterRun run = {
    .argv = argv, .resource = resource, .has_own_tree = TRUE, .cancellable = cluster_resource_get_cancellable (resource)
  };
  g_auto (ClusterRunResult) result = { 0 };

  cluster_run (&run, ASK_LIMIT_MS, &result, NULL);
  return result.exit_code >= 0 && result.exit_code <= worst_code ? g_steal_pointer (&result.output) : NULL;
}

void
cs_system_facts_stamp_packages (GString *stamp)
{
  cs_stamp_add_file (stamp, DPKG_STATUS);
  cs_stamp_add_file (stamp, "/var/lib/rpm/rpmdb.sqlite");
  cs_stamp_add_file (stamp, "/var/lib/rpm/Packages");
}

/* Both tools take patterns. dpkg-query exits with 1 if one of them matches nothing. */
static char *
query_packages (ClusterResource *resource, const char **names)
{
  const char *dpkg[] = { "dpkg-query", "-W", "-f", "${db:Status-Status} ${Package} ${Version}\n", "--", NULL };
  const char *rpm[] = { "rpm", "-qa", "--qf", "installed %{NAME} %{VERSION}-%{RELEASE}\n", "--", NULL };
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  gboolean is_dpkg = g_file_test (DPKG_STATUS, G_FILE_TEST_EXISTS);
  g_auto (GStrv) argv = NULL;

  g_strv_builder_addv (builder, is_dpkg ? dpkg : rpm);
  g_strv_builder_addv (builder, names);
  argv = g_strv_builder_end (builder);
  return ask (resource, (const char *const *) argv, is_dpkg ? 1 : 0);
}

static char **
list_packages (GVariant *config)
{
  g_autoptr (GVariant) module = g_variant_lookup_value (config, "ModuleFiles", G_VARIANT_TYPE_VARDICT);
  g_autoptr (GStrvBuilder) names = g_strv_builder_new ();
  g_autofree const char **declared = NULL, **listed = NULL;

  g_variant_lookup (config, "Packages", "^a&s", &declared);
  for (guint i = 0; declared != NULL && declared[i] != NULL; i++)
    if (!g_str_has_prefix (declared[i], CS_UNIT_PREFIX))
      g_strv_builder_add (names, declared[i]);
  if (module != NULL && g_variant_lookup (module, "packages", "^a&s", &listed))
    g_strv_builder_addv (names, listed);
  return g_strv_builder_end (names);
}

void
cs_system_facts_add_packages (CsSystemFacts *self, ClusterResource *resource, GVariant *config, GTree *facts)
{
  g_autoptr (GString) stamp = g_string_new (NULL);
  g_auto (GStrv) names = list_packages (config), lines = NULL;

  if (names[0] == NULL)
    return;
  for (guint i = 0; names[i] != NULL; i++)
    g_string_append_printf (stamp, "%s\n", names[i]);
  cs_system_facts_stamp_packages (stamp);
  if (cs_stamp_renew (&self->package_stamp, stamp) || self->packages == NULL)
    {
      g_free (self->packages);
      self->packages = query_packages (resource, (const char **) names);
    }
  if (self->packages == NULL)
    add_fact (facts, CS_FACT_PACKAGE, "", g_strdup (CS_FACT_UNKNOWN));
  lines = g_strsplit (self->packages != NULL ? self->packages : "", "\n", -1);
  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_auto (GStrv) fields = g_strsplit (lines[i], " ", 3);

      if (g_strv_length (fields) == 3 && !g_str_equal (fields[0], "not-installed")
          && !g_str_equal (fields[0], "config-files"))
        add_fact (facts, CS_FACT_PACKAGE, fields[1], g_strdup (fields[2]));
    }
}

/* With a merged /usr, dpkg may know a file by its old path. */
static const char *
skip_usr (const char *path)
{
  return g_str_has_prefix (path, "/usr/") ? path + strlen ("/usr") : path;
}

/* Adds those of @paths that belong to a package to @packaged, and empties @paths. */
static gboolean
find_packaged (ClusterResource *resource, GPtrArray *paths, GStrvBuilder *packaged)
{
  g_autoptr (GStrvBuilder) command = g_strv_builder_new ();
  g_autofree char *owners = NULL;
  g_auto (GStrv) argv = NULL;

  if (paths->len == 0 || !g_file_test (DPKG_STATUS, G_FILE_TEST_EXISTS))
    return TRUE;
  g_strv_builder_add_many (command, "dpkg-query", "--search", "--", NULL);
  for (guint i = 0; i < paths->len; i++)
    g_strv_builder_add_many (command, paths->pdata[i], skip_usr (paths->pdata[i]), NULL);
  argv = g_strv_builder_end (command);
  owners = ask (resource, (const char *const *) argv, 1);
  for (guint i = 0; owners != NULL && i < paths->len; i++)
    {
      g_autofree char *line = g_strconcat (": ", paths->pdata[i], "\n", NULL);
      g_autofree char *old_line = g_strconcat (": ", skip_usr (paths->pdata[i]), "\n", NULL);

      if (strstr (owners, line) != NULL || strstr (owners, old_line) != NULL)
        g_strv_builder_add (packaged, paths->pdata[i]);
    }
  g_ptr_array_set_size (paths, 0);
  return owners != NULL;
}

/* Returns the files in @facts that a Debian package has installed outside /etc, or NULL if dpkg does not answer. */
char **
cs_system_facts_list_packaged (ClusterResource *resource, GVariant *facts)
{
  g_autoptr (GStrvBuilder) packaged = g_strv_builder_new ();
  g_autoptr (GPtrArray) paths = g_ptr_array_new ();
  const char *name, *value;
  GVariantIter iter;
  gsize size = 0;

  for (g_variant_iter_init (&iter, facts); g_variant_iter_next (&iter, "{&s&s}", &name, &value);)
    if (g_str_has_prefix (name, CS_FACT_FILE "/") && !g_str_has_prefix (name, CS_FACT_FILE "/etc/")
        && !g_str_has_prefix (value, "d:"))
      {
        size = (paths->len > 0 ? size : 0) + strlen (name);
        g_ptr_array_add (paths, (gpointer) cs_drift_get_subject (name));
        if (size > QUERY_BYTES && !find_packaged (resource, paths, packaged))
          return NULL;
      }
  return find_packaged (resource, paths, packaged) ? g_strv_builder_end (packaged) : NULL;
}

static int
compare_ids (const void *a, const void *b)
{
  return (*(const gid_t *) a > *(const gid_t *) b) - (*(const gid_t *) a < *(const gid_t *) b);
}

/* A file server grants access by the supplementary groups too. */
static char *
describe_user (const struct passwd *user, gboolean with_groups)
{
  GString *text = g_string_new (NULL);
  gid_t groups[256];
  int count = G_N_ELEMENTS (groups);

  g_string_printf (text, "UID %u and GID %u", user->pw_uid, user->pw_gid);
  if (!with_groups || getgrouplist (user->pw_name, user->pw_gid, groups, &count) < 0)
    count = 0;
  qsort (groups, count, sizeof groups[0], compare_ids);
  for (int i = 0; i < count; i++)
    if (groups[i] != user->pw_gid)
      g_string_append_printf (text, "+%u", groups[i]);
  return g_string_free (text, FALSE);
}

/* A directory service that does not answer is no proof that the name is missing. */
static void
add_user (GTree *facts, const char *name)
{
  g_autofree char *buffer = g_malloc (ENTRY_SIZE), *needed = g_strconcat (CS_FACT_NEEDED_USER, name, NULL);
  struct passwd entry, *found = NULL;
  int code = getpwnam_r (name, &entry, buffer, ENTRY_SIZE, &found);

  g_tree_remove (facts, needed);
  if (found != NULL || (code != 0 && code != ENOENT))
    add_fact (facts, CS_FACT_USER, name, found != NULL ? describe_user (found, FALSE) : g_strdup (CS_FACT_UNKNOWN));
}

static void
add_group (GTree *facts, const char *name)
{
  g_autofree char *buffer = g_malloc (ENTRY_SIZE);
  struct group entry, *found = NULL;
  int code = getgrnam_r (name, &entry, buffer, ENTRY_SIZE, &found);

  if (found != NULL || (code != 0 && code != ENOENT))
    add_fact (facts, CS_FACT_GROUP, name,
              found != NULL ? g_strdup_printf ("GID %u", found->gr_gid) : g_strdup (CS_FACT_UNKNOWN));
}

static void
add_unit_owner (GTree *facts, const char *unit)
{
  g_autofree char *user = cs_unit_files_dup_setting (unit, "User"), *group = cs_unit_files_dup_setting (unit, "Group");
  g_autofree char *dynamic = cs_unit_files_dup_setting (unit, "DynamicUser");

  /* A dynamic user exists only where the unit runs. */
  if (dynamic != NULL && strchr ("1yYtT", *dynamic) != NULL)
    return;
  if (user != NULL)
    add_user (facts, user);
  if (group != NULL)
    add_group (facts, group);
}

/* Samba's user database is on the shared disk. pdbedit would create one where it is absent. */
static void
read_samba_users (CsSystemFacts *self, ClusterResource *resource)
{
  static const char *const locate[] = { "testparm", "-s", "--parameter-name=private dir", NULL };
  static const char *const list[] = { "pdbedit", "-L", NULL };
  g_autoptr (GString) settings = g_string_new (NULL), database = g_string_new (NULL);

  cs_stamp_add_file (settings, "/etc/samba");
  cs_stamp_add_file (settings, "/etc/samba/smb.conf");
  if (cs_stamp_renew (&self->samba_stamp, settings) || self->passdb == NULL)
    {
      g_autofree char *directory = ask (resource, locate, 1);

      g_free (self->passdb);
      self->passdb = directory != NULL ? g_strconcat (g_strstrip (directory), "/passdb.tdb", NULL) : NULL;
    }
  if (self->passdb != NULL)
    cs_stamp_add_file (database, self->passdb);
  if (cs_stamp_renew (&self->passdb_stamp, database) || self->samba_users == NULL)
    {
      g_free (self->samba_users);
      self->samba_users = database->len > 0 ? ask (resource, list, 0) : NULL;
    }
}

/* Adds to the set @users those that the resource's units run as. Returns whether it has a unit. */
static gboolean
list_unit_users (GVariant *config, GHashTable *users)
{
  g_autoptr (GVariant) module = g_variant_lookup_value (config, "ModuleFiles", G_VARIANT_TYPE_VARDICT);
  g_autofree const char **paths = NULL, **inspected = NULL;
  gboolean has_unit = module != NULL && g_variant_lookup (module, "users", "^a&s", &inspected);

  for (guint i = 0; has_unit && inspected[i] != NULL; i++)
    g_hash_table_add (users, g_strdup (inspected[i]));
  g_variant_lookup (config, "ConfigurationPaths", "^a&s", &paths);
  for (guint i = 0; paths != NULL && paths[i] != NULL; i++)
    if (g_str_has_prefix (paths[i], CS_UNIT_PREFIX))
      {
        char *user = cs_unit_files_dup_setting (paths[i] + strlen (CS_UNIT_PREFIX), "User");

        if (user != NULL)
          g_hash_table_add (users, user);
        has_unit = TRUE;
      }
  return has_unit;
}

/* Only the owner knows the users of Samba's database or of a unit's processes, so every node lists all its local
 * accounts. @samba_users is NULL unless they are compared. */
static void
add_local_users (const char *samba_users, GHashTable *needed, GTree *facts)
{
  g_autofree char *buffer = g_malloc (ENTRY_SIZE);
  FILE *file = fopen ("/etc/passwd", "re");
  struct passwd entry, *found;
  guint count = 0;

  while (file != NULL && count < ACCOUNTS_MAX && fgetpwent_r (file, &entry, buffer, ENTRY_SIZE, &found) == 0)
    {
      g_autofree char *line = g_strconcat ("\n", entry.pw_name, ":", NULL);
      gboolean is_compared = samba_users != NULL && strstr (samba_users, line) != NULL;

      add_fact (facts, is_compared ? CS_FACT_USER : CS_FACT_ACCOUNT, entry.pw_name,
                describe_user (&entry, samba_users != NULL));
      if (!is_compared && entry.pw_uid != 0 && g_hash_table_contains (needed, entry.pw_name))
        add_fact (facts, CS_FACT_NEEDED_USER, entry.pw_name, g_strdup ("yes"));
      count++;
    }
  if (file == NULL || count == ACCOUNTS_MAX)
    add_fact (facts, CS_FACT_NEEDED_USER, "", g_strdup (CS_FACT_UNKNOWN));
  if ((file == NULL || count == ACCOUNTS_MAX) && samba_users != NULL)
    add_fact (facts, CS_FACT_USER, "", g_strdup (CS_FACT_UNKNOWN));
  if (file != NULL)
    (void) fclose (file);
}

/* Whether Samba's users are compared although Users does not say so. They own files on the storage that moves. */
gboolean
cs_system_facts_implies_samba (GVariant *config)
{
  g_autofree const char **mounts = NULL, **packages = NULL, **users = NULL;
  const char *unit = "";

  g_variant_lookup (config, "InspectedUnit", "&s", &unit);
  if (!g_variant_lookup (config, "MountPoints", "^a&s", &mounts) || mounts[0] == NULL
      || (g_variant_lookup (config, "Users", "^a&s", &users) && g_strv_contains (users, SAMBA_USERS)))
    return FALSE;
  if (*unit != '\0')
    return g_regex_match_simple ("^smbd?(\\.service)?$", unit, 0, 0);
  return g_variant_lookup (config, "Packages", "^a&s", &packages) && g_strv_contains (packages, "samba");
}

void
cs_system_facts_add_users (CsSystemFacts *self, ClusterResource *resource, GVariant *config, GTree *facts)
{
  g_autoptr (GHashTable) needed = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  gboolean has_unit = list_unit_users (config, needed);
  g_autofree const char **names = NULL;
  g_autofree char *samba_users = NULL;

  g_variant_lookup (config, "Users", "^a&s", &names);
  if ((names != NULL && g_strv_contains (names, SAMBA_USERS)) || cs_system_facts_implies_samba (config))
    {
      read_samba_users (self, resource);
      samba_users = g_strconcat ("\n", self->samba_users, NULL);
    }
  /* First, so that a user who is also named gets the same kind of value on every node. */
  if (has_unit || samba_users != NULL)
    add_local_users (samba_users, needed, facts);
  for (guint i = 0; names != NULL && names[i] != NULL; i++)
    if (g_str_has_prefix (names[i], CS_UNIT_PREFIX))
      add_unit_owner (facts, names[i] + strlen (CS_UNIT_PREFIX));
    else if (*names[i] == '@')
      add_group (facts, names[i] + 1);
    else if (!g_str_equal (names[i], SAMBA_USERS))
      add_user (facts, names[i]);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <pwd.h>
#include <string.h>

#include "service-cron-choice.h"
#include "service-cron-disk.h"
#include "service-cron-operands.h"

/* Debian reserves the lower IDs for users that many packages share, such as www-data. */
#define FIRST_OWN_UID 100
#define ALPHANUMERIC G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS
#define PATH_CHARACTERS ALPHANUMERIC "._-"
#define MACHINE_TREES "^/(boot|etc|home|opt|root|srv|tmp|usr(/local)?|var(/(cache|lib|log|mail|spool|tmp))?)?$"

struct ServiceCronChoice
{
  const char *root;
  GHashTable *names; /* these are sets of strings */
  GHashTable *packages;
  GHashTable *programs; /* without their directories */
  GHashTable *users;    /* that run nothing else */
  GHashTable *paths;
};

static GHashTable *
new_set (void)
{
  return g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
}

static char **
dup_list (GVariant *clues, const char *key)
{
  char **list = NULL;

  return g_variant_lookup (clues, key, "^as", &list) ? list : g_new0 (char *, 1);
}

/* Whether @text has @word between characters that are not in @inner. */
static gboolean
has_word (const char *text, const char *word, const char *inner_before, const char *inner_after)
{
  for (const char *at = *word != '\0' ? strstr (text, word) : NULL; at != NULL; at = strstr (at + 1, word))
    if ((at == text || strchr (inner_before, at[-1]) == NULL)
        && (at[strlen (word)] == '\0' || strchr (inner_after, at[strlen (word)]) == NULL))
      return TRUE;
  return FALSE;
}

static gboolean
has_name (ServiceCronChoice *self, const char *path)
{
  const char *base = strrchr (path, '/') != NULL ? strrchr (path, '/') + 1 : path, *name;
  GHashTableIter iter;

  for (g_hash_table_iter_init (&iter, self->names); g_hash_table_iter_next (&iter, (gpointer *) &name, NULL);)
    if (has_word (base, name, ALPHANUMERIC, ALPHANUMERIC))
      return TRUE;
  return FALSE;
}

static gboolean
has_path (ServiceCronChoice *self, const char *text)
{
  GHashTableIter iter;
  const char *path;

  for (g_hash_table_iter_init (&iter, self->paths); g_hash_table_iter_next (&iter, (gpointer *) &path, NULL);)
    if (has_word (text, path, PATH_CHARACTERS, g_str_has_suffix (path, ".") ? "" : PATH_CHARACTERS))
      return TRUE;
  return FALSE;
}

/* Returns the words of the shell text @text that may be programs. After a program such as nice, any word may be one. */
static GPtrArray *
list_commands (const char *text)
{
  g_autoptr (GRegex) runner = g_regex_new (
    "^(.*/)?(!|\\{|if|then|else|do|while|exec|command|env|nice|ionice|nohup|time|timeout|flock|chronic|cronic|"
    "sudo|su|runuser|(ba|da)?sh|systemd-cat|(php|python|perl|ruby|node)[0-9.]*)$",
    G_REGEX_RAW, 0, NULL);
  g_autoptr (GRegex) quoted = g_regex_new ("=('[^'\\n]*'|\"[^\"`(\\n]*\")", G_REGEX_RAW, 0, NULL);
  g_autofree char *unquoted = g_regex_replace_literal (quoted, text, -1, 0, "=", 0, NULL);
  g_auto (GStrv) commands = g_strsplit_set (unquoted, ";|&()`\n", -1);
  GPtrArray *programs = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; commands[i] != NULL; i++)
    {
      g_auto (GStrv) words = NULL;
      gboolean is_open = FALSE;

      commands[i][strcspn (commands[i], "<>#%")] = '\0';
      words = g_strsplit_set (commands[i], " \t\"'", -1);
      for (guint j = 0; words[j] != NULL; j++)
        {
          if (*words[j] == '\0' || strchr (words[j], '=') != NULL)
            continue;
          g_ptr_array_add (programs, g_strdup (words[j]));
          is_open |= g_regex_match (runner, words[j], 0, NULL);
          if (!is_open)
            break;
        }
    }
  return programs;
}

/* Returns: (nullable): the path of the file that @word runs */
static char *
find_program (const char *root, const char *word)
{
  static const char *const directories[] = { "/usr/local/sbin/", "/usr/local/bin/", "/usr/sbin/", "/usr/bin/" };

  for (guint i = 0; i < (*word == '/' ? 1 : G_N_ELEMENTS (directories)); i++)
    {
      g_autofree char *path = g_strconcat (*word == '/' ? "" : directories[i], word, NULL);
      g_autofree char *real = g_strconcat (root, path, NULL);

      if (g_file_test (real, G_FILE_TEST_IS_REGULAR)
          && (g_file_test (real, G_FILE_TEST_IS_EXECUTABLE) || g_str_has_suffix (path, ".sh")))
        return g_steal_pointer (&path);
    }
  return NULL;
}

static char *
strip_comments (const char *script)
{
  g_autoptr (GRegex) comment = g_regex_new ("^[ \\t]*#.*", G_REGEX_MULTILINE | G_REGEX_RAW, 0, NULL);

  return g_regex_replace_literal (comment, script, -1, 0, "", 0, NULL);
}

static char *
dup_shell_text (const ServiceCronLine *job)
{
  return job->file->kind == SERVICE_CRON_SCRIPT ? strip_comments (job->detail) : g_strdup (job->command);
}

/* Returns: (nullable): the text of the script that @word runs, if the site has written it */
static char *
read_own_script (const char *root, const char *word)
{
  g_autofree char *path = find_program (root, word), *real = path != NULL ? g_strconcat (root, path, NULL) : NULL;
  g_autofree char *text = NULL;

  if (path != NULL && !g_regex_match_simple ("^/(usr/(?!local/)|s?bin/|lib)", path, G_REGEX_RAW, 0))
    text = service_cron_disk_read (real, SERVICE_CRON_SCRIPT_MAX);
  return text != NULL ? strip_comments (text) : NULL;
}

/* @scripts (nullable) gets the texts of the site's scripts that @text runs. */
static gboolean
names_application (ServiceCronChoice *self, const char *text, GPtrArray *scripts)
{
  g_autoptr (GPtrArray) words = list_commands (text);
  g_auto (ServiceCronOperands) operands = { 0 };

  if (has_path (self, text))
    return TRUE;
  service_cron_operands_init (&operands, text);
  for (guint i = 0; i < operands.named->len; i++)
    if (has_path (self, operands.named->pdata[i]))
      return TRUE;
  for (guint i = 0; i < words->len; i++)
    {
      g_autofree char *base = g_path_get_basename (words->pdata[i]);
      char *script;

      if (g_hash_table_contains (self->programs, base))
        return TRUE;
      script = scripts != NULL ? read_own_script (self->root, words->pdata[i]) : NULL;
      if (script == NULL)
        continue;
      g_ptr_array_add (scripts, script);
      if (has_name (self, base))
        return TRUE;
    }
  return FALSE;
}

/* A directory in /etc, such as /etc/postgresql, is the application's even if the unit uses only a part of it. */
static gboolean
is_machine_tree (ServiceCronChoice *self, const char *tree)
{
  GHashTableIter iter;
  const char *path;

  if (has_path (self, tree))
    return FALSE;
  if (g_regex_match_simple (MACHINE_TREES, tree, G_REGEX_RAW, 0))
    return TRUE;
  for (g_hash_table_iter_init (&iter, self->paths); g_hash_table_iter_next (&iter, (gpointer *) &path, NULL);)
    if (g_str_has_prefix (path, tree) && path[strlen (tree)] == '/')
      return !g_str_has_prefix (tree, "/etc/") && !has_name (self, tree);
  return FALSE;
}

/* With @with_scripts, the site's scripts that @text runs count too. */
static gboolean
covers_machine (ServiceCronChoice *self, const char *text, gboolean with_scripts)
{
  g_autoptr (GPtrArray) words = list_commands (text);
  g_auto (ServiceCronOperands) operands = { 0 };

  service_cron_operands_init (&operands, text);
  for (guint i = 0; i < operands.read->len; i++)
    if (is_machine_tree (self, operands.read->pdata[i]))
      return TRUE;
  for (guint i = 0; with_scripts && i < words->len; i++)
    {
      g_autofree char *script = read_own_script (self->root, words->pdata[i]);

      if (script != NULL && covers_machine (self, script, FALSE))
        return TRUE;
    }
  return FALSE;
}

/* An application has one tree in these places. A package keeps its code in /usr/share, under the name of its data. */
static void
add_path (ServiceCronChoice *self, const char *pattern)
{
  g_autofree char *path = g_strndup (pattern, strcspn (pattern, "*?["));
  g_autoptr (GRegex) tree =
    g_regex_new ("^(?:/opt|/srv(?:/www)?|/var/www|/home/[^/]+|(/var/lib|/usr/share))/([^/]+)", G_REGEX_RAW, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;
  g_autofree char *place = NULL, *name = NULL;

  if (g_str_has_suffix (path, "/"))
    path[strlen (path) - 1] = '\0';
  if (*path != '/' || strchr (path + 1, '/') == NULL
      || g_regex_match_simple ("^/(var/lib/php|var/log|var/tmp|tmp|run|dev|proc|sys)(/|$)", path, G_REGEX_RAW, 0))
    return;
  g_hash_table_add (self->paths, g_strdup (path));
  if (!g_regex_match (tree, path, 0, &match))
    return;
  place = g_match_info_fetch (match, 1);
  name = g_match_info_fetch (match, 2);
  g_hash_table_add (self->paths, g_match_info_fetch (match, 0));
  if (*place != '\0')
    g_hash_table_add (self->paths, g_strconcat ("/usr/share/", name, NULL));
}

/* A package that only has the interpreter of the unit is not the application's. */
static gboolean
is_own_package (ServiceCronChoice *self, ServiceCronFiles *files, const char *package, char **units)
{
  g_auto (GStrv) paths = service_cron_packages_list_files (files->packages, package);

  for (guint i = 0; units[i] != NULL; i++)
    {
      g_autofree char *stem = g_strndup (units[i], strcspn (units[i], "@"));
      g_autofree char *file =
        g_strconcat ("/systemd/system/", stem, strchr (units[i], '@') != NULL ? "@.service" : "", NULL);

      for (guint j = 0; paths[j] != NULL; j++)
        if (g_str_has_suffix (paths[j], file))
          return TRUE;
    }
  return has_name (self, package);
}

static void
add_package (ServiceCronChoice *self, ServiceCronFiles *files, const char *package)
{
  g_autoptr (GPtrArray) siblings = service_cron_packages_list_siblings (files->packages, package);
  g_autoptr (GRegex) program =
    g_regex_new ("/s?bin/(?!php|phar|python|perl|ruby|node|java|busybox|sendmail|systemd)[^/]+$", G_REGEX_RAW, 0, NULL);

  for (guint i = 0; i < siblings->len; i++)
    {
      g_auto (GStrv) paths = service_cron_packages_list_files (files->packages, siblings->pdata[i]);

      g_hash_table_add (self->packages, g_strdup (siblings->pdata[i]));
      for (guint j = 0; paths[j] != NULL; j++)
        if (g_regex_match (program, paths[j], 0, NULL))
          g_hash_table_add (self->programs, g_path_get_basename (paths[j]));
    }
}

/* Whether a service of the site, other than @units, runs as @user. */
static gboolean
runs_other_service (ServiceCronChoice *self, const char *user, char **units)
{
  g_autofree char *directory = g_strconcat (self->root, "/etc/systemd/system", NULL),
                  *setting = g_strconcat ("\nUser=", user, "\n", NULL);
  g_autoptr (GDir) entries = g_dir_open (directory, 0, NULL);
  const char *name;

  while (entries != NULL && (name = g_dir_read_name (entries)) != NULL)
    {
      g_autofree char *path = g_build_filename (directory, name, NULL);
      g_autofree char *text =
        g_file_test (path, G_FILE_TEST_IS_SYMLINK) ? NULL : service_cron_disk_read (path, SERVICE_CRON_SCRIPT_MAX);

      if (text != NULL && strstr (text, setting) != NULL && strstr (text, "\nType=oneshot") == NULL
          && strchr (name, '@') == NULL && !g_strv_contains ((const char *const *) units, name))
        return TRUE;
    }
  return FALSE;
}

static void
add_user (ServiceCronChoice *self, const char *user, char **units)
{
  struct passwd entry, *found = NULL;
  char buffer[4096];

  getpwnam_r (user, &entry, buffer, sizeof buffer, &found);
  if (found != NULL
      && (has_name (self, user) || (found->pw_uid >= FIRST_OWN_UID && !runs_other_service (self, user, units))))
    g_hash_table_add (self->users, g_strdup (user));
}

/* @clues has the lists `units`, `packages`, `users`, `paths`, `data`, `programs` and `storage`. */
ServiceCronChoice *
service_cron_choice_new (ServiceCronFiles *files, GVariant *clues)
{
  static const char *const places[] = { "paths", "data", "programs", "storage" };
  g_auto (GStrv) units = dup_list (clues, "units"), packages = dup_list (clues, "packages"),
                 users = dup_list (clues, "users");
  /* A timer only borrows the user and the name of an application. */
  gboolean is_server = units[0] != NULL && !g_str_has_suffix (units[0], ".timer");
  ServiceCronChoice *self = g_new (ServiceCronChoice, 1);

  *self = (ServiceCronChoice){ files->root, new_set (), new_set (), new_set (), new_set (), new_set () };
  for (guint i = 0; is_server && units[i] != NULL; i++)
    g_hash_table_add (
      self->names, g_strndup (units[i], MIN (strcspn (units[i], "@"), (gsize) (strrchr (units[i], '.') - units[i]))));
  for (guint i = 0; packages[i] != NULL; i++)
    if (is_own_package (self, files, packages[i], units))
      add_package (self, files, packages[i]);
  for (guint i = 0; is_server && users[i] != NULL; i++)
    add_user (self, users[i], units);
  for (guint i = 0; i < G_N_ELEMENTS (places); i++)
    {
      g_auto (GStrv) paths = dup_list (clues, places[i]);

      for (guint j = 0; paths[j] != NULL; j++)
        add_path (self, paths[j]);
    }
  return self;
}

void
service_cron_choice_free (ServiceCronChoice *self)
{
  GHashTable *sets[] = { self->names, self->packages, self->programs, self->users, self->paths };

  for (guint i = 0; i < G_N_ELEMENTS (sets); i++)
    g_hash_table_unref (sets[i]);
  g_free (self);
}

static gboolean
is_packaged (ServiceCronChoice *self, const ServiceCronLine *job)
{
  return job->file->package != NULL && g_hash_table_contains (self->packages, job->file->package);
}

/* Whether @job works on the application, perhaps among other things. */
gboolean
service_cron_choice_concerns (ServiceCronChoice *self, const ServiceCronLine *job)
{
  const ServiceCronFile *file = job->file;
  g_autoptr (GPtrArray) scripts = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *text = dup_shell_text (job);

  if (is_packaged (self, job) || g_hash_table_contains (self->users, job->user))
    return TRUE;
  /* What another package runs as root looks after the machine. */
  if (file->package != NULL && !g_str_equal (file->path, "/etc/crontab") && g_str_equal (job->user, "root")
      && (file->is_pristine || file->kind == SERVICE_CRON_SCRIPT))
    return FALSE;
  if ((file->package == NULL && file->kind != SERVICE_CRON_USER_TABLE && has_name (self, file->path))
      || names_application (self, text, scripts))
    return TRUE;
  for (guint i = 0; i < scripts->len; i++)
    if (names_application (self, scripts->pdata[i], NULL))
      return TRUE;
  return FALSE;
}

/* A backup or a clean-up of the whole machine is needed on every node, although it includes the application. */
gboolean
service_cron_choice_takes (ServiceCronChoice *self, const ServiceCronLine *job)
{
  g_autofree char *text = dup_shell_text (job);

  return is_packaged (self, job) || (service_cron_choice_concerns (self, job) && !covers_machine (self, text, TRUE));
}

/* No group is online at a boot, a job with a guard of its own needs no other, and some lines run all the other jobs. */
gboolean
service_cron_job_can_follow (const ServiceCronLine *job)
{
  return !g_str_equal (job->schedule, "@reboot") && strstr (job->command, "cluster-runs-here") == NULL
         && !(job->file->kind == SERVICE_CRON_SCRIPT && strstr (job->detail, "cluster-runs-here") != NULL)
         && !g_regex_match_simple ("run-parts .*/etc/cron\\.", job->command, G_REGEX_RAW, 0);
}

/* Returns the paths of the programs that @job runs and this machine has. */
GPtrArray *
service_cron_job_list_programs (const ServiceCronLine *job, const char *root)
{
  g_autofree char *text = dup_shell_text (job);
  g_autoptr (GPtrArray) words = list_commands (text);
  GPtrArray *paths = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < words->len; i++)
    {
      g_autofree char *path = find_program (root, words->pdata[i]);

      if (path != NULL && g_utf8_validate (path, -1, NULL)
          && !g_ptr_array_find_with_equal_func (paths, path, g_str_equal, NULL))
        g_ptr_array_add (paths, g_steal_pointer (&path));
    }
  return paths;
}

/* Returns UTF-8. It leaves out the arguments and the variables, which may be passwords. */
char *
service_cron_job_describe (const char *path, const char *schedule, const char *command)
{
  g_autoptr (GRegex) regex = g_regex_new (
    "^(?:(?:export )?\\w+=(?:'[^']*'|\"[^\"]*\"|[^\\s'\"])*[\\s;&]+|cd \\S+ *(?:&&|;) *)*+([\\w./~+-]{1,200})(?:\\s|$)",
    G_REGEX_RAW, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;
  g_autofree char *program = g_regex_match (regex, command, 0, &match) ? g_match_info_fetch (match, 1) : g_strdup ("…");
  g_autofree char *text = g_regex_match_simple ("^/etc/cron\\.\\w\\w", path, G_REGEX_RAW, 0)
                            ? g_strdup (path)
                            : g_strdup_printf ("%s (%.100s %s)", path, schedule, program);

  return g_utf8_make_valid (text, -1);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gio.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <pwd.h>
#include <stdlib.h>
#include <unistd.h>

#include "service-cron-disk.h"
#include "service-cron-files.h"

/*
 * A guard is written into the job's line. A package's file, a symbolic link and a script cannot take that, so they are
 * set aside in a directory beside theirs, where dpkg follows them. Their place gets a guarded copy, or a script that
 * calls the original. Source: cron(8) of Debian's cron, run-parts(8) and dpkg-divert(1).
 */

#define SPOOL "/var/spool/cron/crontabs"
#define SYSTEM_TABLE "/etc/crontab"
#define ASIDE ".cluster"
#define TABLE_MAX ((gsize) 1024 * 1024)
#define NAME_CHARACTERS G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS "_-"
/* It is followed by the hash of the original, which shows whether this copy has been edited. */
#define TABLE_HEADER "# Cluster Server guards these jobs, and passes edits on to the original in /etc/cron.d" ASIDE ". "
#define SCRIPT_HEADER "#!/bin/sh\n# Cluster Server guards this job. Edit the script that it calls.\n"

const char *const service_cron_directories[] = { SPOOL,
                                                 "/etc/cron.d",
                                                 "/etc/cron.hourly",
                                                 "/etc/cron.daily",
                                                 "/etc/cron.weekly",
                                                 "/etc/cron.monthly",
                                                 "/etc/cron.yearly",
                                                 NULL };

static void
file_free (gpointer data)
{
  ServiceCronFile *file = data;

  g_clear_pointer (&file->lines, g_ptr_array_unref);
  g_free (file->path);
  g_free (file->text);
  g_free (file->original);
  g_free (file->formatted);
  g_free (file);
}

static char *
build_aside (const char *root, const ServiceCronFile *file)
{
  const char *name = strrchr (file->path, '/');

  return g_strdup_printf ("%s%.*s" ASIDE "%s", root, (int) (name - file->path), file->path, name);
}

static gboolean
is_valid_name (const char *directory, const char *name)
{
  if (g_str_equal (directory, SPOOL))
    return *name != '.' && *name != '\0' && !g_str_has_prefix (name, "tmp.");
  return *name != '\0' && name[strspn (name, NAME_CHARACTERS)] == '\0';
}

/* cron also requires the crontab of a user to belong to that user. */
static gboolean
find_owner (ServiceCronFiles *self, ServiceCronFile *file, struct stat *like)
{
  g_autofree char *spool = g_strconcat (self->root, SPOOL, NULL);
  struct passwd entry, *found = NULL;
  char buffer[4096];

  *like = (struct stat){ .st_uid = geteuid (),
                         .st_gid = getegid (),
                         .st_mode = file->kind == SERVICE_CRON_SCRIPT ? 0755 : 0644 };
  if (file->kind != SERVICE_CRON_USER_TABLE)
    return TRUE;
  getpwnam_r (strrchr (file->path, '/') + 1, &entry, buffer, sizeof buffer, &found);
  if (found == NULL || stat (spool, like) != 0)
    return FALSE;
  like->st_uid = found->pw_uid;
  like->st_mode = 0600;
  return TRUE;
}

/* A package or a deployment has changed the original. The jobs that are still in it keep their marks. */
static void
take_original (ServiceCronFile *file)
{
  g_autoptr (GPtrArray) before = g_steal_pointer (&file->lines);

  file->lines = service_crontab_parse (file->original, NULL);
  for (guint i = 0; i < file->lines->len; i++)
    for (guint j = 0; j < before->len; j++)
      {
        ServiceCronLine *line = file->lines->pdata[i], *old = before->pdata[j];

        if (line->key != NULL && g_strcmp0 (line->key, old->key) == 0)
          service_cron_line_set_mark (line, old->mark, old->resource, old->label);
      }
}

/* Returns the text without marks. */
static char *
read_table (ServiceCronFile *file, gboolean has_aside)
{
  const char *user = file->kind == SERVICE_CRON_USER_TABLE ? strrchr (file->path, '/') + 1 : NULL;
  const char *text = file->text != NULL ? file->text : "";
  g_autofree char *plain = NULL, *hash = NULL;

  file->is_set_aside = has_aside && g_str_has_prefix (text, TABLE_HEADER) && strchr (text, '\n') != NULL;
  file->is_ignored |= file->exists && (file->text == NULL || (*text != '\0' && !g_str_has_suffix (text, "\n")));
  file->lines = service_crontab_parse (file->is_set_aside ? strchr (text, '\n') + 1 : text, user);
  file->formatted = service_crontab_format (file->lines, TRUE);
  plain = service_crontab_format (file->lines, FALSE);
  hash = service_crontab_hash (plain);
  if (!file->is_set_aside || file->original == NULL || !g_str_has_prefix (text + strlen (TABLE_HEADER), hash))
    return g_steal_pointer (&plain);
  take_original (file);
  return service_crontab_format (file->lines, FALSE);
}

/* Returns the script that runs. */
static char *
read_script (ServiceCronFile *file, gboolean has_aside)
{
  const char *script;
  ServiceCronLine *line;

  file->is_set_aside = has_aside && file->text != NULL && g_str_has_prefix (file->text, SCRIPT_HEADER);
  file->is_ignored |= file->exists && (file->info.st_mode & S_IXUSR) == 0;
  file->lines = g_ptr_array_new_with_free_func (service_cron_line_free);
  script = file->is_set_aside ? file->original : file->text;
  line = file->exists ? service_cron_file_set_script (file, script != NULL ? script : "") : NULL;
  if (line != NULL && file->is_set_aside)
    {
      const char *start = strstr (file->text, "cluster-r");
      ServiceCronLine *found;

      while (start != NULL && start[-1] != '\n')
        start--;
      found = service_cron_line_parse_command (start != NULL ? start : "");
      service_cron_line_set_mark (line, found->mark, found->resource, found->label);
      service_cron_line_free (found);
    }
  file->formatted = service_crontab_format (file->lines, TRUE);
  return g_strdup (script != NULL ? script : "");
}

static gboolean
is_diverted (ServiceCronFiles *self, const ServiceCronFile *file)
{
  g_autofree char *diversions = g_strconcat (self->root, "/var/lib/dpkg/diversions", NULL), *text = NULL;
  g_autofree char *target = build_aside ("", file), *entry = g_strconcat (file->path, "\n", target, "\n", NULL);

  return g_file_get_contents (diversions, &text, NULL, NULL) && strstr (text, entry) != NULL;
}

static ServiceCronFile *
read_file (ServiceCronFiles *self, const char *path, ServiceCronKind kind)
{
  ServiceCronFile *file = g_memdup2 (&(ServiceCronFile){ .path = g_strdup (path), .kind = kind }, sizeof *file);
  g_autofree char *real = g_strconcat (self->root, path, NULL), *aside = build_aside (self->root, file);
  gsize limit = kind == SERVICE_CRON_SCRIPT ? SERVICE_CRON_SCRIPT_MAX : TABLE_MAX;
  g_autofree char *plain = NULL, *sum = NULL;
  struct stat like, info;
  gboolean has_aside = lstat (aside, &info) == 0;
  const char *shipped;

  file->is_ignored = !find_owner (self, file, &like);
  file->exists = lstat (real, &info) == 0;
  file->is_link = file->exists && S_ISLNK (info.st_mode);
  file->info = like;
  if (file->exists)
    file->is_ignored |=
      stat (real, &file->info) != 0 || !S_ISREG (file->info.st_mode)
      || (kind != SERVICE_CRON_SCRIPT && (file->info.st_uid != like.st_uid || (file->info.st_mode & 022) != 0))
      || (file->is_link && (kind == SERVICE_CRON_USER_TABLE || g_str_equal (path, SYSTEM_TABLE)));
  file->text = service_cron_disk_read (real, limit);
  file->original = has_aside ? service_cron_disk_read (aside, limit) : NULL;
  plain = kind == SERVICE_CRON_SCRIPT ? read_script (file, has_aside) : read_table (file, has_aside);
  sum = g_compute_checksum_for_string (G_CHECKSUM_MD5, plain, -1);
  file->package = service_cron_packages_find (self->packages, path, &shipped);
  file->is_pristine = g_strcmp0 (sum, shipped) == 0;
  /* dpkg leaves a diverted conffile behind when it purges the package. */
  if (file->is_set_aside && file->package == NULL && is_diverted (self, file)
      && !service_cron_packages_are_busy (self->packages))
    {
      g_ptr_array_set_size (file->lines, 0);
      file->has_loss = TRUE;
    }
  g_ptr_array_add (self->files, file);
  return file;
}

static int
compare_files (gconstpointer a, gconstpointer b)
{
  return strcmp ((*(ServiceCronFile *const *) a)->path, (*(ServiceCronFile *const *) b)->path);
}

static void
read_directory (ServiceCronFiles *self, const char *directory, const char *suffix)
{
  g_autofree char *real = g_strconcat (self->root, directory, suffix, NULL);
  g_autoptr (GDir) entries = g_dir_open (real, 0, NULL);
  const char *name;

  while (entries != NULL && (name = g_dir_read_name (entries)) != NULL)
    {
      g_autofree char *path = g_build_filename (directory, name, NULL);

      service_cron_files_get (self, path);
    }
}

static gboolean
has_marks (const ServiceCronFile *file)
{
  for (guint i = 0; i < file->lines->len; i++)
    if (((ServiceCronLine *) file->lines->pdata[i])->mark != SERVICE_CRON_PLAIN)
      return TRUE;
  return FALSE;
}

static gboolean
set_diverted (ServiceCronFiles *self, const ServiceCronFile *file, gboolean is_wanted, GError **error)
{
  g_autofree char *target = build_aside ("", file);

  if (is_diverted (self, file) == is_wanted || (is_wanted && file->package == NULL))
    return TRUE;
  return service_cron_packages_divert (self->packages, file->path, target, is_wanted, error);
}

static gboolean
check_dpkg (ServiceCronFiles *self, const ServiceCronFile *file, const char *installed, GError **error)
{
  g_autofree char *unpacked = g_strconcat (installed, ".dpkg-new", NULL);

  if (file->package == NULL
      || !(service_cron_packages_are_busy (self->packages) || g_file_test (unpacked, G_FILE_TEST_EXISTS)))
    return TRUE;
  g_set_error (error, G_IO_ERROR, G_IO_ERROR_BUSY, _ ("dpkg is at work, so %s cannot be moved yet"), file->path);
  return FALSE;
}

/* Gives the original the text @wanted. A symbolic link is followed, and one that leads nowhere is left alone. */
static gboolean
update_original (ServiceCronFiles *self, ServiceCronFile *file, const char *aside, const char *wanted, GError **error)
{
  const char *text = file->is_set_aside ? file->original : file->text;
  g_autofree char *target = realpath (aside, NULL);
  struct stat info;

  if (text == NULL || target == NULL || *wanted == '\0' || g_str_equal (text, wanted) || stat (target, &info) != 0)
    return TRUE;
  return service_cron_disk_keep (self->root, file->path, text, error)
         && service_cron_disk_replace (target, text, wanted, &info, error);
}

/* Removes the file that is set aside. Its place has the real version again, or the job is deleted. */
static gboolean
drop_original (ServiceCronFiles *self, ServiceCronFile *file, const char *aside, GError **error)
{
  g_autofree char *directory = g_path_get_dirname (aside);

  if (!set_diverted (self, file, FALSE, error))
    return FALSE;
  g_unlink (aside);
  g_rmdir (directory);
  return TRUE;
}

static gboolean
set_aside (ServiceCronFiles *self,
           ServiceCronFile *file,
           const char *real,
           const char *aside,
           const char *plain,
           GError **error)
{
  g_autofree char *directory = g_path_get_dirname (aside);

  if (!check_dpkg (self, file, real, error) || !service_cron_disk_keep (self->root, file->path, file->original, error)
      || !set_diverted (self, file, TRUE, error))
    return FALSE;
  if (file->exists)
    return service_cron_disk_link (real, aside, error);
  g_mkdir_with_parents (directory, 0755);
  return service_cron_disk_replace (aside, file->original, plain, &file->info, error);
}

static gboolean
write_guarded (ServiceCronFile *file, const char *real, const char *plain, GError **error)
{
  g_autofree char *lines = service_crontab_format (file->lines, TRUE), *hash = service_crontab_hash (plain);
  g_autofree char *text = file->kind == SERVICE_CRON_SCRIPT ? g_strconcat (SCRIPT_HEADER, lines, NULL)
                                                            : g_strconcat (TABLE_HEADER, hash, "\n", lines, NULL);
  g_autofree char *binary = NULL;

  if (file->kind == SERVICE_CRON_SCRIPT ? g_str_equal (lines, file->formatted) : g_strcmp0 (text, file->text) == 0)
    return TRUE;
  if (file->exists && file->text == NULL && !g_file_get_contents (real, &binary, NULL, error))
    return FALSE;
  return service_cron_disk_replace (real, binary != NULL ? binary : file->text, text, &file->info, error);
}

static gboolean
put_back (ServiceCronFiles *self, ServiceCronFile *file, const char *real, const char *aside, GError **error)
{
  if (!check_dpkg (self, file, aside, error))
    return FALSE;
  if (!g_file_test (aside, G_FILE_TEST_IS_SYMLINK))
    g_chmod (aside, file->info.st_mode & 0777);
  return service_cron_disk_link (aside, real, error) && drop_original (self, file, aside, error);
}

/* Whether a script was changed by more than its guard. */
static gboolean
is_edited_guard (const ServiceCronFile *file)
{
  return file->kind == SERVICE_CRON_SCRIPT && file->is_set_aside
         && !g_str_equal (file->text + strlen (SCRIPT_HEADER), file->formatted);
}

static gboolean
save_file (ServiceCronFiles *self, ServiceCronFile *file, GError **error)
{
  g_autofree char *real = g_strconcat (self->root, file->path, NULL), *aside = build_aside (self->root, file);
  g_autofree char *text = service_crontab_format (file->lines, TRUE),
                  *plain = service_crontab_format (file->lines, FALSE);
  gboolean is_script = file->kind == SERVICE_CRON_SCRIPT, is_changed = !g_str_equal (text, file->formatted);
  const char *wanted = is_script && file->lines->len > 0 ? ((ServiceCronLine *) file->lines->pdata[0])->detail : plain;
  gboolean needs_aside = has_marks (file) && !g_str_equal (file->path, SYSTEM_TABLE)
                         && (is_script || file->is_set_aside || file->is_link || file->package != NULL);
  struct stat info;

  if (is_changed && (file->has_loss || is_edited_guard (file))
      && !service_cron_disk_keep (self->root, file->path, file->text, error))
    return FALSE;
  if (needs_aside)
    return (file->is_set_aside || set_aside (self, file, real, aside, wanted, error))
           && update_original (self, file, aside, wanted, error) && write_guarded (file, real, plain, error);
  if (file->is_set_aside && file->lines->len > 0)
    return update_original (self, file, aside, wanted, error) && put_back (self, file, real, aside, error);
  if (lstat (aside, &info) == 0
      && !(check_dpkg (self, file, aside, error)
           && service_cron_disk_keep (self->root, file->path, file->original, error)
           && drop_original (self, file, aside, error)))
    return FALSE;
  if (!is_changed)
    return TRUE;
  if (file->lines->len == 0)
    return g_unlink (real) == 0 || service_cron_disk_fail (real, error);
  return service_cron_disk_replace (real, file->text, text, &file->info, error);
}

ServiceCronFiles *
service_cron_files_read (const char *root)
{
  ServiceCronFiles *self = g_new (ServiceCronFiles, 1);

  *self = (ServiceCronFiles){ g_strdup (root), service_cron_packages_read (root),
                              g_ptr_array_new_with_free_func (file_free) };
  service_cron_files_get (self, SYSTEM_TABLE);
  for (guint i = 0; service_cron_directories[i] != NULL; i++)
    {
      read_directory (self, service_cron_directories[i], "");
      read_directory (self, service_cron_directories[i], ASIDE);
    }
  g_ptr_array_sort (self->files, compare_files);
  return self;
}

void
service_cron_files_free (ServiceCronFiles *self)
{
  g_ptr_array_unref (self->files);
  service_cron_packages_free (self->packages);
  g_free (self->root);
  g_free (self);
}

/* Returns: (element-type ServiceCronLine) (transfer container): the jobs in the files that cron runs, retired ones too
 */
GPtrArray *
service_cron_files_list_jobs (ServiceCronFiles *self)
{
  GPtrArray *jobs = g_ptr_array_new ();

  for (guint i = 0; i < self->files->len; i++)
    {
      ServiceCronFile *file = self->files->pdata[i];

      for (guint j = 0; j < file->lines->len && !file->is_ignored; j++)
        {
          ServiceCronLine *line = file->lines->pdata[j];

          line->file = file;
          if (line->command != NULL)
            g_ptr_array_add (jobs, line);
        }
    }
  return jobs;
}

/* Returns: (transfer none) (nullable): the file at @path, which need not exist; NULL if cron would not look there */
ServiceCronFile *
service_cron_files_get (ServiceCronFiles *self, const char *path)
{
  g_autofree char *directory = g_path_get_dirname (path);

  for (guint i = 0; i < self->files->len; i++)
    if (g_str_equal (((ServiceCronFile *) self->files->pdata[i])->path, path))
      return self->files->pdata[i];
  if (g_str_equal (path, SYSTEM_TABLE))
    return read_file (self, path, SERVICE_CRON_SYSTEM_TABLE);
  if (!g_strv_contains (service_cron_directories, directory) || !is_valid_name (directory, strrchr (path, '/') + 1))
    return NULL;
  if (g_str_equal (directory, SPOOL))
    return read_file (self, path, SERVICE_CRON_USER_TABLE);
  return read_file (self, path, g_str_has_suffix (directory, ".d") ? SERVICE_CRON_SYSTEM_TABLE : SERVICE_CRON_SCRIPT);
}

/* Writes the files that have changed, and goes on after a failure. With G_IO_ERROR_BUSY, read them and try again. */
gboolean
service_cron_files_save (ServiceCronFiles *self, GError **error)
{
  gboolean is_done = TRUE;

  for (guint i = 0; i < self->files->len; i++)
    is_done &= save_file (self, self->files->pdata[i], is_done ? error : NULL);
  return is_done;
}

/* Returns the only line of the script @file. An empty @text stands for a program that is binary or too large. */
ServiceCronLine *
service_cron_file_set_script (ServiceCronFile *file, const char *text)
{
  g_autofree char *aside = build_aside ("", file), *directory = g_path_get_dirname (file->path);
  ServiceCronLine *line = file->lines->len > 0 ? file->lines->pdata[0] : NULL;

  if (line == NULL)
    {
      line = g_new (ServiceCronLine, 1);
      *line = (ServiceCronLine){
        .head = g_strdup (""),
        .command = g_strdup_printf ("exec %s \"$@\"", aside),
        .schedule = g_strconcat ("@", strrchr (directory, '.') + 1, NULL),
        .user = g_strdup ("root"),
        .key = service_crontab_hash (file->path),
        .file = file,
      };
      g_ptr_array_add (file->lines, line);
    }
  g_free (line->detail);
  line->detail = g_strdup (text);
  return line;
}

/* Makes the plain @job do nothing unless @directory is mounted. A script in another language than the shell's cannot
 * take the check, so only the last owner keeps it executable. */
void
service_cron_file_require_mount (ServiceCronFile *file,
                                 ServiceCronLine *job,
                                 const char *directory,
                                 gboolean is_last_owner)
{
  g_autofree char *quoted = g_strdelimit (g_shell_quote (directory), "\r\n", '?');
  g_autofree char *check = g_strconcat ("mountpoint -q ", quoted, " || exit 0;", NULL), *script = NULL;
  int first = file->kind == SERVICE_CRON_SCRIPT ? (int) strcspn (job->detail, "\n") : 0;

  if (file->kind != SERVICE_CRON_SCRIPT)
    service_cron_line_add_check (job, check);
  else if (!g_regex_match_simple ("^#!.*[/ ](ba|da|k|z)?sh\\s", job->detail, G_REGEX_RAW, 0))
    file->info.st_mode &= is_last_owner ? ~0U : ~0111U;
  else if (strstr (job->detail, check) == NULL)
    {
      script = g_strdup_printf ("%.*s\n%s%s", first, job->detail, check, job->detail + first);
      service_cron_file_set_script (file, script);
    }
}

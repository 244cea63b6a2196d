/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>
#include <sys/stat.h>

#include "service-inspect-parts.h"

/* Finds the package of a file in dpkg's database. One pass indexes all units and programs, until the next change. */

#define STATUS "/var/lib/dpkg/status"
#define INFO "/var/lib/dpkg/info"

static GMutex lock;
static struct stat indexed;
static GHashTable *owners; /* a path without /usr -> the name of its package's list */
static GHashTable *base;   /* the packages with the priority "required" or "important" */

/* With a merged /usr, systemd and dpkg may spell a path differently. */
static const char *
skip_usr (const char *path)
{
  return g_str_has_prefix (path, "/usr/") ? path + strlen ("/usr") : path;
}

static char *
read_list (const char *list)
{
  g_autofree char *path = g_build_filename (INFO, list, NULL);
  char *text = NULL;

  return g_file_get_contents (path, &text, NULL, NULL) ? text : g_strdup ("");
}

static void
index_list (const char *list)
{
  g_autofree char *text = read_list (list);
  char *rest = NULL;

  for (char *line = strtok_r (text, "\n", &rest); line != NULL; line = strtok_r (NULL, "\n", &rest))
    if (strstr (line, "bin/") != NULL || strstr (line, "/systemd/system/") != NULL || strstr (line, "/libexec/") != NULL
        || g_str_has_prefix (line, "/etc/init.d/"))
      g_hash_table_insert (owners, g_strdup (skip_usr (line)), (gpointer) g_intern_string (list));
}

static void
index_priorities (void)
{
  g_autofree char *text = NULL;
  const char *package = "";
  char *rest = NULL;

  if (!g_file_get_contents (STATUS, &text, NULL, NULL))
    return;
  for (char *line = strtok_r (text, "\n", &rest); line != NULL; line = strtok_r (NULL, "\n", &rest))
    if (g_str_has_prefix (line, "Package: "))
      package = line + strlen ("Package: ");
    else if (g_str_equal (line, "Priority: required") || g_str_equal (line, "Priority: important"))
      g_hash_table_add (base, g_strdup (package));
}

static void
renew_index (void)
{
  g_autoptr (GDir) directory = NULL;
  struct stat info = { 0 };
  const char *name;

  (void) stat (STATUS, &info);
  if (owners != NULL && info.st_mtime == indexed.st_mtime && info.st_mtim.tv_nsec == indexed.st_mtim.tv_nsec)
    return;
  indexed = info;
  g_clear_pointer (&owners, g_hash_table_unref);
  g_clear_pointer (&base, g_hash_table_unref);
  owners = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  base = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  directory = g_dir_open (INFO, 0, NULL);
  while (directory != NULL && (name = g_dir_read_name (directory)) != NULL)
    if (g_str_has_suffix (name, ".list"))
      index_list (name);
  index_priorities ();
}

static void
add_shipped (ServiceSurvey *survey, const char *list)
{
  g_autofree char *text = read_list (list);
  char *rest = NULL;

  for (char *line = strtok_r (text, "\n", &rest); line != NULL; line = strtok_r (NULL, "\n", &rest))
    if (g_str_has_prefix (line, "/etc/") || g_str_has_prefix (line, "/var/") || g_str_has_prefix (line, "/srv/"))
      service_set_add (survey->shipped, line);
    else if (g_str_equal (line, "/usr/sbin/sendmail")) /* any mail server, by the Filesystem Hierarchy Standard */
      service_set_add (survey->mentions, "/var/mail");
}

/* Adds the package of a unit file or a program. A program with another name than the unit is usually an interpreter,
 * whose files are not the service's. */
void
service_inspect_package (ServiceSurvey *survey, const char *path, gboolean is_unit_file)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&lock);
  g_autofree char *package = NULL;
  const char *list;

  renew_index ();
  list = g_hash_table_lookup (owners, skip_usr (path));
  if (list == NULL)
    return;
  package = g_strndup (list, MIN (strcspn (list, ":"), strlen (list) - strlen (".list")));
  if (g_hash_table_contains (base, package))
    {
      survey->is_base_system |= is_unit_file;
      return;
    }
  service_set_add (survey->packages, package);
  if (!is_unit_file && !service_survey_is_named (survey, package))
    return;
  service_set_add (survey->names, package);
  add_shipped (survey, list);
}

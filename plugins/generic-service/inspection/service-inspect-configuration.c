/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glob.h>
#include <string.h>
#include <sys/stat.h>

#include "service-inspect-parts.h"
#include "service-places.h"

/* Finds the configuration. Nothing here depends on the processes, so that a standby finds the same paths. */

#define FILES_MAX 1000
#define FILE_SIZE_MAX ((off_t) 1024 * 1024)

static void
add (ServiceSurvey *survey, const char *path)
{
  if (!service_place_is_of_machine (path) && !g_str_equal (path, "/etc/default"))
    service_set_add_tree (survey->configuration, path);
}

static gboolean
has_named_part (ServiceSurvey *survey, const char *path)
{
  g_auto (GStrv) parts = g_strsplit_set (path, "/.-_", -1);

  for (guint i = 0; parts[i] != NULL; i++)
    if (service_survey_is_named (survey, parts[i]))
      return TRUE;
  return FALSE;
}

/* What a package puts into another program's directory carries the package's name, as in /etc/monit/conf.d/NAME. */
static void
add_shipped (ServiceSurvey *survey, const char *path)
{
  g_autofree char *top = service_path_cut (path, g_str_has_prefix (path, "/etc/default/") ? 3 : 2);

  if (g_str_has_prefix (path, "/etc/pam.d/")) /* it decides who may log in to this service */
    service_set_add_tree (survey->configuration, path);
  else if (g_str_has_prefix (path, "/etc/")
           && (has_named_part (survey, top)
               || (!has_named_part (survey, path) && g_file_test (path, G_FILE_TEST_IS_REGULAR))))
    add (survey, top);
}

/* Settings and scripts, but no compiled programs of the usual size. */
static void
add_argument (ServiceSurvey *survey, const char *path)
{
  static const char *const wanted[] = { "*.conf",           "*.cfg", "*.env", "*.ini", "*.toml",
                                        "*.yaml",           "*.yml", "*.py",  "*.sh",  "/usr/local/*bin/*",
                                        "/usr/local/etc/*", NULL };
  static const char *const others[] = { "/dev",     "/lib",      "/proc",     "/run",       "/sys", "/tmp",
                                        "/usr/bin", "/usr/lib*", "/usr/sbin", "/usr/share", "/var", NULL };
  struct stat info;

  if (g_str_has_prefix (path, "/etc/")
      || (service_path_matches (path, wanted) && !service_path_matches (path, others)
          && !service_set_covers (survey->skipped, path) && (stat (path, &info) != 0 || info.st_size <= FILE_SIZE_MAX)))
    add (survey, path);
}

/* Debian keeps unused settings in *-available, and links to the ones that are used. */
static void
read_mentions (ServiceSurvey *survey, const char *path, guint *budget)
{
  static const char *const unused[] = { "*-available", "*.dpkg-*", "*.ucf-*", "*~", "*/README*", NULL };
  g_autoptr (GDir) directory = NULL;
  g_autofree char *text = NULL;
  const char *name;
  struct stat info;

  if (*budget == 0 || service_path_matches (path, unused) || service_set_covers (survey->skipped, path)
      || stat (path, &info) != 0)
    return;
  --*budget;
  if (S_ISREG (info.st_mode) && info.st_size <= FILE_SIZE_MAX && g_file_get_contents (path, &text, NULL, NULL))
    {
      service_survey_scan (survey, text, survey->mentions);
      service_survey_scan_homes (survey, text);
    }
  if (S_ISDIR (info.st_mode) && !g_file_test (path, G_FILE_TEST_IS_SYMLINK))
    directory = g_dir_open (path, 0, NULL);
  while (directory != NULL && *budget > 0 && (name = g_dir_read_name (directory)) != NULL)
    {
      g_autofree char *child = g_build_filename (path, name, NULL);

      read_mentions (survey, child, budget);
    }
}

static void
read_matches (ServiceSurvey *survey, const char *pattern, guint *budget)
{
  glob_t found = { 0 };

  if (!service_set_covers (survey->skipped, pattern) && glob (pattern, GLOB_NOESCAPE, NULL, &found) == 0)
    for (gsize i = 0; i < found.gl_pathc; i++)
      read_mentions (survey, found.gl_pathv[i], budget);
  globfree (&found);
}

void
service_inspect_configuration (ServiceSurvey *survey)
{
  /* Installation scripts and people create these without telling dpkg. */
  static const char *const usual[][2] = {
    { "/etc/", "" }, { "/etc/", ".*" }, { "/etc/", "d.*" }, { "/etc/default/", "" }
  };
  guint budget = FILES_MAX;

  for (guint i = 0; i < survey->shipped->len; i++)
    add_shipped (survey, survey->shipped->pdata[i]);
  for (guint i = 0; i < survey->arguments->len; i++)
    add_argument (survey, survey->arguments->pdata[i]);
  for (guint i = 0; i < survey->names->len; i++)
    for (guint j = 0; j < G_N_ELEMENTS (usual); j++)
      {
        g_autofree char *path = g_strconcat (usual[j][0], survey->names->pdata[i], usual[j][1], NULL);

        add (survey, path);
      }
  for (guint i = 0; i < survey->packages->len; i++)
    {
      g_autofree char *path = g_strconcat ("/etc/", survey->packages->pdata[i], ".conf", NULL);

      if (!service_set_covers (survey->names, survey->packages->pdata[i]))
        add (survey, path);
    }
  for (guint i = 0; i < survey->configuration->len; i++)
    read_matches (survey, survey->configuration->pdata[i], &budget);
}

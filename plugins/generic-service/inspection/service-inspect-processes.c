/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "service-inspect-parts.h"
#include "service-member.h"

/* Reads the users, the open files and the sockets of the running processes. Listeners have the first descriptors, so
 * the limits only leave out clients. */

#define PROCESSES_MAX 128
#define DESCRIPTORS_MAX 1024

/* @written: (nullable): gets the files that are open for writing */
static void
read_descriptors (ServiceSurvey *survey, guint pid, GPtrArray *written)
{
  static const char prefix[] = "socket:[";
  g_autofree char *folder = g_strdup_printf ("/proc/%u/fd", pid);
  g_autoptr (GDir) descriptors = g_dir_open (folder, 0, NULL);
  const char *name;

  for (guint i = 0; descriptors != NULL && i < DESCRIPTORS_MAX && (name = g_dir_read_name (descriptors)) != NULL; i++)
    {
      g_autofree char *path = g_build_filename (folder, name, NULL), *target = g_file_read_link (path, NULL);
      struct stat link;

      if (target != NULL && g_str_has_prefix (target, prefix))
        g_hash_table_add (survey->sockets,
                          g_strndup (target + strlen (prefix), strspn (target + strlen (prefix), G_CSET_DIGITS)));
      else if (target != NULL && *target == '/' && written != NULL && lstat (path, &link) == 0
               && (link.st_mode & S_IWUSR) != 0)
        service_set_add (g_ascii_strtoull (name, NULL, 10) > STDERR_FILENO ? written : survey->outputs, target);
    }
}

static void
read_unit (ServiceSurvey *survey, const ServiceMember *member)
{
  g_autoptr (GArray) pids = service_member_list_processes (member, NULL);

  for (guint i = 0; i < MIN (pids->len, PROCESSES_MAX); i++)
    {
      guint pid = g_array_index (pids, guint, i);

      g_array_append_val (survey->pids, pid);
      service_survey_add_user (survey, NULL, (guint) service_member_read_process (pid, "status", "\nUid:"));
      read_descriptors (survey, pid, survey->written);
    }
}

void
service_inspect_processes (ServiceSurvey *survey)
{
  for (guint i = 0; i < survey->pids->len; i++)
    read_descriptors (survey, g_array_index (survey->pids, guint, i), NULL);
  for (guint i = 0; i < survey->family->len && !survey->is_stack; i++)
    if (service_member_is_running (survey->family->pdata[i]))
      read_unit (survey, survey->family->pdata[i]);
  for (guint i = 0; i < survey->written->len && !survey->is_stack; i++)
    service_inspect_add_open_file (survey, survey->written->pdata[i]);
}

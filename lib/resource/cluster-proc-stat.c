/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "cluster-proc-stat.h"

/* The numbers of the fields. Source: proc_pid_stat(5). */
enum
{
  PARENT = 4,
  SESSION = 6,
  TERMINAL = 7,
  USER_TIME = 14,
  KERNEL_TIME = 15,
  CHILDREN_USER_TIME = 16,
  CHILDREN_KERNEL_TIME = 17,
  START_TIME = 22,
  RESIDENT_PAGES = 24,
};

static gboolean
parse (char *text, ClusterProcStat *stat)
{
  /* The name may contain blanks and parentheses. */
  char *name = strchr (text, '('), *name_end = strrchr (text, ')'), *at;
  guint64 fields[RESIDENT_PAGES + 1];

  if (name == NULL || name_end == NULL || strlen (name_end) < strlen (") R"))
    return FALSE;
  at = name_end + strlen (") R");
  for (guint i = PARENT; i < G_N_ELEMENTS (fields); i++)
    {
      if (*at != ' ')
        return FALSE;
      fields[i] = g_ascii_strtoull (at, &at, 10);
    }
  *stat = (ClusterProcStat){
    .state = name_end[2],
    .parent = (pid_t) fields[PARENT],
    .session = (pid_t) fields[SESSION],
    .has_terminal = fields[TERMINAL] != 0,
    .own_time = fields[USER_TIME] + fields[KERNEL_TIME],
    .children_time = fields[CHILDREN_USER_TIME] + fields[CHILDREN_KERNEL_TIME],
    .start_time = fields[START_TIME],
    .resident_pages = fields[RESIDENT_PAGES],
  };
  *name_end = '\0';
  g_strlcpy (stat->name, name + 1, sizeof stat->name);
  return TRUE;
}

gboolean
cluster_proc_stat_read (pid_t pid, ClusterProcStat *stat)
{
  char path[32], text[1024];
  ssize_t size;
  int fd;

  g_snprintf (path, sizeof path, "/proc/%d/stat", pid);
  fd = open (path, O_RDONLY | O_CLOEXEC);
  if (fd < 0)
    return FALSE;
  size = read (fd, text, sizeof text - 1);
  close (fd);
  text[MAX (size, 0)] = '\0';
  return parse (text, stat);
}

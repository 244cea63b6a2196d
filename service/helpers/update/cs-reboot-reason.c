/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "cluster-replaced-code.h"
#include "cs-reboot-reason.h"

/* Versions cannot tell: a kernel can be replaced under the same name, and the boot loader may prefer an older one. */
static gboolean
has_new_kernel (void)
{
  struct timespec uptime;
  struct stat file;
  gboolean is_new = FALSE;
  glob_t kernels;

  if (glob ("/boot/vmlinu[xz]*", 0, NULL, &kernels) != 0)
    return FALSE;
  clock_gettime (CLOCK_BOOTTIME, &uptime);
  for (gsize i = 0; i < kernels.gl_pathc && !is_new; i++)
    is_new = stat (kernels.gl_pathv[i], &file) == 0 && file.st_ctime > time (NULL) - uptime.tv_sec;
  globfree (&kernels);
  return is_new;
}

/* Cluster Server is upgraded without a reboot, and reports its outdated monitors itself. */
static gboolean
is_own_file (const char *path)
{
  return g_str_has_prefix (path, CLUSTER_LIBEXEC_DIR "/") || g_str_has_prefix (path, CLUSTER_RESOURCE_TYPE_DIR "/")
         || g_regex_match_simple ("/(cluster|clusterd|cluster-[a-z-]+|libcluster[^/]*)$", path, G_REGEX_RAW, 0);
}

/* The files of a container are not those of the node. */
static gboolean
shares_root (const char *pid)
{
  g_autofree char *path = g_strdup_printf ("/proc/%s/root", pid);
  struct stat own, other;

  return stat ("/", &own) == 0 && stat (path, &other) == 0 && own.st_dev == other.st_dev && own.st_ino == other.st_ino;
}

static char *
read_process_file (const char *pid, const char *name)
{
  g_autofree char *path = g_strdup_printf ("/proc/%s/%s", pid, name);
  char *text = NULL;

  return g_file_get_contents (path, &text, NULL, NULL) ? text : g_strdup ("");
}

static char *
describe_old_code (const char *pid)
{
  g_autofree char *maps = read_process_file (pid, "maps"), *name = NULL, *text = NULL;
  g_autofree char *file = strstr (maps, " (deleted)") != NULL ? cluster_replaced_code_find (maps, is_own_file) : NULL;

  if (file == NULL || !shares_root (pid))
    return NULL;
  name = g_strchomp (read_process_file (pid, "comm"));
  text = g_strdup_printf (_ ("Process “%s” still uses the old version of %s"), name, file);
  return g_utf8_make_valid (text, -1);
}

/* Debian's libraries do not create /run/reboot-required. */
static char *
find_old_code (void)
{
  g_autoptr (GDir) processes = g_dir_open ("/proc", 0, NULL);
  char *reason = NULL;
  const char *pid;

  while (processes != NULL && reason == NULL && (pid = g_dir_read_name (processes)) != NULL)
    if (g_ascii_isdigit (*pid) && strtol (pid, NULL, 10) != getpid ())
      reason = describe_old_code (pid);
  return reason != NULL ? reason : g_strdup ("");
}

/* Returns why this machine needs a reboot, or an empty string. */
char *
cs_reboot_reason_find (void)
{
  if (has_new_kernel ())
    return g_strdup (_ ("A kernel was installed since the last boot"));
  if (g_file_test ("/run/reboot-required", G_FILE_TEST_EXISTS))
    return g_strdup (_ ("/run/reboot-required exists"));
  return find_old_code ();
}

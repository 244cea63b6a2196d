/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/pidfd.h>
#include <unistd.h>

#include "vm-private.h"

/* A node that loses its lease must stop its guests, even if libvirtd is down or hangs. */

#define PID_DIRECTORY "/run/libvirt/qemu"
/* On SIGTERM, QEMU flushes its disk caches and exits. */
#define TERM_WAIT_MS 1000
#define KILL_WAIT_MS 2000

static gboolean
has_uuid (int pid, const char *uuid)
{
  g_autofree char *path = g_strdup_printf ("/proc/%d/cmdline", pid), *words = NULL;
  const char *previous = "";
  gsize size;

  if (!g_file_get_contents (path, &words, &size, NULL))
    return FALSE;
  for (const char *word = words; word < words + size; previous = word, word += strlen (word) + 1)
    if (g_str_equal (previous, "-uuid") && g_str_equal (word, uuid))
      return TRUE;
  return FALSE;
}

static int
find_process (const char *uuid)
{
  g_autoptr (GDir) directory = g_dir_open (PID_DIRECTORY, 0, NULL);
  const char *name;

  while (directory != NULL && (name = g_dir_read_name (directory)) != NULL)
    {
      g_autofree char *path = g_build_filename (PID_DIRECTORY, name, NULL), *text = NULL;
      int pid, pidfd;

      if (!g_str_has_suffix (name, ".pid") || !g_file_get_contents (path, &text, NULL, NULL))
        continue;
      pid = (int) g_ascii_strtoll (text, NULL, 10);
      pidfd = pidfd_open (pid, 0);
      if (pidfd < 0)
        continue;
      if (has_uuid (pid, uuid))
        return pidfd;
      close (pidfd);
    }
  return -1;
}

static gboolean
wait_for_exit (int pidfd, int timeout_ms)
{
  struct pollfd exited = { .fd = pidfd, .events = POLLIN };

  return pidfd < 0 || poll (&exited, 1, timeout_ms) > 0;
}

/* The descriptor is kept, because a process that is stuck in I/O while it exits has no command line. */
gboolean
vm_process_exists (VmGuest *self)
{
  g_autofree char *uuid = vm_guest_dup_uuid (self, NULL);
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);
  int pidfd;

  if (!wait_for_exit (self->pidfd, 0))
    return TRUE;
  pidfd = uuid != NULL ? find_process (uuid) : -1;
  if (pidfd < 0)
    return FALSE;
  if (self->pidfd >= 0)
    close (self->pidfd);
  self->pidfd = pidfd;
  return TRUE;
}

/* Returns: whether the guest's process has been seen, and is gone now */
gboolean
vm_process_has_exited (VmGuest *self)
{
  gboolean exists = vm_process_exists (self);
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  return !exists && self->pidfd >= 0;
}

/* Returns: the ID of the process that vm_process_exists() has found, or 0 */
guint
vm_process_get_id (VmGuest *self)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);
  g_autofree char *info_path = g_strdup_printf ("/proc/self/fdinfo/%d", self->pidfd), *info = NULL;
  const char *pid = g_file_get_contents (info_path, &info, NULL, NULL) ? strstr (info, "\nPid:") : NULL;
  gint64 number = pid != NULL ? g_ascii_strtoll (pid + strlen ("\nPid:"), NULL, 10) : 0;

  return (guint) MAX (number, 0);
}

/* Returns: (nullable): the file @name in the directory of the guest's process in /proc */
static char *
read_process_file (VmGuest *self, const char *name)
{
  g_autofree char *path = g_strdup_printf ("/proc/%u/%s", vm_process_get_id (self), name);
  char *contents = NULL;

  g_file_get_contents (path, &contents, NULL, NULL);
  return contents;
}

/* Returns: zeros if the guest has no QEMU process */
VmActivity
vm_process_get_activity (VmGuest *self)
{
  g_autofree char *status = vm_process_exists (self) ? read_process_file (self, "status") : NULL;
  g_autofree char *io = status != NULL ? read_process_file (self, "io") : NULL;
  VmActivity activity = { 0 };

  activity.is_blocked =
    status != NULL && g_regex_match_simple ("^State:\\s+[DTt]", status, G_REGEX_MULTILINE | G_REGEX_RAW, 0);
  activity.is_suspended = status != NULL && strstr (status, "\nState:\tT") != NULL;
  for (const char *colon = io; colon != NULL && (colon = strchr (colon, ':')) != NULL; colon++)
    activity.io_count += g_ascii_strtoull (colon + 1, NULL, 10);
  return activity;
}

/* Returns: whether no process is left */
gboolean
vm_process_kill (VmGuest *self)
{
  gboolean exists = vm_process_exists (self);
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  if (!exists)
    return TRUE;
  pidfd_send_signal (self->pidfd, SIGTERM, NULL, 0);
  if (wait_for_exit (self->pidfd, TERM_WAIT_MS))
    return TRUE;
  pidfd_send_signal (self->pidfd, SIGKILL, NULL, 0);
  return wait_for_exit (self->pidfd, KILL_WAIT_MS);
}

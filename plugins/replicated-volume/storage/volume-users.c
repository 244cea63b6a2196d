/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <glob.h>
#include <linux/loop.h>
#include <signal.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster-proc-stat.h"
#include "mount-users.h"
#include "volume-root.h"
#include "volume-tool.h"
#include "volume-users.h"

/*
 * When I/O resumes, DRBD completes frozen writes as successful. After a shutdown of the file system, every new write
 * or sync fails, so only the calls in progress matter. A process with a pending SIGKILL never returns from its call.
 * The kernel's own users cannot be killed, so they forbid the thaw.
 */

/* EXT4_IOC_SHUTDOWN and EXT4_GOING_FLAGS_NOLOGFLUSH, which have no header before Linux 6.4 */
#define IOCTL_SHUTDOWN _IOR ('X', 125, guint32)
#define SHUTDOWN_WITHOUT_FLUSH 2
#define KTHREADD_PID 2
#define ANSWER_US (5 * G_TIME_SPAN_SECOND)
#define PAUSE_US 10000
#define SERVER_SAMPLES 5
#define ROUNDS_MAX 100

typedef enum
{
  ANSWER_NONE,
  ANSWER_NO,
  ANSWER_YES,
} Answer;

typedef gboolean (*Test) (const char *path, dev_t device);

typedef struct
{
  Test test;
  char *path;
  dev_t device;
  GAsyncQueue *answers;
} Question;

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (glob_t, globfree)

static gpointer
answer (gpointer data)
{
  g_autofree Question *question = data;

  g_async_queue_push (question->answers,
                      GINT_TO_POINTER (question->test (question->path, question->device) ? ANSWER_YES : ANSWER_NO));
  g_async_queue_unref (question->answers);
  g_free (question->path);
  return NULL;
}

/* For a test that may need a lock whose holder waits for the device */
static Answer
ask (Test test, const char *path, dev_t device)
{
  g_autoptr (GAsyncQueue) answers = g_async_queue_new ();
  Question question = { test, g_strdup (path), device, g_async_queue_ref (answers) };

  g_thread_unref (g_thread_new ("volume-users", answer, g_memdup2 (&question, sizeof question)));
  return GPOINTER_TO_INT (g_async_queue_timeout_pop (answers, ANSWER_US));
}

static gboolean
file_matches (const char *directory, const char *name, const char *pattern)
{
  g_autofree char *path = g_build_filename (directory, name, NULL), *text = NULL;

  return g_file_get_contents (path, &text, NULL, NULL)
         && g_regex_match_simple (pattern, text, G_REGEX_RAW | G_REGEX_MULTILINE, 0);
}

/* The ioctl takes effect at once, but then waits for the device. A detached process does that waiting. */
static gboolean
shut_down (const char *path, dev_t device)
{
  gint64 deadline = g_get_monotonic_time () + ANSWER_US;
  pid_t child = volume_root_is_shut_down (path) ? -1 : fork ();

  if (child == 0)
    {
      struct stat info;
      int fd;

      closefrom (0);
      fd = open (path, O_RDONLY | O_DIRECTORY);
      if (fd >= 0 && fstat (fd, &info) == 0 && info.st_dev == device && setsid () > 0 && _Fork () == 0)
        ioctl (fd, IOCTL_SHUTDOWN, &(guint32){ SHUTDOWN_WITHOUT_FLUSH });
      _exit (0);
    }
  if (child > 0)
    waitpid (child, NULL, 0);
  while (!volume_root_is_shut_down (path) && g_get_monotonic_time () < deadline)
    g_usleep (PAUSE_US);
  return volume_root_is_shut_down (path);
}

/* An interrupted stop may have left only mounts in other namespaces. Without any, no new user can arrive. */
static gboolean
shut_down_anywhere (dev_t device, GError **error)
{
  g_auto (glob_t) processes = { 0 };

  glob (MOUNT_OWN_PROCESS, 0, NULL, &processes);
  glob ("/proc/[0-9]*", GLOB_APPEND, NULL, &processes);
  for (gsize i = 0; i < processes.gl_pathc; i++)
    {
      g_autoptr (GPtrArray) table = mount_table_read (processes.gl_pathv[i]);

      for (guint j = 0; j < table->len; j++)
        {
          const MountEntry *entry = table->pdata[j];
          g_autofree char *path = g_build_filename (processes.gl_pathv[i], "root", entry->target, NULL);

          if (entry->device == device && mount_table_get_cover (table, entry) == NULL)
            return ask (shut_down, path, device) == ANSWER_YES
                   || volume_fail (error, CLUSTER_ERROR_FAILED, _ ("cannot shut down the file system on '%s'"),
                                   entry->target);
        }
    }
  return TRUE;
}

static gboolean
leads_to (const char *directory, const char *name, dev_t device)
{
  g_autofree char *link = g_build_filename (directory, name, NULL);
  struct statx file;

  return statx (AT_FDCWD, link, AT_STATX_DONT_SYNC | AT_NO_AUTOMOUNT, STATX_TYPE, &file) == 0
         && (makedev (file.stx_dev_major, file.stx_dev_minor) == device
             || (S_ISBLK (file.stx_mode) && makedev (file.stx_rdev_major, file.stx_rdev_minor) == device));
}

static gboolean
uses_device (const char *task, dev_t device)
{
  g_autofree char *directory = g_build_filename (task, "fd", NULL);
  g_autofree char *mapping = g_strdup_printf ("^\\S+ \\S+ \\S+ %02x:%02x ", major (device), minor (device));
  g_autoptr (GDir) files = g_dir_open (directory, 0, NULL);
  const char *name;

  while (files != NULL && (name = g_dir_read_name (files)) != NULL)
    if (leads_to (directory, name, device))
      return TRUE;
  return leads_to (task, "cwd", device) || leads_to (task, "root", device) || file_matches (task, "maps", mapping);
}

/* Uses the first live thread, because a main thread that has exited shows no files. A page fault that waits for the
 * device can lock the list of mappings, so a process that is blocked and cannot be examined counts as a user.
 * So does one that waits in sync(2), which holds no file and cannot fail. */
static Answer
examine (pid_t pid, dev_t device)
{
  g_autofree char *pattern = g_strdup_printf ("/proc/%d/task/*", (int) pid);
  g_autofree char *in_sync = g_strdup_printf ("^%d ", SYS_sync);
  g_auto (glob_t) tasks = { 0 };
  Answer result = ANSWER_NO;

  glob (pattern, GLOB_NOSORT, NULL, &tasks);
  for (gsize i = 0; i < tasks.gl_pathc; i++)
    {
      g_autofree char *link = g_build_filename (tasks.gl_pathv[i], "exe", NULL),
                      *program = g_file_read_link (link, NULL);

      if (program == NULL)
        continue;
      result = ask (uses_device, tasks.gl_pathv[i], device);
      break;
    }
  for (gsize i = 0; result != ANSWER_YES && i < tasks.gl_pathc; i++)
    if (file_matches (tasks.gl_pathv[i], "status", "^State:\\sD")
        && (result == ANSWER_NONE || file_matches (tasks.gl_pathv[i], "syscall", in_sync)))
      result = ANSWER_YES;
  return result;
}

/* Adds to @killed. Returns whether every process could be examined. */
static gboolean
kill_round (dev_t device, GArray *killed)
{
  g_autoptr (GDir) processes = g_dir_open ("/proc", 0, NULL);
  gboolean is_complete = processes != NULL;
  const char *name;

  while (processes != NULL && (name = g_dir_read_name (processes)) != NULL)
    {
      pid_t pid = (pid_t) g_ascii_strtoll (name, NULL, 10);
      gboolean is_skipped = pid <= 1 || pid == getpid ();
      Answer result;

      for (guint i = 0; i < killed->len; i++)
        is_skipped |= g_array_index (killed, pid_t, i) == pid;
      result = is_skipped ? ANSWER_NO : examine (pid, device);
      if (result == ANSWER_YES && (kill (pid, SIGKILL) == 0 || errno == ESRCH))
        g_array_append_val (killed, pid);
      else if (result != ANSWER_NO)
        is_complete = FALSE;
    }
  return is_complete;
}

static gboolean
kill_users (const VolumeSite *site, dev_t device, GError **error)
{
  g_autoptr (GArray) killed = g_array_new (FALSE, FALSE, sizeof (pid_t));
  g_autofree char *names = NULL;
  gboolean is_complete;
  guint n_rounds = 0, n_before;

  do
    {
      n_before = killed->len;
      is_complete = kill_round (device, killed);
    }
  while (killed->len > n_before && ++n_rounds < ROUNDS_MAX);
  names = mount_users_describe (killed);
  if (killed->len > 0)
    cluster_resource_log (site->resource, G_LOG_LEVEL_WARNING,
                          _ ("killed the processes that used the suspended volume: %s"), names);
  return (is_complete && killed->len == n_before)
         || volume_fail (error, CLUSTER_ERROR_BUSY, _ ("some processes may still use the suspended volume"));
}

static gboolean
is_loop_on (const char *path, dev_t device)
{
  struct loop_info64 info = { 0 };
  int fd = open (path, O_RDONLY | O_CLOEXEC);
  gboolean is_on = fd >= 0 && ioctl (fd, LOOP_GET_STATUS64, &info) == 0
                   && (info.lo_device == device || info.lo_rdevice == device)
                   && (info.lo_flags & LO_FLAGS_READ_ONLY) == 0;

  if (fd >= 0)
    close (fd);
  return is_on;
}

static char *
find_loop (dev_t device)
{
  g_auto (glob_t) loops = { 0 };

  glob ("/dev/loop[0-9]*", 0, NULL, &loops);
  for (gsize i = 0; i < loops.gl_pathc; i++)
    if (ask (is_loop_on, loops.gl_pathv[i], device) != ANSWER_NO)
      return g_strdup (loops.gl_pathv[i]);
  return NULL;
}

/* The users of an overlay show its device number, and an iSCSI target can write without a waiting thread. */
static char *
find_stacked (dev_t device)
{
  g_autoptr (GPtrArray) table = mount_table_read (MOUNT_OWN_PROCESS);
  g_auto (glob_t) stores = { 0 };

  glob ("/sys/kernel/config/target/core/fileio_*/*/", 0, NULL, &stores);
  for (guint i = 0; i < table->len; i++)
    {
      const MountEntry *entry = table->pdata[i];
      g_autofree char *path = g_regex_escape_string (entry->target, -1);
      g_autofree char *pattern = g_strdup_printf ("(upperdir=|File: )%s/", path);

      if (entry->device != device)
        continue;
      if (file_matches (MOUNT_OWN_PROCESS, "mountinfo", pattern))
        return g_strdup ("overlayfs");
      for (gsize j = 0; j < stores.gl_pathc; j++)
        if (file_matches (stores.gl_pathv[j], "info", pattern))
          return g_strdup (stores.gl_pathv[j]);
    }
  return NULL;
}

static gboolean
is_busy_file_server (const char *process)
{
  ClusterProcStat status;

  return cluster_proc_stat_read ((pid_t) g_ascii_strtoll (process + strlen ("/proc/"), NULL, 10), &status)
         && status.parent == KTHREADD_PID && (status.state == 'D' || status.state == 'R')
         && g_regex_match_simple ("^(nfsd|kworker.*\\+(ksmbd|nvmet).*)$", status.name, G_REGEX_RAW, 0);
}

/* Removing an export does not end a request in progress, so look for a kernel thread that never becomes idle. */
static char *
find_file_server (void)
{
  g_auto (glob_t) processes = { 0 };

  glob ("/proc/[0-9]*", GLOB_NOSORT, NULL, &processes);
  for (gsize i = 0; i < processes.gl_pathc; i++)
    for (guint n = 1; is_busy_file_server (processes.gl_pathv[i]); n++)
      {
        if (n == SERVER_SAMPLES)
          return g_strdup (_ ("the kernel's file server"));
        g_usleep (PAUSE_US);
      }
  return NULL;
}

gboolean
volume_users_silence (const VolumeSite *site, GError **error)
{
  dev_t device = volume_root_get_device (site);
  g_autofree char *user = NULL;
  gboolean is_shut_down;

  if (device == 0)
    return TRUE;
  is_shut_down = shut_down_anywhere (device, error);
  if (!kill_users (site, device, is_shut_down ? error : NULL) || !is_shut_down)
    return FALSE;
  user = find_loop (device);
  if (user == NULL)
    user = find_stacked (device);
  if (user == NULL)
    user = find_file_server ();
  return user == NULL
         || volume_fail (
           error, CLUSTER_ERROR_BUSY,
           _ ("%s could acknowledge writes that the other node lacks, so the volume stays suspended; reset this node"),
           user);
}

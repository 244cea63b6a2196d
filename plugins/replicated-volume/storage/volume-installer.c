/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <fts.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/fanotify.h>
#include <sys/inotify.h>
#include <sys/pidfd.h>
#include <unistd.h>

#include "cluster-proc-stat.h"
#include "volume-installer.h"
#include "volume-originals.h"

/*
 * The immutable flag cannot tell a package's script from any other writer, but fanotify(7) can. It watches single
 * directories, because a mark on their file system would make every program of the node wait for this process.
 */

/* The guard's descriptors */
enum
{
  OPENS,
  NEW_ENTRIES,
  INSTALLER,
  ROOT,
  N_FDS
};

/* It starts at a descriptor, so it never reaches a volume that is mounted meanwhile. */
static gboolean
mark_directories (const int *fds)
{
  g_autofree char *root = g_strdup_printf ("/proc/self/fd/%d/.", fds[ROOT]);
  FTS *walk = fts_open ((char *[]){ root, NULL }, FTS_PHYSICAL | FTS_NOCHDIR, NULL);
  gboolean is_done = walk != NULL;
  FTSENT *entry;

  while (is_done && (entry = fts_read (walk)) != NULL)
    if (entry->fts_info != FTS_D)
      continue;
    else if (entry->fts_level > 0
             && (entry->fts_statp->st_dev != entry->fts_parent->fts_statp->st_dev
                 || g_str_has_prefix (entry->fts_name, VOLUME_ORIGINALS_SUFFIX)))
      fts_set (walk, entry, FTS_SKIP);
    else
      is_done =
        fanotify_mark (fds[OPENS], FAN_MARK_ADD, FAN_OPEN_PERM | FAN_EVENT_ON_CHILD, AT_FDCWD, entry->fts_path) == 0
        && inotify_add_watch (fds[NEW_ENTRIES], entry->fts_path, IN_CREATE | IN_MOVED_TO) >= 0;
  if (walk != NULL)
    fts_close (walk);
  return is_done;
}

static gboolean
descends_from (pid_t pid, pid_t ancestor)
{
  ClusterProcStat stat;

  while (pid != ancestor && cluster_proc_stat_read (pid, &stat))
    pid = stat.parent;
  return pid == ancestor;
}

/* The event does not have the mode of the open. The kernel grants a read lease only if nobody opens the file to write.
 */
static gboolean
is_only_read (int fd)
{
  return fcntl (fd, F_SETLEASE, F_RDLCK) == 0 && fcntl (fd, F_SETLEASE, F_UNLCK) == 0;
}

static void
answer_open (int opens, pid_t installer)
{
  struct fanotify_event_metadata event;
  struct fanotify_response response;

  if (read (opens, &event, sizeof event) != sizeof event || event.fd < 0)
    return;
  response.fd = event.fd;
  response.response = descends_from (event.pid, installer) || is_only_read (event.fd) ? FAN_ALLOW : FAN_DENY;
  if (write (opens, &response, sizeof response) < 0)
    _exit (EXIT_FAILURE);
  close (event.fd);
}

static void
follow_directories (const int *fds)
{
  union
  {
    struct inotify_event first;
    char bytes[4096];
  } events;
  ssize_t size = read (fds[NEW_ENTRIES], &events, sizeof events);
  gboolean has_directory = FALSE;

  for (ssize_t at = 0; at < size;)
    {
      const struct inotify_event *event = (const void *) (events.bytes + at);

      has_directory |= (event->mask & (IN_ISDIR | IN_Q_OVERFLOW)) != 0;
      at += (ssize_t) (sizeof *event + event->len);
    }
  if (has_directory)
    mark_directories (fds);
}

/* It must hold none of its parent's locks and pipes, and no signal from the terminal may stop it. */
[[noreturn]] static void
run_guard (const int *fds, pid_t installer)
{
  struct pollfd sources[] = { [OPENS] = { .fd = fds[OPENS], .events = POLLIN },
                              [NEW_ENTRIES] = { .fd = fds[NEW_ENTRIES], .events = POLLIN },
                              [INSTALLER] = { .fd = fds[INSTALLER], .events = POLLIN } };
  int last = MAX (MAX (fds[OPENS], fds[NEW_ENTRIES]), MAX (fds[INSTALLER], fds[ROOT]));

  setsid ();
  (void) signal (SIGIO, SIG_IGN); /* the kernel sends it when a writer meets the lease */
  closefrom (last + 1);
  for (int fd = 0; fd < last; fd++)
    if (fd != fds[OPENS] && fd != fds[NEW_ENTRIES] && fd != fds[INSTALLER] && fd != fds[ROOT])
      close (fd);
  while (poll (sources, G_N_ELEMENTS (sources), -1) > 0 && sources[INSTALLER].revents == 0)
    if (sources[NEW_ENTRIES].revents != 0)
      follow_directories (fds);
    else
      answer_open (fds[OPENS], installer);
  _exit (EXIT_SUCCESS);
}

gboolean
volume_installer_guard (int installer, int directory)
{
  const int fds[N_FDS] = { [OPENS] = fanotify_init (FAN_CLASS_CONTENT | FAN_NONBLOCK, O_RDONLY | O_LARGEFILE),
                           [NEW_ENTRIES] = inotify_init (),
                           [INSTALLER] = pidfd_open (installer, 0),
                           [ROOT] = directory };
  pid_t guard = fds[INSTALLER] >= 0 && mark_directories (fds) ? fork () : -1;
  int code = errno;

  if (guard == 0)
    run_guard (fds, installer);
  for (int i = 0; i < ROOT; i++)
    if (fds[i] >= 0)
      close (fds[i]);
  errno = code;
  return guard > 0;
}

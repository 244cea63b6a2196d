/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/fanotify.h>
#include <sys/mount.h>
#include <sys/pidfd.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "cluster-proc-stat.h"
#include "cluster-run.h"
#include "mount-table.h"
#include "volume-installer.h"
#include "volume-originals.h"
#include "volume-tool.h"

/*
 * dpkg shares its mount namespace with everybody, and the immutable flag cannot tell its scripts from other writers.
 * So the directory stays locked, and a copy is mounted on top. overlayfs serves only to make that copy a file system of
 * its own: no file can be renamed or linked into it, and one mark of fanotify(7) sees every open in it, also in new
 * subdirectories and other mount namespaces. The locked directory is not the lower layer, which would pass on its
 * flags.
 */

#define SOURCE "cluster-standby-packages"
#define COPY_TIMEOUT_MS 600000

/* The guard's descriptors */
enum
{
  OPENS,
  INSTALLER,
  ROOT,
  N_FDS
};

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

/* The mount outlasts an installer that is killed, and a working directory outlasts the mount. */
static void
make_read_only (int root)
{
  int settings = fspick (root, "", FSPICK_EMPTY_PATH);

  if (fsconfig (settings, FSCONFIG_SET_FLAG, "ro", NULL, 0) == 0)
    fsconfig (settings, FSCONFIG_CMD_RECONFIGURE, NULL, NULL, 0);
}

/* It must hold none of its parent's locks and pipes, and no signal from the terminal may stop it. */
[[noreturn]] static void
run_guard (const int *fds, pid_t installer)
{
  struct pollfd sources[] = { [OPENS] = { .fd = fds[OPENS], .events = POLLIN },
                              [INSTALLER] = { .fd = fds[INSTALLER], .events = POLLIN } };
  int last = MAX (fds[OPENS], MAX (fds[INSTALLER], fds[ROOT]));

  setsid ();
  (void) signal (SIGIO, SIG_IGN); /* the kernel sends it when a writer meets the lease */
  closefrom (last + 1);
  for (int fd = 0; fd < last; fd++)
    if (fd != fds[OPENS] && fd != fds[INSTALLER] && fd != fds[ROOT])
      close (fd);
  while (poll (sources, G_N_ELEMENTS (sources), -1) > 0 && sources[INSTALLER].revents == 0)
    answer_open (fds[OPENS], installer);
  make_read_only (fds[ROOT]);
  _exit (EXIT_SUCCESS);
}

static gboolean
start_guard (int root, pid_t installer)
{
  const int fds[N_FDS] = { [OPENS] = fanotify_init (FAN_CLASS_CONTENT | FAN_NONBLOCK, O_RDONLY | O_LARGEFILE),
                           [INSTALLER] = pidfd_open (installer, 0),
                           [ROOT] = root };
  pid_t guard = -1;

  if (fds[OPENS] >= 0 && fds[INSTALLER] >= 0
      && fanotify_mark (fds[OPENS], FAN_MARK_ADD | FAN_MARK_FILESYSTEM, FAN_OPEN_PERM, root, ".") == 0)
    guard = fork ();
  if (guard == 0)
    run_guard (fds, installer);
  for (int i = 0; i < ROOT; i++)
    if (fds[i] >= 0)
      close (fds[i]);
  return guard > 0;
}

static gboolean
add_layer (int settings, const char *store, const char *option)
{
  g_autofree char *directory = g_build_filename (store, option, NULL);

  return g_mkdir_with_parents (directory, 0700) == 0
         && fsconfig (settings, FSCONFIG_SET_STRING, option, directory, 0) == 0;
}

/* Returns a mount that is not attached yet, with the restrictions of @path. */
static int
create_mount (const char *path, const char *store)
{
  int settings = fsopen ("overlay", FSOPEN_CLOEXEC), root = -1;
  struct statvfs below;

  if (settings < 0)
    return -1;
  /* These flags of statvfs() and fsmount() have the same values. */
  if (statvfs (path, &below) == 0 && fsconfig (settings, FSCONFIG_SET_STRING, "source", SOURCE, 0) == 0
      && fsconfig (settings, FSCONFIG_SET_STRING, "index", "off", 0) == 0 && add_layer (settings, store, "lowerdir")
      && add_layer (settings, store, "upperdir") && add_layer (settings, store, "workdir")
      && fsconfig (settings, FSCONFIG_CMD_CREATE, NULL, NULL, 0) == 0)
    root = fsmount (settings, FSMOUNT_CLOEXEC, below.f_flag & (ST_NOSUID | ST_NODEV | ST_NOEXEC));
  close (settings);
  return root;
}

/* What earlier installers have written stays, because apt unpacks and configures a package in separate runs. */
static gboolean
update_copy (const char *path, const char *store, GError **error)
{
  static const char exclusion[] = "--exclude=/" VOLUME_ORIGINALS_SUFFIX "*";
  g_autofree char *from = g_strconcat (path, "/", NULL), *to = g_build_filename (store, "upperdir", NULL);

  return (g_mkdir_with_parents (store, 0700) == 0 || volume_fail_on_path (error, store))
         && cluster_run (&(ClusterRun){ .argv = CLUSTER_ARGV ("rsync", "--archive", "--update", "--one-file-system",
                                                              exclusion, from, to) },
                         COPY_TIMEOUT_MS, NULL, error);
}

gboolean
volume_installer_mount (int installer, const char *path, const char *store, GError **error)
{
  gboolean is_done;
  int root;

  if (!update_copy (path, store, error))
    return FALSE;
  root = create_mount (path, store);
  is_done =
    (root >= 0 && start_guard (root, installer) && move_mount (root, "", AT_FDCWD, path, MOVE_MOUNT_F_EMPTY_PATH) == 0)
    || volume_fail_on_path (error, path);
  if (root >= 0)
    close (root);
  return is_done;
}

gboolean
volume_installer_is_mounted (const char *path)
{
  g_autoptr (MountEntry) top = mount_table_find_target (path);

  return top != NULL && g_strcmp0 (top->source, SOURCE) == 0;
}

void
volume_installer_unmount (const char *path)
{
  if (volume_installer_is_mounted (path))
    umount2 (path, MNT_DETACH | UMOUNT_NOFOLLOW);
}

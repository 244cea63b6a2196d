/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-proc-mounts.h"
#include "cluster-process-cgroup.h"

/* How deep a program may have divided its own cgroup and still be listed; cgroup.kill has no such bound. */
#define DEPTH_MAX 16
/* How often a new cgroup may be removed by another process before it is opened */
#define OPEN_ATTEMPTS 1000

/* The cgroup of this process, found once: it does not change while a monitor lives, and must be found before rights are dropped. */
typedef struct
{
  ClusterProcessCgroupKind kind;
  char *directory;
  int fd;                /* of @directory, for openat() alone */
  gboolean is_delegated; /* by systemd, so that it is this process's alone */
} OwnCgroup;

/* Resource ID -> the cgroup of a systemd unit that belongs to its process tree */
static GHashTable *units;
static GMutex units_lock;

/* The path of @pid in the hierarchy whose line in /proc/PID/cgroup begins, after the number, with @controllers */
static char *
find_path (pid_t       pid,
           const char *controllers)
{
  g_autofree char *file = pid != 0 ? g_strdup_printf ("/proc/%d/cgroup", pid) : g_strdup ("/proc/self/cgroup");
  g_autofree char *text = NULL;
  g_auto(GStrv) lines = NULL;

  if (!g_file_get_contents (file, &text, NULL, NULL))
    return NULL;
  lines = g_strsplit (text, "\n", -1);
  for (guint i = 0; lines[i] != NULL; i++)
    {
      const char *rest = strchr (lines[i], ':');

      if (rest != NULL && g_str_has_prefix (rest, controllers))
        return g_strdup (rest + strlen (controllers));
    }
  return NULL;
}

/* Returns the directory of the cgroup @own_path below @mount, or NULL. Only a part of the hierarchy may be mounted. */
static char *
locate (struct libmnt_fs *mount,
        const char       *own_path)
{
  const char *root = mnt_fs_get_root (mount);

  if (!g_str_has_prefix (own_path, root))
    return NULL;
  return g_build_filename (mnt_fs_get_target (mount), own_path + (g_str_equal (root, "/") ? 0 : strlen (root)), NULL);
}

static char *
find_directory (pid_t       pid,
                const char *controllers,
                const char *type,
                const char *option)
{
  g_autofree char *own_path = find_path (pid, controllers);
  g_autoptr(GPtrArray) mounts = cluster_proc_mounts_read ("/proc/self/mountinfo");
  char *directory = NULL;

  for (guint i = 0; own_path != NULL && directory == NULL && i < mounts->len; i++)
    if (mnt_fs_match_fstype (mounts->pdata[i], type) && (option == NULL || mnt_fs_match_options (mounts->pdata[i], option)))
      directory = locate (mounts->pdata[i], own_path);
  return directory;
}

static gboolean
has_delegation_mark (const char *directory,
                     const char *name)
{
  char value[8];
  ssize_t size = getxattr (directory, name, value, sizeof value);

  return size == 1 && value[0] == '1';
}

/* Where systemd does not clean up after a service that was killed with all its monitors, its empty cgroups are still there. */
static void
remove_left (const char *directory)
{
  g_autoptr(GDir) folder = g_dir_open (directory, 0, NULL);
  const char *name;

  while (folder != NULL && (name = g_dir_read_name (folder)) != NULL)
    if (g_str_has_prefix (name, "resource-"))
      {
        g_autofree char *path = g_build_filename (directory, name, NULL);

        rmdir (path);
      }
}

/* systemd owns every cgroup it has not delegated; where it does not run, what is writable is ours. */
static gboolean
take (OwnCgroup                *own,
      ClusterProcessCgroupKind  kind,
      const char               *directory)
{
  g_autofree char *procs = NULL;

  if (directory == NULL)
    return FALSE;
  procs = g_build_filename (directory, "cgroup.procs", NULL);
  if (access (directory, W_OK) != 0 || access (procs, W_OK) != 0)
    return FALSE;
  own->is_delegated = has_delegation_mark (directory, "user.delegate") || has_delegation_mark (directory, "trusted.delegate");
  if (!own->is_delegated && access ("/run/systemd/system", F_OK) == 0)
    return FALSE;
  if (!own->is_delegated)
    remove_left (directory);
  own->kind = kind;
  own->directory = g_strdup (directory);
  own->fd = open (directory, O_PATH | O_DIRECTORY | O_CLOEXEC);
  return TRUE;
}

static gpointer
find_own (gpointer data)
{
  OwnCgroup *own = g_new0 (OwnCgroup, 1);
  g_autofree char *unified = NULL;
  g_autofree char *legacy = NULL;
  const char *wish = g_getenv ("CLUSTER_PROCESS_TREE");

  if (g_strcmp0 (wish, "session") == 0)
    return own;
  unified = find_directory (0, "::", "cgroup2", NULL);
  if (g_strcmp0 (wish, "cgroup-v1") != 0 && take (own, CLUSTER_PROCESS_CGROUP_V2, unified))
    return own;
  legacy = find_directory (0, ":name=systemd:", "cgroup", "name=systemd");
  take (own, CLUSTER_PROCESS_CGROUP_V1, legacy);
  return own;
}

static OwnCgroup *
get_own (void)
{
  static GOnce once = G_ONCE_INIT;

  return g_once (&once, find_own, NULL);
}

static char *
build_path (const char *resource_id,
            const char *file)
{
  g_autofree char *folder = g_strconcat ("resource-", resource_id, NULL);

  return g_build_filename (get_own ()->directory, folder, file, NULL);
}

static char *
dup_unit_directory (const char *resource_id)
{
  G_GNUC_UNUSED g_autoptr(GMutexLocker) locker = g_mutex_locker_new (&units_lock);

  return units != NULL ? g_strdup (g_hash_table_lookup (units, resource_id)) : NULL;
}

/**
 * cluster_process_cgroup_get_kind: (skip)
 *
 * Looks for a cgroup of this process that may be divided, once. The environment variable CLUSTER_PROCESS_TREE (`session`, `cgroup-v1`) restricts it,
 * for machines where a hierarchy is not to be touched.
 *
 * Returns: which kind of cgroup process trees are kept in
 */
ClusterProcessCgroupKind
cluster_process_cgroup_get_kind (void)
{
  return get_own ()->kind;
}

/**
 * cluster_process_cgroup_delegate: (skip)
 * @uid: user that will divide the cgroup
 * @gid: its group
 * @error: %CLUSTER_ERROR_FAILED
 *
 * Hands this process's cgroup to a user it is about to become. A cgroup that systemd did not delegate is shared with other processes: it is not handed
 * over but given up, and process trees are then kept without it. Call before any other thread runs.
 *
 * Source: the kernel's cgroup-v2.rst, "Model of Delegation".
 *
 * Returns: %FALSE when a cgroup of our own could not be handed over
 */
gboolean
cluster_process_cgroup_delegate (uid_t    uid,
                                 gid_t    gid,
                                 GError **error)
{
  static const char *const files[] = { "", "cgroup.procs", "cgroup.subtree_control", "tasks" };
  OwnCgroup *own = get_own ();

  if (!own->is_delegated)
    own->kind = CLUSTER_PROCESS_CGROUP_NONE;
  for (gsize i = 0; own->kind != CLUSTER_PROCESS_CGROUP_NONE && i < G_N_ELEMENTS (files); i++)
    {
      g_autofree char *path = g_build_filename (own->directory, files[i], NULL);

      if (chown (path, uid, gid) != 0 && errno != ENOENT)
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                       _("cannot change the owner of cgroup %s to user %u: %s; run the resource monitor as root"),
                       path, (guint) uid, g_strerror (errno));
          return FALSE;
        }
    }
  return TRUE;
}

/* Writing a process's number to v1's cgroup.procs waits until no thread of the machine forks or ends (up to tens of milliseconds); to its list of
 * tasks "0", which is the writer, does not. Who enters has one thread, so that it is the same. Source: cgroup_procs_write_start() of Linux 6.0. */
#define V1_FILE "tasks"

static gboolean
is_swept (int error_number)
{
  return error_number == ENOENT || error_number == ENODEV;
}

/**
 * cluster_process_cgroup_open: (skip)
 * @resource_id: a resource
 * @error: %CLUSTER_ERROR_FAILED when the cgroup cannot be made
 *
 * Makes the resource's cgroup when there is none yet.
 *
 * Returns: v2: its directory; v1: its list of tasks, open for writing; -1 with @error
 */
int
cluster_process_cgroup_open (const char  *resource_id,
                             GError     **error)
{
  const OwnCgroup *own = get_own ();
  gboolean is_v2 = own->kind == CLUSTER_PROCESS_CGROUP_V2;
  int flags = is_v2 ? O_RDONLY | O_DIRECTORY | O_CLOEXEC : O_WRONLY | O_CLOEXEC;
  char folder[NAME_MAX];
  char target[NAME_MAX];
  int fd;

  g_snprintf (folder, sizeof folder, "resource-%s", resource_id);
  g_snprintf (target, sizeof target, "resource-%s%s", resource_id, is_v2 ? "" : "/" V1_FILE);
  fd = openat (own->fd, target, flags);
  /* Another process that divides the same cgroup may just be removing those that are empty. */
  for (guint i = 0; i < OPEN_ATTEMPTS && fd < 0 && is_swept (errno); i++)
    if (mkdirat (own->fd, folder, 0755) == 0 || errno == EEXIST)
      fd = openat (own->fd, target, flags);
    else
      break;
  if (fd < 0)
    {
      int error_number = errno;
      g_autofree char *directory = build_path (resource_id, NULL);

      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                   _("cannot create cgroup %s: %s; check the cgroup limits and the unit's Delegate= setting"),
                   directory, g_strerror (error_number));
    }
  return fd;
}

/**
 * cluster_process_cgroup_exists: (skip)
 * @resource_id: a resource
 *
 * Returns: whether the resource has a cgroup, which may be empty
 */
gboolean
cluster_process_cgroup_exists (const char *resource_id)
{
  g_autofree char *folder = g_strconcat ("resource-", resource_id, NULL);
  g_autofree char *unit = dup_unit_directory (resource_id);

  return unit != NULL || (get_own ()->kind != CLUSTER_PROCESS_CGROUP_NONE && faccessat (get_own ()->fd, folder, F_OK, 0) == 0);
}

static void
read_processes (const char *directory,
                GArray     *pids)
{
  g_autofree char *path = g_build_filename (directory, "cgroup.procs", NULL);
  g_autofree char *text = NULL;
  char *at;

  if (!g_file_get_contents (path, &text, NULL, NULL))
    return;
  at = text;
  while (*at != '\0')
    {
      pid_t pid = (pid_t) strtol (at, &at, 10);

      if (pid > 0)
        g_array_append_val (pids, pid);
      while (*at == '\n')
        at++;
    }
}

/* A folder has two links, and one for each folder in it: quicker than to ask each of its dozens of files what it is. */
static gboolean
is_divided (const char *directory)
{
  struct stat status;

  return stat (directory, &status) != 0 || status.st_nlink != 2;
}

static void
walk (const char *directory,
      guint       depth,
      GArray     *pids,
      gboolean    is_removing)
{
  g_autoptr(GDir) folder = NULL;
  const char *name;

  if (pids != NULL)
    read_processes (directory, pids);
  folder = depth < DEPTH_MAX && is_divided (directory) ? g_dir_open (directory, 0, NULL) : NULL;
  while (folder != NULL && (name = g_dir_read_name (folder)) != NULL)
    {
      g_autofree char *path = g_build_filename (directory, name, NULL);

      if (g_file_test (path, G_FILE_TEST_IS_DIR))
        walk (path, depth + 1, pids, is_removing);
    }
  if (is_removing)
    rmdir (directory);
}

/**
 * cluster_process_cgroup_list: (skip)
 * @resource_id: a resource
 *
 * Returns: (transfer full): every process in the resource's cgroup and those below it, zombies not
 */
GArray *
cluster_process_cgroup_list (const char *resource_id)
{
  GArray *pids = g_array_new (FALSE, FALSE, sizeof (pid_t));
  g_autofree char *directory = build_path (resource_id, NULL);
  g_autofree char *unit = dup_unit_directory (resource_id);

  walk (directory, 0, pids, FALSE);
  if (unit != NULL)
    walk (unit, 0, pids, FALSE);
  return pids;
}

/* Adds the processes of the cgroup @directory, and of those below it, to @pids. */
void
cluster_process_cgroup_collect (const char *directory,
                                GArray     *pids)
{
  walk (directory, 0, pids, FALSE);
}

/* Returns: (nullable): the directory of systemd's root slice */
char *
cluster_process_cgroup_dup_root (void)
{
  g_autofree char *init = get_own ()->kind == CLUSTER_PROCESS_CGROUP_V1 ? find_directory (1, ":name=systemd:", "cgroup", "name=systemd")
                                                                        : find_directory (1, "::", "cgroup2", NULL);

  return init != NULL ? g_path_get_dirname (init) : NULL;
}

static gboolean
kill_all (const char *directory)
{
  g_autofree char *path = g_build_filename (directory, "cgroup.kill", NULL);
  int fd = open (path, O_WRONLY | O_CLOEXEC);
  gboolean is_done;

  if (fd < 0)
    return FALSE;
  is_done = write (fd, "1", 1) == 1;
  close (fd);
  return is_done;
}

/**
 * cluster_process_cgroup_kill: (skip)
 * @resource_id: a resource
 *
 * Kills all of it in one step, also what forks meanwhile.
 *
 * Returns: %FALSE where the kernel cannot (v1, or before Linux 5.14): each process must be signalled
 */
gboolean
cluster_process_cgroup_kill (const char *resource_id)
{
  g_autofree char *directory = build_path (resource_id, NULL), *unit = dup_unit_directory (resource_id);
  gboolean is_done = unit == NULL || kill_all (unit);

  return kill_all (directory) && is_done;
}

/**
 * cluster_process_cgroup_remove_empty: (skip)
 * @resource_id: a resource
 *
 * The kernel removes a cgroup only if it has no process and no cgroup below it. That is cheaper than listing its processes.
 *
 * Returns: whether the resource's cgroup was removed
 */
gboolean
cluster_process_cgroup_remove_empty (const char *resource_id)
{
  g_autofree char *folder = g_strconcat ("resource-", resource_id, NULL);
  g_autofree char *unit = dup_unit_directory (resource_id);

  return unit == NULL && unlinkat (get_own ()->fd, folder, AT_REMOVEDIR) == 0;
}

/**
 * cluster_process_cgroup_remove: (skip)
 * @resource_id: a resource
 *
 * Removes the resource's cgroup if it is empty.
 */
void
cluster_process_cgroup_remove (const char *resource_id)
{
  g_autofree char *directory = build_path (resource_id, NULL);

  cluster_process_cgroup_remove_unit (resource_id);
  if (rmdir (directory) != 0 && errno != ENOENT)
    walk (directory, 0, NULL, TRUE);
}

/* Makes the cgroup of @unit a part of the resource's process tree, until that is found empty. Fails unless @pid runs in it. The unit must be bound to the
 * monitor's, because no other process knows of it. */
gboolean
cluster_process_cgroup_add_unit (const char *resource_id,
                                 const char *unit,
                                 pid_t       pid)
{
  char *directory = get_own ()->kind == CLUSTER_PROCESS_CGROUP_V2 ? find_directory (pid, "::", "cgroup2", NULL)
                                                                  : find_directory (pid, ":name=systemd:", "cgroup", "name=systemd");
  G_GNUC_UNUSED g_autoptr(GMutexLocker) locker = g_mutex_locker_new (&units_lock);

  if (directory == NULL || !g_str_has_suffix (directory, unit))
    {
      g_free (directory);
      return FALSE;
    }
  if (units == NULL)
    units = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  g_hash_table_insert (units, g_strdup (resource_id), directory);
  return TRUE;
}

void
cluster_process_cgroup_remove_unit (const char *resource_id)
{
  G_GNUC_UNUSED g_autoptr(GMutexLocker) locker = g_mutex_locker_new (&units_lock);

  if (units != NULL)
    g_hash_table_remove (units, resource_id);
}

/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <signal.h>

#include "cluster-error.h"
#include "mount-binlog.h"
#include "mount-durability.h"
#include "mount-nesting.h"
#include "mount-note.h"
#include "mount-source.h"
#include "mount-stop.h"
#include "mount-table.h"
#include "mount-tool.h"
#include "mount-users.h"

#define FIRST_PAUSE_MS 20
#define LAST_PAUSE_MS 500
/* What is killed has ended soon after, unless it waits for a device. */
#define KILL_MS 5000
/* umount(8) itself waits until everything is written. */
#define UNMOUNT_MS 120000
#define TERMINATE_UNMOUNT_MS 10000
#define STUCK_ROUNDS 3
/* Ends the attempts if something keeps making copies. */
#define COPIES_MAX 1000

typedef struct
{
  ClusterResource *resource;
  const MountOptions *options;
  MountSource source;
  MountScope *scope;
  gboolean is_final;
  gboolean is_killing;
  guint checkpoint;
  guint n_copies; /* unmounted so far */
  guint n_stuck;  /* rounds in which no user was found and no copy could be unmounted */
  gint64 deadline; /* monotonic, us; 0: nobody was asked to end yet */
} MountStop;

static gboolean
is_mounted (const MountStop *self)
{
  g_autoptr(GPtrArray) table = mount_table_read (MOUNT_OWN_PROCESS);
  const MountEntry *entry = mount_table_get_own (table, self->options->mount_point, self->source.path, self->source.is_block);

  if (entry == NULL)
    return FALSE;
  /* Only a device is known again for certain: a bound directory may have been replaced, and a server's name be spelt otherwise. */
  if ((self->source.path == NULL || !self->source.is_block) && cluster_resource_was_started (self->resource))
    return TRUE;
  return self->source.path != NULL && mount_entry_is_of (entry, self->source.path);
}

/* umount(8) goes by path, and would take the mount on top instead. */
static gboolean
check_visible (const MountStop  *self,
               GError          **error)
{
  g_autoptr(GPtrArray) table = mount_table_read (MOUNT_OWN_PROCESS);
  const MountEntry *entry = mount_table_get_own (table, self->options->mount_point, self->source.path, self->source.is_block);

  return entry == NULL || mount_nesting_check_visible (table, entry, error);
}

static gboolean
may_signal (const MountStop *self)
{
  return !g_str_equal (self->options->kill_users, "none");
}

static void
pause_ms (guint         milliseconds,
          GCancellable *cancellable)
{
  GPollFD fd = { .fd = -1 };

  if (cancellable == NULL || !g_cancellable_make_pollfd (cancellable, &fd))
    {
      g_usleep (milliseconds * 1000);
      return;
    }
  g_poll (&fd, 1, (int) milliseconds);
  g_cancellable_release_fd (cancellable);
}

/* Returns: whether there is more to wait for */
static gboolean
press_users (MountStop *self,
             GArray    *users)
{
  gboolean may_kill = g_str_equal (self->options->kill_users, "kill");

  if (self->deadline == 0)
    self->deadline = g_get_monotonic_time () + (self->is_final ? 0 : self->options->stop_timeout_ms * G_TIME_SPAN_MILLISECOND);
  if (g_get_monotonic_time () >= self->deadline)
    {
      if (!may_kill || self->is_killing)
        return FALSE;
      self->is_killing = TRUE;
      self->deadline = g_get_monotonic_time () + KILL_MS * G_TIME_SPAN_MILLISECOND;
    }
  if (users->len > 0 && self->is_killing)
    {
      g_autofree char *text = mount_users_describe (users);

      cluster_resource_log (self->resource, G_LOG_LEVEL_WARNING, _("killing the processes that use '%s': %s"), self->options->mount_point, text);
      mount_users_signal (users, SIGKILL);
    }
  else if (users->len > 0 && may_signal (self))
    mount_users_signal (users, SIGTERM);
  return TRUE;
}

static void
report_waiting (MountStop *self)
{
  if (!self->is_final) /* StopTimeoutMs is its limit */
    cluster_resource_report (self->resource, ++self->checkpoint, _("waiting for the processes that use '%s' to exit"), self->options->mount_point);
}

static void
set_busy_error (const MountStop  *self,
                GArray           *users,
                const GError     *problem,
                GError          **error)
{
  g_autofree char *text = mount_users_describe (users);
  g_autoptr(GPtrArray) table = mount_table_read (MOUNT_OWN_PROCESS);
  const MountEntry *below = mount_table_get_below (table, self->options->mount_point, MOUNT_ANY_PARENT);

  if (users->len > 0)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("'%s' is in use by %s; stop these processes, or set KillUsers to 'kill'"),
                 self->options->mount_point, text);
  else if (below != NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("cannot unmount '%s' because another file system is mounted below it; run: umount '%s'"),
                 self->options->mount_point, below->target);
  else
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                 _("cannot unmount '%s': %s; check for nested mounts, swap files, NFS exports and loop devices"),
                 self->options->mount_point, problem->message);
}

/* Returns: whether it is mounted no longer */
static gboolean
unmount (MountStop  *self,
         GError    **error)
{
  GCancellable *cancellable = self->is_final ? NULL : cluster_resource_get_cancellable (self->resource);
  guint timeout_ms = self->is_final ? TERMINATE_UNMOUNT_MS : UNMOUNT_MS;
  guint pause = FIRST_PAUSE_MS;

  while (is_mounted (self))
    {
      g_autoptr(GError) problem = NULL;
      g_autoptr(GArray) users = NULL;

      if (g_cancellable_set_error_if_cancelled (cancellable, error) || !check_visible (self, error))
        return FALSE;
      /* Without a block device, the users of a copy in another namespace can only be recognized while it is still mounted here. */
      if (!self->source.is_block && may_signal (self))
        users = mount_users_list (self->scope);
      if ((users == NULL || users->len == 0) && (mount_tool_unmount (self->resource, self->options, FALSE, timeout_ms, &problem) || !is_mounted (self)))
        continue;
      if (users == NULL)
        users = mount_users_list (self->scope);
      if (press_users (self, users))
        {
          report_waiting (self);
          pause_ms (pause, cancellable);
          pause = MIN (2 * pause, LAST_PAUSE_MS);
        }
      else if (!self->options->is_lazy)
        {
          set_busy_error (self, users, problem, error);
          return FALSE;
        }
      else
        {
          cluster_resource_log (self->resource, G_LOG_LEVEL_WARNING, _("'%s' is still in use and was only detached (lazy unmount)"),
                                self->options->mount_point);
          return mount_tool_unmount (self->resource, self->options, TRUE, timeout_ms, error);
        }
    }
  return TRUE;
}

/* Returns: whether a copy that no process uses was removed */
static gboolean
unmount_copy (MountStop *self)
{
  GArray *copies = mount_scope_get_copies (self->scope);

  for (guint i = 0; i < copies->len && self->n_copies < COPIES_MAX; i++)
    {
      const MountCopy *copy = &g_array_index (copies, MountCopy, i);

      if (!mount_tool_unmount_copy (self->resource, copy->pid, copy->target, self->is_final ? TERMINATE_UNMOUNT_MS : UNMOUNT_MS, NULL))
        continue;
      cluster_resource_log (self->resource, G_LOG_LEVEL_INFO, _("unmounted the copy of '%s' on '%s' in the mount namespace of process %d"),
                            self->options->mount_point, copy->target, (int) copy->pid);
      self->n_copies++;
      /* The unmount may have propagated to other copies, and their paths then lead to other mounts. */
      return TRUE;
    }
  return FALSE;
}

/*
 * One round of getting the device back. A copy that cannot be unmounted may just have lost its last user, so the processes of its namespace
 * count as users only when it has stayed for a while. Returns: (transfer full) (nullable): who is in the way; NULL: a copy was removed
 */
static GArray *
find_obstacles (MountStop *self)
{
  g_autoptr(GArray) users = mount_users_list (self->scope);

  if (users->len > 0 || !may_signal (self))
    self->n_stuck = 0;
  else if (unmount_copy (self))
    return NULL;
  else if (++self->n_stuck > STUCK_ROUNDS)
    return mount_scope_list_holders (self->scope);
  return g_steal_pointer (&users);
}

static void
set_held_error (const MountStop  *self,
                GArray           *users,
                GError           *problem,
                GError          **error)
{
  GArray *copies = mount_scope_get_copies (self->scope);

  if (users->len > 0)
    set_busy_error (self, users, problem, error);
  else if (copies->len > 0)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("a copy of the mount in another namespace keeps '%s' in use; stop process %d, or run: umount --namespace %d "
                                                               "'%s'"),
                 self->source.path, (int) g_array_index (copies, MountCopy, 0).pid, (int) g_array_index (copies, MountCopy, 0).pid,
                 g_array_index (copies, MountCopy, 0).target);
  else
    g_propagate_prefixed_error (error, g_error_copy (problem), _("'%s' was unmounted, but its device was not released: "), self->options->mount_point);
}

/* A copy of the mount in another namespace, such as a container's, goes on writing when it is gone here. */
static gboolean
wait_until_free (MountStop  *self,
                 GError    **error)
{
  GCancellable *cancellable = self->is_final ? NULL : cluster_resource_get_cancellable (self->resource);
  gint64 deadline = g_get_monotonic_time () + KILL_MS * G_TIME_SPAN_MILLISECOND;
  g_autoptr(GError) problem = NULL;
  guint pause = FIRST_PAUSE_MS;

  while (!self->options->is_lazy && !mount_source_claim (&self->source, &problem))
    {
      g_autoptr(GArray) users = find_obstacles (self);
      /* On a busy node, the time can run out before the round that looks for namespaces. */
      gboolean may_wait = g_get_monotonic_time () < deadline || (self->n_stuck > 0 && self->n_stuck <= STUCK_ROUNDS);

      if (users != NULL && (g_cancellable_is_cancelled (cancellable) || !(users->len > 0 ? press_users (self, users) : may_wait)))
        {
          set_held_error (self, users, problem, error);
          return FALSE;
        }
      g_clear_error (&problem);
      if (users == NULL || users->len > 0)
        deadline = g_get_monotonic_time () + KILL_MS * G_TIME_SPAN_MILLISECOND;
      if (users == NULL)
        continue;
      if (users->len > 0)
        report_waiting (self);
      pause_ms (pause, cancellable);
      pause = MIN (2 * pause, LAST_PAUSE_MS);
    }
  return TRUE;
}

/**
 * mount_stop:
 * @resource: a resource
 * @options: its properties
 * @is_final: %FALSE: those who use it get StopTimeoutMs to end; %TRUE: none at all, and nothing cancels it
 * @error: %CLUSTER_ERROR_FAILED: it is still mounted, and who uses it; or this node still uses the device
 *
 * Unmounts it where it should be; what is mounted there instead of a device is left alone. With KillUsers, ends the processes that use it.
 *
 * Returns: whether it is mounted no longer
 */
gboolean
mount_stop (ClusterResource     *resource,
            const MountOptions  *options,
            gboolean             is_final,
            GError             **error)
{
  MountStop self = { .resource = resource, .options = options, .is_final = is_final };
  gboolean is_stopped;

  /* A device that is gone is still mounted; then the mount point alone tells. */
  if (!mount_note_read (resource, &self.source) && !mount_source_find (options, &self.source, NULL))
    {
      mount_source_clear (&self.source);
      self.source.is_block = FALSE;
    }
  if (is_mounted (&self) && !mount_options_has (options, "bind"))
    mount_binlog_unbind (options->mount_point);
  self.scope = mount_scope_new (options->mount_point, &self.source, options->is_exclusive);
  /* An earlier attempt may have unmounted it here, and not have got the device back. */
  is_stopped = (!options->is_exclusive && !is_mounted (&self) && !cluster_resource_was_started (resource))
               || (unmount (&self, error) && wait_until_free (&self, error));
  mount_scope_free (self.scope);
  mount_source_clear (&self.source);
  if (!is_stopped)
    return FALSE;
  mount_note_remove (resource);
  mount_durability_end (resource, options->mount_point);
  return TRUE;
}

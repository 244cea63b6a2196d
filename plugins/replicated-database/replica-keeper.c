/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <poll.h>

#include "cluster-error.h"
#include "replica-control.h"
#include "replica-follower.h"
#include "replica-keeper.h"
#include "replica-leader.h"
#include "replica-promotion.h"

/* After a change, the pause between rounds starts short and grows, until nothing is left to do. */
#define PAUSE_MIN_MS 20
#define PAUSE_MAX_MS 1000
/* Published values are written again after this time, in case somebody has deleted them. */
#define REPUBLISH_INTERVAL (10 * G_TIME_SPAN_SECOND)

typedef struct
{
  const ReplicaDriver *driver;
  GMutex lock; /* protects the members below, but not the contents of the instance */
  GCond changed;
  ReplicaInstance *instance; /* replaced by online; used only by the holder of the turn */
  GThread *thread;
  GCancellable *wakeup;
  gboolean is_taken;  /* somebody holds the turn */
  gboolean is_wanted; /* an entry point waits for the turn */
  gboolean is_stopping;
  gint64 changed_at;
  GError *failure;
  ClusterRole role;
} Keeper;

/* Call with the lock held. */
static void
wake (Keeper *keeper)
{
  keeper->changed_at = g_get_monotonic_time ();
  g_cancellable_cancel (keeper->instance->server->hurry);
  g_cancellable_cancel (keeper->wakeup);
}

static void
give_turn (Keeper *keeper)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&keeper->lock);

  keeper->is_taken = FALSE;
  keeper->role = keeper->instance->is_primary ? CLUSTER_ROLE_PRIMARY : CLUSTER_ROLE_REPLICA;
  g_cond_broadcast (&keeper->changed);
}

static gboolean
take_turn_for_thread (Keeper *keeper)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&keeper->lock);

  while ((keeper->is_taken || keeper->is_wanted) && !keeper->is_stopping)
    g_cond_wait (&keeper->changed, &keeper->lock);
  if (keeper->is_stopping)
    return FALSE;
  g_cancellable_reset (keeper->instance->server->hurry);
  g_cancellable_reset (keeper->wakeup);
  keeper->is_taken = TRUE;
  return TRUE;
}

static gboolean
take_turn (Keeper *keeper, gint64 deadline, GError **error)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&keeper->lock);

  keeper->is_wanted = TRUE;
  wake (keeper);
  while (keeper->is_taken && g_cond_wait_until (&keeper->changed, &keeper->lock, deadline))
    continue;
  keeper->is_wanted = FALSE;
  if (keeper->is_taken || keeper->is_stopping)
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("The instance is stopping or being rebuilt"));
      return FALSE;
    }
  g_cancellable_reset (keeper->instance->server->hurry);
  keeper->is_taken = TRUE;
  return TRUE;
}

static void
end_turn (Keeper *keeper)
{
  g_mutex_lock (&keeper->lock);
  wake (keeper);
  g_mutex_unlock (&keeper->lock);
  give_turn (keeper);
}

static void
fail (Keeper *keeper, GError *error)
{
  gboolean is_stopping;

  g_mutex_lock (&keeper->lock);
  is_stopping = keeper->is_stopping;
  keeper->failure = g_error_copy (error);
  g_mutex_unlock (&keeper->lock);
  if (!is_stopping)
    cluster_resource_signal_failure (keeper->instance->server->resource, "%s", error->message);
}

/* Returns FALSE if the resource has failed. */
static gboolean
run_round (Keeper *keeper)
{
  ReplicaInstance *instance = keeper->instance;
  gboolean was_settled = instance->is_settled;
  g_autoptr (GError) error = NULL;

  instance->is_settled = FALSE;
  if (!replica_server_check_running (instance->server, &error))
    instance->has_failed = TRUE;
  else if (instance->is_primary)
    replica_leader_step (instance, &error);
  else
    replica_follower_step (instance, &error);
  if (error != NULL && instance->has_failed)
    {
      fail (keeper, error);
      return FALSE;
    }
  if (error != NULL && !g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    replica_instance_set_status (instance, "%s", error->message);
  g_mutex_lock (&keeper->lock);
  if (was_settled && !instance->is_settled)
    keeper->changed_at = g_get_monotonic_time ();
  g_mutex_unlock (&keeper->lock);
  return TRUE;
}

/* Gives up the turn, and sleeps until the next round is due, the cluster changes or the server exits. An entry point
 * that closes the pidfd wakes this thread first. */
static void
rest (Keeper *keeper)
{
  ClusterProcess *process = keeper->instance->server->process;
  struct pollfd fds[] = {
    { .fd = g_cancellable_get_fd (keeper->wakeup), .events = POLLIN },
    { .fd = process != NULL ? cluster_process_get_pidfd (process) : -1, .events = POLLIN },
  };
  gint64 pause_ms = PAUSE_MAX_MS;

  g_mutex_lock (&keeper->lock);
  if (!keeper->instance->is_settled)
    pause_ms = (g_get_monotonic_time () - keeper->changed_at) / G_TIME_SPAN_MILLISECOND / 8;
  g_mutex_unlock (&keeper->lock);
  give_turn (keeper);
  poll (fds, G_N_ELEMENTS (fds), (int) CLAMP (pause_ms, PAUSE_MIN_MS, PAUSE_MAX_MS));
  g_cancellable_release_fd (keeper->wakeup);
}

static gpointer
keep (gpointer data)
{
  Keeper *keeper = data;
  gint64 published_at = g_get_monotonic_time ();

  while (take_turn_for_thread (keeper))
    {
      if (g_get_monotonic_time () - published_at > REPUBLISH_INTERVAL)
        {
          published_at = g_get_monotonic_time ();
          keeper->instance->score = 0;
          g_clear_pointer (&keeper->instance->state, g_free);
        }
      if (!run_round (keeper))
        {
          give_turn (keeper);
          break;
        }
      rest (keeper);
    }
  return NULL;
}

/* Returns the thread, which the caller must join. */
static GThread *
interrupt (Keeper *keeper)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&keeper->lock);

  keeper->is_stopping = TRUE;
  wake (keeper);
  g_cancellable_cancel (keeper->instance->server->ending);
  g_cond_broadcast (&keeper->changed);
  return g_steal_pointer (&keeper->thread);
}

static gboolean
check_clone (ClusterResource *resource, GError **error)
{
  if (cluster_resource_get_max_primaries (resource) == 1)
    return TRUE;
  g_set_error (
    error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
    _("Type %s needs a clone with one primary. To make it one, run: cluster group set %s Clone=yes PrimaryCount=1"),
       cluster_resource_get_type_name (resource), cluster_resource_get_group_name (resource));
  return FALSE;
}

static gboolean
look_at_data (ReplicaInstance *instance, GError **error)
{
  ReplicaServer *server = instance->server;

  if (!replica_server_prepare (server, error))
    return FALSE;
  instance->has_data = *server->marker.database != '\0';
  return instance->has_data || server->driver->inspect (server, &instance->has_data, error);
}

gpointer
replica_keeper_open (ClusterResource *resource, const ReplicaDriver *driver)
{
  Keeper *keeper = g_new0 (Keeper, 1);

  keeper->driver = driver;
  g_mutex_init (&keeper->lock);
  g_cond_init (&keeper->changed);
  keeper->instance = replica_instance_new (driver, resource);
  keeper->wakeup = g_cancellable_new ();
  return keeper;
}

void
replica_keeper_close (ClusterResource *resource)
{
  Keeper *keeper = cluster_resource_get_instance (resource);
  GThread *thread = interrupt (keeper);

  g_clear_pointer (&thread, g_thread_join);
  replica_instance_free (keeper->instance);
  g_object_unref (keeper->wakeup);
  g_clear_error (&keeper->failure);
  g_cond_clear (&keeper->changed);
  g_mutex_clear (&keeper->lock);
  g_free (keeper);
}

/* A replica needs a primary to copy from, and the cluster promotes only an instance that is online. The thread
 * therefore starts the server after this call has returned. */
ClusterResourceResult
replica_keeper_online (ClusterResource *resource, GError **error)
{
  Keeper *keeper = cluster_resource_get_instance (resource);

  if (!check_clone (resource, error))
    return CLUSTER_RESOURCE_NOT_ON_ANY_NODE;
  g_mutex_lock (&keeper->lock);
  replica_instance_free (keeper->instance);
  keeper->instance = replica_instance_new (keeper->driver, resource);
  keeper->is_stopping = FALSE;
  keeper->role = CLUSTER_ROLE_REPLICA;
  keeper->changed_at = g_get_monotonic_time ();
  g_clear_error (&keeper->failure);
  g_mutex_unlock (&keeper->lock);

  replica_instance_set_score (keeper->instance, REPLICA_SCORE_NONE);
  replica_instance_set_state (keeper->instance, "");
  if (!look_at_data (keeper->instance, error))
    return CLUSTER_RESOURCE_NOT_ON_THIS_NODE;
  g_mutex_lock (&keeper->lock);
  keeper->thread = g_thread_new ("replication", keep, keeper);
  g_mutex_unlock (&keeper->lock);
  return CLUSTER_RESOURCE_DONE;
}

ClusterResourceResult
replica_keeper_offline (ClusterResource *resource, GError **error)
{
  Keeper *keeper = cluster_resource_get_instance (resource);
  ReplicaServer *server = keeper->instance->server;
  GThread *thread = interrupt (keeper);

  g_clear_pointer (&thread, g_thread_join);
  g_cancellable_reset (server->ending);
  if (!server->driver->stop (server, error))
    return CLUSTER_RESOURCE_FAILED;
  cluster_process_tree_kill (resource);
  replica_instance_set_state (keeper->instance, "");
  return CLUSTER_RESOURCE_DONE;
}

void
replica_keeper_terminate (ClusterResource *resource)
{
  GThread *thread = interrupt (cluster_resource_get_instance (resource));

  cluster_process_tree_kill (resource);
  g_clear_pointer (&thread, g_thread_join);
  /* The thread may just have started a program. */
  cluster_process_tree_kill (resource);
  if (!cluster_process_tree_is_empty (resource))
    cluster_resource_signal_remains (resource, "%s",
                                     _("Processes of the database server cannot be killed. Check the node's storage"));
}

/* The thread checks the server at least once a second, and reports a failure at once. */
gboolean
replica_keeper_is_alive (ClusterResource *resource, GError **error)
{
  Keeper *keeper = cluster_resource_get_instance (resource);
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&keeper->lock);

  if (keeper->failure != NULL)
    g_propagate_error (error, g_error_copy (keeper->failure));
  return keeper->failure == NULL;
}

ClusterResourceResult
replica_keeper_promote (ClusterResource *resource, GError **error)
{
  Keeper *keeper = cluster_resource_get_instance (resource);
  ClusterResourceResult result;

  /* Elections are safe only while the primary role is exclusive, and PrimaryCount can change at any time. */
  if (!check_clone (resource, error)
      || !take_turn (keeper, replica_server_get_deadline (keeper->instance->server, g_get_monotonic_time ()), error))
    return CLUSTER_RESOURCE_NOT_ON_THIS_NODE;
  result = replica_promotion_promote (keeper->instance, error);
  if (result == CLUSTER_RESOURCE_FAILED)
    {
      g_mutex_lock (&keeper->lock);
      keeper->is_stopping = TRUE;
      g_mutex_unlock (&keeper->lock);
    }
  end_turn (keeper);
  return result;
}

ClusterResourceResult
replica_keeper_demote (ClusterResource *resource, GError **error)
{
  Keeper *keeper = cluster_resource_get_instance (resource);
  gboolean is_done;

  if (!take_turn (keeper, G_MAXINT64, error))
    return CLUSTER_RESOURCE_FAILED;
  is_done = !keeper->instance->is_primary || replica_promotion_demote (keeper->instance, error);
  end_turn (keeper);
  return is_done ? CLUSTER_RESOURCE_DONE : CLUSTER_RESOURCE_FAILED;
}

ClusterResourceResult
replica_keeper_notify (ClusterResource *resource, ClusterNotifyPhase phase, ClusterNotifyAction action, GError **error)
{
  Keeper *keeper = cluster_resource_get_instance (resource);

  if (phase == CLUSTER_NOTIFY_PRE && action == CLUSTER_NOTIFY_DEMOTE && keeper->driver->expect_demotion != NULL
      && replica_keeper_role (resource, NULL) == CLUSTER_ROLE_PRIMARY && take_turn (keeper, G_MAXINT64, NULL))
    {
      keeper->driver->expect_demotion (keeper->instance->server);
      end_turn (keeper);
    }
  else if (action == CLUSTER_NOTIFY_PROMOTE || phase == CLUSTER_NOTIFY_POST)
    {
      g_mutex_lock (&keeper->lock);
      wake (keeper);
      g_mutex_unlock (&keeper->lock);
    }
  return CLUSTER_RESOURCE_DONE;
}

ClusterRole
replica_keeper_role (ClusterResource *resource, GError **error)
{
  Keeper *keeper = cluster_resource_get_instance (resource);
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&keeper->lock);

  return keeper->role;
}

ClusterResourceResult
replica_keeper_control (ClusterResource *resource, const char *verb, GVariant *input, GVariant **output, GError **error)
{
  Keeper *keeper = cluster_resource_get_instance (resource);

  return replica_control_run (keeper->instance, verb, input, output, error);
}

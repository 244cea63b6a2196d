/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <poll.h>

#include "cluster-error.h"
#include "replica-control.h"
#include "replica-keeper.h"
#include "replica-promotion.h"
#include "replica-round.h"
#include "replica-transition.h"
#include "replica-upgrade.h"

/* After a change, the pause between rounds starts short and grows, until nothing is left to do. */
#define PAUSE_MIN_MS 20
#define PAUSE_MAX_MS 1000
#define OBSERVE_MS 200
#define LEND_WAIT (15 * G_TIME_SPAN_SECOND)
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
  gboolean is_online;
  gboolean is_refused; /* the data could not be taken over */
  gint64 changed_at;
  gint64 observed_at;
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
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&keeper->lock);

  keeper->is_taken = FALSE;
  keeper->role = keeper->instance->is_primary ? CLUSTER_ROLE_PRIMARY : CLUSTER_ROLE_REPLICA;
  g_cond_broadcast (&keeper->changed);
}

static gboolean
take_turn_for_thread (Keeper *keeper)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&keeper->lock);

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
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&keeper->lock);

  keeper->is_wanted = TRUE;
  wake (keeper);
  while (keeper->is_taken && g_cond_wait_until (&keeper->changed, &keeper->lock, deadline))
    continue;
  keeper->is_wanted = FALSE;
  g_cond_broadcast (&keeper->changed);
  if (keeper->is_taken || keeper->is_stopping || keeper->failure != NULL)
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("The instance is stopping or being rebuilt"));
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
  gboolean is_watched;

  g_mutex_lock (&keeper->lock);
  is_watched = keeper->is_online && !keeper->is_stopping;
  keeper->failure = g_error_copy (error);
  g_cond_broadcast (&keeper->changed);
  g_mutex_unlock (&keeper->lock);
  if (is_watched)
    cluster_resource_signal_failure (keeper->instance->server->resource, "%s", error->message);
}

/* Returns FALSE if the resource has failed. */
static gboolean
run_round (Keeper *keeper)
{
  ReplicaInstance *instance = keeper->instance;
  gboolean was_settled = instance->is_settled;
  g_autoptr (GError) error = NULL;

  if (!replica_round_run (instance, &error))
    {
      fail (keeper, error);
      return FALSE;
    }
  g_mutex_lock (&keeper->lock);
  keeper->is_online = instance->is_ready;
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

/* After a failure, no entry point gets the turn any more. */
static void
observe (Keeper *keeper)
{
  ReplicaServer *server = keeper->instance->server;

  do
    {
      gint64 began = g_get_monotonic_time ();

      replica_round_observe (keeper->instance);
      g_mutex_lock (&keeper->lock);
      keeper->observed_at = began;
      g_cond_broadcast (&keeper->changed);
      g_mutex_unlock (&keeper->lock);
      replica_server_pause (server, OBSERVE_MS, NULL);
    }
  while (!g_cancellable_is_cancelled (server->ending));
}

static gpointer
keep (gpointer data)
{
  Keeper *keeper = data;
  gint64 published_at = g_get_monotonic_time ();
  g_autoptr (GError) error = NULL;

  if (!replica_round_begin (keeper->instance, &error))
    {
      keeper->is_refused = !g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY);
      fail (keeper, error);
      return NULL;
    }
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
          keeper->driver->disconnect (keeper->instance->server);
          give_turn (keeper);
          observe (keeper);
          break;
        }
      rest (keeper);
    }
  /* A connection may hold a slot on the primary. An entry point that is being interrupted may still use them. */
  g_mutex_lock (&keeper->lock);
  if (!keeper->is_taken)
    keeper->driver->disconnect (keeper->instance->server);
  g_mutex_unlock (&keeper->lock);
  return NULL;
}

/* Returns the thread, which the caller must join. */
static GThread *
interrupt (Keeper *keeper)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&keeper->lock);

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
    _ ("Type %s needs a clone with one primary. To make it one, run: cluster group set %s Clone=yes PrimaryCount=1"),
    cluster_resource_get_type_name (resource), cluster_resource_get_group_name (resource));
  return FALSE;
}

/* A recovery or a copy may take any time. The thread fails when it stops making progress. */
static ClusterResourceResult
await_online (Keeper *keeper, GError **error)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&keeper->lock);
  ReplicaServer *server = keeper->instance->server;
  gint64 report_at = 0;

  while (!keeper->is_online && keeper->failure == NULL)
    {
      if (g_cancellable_set_error_if_cancelled (server->ending, error)
          || g_cancellable_set_error_if_cancelled (cluster_resource_get_cancellable (server->resource), error))
        return CLUSTER_RESOURCE_FAILED;
      if (g_get_monotonic_time () >= report_at)
        {
          replica_instance_report_status (keeper->instance);
          report_at = g_get_monotonic_time () + G_TIME_SPAN_SECOND / 2;
        }
      g_cond_wait_until (&keeper->changed, &keeper->lock, report_at);
    }
  if (keeper->failure == NULL)
    return CLUSTER_RESOURCE_DONE;
  g_propagate_error (error, g_error_copy (keeper->failure));
  return keeper->is_refused ? CLUSTER_RESOURCE_NOT_ON_THIS_NODE : CLUSTER_RESOURCE_FAILED;
}

/* Only the primary and its successor prepare for an action, so a busy third replica does not delay it. */
static void
expect_action (Keeper *keeper, ClusterNotifyAction action)
{
  ReplicaInstance *instance = keeper->instance;
  ClusterResource *resource = instance->server->resource;
  g_auto (GStrv) nodes = replica_transition_list_nodes (resource, action);
  gint64 now = g_get_monotonic_time ();

  if ((replica_keeper_role (resource, NULL) != CLUSTER_ROLE_PRIMARY
       && (action != CLUSTER_NOTIFY_DEMOTE || !g_strv_contains ((const char *const *) nodes, instance->node)))
      || !take_turn (keeper, now + replica_transition_get_patience (instance, action), NULL))
    return;
  replica_transition_prepare (instance, action, (const char *const *) nodes);
  end_turn (keeper);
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

/* An instance is online when it streams from the primary. The cluster promotes only an instance that is online, so
 * without a primary it is enough that the instance can take part in an election. */
ClusterResourceResult
replica_keeper_online (ClusterResource *resource, GError **error)
{
  Keeper *keeper = cluster_resource_get_instance (resource);

  if (!check_clone (resource, error))
    return CLUSTER_RESOURCE_NOT_ON_ANY_NODE;
  g_mutex_lock (&keeper->lock);
  keeper->instance = replica_instance_renew (keeper->instance);
  keeper->is_stopping = keeper->is_online = keeper->is_refused = FALSE;
  keeper->role = CLUSTER_ROLE_REPLICA;
  keeper->changed_at = g_get_monotonic_time ();
  g_clear_error (&keeper->failure);
  keeper->thread = g_thread_new ("replication", keep, keeper);
  g_mutex_unlock (&keeper->lock);
  return await_online (keeper, error);
}

ClusterResourceResult
replica_keeper_offline (ClusterResource *resource, GError **error)
{
  Keeper *keeper = cluster_resource_get_instance (resource);
  ReplicaServer *server = keeper->instance->server;
  GThread *thread = interrupt (keeper);

  g_clear_pointer (&thread, g_thread_join);
  g_cancellable_reset (server->ending);
  if (server->process != NULL)
    {
      if (!server->driver->stop (server, error))
        return CLUSTER_RESOURCE_FAILED;
      replica_custody_stamp (keeper->instance->custody, TRUE, NULL);
    }
  cluster_process_tree_kill (resource);
  if (!replica_custody_release (keeper->instance->custody, error))
    return CLUSTER_RESOURCE_FAILED;
  replica_instance_set_state (keeper->instance, "");
  return CLUSTER_RESOURCE_DONE;
}

void
replica_keeper_terminate (ClusterResource *resource)
{
  Keeper *keeper = cluster_resource_get_instance (resource);
  GThread *thread = interrupt (keeper);
  g_autoptr (GMutexLocker) locker = NULL;
  g_autoptr (GError) error = NULL;

  cluster_process_tree_kill (resource);
  g_clear_pointer (&thread, g_thread_join);
  /* The thread may just have started a program. */
  cluster_process_tree_kill (resource);
  locker = g_mutex_locker_new (&keeper->lock);
  if (!cluster_process_tree_is_empty (resource))
    cluster_resource_signal_remains (resource, "%s",
                                     _ ("Processes of the database server cannot be killed. Check the node's storage"));
  else if (!replica_custody_release (keeper->instance->custody, &error))
    cluster_resource_signal_remains (resource, "%s", error->message);
}

/* The thread checks the server at least once a second, and reports a failure at once. */
gboolean
replica_keeper_is_alive (ClusterResource *resource, GError **error)
{
  Keeper *keeper = cluster_resource_get_instance (resource);
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&keeper->lock);
  gint64 now = g_get_monotonic_time ();

  /* When maintenance mode ends, this answer starts the election. The operator's last change must be known by then. */
  while (
    keeper->failure != NULL && keeper->observed_at < now && !keeper->is_stopping
    && g_cond_wait_until (&keeper->changed, &keeper->lock, now + REPLICA_LOCAL_TIMEOUT_MS * G_TIME_SPAN_MILLISECOND))
    continue;
  if (keeper->failure != NULL)
    g_propagate_error (error, g_error_copy (keeper->failure));
  return keeper->failure == NULL && replica_round_check_writes (keeper->instance, error);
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

  if (phase == CLUSTER_NOTIFY_PRE && action != CLUSTER_NOTIFY_PROMOTE)
    expect_action (keeper, action);
  else
    {
      g_mutex_lock (&keeper->lock);
      if (action == CLUSTER_NOTIFY_PROMOTE)
        g_atomic_int_set (&keeper->instance->is_promotion_announced, phase == CLUSTER_NOTIFY_PRE);
      wake (keeper);
      g_mutex_unlock (&keeper->lock);
    }
  return CLUSTER_RESOURCE_DONE;
}

ClusterProbeResult
replica_keeper_probe (ClusterResource *resource, char **finding, GError **error)
{
  const Keeper *keeper = cluster_resource_get_instance (resource);

  return replica_round_probe (keeper->instance, error);
}

ClusterRole
replica_keeper_role (ClusterResource *resource, GError **error)
{
  Keeper *keeper = cluster_resource_get_instance (resource);
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&keeper->lock);

  return keeper->role;
}

ClusterResourceResult
replica_keeper_control (ClusterResource *resource, const char *verb, GVariant *input, GVariant **output, GError **error)
{
  Keeper *keeper = cluster_resource_get_instance (resource);

  if (g_str_equal (verb, REPLICA_VERB_UPGRADE))
    return replica_upgrade_prepare (keeper->driver, resource, g_atomic_pointer_get (&keeper->thread) != NULL, output,
                                    error);
  return replica_control_run (keeper->instance, verb, input, output, error);
}

gboolean
replica_keeper_lend (ClusterResource *resource, ReplicaWork work, gpointer data, gboolean is_last, GError **error)
{
  Keeper *keeper = cluster_resource_get_instance (resource);
  GThread *thread = NULL;
  gboolean is_done;

  if (!take_turn (keeper, g_get_monotonic_time () + LEND_WAIT, error))
    return FALSE;
  is_done = work (keeper->instance->server, keeper->instance->is_primary, data, error);
  if (is_done && is_last)
    thread = interrupt (keeper);
  end_turn (keeper);
  g_clear_pointer (&thread, g_thread_join);
  return is_done;
}

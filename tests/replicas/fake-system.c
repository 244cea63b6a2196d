/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <poll.h>

#include "cluster-run.h"
#include "fake-world.h"
#include "fake-wraps.h"
#include "replica-file.h"
#include "replica-storage.h"
#include "replica-stray.h"

/* The machine under the module: processes, sockets, and what replica-file.c, replica-storage.c and replica-stray.c do.
 */

struct _ClusterProcess
{
  FakeNode *node;
  guint run;
};

typedef struct
{
  GCancellable *cancellable;
  ClusterProcess server; /* its run is 0 if it is not watched */
} Poll;

static gboolean
is_readable (gconstpointer data)
{
  const Poll *awaited = data;

  return g_cancellable_is_cancelled (awaited->cancellable)
         || (awaited->server.run != 0 && awaited->server.run != awaited->server.node->server.run);
}

ClusterProcess *
cluster_process_spawn (ClusterResource *resource, const ClusterProcessOptions *options, GError **error)
{
  ClusterProcess process = { resource->node, ++world.n_runs };

  if (resource->node->server.run != 0 || !resource->node->data.is_usable)
    world_violate ("%s has started a second server, or one without data", resource->node->name);
  resource->node->server = (FakeServer){ .run = process.run };
  return g_memdup2 (&process, sizeof process);
}

gboolean
cluster_process_is_running (ClusterProcess *process)
{
  return process->node->server.run == process->run;
}

int
cluster_process_get_pidfd (ClusterProcess *process)
{
  return FAKE_PIDFD + (int) process->run;
}

void
cluster_process_signal (ClusterProcess *process, int signal_number)
{
  if (cluster_process_is_running (process))
    process->node->server = (FakeServer){ 0 };
}

gboolean
cluster_process_wait (ClusterProcess *process, guint timeout_ms, GCancellable *cancellable, GError **error)
{
  return !cluster_process_is_running (process);
}

/* Only a driver runs other programs than the server. */
gboolean
cluster_run (const ClusterRun *run, guint limit_ms, ClusterRunResult *result, GError **error)
{
  g_assert_not_reached ();
}

void
cluster_run_result_clear (ClusterRunResult *result)
{
  g_assert_not_reached ();
}

void
cluster_process_free (ClusterProcess *process)
{
  g_free (process);
}

void
cluster_process_tree_kill (ClusterResource *resource)
{
  if (!resource->is_dead)
    resource->node->server = (FakeServer){ 0 };
}

gboolean
cluster_process_tree_is_empty (ClusterResource *resource)
{
  return resource->is_dead || resource->node->server.run == 0;
}

WRAP (int, g_cancellable_get_fd, GCancellable *cancellable)
{
  ((ClusterResource *) fiber_get_owner ())->polled = cancellable;
  return 0;
}

WRAP (void, g_cancellable_release_fd, GCancellable *cancellable)
{
}

WRAP (int, poll, struct pollfd *fds, nfds_t count, int timeout_ms)
{
  ClusterResource *resource = fiber_get_owner ();
  Poll awaited = { resource->polled,
                   { resource->node, count > 1 && fds[1].fd >= 0 ? (guint) (fds[1].fd - FAKE_PIDFD) : 0 } };

  fiber_sleep (G_TIME_SPAN_MILLISECOND);
  return fiber_wait (is_readable, &awaited, timeout_ms * G_TIME_SPAN_MILLISECOND);
}

WRAP (GSocket *, g_socket_new, GSocketFamily family, GSocketType type, GSocketProtocol protocol, GError **error)
{
  return g_object_new (G_TYPE_OBJECT, NULL);
}

WRAP (void, g_socket_set_blocking, GSocket *socket, gboolean is_blocking)
{
}

WRAP (gboolean, g_socket_connect, GSocket *socket, GSocketAddress *address, GCancellable *cancellable, GError **error)
{
  ClusterResource *resource = fiber_get_owner ();
  g_autofree char *text = g_inet_address_to_string (g_inet_socket_address_get_address ((gpointer) address));
  guint network;
  const FakeNode *peer = world_parse_address (text, &network);

  if (world_has_path (resource->node, peer, network))
    g_object_set_data ((GObject *) socket, "condition",
                       GUINT_TO_POINTER (peer->server.run != 0 ? G_IO_OUT : G_IO_OUT | G_IO_ERR));
  return FALSE;
}

WRAP (GIOCondition, g_socket_condition_check, GSocket *socket, GIOCondition condition)
{
  return GPOINTER_TO_UINT (g_object_get_data ((GObject *) socket, "condition"));
}

WRAP (gboolean, replica_server_locate, ReplicaServer *server, GError **error)
{
  server->state_directory = g_strdup (STATE_DIRECTORY);
  return server->driver->locate (server, error);
}

char *
replica_file_read (const char *directory, const char *name, uid_t uid, GError **error)
{
  ClusterResource *resource = fiber_get_owner ();
  g_autofree char *path = g_strconcat (directory, "/", name, NULL);
  char *text = g_strdup (g_hash_table_lookup (resource->node->files, path));

  if (text == NULL)
    g_set_error_literal (error, G_FILE_ERROR, G_FILE_ERROR_NOENT, path);
  return text;
}

gboolean
replica_file_write (const char *directory, const char *name, const char *text, uid_t uid, gid_t gid, GError **error)
{
  ClusterResource *resource = fiber_get_owner ();

  if (!world_step (resource, error))
    return FALSE;
  g_hash_table_insert (resource->node->files, g_strconcat (directory, "/", name, NULL), g_strdup (text));
  return world_step (resource, error);
}

int
replica_file_lock (const char *path, const char *text)
{
  return open ("/dev/null", O_RDONLY | O_CLOEXEC);
}

GPtrArray *
replica_storage_list_set_aside (ReplicaServer *server)
{
  return g_ptr_array_new ();
}

guint64
replica_storage_measure (ReplicaServer *server, const char *path)
{
  return 0;
}

gboolean
replica_storage_check_mounted (ReplicaServer *server, GError **error)
{
  return TRUE;
}

gboolean
replica_storage_is_writable (ReplicaServer *server)
{
  return TRUE;
}

void
replica_storage_mark (ReplicaServer *server, GPtrArray *known, ReplicaLeftover kind)
{
}

gboolean
replica_storage_is_marked (ReplicaServer *server, const char *path, ReplicaLeftover kind)
{
  return FALSE;
}

gboolean
replica_storage_needs_attention (ReplicaServer *server, const char *path)
{
  return FALSE;
}

/* The simulated operator stops the servers that are started by hand. */
gboolean
replica_stray_exists (ReplicaServer *server, const char *title)
{
  return FALSE;
}

gboolean
replica_stray_has_other_owner (ReplicaServer *server)
{
  return FALSE;
}

gboolean
replica_stray_stop (ReplicaServer *server, guint grace_ms, GCancellable *cancellable, GError **error)
{
  return TRUE;
}

gboolean
replica_file_exists (const char *directory, const char *name)
{
  g_autofree char *text = replica_file_read (directory, name, 0, NULL);

  return text != NULL;
}

gboolean
replica_file_remove (const char *directory, const char *name, uid_t uid, GError **error)
{
  ClusterResource *resource = fiber_get_owner ();
  g_autofree char *path = g_strconcat (directory, "/", name, NULL);

  g_hash_table_remove (resource->node->files, path);
  return TRUE;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The database server on this node, and the operations that each kind of server must provide. */

#include <sys/types.h>

#include "cluster-process.h"
#include "replica-election.h"

#define REPLICA_USER "cluster_replication"
#define REPLICA_PEER_TIMEOUT_MS 2000
#define REPLICA_LOCAL_TIMEOUT_MS 5000

typedef struct _ReplicaDriver ReplicaDriver;

/* A driver's own structure begins with this one. Only one thread uses it at a time. */
typedef struct
{
  const ReplicaDriver *driver;
  ClusterResource *resource;
  GCancellable *ending; /* cancelled when the resource stops */
  GCancellable *hurry;  /* also cancelled when the cluster changes; ends waits that can simply be repeated */
  ClusterProcess *process;
  const char *user;
  uid_t uid;
  gid_t gid;
  char *directory;     /* the data directory */
  char *run_directory; /* for generated configuration */
  ReplicaMarker marker;
  gboolean is_usable;    /* the directory holds data that the server can start with */
  gboolean was_writable; /* the server last ran as a primary */
  guint checkpoint;
} ReplicaServer;

typedef struct
{
  gboolean is_primary;
  gboolean is_streaming; /* it receives from another server */
  gboolean has_position; /* FALSE while it still reads its own log */
  gboolean is_applied;   /* it has applied everything up to the position */
  guint64 position;
  char history[64];
} ReplicaReading;

/* An error CLUSTER_ERROR_TIMED_OUT means that a server did not respond at all. */
struct _ReplicaDriver
{
  gsize size;
  const char *user;
  gboolean can_catch_up; /* a replica can follow another replica while there is no primary */

  /* Finds the installation, takes it over from the distribution's service and sets directory and is_usable. */
  gboolean (*prepare) (ReplicaServer *server, GError **error);
  void (*clear) (ReplicaServer *server);
  /* Looks into a directory without a marker. The server is stopped before and after. */
  gboolean (*inspect) (ReplicaServer *server, gboolean *has_data, GError **error);
  /* Starts a read-only server that follows nobody, and does not wait for it. */
  gboolean (*start) (ReplicaServer *server, GError **error);
  gboolean (*stop) (ReplicaServer *server, GError **error);
  /* Applies changed properties. Called regularly while the server responds. */
  gboolean (*maintain) (ReplicaServer *server, gboolean is_primary, GError **error);
  /* @node is NULL for this node. */
  gboolean (*read) (ReplicaServer *server, const char *node, ReplicaReading *reading, GError **error);

  /* With NULL, returns when the server receives nothing more. Repeating a call costs nothing. */
  gboolean (*follow) (ReplicaServer *server, const char *node, GError **error);
  /* Whether the primary can no longer supply what this replica needs. NULL if the server handles that itself. */
  gboolean (*is_stranded) (ReplicaServer *server, const char *primary, guint64 position);
  /* Discards what the primary does not have. NULL if the server handles that itself. May clear is_usable. */
  gboolean (*rewind) (ReplicaServer *server, const char *primary, GError **error);
  /* Replaces the data by the primary's, and leaves the server stopped. @keep sets the old data aside. */
  gboolean (*copy) (ReplicaServer *server, const char *primary, gboolean keep, GError **error);

  /* Makes the server writable under @rule, and sets @start to the position that it had. */
  gboolean (*promote) (ReplicaServer *server, const ReplicaRule *rule, guint64 *start, GError **error);
  /* Shortens a demotion that is about to begin. May be NULL. */
  void (*expect_demotion) (ReplicaServer *server);
  /* Ends all writing, and sets @end to the final position or 0. May leave the server stopped. */
  gboolean (*demote) (ReplicaServer *server, guint64 *end, GError **error);
  /* Returns when no commit is acknowledged under an earlier rule any more. */
  gboolean (*enforce) (ReplicaServer *server, const ReplicaRule *rule, GError **error);
  /* Adds what each streaming replica has confirmed. Clears @is_enforced if somebody has overridden the rule. */
  gboolean (*list_replicas) (ReplicaServer *server, GHashTable *positions, gboolean *is_enforced, GError **error);
};

ReplicaServer *replica_server_new (const ReplicaDriver *driver, ClusterResource *resource);
void replica_server_free (ReplicaServer *server);
/* Looks up the user, creates the run directory, calls the driver's prepare and reads the marker. */
gboolean replica_server_prepare (ReplicaServer *server, GError **error);
/* Identifies the replicated resource. Unlike cluster_resource_get_id(), it is the same on every node. */
char *replica_server_dup_id (ReplicaServer *server);
char *replica_server_dup_address (ReplicaServer *server, const char *node, GError **error);
gboolean replica_server_has_mode (ReplicaServer *server, const char *mode);
/* The monotonic time at which ReplicaTimeoutMs will have passed since @since. */
gint64 replica_server_get_deadline (ReplicaServer *server, gint64 since);
/* Sleeps. Fails if the resource stops, or if the server was running and has exited. */
gboolean replica_server_pause (ReplicaServer *server, guint ms, GError **error);
/* Restarts PendingTimeoutMs. */
void replica_server_report (ReplicaServer *server, const char *progress);

/* Runs a program as @user (NULL for root) until it exits with 0. @input may be NULL. Returns its output. */
char *replica_server_run (ReplicaServer *server,
                          const char *user,
                          const char *const *argv,
                          const char *input,
                          GError **error);
gboolean replica_server_call (ReplicaServer *server, const char *user, const char *const *argv, GError **error);
gboolean replica_server_spawn (ReplicaServer *server, const char *const *argv, GError **error);
/* Signals the server, if it runs, and waits until it has exited. */
gboolean replica_server_end (ReplicaServer *server, int signal_number, GError **error);
gboolean replica_server_check_running (ReplicaServer *server, GError **error);

gboolean replica_server_write_marker (ReplicaServer *server, const char *database, guint64 generation, GError **error);
/* A name for data that is set aside, such as main.replaced-20260131-120000. */
char *replica_server_name_replaced (const char *path);

#define REPLICA_ARGV(...) ((const char *const[]){ __VA_ARGS__, NULL })

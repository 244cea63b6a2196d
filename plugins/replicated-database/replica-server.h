/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The database server on this node, and the operations that each kind of server must provide. */

#include <sys/types.h>

#include "cluster-process.h"
#include "cluster-run.h"
#include "replica-election.h"

#define REPLICA_USER "cluster_replication"
#define REPLICA_RUN_DIRECTORY "/run/cluster-replicated"
/* In the state directory, once the data has been taken over: its path. */
#define REPLICA_DIRECTORY_FILE "data-directory"
/* In the state directory, while the data is the machine's own: an empty file. */
#define REPLICA_OCCUPIED_FILE "occupied"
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
  char *directory;             /* the data directory */
  char *run_directory;         /* for generated configuration */
  char *state_directory;       /* for what a restore of the data must not change */
  char *unit;                  /* the distribution's service, or NULL */
  char *restrictions;          /* the settings of that service which the server keeps, or NULL */
  char **served;               /* the addresses at which the site's configuration has the server listen */
  char *obstacle;              /* what a switchover to this replica would lose, or NULL; set by shadow */
  gboolean has_old_rules;      /* it may admit readers that the primary has shut out; set by shadow */
  const char *outage;          /* why the running server serves no client, or NULL; set by read */
  gboolean is_working;         /* that outage is a client's request, which may take any time */
  gboolean is_last_resort;     /* the site wants any other replica to be promoted first */
  gboolean has_unlogged;       /* the primary has tables that are not replicated; set by maintain */
  const char *other_collation; /* how it sorts text unlike the primary, or NULL; set by maintain */
  guint version;               /* the major version, or 0 if the driver needs none */
  guint16 port;
  GHashTable *detours;         /* node name -> the address to use, because the port is closed at its first one */
  ReplicaMarker marker;        /* replica-custody.c stores it */
  ReplicaFindings findings;    /* from the last look at the files */
  guint64 promoted_generation; /* during a promotion: the generation that it starts */
  guint64 sealed_generation;   /* it confirms no more commits of this generation, unless that is 0 */
  int checkpoint;              /* atomic */
  const char *copy_source;     /* the node that a program is copying from, or NULL */
} ReplicaServer;

typedef struct
{
  gboolean is_primary;
  gboolean is_attached;   /* it is set to receive from another server */
  gboolean is_streaming;  /* it does so */
  gboolean may_confirm;   /* its instance has not obeyed a seal */
  gboolean has_position;  /* FALSE while it still reads its own log */
  guint64 position;       /* what it has received */
  guint64 replayed;       /* what it has applied */
  guint64 durable;        /* a position that it would reach again after a crash, or 0 */
  gboolean has_restarted; /* since it last streamed */
  gboolean is_copying;    /* the server itself is fetching a full copy */
  double copy_progress;   /* of that copy, from 0 to 1; negative if it is unknown */
  char history[80];
} ReplicaReading;

/* What happens to the data that a new copy replaces. */
typedef enum
{
  REPLICA_DISPOSAL_KEEP,
  REPLICA_DISPOSAL_DISCARD,  /* on the operator's word */
  REPLICA_DISPOSAL_OUTDATED, /* the primary has all of it, so it is needed only until the copy is complete */
} ReplicaDisposal;

typedef enum
{
  REPLICA_RESTART_NONE,
  REPLICA_RESTART_WANTED,   /* a setting that had to wait for the primary can now take effect */
  REPLICA_RESTART_REQUIRED, /* replay cannot continue without it */
} ReplicaRestart;

/* CLUSTER_ERROR_NOT_READY means that a server is starting or stopping, and CLUSTER_ERROR_BUSY that it is full or busy.
 */
struct _ReplicaDriver
{
  gsize size;
  const char *user;
  const char *process_name; /* a regular expression */
  int stop_signal;          /* for a clean shutdown */
  int abort_signal;         /* for an immediate one, or 0 if that could lose data */
  /* The server keeps its log on disk. It knows its position after a restart, can supply others while it is a replica,
   * and acknowledges a commit only when the rule is met. */
  gboolean has_log;

  /* Completes a new server, and may choose another user. May be NULL. */
  void (*init) (ReplicaServer *server);
  /* Sets the version for locate, and provides an instance of it. With @may_change, the property wins over the version
   * that the database has. @is_upgraded says that this node has converted its data to it. May be NULL. */
  gboolean (*choose_version) (ReplicaServer *server, gboolean may_change, gboolean *is_upgraded, GError **error);
  /* Readies the stopped last primary for a major upgrade, and returns the command that does it. May be NULL. */
  char *(*prepare_upgrade) (ReplicaServer *server, GError **error);
  /* Finds the installation and checks its settings, without changing anything. Sets directory, port and unit. */
  gboolean (*locate) (ReplicaServer *server, GError **error);
  /* Prepares the way to the other nodes, after locate and before anything changes. May be NULL. */
  gboolean (*open_network) (ReplicaServer *server, gboolean is_new, GError **error);
  /* Undoes that when the server has stopped. May be NULL. */
  void (*close_network) (ReplicaServer *server);
  /* Closes all connections. */
  void (*disconnect) (ReplicaServer *server);
  void (*clear) (ReplicaServer *server);
  /* Looks at the files that @marker describes. It is cheap, and changes nothing. */
  void (*examine) (ReplicaServer *server, const ReplicaMarker *marker, ReplicaFindings *findings);
  /* The extent of the log on disk. NULL if that is the replayed position. */
  guint64 (*measure) (ReplicaServer *server);
  /* The marker's seal for a log of @extent. May be NULL. */
  guint64 (*seal) (ReplicaServer *server, guint64 extent);
  /* Whether the installation is in use, or may be. It disturbs no running server. May be NULL. */
  gboolean (*is_occupied) (ReplicaServer *server);
  /* Lets a server that somebody else has started save its data before it is stopped. May be NULL. */
  gboolean (*save_stray) (ReplicaServer *server, GError **error);
  /* Takes the installation over from the distribution's service, which has stopped. */
  gboolean (*prepare) (ReplicaServer *server, GError **error);
  /* The paths that hold the data. What is set aside lies next to them. */
  GPtrArray *(*list_places) (ReplicaServer *server);
  /* Looks into a directory without a marker. The server is stopped before and after. */
  gboolean (*inspect) (ReplicaServer *server, gboolean *has_data, GError **error);
  /* The position of a server that was stopped cleanly, or 0. Needs has_log. */
  guint64 (*find_end) (ReplicaServer *server);
  /* Whether the server has stopped cleanly as a primary, with tables that start would empty. Needs has_log. May be
   * NULL.
   */
  gboolean (*keeps_unlogged) (ReplicaServer *server);
  /* Starts a read-only server that follows nobody, and does not wait for it. */
  gboolean (*start) (ReplicaServer *server, GError **error);
  gboolean (*stop) (ReplicaServer *server, GError **error);
  /* Of a replica, which may have exited. May be NULL. */
  ReplicaRestart (*needs_restart) (ReplicaServer *server);
  /* After a failure, copies the end of the server's own log file to the resource's log. May be NULL. */
  void (*forward_log) (ReplicaServer *server);
  /* Applies changed properties. Called regularly while the server responds. */
  gboolean (*maintain) (ReplicaServer *server, gboolean is_primary, GError **error);
  /* @node is NULL for this node. */
  gboolean (*read) (ReplicaServer *server, const char *node, ReplicaReading *reading, GError **error);

  /* With NULL, returns when the server receives nothing more. Repeating a call costs nothing. */
  gboolean (*follow) (ReplicaServer *server, const char *node, GError **error);
  /* Keeps a replica ready to succeed the running primary. */
  gboolean (*shadow) (ReplicaServer *server, const char *primary, GError **error);
  /* Whether neither the primary nor an archive can supply what this replica needs. NULL if the server handles that
   * itself. */
  gboolean (*is_stranded) (ReplicaServer *server, const char *primary, guint64 position);
  /* Saves the log between two positions before a rewind. G_IO_ERROR_NOT_FOUND: a part of it is gone. May be NULL. */
  gboolean (*keep_log) (ReplicaServer *server, guint64 from, guint64 to, GError **error);
  /* Discards what the primary does not have. Needs has_log. */
  gboolean (*rewind) (ReplicaServer *server, const char *primary, GError **error);
  /* Replaces the data by the primary's, and leaves the server stopped. G_IO_ERROR_NO_SPACE: nothing was changed. */
  gboolean (*copy) (ReplicaServer *server, const char *primary, ReplicaDisposal disposal, GError **error);
  /* The progress of the copy from copy_source, from 0 to 1, or -1. Needed if copy sets that field. */
  double (*measure_copy) (ReplicaServer *server);

  /* Fails if a promotion would run out of disk space. */
  gboolean (*check_room) (ReplicaServer *server, GError **error);
  /* Fails if this replica lacks something of the last primary's that is not in the log. It may fetch that from another
   * node. May be NULL. */
  gboolean (*check_inheritance) (ReplicaServer *server, GError **error);
  /* Returns when a replica that follows nobody has applied and stored all that it can. */
  gboolean (*finish_replay) (ReplicaServer *server, GError **error);
  /* Makes the server a primary under @rule, but with at least one copy, so it acknowledges nothing before a replica
   * joins or enforce is called. Sets @start to the position that it had. A server whose findings say was_writable or
   * wants_recovery may still be stopped. With @is_planned there is time for a restart. */
  gboolean (
    *promote) (ReplicaServer *server, const ReplicaRule *rule, gboolean is_planned, guint64 *start, GError **error);
  /* Shortens a demotion that is about to begin. May be NULL. */
  void (*expect_demotion) (ReplicaServer *server);
  /* Ends all writing, and sets @end to the final position or 0. May leave the server stopped. */
  gboolean (*demote) (ReplicaServer *server, guint64 *end, GError **error);
  /* Returns when no commit is acknowledged under an earlier rule any more. A rule with copies and no nodes holds all
   * commits until a replica joins. */
  gboolean (*enforce) (ReplicaServer *server, const ReplicaRule *rule, GError **error);
  /* Adds what each streaming replica has confirmed. Clears @is_enforced if somebody has overridden the rule. */
  gboolean (*list_replicas) (ReplicaServer *server, GHashTable *positions, gboolean *is_enforced, GError **error);
};

ReplicaServer *replica_server_new (const ReplicaDriver *driver, ClusterResource *resource);
void replica_server_free (ReplicaServer *server);
/* For a probe, in place of replica_server_locate(): finds only the user and the state directory, and creates nothing.
 */
gboolean replica_server_recall (ReplicaServer *server);
/* Looks up the user, creates the module's directories and calls the driver's locate. */
gboolean replica_server_locate (ReplicaServer *server, GError **error);
/* Updates the findings. */
void replica_server_examine (ReplicaServer *server);
void replica_server_note (ReplicaServer *self, const char *name, const char *text);
/* Shows a line in `cluster explain --verbose`. NULL or an empty text removes it. */
void replica_server_show (ReplicaServer *server, const char *name, const char *text);
/* Replaces the figures while the data is copied. @progress is from 0 to 1, or negative if it is unknown. */
void replica_server_show_copy (ReplicaServer *server, double progress);
/* Identifies the replicated resource. Unlike cluster_resource_get_id(), it is the same on every node. */
char *replica_server_dup_id (ReplicaServer *server);
char *replica_server_dup_resource_id (ClusterResource *resource);
/* The address in the first cluster network through which this node reaches the server of @node. */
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
gboolean replica_server_spawn (ReplicaServer *server, ClusterProcessOptions options, GError **error);
/* Signals the server, if it runs, and waits until it has exited. */
gboolean replica_server_end (ReplicaServer *server, int signal_number, GError **error);
gboolean replica_server_check_running (ReplicaServer *server, GError **error);

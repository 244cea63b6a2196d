/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The state of the instance on this node, and what it shares with the others through attributes. */

#include "replica-custody.h"
#include "replica-lag.h"

/* Promotion scores. They only suggest a candidate: the election in promote decides. */
enum
{
  REPLICA_SCORE_NONE = -1,
  REPLICA_SCORE_BEHIND = 1,
  REPLICA_SCORE_READY = 100,
  REPLICA_SCORE_AHEAD = 200,
  REPLICA_SCORE_PRIMARY = 1000,
};

/* Values of the node attribute replication-RESOURCE. */
#define REPLICA_STATE_EMPTY "empty"
#define REPLICA_STATE_DATA "has-data"
#define REPLICA_STATE_JOINING "joining"
#define REPLICA_STATE_REPLICA "replica"
#define REPLICA_STATE_LAGGING "lagging" /* a replica that streams, but must not serve readers */
#define REPLICA_STATE_PRIMARY "primary"

/* @state may be NULL. */
static inline gboolean
replica_state_is_streaming (const char *state)
{
  return g_strcmp0 (state, REPLICA_STATE_REPLICA) == 0 || g_strcmp0 (state, REPLICA_STATE_LAGGING) == 0;
}

/* What the current round has seen. */
typedef struct
{
  ReplicaReading own;
  gboolean has_primary; /* the primary has answered this replica */
  guint64 primary_position;
  gint64 lag; /* in microseconds, if has_lag */
  gboolean has_lag;
  GError *unreachable;   /* why it has not, or NULL */
  gboolean is_shut_out;  /* see REPLICA_FLAG_SHUT_OUT */
  gboolean is_deferring; /* the role is reserved for another node */
  gint64 stalled_us;     /* for so long the replicas have not confirmed what this primary wrote */
  gboolean has_replica_count;
  guint replicas; /* those that could succeed this primary */
} ReplicaSample;

typedef struct
{
  ReplicaServer *server;
  const char *node;
  ReplicaRecord *record; /* as last read or written; NULL before the first promotion */
  gboolean has_data;     /* the directory is not an empty installation */
  gboolean is_primary;
  gboolean is_settled; /* the last step left nothing to do */
  gboolean has_failed; /* the error of the last step is a failure of the resource */
  gboolean is_ready;   /* it has come as far as it can, so the resource is online */
  gboolean has_served; /* the server has answered since it was started */
  gint64 silent_since; /* the server has not answered properly since then, or 0 */
  ReplicaCustody *custody;
  gint64 stamped_at;
  int stamping_since_s; /* atomic; the marker has waited to be written since then, or 0 */
  gboolean is_contesting;
  gboolean may_be_flagged; /* with REPLICA_FLAG_SHUT_OUT */
  GHashTable *routes;      /* see replica_reach_choose_routes() */
  gint64 vacant_since;     /* no round since then has seen a primary in the cluster, or 0 */

  /* Published values, to avoid repeating them */
  int score;
  char *state;
  char *status;
  GMutex status_lock; /* held to change the status, and to read it without the turn */
  char *set_aside;

  /* For replica-health.c */
  ReplicaSample sample;
  gint64 degraded_since;

  /* As a replica */
  gint64 healthy_at;  /* it last streamed, or could have been promoted */
  gint64 advanced_at; /* its position last changed, or was the primary's */
  guint64 position;
  ReplicaLag lag;
  gboolean is_close; /* its lag would not delay a switchover */
  gboolean is_fresh; /* its lag is within MaxLagMs */
  guint64 declined;  /* the generation in which it has left the promotion to another node */
  guint64 owed;      /* a restored copy counts again when it has reached this position */
  char *question;    /* during its election; see replica-relay.h */
  gboolean has_asked;
  int is_promotion_announced; /* atomic; set by a notification, and taken by the next round */
  gint64 announced_at;
  guint64 announced_in; /* the generation at that time */
  gboolean has_copied;
  guint failed_copies;
  gint64 retry_at;      /* no copy or rewind is tried before this time */
  guint64 retry_reason; /* a change ends that wait */

  /* For replica-reserve.c */
  guint64 reserved_end; /* the end of the stopped server's log while the role is reserved for it, or 0 */
  gboolean has_yielded; /* the role is not reserved again before the next demotion */
  gint64 objected_at;   /* it has reported unlogged tables since then, or 0 */

  /* As the primary */
  ReplicaRule applied;
  gboolean is_strict; /* the server waits for a replica even if that rule has none */
  guint64 barrier;
  guint64 unconfirmed;   /* the next position that the marker will call acknowledged */
  gint64 unconfirmed_us; /* when the primary was there; 0 before its first round */
  GHashTable *seen;      /* node name -> the time at which it last streamed */
  GHashTable *released;  /* node name -> the time at which its planned stop was announced */
  GHashTable *reach;     /* node name -> ReplicaReach, while it streams */
} ReplicaInstance;

ReplicaInstance *replica_instance_new (const ReplicaDriver *driver, ClusterResource *resource);
void replica_instance_free (ReplicaInstance *self);
/* Frees @old, and returns the instance for the next start. Only the length of the back-off carries over. */
ReplicaInstance *replica_instance_renew (ReplicaInstance *old);
ReplicaData replica_instance_classify (ReplicaInstance *self);
/* Whether a promotion of this node would replace the database by nothing. */
gboolean replica_instance_lacks_data (ReplicaInstance *self);
/* Whether CheckTimeoutMs has passed since @since, unless that is 0. May be called from any thread. */
gboolean replica_instance_is_overdue (ReplicaInstance *self, gint64 since);
/* Fails if the server has exited. Sets has_failed, unless it only needs to be started with other settings. */
gboolean replica_instance_check_running (ReplicaInstance *self, GError **error);
/* Reads the local server. Sets has_failed if it has exited, has the wrong role, or does not serve for too long. */
gboolean replica_instance_read (ReplicaInstance *self, ReplicaReading *reading, GError **error);
/* Starts the server unless it runs. */
gboolean replica_instance_start (ReplicaInstance *self, GError **error);

/* These two may be called from any thread. @record is NULL before the first promotion. */
char *replica_instance_name_attribute (ReplicaInstance *self, const char *suffix);
gboolean replica_instance_fetch_record (ReplicaInstance *self, ReplicaRecord **record, GError **error);

/* The time of the last forced quorum, or 0. */
gboolean replica_instance_fetch_epoch (ReplicaInstance *self, guint64 *epoch, GError **error);
[[nodiscard]] gboolean replica_instance_load_record (ReplicaInstance *self, GError **error);
/* Fails if another node has written the record since this one read it. */
[[nodiscard]] gboolean replica_instance_store_record (ReplicaInstance *self, GError **error);

/* A value that cannot be written is tried again by the next call. */
void replica_instance_set_score (ReplicaInstance *self, int score);
void replica_instance_set_state (ReplicaInstance *self, const char *state);
/* Publishes that this node is neither a candidate nor a usable replica. */
void replica_instance_withdraw (ReplicaInstance *self);
GHashTable *replica_instance_list_states (ReplicaInstance *self, GError **error);
void replica_instance_set_status (ReplicaInstance *self, const char *format, ...) G_GNUC_PRINTF (2, 3);
/* Reports the status as the progress of a start. May be called from any thread. */
void replica_instance_report_status (ReplicaInstance *self);
void replica_instance_show_set_aside (ReplicaInstance *self);
/* The command line that sends a control command about this node. */
char *replica_instance_format_command (ReplicaInstance *self, const char *verb);
/* The command line that sets a property. @assignment needs no quoting. */
char *replica_instance_format_setting (ReplicaInstance *self, const char *assignment);
/* The command that keeps the resource off this node. */
char *replica_instance_format_removal (ReplicaInstance *self);
/* The command line that probes the resource on all nodes. */
char *replica_instance_format_probe (ReplicaInstance *self);

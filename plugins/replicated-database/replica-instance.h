/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The state of the instance on this node, and what it shares with the others through attributes. */

#include "replica-server.h"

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
#define REPLICA_STATE_PRIMARY "primary"

typedef struct
{
  ReplicaServer *server;
  const char *node;
  ReplicaRecord *record; /* as last read or written; NULL before the first promotion */
  gboolean has_data;     /* the directory is not an empty installation */
  gboolean is_primary;
  gboolean is_settled; /* the last step left nothing to do */
  gboolean has_failed; /* the error of the last step is a failure of the resource */
  gint64 silent_since; /* the server has not responded since then, or 0 */

  /* Published values, to avoid repeating them */
  int score;
  char *state;
  char *status;

  /* As a replica */
  gint64 healthy_at;  /* it last streamed, or could have been promoted */
  gint64 advanced_at; /* its position last changed, or was the primary's */
  guint64 position;
  guint64 declined; /* the generation in which it has left the promotion to another node */

  /* As the primary */
  ReplicaRule applied;
  guint64 barrier;
  GHashTable *seen; /* node name -> the time at which it last streamed */
} ReplicaInstance;

ReplicaInstance *replica_instance_new (const ReplicaDriver *driver, ClusterResource *resource);
void replica_instance_free (ReplicaInstance *self);
ReplicaData replica_instance_classify (ReplicaInstance *self);
/* Reads the local server. Sets has_failed if it has exited, hangs or has the wrong role. */
gboolean replica_instance_read (ReplicaInstance *self, ReplicaReading *reading, GError **error);
/* Starts the server unless it runs. */
gboolean replica_instance_start (ReplicaInstance *self, GError **error);

/* These two may be called from any thread. @record is NULL before the first promotion. */
char *replica_instance_name_attribute (ReplicaInstance *self, const char *suffix);
gboolean replica_instance_fetch_record (ReplicaInstance *self, ReplicaRecord **record, GError **error);

gboolean replica_instance_load_record (ReplicaInstance *self, GError **error);
gboolean replica_instance_store_record (ReplicaInstance *self, GError **error);

/* A value that cannot be written is tried again by the next call. */
void replica_instance_set_score (ReplicaInstance *self, int score);
void replica_instance_set_state (ReplicaInstance *self, const char *state);
GHashTable *replica_instance_list_states (ReplicaInstance *self, GError **error);
void replica_instance_set_status (ReplicaInstance *self, const char *format, ...) G_GNUC_PRINTF (2, 3);
/* The command line that sends a control command about this node. */
char *replica_instance_format_command (ReplicaInstance *self, const char *verb);

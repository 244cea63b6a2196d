/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The local PostgreSQL server: its installation, its generated configuration and the connections to it and its peers.
 */

#include "cluster-certificate.h"
#include "postgresql-link.h"
#include "postgresql-version.h"
#include "replica-server.h"

#define POSTGRESQL_NO_TIMEOUT G_MAXINT
/* The settings that must be at least as high on a standby as on its primary. */
#define POSTGRESQL_N_LIMITS 5

typedef enum
{
  POSTGRESQL_MODE_STANDBY,
  POSTGRESQL_MODE_BACKUP, /* a standby from a backup, which first replays the site's archive */
  POSTGRESQL_MODE_PRIMARY,
  POSTGRESQL_MODE_RECOVERY, /* a point-in-time recovery, with the site's target */
} PostgresqlMode;

typedef struct
{
  ReplicaServer base;
  char *programs;   /* the directory of the server's programs */
  char *own_config; /* the user's postgresql.conf */
  char *hba_file;
  char *ident_file;
  char *socket_directory;
  char *socket_directories;
  char **environment; /* from the instance's file of that name */
  guint version;
  gboolean has_minimal_log; /* the site's wal_level */
  gboolean awaits_apply;    /* the site's synchronous_commit is remote_apply */

  char *upstream;          /* the node to stream from, or NULL */
  char *upstream_conninfo; /* its address changes only when the upstream is set again */
  char *standby_names;     /* the value of synchronous_standby_names */
  char *written_config;    /* the generated file */
  char *written_password;  /* in the password file */
  char *role_password;     /* what the replication role is known to have */
  char *role_hash;
  gboolean is_version_recorded;
  gboolean is_confirmed;     /* the server is known to use the generated file */
  gboolean was_asynchronous; /* the checkpointer may still let commits pass */
  gboolean was_overridden;   /* ALTER SYSTEM has changed the commit rule */
  gboolean needs_peer_line;  /* pg_hba.conf would lock the module out */
  GHashTable *connections;   /* node name, or "" for this node -> PGconn */
  gint64 reviewed_at;        /* when the pause of the checks that can wait began, or 0 if they are due */
  gboolean is_streaming;     /* at the last reading */
  gboolean is_paused;        /* replay was paused at the last reading */
  guint64 waiting_at;        /* the position at which backends last waited for the log's disk */

  gint64 next_search; /* postgresql-data.c: for unlogged tables */

  /* postgresql-libraries.c */
  char *libraries;          /* the versions that the running server has loaded, or NULL */
  char *compared_libraries; /* the primary's, at the last comparison; NULL before the first */
  char *difference;         /* owns other_collation */
  gint64 compare_at;

  /* postgresql-terms.c */
  gboolean has_terms;        /* the next three are final */
  gboolean admits_subnet;    /* the meaning of "auto" in Clients */
  gboolean had_wide_clients; /* a release before 0.6 has admitted all attached subnets */
  const char *senders_line;  /* (nullable): a default for max_wal_senders, as a line of postgresql.conf */
  gboolean has_wide_client;  /* a client that needs that was seen during the upgrade */
  GHashTable *tls_nodes;     /* while a server of a release before 0.6 may run: the nodes that offer TLS; else NULL */

  /* postgresql-clients.c */
  char **subnets;
  char *superusers; /* as a field of pg_hba.conf, or NULL if they are unknown */

  /* postgresql-tls.c */
  gboolean has_own_certificate;
  gboolean names_old_certificate; /* the site's settings have that of a group that was handed back */

  /* postgresql-process.c */
  PostgresqlMode mode;
  guint configured_limits[POSTGRESQL_N_LIMITS]; /* at the start */
  guint running_limits[POSTGRESQL_N_LIMITS];

  /* postgresql-site.c */
  gboolean uses_saved_site;
  char *listen_addresses; /* the site's value, which base.served was made from */
  char **access_files;    /* pg_hba.conf, pg_ident.conf and their includes */
  char *access_stamps;    /* of those and of the TLS files, at the last reload */
  ClusterExpiry expiry;
  char *expiry_stamps; /* of the files that it was read from */

  /* postgresql-admission.c */
  gint64 rules_changed_at; /* on this primary */
  gboolean inherits_rules; /* the last election has found that this node has those of the last primary */
  char *rules_obstacle;    /* why the primary's cannot be used here, or NULL */

  /* postgresql-slots.c */
  char *own_slot;       /* on the primary, or NULL */
  char *standby_slots;  /* those that logical subscribers must not overtake, or NULL */
  char *slots_obstacle; /* which of them a promotion would lose, or NULL */
  PGconn *anchor;       /* holds the primary's log for a new copy */

  PGconn *holder;      /* postgresql-slot-hold.c */
  guint64 primary_end; /* postgresql-slot-copies.c: the end of the primary's log, when its slots were last copied */

  /* postgresql-slot-problems.c */
  GHashTable *idle_slots; /* the name and position of an inactive slot -> since when */
  gint64 uncopied_since;

  /* postgresql-retention.c */
  GHashTable *other_copies; /* node name -> the position from which it needs the log */
  char *stored_copies;

  /* postgresql-restore.c */
  guint64 next_restored; /* the number of the next segment to fetch */
  guint64 stranded_at;   /* the position at the last attempt */
  gint64 restored_at;    /* the time of the last progress */

  /* postgresql-archive.c */
  char *unarchived; /* the first segment that the last primary may not have archived */
  ClusterProcess *archiver;
} PostgresqlServer;

/* The driver's locate, disconnect and clear. */
gboolean postgresql_server_locate (ReplicaServer *server, GError **error);
void postgresql_server_disconnect (ReplicaServer *server);
void postgresql_server_clear (ReplicaServer *server);
/* Reads the paths and settings that the module needs. The data directory is set only once. */
gboolean postgresql_server_read_site_settings (PostgresqlServer *self, GError **error);
/* The value that a server would start with. */
char *postgresql_server_read_setting (PostgresqlServer *self, const char *config, const char *name, GError **error);
/* The generation that the server belongs to, or is about to start. */
guint64 postgresql_server_get_generation (PostgresqlServer *self);
gboolean postgresql_server_requires_tls (PostgresqlServer *self);
/* The pattern for site-units.h. */
char *postgresql_server_dup_rivals (const char *instance);
char *postgresql_server_get_program (PostgresqlServer *self, const char *name);
char *postgresql_server_get_config (PostgresqlServer *self);
/* The connection string for the replication user on @node. */
char *postgresql_server_dup_conninfo (PostgresqlServer *self, const char *node, GError **error);
/* The application_name of @node. It includes the generation, so a replica of an earlier one never confirms a commit. */
char *postgresql_server_name_standby (PostgresqlServer *self, const char *node);

/* A connection of the caller's own. */
PGconn *postgresql_server_connect (PostgresqlServer *self, const char *node, GError **error);
/* @node is NULL for the local server. The result has at least one row if @sql is a SELECT without FROM. */
PGresult *postgresql_server_query (PostgresqlServer *self, const char *node, const char *sql, GError **error);
gboolean postgresql_server_execute (PostgresqlServer *self, const char *node, const char *sql, GError **error);
/* Runs a query that returns one boolean. */
gboolean
postgresql_server_ask (PostgresqlServer *self, const char *node, const char *sql, gboolean *answer, GError **error);
/* Waits for as long as the checkpoint takes, or until the cluster changes. On this node, at most CheckTimeoutMs. */
gboolean postgresql_server_checkpoint (PostgresqlServer *self, const char *node, GError **error);
/* A value from the output of pg_controldata. */
char *postgresql_server_find_control_value (const char *output, const char *label);
guint64 postgresql_server_find_control_position (const char *output, const char *label);
char *postgresql_server_read_control (PostgresqlServer *self, GError **error);

/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The local PostgreSQL server: its installation, its generated configuration and the connections to it and its peers.
 */

#include "postgresql-link.h"
#include "replica-server.h"

#define POSTGRESQL_VERSION_MIN 15
#define POSTGRESQL_NO_TIMEOUT G_MAXINT

typedef struct
{
  ReplicaServer base;
  char *programs;   /* the directory of the server's programs */
  char *own_config; /* the user's postgresql.conf */
  char *hba_file;
  char *ident_file;
  char *socket_directory;
  char *port;

  char *upstream;            /* the node to stream from, or NULL */
  char *standby_names;       /* the value of synchronous_standby_names */
  char *written_config;      /* the generated file */
  char *written_password;    /* in the password file */
  char *role_password;       /* what the replication role is known to have */
  gboolean is_confirmed;     /* the server is known to use the generated file */
  gboolean was_asynchronous; /* the checkpointer may still let commits pass */
  GHashTable *connections;   /* node name, or "" for this node -> PGconn */
} PostgresqlServer;

/* Finds the installation that the properties name, without changing anything. */
gboolean postgresql_server_find (PostgresqlServer *self, guint *version, GError **error);
char *postgresql_server_get_program (PostgresqlServer *self, const char *name);
char *postgresql_server_get_config (PostgresqlServer *self);
/* The connection string for the replication user on @node. */
char *postgresql_server_dup_conninfo (PostgresqlServer *self, const char *node, GError **error);
/* The application_name of @node. It includes the generation, so a replica of an earlier one never confirms a commit. */
char *postgresql_server_name_standby (PostgresqlServer *self, const char *node);

/* @node is NULL for the local server. The result has at least one row if @sql is a SELECT without FROM. */
PGresult *postgresql_server_query (PostgresqlServer *self, const char *node, const char *sql, GError **error);
gboolean postgresql_server_execute (PostgresqlServer *self, const char *node, const char *sql, GError **error);
/* Runs a query that returns one boolean. */
gboolean
postgresql_server_ask (PostgresqlServer *self, const char *node, const char *sql, gboolean *answer, GError **error);
/* Waits for as long as the checkpoint takes, or until the cluster changes. */
gboolean postgresql_server_checkpoint (PostgresqlServer *self, const char *node, GError **error);
/* A value from the output of pg_controldata. */
char *postgresql_server_find_control_value (const char *output, const char *label);
char *postgresql_server_read_control (PostgresqlServer *self, GError **error);

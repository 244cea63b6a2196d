/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The site's postgresql.conf, pg_hba.conf and pg_ident.conf, with the files that they include. */

#include "site-file.h"

#define POSTGRESQL_ETC "/etc/postgresql/"
#define POSTGRESQL_AUTO_FILE "postgresql.auto.conf"
#define POSTGRESQL_MARK " # managed by Cluster Server"

/* The settings that each node keeps. The cluster overrides the last three. */
#define POSTGRESQL_NODE_SETTINGS                                                                                       \
  "data_directory|external_pid_file|unix_socket_directories|cluster_name|listen_addresses|primary_conninfo|"           \
  "primary_slot_name"
/* See cluster-node-lines.h. */
#define POSTGRESQL_NODE_LINES(names) "^\\s*#?\\s*(" names ")\\s*[=']|" POSTGRESQL_MARK

typedef enum
{
  POSTGRESQL_FILE_SETTINGS,
  POSTGRESQL_FILE_ACCESS,
  POSTGRESQL_FILE_IDENT,
  POSTGRESQL_FILE_NAMES, /* a list of users or databases, named with @ */
} PostgresqlFileKind;

typedef struct
{
  PostgresqlFileKind kind;
  char *path;
  char *text;
  char *inlined; /* the text, with the contents of the files outside the root in place of their include directives */
  struct stat status;
} PostgresqlFile;

typedef struct
{
  const char *root;
  const char *user;
  GPtrArray *files;       /* PostgresqlFile; an included file precedes the one that includes it */
  GPtrArray *directories; /* of include_dir */
  GPtrArray *unread;      /* the paths of the files that are named, but cannot be read */
  GError *access_error;   /* why a file that pg_hba.conf needs cannot be read, or NULL */
  GHashTable *settings;   /* name in lowercase -> its last value */
  char *hba_file;
  char *ident_file;
} PostgresqlFiles;

/* Reads as @user. @root is POSTGRESQL_ETC, except in tests. */
PostgresqlFiles *postgresql_files_read (const char *config, const char *root, const char *user);
/* Only pg_hba.conf or pg_ident.conf, at @path, with the files that it names. */
PostgresqlFiles *
postgresql_files_read_rules (const char *path, PostgresqlFileKind kind, const char *root, const char *user);
void postgresql_files_free (PostgresqlFiles *self);
/* Adds the settings in @text to a table like the member of that name. */
void postgresql_files_add_settings (GHashTable *settings, const char *text);
/* Adds the settings of ALTER SYSTEM. */
void postgresql_files_add_altered (PostgresqlFiles *self);
/* NULL if the file was not read. */
const PostgresqlFile *postgresql_files_find (const PostgresqlFiles *self, const char *path);
const char *postgresql_files_get (const PostgresqlFiles *self, const char *name, const char *fallback);
/* Returns the name of the setting in lowercase, or NULL if @line has none. */
char *postgresql_files_parse_setting (const char *line, char **value);
/* Returns @value without the single quotes and escapes of postgresql.conf, if it is one such string. */
char *postgresql_files_unquote (const char *value);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (PostgresqlFiles, postgresql_files_free)

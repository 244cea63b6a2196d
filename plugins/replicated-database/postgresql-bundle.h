/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The configuration files of one node as a single text, and their installation on another node. */

#include "postgresql-files.h"

typedef struct
{
  const char *config;  /* this node's postgresql.conf */
  const char *root;    /* see postgresql_files_read() */
  const char *backups; /* gets a new directory with the files that are replaced */
  const char *user;
  uid_t uid;
  gid_t gid;

  char *backup;                /* that directory, or NULL if nothing was replaced */
  gboolean has_replaced_edits; /* a line is gone that a new instance does not have */
  GError *skipped;             /* why a file was not written, or NULL */
} PostgresqlInstallation;

char *postgresql_bundle_format (const PostgresqlFiles *files);
/* For the result of postgresql_files_read_rules(). It leaves out the cluster's lines, and has no line break. */
char *postgresql_bundle_format_rules (const PostgresqlFiles *files);
/* Writes only into directories that belong to the user, and pg_hba.conf last. */
gboolean postgresql_bundle_install (const char *bundle, PostgresqlInstallation *installation, GError **error);
/* Installs such a bundle with its main file at @path, or fails. The lines of the bundle @previous, which may be empty,
 * do not count as edits of this node. */
gboolean postgresql_bundle_install_rules (const char *bundle,
                                          const char *previous,
                                          const char *path,
                                          PostgresqlFileKind kind,
                                          PostgresqlInstallation *installation,
                                          GError **error);
void postgresql_installation_clear (PostgresqlInstallation *installation);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (PostgresqlInstallation, postgresql_installation_clear)

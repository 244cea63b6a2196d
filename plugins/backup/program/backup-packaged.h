/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

/* Which files the packages have installed, according to dpkg and ucf. */

typedef enum
{
  BACKUP_ORIGIN_SITE,
  BACKUP_ORIGIN_EDITED,  /* a package's file with other contents */
  BACKUP_ORIGIN_PACKAGE, /* unchanged, or generated from such files */
} BackupOrigin;

/* Reads the databases in @var_lib. */
GHashTable *backup_packaged_read (const char *var_lib);
BackupOrigin backup_packaged_get_origin (GHashTable *packaged, const char *path);

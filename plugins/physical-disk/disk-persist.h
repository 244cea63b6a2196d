/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/**
 * DiskPersistStatus:
 * @DISK_PERSIST_DONE: the command succeeded
 * @DISK_PERSIST_TRANSIENT: the same command may succeed a little later
 * @DISK_PERSIST_CONFLICT: RESERVATION CONFLICT
 * @DISK_PERSIST_UNSUPPORTED: the device has no persistent reservations
 * @DISK_PERSIST_NO_KEY: multipathd is not set up to keep a reservation key
 * @DISK_PERSIST_FAILED: any other error
 *
 * What an exit code of sg_persist(8) or mpathpersist(8) means. The two programs number them differently.
 */
typedef enum
{
  DISK_PERSIST_DONE,
  DISK_PERSIST_TRANSIENT,
  DISK_PERSIST_CONFLICT,
  DISK_PERSIST_UNSUPPORTED,
  DISK_PERSIST_NO_KEY,
  DISK_PERSIST_FAILED,
} DiskPersistStatus;

const char *disk_persist_get_program (gboolean is_multipath);
DiskPersistStatus disk_persist_get_status (gboolean is_multipath, int exit_code);

G_END_DECLS

/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-review.h"
#include "volume-site.h"

G_BEGIN_DECLS

/* The file system above DRBD. Each function can be repeated after an interruption. */

/* On the primary, once the import is recorded: checks and mounts the file system, and covers the directories. */
gboolean volume_files_mount (const VolumeSite *site, GError **error);
/* Ends the users, and returns when the device is free. It must not be suspended. With @is_final, the users get no
 * time, and the directories stay read-only for servers that have yet to stop, until volume_files_tend_standby() or a
 * call without @is_final. */
gboolean volume_files_unmount (const VolumeSite *site, gboolean is_final, GError **error);
/* Does not touch the device. */
gboolean volume_files_is_mounted (const VolumeSite *site);
/* Whether the mounts are in place and writable. Sets the degradation "disk-full". Does not touch the device. */
gboolean volume_files_check (const VolumeSite *site, GError **error);
/* Whether the site's directories are on the mounted volume. */
gboolean volume_files_check_imported (const VolumeSite *site, GError **error);
/* Returns how many percent of the mounted file system are in use. Does not touch the device. */
guint volume_files_get_used_percent (const VolumeSite *site);
/* Writes one block of the mounted file system again, and waits for the disks. */
void volume_files_touch (const VolumeSite *site);
/* Grows the mounted file system to the size of the device. */
gboolean volume_files_grow (const VolumeSite *site, GError **error);
/* On a replica, at its start and with each health check: retires and locks the imported directories. */
void volume_files_tend_standby (const VolumeSite *site);
/* Keeps the servers' writes durable, and tells the cluster if they are not. The site needs no device. */
void volume_files_review (const VolumeSite *site, ClusterReview *review);

G_END_DECLS

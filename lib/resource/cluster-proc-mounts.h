/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>
#include <libmount.h>

G_BEGIN_DECLS

/* Both return: (element-type struct libmnt_fs): the entries in their order, or none if the file cannot be read. They
 * do not touch the mounted file systems. */

/* @path has the format of mountinfo or of fstab. */
GPtrArray *cluster_proc_mounts_read (const char *path);
/* Adds the options that only mount(8) knows, such as _netdev, from its file utab. */
GPtrArray *cluster_proc_mounts_read_with_utab (const char *mountinfo);

G_END_DECLS

/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* Whether @path is a block device that holds nothing and that nothing uses. Sets @size in bytes. */
gboolean volume_disk_check_empty (const char *path, guint64 *size, GError **error);

G_END_DECLS

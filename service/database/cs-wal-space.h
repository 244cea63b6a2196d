/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

#define CS_WAL_SPACE_STEP (256 * 1024)
/* At about this size SQLite checkpoints the write-ahead log and begins to overwrite it. */
#define CS_WAL_SPACE_MAX (16 * CS_WAL_SPACE_STEP)

gboolean cs_wal_space_extend (const char *database_path);

G_END_DECLS

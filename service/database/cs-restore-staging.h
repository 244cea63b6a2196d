/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* A restore is one entry of the log, but a backup can hold more data than an entry. That data is stored beforehand. */

#include "cs-database.h"

G_BEGIN_DECLS

void cs_restore_staging_require_chunks (CsTransaction *restore, CsTree *tree);
gboolean cs_restore_staging_is_needed (const CsTransaction *restore);
void cs_restore_staging_run (CsDatabase *database,
                             const CsTransaction *restore,
                             const char *author,
                             guint timeout_ms,
                             CsDatabaseDone done,
                             gpointer user_data);

G_END_DECLS

/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-outage-log.h"

G_BEGIN_DECLS

/* Keeps a CsOutageLog in the state directory. */
typedef struct CsOutageFile CsOutageFile;

CsOutageFile *cs_outage_file_new (const char *directory, const char *cluster_id);
void cs_outage_file_free (CsOutageFile *self);
void cs_outage_file_load (CsOutageFile *self, CsOutageLog *log, gint64 now_us);
void cs_outage_file_save (CsOutageFile *self, CsOutageLog *log, gint64 now_us);
gboolean cs_outage_file_is_busy (CsOutageFile *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsOutageFile, cs_outage_file_free)

G_END_DECLS

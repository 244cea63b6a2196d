/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-lexicon.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_REVISION (admin_revision_get_type ())
G_DECLARE_FINAL_TYPE (AdminRevision, admin_revision, ADMIN, REVISION, GObject)

AdminRevision *admin_revision_new         (GVariant      *fields,
                                           AdminLexicon  *lexicon);
guint64        admin_revision_get_number  (AdminRevision *self);
guint64        admin_revision_get_time_us (AdminRevision *self);
const char    *admin_revision_get_summary (AdminRevision *self);
const char    *admin_revision_get_reason  (AdminRevision *self);
char          *admin_revision_dup_origin  (AdminRevision *self);
GPtrArray     *admin_revision_get_changes (AdminRevision *self);
AdminRevision *admin_revision_find_later  (AdminRevision *self,
                                           GListModel    *revisions);
gboolean       admin_revision_mentions    (AdminRevision *self,
                                           const char    *folded);

G_END_DECLS

/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-revision.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_REVISION_LIST (admin_revision_list_get_type ())
G_DECLARE_FINAL_TYPE (AdminRevisionList, admin_revision_list, ADMIN, REVISION_LIST, GObject)

AdminRevisionList *admin_revision_list_new         (ClusterClient     *client,
                                                    ClusterObject     *object);
void               admin_revision_list_set_object  (AdminRevisionList *self,
                                                    ClusterObject     *object);
void               admin_revision_list_load_older  (AdminRevisionList *self);
gboolean           admin_revision_list_is_complete (AdminRevisionList *self);
const char        *admin_revision_list_get_problem (AdminRevisionList *self);

G_END_DECLS

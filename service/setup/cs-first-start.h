/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-database.h"
#include "cs-identity.h"
#include "cs-model.h"

G_BEGIN_DECLS

/* Id of the node of a cluster of one. */
#define CS_FIRST_NODE_ID "1"

gboolean       cs_first_start_run   (CsDatabase *database, CsModel *model, gboolean is_standalone, const char *cluster_name, const char *node_name, GError **error);
void           cs_first_start_set_level (CsDatabase *database);
CsTransaction *cs_first_start_found (const CsIdentity *identity, const char *const *addresses);

G_END_DECLS

/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-database.h"
#include "cs-driver.h"
#include "cs-model.h"
#include "cs-request.h"

G_BEGIN_DECLS

/* Cluster.SetAddresses. Normally corosync.conf follows the cluster database. After a move to another subnet, the file
 * must change first, and the database follows when the nodes have met again. */
typedef struct _CsReaddress CsReaddress;

CsReaddress *cs_readdress_new (const char *setup_socket,
                               const char *state_dir,
                               CsModel *model,
                               CsDatabase *database,
                               CsDriver *driver);
void cs_readdress_free (CsReaddress *self);
void cs_readdress_begin (CsReaddress *self, CsRequest *request);
/* Commits new addresses, on a node that has quorum and has caught up. Returns FALSE while the database lacks them. */
gboolean cs_readdress_settle (CsReaddress *self);

G_END_DECLS

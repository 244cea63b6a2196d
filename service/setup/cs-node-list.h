/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-corosync-conf.h"
#include "cs-database.h"
#include "cs-driver.h"
#include "cs-identity.h"
#include "cs-model.h"
#include "cs-readdress.h"

G_BEGIN_DECLS

/**
 * CsNodeList:
 *
 * Has corosync.conf follow the cluster's list of nodes, on this node; every node does so for itself.
 */
typedef struct _CsNodeList CsNodeList;

CsNodeList     *cs_node_list_new  (const char *setup_socket, const CsIdentity *identity, CsModel *model, CsDatabase *database, CsDriver *driver,
                                   CsReaddress *readdress);
void            cs_node_list_free (CsNodeList *self);
void            cs_node_list_look (CsNodeList *self);
CsCorosyncConf *cs_node_list_make (CsNodeList *self);
gboolean        cs_node_list_has  (CsNodeList *self, guint32 node);
gboolean        cs_node_list_is_settled (CsNodeList *self);
char           *cs_node_list_make_token (CsNodeList *self, guint32 node, const char *name, GVariant *told, GError **error);
void            cs_node_list_leave      (CsNodeList *self, const char *why);
gboolean        cs_node_list_may_speak  (CsNodeList *self, guint level, const char *version, GError **error);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsNodeList, cs_node_list_free)

G_END_DECLS

/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-cluster.h"
#include "cs-model.h"
#include "cs-node-list.h"
#include "cs-round.h"

G_BEGIN_DECLS

/**
 * CsRotateKey:
 *
 * Cluster.RotateKey: every node writes the new key, then all read it. When one of them cannot, all keep the old one.
 */
typedef struct _CsRotateKey CsRotateKey;

CsRotateKey *cs_rotate_key_new    (const char *setup_socket, CsModel *model, CsDatabase *database, CsCluster *cluster, const CsRoute *route, CsNodeList *list, CsDriver *driver);
void         cs_rotate_key_free   (CsRotateKey *self);
void         cs_rotate_key_begin  (CsRotateKey *self, CsRequest *request);
void         cs_rotate_key_write  (CsRotateKey *self, CsRequest *request);
void         cs_rotate_key_look   (CsRotateKey *self);
gboolean     cs_rotate_key_is_due (CsRotateKey *self);
void         cs_rotate_key_ask    (CsRotateKey *self, guint32 absent, CsRequestAnswer reply, gpointer user_data);
void         cs_rotate_key_renew  (CsRotateKey *self, CsRequest *request);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsRotateKey, cs_rotate_key_free)

G_END_DECLS

/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-driver.h"
#include "cs-membership.h"
#include "cs-message.h"
#include "cs-model.h"
#include "cs-view.h"

G_BEGIN_DECLS

/**
 * CsPeers:
 *
 * The service's end of the Cluster Network Driver: what it sends is framed and numbered, what comes is checked and handed on as a message.
 *
 * Signals:
 * `view` (CsView *view): who is a member now
 * `stranger` (guint node): a machine speaks as that node which is another one, since its disk is a copy; it is left out of the view
 * `unheard` (): the network has, or may have, dropped something that this node said of itself or of its resources
 * `message` (CsMessage *message): a message that is well formed, of this cluster and from whom it says; this node's own come too
 */
#define CS_TYPE_PEERS (cs_peers_get_type ())
G_DECLARE_FINAL_TYPE (CsPeers, cs_peers, CS, PEERS, GObject)

typedef gboolean (*CsPeersIsExclusive) (gpointer user_data);

CsPeers      *cs_peers_new      (CsDriver *driver, const char *run_dir, guint32 node, guint64 tag, guint64 incarnation, guint level);
gboolean      cs_peers_open     (CsPeers *self, GError **error);
void          cs_peers_close    (CsPeers *self);
void          cs_peers_set_exclusive (CsPeers *self, CsPeersIsExclusive is_exclusive, gpointer user_data);
void          cs_peers_send     (CsPeers *self, CsMessage **messages, guint count);
void          cs_peers_send_new (CsPeers *self, CsMessageType type, guint32 to, GVariant *payload);
const CsView *cs_peers_get_view (CsPeers *self);
gboolean      cs_peers_has      (CsPeers *self, guint32 node);
void          cs_peers_add_left (CsPeers *self, CsMembership *membership);
CsDriver     *cs_peers_get_driver (CsPeers *self);
gboolean cs_peers_skip_repeat (CsPeers *self, CsModel *model);
gboolean cs_peers_take_missed (CsPeers *self);
void cs_peers_note_fenced (CsPeers *self, guint32 node, guint64 incarnation);

G_END_DECLS

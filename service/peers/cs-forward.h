/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-request.h"

G_BEGIN_DECLS

/**
 * CsForward:
 *
 * Calls that another node carries out: what a module there offers, what its journal says. The node that was called has authorized them;
 * the answer comes back to it and to its caller. A call to a node that leaves is answered with %CLUSTER_ERROR_NODE_DOWN, one that
 * is lost on its way with %CLUSTER_ERROR_TIMED_OUT.
 */
typedef struct _CsForward CsForward;

/**
 * CsForwardSend:
 * @node: for whom
 * @is_answer: an answer, not a call
 * @payload: (transfer floating): what to send
 * @user_data: as given
 */
typedef void (*CsForwardSend) (guint32 node, gboolean is_answer, GVariant *payload, gpointer user_data);

/**
 * CsForwardHandle:
 * @request: a call that came from another node; whoever answers it answers there
 * @user_data: as given
 */
typedef void (*CsForwardHandle) (CsRequest *request, gpointer user_data);

CsForward *cs_forward_new      (CsForwardSend send, CsForwardHandle handle, gpointer user_data);
void       cs_forward_free     (CsForward *self);
void       cs_forward_call     (CsForward *self, guint32 node, CsRequest *request);
void       cs_forward_called   (CsForward *self, guint32 from, GVariant *payload);
void       cs_forward_answered (CsForward *self, guint32 from, GVariant *payload);
void       cs_forward_keep     (CsForward *self, GArray *nodes);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsForward, cs_forward_free)

G_END_DECLS

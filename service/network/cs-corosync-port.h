/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-corosync-event.h"
#include "cs-driver.h"

G_BEGIN_DECLS

/* What may wait on the way out, bytes. */
#define CS_PORT_OUT_MAX (64 * 1024 * 1024)

/**
 * CsCorosyncPort:
 *
 * What the main loop and the thread that talks to Corosync share: two queues, and whether it is time to end. Reference counted, for the thread
 * may have to be left behind when Corosync does not answer.
 */
typedef struct _CsCorosyncPort CsCorosyncPort;

CsCorosyncPort  *cs_corosync_port_new          (gsize unread_max, GSourceFunc func, gpointer user_data, GError **error);
CsCorosyncPort  *cs_corosync_port_ref          (CsCorosyncPort *self);
void             cs_corosync_port_unref        (CsCorosyncPort *self);

/* The main loop's side. */
void             cs_corosync_port_send         (CsCorosyncPort *self, GBytes *frame);
void             cs_corosync_port_set_vote     (CsCorosyncPort *self, CsDriverVote vote);
CsCorosyncEvent *cs_corosync_port_take_event   (CsCorosyncPort *self);
void             cs_corosync_port_come_again   (CsCorosyncPort *self);
gint64           cs_corosync_port_get_tick     (CsCorosyncPort *self);
gboolean         cs_corosync_port_close        (CsCorosyncPort *self, guint timeout_ms);

/* The thread's side. */
int              cs_corosync_port_get_fd       (CsCorosyncPort *self);
void             cs_corosync_port_awake        (CsCorosyncPort *self, gint64 now);
gboolean         cs_corosync_port_is_closing   (CsCorosyncPort *self);
CsDriverVote     cs_corosync_port_get_vote     (CsCorosyncPort *self);
GBytes          *cs_corosync_port_take_frame   (CsCorosyncPort *self);
void             cs_corosync_port_put_event    (CsCorosyncPort *self, CsCorosyncEvent *event);
void             cs_corosync_port_hand_over    (CsCorosyncPort *self);
gboolean         cs_corosync_port_is_read      (CsCorosyncPort *self);
gboolean         cs_corosync_port_is_full      (CsCorosyncPort *self);
void             cs_corosync_port_end          (CsCorosyncPort *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsCorosyncPort, cs_corosync_port_unref)

G_END_DECLS

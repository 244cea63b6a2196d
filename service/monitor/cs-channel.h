/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-message-stream.h"
#include "cs-pending-call.h"

G_BEGIN_DECLS

/* One end of the connection between clusterd and a monitor, which carries org.cluster.ResourceMonitor. Unlike a
 * GDBusConnection it has no thread: the sender writes to the socket, and the main loop reads from it. Events and
 * replies are delivered by the main loop, in the order in which they arrived. */
#define CS_TYPE_CHANNEL (cs_channel_get_type ())
G_DECLARE_FINAL_TYPE (CsChannel, cs_channel, CS, CHANNEL, GObject)

/**
 * CsChannelEvents:
 * @opened: the handshake is complete; nothing may be sent earlier
 * @received: a method call or a signal
 * @closed: the peer is gone or has broken the protocol; also without @opened
 */
typedef struct
{
  void (*opened) (CsChannel *channel, gpointer user_data);
  void (*received) (CsChannel *channel, GDBusMessage *message, gpointer user_data);
  void (*closed) (CsChannel *channel, gpointer user_data);
} CsChannelEvents;

CsChannel *
cs_channel_new (GSocketConnection *connection, CsStreamRole role, const CsChannelEvents *events, gpointer user_data);
void cs_channel_close (CsChannel *self);
gboolean cs_channel_had_backlog (CsChannel *self, guint period_ms);
gboolean cs_channel_send (CsChannel *self, GDBusMessage *message, GError **error);
void cs_channel_emit (CsChannel *self, const char *signal, GVariant *parameters);
void cs_channel_post (CsChannel *self, const char *method, GVariant *parameters);
void cs_channel_call (CsChannel *self, const CsChannelCall *call, CsReplyFunc func, gpointer user_data);
GDBusMessage *cs_channel_call_sync (CsChannel *self, const CsChannelCall *call, GError **error);

G_END_DECLS

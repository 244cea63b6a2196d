/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/* BridgeLink: standard input and output are the workstation, and the other side is the message bus of this node. */
typedef struct _BridgeLink BridgeLink;

/**
 * BridgeAnswered:
 * @answer: (nullable): what was typed; %NULL: nobody answered
 * @user_data: as given
 *
 * Told on the default main context.
 */
typedef void (*BridgeAnswered) (const char *answer,
                                gpointer    user_data);

BridgeLink *bridge_link_open  (const char      *address,
                               GError         **error);
void        bridge_link_start (BridgeLink      *self);
void        bridge_link_ask   (BridgeLink      *self,
                               const char      *question,
                               gboolean         is_visible,
                               BridgeAnswered   answered,
                               gpointer         user_data);

G_END_DECLS

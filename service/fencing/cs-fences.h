/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/**
 * CsFences:
 *
 * Orders for fence devices on their way: carried out on this node, or sent to the one that is to do it; all nodes hear what became of them.
 */
typedef struct _CsFences CsFences;

/**
 * CsFencesSend:
 * @node: for whom, 0: all
 * @is_result: what became of an order, not an order
 * @payload: (transfer floating): what to send
 * @user_data: as given
 */
typedef void (*CsFencesSend) (guint32 node, gboolean is_result, GVariant *payload, gpointer user_data);

/**
 * CsFencesDone:
 * @id: of an order
 * @ok: it was done
 * @device: names of the devices
 * @failed: (nullable): names of the devices that failed; %NULL if no device was asked
 * @message: what went wrong
 * @user_data: as given
 */
typedef void (*CsFencesDone) (const char *id, gboolean ok, const char *device, const char *const *failed, const char *message, gpointer user_data);

CsFences *cs_fences_new     (const char *socket_path, const char *node_id, CsFencesSend send, CsFencesDone done, gpointer user_data);
void      cs_fences_free    (CsFences *self);
void      cs_fences_give    (CsFences *self, GVariant *order);
void      cs_fences_ordered (CsFences *self, GVariant *order);
void      cs_fences_told    (CsFences *self, GVariant *result);
void      cs_fences_prepare (CsFences *self, const char *const *agents);

G_END_DECLS

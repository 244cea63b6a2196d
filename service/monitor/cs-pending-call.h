/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/* A method call on a #CsChannel that waits for its reply, its timeout or its cancellation. */
typedef struct CsPendingCall CsPendingCall;

/* Gets either @reply or @error. @error is the peer's, or G_IO_ERROR_TIMED_OUT, _CANCELLED, _CLOSED or
 * _INVALID_ARGUMENT. */
typedef void (*CsReplyFunc) (GDBusMessage *reply, const GError *error, gpointer user_data);

/**
 * CsChannelCall:
 * @method: the name of the method
 * @parameters: (nullable): a tuple; a floating reference is consumed
 * @reply_signature: the types of the out arguments, without parentheses
 * @timeout_ms: 0 for none
 * @cancellable: (nullable): ends the wait, not the peer's work
 */
typedef struct
{
  const char *method;
  GVariant *parameters;
  const char *reply_signature;
  guint timeout_ms;
  GCancellable *cancellable;
} CsChannelCall;

CsPendingCall *cs_pending_call_new (const CsChannelCall *call, CsReplyFunc func, gpointer user_data);
void cs_pending_call_register (CsPendingCall *self, GHashTable *calls, guint32 serial);
void cs_pending_call_finish (CsPendingCall *self, GDBusMessage *reply);
void cs_pending_call_fail (CsPendingCall *self, GError *error);
gboolean cs_pending_call_check_reply (GDBusMessage *reply, const char *signature, GError **error);
GError *cs_pending_call_new_error (GIOErrorEnum code);

G_END_DECLS

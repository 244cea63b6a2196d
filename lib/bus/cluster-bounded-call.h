/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/**
 * CLUSTER_BOUNDED_CALL_MAX:
 *
 * The number of calls that one connection has in flight to one destination. dbus-daemon allows a connection 128
 * pending replies on the system bus. Each destination has its own share, so a slow peer does not delay the others.
 */
#define CLUSTER_BOUNDED_CALL_MAX 32

void cluster_bounded_call (GDBusConnection *connection,
                           const char *destination,
                           const char *path,
                           const char *interface,
                           const char *method,
                           GVariant *parameters,
                           const GVariantType *reply_type,
                           GDBusCallFlags flags,
                           guint timeout_ms,
                           GCancellable *cancellable,
                           GAsyncReadyCallback callback,
                           gpointer user_data);
GVariant *cluster_bounded_call_finish (GAsyncResult *result, GError **error);
GVariant *cluster_bounded_call_sync (GDBusConnection *connection,
                                     const char *destination,
                                     const char *path,
                                     const char *interface,
                                     const char *method,
                                     GVariant *parameters,
                                     const GVariantType *reply_type,
                                     GDBusCallFlags flags,
                                     guint timeout_ms,
                                     GCancellable *cancellable,
                                     GError **error);
gboolean cluster_bounded_call_is_transient (const GError *error);

G_END_DECLS

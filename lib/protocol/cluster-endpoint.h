/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

#include "cluster-kind.h"

G_BEGIN_DECLS

#define CLUSTER_SERVICE_NAME "org.cluster.Service"
#define CLUSTER_ROOT_PATH "/org/cluster"

/**
 * ClusterEndpoint:
 * @connection: a message bus
 * @owner: (nullable): the unique name of one instance of the service; %NULL for whichever instance is running
 * @is_interactive: whether polkit may ask for a password
 * @timeout_ms: the time limit of each call
 *
 * How to call the service. It owns nothing. The functions return GDBus's errors. The service's
 * messages in errors and replies are translated into this process's language.
 */
typedef struct
{
  GDBusConnection *connection;
  const char *owner;
  gboolean is_interactive;
  int timeout_ms;
} ClusterEndpoint;

const char *cluster_endpoint_choose_address (const char *address);
gboolean cluster_endpoint_check_version (GVariant *properties, GError **error);

void cluster_endpoint_call (const ClusterEndpoint *self,
                            const char *path,
                            const char *interface,
                            const char *method,
                            GVariant *parameters,
                            const GVariantType *reply_type,
                            GCancellable *cancellable,
                            GAsyncReadyCallback callback,
                            gpointer user_data);
GVariant *
cluster_endpoint_call_finish (GDBusConnection *connection, GAsyncResult *result, gboolean has_messages, GError **error);
GVariant *cluster_endpoint_call_sync (const ClusterEndpoint *self,
                                      const char *path,
                                      const char *interface,
                                      const char *method,
                                      GVariant *parameters,
                                      const GVariantType *reply_type,
                                      GCancellable *cancellable,
                                      GError **error);

void cluster_endpoint_list_async (const ClusterEndpoint *self,
                                  GCancellable *cancellable,
                                  GAsyncReadyCallback callback,
                                  gpointer user_data);
GVariant *cluster_endpoint_list_finish (GAsyncResult *result, GError **error);
GVariant *cluster_endpoint_list_sync (const ClusterEndpoint *self, GCancellable *cancellable, GError **error);

G_END_DECLS

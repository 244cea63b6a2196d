/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/**
 * CsFenceClient:
 *
 * The service's end of cluster-fence, of which one process waits for what comes next.
 */
typedef struct _CsFenceClient CsFenceClient;

CsFenceClient *cs_fence_client_new    (const char *socket_path);
CsFenceClient *cs_fence_client_ref    (CsFenceClient *self);
void           cs_fence_client_unref  (CsFenceClient *self);
void           cs_fence_client_let_go (CsFenceClient *self);
GVariant      *cs_fence_client_call   (CsFenceClient *self, GVariant *request, GCancellable *withdrawal, GError **error);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsFenceClient, cs_fence_client_unref)

G_END_DECLS

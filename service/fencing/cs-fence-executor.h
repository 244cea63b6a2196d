/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-fence-client.h"

G_BEGIN_DECLS

/* An order to `monitor` may have `plugs` (a{ss}, node name and plug): the device must then report the power state of each. */

/* What became of an order: `id` (s), `ok` (b), `device` (s), `message` (s). */

void      cs_fence_executor_run_async  (CsFenceClient *client, GVariant *order, GCancellable *withdrawal, GAsyncReadyCallback callback, gpointer user_data);
GVariant *cs_fence_executor_run_finish (GAsyncResult *result);

G_END_DECLS

/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/* The most bytes that the reply of GetCompressedObjects expands to. */
#define CLUSTER_EXPANDED_BYTES_MAX (256UL * 1024 * 1024)

GBytes *cluster_compress (GBytes *plain, gsize size_max, GError **error);
GBytes *cluster_expand (GBytes *compressed, gsize size_max, GError **error);

G_END_DECLS

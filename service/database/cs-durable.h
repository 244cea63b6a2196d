/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

[[nodiscard]] gboolean cs_durable_create         (const char *path, GError **error);
[[nodiscard]] gboolean cs_durable_sync_file      (const char *path, GError **error);
[[nodiscard]] gboolean cs_durable_sync_directory (const char *path, GError **error);
[[nodiscard]] gboolean cs_durable_rename         (const char *from, const char *to, GError **error);
[[nodiscard]] gboolean cs_durable_copy           (const char *from, const char *to, GError **error);

G_END_DECLS

/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* Mounts a copy of the locked directory @path on it, and keeps that copy in the directory @store. Only the process
 * @installer and its descendants can write to its files, and nobody can after the installer has ended. */
[[nodiscard]] gboolean volume_installer_mount (int installer, const char *path, const char *store, GError **error);
gboolean volume_installer_is_mounted (const char *path);
void volume_installer_unmount (const char *path);

G_END_DECLS

/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* Starts a process that ends with @installer. Until then, only the installer and its descendants can open a file below
 * the open @directory for writing. Sets errno if it fails. The caller must have only one thread. */
[[nodiscard]] gboolean volume_installer_guard (int installer, int directory);

G_END_DECLS

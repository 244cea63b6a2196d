/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "volume-tool.h"

G_BEGIN_DECLS

/* Imports the listed directories that are not on the mounted volume, as far as this node has their files. @problem says
 * why one stays outside. The volume must not serve if this fails. */
[[nodiscard]] gboolean volume_additions_import (const VolumeSite *site, GError **problem, GError **error);

G_END_DECLS

/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

void admin_icon_cache_keep_icons (void);

G_END_DECLS

/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

#define CS_RESERVE_BYTES (8 * 1024 * 1024)

gboolean cs_reserve_make          (const char *directory);
gboolean cs_reserve_can_be_spared (const char *directory);
void     cs_reserve_drop          (const char *directory);

G_END_DECLS

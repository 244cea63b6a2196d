/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

GPtrArray *cs_variant_types_hold (void);

G_END_DECLS

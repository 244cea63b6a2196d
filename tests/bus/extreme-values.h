/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

GVariant *extreme_value_new (const GVariantType *type, GRand *random);

G_END_DECLS

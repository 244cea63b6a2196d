/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

GVariant *cs_check_choice_make (GVariant *inspection, const char *const *addresses);

G_END_DECLS

/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

const char *admin_word_find (const char *property,
                             const char *value);

G_END_DECLS

/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

gboolean cs_value_check (const char *name, GVariant *value, GError **error);
gboolean cs_value_is_sendable (GVariant *value);

G_END_DECLS

/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

GVariant *cluster_plain_list_parse (const char *name, const char *type, const char *text, GError **error);
char *cluster_plain_list_format (GVariant *value);

G_END_DECLS

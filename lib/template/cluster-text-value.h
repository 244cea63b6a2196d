/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

gboolean cluster_text_value_parse (const char  *name,
                                   const char  *type,
                                   const char  *unit,
                                   char       **texts,
                                   GVariant   **value,
                                   GError     **error);

G_END_DECLS

/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

char     *admin_span_format (guint64 span_ms);
gboolean  admin_span_parse  (const char *text,
                             guint64    *span_ms);

G_END_DECLS

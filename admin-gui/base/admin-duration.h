/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

char *admin_duration_format (guint64 duration_ms);

G_END_DECLS

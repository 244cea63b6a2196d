/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

char *cluster_availability_format (GVariant *entry);
char *cluster_availability_format_time (guint64 duration_us);

G_END_DECLS

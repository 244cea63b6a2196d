/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-reading.h"

G_BEGIN_DECLS

gboolean cs_demo_load_read (guint seed, gint64 started_us, gint64 time_us, CsReading *reading);

G_END_DECLS

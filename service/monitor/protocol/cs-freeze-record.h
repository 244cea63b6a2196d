/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

GVariant *cs_freeze_record_load (const char *run_dir);
[[nodiscard]] gboolean cs_freeze_record_save (const char *run_dir, GVariant *deadlines, GError **error);

G_END_DECLS

/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

gboolean service_cron_is_installed (void);
GVariant *service_cron_clues_new (const char *unit, GVariant *inspection, GVariant *storage, GError **error);
void service_cron_clues_add_to_plan (const char *unit, GVariantDict *inspection);

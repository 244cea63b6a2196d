/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-context.h"

G_BEGIN_DECLS

gboolean cli_event_kinds_check (CliContext *context, GError **error);
gboolean cli_event_kinds_check_list (CliContext *context, GVariant *list, GError **error);

G_END_DECLS

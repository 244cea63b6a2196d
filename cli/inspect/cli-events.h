/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-verb.h"

G_BEGIN_DECLS

gboolean cli_events_add_filter  (CliContext    *context,
                                 GVariantDict  *filter,
                                 GError       **error);

/* the verbs `events` and `event list` */
CliExit  cli_events_run         (CliCommand    *command,
                                 GError       **error);

G_END_DECLS

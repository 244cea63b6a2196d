/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-context.h"
#include "cli-exit.h"

G_BEGIN_DECLS

typedef struct _CliWait CliWait;

/**
 * CliWait:
 *
 * Waits for operations. Made before the calls that start them, so that none can end unseen.
 */
CliWait  *cli_wait_new    (CliContext   *context);
void      cli_wait_free   (CliWait      *self);
gboolean  cli_wait_run    (CliWait      *self,
                           const char   *job,
                           const char   *label,
                           GError      **error);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CliWait, cli_wait_free)

G_END_DECLS

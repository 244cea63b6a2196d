/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-context.h"

G_BEGIN_DECLS

/* What the properties of a group do not say: whether it serves its clients, and whether it would fail over. */
typedef struct CliOutlook CliOutlook;

CliOutlook *cli_outlook_new (CliContext *context, CliModel *model);
void cli_outlook_free (CliOutlook *self);
const char *cli_outlook_get_state (CliOutlook *self, const CliObject *group);
const char *cli_outlook_describe_failover (CliOutlook *self, const CliObject *group);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CliOutlook, cli_outlook_free)

G_END_DECLS

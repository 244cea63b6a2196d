/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-exposition.h"
#include "cli-model.h"

/* Shows the property Health of a resource. */

/* Returns a line for each node with figures, such as "n2: replica, streaming, synchronous, lag 0 bytes". */
char **cli_figures_describe (CliModel *model, const CliObject *resource);
/* Adds a sample to the current metric for each of the "figures" or "degradations", as @member says. */
void cli_figures_expose (CliExposition *out, CliModel *model, const CliObject *resource, const char *member);
/* Returns a line for each node with the last result of the health check. @are_passing: there are some, and all pass. */
char **cli_figures_describe_checks (CliModel *model, const CliObject *resource, gboolean *are_passing);
/* Whether @resource counts as online as long as its process runs. */
gboolean cli_figures_lacks_check (const CliObject *resource);

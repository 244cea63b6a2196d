/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "application-options.h"

G_BEGIN_DECLS

ClusterProbeResult application_probe (ClusterResource *resource, char **finding, GError **error);
GArray *application_probe_find (const ApplicationOptions *options, int *supervised);

G_END_DECLS

/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

ClusterResourceResult service_choices_run (const char  *verb,
                                           GVariant    *input,
                                           GVariant   **output,
                                           GError     **error);
char *service_choices_find_problem (const char *unit, gboolean *is_missing);

G_END_DECLS

/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-blueprint.h"

G_BEGIN_DECLS

/* The common properties with which templates set up health checks and reviews. An application runs without them. */

GVariant *cluster_template_checks_find (GPtrArray *templates, const char *type, GVariant *table, GVariant *properties);

G_END_DECLS

/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-context.h"
#include "cluster-blueprint.h"

G_BEGIN_DECLS

gboolean cli_inspection_confirm (CliContext *context, const ClusterBlueprint *blueprint, GError **error);

G_END_DECLS

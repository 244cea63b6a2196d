/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-model.h"

G_BEGIN_DECLS

GHashTable *cli_difference_list_names (GVariant *changes);
char *cli_difference_format (CliModel *model, GHashTable *names, GVariant *change);

G_END_DECLS

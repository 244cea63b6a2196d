/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The private properties that a resource type declares. */

#include "cli-context.h"
#include "cli-object.h"

GVariant *cli_declared_find (const CliObject *type, const char *written);
gboolean cli_declared_has_flag (GVariant *declared, const char *flag);
GVariant *cli_declared_find_dictionary (const CliObject *type, const char *written);
void cli_declared_set_entry (CliContext *context,
                             GHashTable *values,
                             const CliObject *object,
                             GVariant *declared,
                             const char *key,
                             const char *text);

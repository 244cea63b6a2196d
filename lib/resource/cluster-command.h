/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-process.h"

G_BEGIN_DECLS

/* Properties that hold a command line, such as CheckCommand. Private to the shipped resource types. */

gboolean cluster_command_parse (const char *property, const char *command, char ***argv, GError **error);
void cluster_command_validate (GVariantBuilder *problems,
                               GVariant *properties,
                               const char *property,
                               gboolean is_required,
                               gboolean is_local);
gboolean cluster_command_pause (guint milliseconds, GCancellable *cancellable);

G_END_DECLS

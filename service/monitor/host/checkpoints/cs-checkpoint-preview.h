/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource-private.h"
#include "cs-checkpoint.h"

G_BEGIN_DECLS

/* Returns: (nullable): the text of a file's @entry that may be shown */
typedef char *(*CsCheckpointShow) (const char *path, GVariant *entry, gconstpointer user_data);

GVariant *cs_checkpoint_preview (ClusterResource *resource,
                                 GVariant *input,
                                 CsCheckpointShow show,
                                 gconstpointer user_data,
                                 GError **error);

G_END_DECLS

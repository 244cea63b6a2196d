/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-checkpoint.h"

G_BEGIN_DECLS

/* The files that the last versions of a checkpoint have replaced on this node. All functions wait for the disk. */

gboolean cs_checkpoint_previous_keep (const char *path, GVariant *present, GVariant *wanted, GError **error);
gint64 cs_checkpoint_previous_get_time (const char *path);
gint64 cs_checkpoint_find_last_edit (const char *path, GVariant *present, GVariant *other);
void cs_checkpoint_describe_save (const char *path, GVariant *present, GVariant *current, GVariantDict *options);

G_END_DECLS

/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-checkpoint.h"

G_BEGIN_DECLS

GVariant *cs_checkpoint_chunks_split (GVariant *files, GVariant *current);
GVariant *cs_checkpoint_chunks_join (GVariant *chunks);

G_END_DECLS

/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"

G_BEGIN_DECLS

CsTransaction *cs_migrate_checkpoint (CsTree *tree, const char *resource_id, const char *path);

G_END_DECLS

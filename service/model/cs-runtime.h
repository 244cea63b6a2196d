/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-transaction.h"

G_BEGIN_DECLS

gboolean cs_runtime_is_key (const char *key);
void     cs_runtime_clear_parts (CsTransaction *change, CsTree *tree, const char *group);
void     cs_runtime_keep   (CsTransaction *change, CsTree *tree);

G_END_DECLS

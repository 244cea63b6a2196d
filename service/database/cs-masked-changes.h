/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-tree.h"

G_BEGIN_DECLS

GVariant *cs_masked_changes_new (CsTree *tree, GVariant *changes);

G_END_DECLS

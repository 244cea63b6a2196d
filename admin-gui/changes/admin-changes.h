/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-difference.h"

G_BEGIN_DECLS

GPtrArray *admin_changes_describe (GVariant     *changes,
                                   AdminLexicon *lexicon);

G_END_DECLS

/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-difference.h"

G_BEGIN_DECLS

GPtrArray *admin_past_describe (GVariant     *objects,
                                AdminLexicon *lexicon);
GPtrArray *admin_past_compare  (GVariant     *before,
                                GVariant     *after,
                                AdminLexicon *lexicon);

G_END_DECLS

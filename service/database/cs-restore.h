/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-transaction.h"

G_BEGIN_DECLS

CsTree *cs_restore_adapt_backup (CsTree *present, CsTree *backup, GError **error);
gboolean cs_restore_adapt_undo (CsTree *present, CsTransaction *undo, GError **error);

G_END_DECLS

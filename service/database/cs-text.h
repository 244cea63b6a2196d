/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"
#include "cs-transaction.h"

G_BEGIN_DECLS

/* A text is at most so many bytes and lines. */
#define CS_TEXT_MAX (16 * 1024 * 1024)
#define CS_TEXT_LINES_MAX 1000000

/* Begins a comment that gives the name of a node number. */
#define CS_TEXT_NODE_COMMENT "# node "

/* What a whole configuration leaves out: it belongs to the applications. */
#define CS_TEXT_NOT_CONFIGURATION "/applications"

/**
 * CsTextVisible:
 * @key: a key
 * @user_data: as given
 *
 * Returns: whether the key is in an export; %FALSE for secrets and for state. An import leaves those alone as long as the text has
 *   something of the same object
 */
typedef gboolean (*CsTextVisible) (const char *key, gpointer user_data);

char          *cs_text_export (CsTree *tree, const char *scope, gboolean shows_private, CsTextVisible visible, gpointer user_data);
CsTransaction *cs_text_import (CsTree *tree, CsModel *model, const char *text, gboolean merge, CsTextVisible visible, gpointer user_data, CsTree **lines,
                               GError **error);

G_END_DECLS

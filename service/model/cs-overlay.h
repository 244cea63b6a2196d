/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-transaction.h"
#include "cs-usage.h"

G_BEGIN_DECLS

/**
 * CsOverlay:
 * @base: the tree before the transaction
 * @written: the keys that the transaction sets
 * @deleted: the keys of @base that it removes
 * @usage: usage after the transaction
 *
 * A tree as it would be after a transaction. Its cost depends on the transaction, not on the size of the tree.
 */
typedef struct _CsOverlay
{
  CsTree *base;
  CsTree *written;
  CsTree *deleted;
  CsUsage usage;
} CsOverlay;

CsOverlay *cs_overlay_new (CsTree *base, CsTransaction *change);
void cs_overlay_free (CsOverlay *self);
GVariant *cs_overlay_lookup (CsOverlay *self, const char *key);
const char *cs_overlay_get_string (CsOverlay *self, const char *object, const char *property);
void cs_overlay_copy (CsOverlay *self, const char *prefix, CsTree *target);
GVariant *cs_overlay_get_private (CsOverlay *self, const char *object);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsOverlay, cs_overlay_free)

G_END_DECLS

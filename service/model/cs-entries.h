/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/**
 * CsEntryFunc:
 * @name: (nullable): name of the entry; %NULL for a plain string, and for a list item without `=`
 * @text: its value
 * @user_data: as given
 *
 * Returns: (transfer none) (nullable): a replacement for @text, or %NULL to keep it
 */
typedef const char *(*CsEntryFunc) (const char *name, const char *text, gpointer user_data);

GVariant *cs_entries_map (GVariant *value, CsEntryFunc func, gpointer user_data);
void cs_entries_foreach (GVariant *value, CsEntryFunc func, gpointer user_data);
gboolean cs_entries_are_addressable (GVariant *value);
char *cs_entries_lookup (GVariant *value, const char *name);

G_END_DECLS

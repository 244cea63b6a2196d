/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/**
 * CsBusTable:
 *
 * The properties of one object, by interface. It is filled over and over, always with the same names in the same order, and notes which values
 * differ from the time before: what stays as it was costs a comparison, and nothing is put together that nobody asks for.
 */
typedef struct _CsBusTable CsBusTable;

CsBusTable *cs_bus_table_new           (void);
CsBusTable *cs_bus_table_new_sibling   (CsBusTable *other);
void        cs_bus_table_free          (CsBusTable *self);

void        cs_bus_table_begin         (CsBusTable *self, const char *interface);
void        cs_bus_table_add           (CsBusTable *self, const char *name, GVariant *value);
GVariant   *cs_bus_table_peek          (CsBusTable *self);

const char *cs_bus_table_get_interface (CsBusTable *self, guint position);
GVariant   *cs_bus_table_lookup        (CsBusTable *self, const char *interface, const char *name);
GVariant   *cs_bus_table_get_changed   (CsBusTable *self, const char *interface);
GVariant   *cs_bus_table_get_all       (CsBusTable *self, const char *interface);
GVariant   *cs_bus_table_to_variant    (CsBusTable *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsBusTable, cs_bus_table_free)

G_END_DECLS

/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

#include "cs-bus-table.h"

G_BEGIN_DECLS

/**
 * CsBusFacts:
 *
 * Properties of the cluster that are not in the model, because replication, the network or fencing know them. Each has a value
 * from the start: what is true of one node alone.
 */
typedef struct _CsBusFacts CsBusFacts;

CsBusFacts *cs_bus_facts_new  (void);
void        cs_bus_facts_free (CsBusFacts *self);
gboolean    cs_bus_facts_set  (CsBusFacts *self, const char *interface, const char *property, GVariant *value);
void        cs_bus_facts_add  (CsBusFacts *self, const char *interface, CsBusTable *values);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsBusFacts, cs_bus_facts_free)

G_END_DECLS

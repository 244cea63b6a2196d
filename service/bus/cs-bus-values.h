/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-bus-table.h"
#include "cs-model.h"

G_BEGIN_DECLS

/* What the property dictionaries of several kinds of objects are made of. */

void cs_bus_values_add_common  (CsBusTable *values, const CsProperties *properties);
void cs_bus_values_add_private (CsBusTable *values, const CsProperties *common, GHashTable *properties, gboolean is_declared, CsResourceType *type);
void cs_bus_values_add_path    (CsBusTable *values, const char *name, CsObjectKind kind, const char *id);
void cs_bus_values_add_paths   (CsBusTable *values, const char *name, CsObjectKind kind, const char *const *ids,
                                gssize n_ids);
void cs_bus_values_add_string  (CsBusTable *values, const char *name, const char *text);
void cs_bus_values_add_reason  (CsBusTable *values, const CsWhy *why, gboolean cannot_stop);
void cs_bus_values_add_times   (CsBusTable *values, const char *name, GArray *times_us);

GVariant *cs_bus_values_new_string (const char *text);

G_END_DECLS

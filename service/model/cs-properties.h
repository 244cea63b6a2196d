/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-property-table.h"
#include "cluster-resource.h"
#include "cs-tree.h"

G_BEGIN_DECLS

/**
 * CsPropertyFlags:
 * @CS_PROPERTY_WRITABLE: SetProperties changes it
 * @CS_PROPERTY_READ_ONLY: not for SetProperties; a method of its own changes it
 * @CS_PROPERTY_HIDDEN: kept in the database, not a property on the bus
 * @CS_PROPERTY_PLAIN: free text that is always shown
 * @CS_PROPERTY_GUARDED: free text that can hold secrets
 * @CS_PROPERTY_COMMAND: a guarded command
 * @CS_PROPERTY_SECRET: guarded, and always a secret
 *
 * Flags of a common property, beside those of #ClusterPropertyFlags.
 */
typedef enum
{
  CS_PROPERTY_WRITABLE = 0,
  CS_PROPERTY_READ_ONLY = 1 << 8,
  CS_PROPERTY_HIDDEN = 1 << 9,
  CS_PROPERTY_PLAIN = 1 << 10,
  CS_PROPERTY_GUARDED = 1 << 11,
  CS_PROPERTY_COMMAND = CS_PROPERTY_GUARDED | CLUSTER_PROPERTY_COMMAND,
  CS_PROPERTY_SECRET = CS_PROPERTY_GUARDED | CLUSTER_PROPERTY_SECRET,
} CsPropertyFlags;

/* The flags from this bit on hold a protocol level. Below that level, the gate accepts only the property's default. */
#define CS_PROPERTY_LEVEL_SHIFT 16

/* Turns a row of cluster-property-table.h into the constant for its position, such as CS_GROUP_PRIORITY. */
#define CS_PROPERTY_CONSTANT(id, ...) CS_##id,

/**
 * CsProperties:
 * @specs: the table, ended by an entry without a name; every entry has a fallback
 * @values: one for each entry; %NULL: the default holds
 * @defaults: one for each entry
 *
 * The common properties of one object: the values in the database, over a table with types, ranges and defaults.
 */
typedef struct
{
  const ClusterPropertySpec *specs;
  guint count;
  GVariant **values;
  GVariant **defaults; /* shared by all objects of a table */
} CsProperties;

/**
 * CsPropertyTable:
 *
 * A table with its defaults parsed once; lives as long as the model.
 */
typedef struct
{
  const ClusterPropertySpec *specs;
  guint count;
  GVariant **defaults;
} CsPropertyTable;

void         cs_property_table_init   (CsPropertyTable *table, const ClusterPropertySpec *specs);
void         cs_property_table_clear  (CsPropertyTable *table);
int          cs_property_table_find   (const CsPropertyTable *table, const char *name);

GVariant    *cs_property_spell        (const ClusterPropertySpec *spec, GVariant *value);
gboolean     cs_property_check        (const ClusterPropertySpec *spec, GVariant *value, GError **error);

void         cs_properties_init       (CsProperties *self, const CsPropertyTable *table);
void         cs_properties_clear      (CsProperties *self);
gboolean     cs_properties_load       (CsProperties *self, CsTree *tree, const char *prefix);
GVariant    *cs_properties_get        (const CsProperties *self, guint property);
const char  *cs_properties_get_string (const CsProperties *self, guint property);
const char **cs_properties_get_strv   (const CsProperties *self, guint property);
gboolean     cs_properties_get_boolean (const CsProperties *self, guint property);
guint        cs_properties_get_uint   (const CsProperties *self, guint property);
guint64      cs_properties_get_uint64 (const CsProperties *self, guint property);

G_END_DECLS

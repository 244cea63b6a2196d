/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-config-objects.h"

G_BEGIN_DECLS

/**
 * CsConfigValue:
 * @line: the first line that sets it
 * @spec: (nullable): the property; %NULL for a private property that no type declares
 * @value: (nullable): the value, with ids in place of names; %NULL asks for the default
 * @members: (nullable): for a dictionary that is given entry by entry, its entries; a %NULL value removes an entry
 * @is_settled: the conversion of an earlier format has dealt with the property
 *
 * What a section says about one property.
 */
typedef struct
{
  guint line;
  const ClusterPropertySpec *spec;
  GVariant *value;
  GHashTable *members;
  gboolean is_settled;
} CsConfigValue;

/**
 * CsConfigValues:
 * @source: the configuration in force
 * @objects: the objects that names can refer to
 * @warnings: (element-type utf8): receives warnings, with their lines
 * @object: the object whose section is read
 * @declared: (nullable): set by cs_config_values_read(): the properties that the type of a resource declares
 * @type: (nullable): set by cs_config_values_read(): the type of a resource
 * @values: (element-type utf8 CsConfigValue): set by cs_config_values_read(), also on failure: the values by their
 * paths below the object
 */
typedef struct
{
  const CsConfigSource *source;
  CsConfigObjects *objects;
  GPtrArray *warnings;
  const CsConfigObject *object;
  const ClusterPropertySpec *declared;
  CsResourceType *type;
  GHashTable *values;
} CsConfigValues;

gboolean cs_config_values_read (CsConfigValues *self, GError **error);
void cs_config_values_clear (CsConfigValues *self);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (CsConfigValues, cs_config_values_clear)

G_END_DECLS

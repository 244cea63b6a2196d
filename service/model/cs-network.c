/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-network.h"
#include "cs-path.h"

/**
 * cs_network_new:
 * @id: number of a link
 * @table: made from cs_network_specs
 *
 * Returns: (transfer full): a network
 */
CsNetwork *
cs_network_new (const char            *id,
                const CsPropertyTable *table)
{
  CsNetwork *self = g_new0 (CsNetwork, 1);

  self->id = g_strdup (id);
  self->path = cs_path_build (CS_OBJECT_NETWORK, id);
  self->generated_name = g_strdup_printf ("network-%s", id);
  self->address = g_strdup ("");
  self->state = "unavailable";
  self->private_properties = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
  cs_properties_init (&self->properties, table);
  return self;
}

/**
 * cs_network_free:
 * @self: (transfer full): a network
 *
 * Frees @self.
 */
void
cs_network_free (CsNetwork *self)
{
  cs_properties_clear (&self->properties);
  g_hash_table_unref (self->private_properties);
  g_free (self->id);
  g_free (self->path);
  g_free (self->address);
  g_free (self->generated_name);
  g_free (self);
}

/**
 * cs_network_get_name:
 * @self: a network
 *
 * Returns: (transfer none): the name that it was given, else `network-` and its number
 */
const char *
cs_network_get_name (CsNetwork *self)
{
  const char *name = cs_properties_get_string (&self->properties, CS_NETWORK_NAME);

  return *name != '\0' ? name : self->generated_name;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-network.h"
#include "cs-path.h"

const ClusterPropertySpec cs_network_specs[] = {
  [CS_NETWORK_NAME] = { "Name", "s", "''", 0, 0, NULL, NULL, CS_PROPERTY_READ_ONLY, N_("Name of the network") },
  [CS_NETWORK_DESCRIPTION] = { "Description", "s", "''", 0, 0, NULL, NULL, 0, N_("Free-form description") },
  [CS_NETWORK_ROLE] = { "Role", "s", "'both'", 0, 0, "internal|both", NULL, 0, N_("Whether the network carries only cluster traffic (internal) or also client traffic (both)") },
  [CS_NETWORK_METRIC] = { "Metric", "u", "0", 0, 254, NULL, NULL, 0, N_("Link preference; the working network with the lowest metric is used") },
  { NULL },
};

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

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-database-key.h"

/* Where the objects of each kind are in the database, and what the bus calls them. */
static const struct
{
  const char *folder;
  const char *kind;
  const char *interface;
} folders[] = {
  { "cluster", "cluster", "org.cluster.Cluster" },
  { "nodes", "node", "org.cluster.Node" },
  { "groups", "group", "org.cluster.Group" },
  { "resources", "resource", "org.cluster.Resource" },
  { "types", "type", "org.cluster.ResourceType" },
  { "networks", "network", "org.cluster.Network" },
  { "interfaces", "interface", "org.cluster.NetworkInterface" },
  { "fence-devices", "fence", "org.cluster.FenceDevice" },
};

/* What the service notes for itself about an object. */
static const char *const notes[] = { "Asked", "BootId", "ChosenOwner", "ColdHeld", "Drain", "DrainedFrom", "Ended", "Failback", "Failovers", "Given", "Id", "Incarnation", "LastNodeId",
                                     "LastOwner", "LastTest", "LostAt", "Membership", "MoveReason", "MovingTo", "Owner", "Revised", "SelfFencing", "StoppedBy", NULL };

static AdminDatabaseKey *
new_key (const char *kind,
         const char *id,
         const char *property)
{
  AdminDatabaseKey *self = g_new (AdminDatabaseKey, 1);

  self->kind = kind;
  self->id = g_strdup (id);
  self->property = g_strdup (property);
  return self;
}

/**
 * admin_database_key_parse:
 * @key: a key, as `/groups/ID/Priority`
 *
 * Returns: (transfer full) (nullable): its parts; %NULL for what the service notes for itself, which is nothing that people change
 */
AdminDatabaseKey *
admin_database_key_parse (const char *key)
{
  g_auto(GStrv) parts = g_strsplit (key, "/", 4);
  guint n_parts = g_strv_length (parts);

  if (n_parts < 3 || *parts[0] != '\0')
    return NULL;
  if (g_str_equal (parts[1], "applications"))
    return new_key (NULL, _("Data of applications"), key + strlen ("/applications/"));
  if (g_str_equal (key, "/witness/Path"))
    return new_key (NULL, _("Quorum"), _("Witness"));
  if (g_str_equal (parts[1], "cluster"))
    return g_strv_contains (notes, parts[2]) ? NULL : new_key ("cluster", "", key + strlen ("/cluster/"));
  for (guint i = 0; n_parts == 4 && i < G_N_ELEMENTS (folders); i++)
    if (g_str_equal (folders[i].folder, parts[1]))
      return g_strv_contains (notes, parts[3]) ? NULL : new_key (folders[i].kind, parts[2], parts[3]);
  return NULL;
}

void
admin_database_key_free (AdminDatabaseKey *self)
{
  g_free (self->id);
  g_free (self->property);
  g_free (self);
}

/**
 * admin_database_key_kind_of:
 * @interface: name of an interface of objects
 *
 * Returns: (transfer none) (nullable): what the command calls such objects; %NULL for those that are no configuration
 */
const char *
admin_database_key_kind_of (const char *interface)
{
  for (guint i = 0; i < G_N_ELEMENTS (folders); i++)
    if (g_str_equal (folders[i].interface, interface))
      return folders[i].kind;
  return NULL;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-database-key.h"
#include "cluster-database-key.h"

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
  g_autofree char *id = NULL;
  const char *property = NULL;
  const ClusterKindInfo *kind = cluster_database_key_parse (key, &id, &property);

  if (g_str_has_prefix (key, "/applications/"))
    return new_key (NULL, _("Application data"), key + strlen ("/applications/"));
  if (g_str_equal (key, "/witness/Path"))
    return new_key (NULL, _("Quorum"), _("Witness"));
  return kind != NULL && !cluster_database_key_is_internal (key) ? new_key (kind->noun, id, property) : NULL;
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
  const ClusterKindInfo *kind = cluster_kind_find_for_interface (interface);

  return kind != NULL && kind->folder != NULL ? kind->noun : NULL;
}

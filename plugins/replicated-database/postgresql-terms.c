/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-resource-attributes.h"
#include "postgresql-access.h"
#include "postgresql-terms.h"

static char *
name_attribute (PostgresqlServer *self, const char *suffix)
{
  g_autofree char *id = replica_server_dup_id (&self->base);

  return g_strconcat ("replication-", id, "-", suffix, NULL);
}

static gboolean
fetch (PostgresqlServer *self, const char *suffix, char **value, GError **error)
{
  g_autofree char *name = name_attribute (self, suffix);

  return cluster_resource_get_attribute (self->base.resource, CLUSTER_ATTRIBUTE_CLUSTER, name, value, error);
}

gboolean
postgresql_terms_load (PostgresqlServer *self, GError **error)
{
  g_autofree char *record = NULL, *clients = NULL;
  g_autoptr (PostgresqlFiles) files = NULL;

  if (self->has_terms)
    return TRUE;
  if (!fetch (self, "record", &record, error) || !fetch (self, "clients", &clients, error))
    return FALSE;
  self->has_terms = record != NULL;
  self->has_old_defaults = record != NULL && clients == NULL;
  if (record == NULL)
    files = postgresql_files_read (self->own_config, POSTGRESQL_ETC, self->base.user);
  self->admits_subnet = files != NULL ? postgresql_access_needs_subnet (files) : g_strcmp0 (clients, "none") != 0;
  return TRUE;
}

gboolean
postgresql_terms_record (PostgresqlServer *self, GError **error)
{
  g_autofree char *name = self->has_terms ? NULL : name_attribute (self, "clients");

  if (name != NULL)
    self->has_terms =
      cluster_resource_set_attribute (self->base.resource, CLUSTER_ATTRIBUTE_CLUSTER, name,
                                      self->admits_subnet ? "samenet" : "none", CLUSTER_ATTRIBUTE_PERMANENT, error);
  return self->has_terms;
}

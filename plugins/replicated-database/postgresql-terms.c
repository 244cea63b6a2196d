/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-resource-attributes.h"
#include "cluster-resource-private.h"
#include "cluster-review-private.h"
#include "cluster-shell.h"
#include "postgresql-access.h"
#include "postgresql-migrate.h"
#include "postgresql-terms.h"

/* The attribute "clients" is "subnet" or "none". Release 0.5 stored "samenet", and earlier ones nothing. The attribute
 * "tls" of the cluster says that all servers offer TLS, and that of a node says so of its own. "wide-client" names a
 * client of an earlier release's primary that the present meaning of "auto" would refuse. */

#define WIDE_CLIENT_SQL                                                                                                \
  "SELECT host(client_addr) FROM pg_stat_activity a JOIN pg_stat_ssl USING (pid) "                                     \
  "WHERE datname IS NOT NULL AND usename <> '" REPLICA_USER "' AND NOT client_addr <<= ANY ('{127.0.0.0/8,::1}') "     \
  "AND (NOT ssl OR NOT client_addr <<= ANY ('{%s}') "                                                                  \
  "OR EXISTS (SELECT FROM pg_roles r WHERE rolsuper AND pg_has_role(usesysid, r.oid, 'MEMBER'))) LIMIT 1"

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

static gboolean
store (PostgresqlServer *self, const char *suffix, const char *value, GError **error)
{
  g_autofree char *name = name_attribute (self, suffix);

  return cluster_resource_set_attribute (self->base.resource, CLUSTER_ATTRIBUTE_CLUSTER, name, value,
                                         CLUSTER_ATTRIBUTE_PERMANENT, error);
}

static gboolean
was_wide (const char *record, const char *clients)
{
  return record != NULL && (clients == NULL || g_str_equal (clients, "samenet"));
}

gboolean
postgresql_terms_load (PostgresqlServer *self, GError **error)
{
  g_autofree char *record = NULL, *clients = NULL, *tls = NULL, *wide = NULL;
  g_autoptr (PostgresqlFiles) files = NULL;

  if (self->has_terms)
    return TRUE;
  if (!fetch (self, "record", &record, error) || !fetch (self, "clients", &clients, error)
      || !fetch (self, "tls", &tls, error)
      || (was_wide (record, clients) && !fetch (self, "wide-client", &wide, error)))
    return FALSE;
  self->has_terms = record != NULL;
  self->senders_line = postgresql_migrate_get_senders (record, clients);
  self->had_wide_clients = was_wide (record, clients);
  self->has_wide_client = wide != NULL;
  if (record == NULL)
    files = postgresql_files_read (self->own_config, POSTGRESQL_ETC, self->base.user);
  self->admits_subnet = files != NULL ? postgresql_access_needs_subnet (files) : g_strcmp0 (clients, "none") != 0;
  if (record != NULL && tls == NULL)
    self->tls_nodes = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  postgresql_terms_follow_tls (self);
  return TRUE;
}

gboolean
postgresql_terms_record (PostgresqlServer *self, GError **error)
{
  if (!self->has_terms)
    self->has_terms =
      store (self, "tls", "required", error) && store (self, "clients", self->admits_subnet ? "subnet" : "none", error);
  return self->has_terms;
}

void
postgresql_terms_follow_tls (PostgresqlServer *self)
{
  ClusterResource *resource = self->base.resource;
  g_autofree char *name = name_attribute (self, "tls");
  g_autoptr (GHashTable) offers =
    self->tls_nodes != NULL ? cluster_resource_list_attribute (resource, name, NULL) : NULL;
  g_autoptr (GList) nodes = offers != NULL ? g_hash_table_get_keys (offers) : NULL;
  g_autofree char *wide = NULL;

  if (offers == NULL || !fetch (self, "wide-client", &wide, NULL))
    return;
  self->has_wide_client = self->had_wide_clients && wide != NULL;
  if (!g_hash_table_contains (offers, cluster_resource_get_node_name (resource)))
    cluster_resource_set_attribute (resource, NULL, name, "offered", CLUSTER_ATTRIBUTE_PRIVATE, NULL);
  for (GList *node = nodes; node != NULL; node = node->next)
    if (!g_str_equal (node->data, CLUSTER_ATTRIBUTE_CLUSTER))
      g_hash_table_add (self->tls_nodes, g_strdup (node->data));
  if (g_hash_table_size (self->tls_nodes) >= cluster_resource_get_max_instances (resource)
      && store (self, "tls", "required", NULL))
    g_clear_pointer (&self->tls_nodes, g_hash_table_unref);
}

void
postgresql_terms_watch_clients (PostgresqlServer *self, const char *primary)
{
  gboolean is_old = self->tls_nodes != NULL && !g_hash_table_contains (self->tls_nodes, primary);
  g_autoptr (PGresult) found = NULL;
  g_autofree char *list = NULL, *sql = NULL;

  if (!is_old || !self->had_wide_clients || self->has_wide_client || self->subnets == NULL)
    return;
  list = self->subnets[0] != NULL ? g_strjoinv (",", self->subnets) : g_strdup ("0.0.0.0/0,::/0");
  sql = g_strdup_printf (WIDE_CLIENT_SQL, list);
  found = postgresql_server_query (self, primary, sql, NULL);
  self->has_wide_client = PQntuples (found) > 0 && store (self, "wide-client", PQgetvalue (found, 0, 0), NULL);
}

void
postgresql_terms_review (PostgresqlServer *self, ClusterReview *review)
{
  const char *name = cluster_resource_get_name (self->base.resource);
  g_autofree char *word = cluster_shell_quote (name);
  g_autofree char *record = NULL, *clients = NULL, *wide = NULL;

  if (cluster_resource_is_set (self->base.resource, "Clients") || !fetch (self, "clients", &clients, NULL)
      || !fetch (self, "record", &record, NULL) || !was_wide (record, clients)
      || !fetch (self, "wide-client", &wide, NULL))
    return;
  if (wide != NULL)
    cluster_review_add_warning (
      review,
      _ (
        "every role may still log in from all attached subnets, also without TLS, because the client %s needed that before release 0.6. List the clients' networks in Clients. To admit only the subnet of the virtual IP address, over TLS and without superusers, run: cluster resource set %s Clients=auto"),
      wide, word);
  else
    cluster_review_add_advice (
      review,
      _ (
        "Before release 0.6, the default of Clients admitted every role from all attached subnets. A server that has started since admits only the subnet of the virtual IP address, over TLS, and no superuser. If other clients connect, list their networks in Clients. Otherwise run: cluster resource set %s Clients=auto"),
      word);
  if (wide != NULL)
    cluster_review_add_remedy (review,
                               g_variant_new_parsed ("{'action': <'properties'>, 'settings': <['Clients=auto']>}"));
}

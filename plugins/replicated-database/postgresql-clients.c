/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-resource-health.h"
#include "cluster-resource-private.h"
#include "cluster-shell.h"
#include "postgresql-access.h"
#include "postgresql-clients.h"
#include "postgresql-files.h"
#include "postgresql-settings.h"
#include "replica-file.h"
#include "site-network.h"

/* pg_hba.conf compares bytes, so the names are not converted. */
#define SUPERUSERS_SQL                                                                                                 \
  "SELECT translate(encode(convert_to(rolname, getdatabaseencoding()), 'base64'), chr(10), '') FROM pg_authid "        \
  "WHERE rolsuper ORDER BY oid"
#define SUPERUSERS_MARK " reject # superusers" POSTGRESQL_MARK "\n"

static gboolean
is_automatic (PostgresqlServer *self)
{
  g_auto (GStrv) clients = cluster_resource_dup_strv (self->base.resource, "Clients");

  return clients != NULL && g_strv_contains ((const char *const *) clients, "auto");
}

static gboolean
applies (PostgresqlServer *self)
{
  return self->admits_subnet && is_automatic (self);
}

/* NULL unless the cluster's addresses would put rules into force that have admitted nobody so far. */
static char *
describe_unused_rules (PostgresqlServer *self)
{
  g_autoptr (PostgresqlFiles) files = postgresql_files_read (self->own_config, POSTGRESQL_ETC, self->base.user);
  g_autofree char *word = cluster_shell_quote (cluster_resource_get_name (self->base.resource));

  postgresql_files_add_altered (files);
  postgresql_settings_add_property (self->base.resource, files);
  if (!is_automatic (self) || !postgresql_access_has_unused_rules (files))
    return NULL;
  return g_strdup_printf (
    _ ("The server listens only on localhost, and a takeover would put the network rules of its "
       "pg_hba.conf into force. Remove them or, to use them, run: cluster resource set %s Clients=none"),
    word);
}

/* NULL if the user has said who may connect. */
static char *
describe_closed (PostgresqlServer *self, const char *const *subnets)
{
  g_auto (GStrv) clients = cluster_resource_dup_strv (self->base.resource, "Clients");
  g_auto (GStrv) rules = cluster_resource_dup_strv (self->base.resource, "AccessRules");
  g_autofree char *word = cluster_shell_quote (cluster_resource_get_name (self->base.resource));

  if (!applies (self) || self->had_wide_clients || g_strv_length (clients) > 1 || (rules != NULL && rules[0] != NULL))
    return NULL;
  if (subnets[0] == NULL)
    return g_strdup_printf (
      _ (
        "The virtual IP address is in no subnet of this node, so no client would be admitted. To name the clients' networks, run: cluster resource set %s Clients=NETWORK"),
      word);
  for (guint i = 0; subnets[i] != NULL; i++)
    if (site_network_is_public (subnets[i]))
      return g_strdup_printf (
        _ (
          "%s is a public network, so its clients are not admitted by default. To name the clients' networks, run: cluster resource set %s Clients=NETWORK"),
        subnets[i], word);
  return NULL;
}

/* With "+", an entry also matches the members of the role, who can become it. A name with a line break cannot be
 * written, and then everybody is refused. */
static char *
format_superusers (const PGresult *result)
{
  g_autoptr (GString) list = g_string_new (NULL);

  for (int row = 0; row < PQntuples (result); row++)
    {
      gsize size;
      g_autofree guchar *bytes = g_base64_decode (PQgetvalue (result, row, 0), &size);
      g_autoptr (GString) name = g_string_new_len ((const char *) bytes, (gssize) size);

      if (strpbrk (name->str, "\r\n") != NULL)
        return g_strdup ("all");
      g_string_replace (name, "\"", "\"\"", 0);
      g_string_append_printf (list, "%s+\"%s\"", row > 0 ? "," : "", name->str);
    }
  return g_strdup (list->len > 0 ? list->str : "postgres");
}

/* The list that the file has from the last time that the server ran, or NULL. */
static char *
recall_superusers (const char *old)
{
  g_autoptr (GRegex) regex =
    g_regex_new ("^host all (.+) \\S+" SUPERUSERS_MARK, G_REGEX_RAW | G_REGEX_MULTILINE | G_REGEX_NEWLINE_LF, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;

  return g_regex_match (regex, old, 0, &match) ? g_match_info_fetch (match, 1) : NULL;
}

/* An interface may be without its address for a moment. */
static void
find_subnets (PostgresqlServer *self)
{
  g_auto (GStrv) subnets = site_network_list_subnets (self->base.resource);

  if (subnets[0] == NULL && self->subnets != NULL)
    return;
  g_strfreev (self->subnets);
  self->subnets = g_steal_pointer (&subnets);
}

static void
append_subnet (GString *text, const char *superusers, const char *subnet)
{
  g_string_append_printf (text, "host all %s %s" SUPERUSERS_MARK, superusers, subnet);
  g_string_append_printf (text, "hostssl all all %s scram-sha-256" POSTGRESQL_MARK "\n", subnet);
}

gboolean
postgresql_clients_stay_wide (PostgresqlServer *self)
{
  return self->has_wide_client && !cluster_resource_is_set (self->base.resource, "Clients");
}

/* An empty installation may be about to copy a database that has its own rules. */
gboolean
postgresql_clients_check_takeover (PostgresqlServer *self, GError **error)
{
  ReplicaServer *server = &self->base;
  g_autofree char *problem = NULL;

  if (self->has_terms || replica_file_exists (server->directory, REPLICA_MARKER_FILE))
    return TRUE;
  find_subnets (self);
  problem = describe_closed (self, (const char *const *) self->subnets);
  if (problem == NULL)
    problem = describe_unused_rules (self);
  if (problem == NULL || !server->driver->is_occupied (server))
    return TRUE;
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, problem);
  return FALSE;
}

void
postgresql_clients_update (PostgresqlServer *self)
{
  g_autoptr (PGresult) result = applies (self) ? postgresql_server_query (self, NULL, SUPERUSERS_SQL, NULL) : NULL;
  g_autofree char *problem = NULL;

  if (result != NULL)
    {
      g_free (self->superusers);
      self->superusers = format_superusers (result);
      find_subnets (self);
      problem =
        g_str_equal (self->superusers, "all")
          ? g_strdup (_ ("The name of a superuser has a line break, so no client is admitted. Rename that role"))
          : describe_closed (self, (const char *const *) self->subnets);
    }
  if (result != NULL || !applies (self))
    cluster_resource_set_degraded_with_remedy (
      self->base.resource, "clients-refused", problem,
      g_strcmp0 (self->superusers, "all") != 0
        ? g_variant_new_parsed ("{'action': <'properties'>, 'settings': <['Clients=NETWORK']>}")
        : NULL);
}

/* Nobody is admitted until the superusers are known. A group that once admitted all attached subnets keeps those that
 * would now need a list. */
void
postgresql_clients_append (PostgresqlServer *self, const char *old, GString *text)
{
  g_autofree char *superusers = self->superusers != NULL ? g_strdup (self->superusers) : recall_superusers (old);

  if (postgresql_clients_stay_wide (self))
    g_string_append (text, "host all all samenet scram-sha-256" POSTGRESQL_MARK "\n");
  if (postgresql_clients_stay_wide (self) || !applies (self) || superusers == NULL)
    return;
  if (self->subnets == NULL)
    find_subnets (self);
  for (guint i = 0; self->subnets[i] != NULL; i++)
    if (self->had_wide_clients || !site_network_is_public (self->subnets[i]))
      append_subnet (text, superusers, self->subnets[i]);
  if (self->had_wide_clients && self->subnets[0] == NULL)
    append_subnet (text, superusers, "samenet");
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "replica-reach.h"

#define INTERVAL (3 * G_TIME_SPAN_SECOND)
#define TIMEOUT (REPLICA_PEER_TIMEOUT_MS * G_TIME_SPAN_MILLISECOND)

struct _ReplicaReach
{
  GSocket *socket; /* connecting, or NULL */
  gint64 tried_at;
  gint64 waiting_since; /* the first attempt after the last success, or 0 */
};

static GSocket *
begin_connection (ReplicaServer *server, const char *text)
{
  g_autoptr (GSocketAddress) address = text != NULL ? g_inet_socket_address_new_from_string (text, server->port) : NULL;
  GSocket *socket = address != NULL ? g_socket_new (g_socket_address_get_family (address), G_SOCKET_TYPE_STREAM,
                                                    G_SOCKET_PROTOCOL_TCP, NULL)
                                    : NULL;

  if (socket != NULL)
    {
      g_socket_set_blocking (socket, FALSE);
      g_socket_connect (socket, address, NULL, NULL);
    }
  return socket;
}

void
replica_reach_free (ReplicaReach *self)
{
  g_clear_object (&self->socket);
  g_free (self);
}

static gboolean
is_blocked (GHashTable *tests, const char *key, ReplicaServer *server, const char *address)
{
  ReplicaReach *self = g_hash_table_lookup (tests, key);
  gint64 now = g_get_monotonic_time ();

  if (self == NULL)
    {
      self = g_new0 (ReplicaReach, 1);
      g_hash_table_insert (tests, g_strdup (key), self);
    }
  if (self->socket == NULL && now - self->tried_at > (self->waiting_since != 0 ? TIMEOUT / 4 : INTERVAL))
    {
      self->socket = begin_connection (server, address);
      self->tried_at = now;
      if (self->waiting_since == 0)
        self->waiting_since = now;
    }
  if (self->socket != NULL)
    {
      GIOCondition condition = g_socket_condition_check (self->socket, G_IO_OUT);

      if (condition == G_IO_OUT)
        self->waiting_since = 0;
      if (condition != 0 || now - self->tried_at > TIMEOUT)
        g_clear_object (&self->socket);
    }
  return self->waiting_since != 0 && now - self->waiting_since > TIMEOUT;
}

static gboolean
has_left (gpointer node, gpointer reach, gpointer nodes)
{
  return !g_hash_table_contains (nodes, node);
}

const char **
replica_reach_list_blocked (GHashTable *tests, ReplicaServer *server, GHashTable *nodes)
{
  const char **names = (const char **) g_hash_table_get_keys_as_array (nodes, NULL);
  guint n_blocked = 0;

  g_hash_table_foreach_remove (tests, has_left, nodes);
  for (guint i = 0; names[i] != NULL; i++)
    {
      g_auto (GStrv) addresses = cluster_resource_dup_node_addresses (server->resource, names[i]);

      if (is_blocked (tests, names[i], server, addresses[0]))
        names[n_blocked++] = names[i];
    }
  names[n_blocked] = NULL;
  return names;
}

/* The cluster knows which networks connect two nodes, but a firewall may close the port in only one of them. */
void
replica_reach_choose_routes (GHashTable *tests, ReplicaServer *server)
{
  g_auto (GStrv) nodes = cluster_resource_dup_nodes (server->resource, CLUSTER_NODES_ALL);

  g_hash_table_remove_all (server->detours);
  for (guint i = 0; nodes[i] != NULL; i++)
    {
      g_auto (GStrv) addresses = cluster_resource_dup_node_addresses (server->resource, nodes[i]);
      const char *open = NULL;

      if (g_strv_length (addresses) < 2 || g_str_equal (nodes[i], cluster_resource_get_node_name (server->resource)))
        continue;
      for (guint j = 0; addresses[j] != NULL; j++)
        if (!is_blocked (tests, addresses[j], server, addresses[j]) && open == NULL)
          open = addresses[j];
      if (open != NULL && open != addresses[0])
        g_hash_table_insert (server->detours, g_strdup (nodes[i]), g_strdup (open));
    }
}

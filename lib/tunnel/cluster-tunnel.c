/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <poll.h>

#include "cluster-error.h"
#include "cluster-resource-attributes.h"
#include "cluster-resource-health.h"
#include "cluster-resource-private.h"
#include "cluster-tunnel.h"
#include "tunnel-checks.h"
#include "tunnel-device.h"
#include "tunnel-rules.h"

#define PAUSE_MS 500
#define PAUSE_STEADY_MS 2000
#define PROBE_TIMEOUT_S 1
/* WireGuard repeats a handshake every 5 s, and each network must get one. */
#define FAILURES_MAX 4
#define RETRY_INTERVAL (5 * G_TIME_SPAN_SECOND)
#define REPAIR_INTERVAL (60 * G_TIME_SPAN_SECOND)
#define GRACE (15 * G_TIME_SPAN_SECOND)

typedef struct
{
  TunnelPeer base;
  guint n_failures;
  gboolean answers;
} Peer;

struct _ClusterTunnel
{
  ClusterResource *resource;
  ClusterTunnelOptions options;
  char *name;
  char *attribute;
  GCancellable *ending;
  GThread *thread;
  int is_up; /* atomic */

  GMutex lock;
  TunnelChoice choice;

  /* Only the thread uses these. */
  GHashTable *announcements; /* node name -> the last value that was read */
  GPtrArray *peers;
  char *plan; /* changes with everything that the device gets */
  char *key;
  GSocket *listener;
  GError *failure;
  gint64 repair_at;
  gint64 untroubled_at;
};

static void
free_peer (gpointer data)
{
  TunnelPeer *peer = data;

  g_free (peer->node);
  g_free (peer->address);
  g_free (peer->key);
  g_strfreev (peer->endpoints);
  g_free (peer);
}

static GVariant *
dup_ids (ClusterResource *resource)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&resource->lock);

  return resource->clone != NULL ? g_variant_lookup_value (resource->clone, "TunnelIds", G_VARIANT_TYPE ("a{su}"))
                                 : NULL;
}

/* Returns NULL for this node, and for one that has announced nothing. */
static Peer *
describe_peer (ClusterTunnel *self, const char *node, guint id)
{
  g_auto (GStrv) words = tunnel_rules_parse_announcement (g_hash_table_lookup (self->announcements, node));
  g_auto (GStrv) addresses = cluster_resource_dup_node_addresses (self->resource, node);
  Peer *peer;

  if (words == NULL || addresses[0] == NULL || g_str_equal (node, cluster_resource_get_node_name (self->resource)))
    return NULL;
  peer = g_new0 (Peer, 1);
  peer->base = (TunnelPeer){ g_strdup (node),
                             tunnel_rules_format_address (id),
                             g_strdup (words[0]),
                             g_strdupv (words[1] != NULL ? words + 1 : addresses),
                             .is_pinned = words[1] != NULL,
                             .is_sought = TRUE };
  return peer;
}

/* Returns the addresses of all nodes. */
static char **
update_peers (ClusterTunnel *self, GVariant *ids)
{
  g_autoptr (GPtrArray) peers = g_ptr_array_new_with_free_func (free_peer);
  g_autoptr (GStrvBuilder) members = g_strv_builder_new ();
  g_autoptr (GString) plan = g_string_new (NULL);
  GVariantIter iter;
  const char *node;
  guint id;

  for (g_variant_iter_init (&iter, ids); g_variant_iter_next (&iter, "{&su}", &node, &id);)
    {
      Peer *peer = describe_peer (self, node, id);
      g_autofree char *address = tunnel_rules_format_address (id);
      g_autofree char *endpoints = peer != NULL ? g_strjoinv (" ", peer->base.endpoints) : NULL;

      g_strv_builder_add (members, address);
      g_string_append_printf (plan, "\n%s %s", node, address);
      if (peer == NULL)
        continue;
      g_string_append_printf (plan, " %s %d %s", peer->base.key, peer->base.is_pinned, endpoints);
      g_ptr_array_add (peers, peer);
    }
  if (g_strcmp0 (plan->str, self->plan) != 0)
    {
      g_free (self->plan);
      self->plan = g_strdup (plan->str);
      g_ptr_array_unref (self->peers);
      self->peers = g_steal_pointer (&peers);
      self->repair_at = 0;
    }
  return g_strv_builder_end (members);
}

/* WireGuard follows the last packet, so the tunnel would stay on any network to which a fault or a change has led it.
 */
static void
return_to_first_network (ClusterTunnel *self)
{
  for (guint i = 0; i < self->peers->len; i++)
    {
      Peer *peer = self->peers->pdata[i];

      if (peer->answers && !peer->base.is_pinned && tunnel_checks_reach_udp (peer->base.endpoints[0], NULL))
        {
          peer->base.attempt = 0;
          peer->base.is_sought = TRUE;
        }
    }
}

static void
repair (ClusterTunnel *self, const char *const *members, const char *endpoint)
{
  const char *node = cluster_resource_get_node_name (self->resource);
  g_autofree char *address = cluster_tunnel_dup_address (self->resource, node);
  g_autofree char *first = cluster_resource_dup_node_address (self->resource, node);
  const TunnelUser user = { self->name,        address,     endpoint != NULL ? endpoint : first,
                            members,           self->peers, self->options.uid,
                            self->options.port };
  char *key;

  if (user.address == NULL || user.endpoint == NULL)
    return;
  g_clear_error (&self->failure);
  return_to_first_network (self);
  key = tunnel_device_apply (&user, &self->failure);
  if (key != NULL && self->listener == NULL)
    self->listener = tunnel_checks_listen (address, &self->failure);
  self->repair_at = g_get_monotonic_time () + (self->failure == NULL ? REPAIR_INTERVAL : RETRY_INTERVAL);
  if (key == NULL)
    return;
  g_free (self->key);
  self->key = key;
  g_atomic_int_set (&self->is_up, TRUE);
  for (guint i = 0; i < self->peers->len; i++)
    ((TunnelPeer *) self->peers->pdata[i])->is_sought = FALSE;
}

static void
announce (ClusterTunnel *self, const char *endpoint)
{
  g_autofree char *text = g_strjoin (" ", self->key, endpoint, NULL);

  if (g_strcmp0 (text, g_hash_table_lookup (self->announcements, cluster_resource_get_node_name (self->resource))) != 0)
    cluster_resource_set_attribute (self->resource, NULL, self->attribute, text, CLUSTER_ATTRIBUTE_PRIVATE, NULL);
}

/* An instance that has stopped keeps its announcement, so a peer is not sought unless it runs. */
static void
test_peers (ClusterTunnel *self)
{
  g_auto (GStrv) active = cluster_resource_dup_nodes (self->resource, CLUSTER_NODES_ACTIVE);

  if (self->listener != NULL)
    tunnel_checks_drain (self->listener);
  for (guint i = 0; i < self->peers->len; i++)
    {
      Peer *peer = self->peers->pdata[i];

      peer->answers = tunnel_checks_reach_listener (peer->base.address, PROBE_TIMEOUT_S, self->ending);
      if (peer->answers || !g_strv_contains ((const char *const *) active, peer->base.node))
        peer->n_failures = 0;
      else if (++peer->n_failures % FAILURES_MAX == 0)
        {
          peer->base.attempt++;
          peer->base.is_sought = TRUE;
          self->repair_at = 0;
        }
    }
}

/* Fails unless all other nodes of @set answer. Returns how many do. */
static guint
check_nodes (ClusterTunnel *self, ClusterNodeSet set, GError **error)
{
  g_auto (GStrv) nodes = cluster_resource_dup_nodes (self->resource, set);
  guint n_answers = 0;

  if (self->failure != NULL)
    {
      g_propagate_error (error, g_error_copy (self->failure));
      return 0;
    }
  for (guint i = 0; nodes[i] != NULL; i++)
    {
      const Peer *peer = NULL;

      if (g_str_equal (nodes[i], cluster_resource_get_node_name (self->resource)))
        continue;
      for (guint j = 0; j < self->peers->len; j++)
        if (g_str_equal (((TunnelPeer *) self->peers->pdata[j])->node, nodes[i]))
          peer = self->peers->pdata[j];
      if (peer == NULL)
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY,
                     _ ("%s has no tunnel. Solve that node's problem, or after an upgrade drain and resume it"),
                     nodes[i]);
      if (peer == NULL || (!peer->answers && !tunnel_checks_fail_closed (nodes[i], error)))
        return 0;
      n_answers++;
    }
  return n_answers;
}

static void
report (ClusterTunnel *self, const GError *trouble)
{
  gint64 now = g_get_monotonic_time ();
  g_autofree char *message = NULL;

  if (trouble == NULL)
    self->untroubled_at = now;
  else if (now - self->untroubled_at >= GRACE)
    message = g_strdup_printf (cluster_tunnel_choose (self, FALSE) ? _ ("Replication is interrupted: %s")
                                                                   : _ ("Replication is not encrypted yet: %s"),
                               trouble->message);
  cluster_resource_set_degraded (self->resource, "tunnel", message, NULL);
}

/* Without quorum, the last announcements stay valid. Returns whether all peers answer. */
static gboolean
tend (ClusterTunnel *self, GVariant *ids)
{
  GHashTable *announcements = cluster_resource_list_attribute (self->resource, self->attribute, NULL);
  g_autofree char *endpoint = self->options.dup_endpoint != NULL ? self->options.dup_endpoint (self->resource) : NULL;
  g_autoptr (GError) trouble = NULL;
  g_auto (GStrv) members = NULL;
  gboolean is_open;

  if (announcements != NULL)
    {
      g_hash_table_unref (self->announcements);
      self->announcements = announcements;
    }
  members = update_peers (self, ids);
  if (g_get_monotonic_time () >= self->repair_at && !g_cancellable_is_cancelled (self->ending))
    repair (self, (const char *const *) members, endpoint);
  if (self->key != NULL && announcements != NULL)
    announce (self, endpoint);
  if (self->key != NULL)
    test_peers (self);
  is_open = check_nodes (self, CLUSTER_NODES_ALL, NULL) > 0;
  g_mutex_lock (&self->lock);
  self->choice.is_open = is_open;
  g_mutex_unlock (&self->lock);
  check_nodes (self, CLUSTER_NODES_ACTIVE, &trouble);
  report (self, trouble);
  return is_open;
}

static void
rest (ClusterTunnel *self)
{
  g_atomic_int_set (&self->is_up, FALSE);
  g_clear_pointer (&self->plan, g_free);
  g_clear_pointer (&self->key, g_free);
  g_clear_object (&self->listener);
  cluster_tunnel_choose (self, FALSE);
  tunnel_device_leave (self->name);
  report (self, NULL);
}

static gpointer
run (gpointer data)
{
  ClusterTunnel *self = data;
  struct pollfd ending = { g_cancellable_get_fd (self->ending), POLLIN, 0 };

  while (!g_cancellable_is_cancelled (self->ending))
    {
      g_autoptr (GVariant) ids = dup_ids (self->resource);

      if (!cluster_tunnel_is_enabled (self->resource))
        rest (self);
      poll (&ending, 1, ids == NULL || tend (self, ids) ? PAUSE_STEADY_MS : PAUSE_MS);
    }
  g_cancellable_release_fd (self->ending);
  g_clear_object (&self->listener);
  report (self, NULL);
  return NULL;
}

static void
end_thread (ClusterTunnel *self)
{
  GThread *thread = g_atomic_pointer_exchange (&self->thread, NULL);

  g_cancellable_cancel (self->ending);
  g_clear_pointer (&thread, g_thread_join);
}

ClusterTunnel *
cluster_tunnel_new (ClusterResource *resource, ClusterTunnelOptions options)
{
  ClusterTunnel *self = g_new0 (ClusterTunnel, 1);

  self->resource = resource;
  self->options = options;
  self->options.name = self->name = g_strdup (options.name);
  self->attribute = g_strconcat ("tunnel-", options.name, NULL);
  self->ending = g_cancellable_new ();
  g_mutex_init (&self->lock);
  self->announcements = g_hash_table_new (g_str_hash, g_str_equal);
  self->peers = g_ptr_array_new ();
  self->untroubled_at = g_get_monotonic_time ();
  self->thread = g_thread_new ("tunnel", run, self);
  return self;
}

void
cluster_tunnel_leave (ClusterTunnel *self)
{
  end_thread (self);
  g_atomic_int_set (&self->is_up, FALSE);
  tunnel_device_leave (self->name);
}

void
cluster_tunnel_free (ClusterTunnel *self)
{
  end_thread (self);
  g_free (self->name);
  g_free (self->attribute);
  g_object_unref (self->ending);
  g_mutex_clear (&self->lock);
  g_hash_table_unref (self->announcements);
  g_ptr_array_unref (self->peers);
  g_free (self->plan);
  g_free (self->key);
  g_clear_error (&self->failure);
  g_free (self);
}

gboolean
cluster_tunnel_is_enabled (ClusterResource *resource)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&resource->lock);

  /* An order without the clone must not lead to clear text. */
  return resource->clone == NULL || g_variant_lookup (resource->clone, "TunnelIds", "@a{su}", NULL);
}

char *
cluster_tunnel_dup_address (ClusterResource *resource, const char *node)
{
  g_autoptr (GVariant) ids = dup_ids (resource);
  guint id;

  return ids != NULL && g_variant_lookup (ids, node, "u", &id) ? tunnel_rules_format_address (id) : NULL;
}

gboolean
cluster_tunnel_choose (ClusterTunnel *self, gboolean is_required)
{
  gboolean is_enabled = cluster_tunnel_is_enabled (self->resource);
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  return tunnel_rules_choose (&self->choice, is_enabled, is_required);
}

gboolean
cluster_tunnel_is_up (ClusterTunnel *self)
{
  return g_atomic_int_get (&self->is_up);
}

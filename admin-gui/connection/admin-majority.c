/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-majority.h"
#include "admin-quorum-probe.h"
#include "admin-standing.h"
#include "admin-value.h"

/* A regroup usually ends within this time. */
#define GRACE_S 2
#define REPEAT_S 10

#define NODE_KEY "admin-node"

/**
 * AdminMajority:
 *
 * The search for the nodes that have quorum, while the connected node has none. Each round asks all unreachable nodes
 * at once, without prompts. If a node needs a login, the user is asked once. Force Quorum is withheld until the first
 * round has ended, and while another node has quorum.
 *
 * The signal `found` has the SSH destination of such a node. `changed` is emitted when the notice may have changed.
 */
struct _AdminMajority
{
  GObject parent_instance;

  ClusterClient *client; /* (owned) (nullable) */
  gboolean can_search;
  gboolean is_isolated;
  gboolean has_searched;
  gboolean has_prompted;
  char *quorate; /* (owned) (nullable): the name of a node that had quorum in the last round */
  char *alive;   /* (owned) (nullable): the name of a node that answered in the last round without showing quorum */

  GCancellable *round; /* (owned) (nullable) */
  guint n_open;
  gboolean round_has_quorate;
  char *round_alive; /* (owned) (nullable) */
  guint timer_id;
};

static guint changed_signal, found_signal;

G_DEFINE_FINAL_TYPE (AdminMajority, admin_majority, G_TYPE_OBJECT)

static gboolean start_round_cb (gpointer user_data);
static void probe (AdminMajority *self, const char *host, const char *node, gboolean may_prompt);

static gboolean
is_unreachable (ClusterNode *node)
{
  const char *state = cluster_node_get_state (node);

  return g_strcmp0 (state, "down") == 0 || g_strcmp0 (state, "unclean") == 0;
}

/* Returns: (transfer full): the names of the unreachable nodes; empty if the connected node has quorum */
static char *
list_unreachable (ClusterClient *client)
{
  ClusterObject *quorum = CLUSTER_OBJECT (cluster_client_get_quorum (client));
  g_autoptr (GVariant) quorate = quorum != NULL ? cluster_object_get_value (quorum, "Quorate") : NULL;
  GListModel *nodes = cluster_client_get_nodes (client);
  GString *names = g_string_new (NULL);

  for (guint i = 0; quorate != NULL && !g_variant_get_boolean (quorate) && i < g_list_model_get_n_items (nodes); i++)
    {
      g_autoptr (ClusterNode) node = g_list_model_get_item (nodes, i);

      if (is_unreachable (node))
        g_string_append_printf (names, "%s%s", names->len > 0 ? ", " : "",
                                cluster_object_get_name (CLUSTER_OBJECT (node)));
    }
  return g_string_free (names, FALSE);
}

static void
announce (AdminMajority *self)
{
  admin_standing_set (self->client, ADMIN_STANDING_MINORITY,
                      self->is_isolated && self->can_search && (!self->has_searched || self->quorate != NULL));
  g_signal_emit (self, changed_signal, 0);
}

static void
end_probe (AdminMajority *self)
{
  if (--self->n_open > 0)
    return;
  self->has_searched = TRUE;
  if (!self->round_has_quorate)
    g_clear_pointer (&self->quorate, g_free);
  g_free (self->alive);
  self->alive = g_steal_pointer (&self->round_alive);
  g_clear_object (&self->round);
  self->timer_id = g_timeout_add_seconds (REPEAT_S, start_round_cb, self);
  announce (self);
}

static void
probed_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (AdminMajority) self = user_data;
  g_autoptr (GError) error = NULL;
  AdminProbeResult found = admin_quorum_probe_finish (result, &error);
  const char *host = cluster_remote_get_hosts (CLUSTER_REMOTE (source))[0],
             *node = g_object_get_data (source, NODE_KEY);

  if (error != NULL)
    return;
  if (found == ADMIN_PROBE_QUORATE && !self->round_has_quorate)
    {
      self->round_has_quorate = TRUE;
      g_free (self->quorate);
      self->quorate = g_strdup (node);
      announce (self);
      g_signal_emit (self, found_signal, 0, host);
    }
  else if (found == ADMIN_PROBE_LOCKED && !self->has_prompted && !self->round_has_quorate
           && cluster_client_get_remote (self->client) != NULL)
    {
      self->has_prompted = TRUE;
      probe (self, host, node, TRUE);
    }
  else if (found != ADMIN_PROBE_SILENT && self->round_alive == NULL)
    self->round_alive = g_strdup (node);
  end_probe (self);
}

static void
probe (AdminMajority *self, const char *host, const char *node, gboolean may_prompt)
{
  g_autoptr (ClusterRemote) remote = cluster_remote_new ((const char *[]){ host, NULL });

  cluster_remote_set_interactive (remote, may_prompt);
  if (may_prompt)
    cluster_remote_set_askpass (remote, cluster_remote_get_askpass (cluster_client_get_remote (self->client)));
  g_object_set_data_full (G_OBJECT (remote), NODE_KEY, g_strdup (node), g_free);
  self->n_open++;
  admin_quorum_probe_async (remote, cluster_object_get_id (CLUSTER_OBJECT (cluster_client_get_cluster (self->client))),
                            self->round, probed_cb, g_object_ref (self));
}

/* The hosts that the user gave, and every address of an unreachable node with the user name of the first host. */
static gboolean
start_round_cb (gpointer user_data)
{
  AdminMajority *self = user_data;
  ClusterRemote *remote = cluster_client_get_remote (self->client);
  const char *const *hosts = remote != NULL ? cluster_remote_get_hosts (remote) : (const char *const[]){ NULL };
  const char *at = hosts[0] != NULL ? strrchr (hosts[0], '@') : NULL;
  g_autofree char *user = at != NULL ? g_strndup (hosts[0], at + 1 - hosts[0]) : g_strdup ("");
  GListModel *interfaces = cluster_client_get_network_interfaces (self->client);

  self->timer_id = 0;
  self->round = g_cancellable_new ();
  self->round_has_quorate = FALSE;
  self->n_open = 1;
  for (guint i = 0; hosts[i] != NULL; i++)
    if (g_strcmp0 (hosts[i], cluster_remote_get_host (remote)) != 0)
      probe (self, hosts[i], hosts[i], FALSE);
  for (guint i = 0; i < g_list_model_get_n_items (interfaces); i++)
    {
      g_autoptr (ClusterNetworkInterface) interface = g_list_model_get_item (interfaces, i);
      g_autofree char *address = admin_value_of (CLUSTER_OBJECT (interface), "Address");
      g_autofree char *host = g_strconcat (user, address, NULL);
      ClusterNode *node = cluster_network_interface_get_node (interface);

      if (node != NULL && is_unreachable (node) && g_hostname_is_ip_address (address) && strchr (address, '%') == NULL)
        probe (self, host, cluster_object_get_name (CLUSTER_OBJECT (node)), FALSE);
    }
  end_probe (self);
  return G_SOURCE_REMOVE;
}

static void
stop (AdminMajority *self)
{
  g_cancellable_cancel (self->round);
  g_clear_object (&self->round);
  g_clear_handle_id (&self->timer_id, g_source_remove);
  g_clear_pointer (&self->quorate, g_free);
  g_clear_pointer (&self->alive, g_free);
  g_clear_pointer (&self->round_alive, g_free);
  self->is_isolated = self->has_searched = self->has_prompted = FALSE;
}

static void
update (AdminMajority *self)
{
  g_autofree char *unreachable = list_unreachable (self->client);
  gboolean is_isolated = *unreachable != '\0' && cluster_client_get_connected (self->client)
                         && cluster_client_get_cluster (self->client) != NULL;

  if (!is_isolated && !self->is_isolated)
    return;
  if (!is_isolated)
    stop (self);
  else if (!self->is_isolated && self->can_search)
    self->timer_id = g_timeout_add_seconds (GRACE_S, start_round_cb, self);
  self->is_isolated = is_isolated;
  announce (self);
}

static void
object_changed_cb (AdminMajority *self, ClusterObject *object)
{
  if (!CLUSTER_IS_GROUP (object) && !CLUSTER_IS_RESOURCE_OBJECT (object))
    update (self);
}

static void
admin_majority_dispose (GObject *object)
{
  admin_majority_watch (ADMIN_MAJORITY (object), NULL, FALSE);
  G_OBJECT_CLASS (admin_majority_parent_class)->dispose (object);
}

static void
admin_majority_class_init (AdminMajorityClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_majority_dispose;
  changed_signal =
    g_signal_new ("changed", ADMIN_TYPE_MAJORITY, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  found_signal =
    g_signal_new ("found", ADMIN_TYPE_MAJORITY, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_STRING);
}

static void
admin_majority_init (AdminMajority *self)
{
}

/* Returns: (transfer none): the search of @connection */
AdminMajority *
admin_majority_of (AdminConnection *connection)
{
  AdminMajority *self = g_object_get_data (G_OBJECT (connection), "admin-majority");

  if (self == NULL)
    {
      self = g_object_new (ADMIN_TYPE_MAJORITY, NULL);
      g_object_set_data_full (G_OBJECT (connection), "admin-majority", self, g_object_unref);
    }
  return self;
}

/* Follows @client, or nothing if that is NULL. Unless @can_search, there is only the notice. */
void
admin_majority_watch (AdminMajority *self, ClusterClient *client, gboolean can_search)
{
  stop (self);
  if (self->client != NULL)
    g_signal_handlers_disconnect_by_data (self->client, self);
  g_set_object (&self->client, client);
  self->can_search = can_search;
  if (client == NULL)
    return;
  g_signal_connect_swapped (client, "object-changed", G_CALLBACK (object_changed_cb), self);
  g_signal_connect_swapped (client, "object-added", G_CALLBACK (object_changed_cb), self);
  g_signal_connect_swapped (client, "notify::connected", G_CALLBACK (update), self);
  update (self);
  g_signal_emit (self, changed_signal, 0);
}

static char *
describe_search (AdminMajority *self)
{
  if (!self->can_search)
    return g_strdup (_ ("The other nodes may still be running."));
  if (self->quorate != NULL && cluster_client_get_remote (self->client) != NULL)
    return g_strdup_printf (_ ("%s has quorum. Connecting to it…"), self->quorate);
  if (self->quorate != NULL)
    return g_strdup_printf (_ ("%s has quorum. Connect to that node to see the cluster."), self->quorate);
  if (!self->has_searched)
    return g_strdup (_ ("Looking for the majority…"));
  if (self->alive != NULL)
    return g_strdup_printf (_ ("No majority was found, but %s answers over SSH, so it is not powered off."),
                            self->alive);
  return g_strdup (_ ("No other node answers over SSH from this computer."));
}

/* Returns: (transfer full) (nullable): what the window says while it shows a node without quorum */
char *
admin_majority_dup_notice (AdminMajority *self)
{
  g_autofree char *unreachable = NULL, *local = NULL, *search = NULL;

  if (!self->is_isolated || cluster_client_get_cluster (self->client) == NULL)
    return NULL;
  unreachable = list_unreachable (self->client);
  local = admin_value_of (CLUSTER_OBJECT (cluster_client_get_cluster (self->client)), "LocalNode");
  search = describe_search (self);
  /* Translators: a node, the same node, a list of nodes, and a sentence about the search for the majority */
  return g_strdup_printf (_ ("This is the view of %s, which has no quorum. Unreachable from %s: %s. %s"), local, local,
                          unreachable, search);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-examination.h"
#include "admin-machine.h"

#define MAX_NETWORKS 8

/**
 * AdminMachine:
 *
 * A machine that is to become a node, or is one: the connection to its cluster service, and what that says of it. Nothing is changed there.
 *
 * The signal `changed` tells that more is known.
 */
struct _AdminMachine
{
  GObject parent_instance;

  AdminRoute *route;            /* (owned) */
  GCancellable *cancellable;    /* (owned) */
  ClusterClient *client;        /* (owned) (nullable) */
  gboolean may_replace;
  AdminMachineState state;
  char *problem;                /* (owned) (nullable) */
  char *remark;                 /* (owned) (nullable) */
  char *name;                   /* (owned) (nullable) */
  char *version;                /* (owned) (nullable) */
  guint level;
  gint64 ahead_us;              /* its clock, of this one's */
  GPtrArray *addresses;         /* (owned) (element-type AdminAddress) */
  GPtrArray *chosen;            /* (owned) (element-type utf8): one a network */
};

G_DEFINE_FINAL_TYPE (AdminMachine, admin_machine, G_TYPE_OBJECT)

static guint changed_signal;

static void
admin_machine_dispose (GObject *object)
{
  AdminMachine *self = ADMIN_MACHINE (object);

  g_cancellable_cancel (self->cancellable);
  if (self->client != NULL)
    g_signal_handlers_disconnect_by_data (self->client, self);
  g_clear_object (&self->client);
  G_OBJECT_CLASS (admin_machine_parent_class)->dispose (object);
}

static void
admin_machine_finalize (GObject *object)
{
  AdminMachine *self = ADMIN_MACHINE (object);

  g_object_unref (self->cancellable);
  admin_route_free (self->route);
  g_free (self->problem);
  g_free (self->remark);
  g_free (self->name);
  g_free (self->version);
  g_ptr_array_unref (self->addresses);
  g_ptr_array_unref (self->chosen);
  G_OBJECT_CLASS (admin_machine_parent_class)->finalize (object);
}

static void
admin_machine_class_init (AdminMachineClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_machine_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_machine_finalize;
  changed_signal = g_signal_new ("changed", ADMIN_TYPE_MACHINE, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
admin_machine_init (AdminMachine *self)
{
  self->cancellable = g_cancellable_new ();
  self->addresses = g_ptr_array_new_with_free_func ((GDestroyNotify) admin_address_free);
  self->chosen = g_ptr_array_new_with_free_func (g_free);
}

/**
 * admin_machine_new:
 * @route: (transfer full): the way there
 *
 * Returns: (transfer full): a machine that was not asked yet
 */
AdminMachine *
admin_machine_new (AdminRoute *route)
{
  AdminMachine *self = g_object_new (ADMIN_TYPE_MACHINE, NULL);

  self->route = route;
  return self;
}

static void
set_state (AdminMachine      *self,
           AdminMachineState  state,
           const char        *problem)
{
  char *copy = g_strdup (problem);

  g_free (self->problem);
  self->problem = copy;
  self->state = state;
  g_signal_emit (self, changed_signal, 0);
}

/* ---- what it says of itself ---- */

static void
take_fact (AdminMachine *self,
           GVariant     *finding)
{
  const char *text;
  gint64 time_us;

  if (g_variant_lookup (finding, "node", "&s", &text))
    {
      g_free (self->name);
      self->name = g_strdup (text);
    }
  if (g_variant_lookup (finding, "time", "x", &time_us))
    self->ahead_us = time_us - g_get_real_time ();
  if (g_variant_lookup (finding, "address", "&s", &text))
    g_ptr_array_add (self->addresses, admin_address_new_from_finding (finding));
}

static void
examined_cb (GObject      *source,
             GAsyncResult *result,
             gpointer      user_data)
{
  g_autoptr(AdminMachine) self = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error), findings = NULL;
  g_autofree char *problem = NULL;

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED) || self->client == NULL)
    return;
  if (reply == NULL)
    {
      set_state (self, ADMIN_MACHINE_UNFIT, error->message);
      return;
    }
  findings = g_variant_get_child_value (reply, 0);
  g_ptr_array_set_size (self->addresses, 0);
  for (gsize i = 0; i < g_variant_n_children (findings); i++)
    {
      g_autoptr(GVariant) finding = g_variant_get_child_value (findings, i);

      take_fact (self, finding);
    }
  g_free (self->remark);
  self->remark = admin_examination_list (findings, "warning");
  problem = admin_examination_list (findings, "error");
  if (problem == NULL && self->name == NULL)
    problem = g_strdup (_("The cluster service on this machine is too old to report its addresses. Upgrade it to the version of this program."));
  set_state (self, problem != NULL ? ADMIN_MACHINE_UNFIT : ADMIN_MACHINE_FIT, problem);
}

/* Where an interface is: the number of its network, if it is one of that node. */
static gboolean
find_network (ClusterClient *client,
              ClusterObject *interface,
              ClusterNode   *node,
              guint         *number)
{
  g_autoptr(GVariant) owner = cluster_object_get_value (interface, "Node"), path = cluster_object_get_value (interface, "Network");
  ClusterObject *network = path != NULL ? cluster_client_get_object (client, g_variant_get_string (path, NULL)) : NULL;

  if (network == NULL || owner == NULL || !g_str_equal (g_variant_get_string (owner, NULL), cluster_object_get_path (CLUSTER_OBJECT (node))))
    return FALSE;
  *number = (guint) g_ascii_strtoull (cluster_object_get_id (network), NULL, 10);
  return TRUE;
}

/* The addresses it has in its cluster, in the order of the networks there. */
static void
take_member (AdminMachine *self)
{
  ClusterCluster *cluster = cluster_client_get_cluster (self->client);
  ClusterNode *node = cluster != NULL ? cluster_cluster_get_local_node (cluster) : NULL;
  GListModel *interfaces = cluster_client_get_network_interfaces (self->client);

  g_ptr_array_set_size (self->chosen, 0);
  if (node == NULL)
    return;
  g_free (self->name);
  self->name = g_strdup (cluster_object_get_name (CLUSTER_OBJECT (node)));
  for (guint i = 0; i < g_list_model_get_n_items (interfaces); i++)
    {
      g_autoptr(ClusterObject) interface = g_list_model_get_item (interfaces, i);
      g_autoptr(GVariant) address = cluster_object_get_value (interface, "Address");
      guint network = 0;

      if (address != NULL && find_network (self->client, interface, node, &network) && network < MAX_NETWORKS)
        admin_machine_set_address (self, network, g_variant_get_string (address, NULL));
    }
}

static void
examine (AdminMachine *self)
{
  ClusterObject *setup = CLUSTER_OBJECT (cluster_client_get_setup (self->client));
  g_autoptr(GVariant) version = setup != NULL ? cluster_object_get_value (setup, "Version") : NULL;
  g_autoptr(GVariant) level = setup != NULL ? cluster_object_get_value (setup, "ProtocolLevel") : NULL;
  const char *state = setup != NULL ? cluster_setup_get_state (CLUSTER_SETUP (setup)) : NULL;

  g_free (self->version);
  self->version = version != NULL ? g_variant_dup_string (version, NULL) : NULL;
  self->level = level != NULL ? g_variant_get_uint32 (level) : 0;
  if (g_strcmp0 (state, "running") == 0)
    {
      take_member (self);
      set_state (self, ADMIN_MACHINE_MEMBER, NULL);
    }
  else if (g_strcmp0 (state, "none") == 0)
    cluster_object_query_async (setup, "Check", NULL, g_variant_new_parsed ("{'replace': <%b>}", self->may_replace), self->cancellable, examined_cb, g_object_ref (self));
  else
    set_state (self, ADMIN_MACHINE_UNFIT, _("This machine belongs to a cluster that is not running on it. Run "
                                            "“systemctl status clusterd” to find the cause, or “cluster setup remove” "
                                            "to leave that cluster."));
}

static void
connected_changed_cb (AdminMachine *self)
{
  g_autofree char *absence = NULL;

  if (self->state == ADMIN_MACHINE_FIT)
    return; /* it begins anew as a node */
  if (cluster_client_get_connected (self->client))
    {
      examine (self);
      return;
    }
  absence = admin_route_describe_absence (self->route);
  set_state (self, ADMIN_MACHINE_UNFIT, absence);
}

static void
reached_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(AdminMachine) self = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterClient) client = admin_route_connect_finish (result, &error);

  if (g_cancellable_is_cancelled (self->cancellable))
    return;
  if (client == NULL)
    {
      set_state (self, ADMIN_MACHINE_UNFIT, error->message);
      return;
    }
  self->client = g_steal_pointer (&client);
  g_signal_connect_swapped (self->client, "notify::connected", G_CALLBACK (connected_changed_cb), self);
  connected_changed_cb (self);
}

/* Like admin_machine_new(), with an open connection: the user does not log in again. */
AdminMachine *
admin_machine_new_connected (AdminRoute    *route,
                             ClusterClient *client)
{
  AdminMachine *self = admin_machine_new (route);

  self->client = g_object_ref (client);
  g_signal_connect_swapped (client, "notify::connected", G_CALLBACK (connected_changed_cb), self);
  return self;
}

/**
 * admin_machine_ask:
 * @self: a machine
 * @may_replace: what is there of an earlier cluster may be put aside
 *
 * Goes there, and asks whether it can become a node; again, when something was corrected.
 */
void
admin_machine_ask (AdminMachine *self,
                   gboolean      may_replace)
{
  self->may_replace = may_replace;
  set_state (self, ADMIN_MACHINE_ASKED, NULL);
  if (self->client != NULL && !g_dbus_connection_is_closed (cluster_client_get_connection (self->client)))
    {
      connected_changed_cb (self);
      return;
    }
  if (self->client != NULL)
    g_signal_handlers_disconnect_by_data (self->client, self);
  g_clear_object (&self->client);
  admin_route_connect_async (self->route, self->cancellable, reached_cb, g_object_ref (self));
}

/* ---- what was chosen ---- */

/**
 * admin_machine_get_address:
 * @self: a machine
 * @network: number of a network of the cluster, from 0
 *
 * Returns: (transfer none): its address there; empty: none was chosen
 */
const char *
admin_machine_get_address (AdminMachine *self,
                           guint         network)
{
  return network < self->chosen->len ? self->chosen->pdata[network] : "";
}

/**
 * admin_machine_set_address:
 * @self: a machine
 * @network: number of a network of the cluster, from 0
 * @address: its address there; may be empty
 */
void
admin_machine_set_address (AdminMachine *self,
                           guint         network,
                           const char   *address)
{
  char *copy = g_strdup (address);

  while (self->chosen->len <= network)
    g_ptr_array_add (self->chosen, g_strdup (""));
  g_free (self->chosen->pdata[network]);
  self->chosen->pdata[network] = copy;
}

/**
 * admin_machine_dup_chosen:
 * @self: a machine
 * @n_networks: how many networks there are
 *
 * Returns: (transfer full): its addresses, one a network
 */
char **
admin_machine_dup_chosen (AdminMachine *self,
                          guint         n_networks)
{
  char **addresses = g_new0 (char *, n_networks + 1);

  for (guint i = 0; i < n_networks; i++)
    addresses[i] = g_strdup (admin_machine_get_address (self, i));
  return addresses;
}

/* ---- what is known ---- */

/**
 * admin_machine_get_title:
 * @self: a machine
 *
 * Returns: (transfer none): what people call it
 */
const char *
admin_machine_get_title (AdminMachine *self)
{
  return admin_route_get_title (self->route);
}

/**
 * admin_machine_dup_host:
 * @self: a machine
 *
 * Returns: (transfer full): as ssh takes it; empty: this one
 */
char *
admin_machine_dup_host (AdminMachine *self)
{
  ClusterRemote *remote = admin_route_get_remote (self->route);

  return g_strdup (remote != NULL ? cluster_remote_get_hosts (remote)[0] : "");
}

/**
 * admin_machine_get_state:
 * @self: a machine
 *
 * Returns: whether it can become a node
 */
AdminMachineState
admin_machine_get_state (AdminMachine *self)
{
  return self->state;
}

/**
 * admin_machine_get_problem:
 * @self: a machine
 *
 * Returns: (transfer none) (nullable): what is in the way, and what to do
 */
const char *
admin_machine_get_problem (AdminMachine *self)
{
  return self->problem;
}

/**
 * admin_machine_get_remark:
 * @self: a machine
 *
 * Returns: (transfer none) (nullable): what should be better, but is not in the way
 */
const char *
admin_machine_get_remark (AdminMachine *self)
{
  return self->remark;
}

/**
 * admin_machine_get_client:
 * @self: a machine
 *
 * Returns: (transfer none) (nullable): the connection to its service
 */
ClusterClient *
admin_machine_get_client (AdminMachine *self)
{
  return self->client;
}

/**
 * admin_machine_get_name:
 * @self: a machine
 *
 * Returns: (transfer none): what the node is to be called; empty while it is not known
 */
const char *
admin_machine_get_name (AdminMachine *self)
{
  return self->name != NULL ? self->name : "";
}

/**
 * admin_machine_get_version:
 * @self: a machine
 *
 * Returns: (transfer none): of its cluster service; empty while it is not known
 */
const char *
admin_machine_get_version (AdminMachine *self)
{
  return self->version != NULL ? self->version : "";
}

/**
 * admin_machine_get_level:
 * @self: a machine
 *
 * Returns: the highest level of the protocol between nodes that it understands; 0 while it is not known
 */
guint
admin_machine_get_level (AdminMachine *self)
{
  return self->level;
}

/**
 * admin_machine_get_clock:
 * @self: a machine
 *
 * Returns: what time it is there now, microseconds UTC
 */
gint64
admin_machine_get_clock (AdminMachine *self)
{
  return g_get_real_time () + self->ahead_us;
}

/**
 * admin_machine_get_addresses:
 * @self: a machine
 *
 * Returns: (transfer none) (element-type AdminAddress): what it could be reached by
 */
GPtrArray *
admin_machine_get_addresses (AdminMachine *self)
{
  return self->addresses;
}

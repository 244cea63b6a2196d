/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-demo-cluster.h"
#include "cs-demo-content.h"
#include "cs-demo-root.h"
#include "cs-demo-types.h"
#include "cs-demo-witness.h"

/* All machines take turns in one process, and a turn of a large cluster takes its time, more so on a busy computer: none may be given up for it. */
#define PATIENCE_RESOURCE_MS 5
#define FEW_NODES 5
/* A transaction has a limited size. */
#define GROUPS_AT_ONCE 1000

struct _CsDemoCluster
{
  CsDemoOptions options;
  CsDemoPlace place;
  CsDemoContent content;
  CsDemoRoot *root;
  CsDemoWitness *witness;
  GRand *rand;
  gboolean is_growing;
  GPtrArray *machines; /* (element-type CsDemoMachine) */
};

static CsDemoMachine *
find_machine (CsDemoCluster *self,
              const char    *name)
{
  for (guint i = 0; i < self->machines->len; i++)
    if (g_str_equal (cs_demo_machine_get_name (self->machines->pdata[i]), name))
      return self->machines->pdata[i];
  return NULL;
}

static gboolean
asked_cb (const char *operation,
          const char *name,
          GVariant   *nodes,
          gpointer    user_data)
{
  CsDemoCluster *self = user_data;

  if (g_str_equal (operation, "nodes"))
    cs_demo_network_set_nodes (self->place.network, nodes);
  for (guint i = 0; g_str_equal (operation, "remove") && i < self->machines->len; i++)
    if (cs_demo_machine_is_shown (self->machines->pdata[i]))
      cs_demo_machine_retire (self->machines->pdata[i]);
  return cs_demo_cluster_switch (self, operation, name);
}

static GVariant *
task_cb (const char *operation,
         GVariant   *fields,
         gpointer    user_data)
{
  CsDemoCluster *self = user_data;
  const char *id = "";
  guint64 node;

  g_variant_lookup (fields, "node", "&s", &id);
  if (!g_ascii_string_to_unsigned (id, 10, 1, self->machines->len, &node, NULL))
    return g_variant_new ("a{sv}", NULL);
  return cs_demo_machine_run_task (self->machines->pdata[node - 1], operation, fields);
}

/* One of the machines ended in order; with the last one, the cluster has. */
static void
shut_down_cb (gpointer data)
{
  CsDemoCluster *self = data;

  for (guint i = 0; i < self->machines->len; i++)
    if (cs_demo_machine_is_node (self->machines->pdata[i]))
      return;
  self->options.ended (self->options.ended_data);
}

static void
add_machine (CsDemoCluster *self,
             guint32        node,
             GVariant      *types)
{
  g_autofree char *name = cs_demo_content_dup_node_name (node);
  g_auto(GStrv) addresses = cs_demo_content_dup_addresses (node);

  cs_demo_network_add (self->place.network, node, name, (const char *const *) addresses);
  g_ptr_array_add (self->machines, cs_demo_machine_new (&self->place, node, name, cs_demo_monitors_new (self->rand, types, node)));
}

/* Returns the number of added resources that would cause as much work on three nodes. Every node has every resource. */
guint
cs_demo_options_get_load (const CsDemoOptions *self)
{
  return (self->n_resources + self->n_groups * CS_DEMO_SMALL_GROUP) * MAX (self->n_nodes, 3) / 3;
}

/**
 * cs_demo_cluster_new:
 * @options: what it is to be
 * @folder: for databases and sockets
 * @bus_address: where the services show themselves
 * @error: a service cannot begin
 *
 * Returns: (transfer full) (nullable): a cluster whose machines have just been switched on
 */
CsDemoCluster *
cs_demo_cluster_new (const CsDemoOptions  *options,
                     const char           *folder,
                     const char           *bus_address,
                     GError              **error)
{
  g_autoptr(CsDemoCluster) self = g_new0 (CsDemoCluster, 1);
  g_autoptr(GVariant) types = cs_demo_types_load ();

  self->options = *options;
  self->rand = g_rand_new_with_seed (options->seed);
  self->machines = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_demo_machine_free);
  self->content = (CsDemoContent) { options->n_nodes, options->n_resources };
  self->place.folder = g_strdup (folder);
  self->place.bus_address = g_strdup (bus_address);
  self->place.cluster_id = g_uuid_string_random ();
  self->place.network = cs_demo_network_new (cs_demo_options_get_load (options) * PATIENCE_RESOURCE_MS);
  self->place.found = cs_demo_content_add;
  self->place.found_data = &self->content;
  self->place.shut_down = shut_down_cb;
  self->place.shut_down_data = self;
  /* Each node forecasts the loss of every node for its list of problems. */
  self->place.extra_pauses = options->n_nodes > FEW_NODES ? options->n_nodes * options->n_nodes / FEW_NODES : 0;
  self->root = cs_demo_root_new (folder, asked_cb, task_cb, self, error);
  self->witness = self->root != NULL ? cs_demo_witness_new (folder, error) : NULL;
  if (self->witness == NULL)
    return NULL;
  self->place.witness_socket = cs_demo_witness_get_socket (self->witness);
  self->place.setup_socket = cs_demo_root_get_setup_socket (self->root);
  self->place.fence_socket = cs_demo_root_get_fence_socket (self->root);
  self->place.alert_socket = cs_demo_root_get_alert_socket (self->root);
  for (guint32 node = 1; node <= options->n_nodes; node++)
    add_machine (self, node, types);
  for (guint i = 0; i < self->machines->len; i++)
    if (!cs_demo_machine_switch_on (self->machines->pdata[i], error))
      return NULL;
  return g_steal_pointer (&self);
}

/**
 * cs_demo_cluster_free:
 * @self: (transfer full): a cluster
 *
 * Switches everything off.
 */
void
cs_demo_cluster_free (CsDemoCluster *self)
{
  g_ptr_array_unref (self->machines);
  g_clear_pointer (&self->witness, cs_demo_witness_free);
  g_clear_pointer (&self->root, cs_demo_root_free);
  cs_demo_network_free (self->place.network);
  g_rand_free (self->rand);
  g_free (self->place.folder);
  g_free (self->place.bus_address);
  g_free (self->place.cluster_id);
  g_free (self);
}

/**
 * cs_demo_cluster_set_pace:
 * @self: a cluster
 * @pace: percent of the times that resources usually take
 */
void
cs_demo_cluster_set_pace (CsDemoCluster *self,
                          guint          pace)
{
  for (guint i = 0; i < self->machines->len; i++)
    cs_demo_monitors_set_pace (cs_demo_machine_get_monitors (self->machines->pdata[i]), pace);
}

/**
 * cs_demo_cluster_is_settled:
 * @self: a cluster
 *
 * Returns: whether all nodes are up, and no group is on its way to what it is to be
 */
gboolean
cs_demo_cluster_is_settled (CsDemoCluster *self)
{
  CsModel *model = cs_demo_machine_get_model (self->machines->pdata[0]);
  g_autoptr(GPtrArray) nodes = model != NULL ? cs_model_list (model, CS_OBJECT_NODE) : NULL, groups = NULL;

  if (nodes == NULL || nodes->len < self->machines->len)
    return FALSE;
  for (guint i = 0; i < nodes->len; i++)
    if (!cs_node_is_admitted (nodes->pdata[i]))
      return FALSE;
  groups = cs_model_list (model, CS_OBJECT_GROUP);
  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];
      gboolean is_wanted = cs_properties_get_boolean (&group->properties, CS_GROUP_PERSISTENT_STATE);

      if (group->state == CS_GROUP_PENDING || group->state == CS_GROUP_UNKNOWN || (is_wanted && group->state == CS_GROUP_OFFLINE))
        return FALSE;
    }
  return TRUE;
}

static void
grown_cb (guint64       index,
          const GError *error,
          gpointer      user_data)
{
  CsDemoCluster *self = user_data;

  self->is_growing = FALSE;
  if (error != NULL)
    g_warning ("The groups were not added: %s", error->message);
}

/*
 * Adds the groups that the options ask for to a settled cluster. Returns whether some are still missing.
 * They are not there from the start, because every node would examine all their problems whenever another node joins.
 */
gboolean
cs_demo_cluster_grow (CsDemoCluster *self)
{
  CsService *service = cs_demo_machine_get_service (self->machines->pdata[0]);
  g_autoptr(GPtrArray) groups = cs_model_list (cs_service_get_model (service), CS_OBJECT_GROUP);
  CsTransaction *change;

  if (self->is_growing || groups->len >= self->options.n_groups)
    return self->is_growing;
  change = cs_transaction_new ();
  cs_demo_content_add_groups (change, self->options.n_nodes, groups->len, MIN (self->options.n_groups, groups->len + GROUPS_AT_ONCE));
  self->is_growing = TRUE;
  cs_database_submit (cs_service_get_database (service), change, 0, grown_cb, self);
  return TRUE;
}

/**
 * cs_demo_cluster_switch:
 * @self: a cluster
 * @operation: `on`, `off`, `update`, or anything else to leave it as it is
 * @name: name of a machine
 *
 * Returns: whether there is such a machine, and it has power now
 */
gboolean
cs_demo_cluster_switch (CsDemoCluster *self,
                        const char    *operation,
                        const char    *name)
{
  CsDemoMachine *machine = find_machine (self, name);
  g_autoptr(GError) error = NULL;

  if (machine == NULL)
    return FALSE;
  if (g_str_equal (operation, "off"))
    cs_demo_machine_switch_off (machine);
  else if (g_str_equal (operation, "update"))
    cs_demo_machine_update (machine);
  else if (g_str_equal (operation, "on") && !cs_demo_machine_switch_on (machine, &error))
    g_warning ("%s: %s", name, error->message);
  return cs_demo_machine_is_on (machine);
}

/**
 * cs_demo_cluster_get_machines:
 * @self: a cluster
 *
 * Returns: (transfer none) (element-type CsDemoMachine): its machines
 */
GPtrArray *
cs_demo_cluster_get_machines (CsDemoCluster *self)
{
  return self->machines;
}

/**
 * cs_demo_cluster_get_rand:
 * @self: a cluster
 *
 * Returns: (transfer none): what decides where something is left to chance
 */
GRand *
cs_demo_cluster_get_rand (CsDemoCluster *self)
{
  return self->rand;
}

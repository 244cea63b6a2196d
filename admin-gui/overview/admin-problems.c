/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-problems.h"

/* What is not well in a cluster, and what to do about it. */

typedef struct
{
  const char *state;
  const char *advice;
} Advice;

typedef struct
{
  GListModel *(*get_objects) (ClusterClient *client);
  const char *interface;
  const char *title;     /* with places for the name and the word of the state */
  const char *reason;    /* name on the bus of the property that says why, itself or as its `message` */
  Advice advices[4];
} Kind;

/* What many depend on comes first. */
static const Kind kinds[] = {
  { cluster_client_get_nodes, "org.cluster.Node", N_("Node “%s”: %s"), NULL, {
    { "down", N_("Power on the node. If it is running, check the cluster service on it: systemctl status clusterd") },
    { "unclean", N_("The node’s resources may still be running. Fence the node, or power it off and confirm that it is down.") },
    { "paused", N_("No groups start on a paused node. Resume the node when maintenance is complete.") },
    { "draining", N_("The node’s groups are moving to other nodes.") },
  } },
  { cluster_client_get_networks, "org.cluster.Network", N_("Network “%s”: %s"), NULL, {
    { "partitioned", N_("Some nodes cannot reach each other on this network. Check the cables, the switches and the nodes’ firewalls.") },
    { "down", N_("No nodes can reach each other on this network. Check the cables, the switches and the nodes’ firewalls.") },
  } },
  { cluster_client_get_resource_types, "org.cluster.ResourceType", N_("Resource type “%s”: %s"), "Problem", {
    { "unusable", N_("Reinstall the module in a version that matches the cluster service.") },
  } },
  { cluster_client_get_fence_devices, "org.cluster.FenceDevice", N_("Fence device “%s”: %s"), "LastTest", {
    { "failed", N_("The device cannot fence nodes. Check its address, password and network connection, then test it.") },
  } },
  { cluster_client_get_groups, "org.cluster.Group", N_("Group “%s”: %s"), "Reason", {
    { "failed", N_("Fix the errors of the failed resources, then bring the group online.") },
    { "partial", N_("Bring the group online to start its remaining resources.") },
    { "offline", N_("The desired state is online. Bring the group online, or take it offline to keep it stopped.") },
  } },
  { cluster_client_get_resources, "org.cluster.Resource", N_("Resource “%s”: %s"), "Reason", {
    { "failed", N_("Find the cause in the events and the node’s journal, fix it, then bring the resource online.") },
  } },
};

static gboolean
is_true (ClusterObject *object,
         const char    *property)
{
  g_autoptr(GVariant) value = cluster_object_get_value (object, property);

  return value != NULL && g_variant_get_boolean (value);
}

static gboolean
has_reason (ClusterObject *object)
{
  g_autoptr(GVariant) value = cluster_object_get_value (object, "Reason");

  return value != NULL && *g_variant_get_string (value, NULL) != '\0';
}

/* An offline group is a problem if its desired state is online. A pending group is one when it has a reason, which it gets if it is slow. */
static AdminSeverity
get_severity (ClusterObject *object)
{
  const AdminState *state = admin_state_of (object);

  if (CLUSTER_IS_GROUP (object) && g_str_equal (state->name, "pending") && has_reason (object))
    return ADMIN_SEVERITY_WARNING;
  return CLUSTER_IS_GROUP (object) && g_str_equal (state->name, "offline") && is_true (object, "PersistentState") ? ADMIN_SEVERITY_ERROR : state->severity;
}

/* The reason of a group names the resource that keeps it from running. */
static gboolean
is_told_by_group (ClusterObject *object)
{
  ClusterGroup *group = CLUSTER_IS_RESOURCE_OBJECT (object) ? cluster_resource_object_get_group (CLUSTER_RESOURCE_OBJECT (object)) : NULL;

  return group != NULL && get_severity (CLUSTER_OBJECT (group)) != ADMIN_SEVERITY_NONE;
}

static AdminRemark *
make (ClusterObject *object,
      AdminSeverity  severity,
      const char    *title,
      const char    *reason,
      const char    *advice)
{
  const AdminState *state = admin_state_find (severity == ADMIN_SEVERITY_ERROR ? "error" : "warning");
  g_autofree char *text = g_strconcat (reason, *reason != '\0' && *advice != '\0' ? "\n" : "", advice, NULL);

  return admin_remark_new (object, state, title, text);
}

static void
add (GPtrArray     *problems,
     ClusterObject *object,
     AdminSeverity  severity,
     const char    *title,
     const char    *reason,
     const char    *advice)
{
  g_ptr_array_add (problems, make (object, severity, title, reason, advice));
}

static const char *
find_advice (const Kind       *kind,
             const AdminState *state)
{
  for (guint i = 0; i < G_N_ELEMENTS (kind->advices) && kind->advices[i].state != NULL; i++)
    if (g_str_equal (kind->advices[i].state, state->name))
      return _(kind->advices[i].advice);
  return "";
}

static char *
dup_reason (const Kind    *kind,
            ClusterObject *object)
{
  g_autoptr(GVariant) value = kind->reason != NULL ? cluster_object_get_value (object, kind->reason) : NULL;
  const char *reason = "";

  if (value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_VARDICT))
    g_variant_lookup (value, "message", "&s", &reason);
  else if (value != NULL)
    reason = g_variant_get_string (value, NULL);
  return g_strdup (reason);
}

static AdminRemark *
make_of_kind (const Kind    *kind,
              ClusterObject *object,
              AdminSeverity  severity)
{
  const AdminState *state = admin_state_of (object);
  g_autofree char *reason = dup_reason (kind, object), *title = g_strdup_printf (_(kind->title), cluster_object_get_name (object), admin_state_get_word (state));

  return make (object, severity, title, reason, find_advice (kind, state));
}

static void
add_of_kind (GPtrArray     *problems,
             const Kind    *kind,
             ClusterClient *client)
{
  GListModel *objects = kind->get_objects (client);

  for (guint i = 0; i < g_list_model_get_n_items (objects); i++)
    {
      g_autoptr(ClusterObject) object = g_list_model_get_item (objects, i);
      AdminSeverity severity = get_severity (object);

      if (severity != ADMIN_SEVERITY_NONE && !is_told_by_group (object))
        g_ptr_array_add (problems, make_of_kind (kind, object, severity));
    }
}

/* Whether groups that allow it are taken over from a lost node without proof. */
static gboolean
is_careless (ClusterObject *cluster)
{
  g_autoptr(GVariant) settings = cluster_object_get_value (cluster, "Settings");
  const char *policy = "";

  return settings != NULL && g_variant_lookup (settings, "FencingPolicy", "&s", &policy) && g_str_equal (policy, "none");
}

/* A node alone has nobody to be kept away from. */
static void
add_fencing (GPtrArray     *problems,
             ClusterClient *client,
             ClusterObject *cluster)
{
  g_autoptr(GVariant) state = cluster_object_get_value (cluster, "FencingState");
  const char *name = state != NULL ? g_variant_get_string (state, NULL) : "";

  if (g_list_model_get_n_items (cluster_client_get_nodes (client)) < 2)
    return;
  if (g_str_equal (name, "not-protected") || g_str_equal (name, "partly-protected"))
    add (problems, cluster, ADMIN_SEVERITY_WARNING, g_str_equal (name, "not-protected") ? _("Fencing is not configured") : _("Fencing is not configured for some nodes"),
         is_careless (cluster) ? _("If a node without fencing fails, groups that allow unfenced takeover fail over and "
                                   "risk split brain. Other groups are blocked until you confirm that the node is "
                                   "powered off.")
                               : _("If a node without fencing fails, its groups are blocked until you confirm that the node is powered off."),
         _("Set up fence devices, or a watchdog on every node."));
}

static AdminRemark *
make_of_quorum (ClusterObject *cluster)
{
  return make (cluster, ADMIN_SEVERITY_ERROR, _("No quorum: groups cannot run in this partition"), _("Too few nodes can reach each other."),
               _("Start the missing nodes, or repair the networks between the nodes."));
}

static void
add_of_cluster (GPtrArray     *problems,
                ClusterClient *client)
{
  ClusterObject *cluster = CLUSTER_OBJECT (cluster_client_get_cluster (client));
  ClusterObject *quorum = CLUSTER_OBJECT (cluster_client_get_quorum (client));
  g_autoptr(GVariant) witness = quorum != NULL ? cluster_object_get_value (quorum, "Witness") : NULL;
  const char *problem = "";

  if (cluster == NULL)
    return;
  if (quorum != NULL && !is_true (quorum, "Quorate"))
    g_ptr_array_add (problems, make_of_quorum (cluster));
  if (is_true (cluster, "Stale"))
    add (problems, cluster, ADMIN_SEVERITY_WARNING, _("This view may be out of date"), _("The connected node has not caught up with the cluster."), "");
  if (witness != NULL && g_variant_lookup (witness, "problem", "&s", &problem) && *problem != '\0')
    add (problems, cluster, ADMIN_SEVERITY_WARNING, _("The witness is unreachable"), problem, _("Every node must be able to access the witness at the same path."));
  add_fencing (problems, client, cluster);
}

/* Stable for what is equal, since the order they were found in decides then. */
static GPtrArray *
put_worst_first (GPtrArray *problems)
{
  GPtrArray *sorted = g_ptr_array_new_with_free_func (g_object_unref);

  for (int severity = ADMIN_SEVERITY_ERROR; severity > ADMIN_SEVERITY_NONE; severity--)
    for (guint i = 0; i < problems->len; i++)
      if ((int) admin_remark_get_state (problems->pdata[i])->severity == severity)
        g_ptr_array_add (sorted, g_object_ref (problems->pdata[i]));
  return sorted;
}

/**
 * admin_problems_list:
 * @client: a client
 *
 * Returns: (transfer full) (element-type AdminRemark): what is not well, the worst first; empty when all is well
 */
GPtrArray *
admin_problems_list (ClusterClient *client)
{
  g_autoptr(GPtrArray) problems = g_ptr_array_new_with_free_func (g_object_unref);

  add_of_cluster (problems, client);
  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    add_of_kind (problems, &kinds[i], client);
  return put_worst_first (problems);
}

/**
 * admin_problems_describe:
 * @object: a cluster without quorum, or anything else that is in a bad state
 *
 * Returns: (transfer full): what is not well with it, and what to do
 */
AdminRemark *
admin_problems_describe (ClusterObject *object)
{
  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    if (g_str_equal (kinds[i].interface, cluster_object_get_interface (object)))
      return make_of_kind (&kinds[i], object, ADMIN_SEVERITY_ERROR);
  return make_of_quorum (object);
}

/**
 * admin_problems_concern:
 * @object: an object of any kind
 *
 * Returns: whether something is not well with it
 */
gboolean
admin_problems_concern (ClusterObject *object)
{
  return get_severity (object) != ADMIN_SEVERITY_NONE;
}

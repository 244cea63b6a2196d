/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-cause.h"
#include "admin-maintenance.h"
#include "admin-problems.h"
#include "admin-value.h"

/* The problems of a cluster, each with its cause and its remedy. */

/* Of the groups that wait for a lost node. */
#define MAX_NAMES 5

typedef struct
{
  const char *state;
  const char *remedy; /* (nullable): name of an action */
  const char *advice; /* shown unless there are both a cause and a remedy */
} Advice;

typedef struct
{
  GListModel *(*get_objects) (ClusterClient *client);
  const char *interface;
  const char *title; /* with places for the name and the word of the state */
  Advice advices[5];
} Kind;

/* What many depend on comes first. */
/* clang-format off */
static const Kind kinds[] = {
  { cluster_client_get_nodes, "org.cluster.Node", N_("Node “%s”: %s"), {
    { "down", NULL, N_("Power on the node. If it is running, check the cluster service on it: systemctl status clusterd") },
    { "unclean", "confirm-down", NULL },
    { "paused", "resume", N_("No groups start on a paused node. Resume the node when maintenance is complete.") },
    { "draining", NULL, N_("The node’s groups are moving to other nodes.") },
    { "drained", "resume", NULL },
  } },
  { cluster_client_get_networks, "org.cluster.Network", N_("Network “%s”: %s"), {
    { "partitioned", NULL, N_("Some nodes cannot reach each other on this network. Check the cables, the switches and the nodes’ firewalls.") },
    { "down", NULL, N_("No nodes can reach each other on this network. Check the cables, the switches and the nodes’ firewalls.") },
  } },
  { cluster_client_get_resource_types, "org.cluster.ResourceType", N_("Resource type “%s”: %s"), {
    { "unusable", NULL, N_("Reinstall the module in a version that matches the cluster service.") },
  } },
  { cluster_client_get_fence_devices, "org.cluster.FenceDevice", N_("Fence device “%s”: %s"), {
    { "failed", "test-fence-device", N_("The device cannot fence nodes. Check its address, password and network connection, then test it.") },
  } },
  { cluster_client_get_alerts, "org.cluster.Alert", N_("Alert “%s”: %s"), {
    { "failed", "test-alert", N_("The last event could not be delivered. Check the alert’s destination, then test it.") },
  } },
  { cluster_client_get_groups, "org.cluster.Group", N_("Group “%s”: %s"), {
    { "failed", "bring-online", N_("Fix the errors of the failed resources, then bring the group online.") },
    { "partial", "bring-online", N_("Bring the group online to start its remaining resources.") },
    { "offline", "bring-online", N_("The desired state is online. Bring the group online, or take it offline to keep it stopped.") },
  } },
  { cluster_client_get_resources, "org.cluster.Resource", N_("Resource “%s”: %s"), {
    { "failed", "bring-online", N_("Find the cause in the events and the node’s journal, fix it, then bring the resource online.") },
  } },
};
/* clang-format on */

static gboolean
is_true (ClusterObject *object, const char *property)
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

/* An offline group is a problem if its desired state is online. A pending group is one when it has a reason, which it
 * gets if it is slow. */
static AdminSeverity
get_severity (ClusterObject *object)
{
  const AdminState *state = admin_state_of (object);

  if (CLUSTER_IS_GROUP (object) && g_str_equal (state->name, "pending") && has_reason (object))
    return ADMIN_SEVERITY_WARNING;
  return CLUSTER_IS_GROUP (object) && g_str_equal (state->name, "offline") && is_true (object, "PersistentState")
           ? ADMIN_SEVERITY_ERROR
           : state->severity;
}

static gboolean
waits_for_owner (ClusterObject *group)
{
  ClusterNode *owner = cluster_group_get_owner (CLUSTER_GROUP (group));

  return owner != NULL && admin_value_is (group, "State", "blocked")
         && admin_value_is (CLUSTER_OBJECT (owner), "State", "unclean");
}

/* One cause is one problem: a group reports its resources, and a lost node reports the groups that it blocks. */
static gboolean
is_told_elsewhere (ClusterObject *object)
{
  ClusterGroup *group =
    CLUSTER_IS_RESOURCE_OBJECT (object) ? cluster_resource_object_get_group (CLUSTER_RESOURCE_OBJECT (object)) : NULL;

  if (CLUSTER_IS_GROUP (object))
    return waits_for_owner (object);
  return group != NULL && get_severity (CLUSTER_OBJECT (group)) != ADMIN_SEVERITY_NONE;
}

static AdminRemark *
make (ClusterObject *object, AdminSeverity severity, const char *title, const char *reason, const char *advice)
{
  const AdminState *state = admin_state_find (severity == ADMIN_SEVERITY_ERROR ? "error" : "warning");
  g_autofree char *text = g_strconcat (reason, *reason != '\0' && *advice != '\0' ? "\n" : "", advice, NULL);

  return admin_remark_new (object, state, title, text);
}

static AdminRemark *
add_warning (GPtrArray *problems, ClusterObject *cluster, const char *title, const char *reason, const char *advice)
{
  AdminRemark *problem = make (cluster, ADMIN_SEVERITY_WARNING, title, reason, advice);

  g_ptr_array_add (problems, problem);
  return problem;
}

static Advice
find_advice (const Kind *kind, const AdminState *state)
{
  for (guint i = 0; i < G_N_ELEMENTS (kind->advices) && kind->advices[i].state != NULL; i++)
    if (g_str_equal (kind->advices[i].state, state->name))
      return kind->advices[i];
  return (Advice){ NULL };
}

/* Returns: (nullable): the groups that wait for a lost node, in a sentence */
static char *
describe_blocked (ClusterObject *node)
{
  ClusterClient *client = cluster_object_get_client (node);
  GListModel *groups = client != NULL ? cluster_client_get_groups (client) : NULL;
  g_autoptr(GString) names = g_string_new (NULL);
  guint count = 0;

  for (guint i = 0; groups != NULL && i < g_list_model_get_n_items (groups); i++)
    {
      g_autoptr(ClusterObject) group = g_list_model_get_item (groups, i);

      if (CLUSTER_OBJECT (cluster_group_get_owner (CLUSTER_GROUP (group))) == node && waits_for_owner (group)
          && count++ < MAX_NAMES)
        g_string_append_printf (names, "%s%s", names->len > 0 ? ", " : "", cluster_object_get_name (group));
    }
  if (count > MAX_NAMES)
    g_string_append_printf (names, g_dngettext (GETTEXT_PACKAGE, " and %u more", " and %u more", count - MAX_NAMES),
                            count - MAX_NAMES);
  return count > 0 ? g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "Blocked group: %s", "Blocked groups: %s", count),
                                      names->str)
                   : NULL;
}

/* Starting an offline group is no remedy while its node cannot run it. */
static void
set_group_remedy (AdminRemark *problem, ClusterGroup *group)
{
  ClusterObject *owner = CLUSTER_OBJECT (cluster_group_get_owner (group));
  gboolean is_blocked = admin_value_is (CLUSTER_OBJECT (group), "State", "blocked");
  ClusterObject *stuck = is_blocked ? admin_cause_find_resource (group, "offline-pending") : NULL;

  if (stuck != NULL && has_reason (stuck))
    admin_remark_set_remedy (problem, "confirm-offline", stuck);
  else if (owner != NULL && admin_value_is (owner, "State", "stopped"))
    admin_remark_set_remedy (problem, "start-hosting", owner);
}

static AdminRemark *
make_of_kind (const Kind *kind, ClusterObject *object, AdminSeverity severity)
{
  const AdminState *state = admin_state_of (object);
  Advice advice = find_advice (kind, state);
  g_autofree char *title =
    g_strdup_printf (_(kind->title), cluster_object_get_name (object), admin_state_get_word (state));
  g_autofree char *cause = admin_cause_dup (object);
  g_autofree char *more = g_str_equal (state->name, "unclean") ? describe_blocked (object) : NULL;
  AdminRemark *problem;

  if (advice.advice != NULL && (cause == NULL || advice.remedy == NULL))
    more = g_strdup (_(advice.advice));
  problem = make (object, severity, title, cause != NULL ? cause : "", more != NULL ? more : "");
  admin_remark_set_remedy (problem, advice.remedy, object);
  if (CLUSTER_IS_GROUP (object))
    set_group_remedy (problem, CLUSTER_GROUP (object));
  return problem;
}

static void
add_of_kind (GPtrArray *problems, const Kind *kind, ClusterClient *client)
{
  GListModel *objects = kind->get_objects (client);

  for (guint i = 0; i < g_list_model_get_n_items (objects); i++)
    {
      g_autoptr(ClusterObject) object = g_list_model_get_item (objects, i);
      AdminSeverity severity = get_severity (object);

      if (severity != ADMIN_SEVERITY_NONE && !is_told_elsewhere (object))
        g_ptr_array_add (problems, make_of_kind (kind, object, severity));
    }
}

/* Whether groups that allow it are taken over from a lost node without proof. */
static gboolean
is_careless (ClusterObject *cluster)
{
  g_autoptr(GVariant) settings = cluster_object_get_value (cluster, "Settings");
  const char *policy = "";

  return settings != NULL && g_variant_lookup (settings, "FencingPolicy", "&s", &policy)
         && g_str_equal (policy, "none");
}

static gboolean
has_fence_levels (GListModel *nodes)
{
  for (guint i = 0; i < g_list_model_get_n_items (nodes); i++)
    {
      g_autoptr(ClusterObject) node = g_list_model_get_item (nodes, i);
      g_autoptr(GVariant) levels = cluster_object_get_value (node, "FenceLevels");

      if (levels != NULL && g_variant_n_children (levels) > 0)
        return TRUE;
    }
  return FALSE;
}

/* A single node needs no fencing. */
static void
add_fencing (GPtrArray *problems, ClusterClient *client, ClusterObject *cluster)
{
  GListModel *nodes = cluster_client_get_nodes (client);
  gboolean is_partial = admin_value_is (cluster, "FencingState", "partly-protected");
  gboolean is_off = is_careless (cluster) && has_fence_levels (nodes);
  const char *title = is_off ? _("Fencing is turned off")
                             : is_partial
    ? _("Fencing is not configured for some nodes")
    : _("Fencing is not configured");
  const char *effect = is_careless (cluster)
    ? _("If a node fails, groups that allow unfenced takeover fail over and risk split brain.")
    : _("If a node without fencing fails, its groups are blocked until you confirm that the node is powered off.");

  if (g_list_model_get_n_items (nodes) > 1 && (is_partial || admin_value_is (cluster, "FencingState", "not-protected")))
    admin_remark_set_remedy (add_warning (problems, cluster, title, effect,
                                          is_off ? _("Change the fencing policy in the cluster’s properties.") : ""),
                                          is_off ? "properties" : "new-fence-device", cluster);
}

static AdminRemark *
make_of_quorum (ClusterObject *cluster)
{
  AdminRemark *problem = make (cluster, ADMIN_SEVERITY_ERROR,
                               _("No quorum: groups cannot run in this partition"),
                                  _("Too few nodes can reach each other."),
                                     _("Start the missing nodes, or repair the networks between the nodes."));

  admin_remark_set_remedy (problem, "quorum", cluster);
  return problem;
}

/* @object: the cluster or a group */
static void
add_maintenance (GPtrArray *problems, ClusterObject *object)
{
  g_autofree char *text = admin_maintenance_describe (object), *title = NULL;

  if (text == NULL)
    return;
  title = CLUSTER_IS_CLUSTER (object)
    ? g_strdup (_("The cluster is in maintenance mode"))
    : g_strdup_printf (_("Group “%s” is in maintenance mode"), cluster_object_get_name (object));
  admin_remark_set_remedy (add_warning (problems, object, title, text, ""), "end-maintenance-mode", object);
}

static void
add_of_cluster (GPtrArray *problems, ClusterClient *client)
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
    add_warning (problems, cluster,
                 _("This view may be out of date"), _("The connected node has not caught up with the cluster."), "");
  if (witness != NULL && g_variant_lookup (witness, "problem", "&s", &problem) && *problem != '\0')
    admin_remark_set_remedy (add_warning (problems, cluster,
                                          _("The witness is unreachable"), problem,
                                             _("Every node must be able to access the witness at the same path.")),
                                          "quorum", cluster);
  add_maintenance (problems, cluster);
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
  GListModel *groups = cluster_client_get_groups (client);

  add_of_cluster (problems, client);
  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    add_of_kind (problems, &kinds[i], client);
  for (guint i = 0; i < g_list_model_get_n_items (groups); i++)
    {
      g_autoptr(ClusterObject) group = g_list_model_get_item (groups, i);

      add_maintenance (problems, group);
    }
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

/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-problem-list.h"

/* Reads the service's list of problems. Old snapshots and past states have none, so there the list is derived
 * from the states of the objects. That finds failures, but not most kinds of lost redundancy. */

typedef struct
{
  ClusterKind object_kind;
  const char *property;
  const char *value;
  const char *condition; /* (nullable): another property, which must be true or not empty */
  const char *kind;
  const char *severity;
  const char *summary; /* may have a place for the name */
  const char *action;  /* (nullable) */
  const char *command; /* may have a place for the name */
} Rule;

/* The worst come first. */
/* clang-format off */
static const Rule rules[] = {
  { CLUSTER_KIND_QUORUM, "Quorate", "false", NULL, "no-quorum", "critical", N_("This node has no quorum"), "quorum", "cluster quorum show" },
  { CLUSTER_KIND_NODE, "State", "unclean", NULL, "node-unclean", "critical", N_("Node “%s” is unclean"), "confirm-down", "cluster node confirm-down %s" },
  { CLUSTER_KIND_GROUP, "State", "failed", NULL, "group-down", "critical", N_("Group “%s” has failed"), "bring-online", "cluster group online %s" },
  { CLUSTER_KIND_GROUP, "State", "offline", "PersistentState", "group-down", "critical", N_("Group “%s” is down"), "bring-online", "cluster group online %s" },
  { CLUSTER_KIND_GROUP, "State", "blocked", NULL, "group-down", "critical", N_("Group “%s” is blocked"), "explain", "cluster group explain %s" },
  { CLUSTER_KIND_NODE, "State", "down", NULL, "node-down", "error", N_("Node “%s” is down") },
  { CLUSTER_KIND_RESOURCE, "State", "failed", NULL, "resource-failed", "error", N_("Resource “%s” has failed") },
  { CLUSTER_KIND_FENCE_DEVICE, "State", "failed", NULL, "fence-device-failed", "error", N_("Fence device “%s” failed its last test"), "test-fence-device", "cluster fence test %s NODE" },
  { CLUSTER_KIND_GROUP, "State", "partial", NULL, "group-degraded", "warning", N_("Group “%s” is partially online"), "bring-online", "cluster group online %s" },
  { CLUSTER_KIND_GROUP, "State", "pending", "Reason", "group-waiting", "warning", N_("Group “%s” is waiting") },
  { CLUSTER_KIND_GROUP, "State", "unknown", NULL, "group-waiting", "warning", N_("The state of group “%s” is unknown") },
  { CLUSTER_KIND_NODE, "State", "paused", NULL, "node-paused", "warning", N_("Node “%s” is paused"), "resume", "cluster node resume %s" },
  { CLUSTER_KIND_NETWORK, "State", "down", NULL, "network-failed", "warning", N_("Network “%s” is down") },
  { CLUSTER_KIND_NETWORK, "State", "partitioned", NULL, "network-failed", "warning", N_("Network “%s” is partitioned") },
  { CLUSTER_KIND_NETWORK_INTERFACE, "State", "failed", NULL, "interface-failed", "warning", N_("Network interface “%s” is unavailable") },
  { CLUSTER_KIND_NETWORK_INTERFACE, "State", "unreachable", NULL, "interface-failed", "warning", N_("Network interface “%s” is unavailable") },
  { CLUSTER_KIND_ALERT, "State", "failed", NULL, "alert-failed", "warning", N_("Alert “%s” could not be delivered"), "test-alert", "cluster alert test %s" },
  { CLUSTER_KIND_CLUSTER, "Maintenance", "true", NULL, "maintenance", "warning", N_("The cluster is in maintenance mode"), "end-maintenance-mode", "cluster maintenance off" },
  { CLUSTER_KIND_GROUP, "Maintenance", "true", NULL, "maintenance", "warning", N_("Group “%s” is in maintenance mode"), "end-maintenance-mode", "cluster maintenance off %s" },
  { CLUSTER_KIND_CLUSTER, "FencingState", "not-protected", NULL, "no-fencing", "warning", N_("No node can be fenced"), "new-fence-device", "cluster fence create DEVICE --agent=AGENT" },
  { CLUSTER_KIND_CLUSTER, "FencingState", "partly-protected", NULL, "no-fencing", "warning", N_("Some nodes cannot be fenced"), "new-fence-device", "cluster fence create DEVICE --agent=AGENT" },
};
/* clang-format on */

static char *
dup_text (const ClusterProblemSource *source, gpointer object, const char *property)
{
  g_autoptr (GVariant) value = source->get_value (object, property);

  if (value == NULL)
    return g_strdup ("");
  return g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) ? g_variant_dup_string (value, NULL)
                                                             : g_variant_print (value, FALSE);
}

static gboolean
matches (const ClusterProblemSource *source, const Rule *rule, gpointer object)
{
  g_autofree char *value = dup_text (source, object, rule->property);
  g_autofree char *condition = rule->condition != NULL ? dup_text (source, object, rule->condition) : NULL;

  return g_str_equal (value, rule->value) && g_strcmp0 (condition, "") != 0 && g_strcmp0 (condition, "false") != 0;
}

static GVariant *
make_remedies (const Rule *rule, const char *path, const char *name)
{
  g_autofree char *word = g_shell_quote (name), *command = NULL;

  if (rule->action == NULL)
    return g_variant_new ("aa{sv}", NULL);
  command = g_strdup_printf (rule->command, word);
  return g_variant_new_parsed ("[{'action': <%s>, 'object': <%o>, 'node': <''>, 'description': <''>, 'command': <%s>}]",
                               rule->action, path, command);
}

static GVariant *
make_problem (const ClusterProblemSource *source, const Rule *rule, gpointer object)
{
  g_autofree char *name = dup_text (source, object, "Name");
  g_autofree char *details =
    dup_text (source, object, rule->object_kind == CLUSTER_KIND_QUORUM ? "NetworkProblem" : "Reason");
  g_autofree char *id =
    g_strjoin (":", rule->kind, cluster_kind_is_single (&cluster_kinds[rule->object_kind]) ? NULL : name, NULL);
  g_autofree char *summary = g_strdup_printf (_ (rule->summary), name);
  const char *path = source->get_path (object);

  return g_variant_ref_sink (g_variant_new_parsed (
    "{'id': <%s>, 'kind': <%s>, 'severity': <%s>, 'object': <%o>, 'name': <%s>, 'node': <''>, 'since': <uint64 0>,"
    " 'summary': <%s>, 'details': <%s>, 'caused-by': <''>, 'remedies': <%*>, 'acknowledged': <false>}",
    id, rule->kind, rule->severity, path, name, summary, details, make_remedies (rule, path, name)));
}

static int
compare_ids (gconstpointer a, gconstpointer b)
{
  return g_strcmp0 (cluster_problem_field (*(GVariant *const *) a, "id"),
                    cluster_problem_field (*(GVariant *const *) b, "id"));
}

static void
derive (const ClusterProblemSource *source, const Rule *rule, GPtrArray *problems)
{
  g_autoptr (GPtrArray) objects = cluster_cache_list (source->cache, rule->object_kind);
  g_autoptr (GPtrArray) nodes = cluster_cache_list (source->cache, CLUSTER_KIND_NODE);
  g_autoptr (GPtrArray) found = g_ptr_array_new ();

  if (nodes->len < 2 && g_str_equal (rule->kind, "no-fencing"))
    return;
  for (guint i = 0; i < objects->len; i++)
    if (matches (source, rule, objects->pdata[i]))
      g_ptr_array_add (found, make_problem (source, rule, objects->pdata[i]));
  g_ptr_array_sort (found, compare_ids);
  g_ptr_array_extend (problems, found, NULL, NULL);
}

/* Returns: (transfer full) (element-type GVariant): the problems, as in the property Cluster.Problems */
GPtrArray *
cluster_problem_list_read (const ClusterProblemSource *source)
{
  gpointer cluster =
    cluster_cache_lookup (source->cache, CLUSTER_KIND_CLUSTER, cluster_kinds[CLUSTER_KIND_CLUSTER].path);
  g_autoptr (GVariant) listed = cluster != NULL ? source->get_value (cluster, "Problems") : NULL;
  GPtrArray *problems = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);

  if (listed != NULL && g_variant_is_of_type (listed, G_VARIANT_TYPE ("aa{sv}")))
    for (gsize i = 0; i < g_variant_n_children (listed); i++)
      g_ptr_array_add (problems, g_variant_get_child_value (listed, i));
  else
    for (guint i = 0; i < G_N_ELEMENTS (rules); i++)
      derive (source, &rules[i], problems);
  return problems;
}

/* Returns a string or path of a problem or a remedy, or "" if it has none. It is valid as long as @problem. */
const char *
cluster_problem_field (GVariant *problem, const char *key)
{
  const char *text = "";

  if (!g_variant_lookup (problem, key, "&s", &text))
    g_variant_lookup (problem, key, "&o", &text);
  return text;
}

gboolean
cluster_problem_is_acknowledged (GVariant *problem)
{
  gboolean is_acknowledged = FALSE;

  g_variant_lookup (problem, "acknowledged", "b", &is_acknowledged);
  return is_acknowledged;
}

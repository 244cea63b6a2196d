/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-exposition.h"
#include "cli-figures.h"
#include "cli-json.h"
#include "cli-metrics.h"
#include "cli-outages.h"
#include "cli-problems.h"
#include "cluster-problem-list.h"

/* `cluster metrics`. Names, labels and help texts are read by programs, so they are not translated. */

typedef struct
{
  CliExposition out;
  CliModel *model;
  GHashTable *counters;     /* "PATH ACTIVITY" -> a{sv} from GetStatistics; NULL if the service has none */
  GHashTable *availability; /* (nullable): group path -> a{sv} from GetOutages */
} Metrics;

typedef struct Metric Metric;

/* One metric, which has samples for each object of a kind. */
struct Metric
{
  CliMetricInfo info;
  ClusterKind kind;
  void (*add) (Metrics *self, const Metric *metric, const CliObject *object);
  const char *source; /* a property, or an activity of GetStatistics */
  const char *states; /* (nullable): the values of the property, separated by blanks */
};

/* The label that names @object. The cluster and its quorum need none, which ends the list of labels. */
static const char *
label_of (const CliObject *object)
{
  if (cluster_kind_is_single (object->kind))
    return NULL;
  return object->kind->id == CLUSTER_KIND_FENCE_DEVICE ? "device" : object->kind->noun;
}

static const char *
name_at (Metrics *self, const char *path)
{
  const CliObject *object = cli_model_get (self->model, path);

  return object != NULL ? cli_object_get_name (object) : NULL;
}

static void
add_value (Metrics *self, const char *suffix, const CliObject *object, double value)
{
  cli_exposition_add (&self->out, suffix, value, label_of (object), cli_object_get_name (object), NULL);
}

static void
add_flag (Metrics *self, const Metric *metric, const CliObject *object)
{
  add_value (self, "", object, cli_object_get_boolean (object, metric->source));
}

static void
add_number (Metrics *self, const Metric *metric, const CliObject *object)
{
  add_value (self, "", object, (double) cli_object_get_number (object, metric->source));
}

/* Every state has a sample, so that a series does not vanish when the state changes. */
static void
add_state (Metrics *self, const Metric *metric, const CliObject *object)
{
  g_auto (GStrv) states = g_strsplit (metric->states, " ", -1);
  const char *state = cli_object_get_string (object, metric->source), *name = cli_object_get_name (object);

  for (guint i = 0; states[i] != NULL; i++)
    cli_exposition_add (&self->out, "", g_str_equal (states[i], state), "state", states[i], label_of (object), name,
                        NULL);
  if (!g_strv_contains ((const char *const *) states, state))
    cli_exposition_add (&self->out, "", 1, "state", state, label_of (object), name, NULL);
}

/* For a property that is the path of a node. */
static void
add_node (Metrics *self, const Metric *metric, const CliObject *object)
{
  const char *node = name_at (self, cli_object_get_string (object, metric->source));

  if (node != NULL)
    cli_exposition_add (&self->out, "", 1, "node", node, label_of (object), cli_object_get_name (object), NULL);
}

static void
add_cluster_info (Metrics *self, const Metric *metric, const CliObject *cluster)
{
  const char *node = name_at (self, cli_object_get_string (cluster, "LocalNode"));

  cli_exposition_add (&self->out, "", 1, "node", node != NULL ? node : "", "version",
                      cli_object_get_string (cluster, "Version"), NULL);
}

static void
add_resource_info (Metrics *self, const Metric *metric, const CliObject *resource)
{
  const char *group = name_at (self, cli_object_get_string (resource, "Group"));

  cli_exposition_add (&self->out, "", 1, "resource", cli_object_get_name (resource), "group",
                      group != NULL ? group : "", "type", cli_object_get_string (resource, "Type"), NULL);
}

static void
add_instances (Metrics *self, const Metric *metric, const CliObject *group)
{
  g_autoptr (GVariant) instances = cli_object_get (group, "InstanceStates");

  for (gsize i = 0; instances != NULL && i < g_variant_n_children (instances); i++)
    {
      g_autoptr (GVariant) instance = g_variant_get_child_value (instances, i);
      const char *path = "/", *value = "";

      g_variant_lookup (instance, "node", "&o", &path);
      g_variant_lookup (instance, metric->source, "&s", &value);
      if (name_at (self, path) != NULL && *value != '\0')
        cli_exposition_add (&self->out, "", 1, "group", cli_object_get_name (group), "node", name_at (self, path),
                            metric->source, value, NULL);
    }
}

/* The source is "size" or "used". */
static void
add_capacities (Metrics *self, const Metric *metric, const CliObject *node)
{
  g_autoptr (GVariantIter) load = NULL;
  guint64 used, size;
  const char *name;

  g_variant_lookup (node->properties, "Load", "a{s(ttb)}", &load);
  while (load != NULL && g_variant_iter_next (load, "{&s(ttb)}", &name, &used, &size, NULL))
    cli_exposition_add (&self->out, "", (double) (g_str_equal (metric->source, "used") ? used : size), "node",
                        cli_object_get_name (node), "capacity", name, NULL);
}

static void
add_health (Metrics *self, const Metric *metric, const CliObject *resource)
{
  cli_figures_expose (&self->out, self->model, resource, metric->source);
}

/* For a list or a number that only promotable clones have. */
static void
add_primaries (Metrics *self, const Metric *metric, const CliObject *group)
{
  g_autoptr (GVariant) value = cli_object_get (group, metric->source);

  if (value == NULL || cli_object_get_number (group, "PrimaryCount") == 0)
    return;
  if (g_variant_is_container (value))
    add_value (self, "", group, (double) g_variant_n_children (value));
  else
    add_number (self, metric, group);
}

static void
add_problems (Metrics *self, const Metric *metric, const CliObject *cluster)
{
  g_autoptr (GPtrArray) problems = cli_model_list_problems (self->model);

  for (guint i = 0; i < problems->len; i++)
    {
      GVariant *problem = problems->pdata[i];

      cli_exposition_add (&self->out, "", 1, "id", cluster_problem_field (problem, "id"), "kind",
                          cluster_problem_field (problem, "kind"), "severity",
                          cluster_problem_field (problem, "severity"), "name", cluster_problem_field (problem, "name"),
                          "node", cluster_problem_field (problem, "node"), "acknowledged",
                          cluster_problem_is_acknowledged (problem) ? "true" : "false", "caused_by",
                          cluster_problem_field (problem, "caused-by"), NULL);
    }
}

static void
add_problem_counts (Metrics *self, const Metric *metric, const CliObject *cluster)
{
  g_autoptr (GPtrArray) problems = cli_model_list_problems (self->model);
  g_auto (GStrv) severities = g_strsplit (metric->states, " ", -1);

  for (char **severity = severities; *severity != NULL; severity++)
    {
      guint count = 0;

      for (guint i = 0; i < problems->len; i++)
        count += cli_problem_needs_attention (problems->pdata[i])
                 && g_str_equal (cluster_problem_field (problems->pdata[i], "severity"), *severity);
      cli_exposition_add (&self->out, "", count, "severity", *severity, NULL);
    }
}

static double
get_counter (Metrics *self, const Metric *metric, const CliObject *object, const char *member)
{
  g_autofree char *key = g_strconcat (object->path, " ", metric->source, NULL);
  GVariant *counter = g_hash_table_lookup (self->counters, key);
  guint64 value = 0;

  if (counter != NULL)
    g_variant_lookup (counter, member, "t", &value);
  return (double) value;
}

static void
add_count (Metrics *self, const Metric *metric, const CliObject *object)
{
  if (self->counters != NULL)
    add_value (self, "", object, get_counter (self, metric, object, "count"));
}

static void
add_duration (Metrics *self, const Metric *metric, const CliObject *object)
{
  if (self->counters == NULL)
    return;
  add_value (self, "_sum", object, get_counter (self, metric, object, "duration") / G_USEC_PER_SEC);
  add_value (self, "_count", object, get_counter (self, metric, object, "completed"));
}

static GVariant *
get_availability (Metrics *self, const CliObject *group)
{
  return self->availability != NULL ? g_hash_table_lookup (self->availability, group->path) : NULL;
}

static void
add_availability (Metrics *self, const Metric *metric, const CliObject *group)
{
  GVariant *entry = get_availability (self, group);
  double ratio;
  guint count;

  if (entry != NULL && g_variant_lookup (entry, metric->source, "d", &ratio))
    add_value (self, "", group, ratio);
  else if (entry != NULL && g_variant_lookup (entry, metric->source, "u", &count))
    add_value (self, "", group, count);
}

static void
add_service_times (Metrics *self, const Metric *metric, const CliObject *group)
{
  g_auto (GStrv) kinds = g_strsplit (metric->states, " ", -1);
  GVariant *entry = get_availability (self, group);
  guint64 time_us;

  for (char **kind = kinds; entry != NULL && *kind != NULL; kind++)
    if (g_variant_lookup (entry, *kind, "t", &time_us))
      cli_exposition_add (&self->out, "", (double) time_us / G_USEC_PER_SEC, "group", cli_object_get_name (group),
                          "kind", *kind, NULL);
}

/* `./dev docs` writes this table into docs/metrics.md. */
/* clang-format off */
static const Metric metrics[] = {
  { { "cluster_info", "gauge", "node version", "The node that reports, and its version." }, CLUSTER_KIND_CLUSTER, add_cluster_info, NULL, NULL },
  { { "cluster_coordinator", "gauge", "node", "The node that is the coordinator." }, CLUSTER_KIND_CLUSTER, add_node, "Coordinator", NULL },
  { { "cluster_maintenance", "gauge", "", "Whether the whole cluster is in maintenance mode." }, CLUSTER_KIND_CLUSTER, add_flag, "Maintenance", NULL },
  { { "cluster_fencing_state", "gauge", "state", "Whether the nodes can be fenced." }, CLUSTER_KIND_CLUSTER, add_state, "FencingState", "protected protected-weak protected-by-quorum partly-protected not-protected" },
  { { "cluster_problem", "gauge", "id kind severity name node acknowledged caused_by", "A current problem." }, CLUSTER_KIND_CLUSTER, add_problems, NULL, NULL },
  { { "cluster_problems", "gauge", "severity", "Problems that are neither consequences nor acknowledged." }, CLUSTER_KIND_CLUSTER, add_problem_counts, NULL, "warning error critical" },
  { { "cluster_quorate", "gauge", "", "Whether this node has quorum." }, CLUSTER_KIND_QUORUM, add_flag, "Quorate", NULL },
  { { "cluster_quorum_votes", "gauge", "", "Votes that this node can reach." }, CLUSTER_KIND_QUORUM, add_number, "Votes", NULL },
  { { "cluster_quorum_expected_votes", "gauge", "", "Votes of the whole cluster." }, CLUSTER_KIND_QUORUM, add_number, "ExpectedVotes", NULL },
  { { "cluster_quorum_needed_votes", "gauge", "", "Votes that quorum requires." }, CLUSTER_KIND_QUORUM, add_number, "NeededVotes", NULL },
  { { "cluster_quorum_survives_failure", "gauge", "", "Whether the cluster survives the loss of one more node." }, CLUSTER_KIND_QUORUM, add_flag, "SurvivesNext", NULL },
  { { "cluster_node_state", "gauge", "node state", "The state of the node." }, CLUSTER_KIND_NODE, add_state, "State", "up down paused stopped joining unclean" },
  { { "cluster_node_capacity", "gauge", "node capacity", "The size of a capacity of the node. Memory is in MiB." }, CLUSTER_KIND_NODE, add_capacities, "size", NULL },
  { { "cluster_node_capacity_used", "gauge", "node capacity", "The demands of the node's groups. Memory is in MiB." }, CLUSTER_KIND_NODE, add_capacities, "used", NULL },
  { { "cluster_fencings_total", "counter", "node", "Times that the node was fenced or confirmed down." }, CLUSTER_KIND_NODE, add_count, "fencing", NULL },
  { { "cluster_fencing_failures_total", "counter", "node", "Failed attempts to fence the node." }, CLUSTER_KIND_NODE, add_count, "fencing-failure", NULL },
  { { "cluster_fencing_duration_seconds", "summary", "node", "Time from the loss of the node until it was fenced." }, CLUSTER_KIND_NODE, add_duration, "fencing", NULL },
  { { "cluster_group_state", "gauge", "group state", "The state of the group." }, CLUSTER_KIND_GROUP, add_state, "State", "online offline failed partial pending blocked unknown" },
  { { "cluster_group_desired_online", "gauge", "group", "Whether the desired state of the group is online." }, CLUSTER_KIND_GROUP, add_flag, "PersistentState", NULL },
  { { "cluster_group_maintenance", "gauge", "group", "Whether the group or the cluster is in maintenance mode." }, CLUSTER_KIND_GROUP, add_flag, "InMaintenance", NULL },
  { { "cluster_group_owner", "gauge", "group node", "The node that owns the group." }, CLUSTER_KIND_GROUP, add_node, "OwnerNode", NULL },
  { { "cluster_instance_state", "gauge", "group node state", "The state of the instance of a clone on a node." }, CLUSTER_KIND_GROUP, add_instances, "state", NULL },
  { { "cluster_instance_role", "gauge", "group node role", "The role of the instance of a promotable clone on a node." }, CLUSTER_KIND_GROUP, add_instances, "role", NULL },
  { { "cluster_group_primaries", "gauge", "group", "Primaries that the clone has." }, CLUSTER_KIND_GROUP, add_primaries, "Primaries", NULL },
  { { "cluster_group_desired_primaries", "gauge", "group", "Primaries that the clone should have." }, CLUSTER_KIND_GROUP, add_primaries, "PrimaryCount", NULL },
  { { "cluster_group_availability_ratio", "gauge", "group", "Online time of the last 30 days, divided by online time and unplanned outages." }, CLUSTER_KIND_GROUP, add_availability, "availability", NULL },
  { { "cluster_group_availability_seconds", "gauge", "group kind", "How the group spent the last 30 days." }, CLUSTER_KIND_GROUP, add_service_times, NULL, "online planned unplanned unknown" },
  { { "cluster_group_outages", "gauge", "group", "Unplanned outages of the last 30 days." }, CLUSTER_KIND_GROUP, add_availability, "count", NULL },
  { { "cluster_failovers_total", "counter", "group", "Failovers of the group." }, CLUSTER_KIND_GROUP, add_count, "failover", NULL },
  { { "cluster_failover_duration_seconds", "summary", "group", "Time from the detection of a failure until the group was online on another node." }, CLUSTER_KIND_GROUP, add_duration, "failover", NULL },
  { { "cluster_resource_info", "gauge", "resource group type", "The group and the type of the resource." }, CLUSTER_KIND_RESOURCE, add_resource_info, NULL, NULL },
  { { "cluster_resource_state", "gauge", "resource state", "The state of the resource." }, CLUSTER_KIND_RESOURCE, add_state, "State", "online offline online-pending offline-pending failed unknown" },
  { { "cluster_resource_degraded", "gauge", "resource node key", "A condition that the resource's module reports on a node." }, CLUSTER_KIND_RESOURCE, add_health, "degradations", NULL },
  { { "cluster_resource_figure", "gauge", "resource node figure", "A measurement that the resource's module reports on a node." }, CLUSTER_KIND_RESOURCE, add_health, "figures", NULL },
  { { "cluster_resource_failures_total", "counter", "resource", "Failures of the resource." }, CLUSTER_KIND_RESOURCE, add_count, "failure", NULL },
  { { "cluster_restarts_total", "counter", "resource", "Automatic restarts of the resource." }, CLUSTER_KIND_RESOURCE, add_count, "restart", NULL },
  { { "cluster_restart_duration_seconds", "summary", "resource", "Time from a failure until the restarted resource was online." }, CLUSTER_KIND_RESOURCE, add_duration, "restart", NULL },
  { { "cluster_network_state", "gauge", "network state", "The state of the network." }, CLUSTER_KIND_NETWORK, add_state, "State", "up partitioned down unavailable" },
  { { "cluster_fence_device_state", "gauge", "device state", "The result of the last test of the fence device." }, CLUSTER_KIND_FENCE_DEVICE, add_state, "State", "ready failed unknown" },
  { { "cluster_alert_state", "gauge", "alert state", "The result of the last delivery of the alert." }, CLUSTER_KIND_ALERT, add_state, "State", "ready failed disabled unknown" },
};
/* clang-format on */

/* Returns: (nullable): %NULL after the last metric of a cluster, which are all but `cluster_up` */
const CliMetricInfo *
cli_metrics_get_info (gsize index)
{
  return index < G_N_ELEMENTS (metrics) ? &metrics[index].info : NULL;
}

/* Returns: (nullable): %NULL if the service is too old to count */
static GHashTable *
fetch_counters (CliContext *context)
{
  g_autoptr (GVariant) reply =
    cli_context_call (context, "/org/cluster/Cluster", "Cluster", "GetStatistics", NULL, "(aa{sv})", NULL);
  g_autoptr (GVariantIter) iter = NULL;
  GHashTable *counters;
  GVariant *counter;

  if (reply == NULL)
    return NULL;
  counters = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
  g_variant_get (reply, "(aa{sv})", &iter);
  while ((counter = g_variant_iter_next_value (iter)) != NULL)
    {
      const char *path = "", *activity = "";

      g_variant_lookup (counter, "object", "&o", &path);
      g_variant_lookup (counter, "activity", "&s", &activity);
      g_hash_table_insert (counters, g_strconcat (path, " ", activity, NULL), counter);
    }
  return counters;
}

static void
add_cluster (Metrics *self, CliContext *context, const CliObject *cluster)
{
  g_autoptr (GHashTable) counters = fetch_counters (context), availability = cli_outages_fetch_availability (context);

  cli_problems_refresh (context, self->model, NULL);
  self->counters = counters;
  self->availability = availability;
  self->out.cluster = cli_object_get_name (cluster);
  for (const Metric *metric = metrics; metric < metrics + G_N_ELEMENTS (metrics); metric++)
    {
      g_autoptr (GPtrArray) objects = cli_model_list (self->model, &cluster_kinds[metric->kind]);

      if (objects->len > 0)
        cli_exposition_begin (&self->out, metric->info.name, metric->info.type, metric->info.help);
      for (guint i = 0; i < objects->len; i++)
        metric->add (self, metric, objects->pdata[i]);
    }
}

/* If the service cannot be reached, this still writes `cluster_up 0`, so that a file does not keep outdated values. */
CliExit
cli_metrics_run (CliCommand *command, GError **error)
{
  CliContext *context = command->context;
  const char *file = command->words[0];
  g_autoptr (GError) problem = NULL;
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (JsonArray) samples = cli_context_is_json (context) ? json_array_new () : NULL;
  Metrics self = { .out = { text, samples }, .model = cli_context_get_model (context, &problem) };
  const CliObject *cluster = self.model != NULL ? cli_model_get_single (self.model, "cluster") : NULL;

  cli_exposition_begin (&self.out, "cluster_up", "gauge", "Whether the cluster service runs and belongs to a cluster.");
  cli_exposition_add (&self.out, "", cluster != NULL, NULL);
  if (cluster != NULL)
    add_cluster (&self, context, cluster);
  if (file != NULL && !g_file_set_contents_full (file, text->str, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0644, error))
    return CLI_EXIT_GENERAL;
  if (samples != NULL && problem == NULL)
    {
      JsonObject *document = cli_json_document ("metrics");

      json_object_set_array_member (document, "items", json_array_ref (samples));
      cli_json_print (context, document);
    }
  else if (samples == NULL && file == NULL)
    fputs (text->str, context->out.file);
  if (problem == NULL)
    return CLI_EXIT_DONE;
  g_propagate_error (error, g_steal_pointer (&problem));
  return CLI_EXIT_UNREACHABLE;
}

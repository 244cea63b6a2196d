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
  ClusterKind kind;
  const char *name;
  const char *type;
  void (*add) (Metrics *self, const Metric *metric, const CliObject *object);
  const char *source; /* a property, or an activity of GetStatistics */
  const char *states; /* (nullable): the values of the property, separated by blanks */
  const char *help;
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

/* clang-format off */
static const Metric metrics[] = {
  { CLUSTER_KIND_CLUSTER, "cluster_info", "gauge", add_cluster_info, NULL, NULL, "The node that reports, and its version." },
  { CLUSTER_KIND_CLUSTER, "cluster_coordinator", "gauge", add_node, "Coordinator", NULL, "The node that is the coordinator." },
  { CLUSTER_KIND_CLUSTER, "cluster_maintenance", "gauge", add_flag, "Maintenance", NULL, "Whether the whole cluster is in maintenance mode." },
  { CLUSTER_KIND_CLUSTER, "cluster_fencing_state", "gauge", add_state, "FencingState", "protected protected-weak protected-by-quorum partly-protected not-protected", "Whether the nodes can be fenced." },
  { CLUSTER_KIND_CLUSTER, "cluster_problem", "gauge", add_problems, NULL, NULL, "A current problem." },
  { CLUSTER_KIND_CLUSTER, "cluster_problems", "gauge", add_problem_counts, NULL, "warning error critical", "Problems that are neither consequences nor acknowledged." },
  { CLUSTER_KIND_QUORUM, "cluster_quorate", "gauge", add_flag, "Quorate", NULL, "Whether this node has quorum." },
  { CLUSTER_KIND_QUORUM, "cluster_quorum_votes", "gauge", add_number, "Votes", NULL, "Votes that this node can reach." },
  { CLUSTER_KIND_QUORUM, "cluster_quorum_expected_votes", "gauge", add_number, "ExpectedVotes", NULL, "Votes of the whole cluster." },
  { CLUSTER_KIND_QUORUM, "cluster_quorum_needed_votes", "gauge", add_number, "NeededVotes", NULL, "Votes that quorum requires." },
  { CLUSTER_KIND_QUORUM, "cluster_quorum_survives_failure", "gauge", add_flag, "SurvivesNext", NULL, "Whether the cluster survives the loss of one more node." },
  { CLUSTER_KIND_NODE, "cluster_node_state", "gauge", add_state, "State", "up down paused stopped joining unclean", "The state of the node." },
  { CLUSTER_KIND_NODE, "cluster_node_capacity", "gauge", add_capacities, "size", NULL, "The size of a capacity of the node. Memory is in MiB." },
  { CLUSTER_KIND_NODE, "cluster_node_capacity_used", "gauge", add_capacities, "used", NULL, "The demands of the node's groups. Memory is in MiB." },
  { CLUSTER_KIND_NODE, "cluster_fencings_total", "counter", add_count, "fencing", NULL, "Times that the node was fenced or confirmed down." },
  { CLUSTER_KIND_NODE, "cluster_fencing_failures_total", "counter", add_count, "fencing-failure", NULL, "Failed attempts to fence the node." },
  { CLUSTER_KIND_NODE, "cluster_fencing_duration_seconds", "summary", add_duration, "fencing", NULL, "Time from the loss of the node until it was fenced." },
  { CLUSTER_KIND_GROUP, "cluster_group_state", "gauge", add_state, "State", "online offline failed partial pending blocked unknown", "The state of the group." },
  { CLUSTER_KIND_GROUP, "cluster_group_desired_online", "gauge", add_flag, "PersistentState", NULL, "Whether the desired state of the group is online." },
  { CLUSTER_KIND_GROUP, "cluster_group_maintenance", "gauge", add_flag, "InMaintenance", NULL, "Whether the group or the cluster is in maintenance mode." },
  { CLUSTER_KIND_GROUP, "cluster_group_owner", "gauge", add_node, "OwnerNode", NULL, "The node that owns the group." },
  { CLUSTER_KIND_GROUP, "cluster_instance_state", "gauge", add_instances, "state", NULL, "The state of the instance of a clone on a node." },
  { CLUSTER_KIND_GROUP, "cluster_instance_role", "gauge", add_instances, "role", NULL, "The role of the instance of a promotable clone on a node." },
  { CLUSTER_KIND_GROUP, "cluster_group_primaries", "gauge", add_primaries, "Primaries", NULL, "Primaries that the clone has." },
  { CLUSTER_KIND_GROUP, "cluster_group_desired_primaries", "gauge", add_primaries, "PrimaryCount", NULL, "Primaries that the clone should have." },
  { CLUSTER_KIND_GROUP, "cluster_group_availability_ratio", "gauge", add_availability, "availability", NULL, "Online time of the last 30 days, divided by online time and unplanned outages." },
  { CLUSTER_KIND_GROUP, "cluster_group_availability_seconds", "gauge", add_service_times, NULL, "online planned unplanned unknown", "How the group spent the last 30 days." },
  { CLUSTER_KIND_GROUP, "cluster_group_outages", "gauge", add_availability, "count", NULL, "Unplanned outages of the last 30 days." },
  { CLUSTER_KIND_GROUP, "cluster_failovers_total", "counter", add_count, "failover", NULL, "Failovers of the group." },
  { CLUSTER_KIND_GROUP, "cluster_failover_duration_seconds", "summary", add_duration, "failover", NULL, "Time from the detection of a failure until the group was online on another node." },
  { CLUSTER_KIND_RESOURCE, "cluster_resource_info", "gauge", add_resource_info, NULL, NULL, "The group and the type of the resource." },
  { CLUSTER_KIND_RESOURCE, "cluster_resource_state", "gauge", add_state, "State", "online offline online-pending offline-pending failed unknown", "The state of the resource." },
  { CLUSTER_KIND_RESOURCE, "cluster_resource_degraded", "gauge", add_health, "degradations", NULL, "A condition that the resource's module reports on a node." },
  { CLUSTER_KIND_RESOURCE, "cluster_resource_figure", "gauge", add_health, "figures", NULL, "A measurement that the resource's module reports on a node." },
  { CLUSTER_KIND_RESOURCE, "cluster_resource_failures_total", "counter", add_count, "failure", NULL, "Failures of the resource." },
  { CLUSTER_KIND_RESOURCE, "cluster_restarts_total", "counter", add_count, "restart", NULL, "Automatic restarts of the resource." },
  { CLUSTER_KIND_RESOURCE, "cluster_restart_duration_seconds", "summary", add_duration, "restart", NULL, "Time from a failure until the restarted resource was online." },
  { CLUSTER_KIND_NETWORK, "cluster_network_state", "gauge", add_state, "State", "up partitioned down unavailable", "The state of the network." },
  { CLUSTER_KIND_FENCE_DEVICE, "cluster_fence_device_state", "gauge", add_state, "State", "ready failed unknown", "The result of the last test of the fence device." },
  { CLUSTER_KIND_ALERT, "cluster_alert_state", "gauge", add_state, "State", "ready failed disabled unknown", "The result of the last delivery of the alert." },
};
/* clang-format on */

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
        cli_exposition_begin (&self->out, metric->name, metric->type, metric->help);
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

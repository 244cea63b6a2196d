/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-text-order.h"
#include "cs-dictionary.h"
#include "cs-event.h"
#include "cs-model.h"
#include "cs-phrase.h"
#include "cs-problem.h"

/* `./dev docs` writes this table into docs/problems.md. */
/* clang-format off */
static const struct
{
  const char *name;
  const char *meaning; /* Markdown for the manual */
  CsRank rank;         /* unless a rule or a consequence changes it */
  CsUrgency urgency;
  gboolean may_affect_clients;
} kinds[] = {
  [CS_PROBLEM_NO_QUORUM] = { "no-quorum", "This node is [outside the majority](troubleshooting.md#the-cluster-has-no-quorum)", CS_RANK_CRITICAL },
  [CS_PROBLEM_QUORUM_AT_RISK] = { "quorum-at-risk", "One more failure can end quorum", CS_RANK_WARNING, CS_URGENCY_RESERVE },
  [CS_PROBLEM_WITNESS_FAILED] = { "witness-failed", "The [witness](quorum.md#the-witness) or qdevice is silent or slow, or both are configured", CS_RANK_WARNING },
  [CS_PROBLEM_COROSYNC_FAILED] = { "corosync-failed", "Corosync is unusable, or the node has [new hardware](protection.md#cloned-nodes)", CS_RANK_ERROR },
  [CS_PROBLEM_NODE_DOWN] = { "node-down", "A node is off or unreachable", CS_RANK_WARNING },
  [CS_PROBLEM_NODE_UNCLEAN] = { "node-unclean", "A node is lost, and [may still be running](troubleshooting.md#a-node-is-unclean)", CS_RANK_ERROR },
  [CS_PROBLEM_NODE_JOINING] = { "node-joining", "A node is not yet admitted", CS_RANK_WARNING },
  [CS_PROBLEM_NODE_PAUSED] = { "node-paused", "A node is drained or paused", CS_RANK_WARNING },
  [CS_PROBLEM_NODE_STOPPED] = { "node-stopped", "After `cluster node stop`", CS_RANK_WARNING },
  [CS_PROBLEM_DISK_FULL] = { "disk-full", "A node cannot vote until 16 MiB are free", CS_RANK_ERROR },
  [CS_PROBLEM_NO_FENCING] = { "no-fencing", "A group needs [fencing](protection.md) that is missing or off", CS_RANK_WARNING },
  [CS_PROBLEM_FENCING_FAILED] = { "fencing-failed", "[No fence level works](troubleshooting.md#fencing-fails)", CS_RANK_ERROR },
  [CS_PROBLEM_FENCE_DEVICE_FAILED] = { "fence-device-failed", "A device has [a fault](protection.md#fence-devices)", CS_RANK_ERROR },
  [CS_PROBLEM_FENCING_UNPROVEN] = { "fencing-unproven", "A device responds, but its last fencing failed", CS_RANK_WARNING },
  [CS_PROBLEM_FENCING_NEEDS_POWER] = { "fencing-needs-power", "A node's only device loses power with it", CS_RANK_WARNING },
  [CS_PROBLEM_FENCING_UNTIMED] = { "fencing-untimed", "[Two nodes](quorum.md#two-nodes) have a device of unknown speed", CS_RANK_WARNING },
  [CS_PROBLEM_NETWORK_FAILED] = { "network-failed", "Some nodes cannot reach each other", CS_RANK_WARNING },
  [CS_PROBLEM_INTERFACE_FAILED] = { "interface-failed", "An [interface](network.md#networks-and-interfaces) is `failed` or `unavailable`", CS_RANK_WARNING },
  [CS_PROBLEM_ALERT_FAILED] = { "alert-failed", "An [alert](alerts.md#delivery) was not delivered", CS_RANK_WARNING },
  [CS_PROBLEM_TYPE_UNUSABLE] = { "type-unusable", "A module cannot be loaded", CS_RANK_WARNING },
  [CS_PROBLEM_MAINTENANCE] = { "maintenance", "[Maintenance mode](administration.md#maintenance-mode) is on", CS_RANK_WARNING },
  [CS_PROBLEM_GROUP_DOWN] = { "group-down", "A group [has failed](troubleshooting.md#a-group-has-failed) or [is blocked](troubleshooting.md#a-group-is-blocked)", CS_RANK_CRITICAL, CS_URGENCY_PROMPT, TRUE },
  [CS_PROBLEM_GROUP_UNREACHABLE] = { "group-unreachable", "A group runs, but fails the [outside check](recovery.md#checks-from-outside)", CS_RANK_CRITICAL },
  [CS_PROBLEM_GROUP_DEGRADED] = { "group-degraded", "Some resources or instances are not in their desired state", CS_RANK_WARNING, CS_URGENCY_RESERVE },
  [CS_PROBLEM_GROUP_WAITING] = { "group-waiting", "A start, stop or probe has taken over 5 s", CS_RANK_WARNING, CS_URGENCY_RESERVE, TRUE },
  [CS_PROBLEM_GROUP_HELD] = { "group-held", "A group is [on hold](administration.md#related-commands)", CS_RANK_WARNING },
  [CS_PROBLEM_NO_PRIMARY] = { "no-primary", "A clone [has no primary](troubleshooting.md#a-database-has-no-replica-or-no-primary)", CS_RANK_CRITICAL, CS_URGENCY_PROMPT, TRUE },
  [CS_PROBLEM_NO_REPLICA] = { "no-replica", "No other instance could be promoted", CS_RANK_WARNING, CS_URGENCY_RESERVE },
  [CS_PROBLEM_NO_STANDBY] = { "no-standby", "A group would [stay down](#the-forecast) after the loss of a node", CS_RANK_WARNING, CS_URGENCY_RESERVE },
  [CS_PROBLEM_NO_ROOM] = { "no-room", "A group would stay down after the loss of a node, for lack of [room](placement.md#capacity)", CS_RANK_WARNING, CS_URGENCY_RESERVE },
  [CS_PROBLEM_OVER_CAPACITY] = { "over-capacity", "Running groups exceed a node's capacity", CS_RANK_WARNING },
  [CS_PROBLEM_STANDBY_FAILED] = { "standby-failed", "A node has a [failed start](troubleshooting.md#a-move-has-failed) or an [obstacle](reviews.md#reviews)", CS_RANK_WARNING },
  [CS_PROBLEM_STANDBY_UNREACHABLE] = { "standby-unreachable", "A standby has no gateway, or a closed port", CS_RANK_WARNING },
  [CS_PROBLEM_OUTSIDE_UNPROVEN] = { "outside-check-unproven", "The [outside check](recovery.md#checks-from-outside) has never passed", CS_RANK_WARNING },
  [CS_PROBLEM_RESOURCE_FAILED] = { "resource-failed", "A resource [has failed](troubleshooting.md#a-group-has-failed)", CS_RANK_ERROR },
  [CS_PROBLEM_RESOURCE_UNSTABLE] = { "resource-unstable", "A resource has failed three times in five minutes", CS_RANK_ERROR, CS_URGENCY_PROMPT, TRUE },
  [CS_PROBLEM_RESOURCE_DEGRADED] = { "resource-degraded", "A resource runs, but reports a fault. See also [the conditions of databases](script-reference.md#figures-and-conditions-of-a-replicated-database)", CS_RANK_WARNING, CS_URGENCY_RESERVE },
  [CS_PROBLEM_CHECK_FAILING] = { "check-failing", "A [health check](recovery.md#health-checks) is flaky, or is only reported", CS_RANK_WARNING, CS_URGENCY_PROMPT, TRUE },
  [CS_PROBLEM_CHECK_UNPROVEN] = { "check-unproven", "A health check has never passed", CS_RANK_WARNING, CS_URGENCY_PROMPT, TRUE },
  [CS_PROBLEM_CHECK_UNKNOWN] = { "check-unknown", "A health check cannot be run", CS_RANK_WARNING },
  [CS_PROBLEM_SHELL_SYNTAX] = { "shell-syntax", "A stored command [needs a shell](recovery.md#commands)", CS_RANK_WARNING },
  [CS_PROBLEM_RESOURCE_MAINTENANCE] = { "resource-maintenance", "The failures of a resource are ignored", CS_RANK_WARNING },
  [CS_PROBLEM_CHECKPOINT_FAILED] = { "checkpoint-failed", "A [checkpoint](drift.md#checkpoints) cannot be saved or restored", CS_RANK_ERROR },
  [CS_PROBLEM_CHECKPOINT_UNSAVED] = { "checkpoint-unsaved", "A checkpoint was edited on a standby, or fails its test", CS_RANK_WARNING, CS_URGENCY_LASTING },
  [CS_PROBLEM_CHECKPOINT_REPLACED] = { "checkpoint-replaced", "A node's edits of a checkpoint were replaced", CS_RANK_WARNING },
  [CS_PROBLEM_PROBE_UNANSWERED] = { "probe-unanswered", "A resource may run on a [silent node](reviews.md#nodes-that-do-not-answer)", CS_RANK_WARNING },
  [CS_PROBLEM_STRAY_COPY] = { "stray-copy", "A resource [runs where the cluster did not start it](reviews.md#stray-copies)", CS_RANK_WARNING },
  [CS_PROBLEM_OWN_SERVER] = { "own-server", "A node [ran the server when it joined](reviews.md#a-machine-that-joins), and is no standby for it", CS_RANK_WARNING },
  [CS_PROBLEM_UPDATE_FAILED] = { "update-failed", "An [update](update.md#when-an-update-fails) has left a node paused", CS_RANK_ERROR },
  [CS_PROBLEM_RESOURCE_AT_RISK] = { "resource-at-risk", "A [review](reviews.md) has found a risk", CS_RANK_WARNING, CS_URGENCY_LASTING },
  [CS_PROBLEM_IDENTITY_SHARED] = { "identity-shared", "Two nodes have the same [LVM](storage.md#lvm) system ID", CS_RANK_ERROR },
  [CS_PROBLEM_RESTART_PENDING] = { "restart-pending", "A change waits for a [reload](drift.md#servers-that-are-older-than-their-files) or start", CS_RANK_WARNING, CS_URGENCY_LISTED },
  [CS_PROBLEM_CONFIGURATION_DIFFERS] = { "configuration-differs", "Files, packages or user IDs [differ](drift.md)", CS_RANK_WARNING, CS_URGENCY_LASTING },
  [CS_PROBLEM_DEFINITION_CONFLICT] = { "definition-conflict", "A guest has [two definitions](virtual-machines.md#conflicts)", CS_RANK_ERROR },
  [CS_PROBLEM_DEFINITION_UNSYNCED] = { "definition-unsynced", "A guest's definition was removed, or cannot be saved or installed", CS_RANK_WARNING },
  [CS_PROBLEM_MONITOR_OUTDATED] = { "monitor-outdated", "Resources run code from before an [upgrade](upgrade.md)", CS_RANK_WARNING, CS_URGENCY_LISTED },
  [CS_PROBLEM_DISK_NEARLY_FULL] = { "disk-nearly-full", "A [system disk](reviews.md#reviews) is filling up", CS_RANK_WARNING },
  [CS_PROBLEM_PROBE_PORT_FAILED] = { "probe-port-failed", "The [`ProbePort`](network.md#external-load-balancers) cannot be opened", CS_RANK_WARNING },
  [CS_PROBLEM_KEY_EXPOSED] = { "key-exposed", "An evicted or replaced machine still has the [cluster key](nodes.md#the-key-of-a-removed-machine)", CS_RANK_WARNING, CS_URGENCY_LASTING },
  [CS_PROBLEM_KEY_MISSED] = { "key-missed", "A node was down when the [key](nodes.md#the-key-of-a-removed-machine) changed", CS_RANK_WARNING },
  [CS_PROBLEM_OLD_DEFAULT] = { "old-default", "The cluster or a group still has the default of an earlier release. Set the property to any value", CS_RANK_WARNING, CS_URGENCY_LISTED },
};

static const struct
{
  const char *action;
  const char *description;
  const char *command; /* may have places for the name and the node */
  const char *setting; /* (nullable): NAME=VALUE, which ends the command; without a value, the caller gives one */
} remedies[] = {
  [CS_REMEDY_ONLINE] = { "bring-online", N_("Bring the group online"), "cluster group online %s" },
  [CS_REMEDY_RETRY] = { "bring-online", N_("After a repair, try all nodes again"), "cluster group online %s" },
  [CS_REMEDY_EXPLAIN] = { "explain", N_("Show the details"), "cluster group explain %s" },
  [CS_REMEDY_CLEAR] = { "clear-failures", N_("After the repair, clear the failure"), "cluster group clear %s" },
  [CS_REMEDY_CLEAR_NODE] = { "clear-failures", N_("After the repair, clear the failure"), "cluster group clear %s --node=%s" },
  [CS_REMEDY_RELEASE] = { "release-hold", N_("Release the hold"), "cluster group release %s" },
  [CS_REMEDY_PRIORITY] = { "properties", N_("Let the group start automatically"), "cluster group set %s", "Priority=2000" },
  [CS_REMEDY_END_GROUP_MAINTENANCE] = { "end-maintenance-mode", N_("End maintenance mode"), "cluster maintenance off %s" },
  [CS_REMEDY_END_CLUSTER_MAINTENANCE] = { "end-maintenance-mode", N_("End maintenance mode"), "cluster maintenance off" },
  [CS_REMEDY_END_MAINTENANCE] = { "end-maintenance", N_("End maintenance"), "cluster resource maintenance %s off" },
  [CS_REMEDY_CONFIRM_OFFLINE] = { "confirm-offline", N_("If the resource has stopped, confirm it"), "cluster resource confirm-offline %s" },
  [CS_REMEDY_CONFIRM_ABSENT] = { "confirm-offline", N_("If the resource is not running there, confirm it"), "cluster resource confirm-offline %s --node=%s" },
  [CS_REMEDY_EXPLAIN_RESOURCE] = { "explain", N_("Show the details"), "cluster resource explain %s" },
  [CS_REMEDY_SHOW_RESOURCE] = { "properties", N_("Show its properties"), "cluster resource show %s" },
  [CS_REMEDY_SET_CHECK] = { "properties", N_("If the service works, correct the check"), "cluster resource set %s", "HealthCheck=" },
  [CS_REMEDY_CONFIRM_DOWN] = { "confirm-down", N_("If the node is powered off, confirm it"), "cluster node confirm-down %s" },
  [CS_REMEDY_EXPLAIN_NODE] = { "explain", N_("Show the details"), "cluster explain node/%s" },
  [CS_REMEDY_RESUME] = { "resume", N_("Resume the node"), "cluster node resume %s" },
  [CS_REMEDY_START_NODE] = { "start-hosting", N_("Let the node host groups"), "cluster node start %s" },
  [CS_REMEDY_QUORUM] = { "quorum", N_("Show the votes"), "cluster quorum show" },
  [CS_REMEDY_CAPACITY] = { "properties", N_("Compare the capacities with their use"), "cluster capacity" },
  [CS_REMEDY_REBALANCE] = { "rebalance", N_("Even out the load"), "cluster rebalance" },
  [CS_REMEDY_ADD_WITNESS] = { "set-witness", N_("Install cluster-witness-server on a third machine, and add it"), "cluster quorum witness server Host=HOST" },
  [CS_REMEDY_ADD_FENCING] = { "new-fence-device", N_("Add a fence device"), "cluster fence create DEVICE --agent=AGENT" },
  [CS_REMEDY_FENCING_POLICY] = { "properties", N_("Turn fencing on"), "cluster cluster set", "FencingPolicy=required" },
  [CS_REMEDY_LIST_DEVICES] = { "properties", N_("Check its fence devices"), "cluster fence list" },
  [CS_REMEDY_SHOW_DEVICE] = { "properties", N_("Use a power fencing agent, and give each node its own plug"), "cluster fence show %s" },
  [CS_REMEDY_RUN_SBD] = { "properties", N_("Run sbd with a watchdog on the node, or use another fence device"), "cluster fence show %s" },
  [CS_REMEDY_TEST_DEVICE] = { "test-fence-device", N_("After the repair, test the device"), "cluster fence test %s %s" },
  [CS_REMEDY_TEST_ALERT] = { "test-alert", N_("After the repair, test the alert"), "cluster alert test %s" },
  [CS_REMEDY_FENCE] = { "fence-drill", N_("After the repair, run a fence drill"), "cluster drill --fence %s" },
  [CS_REMEDY_TIME_DEVICE] = { "fence-drill", N_("Measure it, which reboots the node"), "cluster drill --fence %s" },
  [CS_REMEDY_PROBE] = { "probe", N_("After the repair, check again"), "cluster resource probe %s" },
  [CS_REMEDY_STOP_COPY] = { "probe", N_("Stop the copy by hand, or let a probe deal with it"), "cluster resource probe %s" },
  [CS_REMEDY_IGNORE_COPY] = { "properties", N_("If it is not a copy, stop looking for one"), "cluster resource set %s", "OnStrayCopy=ignore" },
  [CS_REMEDY_REMOVE_OWNER] = { "properties", N_("If the node needs it, keep it"), "cluster resource remove-owner %s %s" },
  [CS_REMEDY_ADD_OWNER] = { "properties", N_("If it was only installed, stop it and make the node a standby"), "cluster resource add-owner %s %s" },
  [CS_REMEDY_RESTART] = { "restart", N_("Restart the resource"), "cluster resource restart %s" },
  [CS_REMEDY_RELOAD] = { "reload", N_("Reload the resource"), "cluster resource reload %s" },
  [CS_REMEDY_DIFF] = { "diff", N_("Show the differences"), "cluster resource diff %s" },
  [CS_REMEDY_SYNC] = { "sync", N_("Make the nodes agree"), "cluster resource sync %s --from=%s" },
  [CS_REMEDY_SYNC_BACK] = { "sync", N_("Or, if this node has the right files, copy them"), "cluster resource sync %s --from=%s" },
  [CS_REMEDY_ACCEPT] = { "accept", N_("If the differences are intended, accept them"), "cluster resource accept %s" },
  [CS_REMEDY_DRAIN] = { "drain", N_("Move the groups away, and then resume the node"), "cluster node drain %s" },
  [CS_REMEDY_SHOW_UPDATE] = { "sequences", N_("Show the steps of the update"), "cluster update --status" },
  [CS_REMEDY_NO_OUTSIDE_CHECK] = { "properties", N_("If a firewall is meant to keep out the other nodes, check only the gateway"), "cluster resource set %s", "OutsideCheck=gateway" },
  [CS_REMEDY_LOG] = { "log", N_("Show the log"), "cluster resource log %s --node=%s" },
};
/* clang-format on */

/* The summaries of the kinds that several nodes can have for one reason. Each has a place for the name of the object,
 * and one for the nodes. */
/* clang-format off */
static const char *const summaries[CS_N_PROBLEM_KINDS] = {
  [CS_PROBLEM_STANDBY_FAILED] = N_("Group “%s” may not start on nodes %s"),
  [CS_PROBLEM_STANDBY_UNREACHABLE] = N_("Group “%s” would be unreachable on nodes %s"),
  [CS_PROBLEM_RESOURCE_DEGRADED] = N_("Resource “%s” is degraded on nodes %s"),
  [CS_PROBLEM_CHECK_FAILING] = N_("Resource “%s” fails health checks on nodes %s"),
  [CS_PROBLEM_CHECK_UNPROVEN] = N_("The health check of “%s” on nodes %s has never passed, so it starts no recovery"),
  [CS_PROBLEM_CHECK_UNKNOWN] = N_("The health check of “%s” cannot be run on nodes %s"),
  [CS_PROBLEM_CHECKPOINT_FAILED] = N_("A checkpoint of “%s” cannot be saved or restored on nodes %s"),
  [CS_PROBLEM_CHECKPOINT_UNSAVED] = N_("A checkpoint of “%s” has changes on nodes %s that are not saved"),
  [CS_PROBLEM_CHECKPOINT_REPLACED] = N_("A checkpoint of “%s” has replaced changes on nodes %s"),
  [CS_PROBLEM_STRAY_COPY] = N_("Copies of “%s” run on nodes %s outside the cluster's control"),
  [CS_PROBLEM_RESOURCE_AT_RISK] = N_("Resource “%s” is at risk on nodes %s"),
  [CS_PROBLEM_RESTART_PENDING] = N_("A change of “%s” waits for its restart on nodes %s"),
  [CS_PROBLEM_CONFIGURATION_DIFFERS] = N_("The configuration of “%s” differs on nodes %s"),
  [CS_PROBLEM_MONITOR_OUTDATED] = N_("Resource monitors of cluster “%s” still run the code from before an upgrade on nodes %s"),
  [CS_PROBLEM_PROBE_PORT_FAILED] = N_("Cluster “%s” cannot answer the probes of a load balancer on nodes %s"),
};
/* clang-format on */

static char *
describe_members (const GPtrArray *members)
{
  const CsProblem *first = members->pdata[0];

  for (guint i = 1; i < members->len && *first->details != '\0'; i++)
    if (!g_str_equal (((CsProblem *) members->pdata[i])->details, first->details))
      return g_strdup_printf (_ ("On node “%s”: %s"), first->node, first->details);
  return g_strdup (first->details);
}

const char *
cs_problem_kind_to_string (CsProblemKind kind)
{
  return kinds[kind].name;
}

const char *
cs_problem_kind_get_meaning (CsProblemKind kind)
{
  return kinds[kind].meaning;
}

const char *
cs_rank_to_string (CsRank rank)
{
  return rank == CS_RANK_WARNING ? CS_EVENT_WARNING : rank == CS_RANK_ERROR ? CS_EVENT_ERROR : CS_EVENT_CRITICAL;
}

/* @name is NULL for a problem of the whole cluster. @node is nullable. */
char *
cs_problem_build_id (CsProblemKind kind, const char *name, CsNode *node)
{
  return g_strjoin (":", kinds[kind].name, name, node != NULL ? cs_node_get_name (node) : NULL, NULL);
}

/* Returns the id of the problem that stands for @self on several nodes, or NULL if @self is about no node. */
char *
cs_problem_dup_common_id (const CsProblem *self)
{
  gboolean is_of_node = g_str_has_prefix (self->path, CS_PATH_ROOT "/node/");
  g_autofree char *start = g_strjoin (":", kinds[self->kind].name, is_of_node ? NULL : self->name, NULL);
  g_autofree char *own = g_strjoin (":", start, self->node, NULL);

  return *self->node != '\0' && g_str_has_prefix (self->id, own) ? g_strconcat (start, self->id + strlen (own), NULL)
                                                                 : NULL;
}

/* An id can be too long for a key. */
char *
cs_problem_build_key (const char *folder, const char *id)
{
  g_autofree char *digest = g_compute_checksum_for_string (G_CHECKSUM_SHA256, id, -1);

  return g_strdup_printf ("%s%.32s", folder, digest);
}

CsProblem *
cs_problem_new (CsProblemKind kind, const char *path, const char *name, CsNode *node)
{
  CsProblem *self = g_new0 (CsProblem, 1);

  self->id = cs_problem_build_id (kind, g_str_equal (path, CS_PATH_ROOT "/Cluster") ? NULL : name,
                                  node != NULL && !g_str_equal (path, node->path) ? node : NULL);
  self->kind = kind;
  self->rank = kinds[kind].rank;
  self->urgency = kinds[kind].urgency;
  self->may_affect_clients = kinds[kind].may_affect_clients;
  self->path = g_strdup (path);
  self->name = g_strdup (name);
  self->node = g_strdup (node != NULL ? cs_node_get_name (node) : "");
  self->nodes = g_ptr_array_new_with_free_func (g_free);
  if (node != NULL)
    g_ptr_array_add (self->nodes, g_strdup (self->node));
  self->remedies = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  self->related = g_ptr_array_new_with_free_func (g_free);
  return self;
}

gboolean
cs_problem_is_mergeable (const CsProblem *problem)
{
  return summaries[problem->kind] != NULL;
}

/* Returns the problem that stands for @members. They have the same common id, and the worst comes first. It provides
 * the details and the remedies. */
CsProblem *
cs_problem_new_common (CsModel *model, const GPtrArray *members)
{
  const CsProblem *first = members->pdata[0];
  gboolean is_of_nodes = !g_str_equal (first->path, ((CsProblem *) members->pdata[1])->path);
  CsProblem *self = cs_problem_new (first->kind, is_of_nodes ? CS_PATH_ROOT "/Cluster" : first->path,
                                    is_of_nodes ? cs_model_get_name (model, CS_OBJECT_CLUSTER, "") : first->name, NULL);
  g_autofree char *details = describe_members (members), *nodes = NULL;

  g_free (self->id);
  self->id = cs_problem_dup_common_id (first);
  self->urgency = CS_URGENCY_LISTED; /* the members decide */
  for (guint i = 0; i < members->len; i++)
    {
      const CsProblem *member = members->pdata[i];

      self->rank = i == 0 ? member->rank : MAX (self->rank, member->rank);
      g_ptr_array_add (self->nodes, g_strdup (member->node));
    }
  g_ptr_array_sort (self->nodes, cluster_text_order);
  for (guint i = 0; i < first->remedies->len; i++)
    g_ptr_array_add (self->remedies, g_variant_ref (first->remedies->pdata[i]));
  nodes = cs_problem_quote_nodes (self);
  cs_problem_describe (self, details, _ (summaries[self->kind]), self->name, nodes);
  return self;
}

void
cs_problem_free (CsProblem *self)
{
  g_free (self->id);
  g_free (self->path);
  g_free (self->name);
  g_free (self->node);
  g_ptr_array_unref (self->nodes);
  g_free (self->summary);
  g_free (self->details);
  g_ptr_array_unref (self->remedies);
  g_ptr_array_unref (self->related);
  g_clear_pointer (&self->acknowledgement, g_variant_unref);
  g_free (self);
}

/* Sets the @details (nullable) and the summary. Call it once for each problem. */
void
cs_problem_describe (CsProblem *self, const char *details, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  self->summary = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  self->details = g_strdup (details != NULL ? details : "");
}

/* Adds a remedy that acts on the problem's own object. */
void
cs_problem_offer (CsProblem *self, CsRemedy remedy)
{
  cs_problem_offer_for (self, remedy, self->path, self->name);
}

void
cs_problem_offer_for (CsProblem *self, CsRemedy remedy, const char *path, const char *name)
{
  cs_problem_offer_on (self, remedy, path, name, self->node);
}

/* @value fills the second place of the command, or completes the setting. */
static void
offer (CsProblem *self, CsRemedy remedy, const char *path, const char *name, const char *node, const char *value)
{
  g_auto (GVariantBuilder) fields = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_VARDICT);
  GString *command = g_string_new (NULL);
  const char *setting = remedies[remedy].setting;

  g_string_printf (command, remedies[remedy].command, CS_WORD (name), CS_WORD (value));
  cs_dictionary_add (&fields, "action", g_variant_new_string (remedies[remedy].action));
  cs_dictionary_add (&fields, "object", g_variant_new_object_path (path));
  cs_dictionary_add (&fields, "node", g_variant_new_string (node));
  if (remedy == CS_REMEDY_CLEAR || remedy == CS_REMEDY_CLEAR_NODE)
    cs_dictionary_add (&fields, "all-nodes", g_variant_new_boolean (remedy == CS_REMEDY_CLEAR));
  cs_dictionary_add (&fields, "description", g_variant_new_string (_ (remedies[remedy].description)));
  if (setting != NULL)
    {
      gboolean is_open = g_str_has_suffix (setting, "=");
      g_autofree char *whole = g_strconcat (setting, is_open ? value : "", NULL);

      g_string_append_printf (command, " %s%s", setting, is_open ? CS_WORD (value) : "");
      cs_dictionary_add (&fields, "settings", g_variant_new_strv ((const char *[]){ whole }, 1));
    }
  cs_dictionary_add (&fields, "command", g_variant_new_take_string (g_string_free (command, FALSE)));
  g_ptr_array_add (self->remedies, g_variant_ref_sink (g_variant_builder_end (&fields)));
}

void
cs_problem_offer_on (CsProblem *self, CsRemedy remedy, const char *path, const char *name, const char *node)
{
  offer (self, remedy, path, name, node, node);
}

/* Adds the command that corrects the health check of @resource, with the new URL if its monitor has found one. */
void
cs_problem_offer_check (CsProblem *self, CsResource *resource)
{
  const char *url = resource->check.new_check;

  offer (self, CS_REMEDY_SET_CHECK, resource->path, cs_resource_get_name (resource), self->node,
         url != NULL && *url != '\0' ? url : "URL");
}

/* Adds a control of the module, to be run on the problem's resource and node. */
void
cs_problem_offer_control (CsProblem *self, const char *verb)
{
  g_autofree char *command = g_strdup_printf ("cluster resource control %s %s --node=%s", CS_WORD (self->name),
                                              CS_WORD (verb), CS_WORD (self->node));
  GVariant *remedy = g_variant_new_parsed (
    "{'action': <'control'>, 'object': <%o>, 'node': <%s>, 'description': <%s>, 'command': <%s>, 'control': <%s>}",
    self->path, self->node, CS_FORMAT (_ ("Run the control “%s”"), verb), command, verb);

  g_ptr_array_add (self->remedies, g_variant_ref_sink (remedy));
}

/* Returns its nodes as a list for a sentence. */
char *
cs_problem_quote_nodes (const CsProblem *self)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < self->nodes->len; i++)
    g_string_append_printf (text, "%s“%s”", i > 0 ? ", " : "", (const char *) self->nodes->pdata[i]);
  return g_string_free (text, FALSE);
}

/* Returns the summary and the details as one message. */
char *
cs_problem_to_text (const CsProblem *self)
{
  return g_strjoin (": ", self->summary, *self->details != '\0' ? self->details : NULL, NULL);
}

/* Returns a floating a{sv}. */
GVariant *
cs_problem_to_variant (const CsProblem *self)
{
  g_auto (GVariantBuilder) fields = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_VARDICT);
  const char *reason, *author;
  guint64 until_us;

  cs_dictionary_add (&fields, "id", g_variant_new_string (self->id));
  cs_dictionary_add (&fields, "kind", g_variant_new_string (kinds[self->kind].name));
  cs_dictionary_add (&fields, "severity", g_variant_new_string (cs_rank_to_string (self->rank)));
  cs_dictionary_add (&fields, "object", g_variant_new_object_path (self->path));
  cs_dictionary_add (&fields, "name", g_variant_new_string (self->name));
  cs_dictionary_add (&fields, "node", g_variant_new_string (self->node));
  cs_dictionary_add (&fields, "nodes", g_variant_new_strv ((const char *const *) self->nodes->pdata, self->nodes->len));
  cs_dictionary_add (&fields, "since", g_variant_new_uint64 (self->since_us));
  cs_dictionary_add (&fields, "summary", g_variant_new_string (self->summary));
  cs_dictionary_add (&fields, "details", g_variant_new_string (self->details));
  cs_dictionary_add (&fields, "caused-by", g_variant_new_string (self->cause != NULL ? self->cause->id : ""));
  cs_dictionary_add (
    &fields, "remedies",
    g_variant_new_array (G_VARIANT_TYPE_VARDICT, (GVariant **) self->remedies->pdata, self->remedies->len));
  cs_dictionary_add (&fields, "acknowledged", g_variant_new_boolean (self->acknowledgement != NULL));
  if (self->acknowledgement != NULL)
    {
      g_variant_get (self->acknowledgement, "(tu&s&ss)", &until_us, NULL, &reason, &author, NULL);
      cs_dictionary_add (&fields, "acknowledged-reason", g_variant_new_string (reason));
      cs_dictionary_add (&fields, "acknowledged-by", g_variant_new_string (author));
      cs_dictionary_add (&fields, "acknowledged-until", g_variant_new_uint64 (until_us));
    }
  return g_variant_builder_end (&fields);
}

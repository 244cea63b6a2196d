/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-remedy.h"
#include "cs-engine-state.h"
#include "cs-fence-targets.h"
#include "cs-fence-turns.h"
#include "cs-find.h"
#include "cs-phrase.h"
#include "cs-protection.h"
#include "cs-reach.h"
#include "cs-safety.h"

/* Problems with fencing, networks, alerts and resource modules. */

static const char *
get_message (GVariant *outcome)
{
  const char *message = "";

  g_variant_lookup (outcome, "message", "&s", &message);
  return message;
}

static void
add_unproven (CsProblemSet *set, CsFenceDevice *device, CsNode *node)
{
  const char *details = _ ("The device answers status queries, but that does not prove that it can switch the power.");
  CsProblem *problem =
    cs_problem_set_add (set, CS_PROBLEM_FENCING_UNPROVEN, device->path, cs_fence_device_get_name (device), node);

  cs_problem_describe (problem, details, _ ("Fence device “%s” failed its last attempt to fence node “%s”"),
                       problem->name, problem->node);
  cs_problem_offer_for (problem, CS_REMEDY_FENCE, node->path, problem->node);
}

static void
check_fence_time (CsProblemSet *set, CsNode *node)
{
  CsFenceDevice *device = cs_fence_turns_find_risky (set->engine, node);
  CsProblem *problem;

  if (device == NULL)
    return;
  problem = cs_problem_set_add (set, CS_PROBLEM_FENCING_UNTIMED, device->path, cs_fence_device_get_name (device), node);
  cs_problem_describe (
    problem,
    CS_FORMAT (_ ("If it needs about %s or longer, a network failure can make the two nodes power each other off."),
               CS_DURATION (cs_fence_turns_get_length_ms (set->engine))),
    _ ("The time that fence device “%s” needs for node “%s” is unknown"), problem->name, problem->node);
  cs_problem_offer_for (problem, CS_REMEDY_TIME_DEVICE, node->path, problem->node);
}

/* Returns the problem if @device has failed. */
static CsProblem *
check_last_test (CsProblemSet *set, CsFenceDevice *device, const GPtrArray *nodes)
{
  g_autoptr (GPtrArray) unfenced = cs_fence_targets_list_unfenced (set->engine->model, device);
  CsNode *target = unfenced->len > 0 ? unfenced->pdata[0] : NULL;
  const char *name = cs_fence_device_get_name (device);
  CsProblem *problem;

  if (!g_str_equal (cs_fence_device_get_state (device), "failed"))
    {
      for (guint i = 0; i < unfenced->len; i++)
        add_unproven (set, device, unfenced->pdata[i]);
      return NULL;
    }
  for (guint i = 0; i < nodes->len && target == NULL; i++)
    if (cs_fence_targets_has (device, nodes->pdata[i]))
      target = nodes->pdata[i];
  problem = cs_problem_set_add (set, CS_PROBLEM_FENCE_DEVICE_FAILED, device->path, name, NULL);
  if (target == NULL) /* no node relies on it */
    problem->rank = CS_RANK_WARNING;
  cs_problem_describe (problem, get_message (cs_properties_get (&device->properties, CS_FENCE_DEVICE_LAST_TEST)),
                       _ ("Fence device “%s” failed its last test"), name);
  if (target != NULL && cs_fence_targets_is_discredited (set->engine->model, device))
    cs_problem_offer_for (problem, CS_REMEDY_FENCE, target->path, cs_node_get_name (target));
  else if (nodes->len > 0)
    cs_problem_offer_on (problem, CS_REMEDY_TEST_DEVICE, device->path, name,
                         cs_node_get_name (target != NULL ? target : nodes->pdata[0]));
  return problem;
}

/* @faults maps each node to the problem of one of its devices. */
static void
check_fence_device (CsProblemSet *set, CsFenceDevice *device, const GPtrArray *nodes, GHashTable *faults)
{
  const char *name = cs_fence_device_get_name (device);
  CsProblem *failure = check_last_test (set, device, nodes);

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      CsProblem *problem = failure;
      g_autofree char *fault = NULL;

      if (!cs_fence_targets_has (device, node))
        continue;
      fault = cs_fence_targets_find_fault (set->engine->model, device, node);
      if (fault != NULL)
        {
          problem = cs_problem_set_add (set, CS_PROBLEM_FENCE_DEVICE_FAILED, device->path, name, node);
          cs_problem_describe (problem, fault, _ ("Fence device “%s” does not protect node “%s”"), name, problem->node);
          cs_problem_offer (problem, cs_fence_targets_get_proof (device) == CLUSTER_FENCE_PROOF_SBD
                                       ? CS_REMEDY_RUN_SBD
                                       : CS_REMEDY_SHOW_DEVICE);
        }
      if (problem != NULL)
        g_hash_table_insert (faults, node, problem);
    }
}

static guint
count_watchdogs (const GPtrArray *nodes, const char *kind)
{
  guint count = 0;

  for (guint i = 0; i < nodes->len; i++)
    {
      CsSelfFencing promise;

      cs_protection_get_promise (nodes->pdata[i], &promise);
      count += g_str_equal (promise.watchdog, kind);
    }
  return count;
}

static guint
count_allowed_watchdogs (CsProblemSet *set, const GPtrArray *nodes)
{
  guint count = count_watchdogs (nodes, "hardware");

  if (cs_properties_get_boolean (cs_model_get_cluster (set->engine->model), CS_CLUSTER_ALLOW_WEAK_WATCHDOG))
    count += count_watchdogs (nodes, "virtual") + count_watchdogs (nodes, "weak");
  return count;
}

/* Whether AllowWeakWatchdog would let some of the @bare nodes use their watchdogs. */
static gboolean
has_refused_watchdogs (CsProblemSet *set, const GPtrArray *bare)
{
  return count_watchdogs (bare, "virtual") + count_watchdogs (bare, "weak") > 0
         && !cs_properties_get_boolean (cs_model_get_cluster (set->engine->model), CS_CLUSTER_ALLOW_WEAK_WATCHDOG);
}

static void
offer_weak_watchdogs (CsProblem *problem)
{
  ClusterRemedy remedy = { "properties", problem->path, .description = _ ("Change the settings"),
                           .command = "cluster cluster set AllowWeakWatchdog=true",
                           .settings = (const char *[]){ "AllowWeakWatchdog=true", NULL } };

  g_ptr_array_add (problem->remedies, g_variant_ref_sink (cluster_remedy_to_variant (&remedy)));
}

/* Returns what suits the hardware of the @bare nodes, or NULL. */
static const char *
advise_on_fencing (CsProblemSet *set, const GPtrArray *bare, gboolean *needs_only_witness)
{
  *needs_only_witness = cs_find_needs_witness (set) && count_allowed_watchdogs (set, bare) == 2;
  if (*needs_only_witness)
    return _ ("Both nodes have watchdogs, so a witness is enough for failover.");
  if (has_refused_watchdogs (set, bare))
    return _ (
      "Virtual and software watchdogs do not count. Use the hypervisor’s fence agent for virtual machines. If there is none, and the nodes are never paused, run: cluster cluster set AllowWeakWatchdog=true");
  if (count_watchdogs (bare, "busy") > 0)
    return _ ("Another program, such as sbd or systemd, holds the watchdog device.");
  if (count_watchdogs (bare, "none") > 0 && cs_protection_get_wait_ms (set->engine->model) > 0)
    return _ ("Other nodes rely on watchdogs. Load the watchdog driver where it is missing.");
  return cs_find_needs_witness (set)
           ? _ ("Two nodes need fence devices, or watchdogs and a witness (“cluster quorum witness server Host=HOST”).")
           : NULL;
}

static gboolean
is_empty (CsModel *model)
{
  g_autoptr (GPtrArray) resources = cs_model_list (model, CS_OBJECT_RESOURCE);

  return resources->len == 0;
}

/* @bare lists the nodes without any fencing. */
static void
add_no_fencing (CsProblemSet *set, const GPtrArray *bare, gboolean is_all, gboolean is_off)
{
  CsProblem *problem = cs_problem_set_add_for_cluster (set, CS_PROBLEM_NO_FENCING);
  g_autoptr (GString) names = g_string_new (NULL);
  const char *effect = _ ("If a node without fencing fails, its groups are blocked until you confirm that the node is "
                          "powered off.");
  gboolean needs_only_witness = FALSE;
  g_autofree char *advised = NULL;

  if (!is_off && !cs_find_needs_witness (set) && count_allowed_watchdogs (set, bare) == bare->len)
    problem->cause = cs_problem_set_find (set, CS_PROBLEM_MAINTENANCE, NULL, NULL);
  if (problem->cause != NULL)
    {
      cs_problem_describe (problem, effect, _ ("Watchdogs are suspended in maintenance mode"));
      return;
    }
  if (is_off)
    effect = _ ("If a node fails, groups that allow unfenced takeover fail over and risk split brain.");
  else if (is_all && bare->len > 2 && is_empty (set->engine->model))
    effect = _ (
      "Virtual IP addresses, load balancers, replicated PostgreSQL and services on replicated volumes fail over without it. If a node fails, other groups are blocked until you confirm that the node is powered off.");
  else
    effect = advised = g_strjoin (" ", effect, advise_on_fencing (set, bare, &needs_only_witness), NULL);
  if (needs_only_witness)
    cs_problem_offer (problem, CS_REMEDY_ADD_WITNESS);
  for (guint i = 0; i < bare->len; i++)
    {
      g_string_append_printf (names, "%s%s", i > 0 ? ", " : "", cs_node_get_name (bare->pdata[i]));
      g_ptr_array_add (problem->related, g_strdup (((CsNode *) bare->pdata[i])->path));
    }
  if (bare->len == 0)
    cs_problem_describe (problem, effect, _ ("Fencing is turned off"));
  else if (is_all)
    cs_problem_describe (problem, effect, _ ("Fencing is not configured"));
  else
    cs_problem_describe (problem, effect, _ ("Fencing is not configured for %s"), names->str);
  cs_problem_offer (problem, bare->len == 0 ? CS_REMEDY_FENCING_POLICY : CS_REMEDY_ADD_FENCING);
  if (advised != NULL && !needs_only_witness && has_refused_watchdogs (set, bare))
    offer_weak_watchdogs (problem);
}

static void
check_fencing (CsProblemSet *set)
{
  CsModel *model = set->engine->model;
  g_autoptr (GPtrArray) nodes = cs_model_list (model, CS_OBJECT_NODE);
  g_autoptr (GPtrArray) devices = cs_model_list (model, CS_OBJECT_FENCE_DEVICE);
  g_autoptr (GPtrArray) unprotected = g_ptr_array_new ();
  g_autoptr (GHashTable) faults = g_hash_table_new (NULL, NULL);
  gboolean is_off =
    g_str_equal (cs_properties_get_string (cs_model_get_cluster (model), CS_CLUSTER_FENCING_POLICY), "none");

  for (guint i = 0; i < devices->len; i++)
    check_fence_device (set, devices->pdata[i], nodes, faults);
  if (nodes->len < 2)
    return;
  for (guint i = 0; i < nodes->len; i++)
    check_fence_time (set, nodes->pdata[i]);
  cs_protection_get_state (model, unprotected);
  for (guint i = unprotected->len; i-- > 0;)
    {
      CsNode *node = unprotected->pdata[i];
      CsProblem *problem;

      if (g_variant_n_children (cs_properties_get (&node->properties, CS_NODE_FENCE_LEVELS)) == 0)
        continue;
      problem = cs_problem_set_add_for_node (set, CS_PROBLEM_FENCING_FAILED, node);
      problem->cause = g_hash_table_lookup (faults, node);
      cs_problem_describe (problem, _ ("Its groups cannot fail over."), _ ("No fence level of node “%s” works"),
                           problem->name);
      cs_problem_offer (problem, CS_REMEDY_LIST_DEVICES);
      g_ptr_array_remove_index (unprotected, i);
    }
  if (is_off || (unprotected->len > 0 && !cs_safety_covers_cluster (model)))
    add_no_fencing (set, unprotected, unprotected->len == nodes->len, is_off);
}

static void
check_network (CsProblemSet *set, CsNetwork *network)
{
  g_autoptr (GPtrArray) interfaces = cs_model_list_interfaces (set->engine->model, NULL, network->id);
  gboolean is_down = g_str_equal (network->state, "down");
  CsProblem *problem, *culprit = NULL;

  for (guint i = 0; i < interfaces->len; i++)
    {
      CsNetworkInterface *interface = interfaces->pdata[i];
      gint64 settling_us = cs_reach_get_settling (set->engine, interface);
      g_autofree char *why = NULL;

      if (settling_us > 0)
        cs_problem_set_expire_in (set, settling_us);
      if ((!interface->is_told && !cs_model_is_interface_unused (set->engine->model, interface))
          || g_str_equal (interface->state, "up") || settling_us > 0)
        continue;
      why = cs_network_interface_explain (interface);
      problem = cs_problem_set_add (set, CS_PROBLEM_INTERFACE_FAILED, interface->path,
                                    cs_network_interface_get_name (interface),
                                    cs_model_get_node (set->engine->model, interface->node));
      cs_problem_describe (problem, why, _ ("Network interface “%s” is unavailable"), problem->name);
      g_ptr_array_add (problem->related, g_strdup (network->path));
      if (culprit == NULL || g_str_equal (interface->state, "failed"))
        culprit = problem;
    }
  if (culprit == NULL || (!is_down && !g_str_equal (network->state, "partitioned")))
    return;
  problem = cs_problem_set_add (set, CS_PROBLEM_NETWORK_FAILED, network->path, cs_network_get_name (network), NULL);
  problem->cause = culprit;
  cs_problem_describe (problem, _ ("Check the cables, the switches and the firewalls of the nodes."),
                       is_down ? _ ("Network “%s” is down") : _ ("Network “%s” is partitioned"), problem->name);
}

static void
check_alert (CsProblemSet *set, CsAlert *alert)
{
  CsTree *tree = cs_model_get_tree (set->engine->model);
  CsProblem *problem;

  if (!g_str_equal (cs_alert_get_state (alert, tree), "failed"))
    return;
  problem = cs_problem_set_add (set, CS_PROBLEM_ALERT_FAILED, alert->path, cs_alert_get_name (alert), NULL);
  cs_problem_describe (problem, get_message (cs_alert_get_last_delivery (alert, tree)),
                       _ ("Alert “%s” could not be delivered"), problem->name);
  cs_problem_offer (problem, CS_REMEDY_TEST_ALERT);
}

static void
check_type (CsProblemSet *set, CsResourceType *type)
{
  if (type->problem != NULL && type->resources->len > 0)
    cs_problem_describe (cs_problem_set_add (set, CS_PROBLEM_TYPE_UNUSABLE, type->path, type->name, NULL),
                         type->problem, _ ("Resource type “%s” cannot be used"), type->name);
}

void
cs_find_device_problems (CsProblemSet *set)
{
  g_autoptr (GPtrArray) networks = cs_model_list (set->engine->model, CS_OBJECT_NETWORK);
  g_autoptr (GPtrArray) alerts = cs_model_list (set->engine->model, CS_OBJECT_ALERT);
  g_autoptr (GPtrArray) types = cs_model_list (set->engine->model, CS_OBJECT_RESOURCE_TYPE);

  check_fencing (set);
  cs_find_controller_problems (set);
  for (guint i = 0; i < networks->len; i++)
    check_network (set, networks->pdata[i]);
  for (guint i = 0; i < alerts->len; i++)
    check_alert (set, alerts->pdata[i]);
  for (guint i = 0; i < types->len; i++)
    check_type (set, types->pdata[i]);
}

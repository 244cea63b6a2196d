/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-doubt.h"
#include "cs-engine-state.h"
#include "cs-fencing-decide.h"
#include "cs-find.h"
#include "cs-level.h"
#include "cs-listening.h"
#include "cs-maintenance.h"
#include "cs-pair.h"
#include "cs-phrase.h"
#include "cs-presence.h"
#include "cs-quorum.h"
#include "cs-runtime.h"
#include "cs-sequence.h"

/* Problems with quorum and nodes. */

/* With a slower detection, a lost node costs the others their quorum for long enough to be seen. */
#define SLOW_DETECTION_MS 30000

static gboolean
witness_votes (CsEngine *engine)
{
  const CsMembership *membership = engine->presence->membership;

  return cs_membership_get_votes (membership, CS_MEMBERSHIP_WITNESS) > 0;
}

static char *
describe_no_quorum (CsEngine *engine)
{
  CsQuorumCount count;

  if (cs_pair_get_lost (engine) != NULL)
    return cs_why_free_to_text (cs_pair_why (engine));
  cs_quorum_judge (engine, NULL, &count);
  if (count.left + 1 == count.needed && witness_votes (engine) && !engine->presence->membership->has_witness)
    return g_strdup (
      _ ("Start another node, or repair the witness. Enrolling again needs quorum. If neither is possible, "
         "power off the unreachable nodes and name all others in: cluster quorum force NODE…"));
  if (count.left < count.needed)
    return g_strdup (
      _ ("It refuses changes and takes over only addresses. Nodes that it cannot reach may still be running. "
         "Start them or check the network. If they are permanently lost, see Troubleshooting in the "
         "manual."));
  if (engine->presence->membership->detection_ms > SLOW_DETECTION_MS)
    return g_strdup_printf (
      _ ("No coordinator answers. A node may be paused or lost, and is shown as up until that is detected, which takes "
         "%s. If this lasts longer, look for a full disk or a lost cluster database on each node."),
      CS_DURATION (engine->presence->membership->detection_ms));
  return g_strdup (_ ("Enough nodes are reachable, but they have not elected a coordinator. If this lasts, look for a "
                      "full disk or a lost cluster database on each node. If too many databases are lost, power off "
                      "the unreachable nodes and name all others in: cluster quorum force NODE…"));
}

static void
add_no_quorum (CsProblemSet *set, const char *reason)
{
  CsProblem *problem = cs_problem_set_add_for_cluster (set, CS_PROBLEM_NO_QUORUM);
  g_autofree char *details = reason != NULL ? g_strdup (reason) : describe_no_quorum (set->engine);
  CsNode *lost = cs_pair_get_lost (set->engine);

  problem->cause = cs_problem_set_find (set, CS_PROBLEM_COROSYNC_FAILED, NULL, NULL);
  cs_problem_describe (problem, problem->cause == NULL ? details : NULL, _ ("This node has no quorum"));
  if (lost != NULL && cs_pair_is_synced (set->engine))
    cs_problem_offer_for (problem, CS_REMEDY_CONFIRM_DOWN, lost->path, cs_node_get_name (lost));
  cs_problem_offer (problem, CS_REMEDY_QUORUM);
}

/* Each history may have a majority of its own voters, but neither acts on it. */
static void
add_rival (CsProblemSet *set)
{
  CsModel *model = set->engine->model;
  g_autoptr (GPtrArray) nodes = cs_model_list (model, CS_OBJECT_NODE);
  g_autoptr (GString) command = g_string_new ("cluster quorum force");
  g_autofree char *rival = cs_listening_dup_rival_name (set->engine), *details = NULL;

  for (guint i = 0; i < nodes->len; i++)
    if (((CsNode *) nodes->pdata[i])->is_up)
      g_string_append_printf (command, " %s", CS_WORD (cs_node_get_name (nodes->pdata[i])));
  details = g_strdup_printf (
    _ ("This happens when machines are restored from backups. No group starts or fails over until one "
       "history is chosen. Start all nodes, and compare “cluster config log” on them. Then run on the node "
       "whose history you want to keep: %s --confirm=%s"),
    command->str, CS_WORD (cs_model_get_name (model, CS_OBJECT_CLUSTER, "")));
  cs_problem_describe (cs_problem_set_add_for_cluster (set, CS_PROBLEM_NO_QUORUM), details,
                       _ ("The cluster databases on this node and on “%s” have different histories"), rival);
}

static CsProblem *
add_unclean (CsProblemSet *set, CsNode *node)
{
  CsProblem *problem = cs_problem_set_add_for_node (set, CS_PROBLEM_NODE_UNCLEAN, node);
  g_autofree char *fencing = cs_fencing_describe (set->engine, node);

  cs_problem_describe (problem, fencing, _ ("Node “%s” is unclean"), problem->name);
  cs_problem_offer (problem, CS_REMEDY_CONFIRM_DOWN);
  return problem;
}

/* A node that was lost, and that no device has fenced, may be running a copy of any new resource. */
static char *
advise_on_down (CsEngine *engine, CsNode *node)
{
  if (cs_properties_get_uint64 (&node->properties, CS_NODE_LOST_AT) == 0 || cs_doubt_is_node_off (engine, node)
      || cs_membership_has_machine (engine->presence->membership, node->id)
      || !cs_properties_get_boolean (&node->properties, CS_NODE_CAN_HOST))
    return g_strdup (
      _ ("Power on the node. If it is running, check the cluster service on it: systemctl status clusterd"));
  return g_strdup_printf (
    _ ("The node may still be running, so new resources that need fencing cannot start. Power it on, or check the "
       "cluster service on it: systemctl status clusterd. If it stays powered off, run: cluster node confirm-down %s"),
    CS_WORD (cs_node_get_name (node)));
}

static gboolean
is_being_updated (CsEngine *engine, CsNode *node)
{
  g_autoptr (CsSequence) active = NULL;

  if (g_str_equal (cs_properties_get_string (&node->properties, CS_NODE_PAUSE_REASON), CS_PAUSED_BY_UPDATE))
    active = cs_sequence_read_active (cs_model_get_tree (engine->model));
  return active != NULL && active->kind == CS_SEQUENCE_UPDATE;
}

/* A clean shutdown is only a warning, so that a reboot pages nobody. */
static CsProblem *
add_down (CsProblemSet *set, CsNode *node)
{
  CsProblem *problem = cs_problem_set_add_for_node (set, CS_PROBLEM_NODE_DOWN, node);
  const char *membership = cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP);
  g_autofree char *advice = advise_on_down (set->engine, node);
  gboolean is_rebooting;

  if (!g_str_equal (membership, CS_MEMBERSHIP_UP)
      && (g_str_equal (membership, CS_MEMBERSHIP_FENCED)
          || cs_properties_get_uint64 (&node->properties, CS_NODE_LOST_AT) != 0))
    problem->rank = CS_RANK_ERROR;
  is_rebooting = problem->rank == CS_RANK_WARNING && is_being_updated (set->engine, node);
  if (cs_node_is_unreachable (node))
    cs_problem_describe (problem, NULL, _ ("Node “%s” is unreachable"), problem->name);
  else
    cs_problem_describe (problem, is_rebooting ? _ ("The update waits for it to return.") : advice,
                         _ ("Node “%s” is down"), problem->name);
  cs_problem_offer (problem, is_rebooting ? CS_REMEDY_SHOW_UPDATE : CS_REMEDY_EXPLAIN_NODE);
  return problem;
}

static const char *
describe_drain (CsNode *node)
{
  const char *drain = cs_properties_get_string (&node->properties, CS_NODE_DRAIN);

  if (g_str_equal (drain, "draining"))
    return _ ("Its groups are moving to other nodes.");
  if (g_str_equal (drain, "failed"))
    return _ ("The drain could not move all of its groups.");
  return g_str_equal (drain, "drained") ? _ ("It has been drained and runs no groups.") : _ ("No groups start on it.");
}

/* A failed update is a problem for as long as it keeps a node paused. */
static CsProblem *
add_failed_update (CsProblemSet *set, CsNode *node)
{
  g_autoptr (CsSequence) update = NULL;
  CsProblem *problem;

  if (g_str_equal (cs_properties_get_string (&node->properties, CS_NODE_PAUSE_REASON), CS_PAUSED_BY_UPDATE))
    update = cs_sequence_read (cs_model_get_tree (set->engine->model), CS_SEQUENCE_UPDATE_KEY);
  if (update == NULL || update->finished_us == 0 || *update->failure == '\0')
    return NULL;
  problem = cs_problem_set_add_for_node (set, CS_PROBLEM_UPDATE_FAILED, node);
  cs_problem_describe (problem, update->failure, _ ("The update failed on node “%s”"), problem->name);
  cs_problem_offer (problem, CS_REMEDY_SHOW_UPDATE);
  cs_problem_offer (problem, CS_REMEDY_RESUME);
  return problem;
}

static void
add_idle (CsProblemSet *set, CsNode *node, gboolean is_paused)
{
  CsProblem *problem =
    cs_problem_set_add_for_node (set, is_paused ? CS_PROBLEM_NODE_PAUSED : CS_PROBLEM_NODE_STOPPED, node);

  problem->cause = is_paused ? add_failed_update (set, node) : NULL;
  cs_problem_describe (problem, describe_drain (node),
                       is_paused ? _ ("Node “%s” is paused") : _ ("Node “%s” is stopped"), problem->name);
  if (is_paused && is_being_updated (set->engine, node))
    cs_problem_offer (problem, CS_REMEDY_SHOW_UPDATE);
  else
    cs_problem_offer (problem, is_paused ? CS_REMEDY_RESUME : CS_REMEDY_START_NODE);
}

static void
check_missed_key (CsProblemSet *set, CsNode *node)
{
  g_autofree char *key = g_strconcat (CS_KEY_MISSED_FOLDER, node->id, NULL);

  if (cs_tree_lookup (cs_model_get_tree (set->engine->model), key, NULL) != NULL)
    cs_problem_describe (cs_problem_set_add_for_node (set, CS_PROBLEM_KEY_MISSED, node),
                         _ ("The key was changed while the node was down. Copy /etc/corosync/authkey to it from a "
                            "node that is up, and run there: systemctl restart corosync clusterd"),
                         _ ("Node “%s” has an old cluster key, and cannot rejoin"), cs_node_get_name (node));
}

static void
check_node (CsProblemSet *set, CsNode *node)
{
  const char *state = cs_node_get_state (node);
  CsProblem *problem = NULL;

  if (!node->is_up)
    problem = g_str_equal (state, "unclean") ? add_unclean (set, node) : add_down (set, node);
  else if (g_str_equal (state, "joining"))
    {
      g_autofree char *why = node->is_local ? cs_listening_describe (set->engine) : NULL;

      problem = cs_problem_set_add_for_node (set, CS_PROBLEM_NODE_JOINING, node);
      cs_problem_describe (problem, why, _ ("Node “%s” is waiting to join"), problem->name);
      cs_problem_offer (problem, CS_REMEDY_EXPLAIN_NODE);
    }
  if (problem != NULL)
    problem->cause = cs_problem_set_find (set, CS_PROBLEM_NO_QUORUM, NULL, NULL);
  if (!node->is_up)
    check_missed_key (set, node);
  if (cs_properties_get_boolean (&node->properties, CS_NODE_PAUSED))
    add_idle (set, node, TRUE);
  if (cs_properties_get_boolean (&node->properties, CS_NODE_STOPPED))
    add_idle (set, node, FALSE);
}

static void
check_member (CsProblemSet *set, const CsMember *member)
{
  CsNode *node = cs_model_get_node (set->engine->model, member->node);

  if (node == NULL)
    return;
  if (member->is_full || member->is_nearly_full)
    cs_problem_describe (cs_problem_set_add_for_node (set, CS_PROBLEM_DISK_FULL, node),
                         _ ("Free some space on that disk."),
                         member->is_full ? _ ("The disk that holds the cluster database is full on node “%s”")
                                         : _ ("The disk that holds the cluster database is nearly full on node “%s”"),
                         cs_node_get_name (node));
  if (member->lacks_witness && set->engine->presence->membership->has_witness && !node->is_local)
    cs_problem_describe (cs_problem_set_add_for_node (set, CS_PROBLEM_WITNESS_FAILED, node),
                         _ ("For the cause, run on that node: cluster quorum show"),
                         _ ("Node “%s” cannot use the witness"), cs_node_get_name (node));
  else if (cs_quorum_has_device (set->engine) && !member->has_device_vote)
    {
      const char *advice = _ ("Set up corosync-qdevice on that node as on the other nodes.");

      if (member->has_device)
        advice = _ ("Check that corosync-qdevice is running and can reach its server. On that node, run: "
                    "corosync-qdevice-tool -s");
      cs_problem_describe (cs_problem_set_add_for_node (set, CS_PROBLEM_WITNESS_FAILED, node), advice,
                           _ ("The quorum device does not vote for node “%s”"), cs_node_get_name (node));
    }
}

static gboolean
append_holder_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  GString *names = user_data;

  if (g_variant_is_of_type (value, G_VARIANT_TYPE_STRING))
    g_string_append_printf (names, "%s%s", names->len > 0 ? ", " : "", g_variant_get_string (value, NULL));
  return TRUE;
}

static void
check_key (CsProblemSet *set)
{
  g_autoptr (GString) names = g_string_new (NULL);

  cs_tree_visit (cs_model_get_tree (set->engine->model), CS_KEY_HOLDERS_FOLDER, append_holder_cb, names);
  if (names->len == 0)
    return;
  cs_problem_describe (cs_problem_set_add_for_cluster (set, CS_PROBLEM_KEY_EXPOSED),
                       cs_level_is_reached (set->engine->model, CS_LEVEL_7)
                         ? _ ("The change of the key waits for nodes that are not up. Start or evict them. If the "
                              "problem remains, run: cluster cluster rotate-key")
                         : _ ("When all nodes are up, run: cluster cluster rotate-key"),
                       _ ("The former machine of %s still has the cluster key"), names->str);
}

/* The errors are nullable. */
void
cs_find_cluster_problems (CsProblemSet *set,
                          const char *corosync_error,
                          const char *witness_error,
                          const char *quorum_error)
{
  const CsMembership *membership = set->engine->presence->membership;
  g_autoptr (GPtrArray) nodes = cs_model_list (set->engine->model, CS_OBJECT_NODE);
  CsProblem *problem;

  if (corosync_error != NULL)
    cs_problem_describe (cs_problem_set_add_for_cluster (set, CS_PROBLEM_COROSYNC_FAILED), corosync_error,
                         _ ("Corosync does not work on this node"));
  if (set->engine->listening->rival != 0)
    add_rival (set);
  else if (!membership->has_quorum)
    add_no_quorum (set, quorum_error);
  if (witness_error != NULL)
    {
      problem = cs_problem_set_add_for_cluster (set, CS_PROBLEM_WITNESS_FAILED);
      cs_problem_describe (problem, witness_error, _ ("The witness is unavailable"));
      cs_problem_offer (problem, CS_REMEDY_QUORUM);
    }
  else if (witness_votes (set->engine) && cs_quorum_has_device (set->engine))
    cs_problem_describe (cs_problem_set_add_for_cluster (set, CS_PROBLEM_WITNESS_FAILED),
                         _ ("Remove the quorum device. See Quorum in the manual."),
                         _ ("The witness and the quorum device can vote for different nodes"));
  if (cs_cluster_is_maintained (cs_model_get_cluster (set->engine->model)))
    {
      problem = cs_problem_set_add_for_cluster (set, CS_PROBLEM_MAINTENANCE);
      cs_problem_describe (problem, _ ("No resource is started, stopped or failed over."),
                           _ ("The cluster is in maintenance mode"));
      cs_problem_offer (problem, CS_REMEDY_END_CLUSTER_MAINTENANCE);
    }
  check_key (set);
  for (guint i = 0; i < nodes->len; i++)
    check_node (set, nodes->pdata[i]);
  for (guint i = 0; i < membership->members->len; i++)
    check_member (set, membership->members->pdata[i]);
}

/* Whether the cluster has two nodes and no witness. */
gboolean
cs_find_needs_witness (CsProblemSet *set)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (set->engine->model, CS_OBJECT_NODE);

  return nodes->len == 2 && cs_tree_lookup (cs_model_get_tree (set->engine->model), "/witness/Id", NULL) == NULL;
}

void
cs_find_quorum_risk (CsProblemSet *set)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (set->engine->model, CS_OBJECT_NODE);
  const char *advice = _ ("Start the nodes that are down, or add a voting-only node.");
  g_autofree char *gateway = NULL;
  CsProblem *problem;

  if (nodes->len < 2 || cs_quorum_survives_next (set->engine)
      || cs_problem_set_find (set, CS_PROBLEM_NO_QUORUM, NULL, NULL) != NULL)
    return;
  problem = cs_problem_set_add_for_cluster (set, CS_PROBLEM_QUORUM_AT_RISK);
  for (guint i = 0; i < set->problems->len && problem->cause == NULL; i++)
    {
      CsProblemKind kind = ((CsProblem *) set->problems->pdata[i])->kind;

      if (kind == CS_PROBLEM_NODE_DOWN || kind == CS_PROBLEM_NODE_UNCLEAN || kind == CS_PROBLEM_DISK_FULL
          || kind == CS_PROBLEM_WITNESS_FAILED || (kind == CS_PROBLEM_NO_FENCING && nodes->len == 2))
        problem->cause = set->problems->pdata[i];
    }
  if (nodes->len == 2)
    advice = _ ("Add fence devices (cluster-fence(8)), a witness (“cluster quorum witness”) or a third node, which can "
                "be a voting-only node.");
  if (problem->cause != NULL)
    advice = NULL;
  gateway = cs_find_missing_gateway (set, nodes);
  cs_problem_describe (problem, gateway != NULL ? gateway : advice,
                       _ ("The next node failure can cause loss of quorum"));
  if (cs_find_needs_witness (set))
    cs_problem_offer (problem, CS_REMEDY_ADD_WITNESS);
  cs_problem_offer (problem, CS_REMEDY_QUORUM);
}

/* Returns the problem of a node that could otherwise run @group, or NULL. */
CsProblem *
cs_find_absent_host (CsProblemSet *set, CsGroup *group)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (set->engine->model, CS_OBJECT_NODE);
  CsProblem *found = NULL;

  for (guint i = 0; i < nodes->len && found == NULL; i++)
    {
      CsNode *node = nodes->pdata[i];

      if (cs_properties_get_boolean (&node->properties, CS_NODE_CAN_HOST) && cs_group_allows_owner (group, node->id)
          && !g_str_equal (node->id, cs_group_get_owner (group)))
        found = cs_problem_set_find_absence (set, node);
    }
  return found;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-action-state.h"
#include "admin-action.h"

#define CLUSTER ADMIN_SCOPE_CLUSTER
#define NODE ADMIN_SCOPE_NODE
#define GROUP ADMIN_SCOPE_GROUP
#define RESOURCE ADMIN_SCOPE_RESOURCE
#define FENCE_DEVICE ADMIN_SCOPE_FENCE_DEVICE
#define RESOURCE_TYPE ADMIN_SCOPE_RESOURCE_TYPE
#define NETWORK ADMIN_SCOPE_NETWORK
#define INTERFACE ADMIN_SCOPE_INTERFACE
#define ALERT ADMIN_SCOPE_ALERT
#define BELOW ADMIN_SCOPE_BELOW

/* The one table of what can be done: menus, keys, the shortcuts window, plans, the command to copy and Undo come from it.
 * It continues in admin-actions-cluster.c. */
static const AdminAction actions[] = {
  {
    .begins = TRUE, .name = "bring-online", .label = N_("Bring _Online"), .verb = N_("Bring Online"),
    .description = N_("Start the group or resource and its dependencies."),
    .done = N_("Bringing %s online"),
    .icon = "media-playback-start-symbolic", .accelerator = "<Control>b",
    .scope = GROUP | RESOURCE, .is_possible = admin_action_can_online,
    .method = "Online", .job = "online",
    .command = "%k online %o", .fuss = ADMIN_FUSS_QUIET, .inverse = "take-offline",
  },
  {
    .name = "take-offline", .label = N_("_Take Offline…"), .verb = N_("Take Offline"),
    .description = N_("Stop the group or resource and its dependents. They stay offline until brought online."),
    .done = N_("Taking %s offline"),
    .icon = "media-playback-stop-symbolic", .accelerator = "<Control>t",
    .scope = GROUP | RESOURCE, .is_possible = admin_action_can_offline,
    .method = "Offline", .job = "offline",
    .command = "%k offline %o", .fuss = ADMIN_FUSS_ASK, .inverse = "bring-online",
  },
  {
    .name = "restart", .label = N_("_Restart…"), .verb = N_("Restart"),
    .description = N_("Restart the resource and its dependents."),
    .done = N_("Restarting %s"),
    .scope = RESOURCE, .is_possible = admin_action_can_fail,
    .method = "Restart", .job = "restart",
    .command = "%k restart %o", .fuss = ADMIN_FUSS_ASK,
  },
  {
    .begins = TRUE, .name = "move", .label = N_("_Move…"), .verb = N_("Move"),
    .description = N_("Move the group to another node. For a clone, this moves its primary or its addresses."),
    .done = N_("Moving %s"),
    .icon = "go-next-symbolic", .accelerator = "<Control>m",
    .scope = GROUP, .is_possible = admin_action_can_move,
    .method = "Move", .argument = ADMIN_ARGUMENT_NODE, .job = "move",
    .command = "%k move %o %n", .fuss = ADMIN_FUSS_ASK, .inverse = "move",
  },
  {
    .name = "promote", .label = N_("_Promote…"), .verb = N_("Promote"),
    .description = N_("Switch over: demote the primary of the clone, and promote the replica on another node."),
    .done = N_("Switching over %s"),
    .scope = GROUP, .is_possible = admin_action_can_promote,
    .method = "Promote", .argument = ADMIN_ARGUMENT_NODE,
    .command = "%k promote %o %n", .fuss = ADMIN_FUSS_ASK, .inverse = "promote",
  },
  {
    .name = "move-best", .label = N_("Move to _Best Node…"), .verb = N_("Move"),
    .description = N_("Move the group to the node that the cluster selects."),
    .done = N_("Moving %s"),
    .accelerator = "<Control><Shift>m",
    .menu = ADMIN_MENU_MORE, .scope = GROUP, .is_possible = admin_action_can_move,
    .method = "Move", .argument = ADMIN_ARGUMENT_BEST,
    .command = "%k move %o", .fuss = ADMIN_FUSS_ASK, .inverse = "move",
  },
  {
    .name = "hold", .label = N_("_Hold (No Failover)"), .verb = N_("Hold"),
    .description = N_("Suspend automatic restarts and moves of the group."),
    .done = N_("Put %s on hold"),
    .scope = GROUP, .is_possible = admin_action_can_hold,
    .method = "Hold",
    .command = "%k hold %o", .fuss = ADMIN_FUSS_QUIET, .inverse = "release",
  },
  {
    .name = "release", .label = N_("_Release Hold"), .verb = N_("Release Hold"),
    .description = N_("Allow automatic restarts and moves of the group again."),
    .done = N_("Released the hold on %s"),
    .scope = GROUP, .is_possible = admin_action_can_release, .is_needed = admin_action_can_release,
    .method = "Release",
    .command = "%k release %o", .fuss = ADMIN_FUSS_QUIET, .inverse = "hold",
  },
  {
    .begins = TRUE, .name = "maintenance", .label = N_("Start _Maintenance (Ignore Failures)…"), .verb = N_("Start Maintenance"),
    .description = N_("During maintenance, the cluster records failures of the resource but does not act on them."),
    .done = N_("Started maintenance of %s"),
    .scope = RESOURCE, .is_possible = admin_action_can_maintain,
    .method = "SetMaintenance", .argument = ADMIN_ARGUMENT_ON,
    .command = "%k maintenance %o on", .fuss = ADMIN_FUSS_ASK, .inverse = "end-maintenance",
  },
  {
    .name = "end-maintenance", .label = N_("End _Maintenance"), .verb = N_("End Maintenance"),
    .description = N_("Resume automatic recovery of the resource."),
    .done = N_("Ended maintenance of %s"),
    .scope = RESOURCE, .is_possible = admin_action_can_end_maintenance, .is_needed = admin_action_can_end_maintenance,
    .method = "SetMaintenance", .argument = ADMIN_ARGUMENT_OFF,
    .command = "%k maintenance %o off", .fuss = ADMIN_FUSS_QUIET, .inverse = "maintenance",
  },
  {
    .name = "reload", .label = N_("Rel_oad…"), .verb = N_("Reload"),
    .description = N_("Reload the service on every node where it runs."),
    .done = N_("Reloaded %s"),
    .menu = ADMIN_MENU_MORE, .scope = RESOURCE, .is_possible = admin_action_can_reload,
    .method = "Reload",
    .command = "%k reload %o", .fuss = ADMIN_FUSS_ASK,
  },
  {
    .name = "reset-failures", .label = N_("Reset _Failures"), .verb = N_("Reset Failures"),
    .description = N_("Reset the failure count, and retry the resource if it has failed."),
    .done = N_("Reset the failures of %s"),
    .menu = ADMIN_MENU_MORE, .scope = RESOURCE, .is_possible = admin_action_can_forget,
    .method = "ResetFailures",
    .command = "%k reset %o", .fuss = ADMIN_FUSS_QUIET,
  },
  {
    .name = "probe", .label = N_("Pro_be"), .verb = N_("Probe"),
    .description = N_("Find and stop stray copies of the resource that the cluster did not start."),
    .done = N_("Probing %s"),
    .menu = ADMIN_MENU_MORE, .scope = RESOURCE,
    .method = "Probe", .job = "probe",
    .command = "%k probe %o", .fuss = ADMIN_FUSS_QUIET,
  },
  {
    .name = "confirm-offline", .label = N_("Confirm Resource I_s Offline…"), .verb = N_("Confirm Resource Is Offline"),
    .description = N_("The resource failed to stop. Confirming that it is offline unblocks its group. Only continue if "
                      "it has stopped completely. If it is still running, its data will be corrupted."),
    .done = N_("%s confirmed offline"),
    .menu = ADMIN_MENU_MORE, .scope = RESOURCE, .is_possible = admin_action_can_confirm_offline, .is_needed = admin_action_can_confirm_offline,
    .method = "ConfirmOffline",
    .command = "%k confirm-offline %o --node=%n", .fuss = ADMIN_FUSS_GUARD,
  },
  {
    .name = "test-failure", .label = N_("Test Fai_lure…"), .verb = N_("Test Failure"),
    .description = N_("Simulate a failure of the resource to test its recovery. This counts as a real failure."),
    .done = N_("Simulated a failure of %s"),
    .accelerator = "<Control><Alt>f",
    .menu = ADMIN_MENU_MORE, .scope = RESOURCE, .is_possible = admin_action_can_fail,
    .method = "Fail",
    .command = "%k fail %o", .fuss = ADMIN_FUSS_ASK,
  },
  {
    .name = "test-failover", .label = N_("Test _Failover…"), .verb = N_("Test Failover"),
    .description = N_("Simulate a failure of the owner node to test that another node takes over the group."),
    .done = N_("Failing over %s"),
    .menu = ADMIN_MENU_MORE, .scope = GROUP, .is_possible = admin_action_can_move,
    .method = "TestFailover", .argument = ADMIN_ARGUMENT_NODE,
    .command = "%k test %o %n", .fuss = ADMIN_FUSS_ASK, .inverse = "move",
  },
  {
    .name = "drill", .label = N_("_Drill…"), .verb = N_("Start Drill"),
    .description = N_("Move the group, or its primary, to every node that could take it, check it there, and bring it back. "
                      "Each move interrupts clients, unless it is a live migration. "
                      "Only the configured health checks run."),
    .done = N_("Started a drill of %s"),
    .menu = ADMIN_MENU_MORE, .scope = GROUP, .is_possible = admin_action_can_drill,
    .method = "Cluster.Drill", .argument = ADMIN_ARGUMENT_TARGETS, .shows = "sequences",
    .command = "drill %m", .fuss = ADMIN_FUSS_ASK,
  },

  {
    .name = "depend", .label = N_("Depend on a _Group…"), .verb = N_("Add Dependency"),
    .description = N_("Start the group after another group, and stop it first. Choose an existing dependency to change its kind."),
    .done = N_("Added a dependency to %s"),
    .menu = ADMIN_MENU_MORE, .scope = GROUP, .is_possible = admin_action_can_change_group,
    .method = "AddDependency", .argument = ADMIN_ARGUMENT_NEW_PROVIDER,
    .command = "%k depend %o %n", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .name = "undepend", .label = N_("_Remove Group Dependency…"), .verb = N_("Remove Dependency"),
    .description = N_("Let the group start, stop and move independently of another group."),
    .done = N_("Removed a dependency from %s"),
    .menu = ADMIN_MENU_MORE, .scope = GROUP, .is_possible = admin_action_has_providers,
    .method = "RemoveDependency", .argument = ADMIN_ARGUMENT_PROVIDER,
    .command = "%k undepend %o %n", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .name = "maintenance-mode", .label = N_("Start _Maintenance Mode (Unmanage)…"), .verb = N_("Start Maintenance Mode"),
    .description = N_("The cluster leaves the resources as they are. It does not start, stop, move or recover them until the mode ends."),
    .done = N_("%s is in maintenance mode"),
    .menu = ADMIN_MENU_MORE, .scope = CLUSTER | GROUP, .is_possible = admin_action_can_maintain,
    .method = "SetMaintenance", .argument = ADMIN_ARGUMENT_ON,
    .command = "maintenance on %o", .fuss = ADMIN_FUSS_ASK, .inverse = "end-maintenance-mode",
  },
  {
    .name = "end-maintenance-mode", .label = N_("End _Maintenance Mode…"), .verb = N_("End Maintenance Mode"),
    .description = N_("The cluster probes the resources, then starts or stops them to match their desired state."),
    .done = N_("Ended maintenance mode of %s"),
    .menu = ADMIN_MENU_MORE, .scope = CLUSTER | GROUP, .is_possible = admin_action_can_end_maintenance, .is_needed = admin_action_can_end_maintenance,
    .method = "SetMaintenance", .argument = ADMIN_ARGUMENT_OFF,
    .command = "maintenance off %o", .fuss = ADMIN_FUSS_ASK, .inverse = "maintenance-mode",
  },
  {
    .begins = TRUE, .name = "pause", .label = N_("_Pause (Keep Groups)…"), .verb = N_("Pause"),
    .description = N_("Prevent groups from moving to the node. Groups that are running there stay."),
    .done = N_("Paused %s"),
    .icon = "media-playback-pause-symbolic", .accelerator = "<Control><Shift>p",
    .scope = NODE, .is_possible = admin_action_can_pause,
    .method = "Pause",
    .command = "%k pause %o", .fuss = ADMIN_FUSS_ASK, .inverse = "resume",
  },
  {
    .name = "drain", .label = N_("_Drain (Move Groups)…"), .verb = N_("Drain"),
    .description = N_("Pause the node and move its groups to other nodes."),
    .done = N_("Draining %s"),
    .icon = "go-next-symbolic",
    .scope = NODE, .is_possible = admin_action_can_drain,
    .method = "Pause", .option = "drain", .job = "drain",
    .command = "%k drain %o", .fuss = ADMIN_FUSS_ASK, .inverse = "resume",
  },
  {
    .name = "resume", .label = N_("_Resume…"), .verb = N_("Resume"),
    .description = N_("Allow groups to move to the node again."),
    .done = N_("%s accepts groups again"),
    .icon = "media-playback-start-symbolic",
    .scope = NODE, .is_possible = admin_action_can_resume,
    .method = "Resume",
    .command = "%k resume %o", .fuss = ADMIN_FUSS_ASK, .inverse = "pause",
  },
  {
    .name = "stop-hosting", .label = N_("Stop _Hosting (Vote Only)…"), .verb = N_("Stop Hosting"),
    .description = N_("Move all groups off the node and stop it from running any. The node keeps its vote."),
    .done = N_("Stopping hosting on %s"),
    .menu = ADMIN_MENU_MORE, .scope = NODE, .is_possible = admin_action_can_stop,
    .method = "Stop", .job = "stop",
    .command = "%k stop %o", .fuss = ADMIN_FUSS_ASK, .inverse = "start-hosting",
  },
  {
    .name = "start-hosting", .label = N_("Start _Hosting"), .verb = N_("Start Hosting"),
    .description = N_("Allow the node to run groups again."),
    .done = N_("%s accepts groups again"),
    .menu = ADMIN_MENU_MORE, .scope = NODE, .is_possible = admin_action_can_start, .is_needed = admin_action_can_start,
    .method = "Start", .job = "start",
    .command = "%k start %o", .fuss = ADMIN_FUSS_QUIET, .inverse = "stop-hosting",
  },
  {
    .name = "fence-drill", .label = N_("Fence _Drill…"), .verb = N_("Start Fence Drill"),
    .description = N_("Drain the node, really fence it, and verify that this machine and no other went down. "
                      "A device that is wired to the wrong machine powers off that machine."),
    .done = N_("Started a fence drill of %s"),
    .menu = ADMIN_MENU_MORE, .scope = NODE, .is_possible = admin_action_can_drill_fence,
    .method = "DrillFence", .shows = "sequences",
    .command = "drill --fence %o", .fuss = ADMIN_FUSS_GUARD,
  },
  {
    .begins = TRUE, .name = "fence", .label = N_("_Fence…"), .verb = N_("Fence"),
    .description = N_("Power off the node with its fence devices. Everything on the node stops without a clean shutdown."),
    .done = N_("Fencing %s"),
    .scope = NODE, .is_possible = admin_action_can_fence, .is_needed = admin_action_can_confirm_down,
    .method = "Fence", .job = "fence",
    .command = "%k fence %o", .fuss = ADMIN_FUSS_GUARD,
  },
  {
    .name = "confirm-down", .label = N_("Confir_m Node Is Down…"), .verb = N_("Confirm Node Is Down"),
    .description = N_("The node’s groups will start on other nodes. Only continue if the node is powered off. If it is still running, their data will be corrupted."),
    .done = N_("%s confirmed down"),
    .scope = NODE, .is_possible = admin_action_can_confirm_down, .is_needed = admin_action_can_confirm_down,
    .method = "ConfirmDown",
    .command = "%k confirm-down %o", .fuss = ADMIN_FUSS_GUARD,
  },
  {
    .name = "fence-levels", .label = N_("Fence _Levels…"), .verb = N_("Set Fence Levels"),
    .description = N_("Choose the devices that fence the node. All devices in a fence level must succeed. If one fails, the next level is tried."),
    .done = N_("Set the fence levels of %s"),
    .menu = ADMIN_MENU_MORE, .scope = NODE, .is_possible = admin_action_can_choose_fence,
    .method = "SetFenceLevels", .argument = ADMIN_ARGUMENT_FENCE_LEVELS,
    .command = "%k fence-levels %o %l", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .name = "test-fence-device", .label = N_("_Test…"), .verb = N_("Test"),
    .description = N_("Query the power status of a node from the fence device. No node is fenced."),
    .done = N_("%s is responding"),
    .icon = "media-playback-start-symbolic",
    .scope = FENCE_DEVICE,
    .method = "Test", .argument = ADMIN_ARGUMENT_ASKED_NODE,
    .command = "%k test %o %n", .fuss = ADMIN_FUSS_ASK,
  },
  {
    .name = "test-alert", .label = N_("_Test…"), .verb = N_("Send Test Event"),
    .description = N_("Deliver a test event from the connected node, regardless of the alert’s filters."),
    .done = N_("%s delivered the test event"),
    .icon = "media-playback-start-symbolic",
    .scope = ALERT,
    .method = "Test",
    .command = "%k test %o", .fuss = ADMIN_FUSS_ASK,
  },
  {
    .name = "give-vote", .label = N_("Add V_ote…"), .verb = N_("Add Vote"),
    .description = N_("Give the node a vote that counts toward quorum."),
    .done = N_("%s now has a vote"),
    .menu = ADMIN_MENU_MORE, .scope = NODE, .is_possible = admin_action_can_vote,
    .method = "Quorum.SetVotes", .argument = ADMIN_ARGUMENT_VOTE,
    .command = "quorum votes %o 1", .fuss = ADMIN_FUSS_ASK, .inverse = "take-vote",
  },
  {
    .name = "take-vote", .label = N_("Remove V_ote…"), .verb = N_("Remove Vote"),
    .description = N_("Stop counting the node toward quorum. It can still run groups."),
    .done = N_("%s no longer has a vote"),
    .menu = ADMIN_MENU_MORE, .scope = NODE, .is_possible = admin_action_can_lose_vote,
    .method = "Quorum.SetVotes", .argument = ADMIN_ARGUMENT_NO_VOTE,
    .command = "quorum votes %o 0", .fuss = ADMIN_FUSS_ASK, .inverse = "give-vote",
  },
  {
    .name = "set-votes", .label = N_("_Set Votes…"), .verb = N_("Set Votes"),
    .description = N_("Set the number of quorum votes of the node, from 0 to 9."),
    .done = N_("Set the votes of %s"),
    .menu = ADMIN_MENU_MORE, .scope = NODE, .is_possible = admin_action_can_have_weight,
    .method = "Quorum.SetVotes", .argument = ADMIN_ARGUMENT_VOTES,
    .command = "quorum votes %o %t", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .name = "evict", .label = N_("Evic_t…"), .verb = N_("Evict"),
    .description = N_("Remove the node from the cluster permanently. This cannot be undone."),
    .done = N_("Evicted %s"),
    .menu = ADMIN_MENU_MORE, .scope = NODE, .is_possible = admin_action_can_evict,
    .method = "Evict",
    .command = "%k evict %o", .fuss = ADMIN_FUSS_GUARD,
  },

  {
    .name = "new-group", .label = N_("New _Group…"), .verb = N_("Create Group"),
    .description = N_("Create an empty group. The resources of a group fail over together."),
    .done = N_("Created group %s"),
    .accelerator = "<Control><Shift>g",
    .menu = ADMIN_MENU_CLUSTER, .scope = CLUSTER | BELOW,
    .method = "CreateGroup", .argument = ADMIN_ARGUMENT_GROUP,
    .command = "group create %t", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .begins = TRUE, .name = "new-resource", .label = N_("Ne_w Resource…"), .verb = N_("Create Resource"),
    .description = N_("Create a resource in the group."),
    .done = N_("Created resource %s"),
    .icon = "list-add-symbolic", .accelerator = "<Control><Shift>r",
    .scope = GROUP | BELOW,
    .method = "CreateResource", .argument = ADMIN_ARGUMENT_RESOURCE,
    .command = "resource create %t --group=%o --type=%y", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .name = "rename", .label = N_("Re_name…"), .verb = N_("Rename"),
    .description = N_("Change the name of the selected item."),
    .done = N_("Renamed %s"),
    .accelerator = "F2",
    .scope = CLUSTER | NODE | GROUP | RESOURCE | FENCE_DEVICE | NETWORK | INTERFACE | ALERT,
    .method = "Rename", .argument = ADMIN_ARGUMENT_NEW_NAME,
    .command = "%k rename %o %t", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .name = "remove-network", .label = N_("Remove Net_work…"), .verb = N_("Remove Network"),
    .description = N_("Remove a network between the nodes, except the first. Groups keep running."),
    .done = N_("Removed the network %s"),
    .menu = ADMIN_MENU_MORE, .scope = NETWORK,
    .method = "Remove",
    .command = "%k remove %o", .fuss = ADMIN_FUSS_ASK,
  },
  {
    .name = "change-group", .label = N_("Change Grou_p…"), .verb = N_("Change Group"),
    .description = N_("Move the resource to another group on the same node, with all resources linked to it by dependencies."),
    .done = N_("Changed the group of %s"),
    .menu = ADMIN_MENU_MORE, .scope = RESOURCE, .is_possible = admin_action_can_change_group,
    .method = "MoveToGroup", .argument = ADMIN_ARGUMENT_OTHER_GROUP,
    .command = "%k move %o %n", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .name = "add-checkpoint", .label = N_("Add Chec_kpoint…"), .verb = N_("Add Checkpoint"),
    .description = N_("Keep a file or folder identical on all possible owners of the resource."),
    .done = N_("Added checkpoint %s"),
    .menu = ADMIN_MENU_MORE, .scope = RESOURCE,
    .method = "AddCheckpoint", .argument = ADMIN_ARGUMENT_FILE,
    .command = "%k add-checkpoint %o %t", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .name = "remove-checkpoint", .label = N_("Remove C_heckpoint…"), .verb = N_("Remove Checkpoint"),
    .description = N_("Stop replicating a file or folder with the resource. The file is not deleted."),
    .done = N_("Removed checkpoint %s"),
    .menu = ADMIN_MENU_MORE, .scope = RESOURCE, .is_possible = admin_action_has_checkpoints,
    .method = "RemoveCheckpoint", .argument = ADMIN_ARGUMENT_CHECKPOINT,
    .command = "%k remove-checkpoint %o %t", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .name = "delete", .label = N_("_Delete…"), .verb = N_("Delete"),
    .description = N_("Delete the selected item from the cluster configuration."),
    .done = N_("Deleted %s"),
    .accelerator = "Delete",
    .scope = GROUP | RESOURCE | FENCE_DEVICE | RESOURCE_TYPE | ALERT, .is_possible = admin_action_can_delete,
    .method = "Delete",
    .command = "%k delete %o", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .name = "destroy", .label = N_("De_lete with Resources…"), .verb = N_("Delete"),
    .description = N_("Take the group and all its resources offline, and delete them."),
    .done = N_("Deleting %s"),
    .accelerator = "<Shift>Delete",
    .scope = GROUP, .is_possible = admin_action_can_destroy,
    .method = "Delete", .option = "destroy",
    .command = "%k delete %o --destroy", .fuss = ADMIN_FUSS_ASK,
  },

};

const AdminAction *
admin_action_get_for_objects (guint *n_actions)
{
  *n_actions = G_N_ELEMENTS (actions);
  return actions;
}

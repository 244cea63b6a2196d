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
#define BELOW ADMIN_SCOPE_BELOW

/* The one table of what can be done: menus, keys, the shortcuts window, plans, the command to copy and Undo come from it. */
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
    .description = N_("Move the group to another node."),
    .done = N_("Moving %s"),
    .icon = "go-next-symbolic", .accelerator = "<Control>m",
    .scope = GROUP, .is_possible = admin_action_can_move,
    .method = "Move", .argument = ADMIN_ARGUMENT_NODE, .job = "move",
    .command = "%k move %o %n", .fuss = ADMIN_FUSS_ASK, .inverse = "move",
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
    .name = "hold", .label = N_("_Hold"), .verb = N_("Hold"),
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
    .begins = TRUE, .name = "maintenance", .label = N_("Start _Maintenance…"), .verb = N_("Start Maintenance"),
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
    .command = "%k confirm-offline %o", .fuss = ADMIN_FUSS_GUARD,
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
    .begins = TRUE, .name = "pause", .label = N_("_Pause…"), .verb = N_("Pause"),
    .description = N_("Prevent groups from moving to the node. Groups that are running there stay."),
    .done = N_("Paused %s"),
    .icon = "media-playback-pause-symbolic", .accelerator = "<Control><Shift>p",
    .scope = NODE, .is_possible = admin_action_can_pause,
    .method = "Pause",
    .command = "%k pause %o", .fuss = ADMIN_FUSS_ASK, .inverse = "resume",
  },
  {
    .name = "drain", .label = N_("_Drain…"), .verb = N_("Drain"),
    .description = N_("Pause the node and move its groups to other nodes."),
    .done = N_("Draining %s"),
    .icon = "go-next-symbolic",
    .scope = NODE, .is_possible = admin_action_can_drain,
    .method = "Pause", .option = "drain", .job = "drain",
    .command = "%k drain %o", .fuss = ADMIN_FUSS_ASK, .inverse = "resume",
  },
  {
    .name = "resume", .label = N_("_Resume"), .verb = N_("Resume"),
    .description = N_("Allow groups to move to the node again."),
    .done = N_("%s accepts groups again"),
    .icon = "media-playback-start-symbolic",
    .scope = NODE, .is_possible = admin_action_can_resume,
    .method = "Resume",
    .command = "%k resume %o", .fuss = ADMIN_FUSS_QUIET, .inverse = "pause",
  },
  {
    .name = "stop-hosting", .label = N_("Stop _Hosting…"), .verb = N_("Stop Hosting"),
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
    .scope = CLUSTER | NODE | GROUP | RESOURCE | FENCE_DEVICE | NETWORK | INTERFACE,
    .method = "Rename", .argument = ADMIN_ARGUMENT_NEW_NAME,
    .command = "%k rename %o %t", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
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
    .description = N_("Replicate a file or small folder with the resource. The cluster saves it when it changes and "
                      "restores it before the resource starts on another node."),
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
    .scope = GROUP | RESOURCE | FENCE_DEVICE | RESOURCE_TYPE, .is_possible = admin_action_can_delete,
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

  {
    .name = "undo", .label = N_("_Undo"), .verb = N_("Undo"),
    .description = N_("Undo your last configuration change."),
    .done = N_("Change undone"),
    .accelerator = "<Control>z",
    .menu = ADMIN_MENU_CLUSTER, .scope = CLUSTER | BELOW,
    .method = "Undo", .argument = ADMIN_ARGUMENT_REVISION,
    .command = "undo %t", .fuss = ADMIN_FUSS_QUIET, .inverse = "redo",
  },
  {
    .name = "redo", .label = N_("R_edo"), .verb = N_("Redo"),
    .description = N_("Redo the last change that you undid."),
    .done = N_("Change redone"),
    .accelerator = "<Control><Shift>z",
    .menu = ADMIN_MENU_CLUSTER, .scope = CLUSTER | BELOW,
    .method = "Undo", .argument = ADMIN_ARGUMENT_REVISION,
    .command = "undo %t", .fuss = ADMIN_FUSS_QUIET, .inverse = "undo",
  },
  {
    .name = "undo-change", .label = N_("Undo a _Change…"), .verb = N_("Undo"),
    .description = N_("Undo any configuration change that no later change depends on. The undo is recorded as a new change and can also be undone."),
    .done = N_("Undone: %s"),
    .menu = ADMIN_MENU_CONFIGURATION, .scope = CLUSTER | BELOW,
    .method = "Undo", .argument = ADMIN_ARGUMENT_CHANGE,
    .command = "undo %t", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .name = "backup", .label = N_("_Back Up…"), .verb = N_("Back Up"),
    .description = N_("Save a backup of the cluster database to a folder on the connected node."),
    .done = N_("Backed up %s"),
    .menu = ADMIN_MENU_CONFIGURATION, .scope = CLUSTER | BELOW,
    .method = "Backup", .argument = ADMIN_ARGUMENT_FOLDER,
    .command = "database backup %f", .fuss = ADMIN_FUSS_ASK,
  },
  {
    .name = "restore", .label = N_("_Restore a Backup…"), .verb = N_("Restore"),
    .description = N_("Restore the configuration of the whole cluster from a backup. Later changes are reverted. Groups stay on their current nodes."),
    .done = N_("Restored %s"),
    .menu = ADMIN_MENU_CONFIGURATION, .scope = CLUSTER | BELOW,
    .method = "Restore", .argument = ADMIN_ARGUMENT_BACKUP,
    .command = "database restore %t", .fuss = ADMIN_FUSS_GUARD, .inverse = "undo",
  },
  {
    .name = "import", .label = N_("_Import Configuration…"), .verb = N_("Import"),
    .description = N_("Apply the configuration in a file. If any change fails, none is applied."),
    .done = N_("Imported %s"),
    .menu = ADMIN_MENU_CONFIGURATION, .scope = CLUSTER | BELOW,
    .method = "Import", .argument = ADMIN_ARGUMENT_CONFIGURATION,
    .command = "config apply %t", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .name = "new-resource-type", .label = N_("New Resource _Type…"), .verb = N_("Create Resource Type"),
    .description = N_("Register a resource type before its module is installed on the nodes. Types of installed modules are detected automatically."),
    .done = N_("Created resource type %s"),
    .menu = ADMIN_MENU_ADVANCED, .scope = CLUSTER | BELOW,
    .method = "CreateResourceType", .argument = ADMIN_ARGUMENT_RESOURCE_TYPE,
    .command = "type create %t --module=%y", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .name = "rotate-key", .label = N_("Rotate Cluster _Key…"), .verb = N_("Rotate Key"),
    .description = N_("Replace the key that protects traffic between the nodes. All nodes must be up. Groups keep running. Existing join tokens become invalid."),
    .done = N_("Rotated the key of %s"),
    .menu = ADMIN_MENU_ADVANCED, .scope = CLUSTER | BELOW,
    .method = "RotateKey",
    .command = "cluster rotate-key", .fuss = ADMIN_FUSS_ASK, .has_no_plan = TRUE,
  },
  {
    .name = "raise-level", .label = N_("Raise _Protocol Level…"), .verb = N_("Raise Level"),
    .description = N_("Complete a rolling upgrade by enabling the features of the new version. This cannot be undone: older versions will no longer start."),
    .done = N_("Raised the protocol level of %s"),
    .menu = ADMIN_MENU_ADVANCED, .scope = CLUSTER | BELOW, .is_possible = admin_action_can_raise_level,
    .method = "RaiseProtocolLevel",
    .command = "cluster raise-level", .fuss = ADMIN_FUSS_GUARD, .has_no_plan = TRUE,
  },
  {
    .name = "set-witness", .label = N_("Set _Witness…"), .verb = N_("Set Witness"),
    .description = N_("Give a vote to a shared disk or file, so that half of the nodes can keep quorum without the "
                      "other half. The witness stores no application data."),
    .done = N_("Set the witness to %s"),
    .menu = ADMIN_MENU_QUORUM, .scope = CLUSTER | BELOW, .is_possible = admin_action_can_have_witness,
    .method = "Quorum.SetWitness", .argument = ADMIN_ARGUMENT_WITNESS,
    .command = "quorum witness disk Path=%t", .fuss = ADMIN_FUSS_ASK, .inverse = "remove-witness",
  },
  {
    .name = "remove-witness", .label = N_("_Remove Witness…"), .verb = N_("Remove Witness"),
    .description = N_("Remove the witness, so that only nodes have votes."),
    .done = N_("Removed the witness of %s"),
    .menu = ADMIN_MENU_QUORUM, .scope = CLUSTER | BELOW, .is_possible = admin_action_can_lose_witness,
    .method = "Quorum.SetWitness", .argument = ADMIN_ARGUMENT_NO_WITNESS,
    .command = "quorum witness none", .fuss = ADMIN_FUSS_ASK, .inverse = "set-witness",
  },
  {
    .name = "new-fence-device", .label = N_("New Fence _Device…"), .verb = N_("Create Fence Device"),
    .description = N_("Set up fencing: add a fence device, test it, and assign it to the nodes."),
    .done = N_("Created fence device %s"),
    .menu = ADMIN_MENU_QUORUM, .scope = CLUSTER | BELOW,
    .method = "CreateFenceDevice", .argument = ADMIN_ARGUMENT_FENCE_DEVICE,
    .command = "fence create %t --agent=%y", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .name = "force-quorum", .label = N_("_Force Quorum…"), .verb = N_("Force Quorum"),
    .description = N_("Run the cluster without a majority of the votes. Changes stored only on the other nodes are "
                      "lost. Only continue if all other nodes are powered off. If one is still running, split brain "
                      "will corrupt the data of its groups."),
    .done = N_("Forced quorum on %s"),
    .menu = ADMIN_MENU_QUORUM, .scope = CLUSTER | BELOW, .is_possible = admin_action_can_force_quorum,
    .method = "Quorum.ForceQuorum", .argument = ADMIN_ARGUMENT_SURVIVORS,
    .command = "quorum force %m", .fuss = ADMIN_FUSS_GUARD,
  },
  {
    .begins = TRUE, .name = "shut-down", .label = N_("Shut _Down Cluster…"), .verb = N_("Shut Down"),
    .description = N_("Take all groups offline and stop the cluster service on every node."),
    .done = N_("Shutting down %s"),
    .scope = CLUSTER,
    .method = "Shutdown", .job = "shutdown",
    .command = "cluster shutdown", .fuss = ADMIN_FUSS_GUARD,
  },
  {
    .name = "leave", .label = N_("_Leave Cluster…"), .verb = N_("Leave"),
    .description = N_("Remove the cluster configuration from the connected node. If it is the last node, the cluster is "
                      "destroyed. Take its groups offline first. This cannot be undone."),
    .done = N_("The node left %s"),
    .scope = CLUSTER, .is_possible = admin_action_can_leave,
    .method = "Setup.Remove",
    .command = "setup remove", .fuss = ADMIN_FUSS_GUARD, .has_no_plan = TRUE,
  },
};

/**
 * admin_action_get_all:
 * @n_actions: (out): how many there are
 *
 * Returns: (array length=n_actions): the table
 */
const AdminAction *
admin_action_get_all (guint *n_actions)
{
  *n_actions = G_N_ELEMENTS (actions);
  return actions;
}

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
    .description = N_("Start it, with what it depends on."),
    .done = N_("Coming online: %s"),
    .icon = "media-playback-start-symbolic", .accelerator = "<Control>b",
    .scope = GROUP | RESOURCE, .is_possible = admin_action_can_online,
    .method = "Online", .job = "online",
    .command = "%k online %o", .fuss = ADMIN_FUSS_QUIET, .inverse = "take-offline",
  },
  {
    .name = "take-offline", .label = N_("_Take Offline…"), .verb = N_("Take Offline"),
    .description = N_("Stop it, with what depends on it, and keep it stopped."),
    .done = N_("Going offline: %s"),
    .icon = "media-playback-stop-symbolic", .accelerator = "<Control>t",
    .scope = GROUP | RESOURCE, .is_possible = admin_action_can_offline,
    .method = "Offline", .job = "offline",
    .command = "%k offline %o", .fuss = ADMIN_FUSS_ASK, .inverse = "bring-online",
  },
  {
    .name = "restart", .label = N_("_Restart…"), .verb = N_("Restart"),
    .description = N_("Stop it and start it again, with what depends on it."),
    .done = N_("Restarting: %s"),
    .scope = RESOURCE, .is_possible = admin_action_can_fail,
    .method = "Restart", .job = "restart",
    .command = "%k restart %o", .fuss = ADMIN_FUSS_ASK,
  },
  {
    .begins = TRUE, .name = "move", .label = N_("_Move…"), .verb = N_("Move"),
    .description = N_("Run it on another node."),
    .done = N_("Moving: %s"),
    .icon = "go-next-symbolic", .accelerator = "<Control>m",
    .scope = GROUP, .is_possible = admin_action_can_move,
    .method = "Move", .argument = ADMIN_ARGUMENT_NODE, .job = "move",
    .command = "%k move %o %n", .fuss = ADMIN_FUSS_ASK, .inverse = "move",
  },
  {
    .name = "move-best", .label = N_("Move to _Best Node…"), .verb = N_("Move"),
    .description = N_("Run it where the cluster finds it best placed."),
    .done = N_("Moving: %s"),
    .accelerator = "<Control><Shift>m",
    .scope = GROUP, .is_possible = admin_action_can_move,
    .method = "Move", .argument = ADMIN_ARGUMENT_BEST,
    .command = "%k move %o", .fuss = ADMIN_FUSS_ASK, .inverse = "move",
  },
  {
    .name = "hold", .label = N_("_Keep Here"), .verb = N_("Keep Here"),
    .description = N_("Keep the cluster from moving or restarting it by itself."),
    .done = N_("Kept where it is: %s"),
    .scope = GROUP, .is_possible = admin_action_can_hold,
    .method = "Hold",
    .command = "%k hold %o", .fuss = ADMIN_FUSS_QUIET, .inverse = "release",
  },
  {
    .name = "release", .label = N_("_Release"), .verb = N_("Release"),
    .description = N_("Let the cluster move and restart it by itself again."),
    .done = N_("Released: %s"),
    .scope = GROUP, .is_possible = admin_action_can_release,
    .method = "Release",
    .command = "%k release %o", .fuss = ADMIN_FUSS_QUIET, .inverse = "hold",
  },
  {
    .begins = TRUE, .name = "maintenance", .label = N_("Begin _Maintenance…"), .verb = N_("Begin"),
    .description = N_("Note its failures, but do not act on them, while people work on it."),
    .done = N_("Under maintenance: %s"),
    .scope = RESOURCE, .is_possible = admin_action_can_maintain,
    .method = "SetMaintenance", .argument = ADMIN_ARGUMENT_ON,
    .command = "%k maintenance %o on", .fuss = ADMIN_FUSS_ASK, .inverse = "end-maintenance",
  },
  {
    .name = "end-maintenance", .label = N_("End _Maintenance"), .verb = N_("End Maintenance"),
    .description = N_("Act on its failures again."),
    .done = N_("Maintenance ended: %s"),
    .scope = RESOURCE, .is_possible = admin_action_can_end_maintenance,
    .method = "SetMaintenance", .argument = ADMIN_ARGUMENT_OFF,
    .command = "%k maintenance %o off", .fuss = ADMIN_FUSS_QUIET, .inverse = "maintenance",
  },
  {
    .name = "reset-failures", .label = N_("_Forget Failures"), .verb = N_("Forget Failures"),
    .description = N_("Count its failures from zero; try again what failed for good."),
    .done = N_("Failures forgotten: %s"),
    .scope = RESOURCE, .is_possible = admin_action_can_forget,
    .method = "ResetFailures",
    .command = "%k reset %o", .fuss = ADMIN_FUSS_QUIET,
  },
  {
    .name = "confirm-offline", .label = N_("Mar_k as Gone…"), .verb = N_("It Is Gone"),
    .description = N_("It could not be stopped. Give your word that nothing is left of it, so that its group can go on. If it still runs, its data will be damaged."),
    .done = N_("Taken as gone: %s"),
    .scope = RESOURCE, .is_possible = admin_action_can_confirm_offline,
    .method = "ConfirmOffline",
    .command = "%k confirm-offline %o", .fuss = ADMIN_FUSS_GUARD,
  },
  {
    .name = "test-failure", .label = N_("Test Fai_lure…"), .verb = N_("Test Failure"),
    .description = N_("Make it fail, to prove that it recovers. It counts as a failure."),
    .done = N_("Made to fail: %s"),
    .accelerator = "<Control><Alt>f",
    .scope = RESOURCE, .is_possible = admin_action_can_fail,
    .method = "Fail",
    .command = "%k fail %o", .fuss = ADMIN_FUSS_ASK,
  },
  {
    .name = "test-failover", .label = N_("Test _Failover…"), .verb = N_("Test Failover"),
    .description = N_("Act as if its node had failed, to prove that another takes it over."),
    .done = N_("Failing over: %s"),
    .scope = GROUP, .is_possible = admin_action_can_move,
    .method = "TestFailover", .argument = ADMIN_ARGUMENT_NODE,
    .command = "%k test %o %n", .fuss = ADMIN_FUSS_ASK, .inverse = "move",
  },

  {
    .begins = TRUE, .name = "pause", .label = N_("Pau_se…"), .verb = N_("Pause"),
    .description = N_("Keep groups from coming to it. What runs there stays."),
    .done = N_("Paused: %s"),
    .icon = "media-playback-pause-symbolic", .accelerator = "<Control><Shift>p",
    .scope = NODE, .is_possible = admin_action_can_pause,
    .method = "Pause",
    .command = "%k pause %o", .fuss = ADMIN_FUSS_ASK, .inverse = "resume",
  },
  {
    .name = "drain", .label = N_("_Drain…"), .verb = N_("Drain"),
    .description = N_("Pause it and move its groups away."),
    .done = N_("Being drained: %s"),
    .icon = "go-next-symbolic",
    .scope = NODE, .is_possible = admin_action_can_drain,
    .method = "Pause", .option = "drain", .job = "drain",
    .command = "%k drain %o", .fuss = ADMIN_FUSS_ASK, .inverse = "resume",
  },
  {
    .name = "resume", .label = N_("_Resume"), .verb = N_("Resume"),
    .description = N_("End the pause: groups may come to it again."),
    .done = N_("Taking groups again: %s"),
    .icon = "media-playback-start-symbolic",
    .scope = NODE, .is_possible = admin_action_can_resume,
    .method = "Resume",
    .command = "%k resume %o", .fuss = ADMIN_FUSS_QUIET, .inverse = "pause",
  },
  {
    .name = "stop-hosting", .label = N_("Stop _Hosting…"), .verb = N_("Stop Hosting"),
    .description = N_("Move its groups away and leave it idle. It goes on voting."),
    .done = N_("Going idle: %s"),
    .scope = NODE, .is_possible = admin_action_can_stop,
    .method = "Stop", .job = "stop",
    .command = "%k stop %o", .fuss = ADMIN_FUSS_ASK, .inverse = "start-hosting",
  },
  {
    .name = "start-hosting", .label = N_("Start _Hosting"), .verb = N_("Start Hosting"),
    .description = N_("Let it run groups again."),
    .done = N_("Taking groups again: %s"),
    .scope = NODE, .is_possible = admin_action_can_start,
    .method = "Start", .job = "start",
    .command = "%k start %o", .fuss = ADMIN_FUSS_QUIET, .inverse = "stop-hosting",
  },
  {
    .begins = TRUE, .name = "fence", .label = N_("_Fence…"), .verb = N_("Fence"),
    .description = N_("Cut it off by its fence devices. What runs there is lost."),
    .done = N_("Being cut off: %s"),
    .scope = NODE, .is_possible = admin_action_can_fence,
    .method = "Fence", .job = "fence",
    .command = "%k fence %o", .fuss = ADMIN_FUSS_GUARD,
  },
  {
    .name = "confirm-down", .label = N_("Confir_m It Is Off…"), .verb = N_("It Is Off"),
    .description = N_("Give your word that it is switched off, so that its groups start elsewhere. If it still runs, their data will be damaged."),
    .done = N_("Taken as switched off: %s"),
    .scope = NODE, .is_possible = admin_action_can_confirm_down,
    .method = "ConfirmDown",
    .command = "%k confirm-down %o", .fuss = ADMIN_FUSS_GUARD,
  },
  {
    .name = "fence-levels", .label = N_("Fence _Levels…"), .verb = N_("Choose Fence Devices"),
    .description = N_("Choose what can cut it off. The devices of a step act together; the next step is tried when one of them fails."),
    .done = N_("Fence devices chosen: %s"),
    .scope = NODE, .is_possible = admin_action_can_choose_fence,
    .method = "SetFenceLevels", .argument = ADMIN_ARGUMENT_FENCE_LEVELS,
    .command = "%k fence-levels %o %l", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .name = "test-fence-device", .label = N_("_Test…"), .verb = N_("Test"),
    .description = N_("Ask the device whether a node has power. Cuts nothing off."),
    .done = N_("It answers: %s"),
    .icon = "media-playback-start-symbolic",
    .scope = FENCE_DEVICE,
    .method = "Test", .argument = ADMIN_ARGUMENT_ASKED_NODE,
    .command = "%k test %o %n", .fuss = ADMIN_FUSS_ASK,
  },
  {
    .name = "give-vote", .label = N_("Give It a V_ote…"), .verb = N_("Give Vote"),
    .description = N_("Let it count when the cluster decides whether there is a majority."),
    .done = N_("Votes: %s"),
    .scope = NODE, .is_possible = admin_action_can_vote,
    .method = "Quorum.SetVotes", .argument = ADMIN_ARGUMENT_VOTE,
    .command = "quorum votes %o 1", .fuss = ADMIN_FUSS_ASK, .inverse = "take-vote",
  },
  {
    .name = "take-vote", .label = N_("Take Its V_ote…"), .verb = N_("Take Vote"),
    .description = N_("Decide without it whether there is a majority. It still runs groups."),
    .done = N_("Votes no more: %s"),
    .scope = NODE, .is_possible = admin_action_can_lose_vote,
    .method = "Quorum.SetVotes", .argument = ADMIN_ARGUMENT_NO_VOTE,
    .command = "quorum votes %o 0", .fuss = ADMIN_FUSS_ASK, .inverse = "give-vote",
  },
  {
    .name = "set-votes", .label = N_("Set Its _Weight…"), .verb = N_("Set Votes"),
    .description = N_("Set how often a node counts for a majority: 0 to 9 times."),
    .done = N_("Votes set: %s"),
    .scope = NODE, .is_possible = admin_action_can_have_weight,
    .method = "Quorum.SetVotes", .argument = ADMIN_ARGUMENT_VOTES,
    .command = "quorum votes %o %t", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .name = "evict", .label = N_("Evic_t…"), .verb = N_("Evict"),
    .description = N_("Take it out of the cluster. This cannot be undone."),
    .done = N_("Taken out of the cluster: %s"),
    .scope = NODE, .is_possible = admin_action_can_evict,
    .method = "Evict",
    .command = "%k evict %o", .fuss = ADMIN_FUSS_GUARD,
  },

  {
    .begins = TRUE, .name = "new-group", .label = N_("New _Group…"), .verb = N_("Create Group"),
    .description = N_("Make an empty group: resources in it move together."),
    .done = N_("Group created: %s"),
    .icon = "folder-new-symbolic", .accelerator = "<Control><Shift>g",
    .scope = CLUSTER | BELOW,
    .method = "CreateGroup", .argument = ADMIN_ARGUMENT_GROUP,
    .command = "group create %t", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .name = "new-resource", .label = N_("New Re_source…"), .verb = N_("Create Resource"),
    .description = N_("Make a resource in the group. It stays offline until you start it."),
    .done = N_("Resource created: %s"),
    .icon = "list-add-symbolic", .accelerator = "<Control><Shift>r",
    .scope = GROUP | BELOW,
    .method = "CreateResource", .argument = ADMIN_ARGUMENT_RESOURCE,
    .command = "resource create %t --group=%o --type=%y", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .name = "rename", .label = N_("Re_name…"), .verb = N_("Rename"),
    .description = N_("Give it another name."),
    .done = N_("Renamed: %s"),
    .accelerator = "F2",
    .scope = CLUSTER | NODE | GROUP | RESOURCE | FENCE_DEVICE | NETWORK | INTERFACE,
    .method = "Rename", .argument = ADMIN_ARGUMENT_NEW_NAME,
    .command = "%k rename %o %t", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .name = "change-group", .label = N_("Put in Anot_her Group…"), .verb = N_("Change Group"),
    .description = N_("Put it in another group of the same node, with all that it is bound to by dependencies."),
    .done = N_("In another group: %s"),
    .scope = RESOURCE, .is_possible = admin_action_can_change_group,
    .method = "MoveToGroup", .argument = ADMIN_ARGUMENT_OTHER_GROUP,
    .command = "%k move %o %n", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .name = "add-checkpoint", .label = N_("Add a File That Goes _With It…"), .verb = N_("Add File"),
    .description = N_("Let a file, or a small folder, follow it: it is saved when it changes, and written on the next node before the start there."),
    .done = N_("Goes with its resource: %s"),
    .scope = RESOURCE,
    .method = "AddCheckpoint", .argument = ADMIN_ARGUMENT_FILE,
    .command = "%k add-checkpoint %o %t", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .name = "remove-checkpoint", .label = N_("Leave a File _Behind…"), .verb = N_("Leave File"),
    .description = N_("Let a file follow it no more. The file stays where it is."),
    .done = N_("Stays where it is: %s"),
    .scope = RESOURCE, .is_possible = admin_action_has_checkpoints,
    .method = "RemoveCheckpoint", .argument = ADMIN_ARGUMENT_CHECKPOINT,
    .command = "%k remove-checkpoint %o %t", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .name = "delete", .label = N_("_Delete…"), .verb = N_("Delete"),
    .description = N_("Take it out of the configuration."),
    .done = N_("Deleted: %s"),
    .accelerator = "Delete",
    .scope = GROUP | RESOURCE | FENCE_DEVICE | RESOURCE_TYPE, .is_possible = admin_action_can_delete,
    .method = "Delete",
    .command = "%k delete %o", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .name = "destroy", .label = N_("De_lete with Resources…"), .verb = N_("Delete"),
    .description = N_("Take the group and all its resources offline, and delete them."),
    .done = N_("Being deleted: %s"),
    .accelerator = "<Shift>Delete",
    .scope = GROUP, .is_possible = admin_action_can_destroy,
    .method = "Delete", .option = "destroy",
    .command = "%k delete %o --destroy", .fuss = ADMIN_FUSS_ASK,
  },

  {
    .begins = TRUE, .name = "undo", .label = N_("_Undo"), .verb = N_("Undo"),
    .description = N_("Take back your last change of the configuration."),
    .done = N_("Undone"),
    .accelerator = "<Control>z",
    .scope = CLUSTER | BELOW,
    .method = "Undo", .argument = ADMIN_ARGUMENT_REVISION,
    .command = "undo %t", .fuss = ADMIN_FUSS_QUIET, .inverse = "redo",
  },
  {
    .name = "redo", .label = N_("R_edo"), .verb = N_("Redo"),
    .description = N_("Make the change again that you took back last."),
    .done = N_("Done again"),
    .accelerator = "<Control><Shift>z",
    .scope = CLUSTER | BELOW,
    .method = "Undo", .argument = ADMIN_ARGUMENT_REVISION,
    .command = "undo %t", .fuss = ADMIN_FUSS_QUIET, .inverse = "undo",
  },
  {
    .name = "undo-change", .label = N_("Undo a _Change…"), .verb = N_("Undo"),
    .description = N_("Take back any change of the configuration, unless later ones built on it. That is a change, too, and can be undone."),
    .done = N_("Undone: %s"),
    .menu = ADMIN_MENU_CONFIGURATION, .scope = CLUSTER | BELOW,
    .method = "Undo", .argument = ADMIN_ARGUMENT_CHANGE,
    .command = "undo %t", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .name = "backup", .label = N_("_Back Up…"), .verb = N_("Back Up"),
    .description = N_("Write a copy of the cluster database to a folder of the node that answers."),
    .done = N_("Backed up: %s"),
    .menu = ADMIN_MENU_CONFIGURATION, .scope = CLUSTER | BELOW,
    .method = "Backup", .argument = ADMIN_ARGUMENT_FOLDER,
    .command = "database backup %f", .fuss = ADMIN_FUSS_ASK,
  },
  {
    .name = "restore", .label = N_("_Restore a Backup…"), .verb = N_("Restore"),
    .description = N_("Make the configuration of the whole cluster as it was in a backup. What was changed since is taken back; groups stay where they run."),
    .done = N_("Restored: %s"),
    .menu = ADMIN_MENU_CONFIGURATION, .scope = CLUSTER | BELOW,
    .method = "Restore", .argument = ADMIN_ARGUMENT_BACKUP,
    .command = "database restore %t", .fuss = ADMIN_FUSS_GUARD, .inverse = "undo",
  },
  {
    .name = "import", .label = N_("_Import Configuration…"), .verb = N_("Import"),
    .description = N_("Make the configuration as a file says, all of it or nothing."),
    .done = N_("Imported: %s"),
    .menu = ADMIN_MENU_CONFIGURATION, .scope = CLUSTER | BELOW,
    .method = "Import", .argument = ADMIN_ARGUMENT_CONFIGURATION,
    .command = "config apply %t", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .name = "new-resource-type", .label = N_("New Resource _Type…"), .verb = N_("Create Resource Type"),
    .description = N_("Make a type known before its module is installed on the nodes. The types of installed modules are found by themselves."),
    .done = N_("Resource type created: %s"),
    .menu = ADMIN_MENU_CONFIGURATION, .scope = CLUSTER | BELOW,
    .method = "CreateResourceType", .argument = ADMIN_ARGUMENT_RESOURCE_TYPE,
    .command = "type create %t --module=%y", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .name = "rotate-key", .label = N_("Change Cluster _Key…"), .verb = N_("Change Key"),
    .description = N_("Give the nodes a new key for the messages between them. All must be up; groups run on. Tokens for joining that were given before are of "
                      "no use any more."),
    .done = N_("Has a new key: %s"),
    .menu = ADMIN_MENU_CONFIGURATION, .scope = CLUSTER | BELOW,
    .method = "RotateKey",
    .command = "cluster rotate-key", .fuss = ADMIN_FUSS_ASK, .has_no_plan = TRUE,
  },
  {
    .name = "raise-level", .label = N_("Raise _Protocol Level…"), .verb = N_("Raise Level"),
    .description = N_("Finish an update of all nodes: let them use what the new version brings. This cannot be undone: an older version does not start any more."),
    .done = N_("Protocol level raised: %s"),
    .menu = ADMIN_MENU_CONFIGURATION, .scope = CLUSTER | BELOW, .is_possible = admin_action_can_raise_level,
    .method = "RaiseProtocolLevel",
    .command = "cluster raise-level", .fuss = ADMIN_FUSS_GUARD, .has_no_plan = TRUE,
  },
  {
    .name = "set-witness", .label = N_("Choose _Witness…"), .verb = N_("Choose Witness"),
    .description = N_("A disk or file that all nodes reach gets a vote, so that one half of them can go on without the other. It keeps no data."),
    .done = N_("The witness is %s"),
    .menu = ADMIN_MENU_QUORUM, .scope = CLUSTER | BELOW, .is_possible = admin_action_can_have_witness,
    .method = "Quorum.SetWitness", .argument = ADMIN_ARGUMENT_WITNESS,
    .command = "quorum witness disk Path=%t", .fuss = ADMIN_FUSS_ASK, .inverse = "remove-witness",
  },
  {
    .name = "remove-witness", .label = N_("_Remove Witness…"), .verb = N_("Remove Witness"),
    .description = N_("Let only nodes vote."),
    .done = N_("Without a witness: %s"),
    .menu = ADMIN_MENU_QUORUM, .scope = CLUSTER | BELOW, .is_possible = admin_action_can_lose_witness,
    .method = "Quorum.SetWitness", .argument = ADMIN_ARGUMENT_NO_WITNESS,
    .command = "quorum witness none", .fuss = ADMIN_FUSS_ASK, .inverse = "set-witness",
  },
  {
    .name = "new-fence-device", .label = N_("New Fence _Device…"), .verb = N_("Create Fence Device"),
    .description = N_("Make known what can cut nodes off. Then write its address and password into its properties, and choose it for the nodes."),
    .done = N_("Fence device created: %s"),
    .menu = ADMIN_MENU_QUORUM, .scope = CLUSTER | BELOW,
    .method = "CreateFenceDevice", .argument = ADMIN_ARGUMENT_FENCE_DEVICE,
    .command = "fence create %t --agent=%y", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .name = "force-quorum", .label = N_("_Force Quorum…"), .verb = N_("Force Quorum"),
    .description = N_("Let the cluster go on without a majority, on your word that all other nodes are switched off. What only they have is lost. If one of them "
                      "still runs, its groups will run twice, and their data will be damaged."),
    .done = N_("Goes on without a majority: %s"),
    .menu = ADMIN_MENU_QUORUM, .scope = CLUSTER | BELOW, .is_possible = admin_action_can_force_quorum,
    .method = "Quorum.ForceQuorum", .argument = ADMIN_ARGUMENT_SURVIVORS,
    .command = "quorum force %m", .fuss = ADMIN_FUSS_GUARD,
  },
  {
    .begins = TRUE, .name = "shut-down", .label = N_("Shut _Down Cluster…"), .verb = N_("Shut Down"),
    .description = N_("Take every group offline and stop the service on every node."),
    .done = N_("Shutting down: %s"),
    .scope = CLUSTER,
    .method = "Shutdown", .job = "shutdown",
    .command = "cluster shutdown", .fuss = ADMIN_FUSS_GUARD,
  },
  {
    .name = "leave", .label = N_("_Leave the Cluster…"), .verb = N_("Leave"),
    .description = N_("Make the node that you are connected to forget the cluster; with its last node the cluster ends. Take the groups there offline first. This "
                      "cannot be undone."),
    .done = N_("The node has left %s"),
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

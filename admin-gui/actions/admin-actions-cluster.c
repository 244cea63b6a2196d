/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-action-state.h"
#include "admin-action.h"

#define CLUSTER ADMIN_SCOPE_CLUSTER
#define BELOW ADMIN_SCOPE_BELOW

/* The second part of the table in admin-actions.c: the actions on the whole cluster. */
/* clang-format off */
static const AdminAction actions[] = {
  {
    .name = "undo", .label = N_("_Undo"), .verb = N_("Undo"),
    .description = N_("Undo your last configuration change."),
    .done = N_("Undone: %s"),
    .accelerator = "<Control>z",
    .menu = ADMIN_MENU_CLUSTER, .scope = CLUSTER | BELOW,
    .method = "Undo", .argument = ADMIN_ARGUMENT_REVISION,
    .command = "undo %t", .fuss = ADMIN_FUSS_QUIET, .inverse = "redo",
  },
  {
    .name = "redo", .label = N_("R_edo"), .verb = N_("Redo"),
    .description = N_("Redo the last change that you undid."),
    .done = N_("Redone: %s"),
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
    .name = "update", .label = N_("_Update Nodes…"), .verb = N_("Start Update"),
    .description = N_("Update one node at a time: drain it, run the command as root, reboot it and resume it. The update stops at the first failure."),
    .done = N_("Started an update of %s"),
    .menu = ADMIN_MENU_ADVANCED, .scope = CLUSTER | BELOW, .is_possible = admin_action_can_start_sequence,
    .method = "Update", .argument = ADMIN_ARGUMENT_UPDATE, .shows = "sequences",
    .command = "update --command=%c --reboot=%r", .fuss = ADMIN_FUSS_ASK,
  },
  {
    .name = "rebalance", .label = N_("_Rebalance…"), .verb = N_("Rebalance"),
    .description = N_("Even out the load of the nodes with live migrations."),
    .done = N_("Rebalancing %s"),
    .menu = ADMIN_MENU_ADVANCED, .scope = CLUSTER | BELOW, .is_possible = admin_action_can_rebalance,
    .method = "Rebalance", .job = "rebalance",
    .command = "rebalance", .fuss = ADMIN_FUSS_ASK,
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
    .name = "new-alert", .label = N_("New _Alert…"), .verb = N_("Create Alert"),
    .description = N_("Deliver events by mail, to a webhook or to a program."),
    .done = N_("Created alert %s"),
    .menu = ADMIN_MENU_ADVANCED, .scope = CLUSTER | BELOW,
    .method = "CreateAlert", .argument = ADMIN_ARGUMENT_ALERT,
    .command = "alert create %t --mail=%y", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
  {
    .name = "add-network", .label = N_("Add Net_work…"), .verb = N_("Add Network"),
    .description = N_("Add a network between the nodes, with one address for each node. Groups keep running."),
    .done = N_("Added the network %s"),
    .menu = ADMIN_MENU_ADVANCED, .scope = CLUSTER | BELOW,
    .method = "AddNetwork", .argument = ADMIN_ARGUMENT_ADDRESSES,
    .command = "network add %t", .fuss = ADMIN_FUSS_ASK,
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
    .description = N_("Give a vote to a witness server or a shared disk, so that half of the nodes can keep quorum without the "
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
/* clang-format on */

const AdminAction *
admin_action_get_for_cluster (guint *n_actions)
{
  *n_actions = G_N_ELEMENTS (actions);
  return actions;
}

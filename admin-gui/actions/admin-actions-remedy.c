/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-action.h"

#define CLUSTER ADMIN_SCOPE_CLUSTER
#define GROUP ADMIN_SCOPE_GROUP
#define RESOURCE ADMIN_SCOPE_RESOURCE
#define FENCE_DEVICE ADMIN_SCOPE_FENCE_DEVICE

/* The actions that are in no menu, because they belong to a problem, a page or a wizard. */
/* clang-format off */
static const AdminAction actions[] = {
  {
    .name = "acknowledge", .label = N_("Acknowledge…"), .verb = N_("Acknowledge"),
    .description = N_("The problem stays in the list, but it raises no alert and fails no check until the time is up."),
    .done = N_("Acknowledged: %s"),
    .scope = CLUSTER,
    .method = "AcknowledgeProblem", .argument = ADMIN_ARGUMENT_ACKNOWLEDGMENT,
    .command = "acknowledge %y", .fuss = ADMIN_FUSS_ASK, .has_no_plan = TRUE,
  },
  {
    .name = "unacknowledge", .label = N_("Unacknowledge"), .verb = N_("Unacknowledge"),
    .description = N_("Let the problem raise alerts and fail checks again."),
    .done = N_("No longer acknowledged: %s"),
    .scope = CLUSTER,
    .method = "UnacknowledgeProblem", .argument = ADMIN_ARGUMENT_PROBLEM,
    .command = "unacknowledge %y", .fuss = ADMIN_FUSS_QUIET,
  },
  {
    .name = "clear-failures", .label = N_("Clear Failures"), .verb = N_("Clear Failures"),
    .description = N_("Forget the failed starts of the group, after you have fixed their cause."),
    .done = N_("Cleared the failures of %s"),
    .scope = GROUP,
    .method = "ClearFailures",
    .command = "%k clear %o --node=%n", .fuss = ADMIN_FUSS_QUIET,
  },
  {
    .name = "force-promote", .label = N_("Force Promotion…"), .verb = N_("Force Promotion"),
    .description = N_("This copy becomes the primary with the data that it has. Commits that it has not received are "
                      "lost. Choose the copy that is furthest ahead, or bring the missing nodes back instead."),
    .done = N_("Promoting %s"),
    .scope = RESOURCE,
    .method = "Control", .argument = ADMIN_ARGUMENT_CONTROL,
    .command = "%k control %o %y node=%f --node=%n", .fuss = ADMIN_FUSS_GUARD, .has_no_plan = TRUE,
  },
  {
    .name = "rebuild", .label = N_("Rebuild…"), .verb = N_("Rebuild"),
    .description = N_("The node sets its data aside and copies the primary’s. It cannot serve clients or take over "
                      "until the copy is complete."),
    .done = N_("Rebuilding %s"),
    .scope = RESOURCE,
    .method = "Control", .argument = ADMIN_ARGUMENT_CONTROL,
    .command = "%k control %o %y node=%f --node=%n", .fuss = ADMIN_FUSS_GUARD, .has_no_plan = TRUE,
  },
  {
    .name = "use-saved", .label = N_("Use Saved Definition…"), .verb = N_("Use Saved Definition"),
    .description = N_("The guest uses the definition that the cluster has saved. A different definition on this node "
                      "is removed, and the node keeps a backup of it. No disk is changed."),
    .done = N_("Chose the saved definition for %s"),
    .scope = RESOURCE,
    .method = "Control", .argument = ADMIN_ARGUMENT_CONTROL,
    .command = "%k control %o %y node=%f --node=%n", .fuss = ADMIN_FUSS_ASK, .has_no_plan = TRUE,
  },
  {
    .name = "use-local", .label = N_("Use Node’s Definition…"), .verb = N_("Use Node’s Definition"),
    .description = N_("The definition on this node replaces the one that the cluster has saved. The node keeps a "
                      "backup of the saved one. No disk is changed."),
    .done = N_("Chose the node’s definition for %s"),
    .scope = RESOURCE,
    .method = "Control", .argument = ADMIN_ARGUMENT_CONTROL,
    .command = "%k control %o %y node=%f --node=%n", .fuss = ADMIN_FUSS_ASK, .has_no_plan = TRUE,
  },
  {
    .name = "start", .label = N_("Start Again…"), .verb = N_("Start Again"),
    .description = N_("It was stopped outside the cluster. Start it on the same node, unless someone is still working on it."),
    .done = N_("Starting %s"),
    .scope = RESOURCE,
    .method = "Control", .argument = ADMIN_ARGUMENT_CONTROL,
    .command = "%k control %o %y node=%f --node=%n", .fuss = ADMIN_FUSS_ASK, .has_no_plan = TRUE,
  },
  {
    .name = "run-job", .label = N_("Run Job…"), .verb = N_("Run Job"),
    .description = N_("Run the scheduled job now, in addition to its schedule."),
    .done = N_("Started the job of %s"),
    .scope = RESOURCE,
    .method = "Control", .argument = ADMIN_ARGUMENT_CONTROL,
    .command = "%k control %o %y node=%f --node=%n", .fuss = ADMIN_FUSS_ASK, .has_no_plan = TRUE,
  },
  {
    .name = "volume-repair", .label = N_("Repair Copy…"), .verb = N_("Repair Copy"),
    .description = N_("The blocks that differ are copied from the primary to the other node. The volume stays in use."),
    .done = N_("Repairing %s"),
    .scope = RESOURCE,
    .method = "Control", .argument = ADMIN_ARGUMENT_CONTROL,
    .command = "%k control %o %y node=%f --node=%n", .fuss = ADMIN_FUSS_ASK, .has_no_plan = TRUE,
  },
  {
    .name = "volume-use", .label = N_("Keep This Copy…"), .verb = N_("Keep This Copy"),
    .description = N_("The volume continues with the copy on this node. Writes that only the other copy has are lost."),
    .done = N_("Chose the copy of %s"),
    .scope = RESOURCE,
    .method = "Control", .argument = ADMIN_ARGUMENT_CONTROL,
    .command = "%k control %o %y node=%f --node=%n", .fuss = ADMIN_FUSS_GUARD, .has_no_plan = TRUE,
  },
  {
    .name = "control", .label = N_("Run Command…"), .verb = N_("Run Command"),
    .description = N_("The module of the resource suggests this command. The cluster cannot predict or undo its effect."),
    .done = N_("Sent the command to %s"),
    .scope = RESOURCE,
    .method = "Control", .argument = ADMIN_ARGUMENT_CONTROL,
    .command = "%k control %o %y node=%f --node=%n", .fuss = ADMIN_FUSS_GUARD, .has_no_plan = TRUE,
  },
  {
    .name = "sync", .label = N_("Copy Files…"), .verb = N_("Copy Files"),
    .description = N_("Copy the configuration files of this node to the other nodes. Each node keeps a backup of the "
                      "files that it loses. Where the service runs, it is reloaded."),
    .done = N_("Copied the files of %s"),
    .scope = RESOURCE,
    .method = "Sync",
    .command = "%k sync %o --from=%n", .fuss = ADMIN_FUSS_ASK,
  },
  {
    .name = "accept", .label = N_("Accept Differences…"), .verb = N_("Accept Differences"),
    .description = N_("Stop comparing the files, packages and users that differ between the nodes now. Nothing is "
                      "copied, so after a failover the service runs with those of its new node."),
    .done = N_("Accepted the differences of %s"),
    .scope = RESOURCE,
    .method = "SetProperties",
    .command = "%k accept %o %r", .fuss = ADMIN_FUSS_ASK,
  },
  {
    .name = "resolve-local", .label = N_("Use Changes on All Nodes…"), .verb = N_("Use Changes"),
    .description = N_("Save the changes of this node in the checkpoint, and copy them to all nodes."),
    .done = N_("Resolved checkpoint %s"),
    .scope = RESOURCE,
    .method = "ResolveCheckpoint", .argument = ADMIN_ARGUMENT_VERSION,
    .command = "%k resolve-checkpoint %o %t %y --node=%n", .fuss = ADMIN_FUSS_ASK,
  },
  {
    .name = "resolve-cluster", .label = N_("Use Cluster’s Version…"), .verb = N_("Use Cluster’s Version"),
    .description = N_("Give this node the cluster’s version of the checkpoint. The node keeps a copy of its changes."),
    .done = N_("Resolved checkpoint %s"),
    .scope = RESOURCE,
    .method = "ResolveCheckpoint", .argument = ADMIN_ARGUMENT_VERSION,
    .command = "%k resolve-checkpoint %o %t %y --node=%n", .fuss = ADMIN_FUSS_ASK,
  },
  {
    .name = "cancel-drill", .label = N_("Cancel Drill"), .verb = N_("Cancel Drill"),
    .description = N_("Skip the remaining steps, and bring the groups back."),
    .done = N_("Canceling the drill on %s"),
    .scope = CLUSTER,
    .method = "CancelSequence",
    .command = "drill --cancel", .fuss = ADMIN_FUSS_QUIET,
  },
  {
    .name = "cancel-update", .label = N_("Cancel Update"), .verb = N_("Cancel Update"),
    .description = N_("Skip the remaining nodes. A command that is running is not interrupted."),
    .done = N_("Canceling the update of %s"),
    .scope = CLUSTER,
    .method = "CancelSequence",
    .command = "update --cancel", .fuss = ADMIN_FUSS_QUIET,
  },
  {
    .name = "extend-fence-device", .label = N_("Add Nodes…"), .verb = N_("Add"),
    .description = N_("Let an existing fence device fence more nodes."),
    .done = N_("Added nodes to %s"),
    .scope = FENCE_DEVICE,
    .method = "SetProperties", .argument = ADMIN_ARGUMENT_FENCE_DEVICE,
    .command = "%k set %o", .fuss = ADMIN_FUSS_ASK, .inverse = "undo",
  },
};
/* clang-format on */

const AdminAction *
admin_action_find_remedy (const char *name)
{
  for (guint i = 0; i < G_N_ELEMENTS (actions); i++)
    if (g_str_equal (actions[i].name, name))
      return &actions[i];
  return NULL;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-nouns.h"

/* The first chapter has the short verbs; ended by one without verbs. */
/* clang-format off */
const CliNoun cli_nouns[] = {
  { NULL, N_("Common commands"), cli_verbs_daily },
  { "group", N_("Groups of resources that run and fail over together"), cli_verbs_group },
  { "resource", N_("Resources, such as services, file systems and virtual IP addresses"), cli_verbs_resource },
  { "template", N_("Templates for common applications"), cli_verbs_template },
  { "volume", N_("Volumes that are replicated between two nodes"), cli_verbs_volume },
  { "backup", N_("Backups of applications, and their restore"), cli_verbs_backup },
  { "node", N_("The machines in the cluster"), cli_verbs_node },
  { "attribute", N_("Node attributes, which placement rules and resource agents use"), cli_verbs_attribute },
  { "type", N_("Resource types"), cli_verbs_type },
  { "network", N_("Networks between the nodes"), cli_verbs_network },
  { "interface", N_("Network interfaces of the nodes"), cli_verbs_interface },
  { "cluster", N_("Cluster-wide settings and actions"), cli_verbs_cluster },
  { "quorum", N_("Quorum, votes and the witness"), cli_verbs_quorum },
  { "fence",
    N_("Fence devices, which power off failed nodes to prevent split brain"), cli_verbs_fence },
  { "database",
    N_("The replicated cluster database, which can also store application settings"),
    cli_verbs_database },
  { "event", N_("The event log"), cli_verbs_event },
  { "alert", N_("Alerts, which send events to programs, webhooks and mail addresses"), cli_verbs_alert },
  { "config", N_("Configuration files and configuration history"), cli_verbs_config },
  { "snapshot",
    N_("Snapshots of the cluster's state, for troubleshooting and comparison"),
    cli_verbs_snapshot },
  { "operation", N_("Long-running operations"), cli_verbs_operation },
  { "setup",
    N_("Creating, joining or leaving a cluster on this machine"), cli_verbs_setup },
  { "connection", N_("Saved connections to remote clusters"), cli_verbs_connection },
  { NULL, NULL, NULL },
};
/* clang-format on */

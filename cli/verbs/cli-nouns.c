/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-nouns.h"

/* The first chapter has the short verbs; ended by one without verbs. */
const CliNoun cli_nouns[] = {
  { NULL, N_("daily work"), cli_verbs_daily },
    { "group", N_("groups of resources, which move together"), cli_verbs_group },
      { "resource", N_("resources: what a group is made of"), cli_verbs_resource },
        { "template", N_("how applications of a certain sort are made"), cli_verbs_template },
          { "node", N_("the machines of the cluster"), cli_verbs_node },
            { "type", N_("resource types"), cli_verbs_type },
              { "network", N_("networks between the nodes"), cli_verbs_network },
                { "interface", N_("adapters of nodes in networks"), cli_verbs_interface },
                  { "cluster", N_("the cluster as a whole"), cli_verbs_cluster },
                    { "quorum", N_("votes, the majority and the witness"), cli_verbs_quorum },
                      { "fence", N_("devices that cut a failed node off"), cli_verbs_fence },
                        { "database",
                          N_("the cluster database, where applications keep their settings too"), cli_verbs_database },
                          { "event", N_("what happened and what was decided"), cli_verbs_event },
                            { "config", N_("the configuration as text, and its history"), cli_verbs_config },
                              { "snapshot",
                                N_("a whole cluster in a file: to look at, to send, to compare"), cli_verbs_snapshot },
                                { "operation", N_("calls that take time"), cli_verbs_operation },
                                  { "setup", N_("this machine: make a cluster, join or leave one"), cli_verbs_setup },
                                    { "connection",
                                      N_("saved ways to clusters on other machines"), cli_verbs_connection },
                                      { NULL, NULL, NULL },
                                  };

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cli-attributes.h"
#include "cli-verbs-private.h"

/* clang-format off */
const CliVerb cli_verbs_attribute[] = {
  { "attribute", "list", NULL, cli_attributes_run_list, { MAYBE_TEXT ("NAME") }, CLI_OPTION_NODE, NULL,
    N_("List the attributes of the cluster and of all nodes."),
    "attribute list\nattribute list pingd\nattribute list --node=fin-a" },
  { "attribute", "get", NULL, cli_attributes_run_get, { TEXT ("NAME") }, CLI_OPTION_NODE, NULL,
    N_("Print the value of a node's attribute. Without --node, print the cluster-wide value."),
    "attribute get site --node=fin-a" },
  { "attribute", "set", "Cluster.SetAttribute", cli_attributes_run_change, { TEXT ("NAME"), TEXT ("VALUE") },
    CHANGE | CLI_OPTION_NODE | CLI_OPTION_LIFETIME, NULL,
    N_("Set an attribute of a node. Without --node, set a cluster-wide value. Placement rules read node attributes."),
    "attribute set site east --node=fin-a\nattribute set uplink 1 --node=fin-a --lifetime=reboot --delay=5s" },
  { "attribute", "delete", "Cluster.DeleteAttribute", cli_attributes_run_change, { TEXT ("NAME") },
    CHANGE | CLI_OPTION_NODE | CLI_OPTION_IF_EXISTS, NULL,
    N_("Delete an attribute of a node. Without --node, delete the cluster-wide value."),
    "attribute delete site --node=fin-a" },
  { NULL },
};
/* clang-format on */

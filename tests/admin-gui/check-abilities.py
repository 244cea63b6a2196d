#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Whatever the contract can do, Cluster Administrator can: each method is a row of its table of actions, or is listed here.

usage: check-abilities.py SOURCE_DIRECTORY
"""
import re
import sys
from fnmatch import fnmatchcase
from pathlib import Path
from xml.etree import ElementTree

SCOPES = {"CLUSTER": "Cluster", "NODE": "Node", "GROUP": "Group", "RESOURCE": "Resource", "FENCE_DEVICE": "FenceDevice",
          "RESOURCE_TYPE": "ResourceType", "NETWORK": "Network", "INTERFACE": "NetworkInterface", "ALERT": "Alert"}

# The file that calls them, for a page, a window or a wizard.
CALLED = {
    "admin-gui/fencing/admin-fence-agent-page.c": ["Cluster.ListFenceAgents"],
    "admin-gui/actions/admin-answer-row.c": ["Cluster.ListBackups"],
    "admin-gui/actions/admin-export.c": ["Cluster.Export"],
    "admin-gui/actions/admin-operation-row.c": ["Job.Cancel"],
    "admin-gui/actions/admin-request-send.c": ["Cluster.Plan"],
    "admin-gui/inspector/admin-explanation.c": ["*.Explain"],
    "admin-gui/inspector/admin-inspector.c": ["Cluster.CheckAccess"],
    "admin-gui/inspector/admin-prospects.c": ["Group.Plan"],
    "admin-gui/forms/admin-agent.c": ["Cluster.DescribeFenceAgent"],
    "admin-gui/properties/admin-change.c": ["*.SetProperties", "*.ResetProperties", "*.SetPrivateProperties", "Group.SetPreferredOwners",
                                       "Resource.SetDependencyExpression", "Resource.*PossibleOwner"],
    "admin-gui/properties/admin-editor-send.c": ["Cluster.Apply"],
    "admin-gui/graph/admin-dependency-choice.c": ["Resource.CanDependOn"],
    "admin-gui/founding/admin-examination.c": ["Setup.Check"],
    "admin-gui/founding/admin-founding-run.c": ["Cluster.AddNode", "Setup.Create", "Setup.Join"],
    "admin-gui/history/admin-past-window.c": ["Cluster.StateAt"],
    "admin-gui/history/admin-revision-list.c": ["Cluster.History"],
    "admin-gui/report/admin-validation.c": ["Cluster.Validate"],
    "admin-gui/widgets/admin-usage.c": ["*.GetUsage"],
    "admin-gui/pages/admin-log-view.c": ["*.ReadLog"],
    "admin-gui/pages/admin-attribute-group.c": ["Cluster.ListAttributes"],
    "admin-gui/sequences/admin-output-window.c": ["Node.ReadUpdateLog"],
    "admin-gui/connection/admin-access.c": ["Resource.Compare"],
    "admin-gui/overview/admin-what-if.c": ["Quorum.WhatIfDown"],
    "admin-gui/adoption/admin-adoption.c": ["Cluster.Adopt", "Group.Replicate"],
    "admin-gui/adoption/admin-candidate-page.c": ["Cluster.ListCandidates"],
    "admin-gui/applications/admin-application-wizard.c": ["Cluster.CreateApplication"],
    "lib/client/cluster-client-daily.c": ["Cluster.Events"],
    "lib/client/cluster-outage.c": ["Cluster.GetOutages"],
    "lib/protocol/cluster-endpoint.c": ["Cluster.GetObjects", "Cluster.GetCompressedObjects"],
    "lib/extension/cluster-admin-inquiry.c": ["*.Control"],
}

# Another method does the same for the window.
INSTEAD = {
    "Cluster.Find": "Cluster.GetObjects",
    "Cluster.SetAttribute": "Node.SetProperties",  # the configured attributes
    "Cluster.DeleteAttribute": "Node.SetProperties",
    "Resource.ReportDemands": "Group.SetProperties",  # for agents; an operator sets Demands
    "Node.CheckReadiness": "Cluster.Update",  # its plan runs the same check
    "Group.CancelOperation": "Job.Cancel",
    "Resource.AddDependency": "Resource.SetDependencyExpression",
    "Resource.RemoveDependency": "Resource.SetDependencyExpression",
    "Resource.ValidatePrivateProperties": "Resource.SetPrivateProperties",  # planned, while people type
}

NOT_FOR_PEOPLE = [
    "Cluster.AdoptGuests",  # the window adds one guest at a time, from its template
    "Cluster.GetProblems",  # the Administrator follows the property Problems
    "Cluster.GetStatistics",  # counters for Prometheus
    "Node.Replace",  # its result is a token for the command line of another machine
    "Cluster.SetAddresses",  # typed on each machine in turn, after the addresses that the window connects to have changed
    "Resource.ReportDemands",  # for resource modules
    "Database.*",  # keys, for programs; people have properties, history, export and import
    "ResourceMonitor.*",  # between the service and its monitors
]


def list_contract(root):
    for path in sorted(root.glob("introspection/*.xml")):
        for interface in ElementTree.parse(path).iter("interface"):
            for method in interface.iter("method"):
                yield f"{interface.get('name').removeprefix('org.cluster.')}.{method.get('name')}"


def list_actions(root):
    table = "".join(path.read_text(encoding="utf-8") for path in root.glob("admin-gui/actions/admin-actions*.c"))
    for scopes, method in re.findall(r'\.scope = ([A-Z_| ]+),.*?\.method = "([\w.]+)"', table, re.DOTALL):
        for scope in set(scopes.split(" | ")) - {"BELOW"}:
            yield method if "." in method else f"{SCOPES[scope]}.{method}"


def list_called(root, contract):
    for name, patterns in CALLED.items():
        text = (root / name).read_text(encoding="utf-8")
        for method in contract:
            if any(fnmatchcase(method, pattern) for pattern in patterns) and f'"{method.split(".")[1]}"' in text:
                yield method


def main():
    root = Path(sys.argv[1])
    contract = list(list_contract(root))
    done = {*list_actions(root), *list_called(root, contract)}
    complaints = [f"{method}: the window cannot do this; give it a row in admin-actions.c, or say in {Path(__file__).name} where it is done"
                  for method in contract
                  if INSTEAD.get(method, method) not in done and not any(fnmatchcase(method, pattern) for pattern in NOT_FOR_PEOPLE)]
    complaints += [f"{pattern}: the contract has no such method; take it out of {Path(__file__).name}"
                   for pattern in [*sum(CALLED.values(), []), *INSTEAD, *NOT_FOR_PEOPLE]
                   if not any(fnmatchcase(method, pattern) for method in contract)]
    sys.exit("\n".join(complaints) or None)


if __name__ == "__main__":
    main()

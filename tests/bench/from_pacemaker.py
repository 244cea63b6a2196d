#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Converts Pacemaker configurations and applies each to a simulated cluster. No agent is run.

usage: from_pacemaker.py BUILD_DIRECTORY CIB.xml...

If CIB.summary has the output of crm_simulate, the placement is compared with its last section: which resources run,
how many instances and primaries each clone has, and whether colocated resources share a node.
"""
import json
import os
import re
import subprocess
import sys
import time
import xml.etree.ElementTree as ElementTree
from pathlib import Path

BUILD = Path(sys.argv[1]).resolve()
os.environ["CLUSTER_PACEMAKER_PROGRAM"] = str(BUILD / "cli/pacemaker/cluster-from-pacemaker")


def cluster(*words, given=""):
    return subprocess.run([BUILD / "cli/cluster", *words], input=given, capture_output=True, text=True, check=False)


def must(*words, given=""):
    done = cluster(*words, given=given)
    if done.returncode != 0:
        raise RuntimeError(f"{' '.join(words[:2])}: {done.stderr.strip()}")
    return done.stdout


def read_summary(text):
    """Returns the usable nodes, and for each primitive or clone a list of (node, is primary)."""
    text = text.split("Revised Cluster Status:")[-1]
    online = " ".join(re.findall(r"\* Online: \[ (.*) \]", text)).split()
    placed, clone, clone_indent = {}, None, 0
    for indent, line in re.findall(r"(?m)^( *)\* (.*)$", text.split("Full List of Resources:")[-1]):
        clone = clone if len(indent) > clone_indent else None
        if match := re.match(r"Clone Set: (\S+)", line):
            clone, clone_indent = placed.setdefault(match[1], []), len(indent)
        elif clone is not None and (match := re.match(r"(Started|Promoted|Unpromoted): \[ (.*) \]", line)):
            clone += [(node, match[1] == "Promoted") for node in match[2].split()]
        elif match := re.match(r"(\S+)\t\((?!stonith).*\):\s+(?:(Started|Promoted|Unpromoted) (\S+))?", line):
            where = clone if clone is not None else placed.setdefault(match[1], [])
            if match[2] and (match[3], match[2] == "Promoted") not in where:
                where.append((match[3], match[2] == "Promoted"))
    return online, placed


def copy_state(cib, nodes, online, report):
    """Sets the state that a configuration does not hold: attributes that agents wrote, and nodes that take no part."""
    for node in [*cib.iter("node"), *cib.iter("node_state")]:
        for pair in node.iterfind(".//instance_attributes/nvpair") if node.get("uname") in nodes else []:
            name = re.sub(r":\d+$", "", pair.get("name"))
            if node.tag == "node_state" and not name.startswith(("fail-", "last-", "#")) or name.startswith("master-"):
                cluster("attribute", "set", f"--node={node.get('uname')}", "--", name, pair.get("value", ""))
    for node in set(nodes) - set(online):
        must("node", "stop", node, "--yes")
    if report["running_groups"]:
        cluster("group", "online", "--no-wait", *report["running_groups"])
    for item in report["items"]:
        for name in re.findall(r"run: cluster resource offline (\S+)", item["message"]):
            cluster("resource", "offline", "--no-wait", "--yes", name)


def read_placement():
    """Waits until nothing has changed for two seconds."""
    placed, since = None, 0
    while time.monotonic() < since + 2 or placed is None:
        status = json.loads(must("status", "--json"))
        now = {item["name"]: [(item["owner_node"]["name"], False)] if item["state"] == "online" else []
               for item in status["resources"] if item["owner_node"] or item["state"] != "online"}
        now |= {item["name"]: [(node["name"], node in item["primaries"]) for node in item["instances"]]
                for item in status["groups"] if item["clone"]}
        placed, since = now, since if now == placed else time.monotonic()
        time.sleep(0.5)
    return placed


def nodes_of(placed, cib, name, role):
    members = [name] + [member.get("id") for member in cib.iterfind(f".//group[@id='{name}']/primitive")]
    return {node for member in members for node, is_primary in placed.get(member, [])
            if is_primary or role not in ("Promoted", "Master")}


def compare(cib, expected, actual):
    differences = [name for name, places in expected.items() if name in actual
                   and sorted(role for _, role in places) != sorted(role for _, role in actual[name])]
    for constraint in cib.iterfind(".//rsc_colocation[@rsc]"):
        shares = [bool(nodes_of(placed, cib, constraint.get("rsc"), constraint.get("rsc-role"))
                       & nodes_of(placed, cib, constraint.get("with-rsc"), constraint.get("with-rsc-role")))
                  for placed in (expected, actual)]
        if "INFINITY" in constraint.get("score", "") and shares[0] != shares[1]:
            differences.append(constraint.get("id"))
    return "agrees" if not differences else "differs: " + " ".join(differences)


def simulate(path, configuration, report):
    nodes = re.findall(r"(?m)^\[node (.*)\]$", configuration)
    with subprocess.Popen([BUILD / "service/demo/cluster-demo", "--quiet", f"--nodes={len(nodes)}"], text=True,
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE) as demo:
        os.environ["CLUSTER_BUS_ADDRESS"] = demo.stdout.readline().strip()
        must("group", "offline", "--yes", *must("group", "list", "-g", "Name").splitlines())
        for old, new in zip(must("node", "list", "-g", "Name").splitlines(), nodes):
            must("node", "rename", old, new)
        must("config", "apply", "-", "--yes", f"--confirm={must('cluster', 'show', '-g', 'Name').strip()}",
             given=configuration)
        if not path.with_suffix(".summary").exists():
            return "applies"
        cib = ElementTree.parse(path).getroot()
        online, expected = read_summary(path.with_suffix(".summary").read_text())
        copy_state(cib, nodes, online, report)
        return "applies, " + compare(cib, expected, read_placement())


def main():
    for path in map(Path, sys.argv[2:]):
        converted = cluster("config", "from-pacemaker", path)
        try:
            report = json.loads(cluster("config", "from-pacemaker", path, "--json").stdout)
            outcome = simulate(path, converted.stdout, report)
        except (RuntimeError, ValueError) as error:
            outcome = f"fails: {error}"
        print(f"{path.stem}: exit {converted.returncode}, {outcome}", flush=True)


if __name__ == "__main__":
    main()

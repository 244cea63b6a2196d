#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Measures how long a failover takes to decide: 16 nodes, one of which dies with 3000 resources in 200 groups.

usage: decision.py FIGURES.json TEST_PROGRAM

A lab machine n1 with Pacemaker is up; TEST_PROGRAM is test-engine-team-scale, which does the same with Cluster Server's engine.
"""
import json
import pathlib
import re
import statistics
import subprocess
import sys

from lab_machine import Machine

NODES, GROUPS, SIZE = 16, 200, 15
REPEATS = 5
KEY = "1:0:{0}:00000000-0000-4000-8000-000000000000"


def operation(name, node, verb, interval, code):
    key = KEY.format(code)
    return (f'<lrm_rsc_op id="{name}_last_{interval}" operation_key="{name}_{verb}_{interval}" operation="{verb}" crm_feature_set="3.16.2" '
            f'transition-key="{key}" transition-magic="0:{code};{key}" exit-reason="" on_node="{node}" call-id="1" rc-code="{code}" '
            f'op-status="0" interval="{interval}"/>')


def state(number):
    """What is known of a node: the last one has everything, and is lost."""
    node, is_lost = f"n{number}", number == NODES
    history = "".join(
        f'<lrm_resource id="d{i}" class="ocf" provider="heartbeat" type="Dummy">'
        + (operation(f"d{i}", node, "start", 0, 0) + operation(f"d{i}", node, "monitor", 10000, 0) if is_lost
           else operation(f"d{i}", node, "monitor", 0, 7)) + "</lrm_resource>" for i in range(GROUPS * SIZE))
    presence = 'in_ccm="false" crmd="offline" join="down"' if is_lost else 'in_ccm="true" crmd="online" join="member"'
    return (f'<node_state id="{number}" uname="{node}" {presence} expected="member"><lrm id="{number}"><lrm_resources>{history}'
            "</lrm_resources></lrm></node_state>")


def primitive(number):
    return (f'<primitive id="d{number}" class="ocf" provider="heartbeat" type="Dummy"><operations>'
            f'<op id="d{number}-monitor" name="monitor" interval="10s"/></operations></primitive>')


def configuration():
    groups = "".join(f'<group id="g{i}">{"".join(primitive(i * SIZE + j) for j in range(SIZE))}</group>' for i in range(GROUPS))
    nodes = "".join(f'<node id="{i}" uname="n{i}"/>' for i in range(1, NODES + 1))
    return ('<cib crm_feature_set="3.16.2" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">'
            '<configuration><crm_config><cluster_property_set id="options"><nvpair id="fencing" name="stonith-enabled" value="false"/>'
            f"</cluster_property_set></crm_config><nodes>{nodes}</nodes><resources>{groups}</resources><constraints/>"
            '<rsc_defaults><meta_attributes id="defaults"><nvpair id="stickiness" name="resource-stickiness" value="100"/></meta_attributes>'
            f'</rsc_defaults></configuration><status>{"".join(state(i) for i in range(1, NODES + 1))}</status></cib>')


def measure_pacemaker():
    machine = Machine(1)
    folder = machine.path("/opt/bench/inputs")
    folder.mkdir(exist_ok=True)
    (folder / "lost.xml").write_text(configuration())
    program = ("import re, resource, subprocess\n"
               "said = subprocess.run(['crm_simulate', '--profile', '/opt/bench/inputs'], capture_output=True, text=True).stdout\n"
               "print(re.search(r'([0-9.]+) *sec', said).group(1), resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss)")
    taken = [machine.run("/usr/bin/python3", "-c", program).split() for _ in range(REPEATS)]
    return {"decide_ms": statistics.median(float(seconds) * 1000 for seconds, _memory in taken),
            "decide_mb": statistics.median(int(memory) / 1024 for _seconds, memory in taken)}


def measure_cluster_server(program):
    said = [subprocess.run([program], env={"CK_FORK": "no"}, capture_output=True, text=True, check=True).stdout for _ in range(REPEATS)]
    return {"decide_ms": statistics.median(float(re.search(r"([0-9.]+) ms to decide", text).group(1)) for text in said),
            "decide_clones_ms": statistics.median(float(re.findall(r"([0-9.]+) ms to decide", text)[1]) for text in said),
            "gossip_ms": statistics.median(sum(map(float, re.findall(r"([0-9.]+) ms to (?:say|hear)", text))) for text in said),
            "decide_mb": statistics.median(float(re.search(r"resources: ([0-9.]+) MB", text).group(1)) for text in said)}


def main():
    figures = {"pacemaker": measure_pacemaker(), "cluster-server": measure_cluster_server(sys.argv[2])}
    pathlib.Path(sys.argv[1]).write_text(json.dumps(figures, indent=2) + "\n")


if __name__ == "__main__":
    main()

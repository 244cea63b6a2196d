#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Checks that a CIB that converts with exit code 0 behaves as it does in Pacemaker. See README.md."""
import argparse
import collections
import copy
import os
import pathlib
import re
import subprocess
import sys
import tempfile
from xml.etree import ElementTree

import engine_side
import pacemaker_side
import random_cib

BUILD = pathlib.Path(os.environ.get("CLUSTER_BUILD_DIR", "build")).resolve()
PACEMAKER = BUILD / "pacemaker"
HEALTHY = 1000


class Difference(Exception):
    pass


def count_roles(placement):
    return collections.Counter((resource, is_primary) for resource, _, is_primary in placement)


def show(placement):
    return " ".join(f"{resource}@{node}{'*' * is_primary}" for resource, node, is_primary in sorted(placement))


def join_primaries(cib, report):
    """Returns a CIB that colocates the primaries which, as the report notes, now move together."""
    joined = copy.deepcopy(cib)
    for first, then in re.findall(r"The primaries of .(\S+). and .(\S+). now move together", " ".join(report.split())):
        ElementTree.SubElement(joined.find(".//constraints"), "rsc_colocation", {
            "id": f"join-{then}", "score": "INFINITY",
            "rsc": then, "rsc-role": "Promoted", "with-rsc": first, "with-rsc-role": "Promoted"})
    return joined


class Comparison:
    def __init__(self, cib, folder, report):
        cib = pacemaker_side.make_healthy(cib)
        self.cloned = {primitive.get("id") for parent in cib.find("resources") if parent.tag in ("clone", "master")
                       for primitive in parent.iter("primitive")}
        tested = {element.get("attribute") or element.get("score-attribute", "") for element in cib.iter()}
        self.links = sorted(name for name in tested if re.search("(?i)ping|ethmonitor", name))
        values = dict.fromkeys(self.links + sorted(f"master-{name}" for name in self.cloned), HEALTHY)
        self.healthy = {node.get("uname"): values for node in cib.iter("node")}
        self.scheduler = pacemaker_side.Scheduler(PACEMAKER, folder, join_primaries(cib, report))
        self.engine = engine_side.Engine(BUILD, folder, cib, self.healthy)

    def compare_placement(self, event, before, after, attributes):
        """The two may choose differently among equal nodes, if Pacemaker would accept the engine's choice."""
        expected = self.scheduler.settle(before, attributes)
        if after == expected:
            return
        untouched = {place for place in before & expected if place[0] not in self.cloned or place[2]}
        if count_roles(after) != count_roles(expected):
            problem = "other resources run"
        elif untouched - after:
            problem = "only the engine moves a resource"
        elif self.scheduler.settle(after, attributes) != after:
            problem = "Pacemaker would move a resource"
        else:
            return
        raise Difference(f"{event}: {problem}\n  before:    {show(before)}\n  Pacemaker: {show(expected)}\n"
                         f"  engine:    {show(after)}")

    def compare_order(self, event, before, times, attributes):
        for first, then in self.scheduler.list_orders(before, attributes):
            # The report says that nothing waits for the instances on other nodes.
            if first[2] != then[2] and any(name in self.cloned and verb in ("start", "stop")
                                           for name, verb, _ in (first, then)):
                continue
            if first in times and then in times and times[first][0] >= times[then][-1]:
                raise Difference(f"{event}: {' '.join(then)} does not wait for {' '.join(first)}")

    def compare_outage(self, begin, attributes, end):
        rest, during, after = self.engine.play(begin, end)
        for event, old, new, values in (begin, rest, during, attributes), (end, during, after, self.healthy):
            self.compare_placement(event, old.placement, new.placement, values)
            self.compare_order(event, old.placement, new.times, values)

    def compare_total_failure(self, resource):
        """Retries would keep moving the group, so they are turned off as the report advises."""
        events = [f"break-start {resource} {node}" for node in self.healthy] + [f"break {resource}"]
        before, after = (outcome.placement for outcome in self.engine.play("\n".join(events), retries=False))
        failed = pacemaker_side.failure_attributes(resource)
        expected = self.scheduler.settle(before, {node: values | failed for node, values in self.healthy.items()})
        if count_roles(after) != count_roles(expected):
            raise Difference(f"break {resource} everywhere\n  Pacemaker: {show(expected)}\n  engine:    {show(after)}")

    def change(self, node, values):
        return self.healthy | {node: self.healthy[node] | values}

    def run(self):
        rest, = self.engine.play()
        self.compare_placement("start", set(), rest.placement, self.healthy)
        for node in self.healthy if len(self.healthy) > 1 else []:
            survivors = {name: values for name, values in self.healthy.items() if name != node}
            self.compare_outage(f"power-off {node}", survivors, f"power-on {node}")
            for link in self.links:
                self.compare_outage(f"attribute {node} {link} 0", self.change(node, {link: 0}),
                                    f"attribute {node} {link} {HEALTHY}")
        for resource in sorted({place[0] for place in rest.placement}):
            before, after = (outcome.placement for outcome in self.engine.play(f"break {resource}"))
            _, node = min((not is_primary, node) for name, node, is_primary in before if name == resource)
            self.compare_placement(f"break {resource} on {node}", before, after,
                                   self.change(node, pacemaker_side.failure_attributes(resource)))
            if resource not in self.cloned:
                self.compare_total_failure(resource)


def check(name, cib, is_verbose):
    converted = engine_side.convert(BUILD, cib)
    if converted.returncode == 12:
        return "losses"
    converted.check_returncode()
    with tempfile.TemporaryDirectory() as folder:
        comparison = Comparison(cib, pathlib.Path(folder), converted.stderr)
        try:
            comparison.run()
            return "same"
        except Difference as difference:
            print(f"{name}: {difference}", flush=True)
        except subprocess.CalledProcessError as error:
            print(f"{name}: {error.cmd[0].name} fails: {error.stderr.decode()}", flush=True)
    if is_verbose:
        ElementTree.indent(cib)
        print(ElementTree.tostring(cib, encoding="unicode"), converted.stdout, comparison.engine.transcript, sep="\n")
    return "different"


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seeds", default="0:0", metavar="FIRST:END", help="generate a CIB from each of these seeds")
    parser.add_argument("--verbose", action="store_true", help="print the CIB and the transcript of a difference")
    parser.add_argument("files", nargs="*", metavar="CIB")
    options = parser.parse_args()
    os.environ["CLUSTER_PACEMAKER_PROGRAM"] = str(BUILD / "cli/pacemaker/cluster-from-pacemaker")
    if subprocess.call([pathlib.Path(__file__).with_name("unpack-scheduler.sh"), PACEMAKER]) != 0:
        print("cannot download Debian's pacemaker-cli-utils")
        return 77
    cibs = {f"seed {seed}": random_cib.generate(seed) for seed in range(*map(int, options.seeds.split(":")))}
    cibs |= {name: ElementTree.parse(name).getroot() for name in options.files}
    counts = collections.Counter(check(name, cib, options.verbose) for name, cib in cibs.items())
    print(f"{len(cibs)} CIBs: {counts['losses']} with losses, {counts['same']} same, {counts['different']} different")
    return 1 if counts["different"] or not counts["same"] else 0


if __name__ == "__main__":
    sys.exit(main())

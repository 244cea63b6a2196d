#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Measures what the same work costs in a small and in a large cluster, on a lab that has just been booted.

usage: growth.py FIGURES.json SMALL LARGE

SMALL and LARGE are numbers of resources.
"""
import json
import pathlib
import sys
import time
from collections.abc import Callable

import processes
from lab_machine import Machine, now
from node_bus import GLib
from power_switch import PowerSwitch
from scale import REST_S, Figures, check_applications
from scale_cluster import CLUSTER, GROUP_SIZE, ScaleCluster, measure_cpu_percent, read_processes

MOVES = 10
# The service removes a job this long after it has ended.
JOB_KEPT_S = 60
CHAIN = [f"important-{index}" for index in range(5)]


def read_cpu(machines: list[Machine]) -> dict[tuple[str, str], float]:
    """Seconds by process. The monitors' kernel time is left out, because the nodes of a lab share one kernel."""
    seconds = {}
    for (kind, process), text in read_processes(machines, "stat").items():
        user, system = map(int, text.rpartition(")")[2].split()[11:13])
        if kind != "corosync":
            seconds[kind, process] = (user + (system if kind == "service" else 0)) / processes.TICKS
    return seconds


def measure_cost_ms(cluster: ScaleCluster, machines: list[Machine], action: Callable[[], object]) -> float:
    """The CPU time of action() and of the work that follows it, summed over the machines."""
    cluster.await_rest()
    before = read_cpu(machines)
    action()
    cluster.await_rest()
    return 1000 * sum(seconds - before.get(process, 0) for process, seconds in read_cpu(machines).items())


def create_important_group(cluster: ScaleCluster) -> None:
    """Each of its resources depends on the previous one. It takes the place of one ordinary group."""
    properties = {"Priority": GLib.Variant("u", 3000), "FailoverThreshold": GLib.Variant("u", 1000)}
    private = {"CommandLine": GLib.Variant("s", "/bin/sleep infinity")}
    resources = [(name, "generic-application", CHAIN[index - 1] if index else "", {}, private)
                 for index, name in enumerate(CHAIN)]
    cluster.observer.call(CLUSTER, "org.cluster.Cluster", "CreateApplication", GLib.Variant(
        "(sa{sv}a(sssa{sv}a{sv})a{sv})", ("important", properties, resources, {})))
    cluster.observer.read_groups()


def move(cluster: ScaleCluster, group: str, target: Machine) -> None:
    if cluster.machines[0].run("cluster", "group", "show", group, "-g", "OwnerNode").strip() != target.name:
        cluster.machines[0].run("cluster", "group", "move", group, target.name)


def move_back_and_forth(cluster: ScaleCluster) -> None:
    for number in range(MOVES):
        cluster.machines[0].run("cluster", "group", "move", "g1", cluster.machines[1 - number % 2].name)
        time.sleep(1.5)  # work that a change leaves for later counts too


def list_starts(cluster: ScaleCluster, since: float) -> list[str]:
    """The names of the resources that have come online, in the order of their owners' reports."""
    events: list[dict[str, object]] = []
    while True:
        wanted = {"kind": GLib.Variant("s", "resource-online"), "limit": GLib.Variant("u", 1000),
                  "since": GLib.Variant("t", int(since * 1e6)),
                  "after": GLib.Variant("t", events[-1]["id"] if events else 1)}
        more, = cluster.observer.call(CLUSTER, "org.cluster.Cluster", "Events", GLib.Variant("(a{sv})", (wanted,)))
        if not more:
            return [str(event["name"]) for event in sorted(events, key=lambda event: event["time"])]
        events += more


def measure_failover(cluster: ScaleCluster, figures: Figures) -> Machine:
    """Returns the node that was lost."""
    victim, _moved = cluster.choose_victim(is_coordinator=False)
    move(cluster, "important", victim)
    survivors = [machine for machine in cluster.machines if machine is not victim]
    moved = sum(machine is victim for machine, _process in cluster.list_applications())
    cluster.await_rest()
    began = now()
    figures["failover"] = measure_cost_ms(cluster, survivors, lambda: cluster.lose(victim)) / moved
    starts = list_starts(cluster, began)
    if len(starts) != moved:
        raise RuntimeError(f"{moved} resources had to fail over, but {len(starts)} starts were recorded")
    figures["ahead"] = 100 * sum(name not in CHAIN for name in starts[:starts.index(CHAIN[-1])]) / (moved - len(CHAIN))
    return victim


def measure_size(cluster: ScaleCluster, figures: Figures, size: int) -> Machine:
    count = size - GROUP_SIZE + len(CHAIN)
    cluster.create(size)
    figures["start"] = measure_cost_ms(cluster, cluster.machines, cluster.bring_online) / count
    check_applications(cluster, count)
    time.sleep(JOB_KEPT_S)
    figures["idle"] = measure_cpu_percent(cluster.machines, REST_S)["service"]
    move(cluster, "g1", cluster.machines[0])
    figures["move"] = measure_cost_ms(cluster, cluster.machines, lambda: move_back_and_forth(cluster)) / MOVES
    victim = measure_failover(cluster, figures)
    check_applications(cluster, count)
    return victim


def main() -> None:
    path, small, large = pathlib.Path(sys.argv[1]), int(sys.argv[2]), int(sys.argv[3])
    sizes = {small: Figures(), large: Figures()}
    cluster = ScaleCluster()
    PowerSwitch(cluster.machines)
    cluster.form()
    cluster.configure()
    create_important_group(cluster)
    cluster.bring_back(measure_size(cluster, sizes[small], small))
    cluster.take_offline()
    measure_size(cluster, sizes[large], large)
    path.write_text(json.dumps(sizes, indent=2) + "\n")


if __name__ == "__main__":
    main()

#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Measures a cluster of all nodes of a lab that has just been booted, and adds the figures to a JSON file.

usage: scale.py FIGURES.json RESOURCES...

The nodes are joined once. The cluster is then measured with each number of resources, which must be ascending.
"""
import json
import pathlib
import sys
import time

from lab_machine import now
from power_switch import PowerSwitch
from scale_cluster import ScaleCluster, measure_cpu

# Each node repeats its status once a minute.
REST_S = 60


class Figures(dict):
    """The figures of one size. Each is printed when it is known, because a run takes minutes."""

    def __setitem__(self, name, value):
        print(f"{time.strftime('%H:%M:%S')} {name} {value:.2f}", file=sys.stderr, flush=True)
        super().__setitem__(name, value)


def check_applications(cluster, count):
    running = cluster.list_applications()
    if len(running) != count:
        raise RuntimeError(f"{count} resources are reported online, but {len(running)} applications run")
    return running


def measure_start(cluster, figures, name, start):
    """The time until all groups are online, and the CPU time until the last probe has ended too."""
    def start_and_settle():
        figures[name] = start()
        cluster.await_rest()
    figures[name + "_cpu"] = sum(measure_cpu(cluster.machines, start_and_settle).values())


def measure_failover(cluster, figures, count, is_coordinator):
    suffix = "_coordinator" if is_coordinator else ""
    victim, figures["moved" + suffix] = cluster.choose_victim(is_coordinator)
    unaffected = {process for process in check_applications(cluster, count) if process[0] is not victim}
    figures["detection" + suffix], figures["failover" + suffix] = cluster.lose(victim)
    if not unaffected <= check_applications(cluster, count):
        raise RuntimeError(f"the loss of {victim} restarted resources on other nodes")
    figures["rejoin" + suffix] = cluster.bring_back(victim)
    cluster.await_rest()


def measure_size(cluster, figures, count):
    cluster.take_offline()
    cluster.create(count)
    cluster.await_rest()
    began = now()
    measure_start(cluster, figures, "online", cluster.bring_online)
    check_applications(cluster, count)
    for name, value in cluster.measure_rest(REST_S).items():
        figures[name] = value
    false_losses = cluster.count_events("node-lost", began)
    cluster.shut_down()
    began = now()
    measure_start(cluster, figures, "cold_start", cluster.start_cold)
    measure_failover(cluster, figures, count, is_coordinator=False)
    measure_failover(cluster, figures, count, is_coordinator=True)
    figures["false_losses"] = false_losses + cluster.count_events("node-lost", began) - 2


def main():
    path = pathlib.Path(sys.argv[1])
    sizes = json.loads(path.read_text()) if path.exists() else {}
    cluster = ScaleCluster()
    PowerSwitch(cluster.machines)
    joined = cluster.form()
    cluster.configure()
    for count in map(int, sys.argv[2:]):
        figures = sizes[f"{len(cluster.machines)}x{count}"] = Figures()
        figures["join"] = joined
        try:
            measure_size(cluster, figures, count)
        finally:
            path.write_text(json.dumps(sizes, indent=2) + "\n")


if __name__ == "__main__":
    main()

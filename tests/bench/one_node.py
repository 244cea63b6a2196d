#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs in a lab node: measures one side after the other and prints the figures as JSON.

usage: one_node.py [--quick] pacemaker|cluster-server...
"""
import json
import statistics
import sys
import time

from cluster_server import ClusterServer
from pacemaker import Pacemaker

REST_SECONDS = 20


def say(text):
    print(f"{time.strftime('%H:%M:%S')} {text}", file=sys.stderr, flush=True)


def median_online(side, count, times, create=True, **kind):
    """Median of several times from the request until all are online."""
    if create:
        side.create(count, **kind)
    took = []
    for number in range(times):
        if number > 0:
            side.take_offline()
        took.append(side.bring_online(count))
        say(f"{side.name}: {count} online in {took[-1]:.2f} s")
    return statistics.median(took)


def measure_pacemaker(quick):
    side = Pacemaker()
    figures = {}
    side.start()
    figures["memory_empty_mb"] = side.memory_mb()
    figures["changes_empty"] = statistics.median(side.changes_per_second(200) for _ in range(3))
    side.create(1, "1s")
    side.bring_online(1)
    figures["restart_ms"] = statistics.median(side.kill_one_ms(phase / 5) for phase in range(5))
    side.delete_all()
    # The first start after it was set up is slower than all others: not counted.
    median_online(side, 100, 1)
    side.take_offline()
    figures["ocf_100_s"] = median_online(side, 100, 3, create=False)
    side.delete_all()
    if not quick:
        figures["ocf_1000_s"] = median_online(side, 1000, 1)
        figures["memory_1000_mb"] = side.memory_mb()
        figures["changes_1000"] = statistics.median(side.changes_per_second(50) for _ in range(3))
        figures["plan_ms"] = statistics.median(side.plan_ms() for _ in range(5))
        figures["cpu_managers_percent"], figures["cpu_agents_percent"] = side.cpu_percent(REST_SECONDS)
    side.stop()
    return figures


def measure_cluster_server(quick):
    side = ClusterServer()
    figures = {}
    side.start()
    figures["memory_empty_mb"] = side.memory_mb()
    figures["changes_empty"] = statistics.median(side.changes_per_second(3000) for _ in range(3))
    side.create_victim()
    figures["restart_ms"] = statistics.median(side.kill_one_ms(phase / 5) for phase in range(5))
    side.delete_victim()
    figures["ocf_100_s"] = median_online(side, 100, 3)
    side.delete_all()
    if not quick:
        figures["native_1000_s"] = median_online(side, 1000, 3, type_name="generic-application")
        figures["memory_1000_mb"] = side.memory_mb()
        figures["changes_1000"] = statistics.median(side.changes_per_second(3000) for _ in range(3))
        figures["plan_ms"] = statistics.median(side.plan_ms() for _ in range(5))
        figures["plan_group_ms"] = statistics.median(side.plan_ms(1) for _ in range(5))
        figures["explain_ms"] = statistics.median(side.explain_ms() for _ in range(5))
        figures["cpu_native_percent"], _applications = side.cpu_percent(REST_SECONDS)
        side.delete_all()
        figures["ocf_1000_s"] = median_online(side, 1000, 1)
        figures["memory_ocf_1000_mb"] = side.memory_mb()
        figures["cpu_managers_percent"], figures["cpu_agents_percent"] = side.cpu_percent(REST_SECONDS)
        side.delete_all()
    side.stop()
    return figures


SIDES = {"pacemaker": measure_pacemaker, "cluster-server": measure_cluster_server}


def main():
    quick = "--quick" in sys.argv
    figures = {}
    for name in [argument for argument in sys.argv[1:] if argument in SIDES] or list(SIDES):
        say(f"measuring {name}")
        figures[name] = SIDES[name](quick)
    json.dump(figures, sys.stdout, indent=2)
    print()


if __name__ == "__main__":
    main()

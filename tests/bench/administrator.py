#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Measures the window of Cluster Administrator on a demo cluster of three nodes with 10,000 resources,
and its idle overview on one of 16 nodes and 500 groups with about 1,500 resources.

usage: administrator.py FIGURES.json BUILD_DIRECTORY [--quick]
"""
import contextlib
import json
import os
import pathlib
import statistics
import subprocess
import sys
import time

RESOURCES = 10000
RUNS = 5
# One of the first in the list; nothing depends on it.
RESOURCE = "application-10-10"
IDLE_NODES = 16
IDLE_GROUPS = 500
IDLE_S = 60


def run(build, address, *arguments):
    here = pathlib.Path(__file__).parent
    environment = dict(os.environ, CLUSTER_BUS_ADDRESS=address, GSETTINGS_BACKEND="memory", GSETTINGS_SCHEMA_DIR=f"{build}/data/administrator",
                       GDK_DEBUG="", GTK_A11Y="none", LC_ALL="C.UTF-8")
    environment.pop("CLUSTER_BUS", None)
    output = subprocess.run(["bash", here.parent / "admin-gui/with-display.sh", "dbus-run-session", "--", f"{build}/tests/bench/bench-administrator",
                             *arguments], env=environment, stdout=subprocess.PIPE, check=True, encoding="utf-8").stdout
    return json.loads(output)


@contextlib.contextmanager
def start_demo(build, *options):
    began = time.monotonic()
    # It ends with its standard input.
    with subprocess.Popen([f"{build}/service/demo/cluster-demo", "--quiet", *options], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                          encoding="utf-8") as demo:
        address = demo.stdout.readline().strip()
        print(f"the demo is ready after {time.monotonic() - began:.0f} s", file=sys.stderr)
        yield address
        demo.stdin.close()


def measure_idle(build):
    with start_demo(build, "--nodes", str(IDLE_NODES), "--groups", str(IDLE_GROUPS)) as address:
        figures = run(build, address, "--idle", str(IDLE_S))
    print(figures, file=sys.stderr)
    # Two of the demo's examples are not online: one is offline, and one has failed.
    if figures["nodes_up"] != IDLE_NODES or figures["groups_online"] < IDLE_GROUPS - 2:
        sys.exit(f"the demo has not settled: {figures['nodes_up']} nodes are up, and {figures['groups_online']} groups are online")
    return figures["idle_percent"]


def main():
    path, build = pathlib.Path(sys.argv[1]), os.path.abspath(sys.argv[2])
    with start_demo(build, "--resources", str(RESOURCES)) as address:
        runs = [run(build, address, str(RESOURCES), RESOURCE) for _ in range(1 if "--quick" in sys.argv else RUNS)]
    for figures in runs:
        print(figures, file=sys.stderr)
    ours = {key: statistics.median(figures[key] for figures in runs) for key in runs[0]}
    ours["idle_percent"] = measure_idle(build)
    figures = {"cluster-server": ours}
    if os.getloadavg()[0] > 2 * os.cpu_count():
        figures["remark"] = (f"Other work kept the processors busy meanwhile: of its time the program worked {ours['window_work_s']:.2f} s until the first "
                             f"window, and {ours['list_work_s']:.1f} s until the list.")
    path.write_text(json.dumps(figures, indent=1), encoding="utf-8")


if __name__ == "__main__":
    main()

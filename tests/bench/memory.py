#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Measures clusterd's memory at rest in a lab that has just been booted, and adds the figure to a JSON file.

usage: memory.py FIGURES.json VERSION RESOURCES

VERSION says which tree the nodes run: `current` or `baseline`.
"""
import json
import pathlib
import sys

from power_switch import PowerSwitch
from scale import REST_S, check_applications
from scale_cluster import ScaleCluster


def main() -> None:
    path, version, count = pathlib.Path(sys.argv[1]), sys.argv[2], int(sys.argv[3])
    figures = json.loads(path.read_text()) if path.exists() else {}
    cluster = ScaleCluster()
    PowerSwitch(cluster.machines)
    cluster.form()
    cluster.configure()
    cluster.create(count)
    cluster.await_rest()
    cluster.bring_online()
    cluster.await_rest()
    check_applications(cluster, count)
    figures.update({"resources": count, version: cluster.measure_rest(REST_S)["memory_service"]})
    path.write_text(json.dumps(figures, indent=2) + "\n")


if __name__ == "__main__":
    main()

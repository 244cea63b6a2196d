#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Measures what a small and a large checkpoint cost, on a lab of two nodes that has just been booted.

usage: checkpoints.py FIGURES.json SMALL LARGE

SMALL and LARGE are numbers of files. Each has 1.5 kB, and a directory holds 100. An edit appends a line to one file.
The CPU time is that of clusterd and the resource monitors, and includes the polling that goes on meanwhile.
"""
import json
import pathlib
import random
import statistics
import sys
import time

from lab_machine import Machine, wait_for
from scale_cluster import ScaleCluster, read_processes

EDITS = 3
# A standby polls this often. At the first poll after it has written files, it reads them again.
STANDBY_POLL_S = 5


def read_cpu(machine: Machine) -> dict[str, float]:
    """Seconds by process. The ticks in /proc are too coarse, so this reads the clock of clock_getcpuclockid(3)."""
    return {process: time.clock_gettime(~int(process) << 3 | 2)
            for kind, process in read_processes([machine], "stat") if kind != "corosync"}


def spent_ms(machine: Machine, before: dict[str, float]) -> float:
    return 1000 * sum(seconds - before.get(process, 0) for process, seconds in read_cpu(machine).items())


def await_copy(owner: Machine, standby: Machine, name: str) -> None:
    wanted, copy = owner.path(name).read_bytes(), standby.path(name)
    wait_for(lambda: copy.exists() and copy.read_bytes() == wanted, 60, f"the copy of {name}", 0.1)


def measure_edit(owner: Machine, standby: Machine, name: str) -> tuple[float, float]:
    on_owner, on_standby = read_cpu(owner), read_cpu(standby)
    with owner.path(name).open("a") as file:
        file.write("edited\n")
    await_copy(owner, standby, name)
    time.sleep(1)
    owner_ms = spent_ms(owner, on_owner)
    time.sleep(STANDBY_POLL_S)
    return owner_ms, spent_ms(standby, on_standby)


def measure_size(owner: Machine, standby: Machine, count: int) -> dict[str, float]:
    top = f"/etc/bench-{count}"
    names = [f"{top}/{number // 100:03}/site-{number:05}.conf" for number in range(count)]
    generator = random.Random(count)
    for path in map(owner.path, names):
        path.parent.mkdir(mode=0o755, parents=True, exist_ok=True)
        path.write_text(generator.randbytes(750).hex())
    owner.run("cluster", "resource", "add-checkpoint", "app", top)
    await_copy(owner, standby, names[-1])
    time.sleep(STANDBY_POLL_S + 2)
    edits = [measure_edit(owner, standby, name) for name in generator.sample(names, EDITS)]
    before = read_cpu(owner)
    time.sleep(STANDBY_POLL_S)
    idle = spent_ms(owner, before) / STANDBY_POLL_S / 10
    owner.run("cluster", "resource", "remove-checkpoint", "app", top)
    on_owner, on_standby = map(statistics.median, zip(*edits))
    return {"owner": on_owner, "standby": on_standby, "idle": idle}


def main() -> None:
    cluster = ScaleCluster()
    cluster.form()
    owner, standby = cluster.machines
    owner.run("cluster", "cluster", "set", "Detection=relaxed")
    owner.run("cluster", "group", "create", "bench")
    owner.run("cluster", "resource", "create", "app", "--group=bench", "--type=generic-application",
              "CommandLine=/bin/sleep infinity")
    owner.run("cluster", "group", "move", "bench", owner.name)
    owner.run("cluster", "group", "online", "bench")
    sizes = {count: measure_size(owner, standby, int(count)) for count in sys.argv[2:]}
    pathlib.Path(sys.argv[1]).write_text(json.dumps(sizes, indent=2) + "\n")


if __name__ == "__main__":
    main()

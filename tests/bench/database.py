#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Measures replicated PostgreSQL on three lab nodes that are up, under a client that commits numbered rows.

usage: database.py FIGURES.json [--quick] [--runs=N] [--faults=N] [SIDE]...

The sides are cluster-server, pacemaker-tuned, pacemaker, patroni and patroni-tuned. All are measured unless some are
named. Each outage is measured --runs times (5), and Cluster Server then gets --faults further faults (50).
--quick stands for --runs=1 --faults=4.
"""
import argparse
import json
import os
import pathlib
import random
import subprocess
import time
from typing import Any

from database_sides import ADDRESS, ClusterServer, Paf, Patroni, Side, TunedPaf, TunedPatroni, get_address
from lab_machine import BASE, CONTROL, LAB, Machine, now, wait_for
from power_switch import PowerSwitch
from three_nodes import say

SIDES = {"cluster-server": ClusterServer, "pacemaker-tuned": TunedPaf, "pacemaker": Paf, "patroni": Patroni,
         "patroni-tuned": TunedPatroni}
SWITCHES = f"cl-{LAB}-switches"
CLIENT = ["ip", "netns", "exec", SWITCHES, str(CONTROL.parent / "row_client.py")]
SCHEMA = "CREATE ROLE app LOGIN PASSWORD 'app'; CREATE TABLE numbers (n bigint); GRANT ALL ON numbers TO app"


class Measurement:
    """One side. The client is attached to the switch, so it reaches every node also during a partition."""

    def __init__(self, side: Side) -> None:
        self.side = side
        self.path = BASE / f"rows-{type(side).__name__}"
        self.path.write_text("")
        self.log = self.path.open()
        self.partial = ""
        self.commits: list[tuple[int, float]] = []  # the timeline and the time of each acknowledgement
        self.random = random.Random(1)
        side.sql(side.settle(), SCHEMA)
        self.client = subprocess.Popen([*CLIENT, "write", str(self.path), ADDRESS, *map(get_address, side.machines)])

    def read_commits(self) -> list[tuple[int, float]]:
        """Those that came through the virtual IP address, if the side has one."""
        *lines, self.partial = (self.partial + self.log.read()).split("\n")
        for address, timeline, _began, ended, number in map(str.split, lines):
            if number != "0" and (address == ADDRESS or not self.side.has_address):
                self.commits.append((int(timeline), float(ended)))
        return self.commits

    def begin(self) -> tuple[Machine, int]:
        """Waits for a healthy cluster, and then for a random time, so that no polling is in step with the faults."""
        primary = self.side.settle()
        time.sleep(self.random.uniform(1, 3))
        count = len(self.read_commits())
        wait_for(lambda: len(self.read_commits()) > count, 60, "the client to commit", 0.05)
        return primary, len(self.commits) - 1

    def await_outage(self, since: int) -> float:
        """From the last commit on the old primary to the first on the new one."""
        timeline = self.commits[since][0]
        wait_for(lambda: self.read_commits()[-1][0] > timeline, 300, "a commit on the new primary", 0.1)
        return (min(when for later, when in self.commits[since:] if later > timeline)
                - max(when for same, when in self.commits[since:] if same == timeline))

    def switch_over(self) -> float:
        primary, since = self.begin()
        self.side.switch_over(primary, self.random.choice(self.side.list_successors(primary)))
        return self.await_outage(since)

    def cut_power(self) -> float:
        """The cables go first, or the host's kernel would tell the peers that the connections have ended."""
        victim, since = self.begin()
        subprocess.run(["ip", "-n", SWITCHES, "-batch", "-"], text=True, check=True,
                       input="".join(f"link set {victim.name}-{cable} down\n" for cable in (0, 1)))
        victim.cut_power()
        outage = self.await_outage(since)
        self.side.bring_back(victim)
        return outage

    def partition(self) -> float:
        victim, since = self.begin()
        others = ",".join(machine.name for machine in self.side.machines if machine is not victim)
        subprocess.run([CONTROL, "partition", victim.name, others], check=True)
        outage = self.await_outage(since)
        subprocess.run([CONTROL, "heal-all"], check=True)
        if victim.init is None:
            self.side.bring_back(victim)
        return outage

    def repeat(self, figures: dict[str, Any], name: str, faults: list[str]) -> None:
        figures[name] = []
        for fault in faults:
            figures[name].append(getattr(self, fault)())
            figures.setdefault("load", []).append(os.getloadavg()[0])
            say(f"{self.side.name}: {name} {len(figures[name])}: {fault} {figures[name][-1]:.2f} s")

    def verify(self) -> dict[str, int]:
        address = get_address(self.side.settle())
        result = subprocess.run([*CLIENT, "verify", str(self.path), address], text=True, stdout=subprocess.PIPE)
        say(f"{self.side.name}: {result.stdout.strip()}")
        return {name: int(value) for name, value in (word.split("=") for word in result.stdout.split())}


def measure(side: Side, runs: int, faults: int, figures: dict[str, Any]) -> None:
    side.start()
    measurement = Measurement(side)
    try:
        if type(side) is not TunedPaf:
            measurement.repeat(figures, "switchover", ["switch_over"] * runs)
        measurement.repeat(figures, "power_cut", ["cut_power"] * runs)
        if isinstance(side, ClusterServer):
            side.settle()
            side.set_fence_devices([])
            measurement.repeat(figures, "unfenced", ["cut_power"] * runs)
            side.settle()
            side.set_fence_devices(["switch"])
            measurement.repeat(figures, "faults", (["cut_power", "partition"] * faults)[:faults])
        figures.update(measurement.verify())
    finally:
        measurement.client.terminate()
        measurement.client.wait()
    side.stop()


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("path", type=pathlib.Path)
    parser.add_argument("--quick", action="store_true")
    parser.add_argument("--runs", type=int, default=5)
    parser.add_argument("--faults", type=int, default=50)
    arguments, names = parser.parse_known_args()
    path = arguments.path
    runs, faults = (1, 4) if arguments.quick else (arguments.runs, arguments.faults)
    figures = json.loads(path.read_text()) if path.exists() else {}
    machines = [Machine(number) for number in (1, 2, 3)]
    PowerSwitch(machines)
    subprocess.run(["ip", "-n", SWITCHES, "address", "replace", "10.77.1.200/24", "dev", "switch0"], check=True)
    for name in [name for name in SIDES if name in names] or list(SIDES):
        figures[name] = {"began": now()}
        try:
            measure(SIDES[name](machines), runs, faults, figures[name])
        finally:
            path.write_text(json.dumps(figures, indent=2) + "\n")


if __name__ == "__main__":
    main()

#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Measures a cluster of three lab machines that are up, one side after the other, and keeps the figures as JSON.

usage: three_nodes.py FIGURES.json [--quick] [pacemaker|cluster-server]... [PART]...

PART: failover, many, move, online, thousand, start, writes, fenced; all of them unless named. What was measured earlier stays in the file.
--quick measures each once, and nothing with 1000 resources.
"""
import json
import pathlib
import statistics
import sys
import time

from lab_machine import UNDISTURBED_S, Machine
from power_switch import PowerSwitch
from three_cluster_server import ThreeClusterServer
from three_pacemaker import ThreePacemaker

REPEATS = 5
PAIRED_REPEATS = 15
# A single move and its agent calls each vary by 10 % or more.
MOVE_REPEATS = 45
SIDES = {"pacemaker": ThreePacemaker, "cluster-server": ThreeClusterServer}


def say(text):
    print(f"{time.strftime('%H:%M:%S')} {text}", file=sys.stderr, flush=True)


def measure_sync_ms(machine):
    """What it takes there to have 4 KiB more on the disk."""
    program = ("import os, time, statistics\nfile = os.open('/var/lib/sync-test', os.O_WRONLY | os.O_CREAT | os.O_APPEND)\ntook = []\n"
               "for _ in range(300):\n  began = time.monotonic(); os.write(file, bytes(4096)); os.fdatasync(file)\n"
               "  took.append(time.monotonic() - began)\nos.unlink('/var/lib/sync-test')\nprint(statistics.median(took) * 1000)")
    return float(machine.run("/usr/bin/python3", "-c", program))


def measure_round_trip_ms(here, there):
    """Between two machines: a datagram and its answer."""
    port = 47110
    echo = f"import socket\ns = socket.socket(type=socket.SOCK_DGRAM)\ns.bind(('', {port}))\nprint(flush=True)\nwhile True: s.sendto(*s.recvfrom(99))"
    ask = (f"import socket, statistics, time\ns = socket.socket(type=socket.SOCK_DGRAM)\ns.connect(('{there.name}', {port}))\ntook = []\n"
           "for _ in range(300):\n  began = time.monotonic(); s.send(b'.'); s.recv(99); took.append(time.monotonic() - began)\n"
           "print(statistics.median(took) * 1000)")
    answering = there.start_command("/usr/bin/python3", "-c", echo)
    answering.stdout.readline()
    took = float(here.run("/usr/bin/python3", "-c", ask))
    there.run("pkill", "-f", f"s.bind.*{port}")
    answering.wait()
    return took


class Measurement:
    """One side; all figures are seconds unless their name says otherwise."""

    def __init__(self, side, figures, is_quick):
        self.side = side
        self.figures = figures
        self.repeats = 1 if is_quick else REPEATS
        self.is_quick = is_quick
        self.agent_times = {}
        # The host's speed drifts, so short measurements alternate with their agent calls, and are repeated more often.
        self.paired_repeats = PAIRED_REPEATS if isinstance(side, ThreeClusterServer) and not is_quick else self.repeats
        self.move_repeats = MOVE_REPEATS if self.paired_repeats == PAIRED_REPEATS else self.repeats

    def keep(self, name, measure, repeats=None):
        """With what the side says came later, by its suffix."""
        taken = {}
        for _ in range(repeats or self.repeats):
            self.side.later = {}
            took = measure()
            for suffix, later in {"": 0, **self.side.later}.items():
                taken.setdefault(name + suffix, []).append(took + later)
            say(f"{self.side.name}: " + ", ".join(f"{key} {values[-1]:.3f}" for key, values in taken.items()))
        for key, values in taken.items():
            self.figures[key] = statistics.median(values)
            self.figures[key + "_all"] = values

    def time_agents(self, part):
        """Makes Cluster Server's agent calls for that part without a cluster, and adds their time to the figures."""
        if not isinstance(self.side, ThreeClusterServer):
            return
        time.sleep(UNDISTURBED_S)
        # As a service of the node, the calls get the same share of the processors as the cluster's.
        command = ["systemd-run", "--quiet", "--wait", "--pipe", "/usr/bin/python3", "/opt/bench/agents_alone.py", part]
        self.agent_times.setdefault(part, []).append(float(self.side.machines[0].run(*command)))
        say(f"{self.side.name}: {part}_agents {self.agent_times[part][-1]:.3f}")

    def compare_with_agents(self, part, name):
        if part in self.agent_times:
            self.figures[f"{part}_agents_all"] = self.agent_times[part]
            self.figures[f"{part}_agents"] = statistics.median(self.agent_times[part])
            self.figures[f"{part}_ratio"] = self.figures[name] / self.figures[f"{part}_agents"]

    def choose(self, leads):
        coordinator = self.side.coordinator()
        return coordinator if leads else next(machine for machine in self.side.machines if machine is not coordinator)

    def lose_one(self, leads):
        """Power fails where everything is: on the coordinator, or not."""
        victim = self.choose(leads)
        self.side.gather(victim)
        took = self.side.lose(victim)
        self.side.bring_back(victim)
        return took

    def each_kind(self, groups, size, measure, **options):
        """Measures OCF Dummies, and what else the side has in their place."""
        for suffix, type_name in self.side.KINDS.items():
            self.side.create(groups, size, type_name=type_name, **options)
            self.side.bring_online()
            measure(suffix)
            self.side.delete_all()

    def failover(self):
        def measure(suffix):
            self.keep("failover" + suffix, lambda: self.lose_one(False))
            if not suffix:
                self.keep("failover_coordinator", lambda: self.lose_one(True))
        self.each_kind(1, 5, measure)

    def many(self):
        self.each_kind(200, 1, lambda suffix: self.keep("failover_200" + suffix, lambda: self.lose_one(False)))
        for _ in range(self.repeats):
            self.time_agents("many")
        self.compare_with_agents("many", "failover_200_checked")

    def move(self):
        writes = []

        def move_on(suffix):
            if not suffix and isinstance(self.side, ThreeClusterServer):
                self.time_agents("move")
                writes.append(self.side.write_as_a_move())
            owner = self.side.owner()
            return self.side.move(next(machine for machine in self.side.machines if machine is not owner))
        self.each_kind(1, 5, lambda suffix: self.keep("move" + suffix, lambda: move_on(suffix), self.move_repeats))
        self.compare_with_agents("move", "move")
        if writes:
            self.figures["move_floor"] = 1 + statistics.median(writes) / self.figures["move_agents"]

    def fenced(self):
        """As failover and many, but what was lost is cut off first."""
        self.side.set_fencing(True)
        self.side.create(1, 5)
        self.side.bring_online()
        self.keep("fenced", lambda: self.lose_one(False))
        self.keep("fenced_coordinator", lambda: self.lose_one(True))
        self.side.delete_all()
        self.side.create(200, 1)
        self.side.bring_online()
        self.keep("fenced_200", lambda: self.lose_one(False))
        self.side.set_fencing(False)
        self.side.delete_all()

    def start(self):
        def start_anew():
            self.side.stop()
            return self.side.start_all()
        self.side.create(1, 5)
        self.side.bring_online()
        self.keep("start", start_anew)
        self.side.delete_all()

    def writes(self):
        self.side.create(1, 1)
        for suffix, leads in ("", False), ("_coordinator", True):
            taken = [self.side.writes(self.choose(leads)) for _ in range(self.repeats)]
            say(f"{self.side.name}: writes{suffix} {taken}")
            self.figures["writes_64" + suffix] = statistics.median(many for many, _one in taken)
            self.figures["write_ms" + suffix] = statistics.median(one for _many, one in taken)
        self.figures["sync_ms"] = measure_sync_ms(self.side.machines[0])
        self.figures["round_trip_ms"] = measure_round_trip_ms(*self.side.machines[:2])
        self.side.delete_all()

    def start_many(self, count, repeats, part=None):
        def bring_online(suffix):
            self.side.take_offline()
            if part and not suffix:
                self.time_agents(part)
            return self.side.bring_online()
        self.each_kind(count // 10, 10, lambda suffix: self.keep(f"online_{count}{suffix}", lambda: bring_online(suffix), repeats), ordered=False)

    def online(self):
        self.start_many(100, self.paired_repeats, "online")
        self.compare_with_agents("online", "online_100_checked")

    def thousand(self):
        if not self.is_quick:
            self.start_many(1000, repeats=1)


def note_quick(figures):
    """Says of which side each figure was taken once only."""
    quick = [SIDES[name].name for name in SIDES if figures.get(name, {}).get("is_quick")]
    figures.pop("remark", None)
    if quick:
        figures["remark"] = f"{' and '.join(quick)}: each once, and nothing with 1000 resources."


PARTS = ["failover", "many", "move", "online", "thousand", "start", "writes", "fenced"]


def main():
    path = pathlib.Path(sys.argv[1])
    names = sys.argv[2:]
    figures = json.loads(path.read_text()) if path.exists() else {}
    machines = [Machine(number) for number in (1, 2, 3)]
    PowerSwitch(machines)
    for name in [name for name in names if name in SIDES] or list(SIDES):
        side = SIDES[name](machines)
        say(f"{side.name} begins")
        side.start()
        figures.setdefault(name, {})["is_quick"] = "--quick" in names
        note_quick(figures)
        measurement = Measurement(side, figures[name], "--quick" in names)
        for part in [part for part in names if part in PARTS] or PARTS:
            try:
                getattr(measurement, part)()
            finally:
                path.write_text(json.dumps(figures, indent=2) + "\n")
        side.stop()


if __name__ == "__main__":
    main()

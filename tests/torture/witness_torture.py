#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""The torture for two nodes with watchdogs and a witness server, and no fence device.

usage: witness_torture.py BUILD_DIRECTORY MINUTES [the options of torture.py, except --nodes]

The server fails beside the usual faults. After each round one node is lost, and the other must take all groups.
"""
import os
import pathlib
import random
import sys
import threading
import time

import faults
import machines
import schedule
import torture

SERVER = "n3"


class Watchdogs(threading.Thread):
    """Resets each node that does not feed its simulated watchdog in time."""

    def __init__(self, run: torture.Torture) -> None:
        super().__init__(daemon=True)
        self.lab, self.tell, self.is_over = run.lab, run.tell, False

    def has_expired(self, node: str) -> bool:
        now_ms = time.clock_gettime(time.CLOCK_BOOTTIME) * 1000
        try:
            return int((self.lab.shared / "watchdog" / node).read_text()) <= now_ms
        except (FileNotFoundError, ValueError):
            return False

    def mind(self, node: str) -> None:
        os.nice(-15)  # hardware is never late
        while not self.is_over:
            if self.has_expired(node) and self.lab.is_on(node):
                self.lab.turn_off(node)
                self.tell(f"the watchdog has reset {node}")
                os.nice(15)
                self.lab.turn_on(node)
                os.nice(-15)
            time.sleep(0.05)

    def run(self) -> None:
        for node in self.lab.names:
            threading.Thread(target=self.mind, args=(node,), daemon=True).start()


class WitnessTorture(torture.Torture):
    MODE = " --witness"
    SETUP = "prepare-witness.sh"
    SPARES = 1
    # These faults end with an operator's command.
    KINDS = [kind for kind in schedule.ALL_KINDS if kind not in ("evict", "old-database")]

    def __init__(self, build: pathlib.Path, seed: int, _count: int, recovery_seconds: float) -> None:
        super().__init__(build, seed, 2, recovery_seconds)
        self.random = random.Random(seed)
        self.server = machines.Machines(f"torture-{seed}", 3)

    def protect(self) -> None:
        (self.lab.shared / "power").mkdir()
        self.switch = Watchdogs(self)
        self.switch.start()
        self.must(SERVER, "systemctl", "disable", "--now", "torture.service")
        self.call_shell(f"add_witness_server {SERVER}")

    def disturb_server(self) -> None:
        kind = self.random.choice(["power", "unplug", "freeze", "partition", "nothing"])
        sides = f"{self.random.choice(self.lab.names)} {SERVER}" if kind == "partition" else ""
        if kind != "nothing":
            self.injected[f"witness {kind}"] += 1
            fault = schedule.Fault(self.random.uniform(0, 35), self.random.uniform(1, 25), kind, SERVER, sides)
            faults.Faults(self.server, self.tell).run_round([fault])

    def strike(self, hand: faults.Faults, planned: list[schedule.Fault]) -> None:
        beside = threading.Thread(target=self.disturb_server, daemon=True)
        beside.start()
        super().strike(hand, planned)
        beside.join()

    def find_node_problem(self) -> str | None:
        for node in self.lab.names:
            text = self.lab.inside(node, "sh", "-c", "cluster quorum show -g SurvivesNext; "
                                   "cluster cluster show -g FencingState")[1]
            if text.split() != ["yes", "protected"]:
                return f"{node} does not expect to survive a failure: {text}"
        problem: str | None = super().find_node_problem()
        return problem

    def lose_node(self) -> None:
        victim, survivor = self.random.sample(self.lab.names, 2)
        is_unplugged = self.random.random() < 0.5
        self.injected["lasting loss"] += 1
        if is_unplugged:
            self.lab.lab("cut", victim)
        else:
            self.lab.turn_off(victim)
        began = time.monotonic()
        self.tell(f"{victim} stays {'unplugged' if is_unplugged else 'off'}")
        while True:
            viewer, groups = self.list_groups()
            # A survivor that owned all groups before may not have noticed the loss yet. A write proves its quorum.
            if (viewer == survivor and all(groups[name][:2] == ["online", survivor] for name in schedule.GROUPS)
                    and self.lab.inside(survivor, "cluster", "database", "set",
                                        f"/applications/torture/quiet/{survivor}", "0", "--timeout", "5s")[0]):
                self.tell(f"{survivor} ran all groups after {time.monotonic() - began:.1f} s")
                return
            if time.monotonic() - began > self.recovery_seconds:
                self.wrong(f"{survivor} has not taken over: {viewer} has quorum and sees {groups}")
                return
            time.sleep(0.5)

    def inject(self, hand: faults.Faults, planned: list[schedule.Fault]) -> bool:
        if not super().inject(hand, planned):
            return False
        self.lose_node()
        hand.heal()
        return bool(self.await_health(hand))


if __name__ == "__main__":
    sys.argv = [word for word in sys.argv if word != "--witness"]
    sys.exit(torture.main(WitnessTorture))

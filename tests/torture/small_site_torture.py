#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""The database torture for sites without a fence device.

--unfenced runs three nodes without a watchdog, and pauses them. --two-nodes runs two nodes with watchdogs and a witness
server. Each round ends with a lasting loss, during which the remaining nodes must take commits without an operator.
"""
import argparse
import random
import sys
import threading
import time

import database_torture
import machines
from commits import Commits
from dba import Failure
from schedule import SWITCH_REBOOT, Fault
from witness_torture import SERVER, Watchdogs

ACTIONS = ("switchover", "rolling-restart", "pause-replay")
# WatchdogSec of clusterd.service
SERVICE_WATCHDOG_S = 10


class SmallSiteTorture(database_torture.DatabaseTorture):
    def await_commits(self, nodes: list[str], situation: str, later: dict[str, float] | None = None) -> None:
        """Waits until one of NODES has acknowledged a commit that began after this call.

        The commits of a node in LATER count too, from the time given there.
        """
        began = time.time()
        since = {**dict.fromkeys(nodes, began), **(later or {})}
        while all(self.commits.last_commit.get(database_torture.address_of(node), 0) < since[node] for node in since):
            if time.time() - began > self.recovery_seconds:
                raise Failure(f"no commit for {self.recovery_seconds:g} s {situation}")
            time.sleep(0.1)
            self.commits.feed(self.rows.read())
        self.tell(f"a commit after {time.time() - began:.1f} s {situation}")

    def lose_for_long(self, source: random.Random) -> str:
        """Returns the kind of loss."""
        raise NotImplementedError

    def run_round(self, number: int, action: str | None) -> None:
        super().run_round(number, action)
        self.injected[f"lasting {self.lose_for_long(random.Random(f'{self.seed}.{number}.loss'))}"] += 1
        self.inject_faults([])
        self.await_database()


class UnfencedTorture(SmallSiteTorture):
    MODE = " --unfenced"
    FAULTS = {**database_torture.FAULTS, "freeze": 40, "stop-service": 30, "stop-corosync": 30, "stop-monitor": 20}
    KINDS = (*ACTIONS, *FAULTS, SWITCH_REBOOT)

    def __init__(self, arguments: argparse.Namespace) -> None:
        super().__init__(arguments)
        self.commits = Commits(is_fenced=False)

    def protect(self) -> None:
        self.switch = machines.Switch(self.lab, self.tell, self.wrong)  # the cluster has no device that uses it

    def lose_for_long(self, source: random.Random) -> str:
        """With `service`, only clusterd is paused, so the old primary stays within reach of replicas and clients.

        systemd then replaces clusterd. If no other node has taken over by then, the old primary may be chosen again.
        """
        lost, others = self.primary, self.list_replicas()
        later = {}
        kind = source.choice(["freeze", "freeze", "service", "cut", "power"])
        self.tell(f"the primary {lost} is lost: {kind}")
        if kind == "power":
            self.lab.turn_off(lost)
        elif kind == "service":
            self.faults.signal(lost, "STOP", "service")
            later[lost] = time.time() + SERVICE_WATCHDOG_S + 1
        else:
            self.lab.lab(kind, lost)
        if source.random() < 0.5:
            pause = Fault(source.uniform(0, 5), source.uniform(0, 8), "freeze", source.choice(others), "")
            self.faults.run_round([pause])
        self.await_commits(others, f"without {lost}", later)
        time.sleep(source.uniform(0, source.choice([1, 12])))
        if kind == "service":
            self.faults.signal(lost, "CONT", "service")
        return kind


class TwoNodeTorture(SmallSiteTorture):
    MODE = " --two-nodes"
    SETUP = "prepare-two-nodes.sh"
    NODES, SPARES = 2, 1
    KINDS = (*ACTIONS, *database_torture.FAULTS, SWITCH_REBOOT)

    def __init__(self, arguments: argparse.Namespace) -> None:
        super().__init__(arguments)
        self.server = machines.Machines(f"torture-{self.seed}", 3)
        self.random = random.Random(self.seed)

    def protect(self) -> None:
        (self.lab.shared / "power").mkdir()
        self.switch = Watchdogs(self)
        self.switch.start()
        self.call_shell(f"add_witness_server {SERVER}")

    def reboot_witness(self, after: float, lasts: float) -> None:
        time.sleep(after)
        self.tell(f"the witness is off for {lasts:.0f} s")
        self.server.turn_off(SERVER)
        time.sleep(lasts)
        self.server.turn_on(SERVER)

    def inject_faults(self, planned: list[Fault]) -> None:
        times = self.random.uniform(0, 10), self.random.uniform(0, 15)
        beside = threading.Thread(target=self.reboot_witness if planned and self.random.random() < 0.5 else None,
                                  args=times, daemon=True)
        beside.start()
        super().inject_faults(planned)
        beside.join()
        self.server.turn_on(SERVER)

    def find_problem(self, since: float) -> str | None:
        for node in self.lab.names:
            if self.lab.inside(node, "cluster", "quorum", "show", "-g", "SurvivesNext")[1] != "yes":
                return f"{node} does not expect to survive a failure"
        problem: str | None = super().find_problem(since)
        return problem

    def shut_down(self, node: str) -> None:
        self.tell(f"{node} shuts down")
        good, text = self.lab.lab("stop", node)
        if not good:
            raise Failure(text)
        self.lab.turn_off(node)

    def lose_for_long(self, source: random.Random) -> str:
        lost, survivor = source.sample(self.lab.names, 2)
        kind = source.choice(["power cut", "shutdown", "shutdown without the witness", "shutdown of the site"])
        self.tell(f"{kind}, beginning with {lost}")
        if kind == "shutdown without the witness":
            self.server.turn_off(SERVER)
            time.sleep(source.uniform(0, 10))
        if kind == "power cut":
            self.lab.turn_off(lost)
        else:
            self.shut_down(lost)
        self.await_commits([survivor], f"without {lost}")
        if kind == "shutdown of the site":
            self.shut_down(survivor)
            self.reboot_witness(0, 1)
            self.lab.turn_on(survivor)
            self.await_commits([survivor], f"after {survivor} and the witness have booted")
        else:
            # A node that has lost power gives up its vote only when its watchdog must have expired.
            time.sleep(20 if kind == "power cut" else 0)
            self.server.turn_off(SERVER)
            time.sleep(20)
            self.await_commits([survivor], f"without {lost} and the witness")
        return kind


if __name__ == "__main__":
    sys.exit(database_torture.main(UnfencedTorture if "--unfenced" in sys.argv else TwoNodeTorture))

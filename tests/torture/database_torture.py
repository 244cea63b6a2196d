#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Mixes faults with a DBA's actions on a replicated PostgreSQL, while clients commit rows on every node.

The run fails if an acknowledged row is lost, if two servers are writable at once, or if the database does not return
to one primary and two streaming replicas by itself. tests/README.md describes a round.
"""
import argparse
import itertools
import pathlib
import random
import shutil
import signal
import subprocess
import sys
import threading
import time

import checker
from commits import ADDRESS, Commits
from dba import ACTIONS, Dba, Failure
from faults import Faults
from schedule import SWITCH_REBOOT, Fault, add_switch_reboot
from torture import BAD_LINES, HEALED_SECONDS, HERE, Torture

# The longest duration of each fault, in seconds.
FAULTS = {"power": 15, "power-all": 3, "partition": 15, "unplug": 15, "cable": 20, "freeze": 15,
          "stop-postgres": 15, "kill-postmaster": 0, "kill-monitor": 0, "kill-service": 0}
ROUNDS_PER_BACKUP = 8
SCHEMA = "CREATE ROLE app LOGIN PASSWORD 'app'; CREATE TABLE numbers (n bigint); GRANT ALL ON numbers TO app"
STREAMING = "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' AND sync_state = 'quorum'"


class DatabaseFaults(Faults):
    def do_kill_postmaster(self, fault):
        self.machines.inside(fault.node, "pkill", "-KILL", "--oldest", "-x", "postgres")


def address_of(node):
    return f"10.77.1.{node[1:]}"


def draw_faults(source, kinds, nodes, longest):
    """Up to three faults that may overlap. Half of them strike the first of NODES, which is the primary."""
    at = 0
    for _ in range(source.choice([1, 1, 2, 3]) if kinds else 0):
        at += source.uniform(0, source.choice([1, 6]))  # a switchover takes less than a second
        kind, node = source.choice(kinds), source.choice([nodes[0], *nodes])
        sides = f"{node} {','.join(other for other in nodes if other != node)}" if kind == "partition" else ""
        cable = source.choice("001") if kind == "cable" else ""
        yield Fault(at, source.uniform(0, longest[kind]), kind, node, sides or cable)


def draw_actions(seed, kinds):
    """Every action occurs once before any is repeated. None stands for a round that has only faults."""
    source = random.Random(seed)
    actions = [kind for kind in kinds if kind in ACTIONS] + [None] * min(3, len(set(kinds) - set(ACTIONS)))
    while True:
        yield from source.sample(actions, len(actions))


class DatabaseTorture(Torture):
    MODE = " --database"
    SETUP = "prepare-database.sh"
    NODES = 3
    FAULTS = FAULTS
    KINDS = (*ACTIONS, *FAULTS)

    def __init__(self, arguments):
        super().__init__(arguments.build.resolve(), arguments.seed, self.NODES, arguments.recovery_seconds)
        self.tree, self.kinds = arguments.tree, arguments.kinds
        self.faults = DatabaseFaults(self.lab, self.tell)
        self.commits = Commits()
        self.rows = (self.results / "rows.txt").open("w+")
        self.dba = self.client = self.primary = None

    def install(self, tree):
        if self.tree:
            shutil.copytree(self.tree, tree, symlinks=True)
        else:
            super().install(tree)

    def start_database(self):
        """The clients are attached to the switch, so they survive every node and reach both sides of a partition."""
        self.dba = Dba(self.lab, self.tell)
        self.dba.must("n1", "pg_ctlcluster", self.dba.version, "main", "start")
        self.dba.must_sql("n1", SCHEMA)
        self.dba.must("n1", "cluster", "group", "create", "db", "--template=postgresql-replicated",
                      f"--set=address={ADDRESS}")
        self.dba.must("n1", "cluster", "online", "db")
        on_switch = ["ip", "netns", "exec", f"cl-{self.lab.environment['CLUSTER_LAB']}-switches"]
        subprocess.run([*on_switch, "ip", "address", "add", "10.77.1.200/24", "dev", "switch0"], check=True)
        self.client = subprocess.Popen([*on_switch, "env", "ROW_CLIENT_PAUSE_S=0.1", HERE.parent / "lab/row_client.py",
                                        "write", self.rows.name, ADDRESS, *map(address_of, self.lab.names)])
        self.await_database()

    def list_replicas(self):
        return [node for node in self.lab.names if node != self.primary]

    def check_rows(self, node):
        """Returns a sentence if NODE lacks rows. On the primary that is final, and a replica may still catch up."""
        text = self.dba.sql(node, "SELECT n FROM numbers", "SELECT pg_is_in_recovery()")
        if text is None:
            return f"{node} cannot be read"
        *rows, is_replica = text.split()
        loss = self.commits.find_loss(rows)
        if loss and is_replica == "f" and node == self.primary:
            raise Failure(f"on the primary {node}, {loss}")
        return loss and f"the replica {node} lacks acknowledged rows"

    def find_problem(self, since):
        """Returns why the database is not healthy yet. Raises Failure for what waiting cannot repair."""
        self.commits.feed(self.rows.read())
        if overlap := self.commits.find_overlap():
            raise Failure(overlap)
        if outdated := self.dba.find_outdated_server():
            return outdated
        if self.commits.last_served < since:
            return "no client can commit through the virtual IP address"
        roles = {node: self.dba.sql(node, "SELECT pg_is_in_recovery()") for node in self.lab.names}
        primaries = [node for node in roles if roles[node] == "f"]
        if len(primaries) != 1:
            return f"the primaries are {primaries}"
        self.primary, = primaries
        if problem := self.check_rows(self.primary):
            return problem
        if self.dba.sql(self.primary, STREAMING) != str(self.NODES - 1):
            return f"{self.primary} does not stream to all replicas synchronously"
        _good, view = self.lab.inside(self.primary, "sh", "-c",
                                      "cluster group show db -g State,Primaries; cluster attribute list --json")
        if not view.startswith(f"online\t{self.primary}\n"):
            return f"the cluster does not show the group as online with the primary {self.primary}"
        if f"replicas={'/'.join(self.list_replicas())} copies=1" not in view:
            return "the record does not name all replicas"
        return next(filter(None, map(self.check_rows, self.list_replicas())), None)

    def await_database(self):
        """Two checks in a row must pass, because the cluster may still be about to react to the last fault."""
        began, passed = time.monotonic(), 0
        while passed < 2:
            since = time.time()
            time.sleep(1.5)
            problem = self.find_problem(since)
            passed = 0 if problem else passed + 1
            if problem and time.monotonic() - began > self.recovery_seconds:
                raise Failure(f"{self.recovery_seconds:g} s after the last fault, {problem}")
        self.recoveries.append(time.monotonic() - began)
        self.tell(f"healthy after {self.recoveries[-1]:.0f} s, with all {len(self.commits.acknowledged)} rows")

    def run_command(self, node, words):
        """The cluster may refuse the command, and a fault may interrupt it."""
        _good, text = self.lab.inside(node, "sh", "-c", 'cluster "$@" >/dev/null && echo done', "sh", *words,
                                      timeout=self.recovery_seconds)
        self.tell(f"cluster {' '.join(words)}: {text or 'interrupted'}")

    def inject_faults(self, planned):
        self.faults.run_round(planned)
        self.faults.heal()
        # A node may have booted while its outlet was off, and fence_lab would then not wait for the next power cut.
        for node in filter(self.lab.is_on, self.lab.names):
            self.lab.note_power(node, "on")

    def run_round(self, number, action):
        source = random.Random(f"{self.seed}.{number}")
        nodes = [self.primary, *source.sample(self.list_replicas(), self.NODES - 1)]
        planned = list(draw_faults(source, [kind for kind in self.kinds if kind in self.FAULTS], nodes, self.FAULTS))
        # A primary that was started by hand has the only copy of its commits. Faults end with all cables in.
        if action in ("restart-by-hand", "pull-cable") or (action and source.random() < 0.4):
            planned = []
        if SWITCH_REBOOT in self.kinds:
            planned = add_switch_reboot(planned, source, number)
        self.tell(f"round {number}: {action or 'only faults'}; the primary is {self.primary}")
        self.injected.update(filter(None, [action, *(fault.kind for fault in planned)]))
        words = action and self.dba.act(action, nodes[0], nodes[1], source)
        command = threading.Thread(target=self.run_command if words else None, args=(nodes[-1], words), daemon=True)
        command.start()
        if planned:
            self.inject_faults(planned)
        command.join()
        self.dba.resume_replay()
        self.await_database()
        if self.dba.cable:
            self.dba.plug_cable_in()
            self.await_database()
        if not planned:
            self.dba.check_settings()
        self.dba.tidy()

    def run(self, minutes):
        try:
            self.start_database()
            end = time.monotonic() + minutes * 60
            actions = itertools.takewhile(lambda _: time.monotonic() < end, draw_actions(self.seed, self.kinds))
            for number, action in enumerate(actions, 1):
                if number % ROUNDS_PER_BACKUP == 1:
                    self.dba.take_backup(self.primary)
                self.run_round(number, action)
        except Failure as failure:
            self.wrong(str(failure))
            script = "cluster status; cluster explain db --verbose; cluster attribute list; ls /var/lib/postgresql/*"
            for node in self.lab.names:
                (self.results / f"{node}.status").write_text(self.lab.inside(node, "sh", "-c", script)[1] + "\n")
        finally:
            if self.client:
                self.client.terminate()
                self.client.wait()
            # PostgreSQL uses this word in routine hints after a crash.
            self.collect(BAD_LINES.replace("|corrupted", ""))


def parse_arguments(mode):
    parser = argparse.ArgumentParser(description=sys.modules[mode.__module__].__doc__)
    parser.add_argument("build", type=pathlib.Path)
    parser.add_argument("minutes", type=float)
    parser.add_argument(mode.MODE.strip(), action="store_true", help="makes ./dev torture run this program")
    parser.add_argument("--seed", type=int, default=random.randrange(1, 1000000))
    parser.add_argument("--tree", type=pathlib.Path, help="test this installed tree instead of the build")
    parser.add_argument("--kinds", type=lambda text: tuple(text.split(",")), default=mode.KINDS,
                        help="only these actions and faults, separated by commas: " + ", ".join(mode.KINDS))
    parser.add_argument("--recovery-seconds", type=float, default=HEALED_SECONDS, help="time allowed for each recovery")
    parser.add_argument("--keep", action="store_true", help="leave the nodes running at the end")
    arguments = parser.parse_intermixed_args()
    if unknown := set(arguments.kinds) - set(mode.KINDS):
        parser.error(f"unknown action or fault: {min(unknown)}")
    return arguments


def main(mode=DatabaseTorture):
    arguments = parse_arguments(mode)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("terminated"))
    run = mode(arguments)
    run.tell(f"seed {arguments.seed}")
    try:
        run.boot_cluster(HERE / mode.SETUP)
        run.run(arguments.minutes)
    finally:
        if not arguments.keep:
            run.lab.lab("down")
    problems = [entry["text"] for entry in checker.load(run.results / "history")]
    run.tell(", ".join(f"{count} {kind}" for kind, count in sorted(run.injected.items())))
    run.tell(f"{len(run.commits.acknowledged)} acknowledged rows; {len(run.recoveries)} recoveries, "
             f"the slowest after {max(run.recoveries, default=0):.0f} s")
    run.tell("FAILED: " + "; ".join(problems) if problems else "no row was lost, and there were never two primaries")
    kinds = f" --kinds {','.join(arguments.kinds)}" if arguments.kinds != mode.KINDS else ""
    run.tell(f"to repeat: ./dev torture {arguments.minutes:g}{mode.MODE} --seed {arguments.seed}{kinds}")
    run.tell(f"journals: {run.results}")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())

#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Measures what PostgreSQL's clients see of a hard switchover, a drain and a pulled cable, on three lab nodes.

usage: database_clients.py FIGURES.json [--quick] [--runs=N] [--targets] [SIDE]... [PART]...

The sides are cluster-server and patroni, and the parts are pooled, drain, cable and power-cut. All are measured unless
some are named, --runs times each (5), or once with --quick. --targets leaves out Patroni's cable and power cut, which
take longest and which no target needs.
"""
import argparse
import contextlib
import json
import os
import pathlib
import shutil
import subprocess
import tempfile
import time
from collections.abc import Iterator
from typing import Any

from database import CLIENT, SWITCHES, Measurement
from database_sides import ADDRESS, AddressedPatroni, LogicalClusterServer, Side
from lab_machine import Machine, now, wait_for
from power_switch import PowerSwitch

SIDES = {"cluster-server": LogicalClusterServer, "patroni": AddressedPatroni}
PARTS = {"pooled": "switch_pool", "drain": "drain", "cable": "pull_cable", "power-cut": "cut_power"}
ON_SWITCH = ["ip", "netns", "exec", SWITCHES]
# Each writer has its own address for PgBouncer, which tells them apart in the log.
WRITERS = [f"127.0.0.{number}" for number in range(1, 9)]
SLEEPERS = 4
STUCK_S = 5
LOGIN = {**os.environ, "PGUSER": "app", "PGPASSWORD": "app", "PGDATABASE": "postgres"}


@contextlib.contextmanager
def run_on_switch(*command: str, **environment: str) -> Iterator[subprocess.Popen[bytes]]:
    with subprocess.Popen([*ON_SWITCH, *command], env={**LOGIN, **environment}, stdout=subprocess.DEVNULL,
                          stderr=subprocess.DEVNULL) as process:
        try:
            yield process
        finally:
            process.kill()


class Pool:
    """PgBouncer with Debian's settings, and writers that have no timeouts."""

    def __init__(self, stack: contextlib.ExitStack) -> None:
        folder = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory()))
        shutil.chown(folder, "postgres")
        (folder / "users").write_text('"app" "app"\n')
        (folder / "ini").write_text(
            f"%include /etc/pgbouncer/pgbouncer.ini\n[databases]\npostgres = host={ADDRESS}\n[pgbouncer]\n"
            f"listen_addr = {','.join(WRITERS)}\nauth_file = {folder}/users\nlogfile =\npidfile =\nunix_socket_dir =\n"
            "server_tls_sslmode = prefer\n")
        self.log = folder / "rows"
        self.log.touch()
        stack.enter_context(run_on_switch("pgbouncer", "--user=postgres", str(folder / "ini")))
        stack.enter_context(run_on_switch(CLIENT[-1], "write", str(self.log), *WRITERS,
                                          PGPORT="6432", ROW_CLIENT_WAIT_S="3600"))
        wait_for(lambda: not self.count_silent(0), 60, "the writers to commit through PgBouncer", 0.1)

    def read_commits(self) -> list[tuple[str, int, float, float]]:
        """The writer, the timeline, and when each commit began and ended."""
        lines = map(str.split, self.log.read_text().split("\n")[:-1])
        return [(writer, int(timeline), float(began), float(ended))
                for writer, timeline, began, ended, number in lines if number != "0"]

    def count_silent(self, since: float) -> int:
        return len(set(WRITERS) - {writer for writer, _timeline, began, _ended in self.read_commits() if began > since})

    def await_outage(self) -> tuple[float, float]:
        """The times of the last commit on the old primary and the first on the new one."""
        old = self.read_commits()[0][1]
        wait_for(lambda: self.read_commits()[-1][1] > old, 300, "a commit on the new primary", 0.2)
        commits = self.read_commits()
        return (max(ended for _writer, timeline, _began, ended in commits if timeline == old),
                min(ended for _writer, timeline, _began, ended in commits if timeline > old))


class ClientMeasurement(Measurement):
    def __init__(self, side: Side, figures: dict[str, Any]) -> None:
        super().__init__(side)
        self.figures = figures
        side.sql(side.settle(), "ALTER ROLE app REPLICATION")

    def count_sessions(self, primary: Machine, condition: str) -> int:
        return int(self.side.sql(primary, f"SELECT count(*) FROM pg_stat_activity WHERE {condition}"))

    def start_consumer(self, stack: contextlib.ExitStack, primary: Machine) -> None:
        self.side.sql(primary, "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots "
                               "WHERE slot_name = 'cdc'")
        stack.enter_context(run_on_switch(f"{self.side.programs}/pg_recvlogical", f"--host={ADDRESS}", "--slot=cdc",
                                          "--dbname=postgres", "--create-slot", "--start", "--file=/dev/null"))
        streams = "usename = 'app' AND query LIKE 'START_REPLICATION%'"
        wait_for(lambda: self.count_sessions(primary, streams), 60, "the logical consumer to stream", 0.2)

    def slow_down(self, stack: contextlib.ExitStack, primary: Machine, replica: Machine) -> None:
        """The replica gets 3 Mbit/s from any PostgreSQL, and 10 MB to catch up on."""
        port = f"dev {replica.name}-0"
        subprocess.run(["tc", "-n", SWITCHES, "-batch", "-"], text=True, check=True, input=(
            f"qdisc add {port} root handle 1: htb default 1\nclass add {port} parent 1: classid 1:2 htb rate 3mbit\n"
            f"filter add {port} parent 1: protocol ip u32 match ip sport 5432 0xffff flowid 1:2\n"))
        stack.callback(subprocess.run, ["tc", "-n", SWITCHES, "qdisc", "del", *port.split(), "root"], check=True)
        self.side.sql(primary, "DROP TABLE IF EXISTS big; "
                               "CREATE TABLE big AS SELECT repeat('x', 1000) FROM generate_series(1, 10000)")

    def switch_pool(self) -> float:
        primary, _since = self.begin()
        successor = self.random.choice(self.side.list_successors(primary))
        third, = set(self.side.machines) - {primary, successor}
        with contextlib.ExitStack() as stack:
            pool = Pool(stack)
            self.start_consumer(stack, primary)
            sleepers = [stack.enter_context(run_on_switch(f"{self.side.programs}/psql", "-Xc", "SELECT pg_sleep(3600)",
                                                          PGHOST=WRITERS[0], PGPORT="6432")) for _ in range(SLEEPERS)]
            wait_for(lambda: self.count_sessions(primary, "wait_event = 'PgSleep'") == SLEEPERS, 60, "the queries", 0.2)
            self.slow_down(stack, primary, third)
            self.side.switch_over(primary, successor)
            last, first = pool.await_outage()

            def count_stuck() -> int:
                return pool.count_silent(last) + sum(sleeper.poll() is None for sleeper in sleepers)

            with contextlib.suppress(TimeoutError):
                wait_for(lambda: not count_stuck(), STUCK_S, "all clients", 0.2)
            self.figures.setdefault("stuck", []).append(count_stuck())
        return first - last

    def drain(self) -> float:
        """Returns the duration of the longest commit."""
        primary, _since = self.begin()
        replica, = set(self.side.machines) - {primary}
        with contextlib.ExitStack() as stack:
            pool = Pool(stack)
            began = now()
            self.side.drain(replica)
            time.sleep(0.5)
            ended = now()
            wait_for(lambda: not pool.count_silent(ended), 120, "commits without a replica", 0.2)
            longest = max(until - since for _writer, _timeline, since, until in pool.read_commits() if until > began)
        self.side.resume(replica)
        return longest

    @contextlib.contextmanager
    def without_third(self) -> Iterator[None]:
        machines = self.side.machines
        primary = self.side.settle()
        third, = set(machines) - {primary, self.side.list_successors(primary)[0]}
        self.side.drain(third)
        self.side.machines = [machine for machine in machines if machine is not third]
        yield
        self.side.machines = machines
        self.side.resume(third)

    def pull_cable(self) -> float:
        victim, since = self.begin()
        subprocess.run(["ip", "-n", SWITCHES, "link", "set", f"{victim.name}-0", "down"], check=True)
        outage = self.await_outage(since)
        subprocess.run(["ip", "-n", SWITCHES, "link", "set", f"{victim.name}-0", "up"], check=True)
        return outage


def measure(side: Side, parts: list[str], runs: int, figures: dict[str, Any]) -> None:
    side.start()
    measurement = ClientMeasurement(side, figures)
    figures.pop("load", None)
    try:
        for part in parts:
            if part == "pooled":
                figures.pop("stuck", None)
            with measurement.without_third() if part == "drain" else contextlib.nullcontext():
                measurement.repeat(figures, part, [PARTS[part]] * runs)
        figures.update(measurement.verify())
    finally:
        measurement.client.terminate()
        measurement.client.wait()


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("path", type=pathlib.Path)
    parser.add_argument("--quick", action="store_true")
    parser.add_argument("--targets", action="store_true")
    parser.add_argument("--runs", type=int, default=5)
    arguments, names = parser.parse_known_args()
    path = arguments.path
    figures = json.loads(path.read_text()) if path.exists() else {}
    machines = [Machine(number) for number in (1, 2, 3)]
    PowerSwitch(machines)
    subprocess.run(["ip", "-n", SWITCHES, "address", "replace", "10.77.1.200/24", "dev", "switch0"], check=True)
    subprocess.run(["ip", "-n", SWITCHES, "link", "set", "lo", "up"], check=True)
    names_to_measure = [name for name in SIDES if name in names] or list(SIDES)
    for name in names_to_measure:
        parts = [part for part in PARTS if part in names] or list(PARTS)
        if arguments.targets and name == "patroni":
            parts = [part for part in parts if part in ("pooled", "drain")]
        side = SIDES[name](machines)
        try:
            measure(side, parts, 1 if arguments.quick else arguments.runs, figures.setdefault(name, {}))
        finally:
            path.write_text(json.dumps(figures, indent=2) + "\n")
        if name != names_to_measure[-1]:
            side.stop()


if __name__ == "__main__":
    main()

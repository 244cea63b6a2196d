# SPDX-License-Identifier: GPL-2.0-or-later
"""Plays one event of the twin test in the cluster and on the twin at the same time, and judges each row."""
import contextlib
import subprocess
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from lab_machine import Machine, wait_for
from matrix_clients import TIMEOUT_S, Client
from matrix_rows import STATELESS_S, Row
from matrix_site import SETTLE_S, Opinion, describe_problem, run_together, shell
from matrix_trial import POLL_S, REVIEW_S, Cell, Record
from twin_connections import open_connection, open_transaction
from twin_events import DIFFERENCES, TwinEvent
from twin_judge import Outcome, check_twin, compare, decide
from twin_servers import SERVERS
from twin_site import TwinSite

CONNECTION = "a client's connection"
ALERT_S = 12  # a problem is sent when it has lasted 10 s
RECOVERY_S = 60


class Side:
    """One application, in the cluster or on the twin. The first machine has its address."""

    def __init__(self, event: TwinEvent, row: Row, machines: list[Machine], client: Client) -> None:
        self.row = row
        self.work = event.work(row, SERVERS[row])
        self.machines = machines
        self.hosts = machines if row.is_clone else machines[:1]
        self.client = client
        self.outcome = Outcome(time.monotonic())
        self.servers = {"the server": self.identify_servers()}
        self.disconnect = TwinSite.on_switch(self.connect)

    def identify_servers(self) -> set[tuple[str, str]]:
        return TwinSite.identify_servers(self.hosts, self.row)

    def connect(self) -> Callable[[], bool]:
        address, port = self.client.server
        if session := SERVERS[self.row].session:
            return open_transaction([word.format(address=address) for word in session])
        return open_connection(address, port, self.row.has_back_end) if self.row.is_tcp else lambda: True

    def run(self, script: str, complaint: str, machines: list[Machine] | None = None) -> None:
        for machine in machines or (self.machines if self.work.is_rolling else self.machines[:1]):
            try:
                if script:
                    shell(machine, script)
            except RuntimeError as error:
                self.outcome.failures.append(f"{complaint} on {machine}{str(error).partition(script)[2].strip()}")

    def begin(self) -> None:
        self.run(self.work.script, "the script fails")
        self.servers["the server that the script started"] = self.identify_servers() - self.servers["the server"]

    def count_lost_servers(self) -> None:
        running = self.identify_servers()
        self.outcome.lost |= {name for name, servers in self.servers.items() if servers - running}

    def undo(self) -> None:
        self.run(self.work.test, "the result is missing", self.hosts)
        if visit := self.work.visit:
            try:
                TwinSite.on_switch(lambda: visit(self.client.server[0]))
            except (OSError, subprocess.SubprocessError) as error:
                self.outcome.failures.append(f"a client does not find the result: {error}")
        if self.work.undo:
            self.count_lost_servers()
            self.servers = {"the server during the undo": self.identify_servers()}
            self.run(self.work.undo, "the undo fails")

    def is_served(self, since: float) -> bool:
        return Record(since, attempts=self.client.list_since(since)).is_served

    def end(self) -> None:
        self.outcome.attempts = self.client.list_since(self.outcome.began)
        self.outcome.ended = time.monotonic()
        if not self.disconnect():
            self.outcome.lost.add(CONNECTION)
        self.count_lost_servers()


class TwinTrial:
    def __init__(self, site: TwinSite, event: TwinEvent, rows: list[Row]) -> None:
        self.site = site
        self.event = event
        self.rows = rows
        shell(site.viewer, event.configure[0])
        self.last_event = max(item["id"] for item in site.ask("events"))
        self.earlier_alerts = site.list_alerts()
        self.owners = {row: [site.owner] for row in rows}
        self.clustered = {row: Side(event, row, site.nodes, site.clients[row]) for row in rows}
        self.plain = {row: Side(event, row, [site.twin], site.twin_clients[row]) for row in rows}
        self.sides = [*self.clustered.values(), *self.plain.values()]

    def act(self) -> None:
        hold_s = self.event.hold_s
        if hold_s is None:
            hold_s = 30 if all(row.bound_s == STATELESS_S for row in self.rows) else 60
        with contextlib.contextmanager(self.event.trouble)(self.site, self.rows):
            run_together(Side.begin, self.sides)
            closed = time.monotonic() + 2 * TIMEOUT_S  # earlier requests have ended by then
            time.sleep(hold_s)
            if self.event.closes:
                for side in self.sides:
                    side.outcome.closed = (closed, time.monotonic())
            run_together(Side.undo, self.sides)
        over = time.monotonic()
        time.sleep(ALERT_S)
        while time.monotonic() < over + RECOVERY_S and not all(side.is_served(over) for side in self.sides):
            time.sleep(POLL_S)
        run_together(Side.end, self.sides)

    def follow_addresses(self) -> None:
        for row, owners in self.owners.items():
            if row.is_balancer and (owner := self.site.find_owner(row)) not in (None, owners[-1]):
                owners.append(owner)

    def list_remaining(self, row: Row, opinion: Opinion) -> list[str]:
        return [f"problem {describe_problem(problem)}" for problem in opinion.problems
                if self.site.concerns(row, problem) and problem["kind"] != self.event.lists]

    def await_calm(self) -> Opinion:
        """Gives problems the time of a review to end by themselves."""
        wait_for(lambda: self.site.viewer.succeeds("cluster", "events"), SETTLE_S, "the cluster to answer", 1)
        deadline = time.monotonic() + REVIEW_S
        unnoticed = [row for row in self.rows if not self.plain[row].outcome.was_noticed]
        while True:
            opinion = self.site.get_opinion()
            if opinion.time > deadline or not any(self.list_remaining(row, opinion) for row in unnoticed):
                return opinion
            time.sleep(POLL_S)

    def play(self) -> dict[Row, Cell]:
        with ThreadPoolExecutor(1) as pool:
            acting = pool.submit(self.act)
            while not acting.done():
                self.follow_addresses()
                time.sleep(0.25)
            acting.result()
        opinion = self.await_calm()
        events = [item for item in self.site.ask("events", "--since=15min") if item["id"] > self.last_event]
        # The alert about a loss of quorum has no ID.
        alerts = [alert for alert in self.site.list_alerts()
                  if alert not in self.earlier_alerts and not 0 < alert["id"] <= self.last_event]
        shell(self.site.viewer, self.event.configure[1])
        pending = {problem["name"] for problem in opinion.problems if problem["kind"] == "restart-pending"}
        run_together(lambda name: shell(self.site.viewer, f"cluster resource restart {name}", check=False), pending)
        return {row: self.make_cell(row, opinion, alerts, events) for row in self.rows}

    def make_cell(self, row: Row, opinion: Opinion, alerts: list[dict[str, Any]], events: list[dict[str, Any]]) -> Cell:
        cluster, twin = self.clustered[row].outcome, self.plain[row].outcome
        # A resolution may belong to an earlier event.
        cluster.noise = [f"alert {alert['kind']}: {alert['message']}" for alert in alerts
                         if self.site.concerns(row, alert) and alert["kind"] != "problem-resolved"]
        cluster.noise += self.list_remaining(row, opinion)
        if 0 < len(self.owners[row]) - 1 <= self.event.moves:
            cluster.lost.discard(CONNECTION)
        differences = [difference for difference in DIFFERENCES if difference.covers(row.template, self.event.name)]
        result, reason = decide(compare(cluster, twin), differences)
        if flaw := check_twin(twin, self.event.is_noticed):
            result, reason = "FAILED", flaw
        story = [f"{item['time']} {item['kind']} {item['name']}: {item['message']}" for item in events
                 if result == "FAILED" and self.site.concerns(row, item)]
        return Cell(row.template, self.event.name, result, reason, round(cluster.outage_s, 1), opinion.check, story)

# SPDX-License-Identifier: GPL-2.0-or-later
"""Plays one event of the fault matrix on a site, and judges each row."""
import contextlib
import dataclasses
import itertools
import time

from matrix_clients import Attempt
from matrix_events import Event, Expect, cut_power
from matrix_outages import compare, measure_loss, read_outages
from matrix_rows import Row
from matrix_site import Opinion, Site, describe_problem, is_about

STEADY_S = 5  # a client has recovered when it was served for this long
REVIEW_S = 75  # the manual promises a minute
POLL_S = 1.5
OUTSIDE_S = 5  # other nodes check this often, or at twice the interval of the health check


@dataclasses.dataclass
class Cell:
    template: str
    event: str
    result: str  # passed, FAILED, n/a, skipped or "not run"; in the twin test also safety
    reason: str = ""
    outage_s: float = 0
    check: str = ""  # what cluster check said, in order
    problems: list[str] = dataclasses.field(default_factory=list)
    recorded: str = ""  # the record of outages beside the client's, in seconds since the fault


@dataclasses.dataclass
class Record:
    """What was seen of one row, from the fault until now."""

    began: float
    now: float = 0
    attempts: list[Attempt] = dataclasses.field(default_factory=list)
    reported: list[float] = dataclasses.field(default_factory=list)  # when a critical problem named the row
    owners: list[str] = dataclasses.field(default_factory=list)
    moved: float = 0  # when the last owner was first seen
    failures: list[str] = dataclasses.field(default_factory=list)  # that the cluster counted

    @property
    def has_failed(self) -> bool:
        """A short outage may only delay a request, or fall between two."""
        return len(self.owners) > 1 or bool(self.failures) or any(attempt.error for attempt in self.attempts)

    @property
    def is_served(self) -> bool:
        served = list(itertools.takewhile(lambda attempt: not attempt.error and attempt.ended > self.moved,
                                          reversed(self.attempts)))
        return len(served) > 1 and served[0].ended - served[-1].ended >= STEADY_S

    def find_longest_gap(self, times: list[float]) -> float:
        return max(later - earlier for earlier, later in itertools.pairwise([self.began, *times, self.now]))

    @property
    def outage_s(self) -> float:
        """The longest time between two answers. It includes the client's pause."""
        return self.find_longest_gap([attempt.ended for attempt in self.attempts if not attempt.error])


def judge(row: Row, expect: Expect, record: Record) -> str:
    """Why the cell fails, or nothing."""
    if expect in (Expect.RECOVERY, Expect.REPORT) and not record.has_failed:
        return "the fault did not reach the client"
    if expect is Expect.REPORT:
        if record.find_longest_gap(record.reported) > row.bound_s:
            return f"the client failed for over {row.bound_s} s without a critical problem"
        return f"it kept moving: {' '.join(record.owners)}" if len(record.owners) > 2 else ""
    if record.outage_s > row.bound_s or not record.is_served:
        errors = [attempt.error for attempt in record.attempts if attempt.error] or ["no answer"]
        return f"the client was not served again within {row.bound_s} s: {errors[-1]}"
    if expect is Expect.NO_FAILURE and record.failures:
        return f"the cluster counted a failure: {record.failures[0]}"
    if expect is Expect.NO_FAILURE and len(record.owners) > 1 and not row.is_clone:
        return f"it moved: {' '.join(record.owners)}"
    return ""


def is_decided(row: Row, event: Event, record: Record, watched_s: float) -> bool:
    if event.expect is Expect.REPORT:
        return watched_s > event.watch_s
    if record.outage_s > row.bound_s or watched_s > event.watch_s + 2 * row.bound_s:
        return True
    return record.is_served and (watched_s > event.watch_s or (record.has_failed and event.expect is Expect.RECOVERY))


class Trial:
    def __init__(self, site: Site, event: Event, rows: list[Row]) -> None:
        self.site = site
        self.event = event
        self.rows = rows
        self.opinions: list[Opinion] = []
        self.delay_s = 0.0  # the longest that the viewer took to answer
        self.recorded: dict[Row, str] = {}
        self.intervals = {row: site.get_interval(row) for row in rows}
        self.records = {row: Record(time.monotonic(), owners=[site.owner.name]) for row in rows}
        self.last_event = max(item["id"] for item in site.ask("events"))
        self.fenced = len(site.list_fenced())

    def look(self) -> Opinion:
        asked = time.monotonic()
        self.opinions.append(opinion := self.site.get_opinion())
        self.delay_s = max(self.delay_s, opinion.time - asked)
        for row, record in self.records.items():
            record.attempts = self.site.clients[row].list_since(record.began)
            record.now = time.monotonic()
            if any(is_about(row, problem) and problem["severity"] == "critical" for problem in opinion.problems):
                record.reported.append(opinion.time)
            owner = self.site.find_owner(row)
            if owner and owner.name != record.owners[-1]:
                record.owners.append(owner.name)
                record.moved = record.now
        return opinion

    def await_reports(self) -> dict[Row, str]:
        """Waits until a problem names the standby, for the row or for the whole node."""
        standby = self.site.standby
        deadline = time.monotonic() + REVIEW_S
        waiting = self.rows
        while waiting and time.monotonic() < deadline:
            time.sleep(POLL_S)
            problems = [problem for problem in self.look().problems
                        if standby.name in f"{problem['id']} {problem['summary']}"]
            waiting = [row for row in waiting
                       if not any(is_about(row, problem) or problem["name"] == standby.name for problem in problems)
                       # A copy that could not start, or that the cluster has stopped, needs no problem.
                       and (self.event.name != "stray" or self.site.runs(standby, row))]
        return dict.fromkeys(waiting, f"no problem named {standby} within {REVIEW_S} s")

    def watch(self) -> None:
        began = time.monotonic()
        while True:
            self.look()
            if all(is_decided(row, self.event, record, record.now - began) for row, record in self.records.items()):
                break
            time.sleep(POLL_S)
        events = [item for item in self.site.ask("events", "--since=15min") if item["id"] > self.last_event]
        for row, record in self.records.items():
            record.failures = [item["message"] for item in events
                               if item["kind"] == "resource-failed" and is_about(row, item)]

    def check_record(self, row: Row) -> str:
        """Why the record of outages disagrees with the row's client, or nothing."""
        record = self.records[row]
        outages = read_outages(self.site.list_outages(row), record.began, record.now)
        loss = measure_loss(record.attempts, record.began, record.now, self.event.is_slow)
        interval_s = max(OUTSIDE_S, 2 * self.intervals[row]) if self.event.is_outside else self.intervals[row]
        entries = [f"{outage.kind} {outage.cause} {outage.start - record.began:.1f} to {outage.end - record.began:.1f}"
                   for outage in outages]
        failed = [attempt.ended - record.began for attempt in record.attempts if attempt.error]
        errors = f", with errors from {failed[0]:.1f} to {failed[-1]:.1f}" if failed else ""
        self.recorded[row] = (f"recorded: {', '.join(entries) or 'nothing'}; the client lost {loss.least_s:.1f} to "
                              f"{loss.most_s:.1f} s{errors}; the viewer took {self.delay_s:.1f} s")
        return compare(outages, loss, self.event.outage, interval_s, self.delay_s)

    def check_status(self) -> dict[Row, str]:
        """A group that serves no client must not be shown as online."""
        lines = [line.split()[1:3] for line in self.site.viewer.run("cluster", "status", check=False).splitlines()]
        return {row: "cluster status shows it as online" for row in self.rows
                if row.is_balancer and [row.template, "online"] in lines}

    def play(self) -> dict[Row, Cell]:
        spared = {row: self.site.identify_servers(self.site.nodes, row) for row in filter(self.event.spares, self.rows)}
        with contextlib.ExitStack() as repairs:
            complaints = [repairs.enter_context(contextlib.contextmanager(self.event.fault)(self.site, self.rows))]
            if self.event.is_reported:
                complaints.append(self.await_reports())
            if self.event.on_standby:
                repairs.enter_context(contextlib.contextmanager(cut_power)(self.site, self.rows))
            self.watch()
            complaints.append({row: self.check_record(row) for row in self.rows})
            if self.event.expect is Expect.REPORT:
                complaints.append(self.check_status())
            complaints.append({row: "a server that answered was stopped" for row, servers in spared.items()
                               if servers - self.site.identify_servers(self.site.nodes, row)})
        if (fenced := self.site.list_fenced()[self.fenced:]) and not self.event.may_fence:
            complaints.append(dict.fromkeys(self.rows, f"{fenced[0]} was fenced; run the cell alone to find the cause"))
        return {row: self.make_cell(row, [found.get(row, "") for found in complaints]) for row in self.rows}

    def make_cell(self, row: Row, complaints: list[str]) -> Cell:
        record = self.records[row]
        reason = "; ".join(filter(None, [judge(row, self.event.expect, record), *complaints]))
        problems = {problem["id"]: describe_problem(problem)
                    for opinion in self.opinions for problem in opinion.problems if is_about(row, problem)}
        check = " ".join(word for word, _ in itertools.groupby(opinion.check for opinion in self.opinions))
        return Cell(row.template, self.event.name, "FAILED" if reason else "passed", reason, round(record.outage_s, 1),
                    check, list(problems.values()), self.recorded[row])

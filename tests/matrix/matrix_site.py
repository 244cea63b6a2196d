# SPDX-License-Identifier: GPL-2.0-or-later
"""One lab of the fault matrix: three nodes, the applications of several rows, and a client for each."""
import json
import pathlib
import shlex
import subprocess
import threading
import time
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from typing import Any, NamedTuple, TypeVar

import remedies
from lab_machine import CONTROL, Machine, wait_for
from matrix_back_end import BackEnd
from matrix_clients import DISKS, SWITCHES, Client, enter_switch
from matrix_rows import STATELESS_S, Row

Item = TypeVar("Item")
SETTLE_S = 150


def run_together(job: Callable[[Item], Any], items: Iterable[Item]) -> list[Any]:
    with ThreadPoolExecutor(32) as pool:
        return list(pool.map(job, items))


def shell(node: Machine, script: str, check: bool = True) -> str:
    return str(node.run("timeout", "300", "sh", "-ec", script, check=check))


def is_about(row: Row, item: dict[str, Any]) -> bool:
    """Whether a problem or an event belongs to one of the row's groups or resources."""
    return f"{item['name']}-".startswith(f"{row.template}-")


def describe_problem(problem: dict[str, Any]) -> str:
    return f"{problem['severity']}: {problem['summary']}: {problem['details']}"


class Opinion(NamedTuple):
    """What the cluster said at one moment."""

    time: float
    check: str  # OK, WARNING, CRITICAL or UNKNOWN
    problems: list[dict[str, Any]]


class Site:
    def __init__(self, rows: list[Row]) -> None:
        self.rows = rows
        self.nodes = Machine.list_all()[:3]
        # Before each event, every group is on the owner, and would fail over to the standby.
        self.owner, self.standby, self.viewer = self.nodes
        self.clients = {row: Client(row.request, row.address, row.port, 0.25 if row.bound_s == STATELESS_S else 1)
                        for row in rows}
        self.back_end = self.on_switch(BackEnd)
        threading.Thread(target=self.back_end.serve_forever, daemon=True).start()

    @staticmethod
    def on_switch(job: Callable[[], Item]) -> Item:
        with ThreadPoolExecutor(1, initializer=enter_switch) as pool:
            return pool.submit(job).result()

    @staticmethod
    def configure_switch(*command: str, text: str = "") -> None:
        subprocess.run(["ip", "netns", "exec", SWITCHES, *command], input=text, text=True, check=True)

    def prepare(self, machine: Machine, row: Row) -> None:
        shell(machine, row.prepare)

    @staticmethod
    def make_disk(machine: Machine, row: Row, name: str) -> str:
        """Copies the row's directory to a new shared disk, and returns its device."""
        owner = shell(machine, f"stat --format=%u:%g {row.directory}").strip()
        shell(machine, f"mkfs.ext4 -q -E root_owner={owner} -d {row.directory} /shared/{name}.img 400M")
        return "/srv/" + subprocess.check_output([CONTROL.with_name("share-disk.sh"), name, "/srv"], text=True).strip()

    def create(self, row: Row) -> None:
        answers = [*row.answers, *[f"address={row.address}"] * bool(row.address)]
        run_together(lambda node: self.prepare(node, row), self.nodes)
        if row.directory:
            answers += [f"disk={self.make_disk(self.owner, row, row.template)}", f"directory={row.directory}"]
        create = ["cluster", "group", "create", row.template, f"--template={row.template}",
                  *(f"--set={answer}" for answer in answers)]
        # The modules describe their types in the background.
        wait_for(lambda: self.owner.run(*create, "--plan", stdin="secret\n", check=False), 60, shlex.join(create), 1)
        self.owner.run(*create, stdin="secret\n")
        if row.declared:
            self.owner.run("cluster", "resource", "set", f"{row.template}-{row.resource}", *row.declared)
        for group in self.list_groups(row):
            self.owner.run("cluster", "group", "owners", group, *(node.name for node in self.nodes))
        self.owner.run("cluster", "online", row.template)
        shell(wait_for(lambda: self.find_owner(row), SETTLE_S, f"{row.template} to start", 0.5), row.populate)

    def start(self) -> None:
        run_together(self.create, [row for row in self.rows if not self.list_groups(row)])
        for client in self.clients.values():
            client.start()

    def ask(self, *arguments: str) -> list[dict[str, Any]]:
        return list(json.loads(self.viewer.run("cluster", *arguments, "--json"))["items"])

    def list_groups(self, row: Row) -> list[str]:
        return [group["name"] for group in self.ask("group", "list") if is_about(row, group)]

    def list_outages(self, row: Row) -> list[dict[str, Any]]:
        """The record of the group that has the clients' address."""
        return self.ask("outages", row.template + "-addresses" * row.is_balancer, "--since=15min")

    def get_interval(self, row: Row) -> float:
        """The seconds between two of the row's health checks."""
        resources = [resource for resource in self.ask("resource", "list") if is_about(row, resource)]
        checked = [resource for resource in resources if resource["health_check"]] or resources
        return float(max(resource["health_check_interval_ms"] for resource in checked)) / 1000

    def get_opinion(self) -> Opinion:
        output = shell(self.viewer, "cluster check | sed -n 1p; cluster problems --json", check=False)
        check, _, problems = output.partition("\n")
        if not problems:
            return Opinion(time.monotonic(), "UNKNOWN", [])
        return Opinion(time.monotonic(), check.split()[1].strip(":"), json.loads(problems)["items"])

    def runs(self, node: Machine, row: Row) -> bool:
        return bool(node.succeeds("pgrep", "--full", row.process))

    @staticmethod
    def identify_servers(machines: list[Machine], row: Row) -> set[tuple[str, str]]:
        """The main process of the row's server on each machine that runs one."""
        return {(machine.name, process) for machine in machines if row.process
                for process in machine.run("pgrep", "--oldest", "--full", row.process, check=False).split()}

    def concerns(self, row: Row, item: dict[str, Any]) -> bool:
        """Whether a problem or an event is about the row, or about what all rows share."""
        return is_about(row, item) or not any(is_about(other, item) for other in self.rows)

    def find_owner(self, row: Row) -> Machine | None:
        """Looks at the nodes, and does not ask the cluster."""
        def has_it(node: Machine) -> bool:
            if not row.address:
                return self.runs(node, row)
            try:
                return f"-- {row.address}\n" in pathlib.Path(f"/proc/{node.init}/net/fib_trie").read_text()
            except OSError:
                return False
        return next(filter(has_it, self.nodes), None)

    def move(self, row: Row, node: Machine, check: bool = True) -> None:
        shell(self.viewer, row.move.format(group=row.template, node=node.name), check)

    def list_fenced(self) -> list[str]:
        cuts = DISKS / "shared/power/cuts"
        return cuts.read_text().split() if cuts.exists() else []

    def find_trouble(self, row: Row, opinion: Opinion, resources: list[dict[str, Any]]) -> str:
        """Why the row is not ready for an event, or nothing."""
        attempts = self.clients[row].list_since(time.monotonic() - 4)
        troubles = [describe_problem(problem) for problem in opinion.problems if self.concerns(row, problem)]
        troubles += [f"the client fails: {attempt.error}" for attempt in attempts if attempt.error]
        # A check acts only after its first pass, which can come one interval after the start.
        troubles += [f"the check of {resource['name']} has not passed" for resource in resources
                     if is_about(row, resource) and resource["health_check"]
                     and {health.get("check") for health in resource["health"]} != {"passing"}]
        if opinion.check == "UNKNOWN" or not attempts:
            troubles.append("no answer")
        if self.find_owner(row) is not self.owner:
            troubles.append(f"it is not on {self.owner}")
        return troubles[0] if troubles else ""

    def follow_remedies(self, problems: list[dict[str, Any]]) -> dict[Row, str]:
        """Runs the command that each problem offers after a repair. Returns the rows for which one did not work."""
        # The cluster must restart a replicated database by itself.
        jobs = [(problem, finding) for problem in problems if (finding := remedies.from_problem(problem)).choose()
                and not (problem["kind"] == "restart-pending" and "-replicated" in problem["name"])]
        failures = run_together(lambda job: self.follow_remedy(job[1]), jobs)
        return {row: failure for (problem, _finding), failure in zip(jobs, failures) for row in self.rows
                if failure and self.concerns(row, problem)}

    def follow_remedy(self, finding: remedies.Finding) -> str:
        print(f"remedy for {finding.key}: {finding.choose()}", flush=True)
        return remedies.follow(lambda line: shell(self.viewer, line, check=False), finding, finding.choose())

    def forget_restarts(self, healthy: list[Row], resources: list[dict[str, Any]]) -> None:
        """Keeps the restarts of one event from counting in the next. It is no remedy: these rows have no problem."""
        if names := [resource["name"] for resource in resources if any(is_about(row, resource) for row in healthy)]:
            shell(self.viewer, shlex.join(["cluster", "resource", "reset", *names]), check=False)

    def settle(self, hopeless: Iterable[Row] = ()) -> dict[Row, str]:
        """Brings all rows back to the owner, and waits for all but the hopeless. Returns why some are not healthy.

        The problems that the event has left must end by themselves, or through the commands that they offer.
        """
        deadline = time.monotonic() + SETTLE_S
        wait_for(lambda: self.viewer.run("cluster", "node", "list", "-g", "State", check=False).split()
                 == ["up"] * len(self.nodes), SETTLE_S, "all nodes to be up", 1)
        failures: dict[Row, str] = {}
        earlier: set[str] = set()
        next_word = time.monotonic() + 20
        while True:
            run_together(lambda row: self.move(row, self.owner, check=False),
                         [row for row in self.rows if self.find_owner(row) is not self.owner])
            opinion, resources = self.get_opinion(), self.ask("resource", "list")
            troubles = {row: trouble for row in self.rows if (trouble := self.find_trouble(row, opinion, resources))}
            if set(troubles) <= {*hopeless, *failures} or time.monotonic() > deadline:
                self.forget_restarts([row for row in self.rows if row not in troubles], resources)
                return troubles | failures
            # A problem that is about to end by itself is left alone.
            waiting = [row for row in troubles if row not in {*hopeless, *failures}]
            failures |= self.follow_remedies([problem for problem in opinion.problems if problem["id"] in earlier
                                              and any(self.concerns(row, problem) for row in waiting)])
            earlier = {problem["id"] for problem in opinion.problems}
            if tidy := "\n".join(row.tidy for row in troubles if row.tidy):
                run_together(lambda node: shell(node, tidy, check=False), self.nodes)
            if time.monotonic() > next_word:
                next_word += 40
                for row, trouble in troubles.items():
                    print(f"waiting for {row.template}: {trouble}", flush=True)
            time.sleep(2)

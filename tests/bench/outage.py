#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Measures the outage that a client sees, beside keepalived and Pacemaker, in the labs of outage-labs.sh.

usage: outage.py FIGURES.json [--quick]

All sides are always measured, because the targets compare figures of one run. The file is written only when the run is
complete. --quick takes each outage once, and only warns if the host is too busy.
"""
import contextlib
import json
import pathlib
import random
import sys
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import Any

from lab_machine import Machine
from outage_sides import (VIRTUAL_IP, WEB_SERVER, ClusterServer, Keepalived, NoCluster, Pacemaker, Service, Side,
                          Timing, check)
from three_nodes import say

REPEATS = 7
# A pause of the client itself lengthens an outage. It may be this long, or this share of the outage.
PAUSE_S = 0.05
PAUSE_SHARE = 0.05


def run_together(*jobs: Callable[[], Any]) -> list[Any]:
    with ThreadPoolExecutor(len(jobs)) as pool:
        return [future.result() for future in [pool.submit(job) for job in jobs]]


class Series:
    """The repetitions of one measurement on one side."""

    def __init__(self, side: Side, name: str, repeats: int, is_quick: bool) -> None:
        self.side = side
        self.name = name
        self.repeats = repeats
        self.is_quick = is_quick
        self.outages: list[float] = []
        self.detection_s = side.detection_s
        self.victim: Machine | None = None
        # One random phase from each equal part of a period: a median of few runs then depends little on luck.
        self.phases = [(part + random.random()) / repeats for part in random.sample(range(repeats), repeats)]

    @contextlib.contextmanager
    def watch(self, service: Service, owner: Machine) -> Iterator[dict[str, Any]]:
        """Runs the client around a fault, until another node serves it. The dictionary then has its result."""
        result: dict[str, Any] = {}
        with self.side.client.start_command("/usr/bin/python3", "-IS", "/opt/bench/outage_client.py", service.address,
                                            str(service.port), owner.name) as client:
            if client.stdout.readline() != "ready\n":
                raise RuntimeError(f"{self.name}: the client is not served: {client.stderr.read()}")
            yield result
            output, errors = client.stdout.read(), client.stderr.read()
        check(client.returncode == 0, f"{self.name}: the client failed: {errors}")
        result.update(json.loads(output))
        outage = result["ended"] - result["began"]
        if result["pause"] > max(PAUSE_S, PAUSE_SHARE * outage):
            problem = f"{self.name}: the host is too busy: the client did not run for {result['pause']:.3f} s"
            check(self.is_quick, problem)
            say(problem)
        self.outages.append(outage)
        say(f"{self.name} {len(self.outages)}: {owner} to {result['node']}: {outage:.3f} s")

    def move(self, service: Service) -> None:
        source = self.side.find_owner(service)
        target = self.side.machines[source.number % len(self.side.machines)]
        with self.watch(service, source) as result:
            time.sleep(0.2 * self.phases[len(self.outages)])
            self.side.move(service, source, target)
        self.side.finish_move(service, source)
        check(self.side.find_owner(service).name == result["node"], f"{self.name}: the address has moved again")

    def choose_victim(self) -> None:
        """The owner of the address is also the coordinator in every third run."""
        owner = self.side.find_owner(VIRTUAL_IP)
        coordinator = self.side.find_coordinator()
        self.victim = owner
        if coordinator is not None and (owner is coordinator) != (len(self.outages) % 3 == 1):
            others = [machine for machine in self.side.machines if machine is not owner]
            self.victim = random.choice(others) if owner is coordinator else coordinator
            self.side.move(VIRTUAL_IP, owner, self.victim)
            self.side.finish_move(VIRTUAL_IP, owner)

    def cut_power(self, delay_s: float = 0) -> None:
        side, victim = self.side, self.victim
        time.sleep(delay_s)
        check(all(machine.init for machine in side.machines), f"{self.name}: a healthy node was fenced")
        with self.watch(VIRTUAL_IP, victim) as result:
            side.await_heartbeat()
            time.sleep(side.period_s * self.phases[len(self.outages)])
            before = time.monotonic()
            side.cut_power(victim)
            after = time.monotonic()
        check(before - 0.5 < result["began"] < after, f"{self.name}: the outage did not begin with the power cut")
        side.check_takeover(victim, self.outages[-1])

    def repair(self) -> None:
        self.side.bring_back(self.victim)


class Benchmark:
    def __init__(self, is_quick: bool) -> None:
        self.is_quick = is_quick
        self.repeats = 1 if is_quick else REPEATS
        self.series: list[Series] = []
        self.ours = ClusterServer("cluster")
        self.watchdog = ClusterServer("watchdog")
        self.witness = ClusterServer("witness", count=2)
        self.pacemaker = Pacemaker("pacemaker", is_fenced=False)
        self.fenced = Pacemaker("fenced", is_fenced=True)
        self.keepalived = Keepalived("keepalived")
        self.no_cluster = NoCluster("keepalived")

    def add(self, side: Side, name: str) -> Series:
        self.series.append(Series(side, name, self.repeats, self.is_quick))
        return self.series[-1]

    def measure_moves(self, side: Side, name: str, service: Service = VIRTUAL_IP) -> None:
        """One at a time: a move is mostly CPU time."""
        series = self.add(side, name)
        for _ in range(self.repeats):
            series.move(service)

    def measure_web_server(self, side: Any, name: str) -> None:
        side.add_web_server()
        self.measure_moves(side, name, WEB_SERVER)
        side.remove_web_server()

    def cut_together(self, delays: dict[Series, float]) -> None:
        """The delays keep takeovers in different labs apart."""
        run_together(*(partial(series.cut_power, delay) for series, delay in delays.items()))

    def measure_defaults(self) -> None:
        """The short watchdog takeover fits into the wait for Pacemaker."""
        delays = {self.add(self.ours, "cluster-server unfenced"): 0.0,
                  self.add(self.keepalived, "keepalived cut"): 0.0,
                  self.add(self.pacemaker, "pacemaker unfenced"): 0.0,
                  self.add(self.fenced, "pacemaker fenced"): 1.0,
                  self.add(self.watchdog, "cluster-server watchdog fast"): 0.0}
        for _ in range(self.repeats):
            run_together(*(series.choose_victim for series in delays))
            self.cut_together(delays)
            run_together(*(series.repair for series in delays))

    def tune_peers(self, timing: Timing) -> None:
        run_together(*(partial(side.tune, timing) for side in (self.keepalived, self.pacemaker, self.fenced)))

    def plan_tuned(self) -> Iterator[dict[Series, float]]:
        """Yields each round, after configuring the labs for it."""
        self.ours.require_fencing(has_device=True)
        self.tune_peers(self.ours.set_detection("normal"))
        self.measure_moves(self.keepalived, "keepalived address tuned")
        self.measure_moves(self.pacemaker, "pacemaker address tuned")
        self.measure_web_server(self.pacemaker, "pacemaker web tuned")
        yield from [{self.add(self.ours, "cluster-server fenced"): 0.0,
                     self.add(self.keepalived, "keepalived cut tuned"): 0.0,
                     self.add(self.pacemaker, "pacemaker unfenced tuned"): 0.7,
                     self.add(self.fenced, "pacemaker fenced tuned"): 1.4}] * self.repeats
        timing = self.ours.set_detection("fast")
        run_together(partial(self.keepalived.tune, timing), partial(self.fenced.tune, timing))
        yield from [{self.add(self.ours, "cluster-server fast"): 0.0,
                     self.add(self.keepalived, "keepalived fast tuned"): 0.0,
                     self.add(self.fenced, "pacemaker fast tuned"): 1.0}] * self.repeats

    def measure_tuned(self) -> None:
        """One long watchdog takeover spans two rounds of the other labs."""
        self.watchdog.set_detection("normal")
        slow = self.add(self.watchdog, "cluster-server watchdog")
        with ThreadPoolExecutor(1) as background:
            for number, delays in enumerate(self.plan_tuned()):
                is_first = number % 2 == 0
                run_together(*(series.choose_victim for series in [*delays, *[slow] * is_first]))
                if is_first:
                    takeover = background.submit(slow.cut_power)
                self.cut_together(delays)
                if not is_first:
                    takeover.result()
                run_together(*(series.repair for series in [*delays, *[slow] * (not is_first)]))

    def measure_witness(self) -> None:
        self.witness.start()
        self.witness.require_fencing(has_device=False)
        self.witness.set_detection("normal")
        series = self.add(self.witness, "cluster-server witness")
        for _ in range(self.repeats):
            series.choose_victim()
            series.cut_power()
            series.repair()

    def measure_load_balancer(self) -> None:
        self.ours.start_load_balancer()
        series = self.add(self.ours, "cluster-server load balancer")
        for _ in range(self.repeats):
            series.choose_victim()
            series.cut_power()
            series.repair()
        self.ours.remove_load_balancer()

    def run(self) -> dict[str, Any]:
        self.measure_load_balancer()
        run_together(*(side.start for side in (self.ours, self.watchdog, self.pacemaker, self.fenced, self.keepalived)))
        self.watchdog.require_fencing(has_device=False)
        self.watchdog.set_detection("fast")
        self.ours.set_detection("normal")
        self.measure_moves(self.ours, "cluster-server address")
        self.measure_moves(self.keepalived, "keepalived address")
        self.measure_moves(self.pacemaker, "pacemaker address")
        self.measure_web_server(self.ours, "cluster-server web")
        self.measure_web_server(self.no_cluster, "no-cluster web")
        self.measure_web_server(self.pacemaker, "pacemaker web")
        self.measure_defaults()
        self.measure_tuned()
        self.measure_witness()
        return {"outages": {series.name: series.outages for series in self.series},
                "detection": {series.name: series.detection_s for series in self.series}}


def main() -> None:
    path = pathlib.Path(sys.argv[1])
    path.unlink(missing_ok=True)
    path.write_text(json.dumps(Benchmark("--quick" in sys.argv[2:]).run(), indent=2) + "\n")


if __name__ == "__main__":
    main()

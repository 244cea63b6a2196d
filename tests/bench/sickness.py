#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Measures what a server that hangs or answers 502 costs its clients, and what the checks cost.

usage: sickness.py FIGURES.json [proxy|web|cost|flaky|load]... [--quick] [--burners=N] [--list-labs]

  proxy   the template load-balancer, beside keepalived
  web     the template web-server, beside Pacemaker
  cost    the CPU time of 100 checks a second, beside 10 of keepalived's
  flaky   the load balancer and keepalived, while the back end fails 30 % of its requests for 10 minutes
  load    30 minutes with a slow back end, and with N busy processes on each node (default: 2 for each processor)

All parts are measured unless some are named. --quick takes each outage once, and one minute of flaky and load.
"""
import argparse
import json
import os
import pathlib
import random
import statistics
import time
from functools import partial
from typing import Any

from outage import run_together
from outage_sides import check
from sickness_report import LIMIT_S
from sickness_sides import SITE, ClusterServer, Keepalived, Pacemaker, SickSide
from three_nodes import say

LABS = {"proxy": ("proxy", "keepalived"), "web": ("web", "pacemaker", "tuned"), "cost": ("proxy", "keepalived"),
        "flaky": ("proxy", "keepalived"), "load": ("proxy", "web")}
# By lab: the number of runs, and the period of the checks in seconds. Pacemaker's runs take a minute each.
SERIES = {"proxy": (7, 2), "keepalived": (7, 2), "web": (5, 2), "pacemaker": (3, 10), "tuned": (3, 10)}
CHECKS = {"proxy": 100, "keepalived": 10}
# A server that resumes answers its pending check late. Cluster Server then waits longer for its next answers.
PAUSE_AFTER_HANG_S = 20


def make_side(lab: str) -> Any:
    return {"proxy": partial(ClusterServer, lab, "load-balancer", "haproxy"),
            "web": partial(ClusterServer, lab, "web-server", "nginx"),
            "keepalived": partial(Keepalived, lab),
            "pacemaker": partial(Pacemaker, lab, is_tuned=False),
            "tuned": partial(Pacemaker, lab, is_tuned=True)}[lab]()


def measure_outage(side: SickSide, fault: str, delay_s: float) -> float | None:
    time.sleep(delay_s)
    with side.client.start_command("/usr/bin/python3", "/opt/bench/sickness_client.py", SITE.address,
                                   str(LIMIT_S)) as client:
        if client.stdout.readline() != "ready\n":
            raise RuntimeError(f"{side.lab}: the client is not served: {client.stderr.read()}")
        owner = side.find_owner(SITE)
        side.set_sick(owner, fault, True)
        output, errors = client.stdout.read(), client.stderr.read()
    check(client.returncode == 0, f"{side.lab}: {errors}")
    side.set_sick(owner, fault, False)
    side.recover(owner)
    if fault == "hang":
        time.sleep(PAUSE_AFTER_HANG_S)
    say(f"{side.lab} {fault} on {owner}: {output.strip()} s")
    return json.loads(output)  # type: ignore[no-any-return]


def measure_series(side: SickSide, fault: str, repeats: int, period_s: float) -> list[float | None]:
    """Takes one random phase from each equal part of the checks' period. An outage without an end is not repeated."""
    outages: list[float | None] = []
    for part in random.sample(range(repeats), repeats):
        outages.append(measure_outage(side, fault, period_s * (part + random.random()) / repeats))
        if outages == [None]:
            break
    return outages


def measure_flaky(side: SickSide, minutes: int) -> dict[str, int]:
    """An address that is given up and returns to the same node has not moved."""
    holders, began, moves = side.list_holders(), time.time(), 0
    check(side.count_starts(0) >= len(side.machines), f"{side.lab}: the journal does not show the proxies' starts")
    side.client.path("/run/back-end/flaky").touch()
    while time.time() < began + 60 * minutes:
        time.sleep(0.1)
        if len(found := side.list_holders()) == 1 and found != holders:
            holders, moves = found, moves + 1
    side.client.path("/run/back-end/flaky").unlink()
    return {"minutes": minutes, "moves": moves, "restarts": side.count_starts(began)}


def measure_load(sides: list[ClusterServer], minutes: int, burners: int) -> dict[str, Any]:
    started = [side.identify_servers() for side in sides]
    owners = [side.find_owner(SITE) for side in sides]
    last_events = [max(event["id"] for event in side.list_items("events")) for side in sides]
    for side in sides:
        side.client.path("/run/back-end/slow").touch()
        for machine in side.machines * burners:
            machine.run("systemd-run", "--slice=burners", "sha256sum", "/dev/zero")
    loads, restarts, moves = [], 0, 0
    end = time.monotonic() + 60 * minutes
    while time.monotonic() < end:
        time.sleep(10)
        loads.append(os.getloadavg()[0])
    for side, servers, owner, last_event in zip(sides, started, owners, last_events):
        for machine in side.machines:
            machine.run("systemctl", "stop", "burners.slice")
        side.client.path("/run/back-end/slow").unlink()
        events = [event for event in side.list_items("events", f"--since={minutes + 5}min") if event["id"] > last_event]
        for event in events:
            say(f"{side.lab}: {event['time']} {event['kind']} {event['name']}: {event['message']}")
        # The events count every start. The nodes themselves are asked too, in case one is missing.
        starts = [event["name"] for event in events if event["kind"] == "resource-online"]
        address_starts = starts.count(f"{SITE.group}-address")
        moves += max(address_starts, side.find_owner(SITE) is not owner)
        restarts += max(len(starts) - address_starts, len(side.identify_servers() - servers))
    return {"minutes": minutes, "load": statistics.mean(loads), "restarts": restarts, "moves": moves}


def measure(options: argparse.Namespace, labs: list[str]) -> dict[str, Any]:
    sides = {lab: make_side(lab) for lab in labs}
    figures: dict[str, Any] = {}

    def measure_lab(lab: str) -> None:
        """The labs work at the same time, because they mostly wait."""
        repeats, period_s = SERIES[lab]
        if any(lab in LABS[part] for part in {"proxy", "web"} & set(options.parts)):
            for fault in "hang", "error":
                figures[f"{lab} {fault}"] = measure_series(sides[lab], fault, 1 if options.quick else repeats, period_s)
        if "flaky" in options.parts and lab in LABS["flaky"]:
            figures[f"{lab} flaky"] = measure_flaky(sides[lab], 1 if options.quick else 10)
        if "cost" in options.parts and lab in CHECKS:
            sides[lab].run_checks(CHECKS[lab])
            figures[f"{lab} cpu"] = sides[lab].measure_cpu(CHECKS[lab], 5 if options.quick else 30)

    run_together(*(side.start for side in sides.values()))
    if "load" in options.parts:
        minutes = 1 if options.quick else 30
        figures["load"] = measure_load([sides[lab] for lab in LABS["load"]], minutes, options.burners)
    run_together(*(partial(measure_lab, lab) for lab in labs))
    return figures


def main() -> None:
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("figures", type=pathlib.Path)
    parser.add_argument("--quick", action="store_true")
    parser.add_argument("--burners", type=int, default=2 * (os.cpu_count() or 1))
    parser.add_argument("--list-labs", action="store_true")
    options, words = parser.parse_known_args()  # the other words may be meant for other benchmarks
    options.parts = [part for part in LABS if part in words] or list(LABS)
    labs = list(dict.fromkeys(lab for part in options.parts for lab in LABS[part]))
    if options.list_labs:
        print(*labs)
        return
    earlier = json.loads(options.figures.read_text()) if options.figures.exists() else {}
    options.figures.write_text(json.dumps(earlier | measure(options, labs), indent=2) + "\n")


if __name__ == "__main__":
    main()

#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Makes the agent calls of a three-node measurement without any cluster, and prints the seconds that they take.

usage: agents_alone.py many|move|online

It runs on one lab node, because all nodes share the host's processors.
"""
import os
import sys
import tempfile
import time
from typing import NamedTuple

AGENT = "/usr/lib/ocf/resource.d/heartbeat/Dummy"
NODES = 3
NOT_RUNNING = 7
# The cluster's measurements also begin on an idle host, where the first calls are slower.
IDLE_S = 1
# The variables that affect Dummy and its shell library, with the values that Cluster Server gives them.
ENVIRONMENT = {
    "PATH": "/usr/libexec/cluster/ocf-compat:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
    "LANG": "C",
    "OCF_ROOT": "/usr/lib/ocf",
    "OCF_RA_VERSION_MAJOR": "1",
    "OCF_RA_VERSION_MINOR": "1",
    "HA_LOGFACILITY": "none",
    "HA_debug": "0",
}


class Call(NamedTuple):
    resource: int
    action: str
    interval_ms: int = 0
    exit_code: int = 0


# The calls of a chain run in order. Different chains may run at the same time.
Chain = list[Call]


def spawn(call: Call, states: str) -> int:
    environment = {**ENVIRONMENT, "OCF_RESOURCE_INSTANCE": f"d{call.resource}",
                   "OCF_RESKEY_state": f"{states}/d{call.resource}",
                   "OCF_RESKEY_CRM_meta_interval": str(call.interval_ms)}
    return os.posix_spawn(AGENT, [AGENT, call.action], environment)


def run(chains: list[Chain], states: str) -> float:
    """Keeps every processor busy, and returns the seconds until the last call has ended."""
    at_once = 2 * len(os.sched_getaffinity(0))
    waiting = list(chains)
    running: dict[int, Chain] = {}
    time.sleep(IDLE_S)
    began = time.monotonic()
    while waiting or running:
        while waiting and len(running) < at_once:
            chain = waiting.pop()
            running[spawn(chain[0], states)] = chain
        process, status = os.wait()
        call, *rest = running.pop(process)
        if os.waitstatus_to_exitcode(status) != call.exit_code:
            sys.exit(f"{call} ended with exit code {os.waitstatus_to_exitcode(status)}")
        if rest:
            waiting.append(rest)
    return time.monotonic() - began


def many(states: str) -> float:
    """The new owner starts each of 200 resources, and checks it."""
    return run([[Call(i, "start"), Call(i, "monitor", 10000)] for i in range(200)], states)


def move(states: str) -> float:
    """Five resources that depend on each other stop, and then start again."""
    starts = [Call(i, "start") for i in range(5)]
    run([starts], states)
    return run([[Call(i, "stop") for i in reversed(range(5))] + starts], states)


def online(states: str) -> float:
    """Every node probes each of 100 resources, and then its owner starts it and checks it."""
    return run([[Call(i, "monitor", 0, NOT_RUNNING)] * NODES + [Call(i, "start"), Call(i, "monitor", 10000)]
                for i in range(100)], states)


def main() -> None:
    measure = {"many": many, "move": move, "online": online}[sys.argv[1]]
    with tempfile.TemporaryDirectory(dir="/run") as states:
        print(measure(states))


if __name__ == "__main__":
    main()

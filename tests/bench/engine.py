#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Measures the engine's CPU time for calls on one large group.

usage: engine.py TEST_PROGRAM

TEST_PROGRAM is test-engine-scale. Prints a table, and exits with 1 if a figure misses its target.
"""
import datetime
import re
import statistics
import subprocess
import sys

REPEATS = 5
TARGETS_MS = {
    "independent, plan the start": 10,
    "independent, start": 1000,
    "independent, plan the stop": 10,
    "independent, explain the group": 100,
    "independent, explain the cluster": 100,
    "independent, validate": 200,
    "chain, plan the start": 30,
    "chain, plan the start of the last resource": 200,
    "chain, start": 5000,
    "chain, plan the stop of the first resource": 500,
    "chain, explain the last resource": 100,
    "long chain, check the configuration": 10000,
    "long chain, refuse a cycle": 5000,
}


def measure(program: str) -> dict[str, float]:
    output = subprocess.check_output([program], env={"CK_FORK": "no"}, text=True)
    return {name: float(ms) for name, ms in re.findall(r"(?m)^(.+): ([0-9.]+) ms$", output)}


def main() -> int:
    runs = [measure(sys.argv[1]) for _ in range(REPEATS)]
    print(f"## Engine\n\n{datetime.date.today()}. Medians of {REPEATS} runs.\n")
    print("| Resources and call | CPU time | Target |\n|---|---|---|")
    failed = False
    for name, target_ms in TARGETS_MS.items():
        ms = statistics.median(run[name] for run in runs)
        print(f"| {name} | {ms:.1f} ms | < {target_ms} ms |")
        if ms >= target_ms:
            print(f"missed: {name}", file=sys.stderr)
            failed = True
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())

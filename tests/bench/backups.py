#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Times backups and restores beside restic alone. It runs on a lab node that has just been booted, and prints JSON.

usage: backups.py [--quick]

Each file has 10 kB that compress to half, and a directory holds 100. Both sides start each round from a copy of the
same empty repository, because the time to derive its key is chosen when it is created.
"""
import json
import os
import pathlib
import random
import shutil
import subprocess
import sys
import time

SIZES = (2_000, 20_000)
ROUNDS = 1 if "--quick" in sys.argv else 5
TOP = pathlib.Path("/srv/bench")
DATA, EMPTY, REPOSITORY, TARGET, PASSWORD, CALLS = (TOP / name for name in (
    "data", "empty", "repository", "target", "password", "calls"))
CACHE = pathlib.Path("/var/cache/cluster-backup")
RESTIC = ["restic", "--quiet", f"--repo={REPOSITORY}", f"--password-file={PASSWORD}", f"--cache-dir={CACHE}"]
COMMANDS = {
    "cluster-server": (["cluster", "backup", "run", "bench"],
                       ["cluster", "backup", "restore", "bench", f"--to={TARGET}"]),
    "restic": ([*RESTIC, "backup", str(DATA)], [*RESTIC, "restore", "latest", f"--target={TARGET}"]),
}
Sample = dict[str, float]


def run(*command: str) -> None:
    subprocess.run(command, check=True, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL)


def remove(*paths: pathlib.Path) -> None:
    run("rm", "-rf", *map(str, paths))


def wait_until(condition: str) -> None:
    run("timeout", "60", "sh", "-c", f"until {condition}; do sleep 0.2; done 2>/dev/null")


def set_up() -> None:
    wait_until("cluster setup show")
    run("cluster", "create", "lab", "--address=10.77.1.1")
    wait_until('[ "$(cluster node show n1 -g State)" = up ]')
    DATA.mkdir(parents=True)
    PASSWORD.write_text("secret\n")
    counter = pathlib.Path("/usr/local/bin/restic")
    counter.write_text(f'#!/bin/sh\necho >>{CALLS}\nexec /usr/bin/restic "$@"\n')
    counter.chmod(0o755)
    os.environ["PATH"] = f"{counter.parent}:{os.environ['PATH']}"
    run(*RESTIC, "init")
    shutil.copytree(REPOSITORY, EMPTY)
    run("cluster", "group", "create", "bench")
    run("cluster", "resource", "create", "app", "--group=bench", "--type=generic-application",
        "CommandLine=/bin/sleep infinity")
    run("cluster", "online", "bench")
    run("cluster", "backup", "set", "bench", f"--repository={REPOSITORY}", f"--password=@{PASSWORD}", f"--path={DATA}",
        "--schedule=never")


def write_files(count: int) -> None:
    generator = random.Random(count)
    for number in range(count):
        path = DATA / f"{number // 100}/{number}"
        path.parent.mkdir(exist_ok=True)
        path.write_text(generator.randbytes(5000).hex())


def read_node_cpu() -> float:
    return int(pathlib.Path("/sys/fs/cgroup/cpu.stat").read_text().split()[1]) / 1e6


def measure(command: list[str]) -> Sample:
    """A job is in the node's cgroup, but a command that the lab has started is not."""
    CALLS.write_text("")
    cpu, start = read_node_cpu() + sum(os.times()[2:4]), time.monotonic()
    run(*command)
    return {"seconds": time.monotonic() - start, "cpu": read_node_cpu() + sum(os.times()[2:4]) - cpu,
            "calls": CALLS.stat().st_size}


def measure_restore(command: list[str], count: int) -> Sample:
    sample = measure(command)
    restored = sum(len(names) for _, _, names in os.walk(f"{TARGET}{DATA}"))
    if restored != count:
        raise RuntimeError(f"{' '.join(command)} has restored {restored} of {count} files")
    remove(TARGET)
    return sample


def measure_round(side: str, count: int) -> dict[str, Sample]:
    backup, restore = COMMANDS[side]
    remove(REPOSITORY, CACHE)
    shutil.copytree(EMPTY, REPOSITORY)
    samples = {"first": measure(backup), "unchanged": measure(backup), "restore": measure_restore(restore, count)}
    remove(CACHE)
    return {**samples, "cold": measure_restore(restore, count)}


def main() -> None:
    figures: dict[str, dict[int, list[dict[str, Sample]]]] = {side: {count: [] for count in SIZES} for side in COMMANDS}
    set_up()
    for count in SIZES:
        write_files(count)
        for turn in range(ROUNDS):
            for side in sorted(COMMANDS, reverse=turn % 2 == 1):
                figures[side][count].append(measure_round(side, count))
    print(json.dumps(figures, indent=2))


if __name__ == "__main__":
    main()

#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Measures what the observation of files costs. It runs on a lab node that has just been booted, and prints JSON.

usage: observation.py [--quick]

nginx has Debian's settings and serves small files from ext4. One client keeps it busy by pipelining, so that the cost
of a request is nginx's and not the client's. Runs with and without cluster-observer alternate.
"""
import collections
import json
import pathlib
import socket
import statistics
import subprocess
import sys
import time
from collections.abc import Callable

IS_QUICK = "--quick" in sys.argv
SERVED, READ = (10_000, 50_000) if IS_QUICK else (100_000, 500_000)
PAIRS = 2 if IS_QUICK else 9
RUN_S = 1.5
WARM_UP_S = 0.5  # uses up the credit with which the observer starts
DEPTH = 20
PER_DIRECTORY = 1000
PAGE = b"page\n"
TOP = pathlib.Path("/var/www/html")
OBSERVER = "cluster-observer.service"


def run(*command: str) -> str:
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout.strip()


def wait_for(condition: Callable[[], bool], what: str) -> None:
    deadline = time.monotonic() + 60
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError(what)
        time.sleep(0.1)


def name_file(number: int) -> str:
    return f"{number // PER_DIRECTORY}/{number}"


def make_files() -> None:
    run("truncate", "--size=1G", "/shared/disk")
    run("mkfs.ext4", "-q", "-O", "inline_data,^has_journal", "-N", str(READ + 20_000), "/shared/disk")
    run("mount", "-o", "loop,noatime", "/shared/disk", str(TOP))
    for number in range(READ):
        if number % PER_DIRECTORY == 0:
            (TOP / name_file(number)).parent.mkdir()
        with open(f"{TOP}/{name_file(number)}", "wb", buffering=0) as file:
            file.write(PAGE)
    (TOP / "index.html").write_bytes(PAGE)
    run("sync", "--file-system", str(TOP))


def adopt_nginx() -> None:
    def succeeds(*command: str) -> bool:
        return subprocess.run(command, capture_output=True).returncode == 0

    wait_for(lambda: succeeds("cluster", "setup", "show"), "the start of clusterd")
    run("cluster", "create", "bench", "--address=10.77.1.1")
    wait_for(lambda: succeeds("cluster", "cluster", "set", "Detection=relaxed", "--yes"), "the cluster")
    run("systemctl", "start", "nginx")
    run("cluster", "adopt", "nginx", "--data=none", "--yes")
    wait_for(lambda: any(pathlib.Path("/run/cluster-observer/requests").glob("*")), "the first review")


def find_observer() -> pathlib.Path:
    return pathlib.Path("/proc", run("systemctl", "show", "--value", "--property=MainPID", OBSERVER))


def is_watching() -> bool:
    """Whether the observer has both marks on the file system that nginx serves."""
    device = TOP.stat().st_dev
    mark = f"fanotify sdev:{(device >> 8 & 0xfff) << 20 | device & 0xff | device >> 12 & 0xfff00:x} "
    try:
        return sum(mark in info.read_text() for info in find_observer().glob("fdinfo/*")) == 2
    except FileNotFoundError:  # it has just closed a file
        return False


def set_observation(is_on: bool) -> None:
    run("systemctl", "--quiet", "unmask" if is_on else "mask", "--runtime", OBSERVER)
    run("systemctl", "reset-failed")
    run("systemctl", "--quiet", "start" if is_on else "stop", OBSERVER)
    if is_on:
        wait_for(is_watching, "the observation")


def measure_rate(count: int, seconds: float) -> float:
    """Requests a second for `count` files, in an order that changes the directory with each request."""
    batches = [b"".join(f"GET /{name_file((start + offset) * 1009 % count)} HTTP/1.1\r\nHost: bench\r\n\r\n".encode()
                        for offset in range(DEPTH)) for start in range(0, count, DEPTH)]
    began, done = time.monotonic(), 0
    while time.monotonic() < began + seconds:
        with socket.create_connection(("127.0.0.1", 80), timeout=30) as connection:
            for _ in range(900 // DEPTH):  # nginx closes a connection after 1000 requests
                connection.sendall(batches[done // DEPTH % len(batches)])
                replies = b""
                while replies.count(PAGE) < DEPTH:
                    data = connection.recv(65536)
                    if not data:
                        raise ConnectionError(replies[-200:])
                    replies += data
                done += DEPTH
    rate = done / (time.monotonic() - began)
    pathlib.Path("/var/log/nginx/access.log").write_bytes(b"")
    return rate


def read_all() -> float:
    began = time.monotonic()
    subprocess.run(["grep", "--recursive", "absent", str(TOP)])
    return time.monotonic() - began


def measure_reading() -> dict[str, float]:
    def read_cpu() -> float:
        return sum(int(path.read_text().split()[0]) for path in observer.glob("task/*/schedstat")) / 1e9

    def read_memory() -> float:
        return int((observer / "status").read_text().partition("VmRSS:")[2].split()[0]) / 1024

    set_observation(False)
    plain_s = min(read_all(), read_all())
    set_observation(True)
    observer = find_observer()
    cpu, memory = read_cpu(), read_memory()
    times = [read_all(), read_all()]
    return {"files": READ, "plain": plain_s, "observed": min(times), "cpu": 100 * (read_cpu() - cpu) / sum(times),
            "memory-before": memory, "memory-after": read_memory()}


def main() -> None:
    make_files()
    adopt_nginx()
    rates: dict[tuple[int, bool], list[float]] = collections.defaultdict(list)
    for pair in range(PAIRS):
        for is_on in (pair % 2 == 0, pair % 2 != 0):
            set_observation(is_on)
            for count in 1, SERVED:
                measure_rate(count, WARM_UP_S)
                rates[count, is_on].append(measure_rate(count, RUN_S))
    requests = {count: {"plain": statistics.median(rates[count, False]),
                        "observed": statistics.median(rates[count, True])} for count in (1, SERVED)}
    print(json.dumps({"runs": PAIRS, "requests": requests, "reading": measure_reading()}, indent=2))


if __name__ == "__main__":
    main()

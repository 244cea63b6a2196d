# SPDX-License-Identifier: GPL-2.0-or-later
"""The clients of the fault matrix. They run on the clients' switch.

A request takes an address and a port. It raises OSError or SubprocessError if it is not served.
"""
import ctypes
import itertools
import os
import pathlib
import socket
import subprocess
import threading
import time
from collections.abc import Callable
from typing import NamedTuple

from lab_machine import LAB

CLIENT_ADDRESS = "10.77.1.200"
TWIN_ADDRESS = "10.77.1.4"
BACK_END_PORT = 8000
SWITCHES = f"cl-{LAB}-switches"
DISKS = pathlib.Path(f"/tmp/disks-{LAB}/cluster-{LAB}")  # matrix-lab.sh mounts them
PAGE = b"A page\n"
CLONE_NEWNET = 0x40000000
TIMEOUT_S = 3
RELAY_PORT = threading.Lock()  # the DHCP clients of the cluster and of the twin take turns

Request = Callable[[str, int], None]


def enter_switch() -> None:
    """Moves the calling thread, and the processes that it starts, to the clients' network."""
    with open(f"/run/netns/{SWITCHES}", "rb") as namespace:
        if ctypes.CDLL(None, use_errno=True).setns(namespace.fileno(), CLONE_NEWNET) != 0:
            raise OSError(ctypes.get_errno(), f"cannot enter {SWITCHES}")


def exchange(address: str, port: int, message: bytes) -> bytes:
    with socket.create_connection((address, port), TIMEOUT_S) as connection:
        connection.sendall(message)
        return connection.makefile("rb").read()


def require(condition: bool, answer: bytes) -> None:
    if not condition:
        raise OSError(f"wrong answer: {answer[:80]!r}")


def run(*command: str) -> None:
    done = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, timeout=2 * TIMEOUT_S)
    require(done.returncode == 0, done.stderr or done.stdout)


def get_page(address: str, port: int) -> None:
    answer = exchange(address, port, b"GET / HTTP/1.0\r\n\r\n")
    require(answer[9:12] == b"200" and answer.endswith(PAGE), answer)


def get_secure_page(address: str, port: int) -> None:
    run("curl", "-fsS", "--insecure", "--noproxy", "*", f"https://{address}:{port}/")


def set_key(address: str, port: int) -> None:
    answer = exchange(address, port, b"AUTH secret\r\nINCR visits\r\nQUIT\r\n")
    require(answer.startswith(b"+OK\r\n:"), answer)


def insert_postgresql(address: str, port: int) -> None:
    psql = max(pathlib.Path("/usr/lib/postgresql").glob("*/bin/psql"))
    run(str(psql), "-Xqc", "INSERT INTO visits VALUES (1)",
        f"host={address} port={port} user=app password=secret dbname=postgres")


def insert_mariadb(address: str, port: int) -> None:
    run("mariadb", "--no-defaults", f"--host={address}", f"--port={port}", "--user=app", "--password=secret",
        "--skip-ssl", "--execute=INSERT INTO shop.visits VALUES (1)")


def put_file(address: str, port: int) -> None:
    run("smbclient", f"//{address}/texts", f"--port={port}", "--user=anna%secret", "--command=put /etc/passwd letter")


def print_file(address: str, port: int) -> None:
    run("lp", "-h", f"{address}:{port}", "-d", "paper", "-o", "raw", "/etc/passwd")


def get_lease(address: str, port: int) -> None:
    """Requests a lease as a relay does (RFC 2131, section 4.1). The server stores it before it answers."""
    transaction = os.urandom(4)
    hardware_address = b"\2\0\0\0\0\1".ljust(208, b"\0")
    header = b"\1\1\6\1" + transaction + bytes(16) + socket.inet_aton(CLIENT_ADDRESS) + hardware_address
    with RELAY_PORT, socket.socket(type=socket.SOCK_DGRAM) as relay:
        relay.settimeout(TIMEOUT_S)
        relay.bind((CLIENT_ADDRESS, port))

        def ask(options: bytes) -> bytes:
            relay.sendto(header + b"\x63\x82\x53\x63" + options + b"\xff", (address, port))
            while (answer := relay.recv(1500))[4:8] != transaction:
                pass
            return answer
        offer = ask(b"\x35\1\1")
        answer = ask(b"\x35\1\3\x32\4" + offer[16:20] + b"\x36\4" + socket.inet_aton(address))
        require(b"\x35\1\5" in answer[240:], answer[240:])


def watch_guest(address: str, _port: int) -> None:
    """The lab's guest has no network. It counts on its disk instead, as guest.s describes."""
    def read(offset: int) -> bytes:
        with open(DISKS / "shared" / ("twin.img" if address == TWIN_ADDRESS else "guest.img"), "rb") as disk:
            return os.pread(disk.fileno(), 4, offset)
    before = read(516)
    time.sleep(1)
    require(read(1024) == bytes(4), b"two copies wrote to the disk")
    require(read(516) != before, b"the guest does not count")


class Attempt(NamedTuple):
    ended: float
    error: str  # empty if the client was served
    took_s: float = 0


class Client(threading.Thread):
    """Repeats a request until the program ends."""

    def __init__(self, request: Request, address: str, port: int, pause_s: float) -> None:
        super().__init__(daemon=True)
        self.request = request
        self.server = (address, port)
        self.pause_s = pause_s
        self.attempts: list[Attempt] = []

    def run(self) -> None:
        enter_switch()
        while True:
            began = time.monotonic()
            try:
                self.request(*self.server)
                error = ""
            except (OSError, subprocess.SubprocessError) as failure:
                error = str(failure)
            ended = time.monotonic()
            self.attempts.append(Attempt(ended, error, ended - began))
            time.sleep(self.pause_s)

    def list_since(self, since: float) -> list[Attempt]:
        return list(itertools.dropwhile(lambda attempt: attempt.ended < since, self.attempts))

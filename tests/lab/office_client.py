#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Sends numbered items to a server, and finds those that were acknowledged and then lost.

  office_client.py write KIND LOG ADDRESS   append a line to LOG for each acknowledged item
  office_client.py lost KIND LOG ADDRESS    print the lines of LOG whose items the server lacks

KIND is files (Samba), dhcp (Kea) or print (CUPS). No request asks the server to sync.
"""
import contextlib
import itertools
import pathlib
import socket
import struct
import subprocess
import sys
import tempfile
import time

RELAY = "10.77.1.254"
DISCOVER, OFFER, REQUEST, ACK = 1, 2, 3, 5


def run(*argv: str, text: str = "") -> str:
    return subprocess.run(argv, input=text, text=True, capture_output=True, check=True, timeout=120).stdout


def smb(address: str, command: str, text: str = "") -> str:
    return run("smbclient", f"//{address}/share", "--user=ann%secret", "--timeout=60", f"--command={command}",
               text=text)


def contents(number: int) -> str:
    return f"item {number}\n" * 1000


def write_files(address: str, number: int) -> str:
    """Editors save under a temporary name."""
    smb(address, f"put - {number}.new", contents(number))
    smb(address, f"rename {number}.new {number}")
    return str(number)


def list_lost_files(address: str, lines: list[str]) -> list[str]:
    with tempfile.TemporaryDirectory() as directory:
        smb(address, f"lcd {directory}; prompt; mget *")
        found = {path.name: path.read_text() for path in pathlib.Path(directory).iterdir()}
    return [line for line in lines if found.get(line) != contents(int(line))]


def ask_dhcp(address: str, number: int, kind: int, options: bytes, expected: int) -> str:
    """Acts as a relay, and returns the client's address."""
    hardware = b"\2" + number.to_bytes(8, "big")[3:]
    message = struct.pack("!BBBBI16x4s16s192x", 1, 1, 6, 1, number & 0xffffffff, socket.inet_aton(RELAY), hardware)
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as relay:
        relay.bind((RELAY, 67))
        relay.settimeout(15)
        relay.sendto(message + bytes([99, 130, 83, 99, 53, 1, kind]) + options + b"\xff", (address, 67))
        while (reply := relay.recv(2000))[28:34] != hardware:
            pass
    if reply[240:243] != bytes([53, 1, expected]):
        raise OSError("the server has refused")
    return socket.inet_ntoa(reply[16:20])


def write_dhcp(address: str, number: int) -> str:
    offered = socket.inet_aton(ask_dhcp(address, number, DISCOVER, b"", OFFER))
    options = bytes([50, 4]) + offered + bytes([54, 4]) + socket.inet_aton(address)
    return f"{number} {ask_dhcp(address, number, REQUEST, options, ACK)}"


def has_lease(address: str, number: str, leased: str) -> bool:
    """A server does not answer a rebooted client that it has no record of (RFC 2131, section 4.3.2)."""
    with contextlib.suppress(OSError):
        return ask_dhcp(address, int(number), REQUEST, bytes([50, 4]) + socket.inet_aton(leased), ACK) == leased
    return False


def list_lost_dhcp(address: str, lines: list[str]) -> list[str]:
    return [line for line in lines if not has_lease(address, *line.split())]


def write_print(address: str, number: int) -> str:
    return f"{number} {run('lp', '-h', address, '-d', 'paper', '-o', 'raw', text=contents(number)).split()[3]}"


def list_lost_print(address: str, lines: list[str]) -> list[str]:
    jobs = run("lpstat", "-h", address, "-o").split()
    return [line for line in lines if line.split()[1] not in jobs]


def write(kind: str, log: pathlib.Path, address: str) -> None:
    send = {"files": write_files, "dhcp": write_dhcp, "print": write_print}[kind]
    for number in itertools.count(time.time_ns() // 1_000_000):
        try:
            line = send(address, number)
            with log.open("a") as lines:
                print(line, file=lines)
        except (OSError, subprocess.SubprocessError) as error:
            print(f"{kind}: {error}", file=sys.stderr)
        time.sleep(1)


def print_lost(kind: str, log: pathlib.Path, address: str) -> None:
    find = {"files": list_lost_files, "dhcp": list_lost_dhcp, "print": list_lost_print}[kind]
    for line in find(address, log.read_text().splitlines()):
        print(line)


if __name__ == "__main__":
    {"write": write, "lost": print_lost}[sys.argv[1]](sys.argv[2], pathlib.Path(sys.argv[3]), sys.argv[4])

#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Commits numbered rows to MariaDB, and finds those that were acknowledged and then lost.

  commit_client.py write LOG ADDRESS...   append "NUMBER TIME ADDRESS NODE" to LOG for each acknowledged commit
  commit_client.py read LOG ADDRESS       stay connected, and append the TIME of each answer to LOG
  commit_client.py lost LOG ADDRESS       print the lines of LOG whose rows the server lacks

The first address is the virtual one. The others are those of the nodes, and also reach a deposed primary.
"""
import itertools
import os
import pathlib
import sys
import threading
import time
from collections.abc import Iterator
from typing import Any

import pymysql

SLOWDOWN = int(os.environ.get("CLUSTER_VM_SLOWDOWN", 1))


def now() -> float:
    """All times are those of the lab's machines."""
    return time.monotonic() / SLOWDOWN


def sleep(seconds: float) -> None:
    time.sleep(seconds * SLOWDOWN)


def connect(address: str, timeout: float) -> Any:
    return pymysql.connect(host=address, user="lab", database="lab", autocommit=True,
                           connect_timeout=timeout * SLOWDOWN, read_timeout=900 * SLOWDOWN).cursor()


class Writer:
    """Replaces a connection that stalls, but still waits for its answer, because a late acknowledgment counts too."""

    def __init__(self, log: pathlib.Path, numbers: Iterator[int], address: str, patience: float) -> None:
        self.log, self.numbers, self.address, self.patience = log, numbers, address, patience
        self.thread = threading.Thread()
        self.deadline = 0.0

    def commit_until_replaced(self) -> None:
        try:
            cursor = connect(self.address, 0.5)
            cursor.execute("select @@hostname")
            node, = cursor.fetchone()
            while True:
                number = next(self.numbers)
                cursor.execute(f"insert into commits values ({number})")
                with self.log.open("a") as log:
                    log.write(f"{number} {now():.3f} {self.address} {node}\n")
                if self.thread is not threading.current_thread():
                    cursor.connection.close()
                    return
                self.deadline = now() + self.patience
                sleep(0.25)
        except (pymysql.Error, OSError):
            sleep(self.patience / 10)

    def reconnect_if_stalled(self) -> None:
        if not self.thread.is_alive() or now() > self.deadline:
            self.deadline = now() + self.patience
            self.thread = threading.Thread(target=self.commit_until_replaced, daemon=True)
            self.thread.start()


def write(log: pathlib.Path, *addresses: str) -> None:
    numbers = itertools.count(time.time_ns() // 1_000_000)
    writers = [Writer(log, numbers, address, 20 if index else 2) for index, address in enumerate(addresses)]
    while True:
        for writer in writers:
            writer.reconnect_if_stalled()
        sleep(0.05)


def read(log: pathlib.Path, address: str) -> None:
    cursor = connect(address, 60)
    while True:
        cursor.execute("select 1")
        with log.open("a") as answers:
            answers.write(f"{now():.3f}\n")
        sleep(0.1)


def print_lost(log: pathlib.Path, address: str) -> None:
    acknowledged = log.read_text().split("\n")[:-1]
    cursor = connect(address, 60)
    cursor.execute("select number from commits")
    found = {number for number, in cursor}
    for line in acknowledged:
        if int(line.split()[0]) not in found:
            print(line)


if __name__ == "__main__":
    if sys.argv[1] == "write":
        write(pathlib.Path(sys.argv[2]), *sys.argv[3:])
    elif sys.argv[1] == "read":
        read(pathlib.Path(sys.argv[2]), sys.argv[3])
    else:
        print_lost(pathlib.Path(sys.argv[2]), sys.argv[3])

#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Requests a page every 10 ms until another node serves it, and prints the longest time without a page.

usage: outage_client.py ADDRESS PORT NODE [--count]

Prints "ready" when NODE answers steadily. Prints the result as JSON when another node does. Every request has its own
connection, and none waits for another, so a connection that hangs does not delay the next request.
With --count, it runs until its input ends instead, and prints how many requests have failed.
"""
import collections
import itertools
import json
import re
import select
import selectors
import socket
import sys
import time
from typing import cast

INTERVAL_S = 0.01
ABANDON_S = 0.5  # before TCP repeats a SYN
STEADY_ANSWERS = 20
LIMIT_S = 90
# HAProxy writes header names in lower case.
PAGE = re.compile(rb"HTTP/1\.. 200 .*\r\nX-Node: (\S+)\r\n.*\r\nA page[^\n]*\n", re.DOTALL | re.IGNORECASE)


class Client:
    def __init__(self, server: tuple[str, int]) -> None:
        self.server = server
        self.selector = selectors.DefaultSelector()
        self.connections: collections.deque[tuple[float, socket.socket]] = collections.deque()
        self.requests: list[float] = []
        self.answers: list[tuple[float, str]] = []
        self.due = time.monotonic()

    def close(self, connection: socket.socket) -> None:
        if connection.fileno() >= 0:
            self.selector.unregister(connection)
            connection.close()

    def request(self, now: float) -> None:
        while self.connections and self.connections[0][0] < now - ABANDON_S:
            self.close(self.connections.popleft()[1])
        connection = socket.socket(type=socket.SOCK_STREAM | socket.SOCK_NONBLOCK)
        connection.connect_ex(self.server)
        self.selector.register(connection, selectors.EVENT_WRITE)
        self.connections.append((now, connection))
        self.requests.append(now)

    def advance(self, connection: socket.socket, received: bytes | None) -> None:
        """received is None until the request is sent."""
        try:
            if received is None:
                connection.send(b"GET / HTTP/1.0\r\n\r\n")
                self.selector.modify(connection, selectors.EVENT_READ, b"")
                return
            data = connection.recv(4096)
            page = PAGE.match(received + data)
            if page:
                self.answers.append((time.monotonic(), page[1].decode()))
            elif data:
                self.selector.modify(connection, selectors.EVENT_READ, received + data)
                return
        except OSError:
            pass  # Refused, reset or unreachable: that is the outage.
        self.close(connection)

    def turn(self) -> None:
        now = time.monotonic()
        if now >= self.due:
            self.request(now)
            self.due += INTERVAL_S * (1 + (now - self.due) // INTERVAL_S)
        for key, _events in self.selector.select(max(0, self.due - time.monotonic())):
            self.advance(key.fileobj, key.data)

    def await_node(self, other_than: str | None) -> str:
        """Runs until the latest answers all come from one node, over as long a time as their requests take."""
        deadline = time.monotonic() + LIMIT_S
        since, node, seen, count = 0.0, None, len(self.answers), 0
        while time.monotonic() < deadline:
            self.turn()
            for when, name in self.answers[seen:]:
                if name != node:
                    since, node, count = when, name, 0
                count += 1
                if name != other_than and count >= STEADY_ANSWERS and when - since >= STEADY_ANSWERS * INTERVAL_S:
                    return name
            seen = len(self.answers)
        sys.exit(f"no new node served {self.server} within {LIMIT_S} s; the last answer came from {node}")

    def drain(self) -> None:
        """Lets the open requests finish."""
        deadline = time.monotonic() + ABANDON_S
        while self.selector.get_map() and time.monotonic() < deadline:
            for key, _events in self.selector.select(INTERVAL_S):
                self.advance(cast(socket.socket, key.fileobj), key.data)

    def count_failures(self) -> dict[str, int]:
        self.drain()
        self.requests.clear()
        self.answers.clear()
        while not select.select([sys.stdin], [], [], 0)[0]:
            self.turn()
        self.drain()
        return {"requests": len(self.requests), "failed": len(self.requests) - len(self.answers)}

    def find_pause(self, near: float) -> float:
        """The longest time between two of the client's own requests, around that moment."""
        return max(later - earlier for earlier, later in itertools.pairwise(self.requests)
                   if earlier <= near + INTERVAL_S and later >= near - INTERVAL_S)


def main() -> None:
    address, port, owner = sys.argv[1:4]
    client = Client((address, int(port)))
    first = client.await_node(None)
    if first != owner:
        sys.exit(f"{address} is served by {first}, not by {owner}")
    del client.answers[:-1]
    print("ready", flush=True)
    if "--count" in sys.argv[4:]:
        print(json.dumps(client.count_failures()))
        return
    successor = client.await_node(owner)
    began, ended = max(itertools.pairwise(when for when, _node in client.answers), key=lambda gap: gap[1] - gap[0])
    print(json.dumps({"began": began, "ended": ended, "node": successor,
                      "pause": max(client.find_pause(began), client.find_pause(ended))}))


if __name__ == "__main__":
    main()

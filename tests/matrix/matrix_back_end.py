# SPDX-License-Identifier: GPL-2.0-or-later
"""The application behind the web servers and proxies of the fault matrix.

/slow takes a worker for a long time. /update takes as long, and closes the application meanwhile. /stream never ends.
"""
import collections
import http.server
import random
import socket
import threading
import time

from matrix_clients import BACK_END_PORT, CLIENT_ADDRESS, PAGE, TWIN_ADDRESS

SLOW_S = 40  # shorter than the timeouts of Debian's proxies
WORKERS = 5  # as in PHP-FPM's default pool


class Application:
    """The cluster has one, and the twin another."""

    def __init__(self) -> None:
        self.changed = threading.Condition()
        self.running: collections.Counter[str] = collections.Counter()

    def answer(self, path: str) -> int:
        """Blocks until the request is done, and returns its status. Long requests never queue."""
        if path in ("/slow", "/update"):
            self.count(path, 1)
            time.sleep(SLOW_S)
            self.count(path, -1)
            return 200
        with self.changed:
            self.changed.wait_for(lambda: self.running["/slow"] < WORKERS)
            return 503 if self.running["/update"] else 200

    def count(self, path: str, change: int) -> None:
        with self.changed:
            self.running[path] += change
            self.changed.notify_all()


class BackEnd(http.server.ThreadingHTTPServer):
    """Create it on the clients' network."""

    request_queue_size = 128

    class Handler(http.server.BaseHTTPRequestHandler):
        server: "BackEnd"

        def do_HEAD(self) -> None:
            self.send_response_only(self.server.answer(self.client_address[0], self.path))
            if self.path != "/stream":
                self.send_header("Content-Length", str(len(PAGE)))
            self.end_headers()

        def do_GET(self) -> None:
            self.do_HEAD()
            self.wfile.write(PAGE)
            while self.path == "/stream":
                time.sleep(1)
                self.wfile.write(PAGE)

    def __init__(self) -> None:
        super().__init__((CLIENT_ADDRESS, BACK_END_PORT), self.Handler)
        self.statuses: dict[str, int] = {}  # by the addresses of the machines that get only errors
        self.failing_share = 0.0
        self.clustered, self.plain = Application(), Application()

    def answer(self, address: str, path: str) -> int:
        if random.random() < self.failing_share:
            return 500
        return self.statuses.get(address) or (self.plain if address == TWIN_ADDRESS else self.clustered).answer(path)

    def server_bind(self) -> None:
        """Leaves out the base class's DNS query."""
        self.socket.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        self.socket.bind(self.server_address)

    def handle_error(self, request: object, client_address: object) -> None:
        """A proxy that the test stops or kills resets its connections."""

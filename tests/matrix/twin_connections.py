# SPDX-License-Identifier: GPL-2.0-or-later
"""Connections that stay open during an event of the twin test. Open them on the clients' network.

Each function returns another, which closes the connection and tells whether it had survived.
"""
import socket
import subprocess
from collections.abc import Callable

from matrix_clients import require

TIMEOUT_S = 20


def open_connection(address: str, port: int, is_download: bool) -> Callable[[], bool]:
    connection = socket.create_connection((address, port), TIMEOUT_S)
    # Probes get a reset if the address has moved. They do not give up while the network is down.
    connection.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    for option, value in (socket.TCP_KEEPIDLE, 2), (socket.TCP_KEEPINTVL, 2), (socket.TCP_KEEPCNT, 127):
        connection.setsockopt(socket.IPPROTO_TCP, option, value)
    if is_download:
        connection.sendall(b"GET /stream HTTP/1.0\r\n\r\n")
        answer = connection.recv(4096)
        require(answer[9:12] == b"200", answer)

    def close() -> bool:
        with connection:
            connection.setblocking(False)
            try:
                while connection.recv(65536):
                    pass
            except OSError as error:
                return isinstance(error, BlockingIOError)
        return False
    return close


def open_transaction(command: list[str]) -> Callable[[], bool]:
    client = subprocess.Popen(["timeout", "900", *command], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, bufsize=0)
    client.stdin.write(b"BEGIN; INSERT INTO visits VALUES (2); SELECT 'begun';\n")
    answer = client.stdout.readline()
    require(answer == b"begun\n", answer)

    def commit() -> bool:
        with client:
            try:
                return client.communicate(b"COMMIT; SELECT 'done';\n", TIMEOUT_S)[0] == b"done\n"
            except subprocess.TimeoutExpired:
                client.terminate()
                return False
    return commit

# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs cluster-witness-server on loopback, and speaks protocol 1 to it without the product's client."""
import hashlib
import pathlib
import shutil
import socket
import ssl
import struct
import subprocess
import tempfile

from gi.repository import GLib

OK, INVALID, UNKNOWN_KEY, OTHER_WITNESS, TOKEN_USED, ROLLED_BACK, LATE, LIMIT, STORE_FAILED = range(9)


def block(node, promised, index=0, beat=0):
    return (node, 1, "lineage", promised, promised, index, beat)


class Node:
    def __init__(self, address, key, cluster):
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
        self.socket = context.wrap_socket(socket.create_connection(address, timeout=60))
        self.key = key
        self.cluster = cluster

    def ask(self, write=None, seen=(), operation="exchange", version=1):
        fields = (version, operation, self.key, self.cluster, "witness", seen, write)
        data = GLib.Variant("(ussssa(utstttt)m(utstttt))", fields).get_data_as_bytes().get_data()
        self.socket.sendall(struct.pack("<I", len(data)) + data)
        with self.socket.makefile("rb") as stream:
            reply = stream.read(*struct.unpack("<I", stream.read(4)))
        return GLib.Variant.new_from_bytes(GLib.VariantType("(ua(utstttt))"), GLib.Bytes(reply), False).unpack()


class Server:
    def __init__(self, program, records=()):
        self.store = tempfile.TemporaryDirectory()
        for path in records:
            shutil.copy(path, self.store.name)
        self.command = [program, "--store", self.store.name]
        self.listener = socket.create_server(("127.0.0.1", 0), backlog=4096)
        self.address = self.listener.getsockname()
        self.nodes = []
        self.start()

    def start(self, stderr=None):
        activate = ["sh", "-c", 'trap "" XFSZ; LISTEN_FDS=1 LISTEN_PID=$$ exec "$@" serve 3<&0', "sh"]
        self.process = subprocess.Popen(activate + self.command, stdin=self.listener, stderr=stderr)

    def kill(self):
        assert self.process.poll() is None, "the server has exited"
        self.process.kill()
        self.process.wait()

    def close(self):
        self.kill()
        for node in self.nodes:
            node.socket.close()
        self.listener.close()
        self.store.cleanup()

    def connect(self, key, cluster="cluster"):
        self.nodes.append(Node(self.address, key, cluster))
        return self.nodes[-1]

    def enroll(self, cluster="cluster"):
        """Returns the first node of a new cluster."""
        token = subprocess.check_output(self.command + ["enroll"], text=True)
        node = self.connect(token.strip().split("-")[1], cluster)
        assert node.ask(operation="create") == (OK, [])
        return node

    def record(self, key):
        return pathlib.Path(self.store.name, hashlib.sha256(key.encode()).hexdigest() + ".record")

#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Tests the witness server over TLS.

usage: test-witness-server.py PROGRAM [Long]
"""
import pathlib
import resource
import selectors
import signal
import socket
import ssl
import struct
import subprocess
import sys
import time
import unittest

import witness_server as w
from witness_server import block

PROGRAM = sys.argv.pop(1)


class ServerTest(unittest.TestCase):
    def setUp(self):
        self.server = w.Server(PROGRAM)
        self.addCleanup(self.server.close)
        self.node = self.server.enroll()
        self.record = self.server.record(self.node.key)

    def connect(self):
        return self.server.connect(self.node.key)

    def limit_file_size(self, size):
        resource.prlimit(self.server.process.pid, resource.RLIMIT_FSIZE, (size, resource.RLIM_INFINITY))


class WitnessServer(ServerTest):
    def restart(self):
        self.server.kill()
        self.server.start()
        return self.connect()

    def test_acknowledged_writes_survive_a_crash(self):
        self.node.ask(block(1, 2, 7))
        self.connect().ask(block(2, 3))
        self.assertEqual(self.restart().ask(), (w.OK, [block(1, 2, 7), block(2, 3)]))

    def test_beats_need_no_write_and_move_at_a_restart(self):
        self.node.ask(block(1, 2, beat=1))
        inode = self.record.stat().st_ino
        self.assertEqual(self.node.ask(block(1, 2, beat=2)), (w.OK, [block(1, 2, beat=2)]))
        self.assertEqual(self.record.stat().st_ino, inode)
        self.assertGreater(self.restart().ask()[1][0][-1], 2)

    def test_late_requests_take_nothing_back(self):
        newer = self.connect()
        newer.ask(block(1, 5, 9))
        self.assertEqual(self.node.ask(block(1, 5, 9, beat=3)), (w.LATE, []))
        self.assertEqual(newer.ask(block(1, 4, 20)), (w.OK, [block(1, 5, 9)]))

    def test_clusters_are_separate(self):
        self.node.ask(block(1, 2))
        other = self.server.enroll("other")
        self.assertEqual(other.ask(), (w.OK, []))
        other.cluster = "cluster"
        self.assertEqual(other.ask(block(1, 9)), (w.OTHER_WITNESS, []))
        self.assertEqual(other.ask(operation="create"), (w.TOKEN_USED, []))
        self.assertEqual(self.server.connect(self.record.stem).ask(), (w.UNKNOWN_KEY, []))
        self.assertEqual(self.node.ask(operation="create"), (w.TOKEN_USED, []))
        self.assertEqual(self.node.ask(), (w.OK, [block(1, 2)]))

    def test_a_lost_or_damaged_record_refuses(self):
        self.node.ask(block(1, 777))
        text = self.record.read_text()
        for damaged in ("", text[:-5], text.replace("777", "776")):
            self.record.write_text(damaged)
            self.assertEqual(self.node.ask(), (w.UNKNOWN_KEY, []))
        self.record.unlink()
        self.assertEqual(self.node.ask(), (w.UNKNOWN_KEY, []))
        self.assertEqual(self.restart().ask(operation="create"), (w.UNKNOWN_KEY, []))

    def test_a_full_disk_refuses_and_is_logged_once(self):
        self.server.kill()
        self.server.start(stderr=subprocess.PIPE)
        log = self.enterContext(self.server.process.stderr)
        node = self.connect()
        self.limit_file_size(0)
        self.assertEqual([node.ask(block(1, 2))[0] for _ in range(3)], [w.STORE_FAILED] * 3)
        self.limit_file_size(resource.RLIM_INFINITY)
        self.assertEqual(node.ask(), (w.OK, []))
        self.restart()
        self.assertEqual(log.read().count(b".record"), 1)

    def test_a_restored_record_refuses_every_node(self):
        self.node.ask(block(1, 2, 7))
        backup = self.record.read_text()
        _, seen = self.node.ask(block(1, 2, 8))
        self.assertEqual(self.node.ask(seen=seen), (w.OK, seen))
        self.record.write_text(backup)
        self.assertEqual(self.node.ask(seen=seen), (w.ROLLED_BACK, []))
        self.assertEqual(self.restart().ask(block(2, 3)), (w.ROLLED_BACK, []))

    def test_revoking_deletes_only_that_record(self):
        successor = self.server.enroll()
        self.assertEqual(self.server.connect(self.node.key, "other").ask(operation="revoke"), (w.OTHER_WITNESS, []))
        self.assertEqual(self.node.ask(seen=[block(1, 2)]), (w.ROLLED_BACK, []))
        self.assertEqual(self.connect().ask(operation="revoke"), (w.OK, []))
        self.assertEqual(self.node.ask(block(1, 2)), (w.UNKNOWN_KEY, []))
        self.assertFalse(self.record.exists())
        self.assertEqual(successor.ask(), (w.OK, []))

    def test_format_1_opens(self):
        self.record.write_text(pathlib.Path(__file__).with_name("witness-format-1.record").read_text())
        self.assertEqual(self.node.ask(), (w.OK, [block(1, 2, 7), block(2, 3)]))

    def test_invalid_requests(self):
        self.assertEqual(self.node.ask(version=2), (w.INVALID, []))
        self.assertEqual(self.node.ask(block(0, 1)), (w.INVALID, []))
        self.assertEqual(self.node.ask((1, 1, "ä" * 30, 1, 1, 1, 0)), (w.INVALID, []))
        self.node.socket.sendall(struct.pack("<I", 16385))
        self.node.socket.settimeout(20)
        self.assertEqual(self.node.socket.recv(1), b"")

    def test_limits_of_a_cluster(self):
        start = time.monotonic()
        for _ in range(101):
            self.node.ask()
        self.assertGreaterEqual(time.monotonic() - start, 0.2)
        self.assertEqual([self.node.ask(block(i, 1))[0] for i in range(1, 130)], [w.OK] * 128 + [w.LIMIT])

    def test_silent_connections_are_closed(self):
        silent = [self.enterContext(socket.create_connection(self.server.address, timeout=25)) for _ in range(70)]
        for connection in reversed(silent):
            self.assertEqual(self.node.ask(), (w.OK, []))
            self.assertEqual(connection.recv(1), b"")

    def test_stalled_handshakes_give_way(self):
        hello = ssl.MemoryBIO()
        with self.assertRaises(ssl.SSLWantReadError):
            ssl.create_default_context().wrap_bio(ssl.MemoryBIO(), hello, server_hostname="witness").do_handshake()
        data = hello.read()
        stalled = [self.enterContext(socket.create_connection(self.server.address, timeout=25)) for _ in range(40)]
        for number, connection in enumerate(stalled):
            connection.sendall(data if number % 2 else data[:1])
        self.assertEqual(self.connect().ask(), (w.OK, []))
        self.assertEqual(self.node.ask(), (w.OK, []))
        # GIO's pool has 10 threads, and adds more only after a handshake has had to wait for one.
        tasks = pathlib.Path(f"/proc/{self.server.process.pid}/task")
        names = subprocess.run(["cat", *tasks.glob("*/comm")], capture_output=True, text=True).stdout.split()
        self.assertIn(sum(name.startswith("pool") for name in names), range(1, 20))


class Long(ServerTest):
    def count_accepted(self, sources):
        """Opens a silent connection from each address. Returns how many precede the first that is closed."""
        self.server.process.send_signal(signal.SIGSTOP)
        with selectors.DefaultSelector() as selector:
            for number, source in enumerate(sources):
                connection = socket.create_connection(self.server.address, source_address=(source, 0))
                selector.register(self.enterContext(connection), selectors.EVENT_READ, number)
            self.server.process.send_signal(signal.SIGCONT)
            return min(key.data for key, _ in selector.select(25))

    def test_connections_of_a_cluster(self):
        self.assertEqual([self.connect().ask()[0] for _ in range(128)], [w.OK] * 127 + [w.LIMIT])
        self.assertEqual(self.server.enroll("other").ask(), (w.OK, []))
        self.node.socket.close()
        deadline = time.monotonic() + 10
        while self.connect().ask() != (w.OK, []):
            self.assertLess(time.monotonic(), deadline, "a closed connection still counts")

    def test_connections_of_an_address(self):
        # More than twice the limit, because a period can end in between.
        self.assertGreaterEqual(self.count_accepted(["127.0.0.2"] * 129), 64)
        self.assertEqual(self.connect().ask(), (w.OK, []))

    def test_connections_of_the_server(self):
        for process in (0, self.server.process.pid):
            resource.prlimit(process, resource.RLIMIT_NOFILE, (4096, 4096))
        self.assertEqual(self.count_accepted(f"127.0.0.{2 + i // 50}" for i in range(2010)), 1999)
        self.assertEqual(self.node.ask(block(1, 2)), (w.OK, [block(1, 2)]))

    def test_an_idle_cluster_learns_of_a_full_disk(self):
        self.limit_file_size(0)
        deadline = time.monotonic() + 90
        while self.node.ask() != (w.STORE_FAILED, []):
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.5)


unittest.main(defaultTest="WitnessServer")

#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""The driver on three real Corosyncs: views, order, deaths, pauses, partitions. Usage: test-corosync.py PROBE"""
import os
import pathlib
import signal
import sys
import time
import unittest

import corosync_lab
from corosync_lab import Lab, Probe

DETECTION_S = (corosync_lab.TOKEN_MS + corosync_lab.CONSENSUS_MS) / 1000
# What a busy machine may add.
SLACK_S = 3
EVERYBODY = (1, 2, 3)
UNREAD_MAX = 8_000_000


class CorosyncTest(unittest.TestCase):
    """One lab for all: each test leaves three nodes that see each other."""

    @classmethod
    def setUpClass(cls):
        # As installed, but for the name: this machine need not have the service's user.
        installed = pathlib.Path(os.environ["CLUSTER_SOURCE_DIR"], "data", "corosync-uidgid").read_bytes()
        cls.lab = Lab(installed.replace(b"uid: cluster", b"uid: nobody"))
        cls.addClassCleanup(cls.lab.end)
        cls.program = cls.lab.copy(PROGRAM)
        cls.text = corosync_lab.configuration(EVERYBODY)
        cls.probes = {}
        for number in EVERYBODY:
            node = cls.lab.add(number)
            node.start_corosync(cls.text)
        for number in EVERYBODY:
            cls.probes[number] = cls.start_probe(number)

    @classmethod
    def start_probe(cls, number):
        probe = Probe(cls.lab.nodes[number], cls.program, str(UNREAD_MAX))
        cls.addClassCleanup(probe.end)
        return probe

    def setUp(self):
        self.n1, self.n2, self.n3 = (self.probes[number] for number in EVERYBODY)
        for probe in self.probes.values():
            probe.wait(lambda line: self.is_full(probe))
        self.marks = {number: probe.mark() for number, probe in self.probes.items()}

    @staticmethod
    def is_full(probe):
        views = [line.split() for _, line in probe.lines if line.startswith("view ")]
        return bool(views) and views[-1][4:] == ["1", "2", "3"] and views[-1][2] == "quorate"

    def since(self, probe):
        return self.marks[probe.node.number]

    def test_messages_have_one_order(self):
        for probe in self.probes.values():
            probe.tell(f"many 200 from-{probe.node.number}")
        for probe in self.probes.values():
            probe.tell(f"send end-{probe.node.number}")
        for probe in self.probes.values():
            for sender in EVERYBODY:
                probe.wait(lambda line, sender=sender: line.endswith(f" end-{sender}"), self.since(probe))
        orders = [probe.messages("from-1", "from-2", "from-3") for probe in self.probes.values()]
        self.assertEqual(len(orders[0]), 600)
        self.assertEqual(orders[0], orders[1])
        self.assertEqual(orders[0], orders[2])
        own = [line for line in orders[0] if " from-2 " in line]
        self.assertEqual([int(line.split()[-1]) for line in own], list(range(1, 201)))

    def test_large_messages_arrive_whole(self):
        self.n1.tell("large 5000000 big")
        self.n1.tell("send after")
        self.n2.tell("send between")
        for probe in self.probes.values():
            probe.wait(lambda line: line == "message 1 5000000 big", self.since(probe))
            probe.wait(lambda line: line == "message 1 6 after", self.since(probe))
            probe.wait(lambda line: line == "message 2 8 between", self.since(probe))
        orders = [probe.messages("big", "after", "between") for probe in self.probes.values()]
        self.assertEqual(orders[0], orders[1])
        self.assertEqual(orders[0], orders[2])

    def test_facts(self):
        self.n1.tell("facts")
        line = self.n1.wait(lambda line: line.startswith("facts "), self.since(self.n1))[1]
        self.assertIn(f" node=1 cluster=probe encrypted=1 token={corosync_lab.TOKEN_MS} consensus={corosync_lab.CONSENSUS_MS} ", line)
        self.n1.wait(lambda line: line == "peer 3 n3 votes=1 10.88.0.3,10.88.1.3", self.since(self.n1))
        self.n1.wait(lambda line: line.startswith("link 3/1 10.88.1.1->10.88.1.3 connected="), self.since(self.n1))
        self.assertFalse([line for _, line in self.n1.lines if line.startswith("problem") and "encrypted" in line])

    def test_a_link_goes_down_and_comes_back(self):
        self.lab.nodes[2].cut(1)
        self.n1.wait(lambda line: line.startswith("links ") and "2/0=up 2/1=down" in line, self.since(self.n1))
        self.n2.wait(lambda line: line.startswith("links ") and "1/0=up 1/1=down" in line, self.since(self.n2))
        mark = self.n1.mark()
        self.lab.nodes[2].heal(1)
        self.n1.wait(lambda line: line.startswith("links ") and "2/0=up 2/1=up" in line, mark)

    def test_corosync_is_killed_and_comes_back(self):
        killed = time.monotonic()
        self.lab.nodes[3].kill_corosync()
        # At once, but for a driver that was just asking it something: those calls wait for up to two seconds.
        self.assertLess(self.n3.wait_view(since=self.since(self.n3)) - killed, DETECTION_S + SLACK_S)
        self.n3.wait(lambda line: line.startswith("problem Corosync is not running"), self.since(self.n3))
        for probe in (self.n1, self.n2):
            seen = probe.wait_view(1, 2, since=self.since(probe), quorate=True)
            self.assertGreater(seen - killed, DETECTION_S * 0.7)
            self.assertLess(seen - killed, DETECTION_S + SLACK_S)
        mark = self.n1.mark()
        self.lab.nodes[3].start_corosync(self.text)
        self.n3.wait_view(*EVERYBODY, since=self.since(self.n3), quorate=True, evicted=True)
        self.n1.wait_view(*EVERYBODY, since=mark, quorate=True)
        self.n3.wait(lambda line: line == "problem none", self.since(self.n3))
        self.n3.tell("send again")
        self.n1.wait(lambda line: line == "message 3 6 again", mark)

    def test_a_paused_corosync_was_evicted(self):
        self.lab.nodes[1].pause()
        for probe in (self.n2, self.n3):
            probe.wait_view(2, 3, since=self.since(probe), quorate=True)
        # Nothing comes from a Corosync that does not run; the driver knows after a while.
        self.n1.wait_view(since=self.since(self.n1))
        self.n1.wait(lambda line: line.startswith("problem Corosync is not responding"), self.since(self.n1))
        marks = {number: probe.mark() for number, probe in self.probes.items()}
        self.lab.nodes[1].go_on()
        self.n1.wait_view(*EVERYBODY, since=marks[1], quorate=True, evicted=True)
        for number in (2, 3):
            self.probes[number].wait_view(*EVERYBODY, since=marks[number], quorate=True)
        self.n1.wait(lambda line: line.startswith("problem") and "was not scheduled for" in line, marks[1])

    def test_a_pause_that_the_driver_does_not_see_was_an_eviction(self):
        """Shorter than the driver's patience, longer than the others'."""
        self.lab.nodes[1].pause()
        for probe in (self.n2, self.n3):
            probe.wait_view(2, 3, since=self.since(probe))
        mark = self.n1.mark()
        self.lab.nodes[1].go_on()
        self.n1.wait_view(*EVERYBODY, since=mark, quorate=True, evicted=True)

    def test_the_minority_is_not_quorate(self):
        self.lab.nodes[3].cut(0, 1)
        self.n1.wait_view(1, 2, since=self.since(self.n1), quorate=True)
        self.n2.wait_view(1, 2, since=self.since(self.n2), quorate=True)
        self.n3.wait_view(3, since=self.since(self.n3), quorate=False)
        marks = {number: probe.mark() for number, probe in self.probes.items()}
        self.n3.tell("send in-the-minority")
        self.n3.wait(lambda line: line.endswith("in-the-minority"), marks[3])
        self.lab.nodes[3].heal(0, 1)
        for number, probe in self.probes.items():
            probe.wait_view(*EVERYBODY, since=marks[number], quorate=True, evicted=number == 3)
        self.assertFalse(self.n1.messages("in-the-minority"))

    def test_a_process_that_ends_leaves_at_once(self):
        left = time.monotonic()
        self.n3.tell("send last")
        self.n3.tell("close")
        for probe in (self.n1, self.n2):
            probe.wait(lambda line: line == "message 3 5 last", self.since(probe))
            self.assertLess(probe.wait_view(1, 2, since=self.since(probe), quorate=True) - left, 1)
        self.assertEqual(self.n3.process.wait(corosync_lab.LIMIT_S), 0)
        marks = {number: probe.mark() for number, probe in self.probes.items()}
        self.probes[3] = self.start_probe(3)
        self.n1.wait_view(*EVERYBODY, since=marks[1], quorate=True)
        self.probes[3].wait_view(*EVERYBODY, quorate=True)

    def test_two_processes_on_a_node_are_none(self):
        second = Probe(self.lab.nodes[3], self.program)
        self.n1.wait_view(1, 2, since=self.since(self.n1), quorate=True)
        self.n1.wait(lambda line: "Two cluster services are running on node 3" in line, self.since(self.n1))
        mark = self.n1.mark()
        self.n3.tell("send unheard")
        self.n2.tell("send heard")
        self.n1.wait(lambda line: line == "message 2 6 heard", mark)
        second.end()
        self.n1.wait_view(*EVERYBODY, since=mark, quorate=True)
        self.n1.wait(lambda line: line == "problem none", mark)
        self.assertFalse(self.n1.messages("unheard"))

    def test_a_user_that_corosync_does_not_know_is_told_what_to_do(self):
        stranger = Probe(self.lab.nodes[1], self.program, user="daemon")
        self.addCleanup(stranger.end)
        stranger.wait(lambda line: line.startswith("problem Corosync denies access"))
        self.assertFalse([line for _, line in stranger.lines if line.startswith("view")])

    def test_a_process_that_does_not_read_leaves_until_it_has(self):
        self.n2.tell("hang")
        for _ in range(3):
            self.n1.tell("large 4000000 too-much")
        for probe in (self.n1, self.n3):
            probe.wait_view(1, 3, since=self.since(probe), quorate=True)
        self.n2.tell("continue")
        self.n2.wait(lambda line: line.startswith("problem The cluster service cannot keep up"), self.since(self.n2))
        self.n2.wait_view(since=self.since(self.n2))
        self.n2.wait_view(*EVERYBODY, since=self.since(self.n2), quorate=True, evicted=True)
        self.n2.wait(lambda line: line == "problem none", self.since(self.n2))

    def test_a_driver_is_closed_although_corosync_does_not_answer(self):
        self.lab.nodes[1].pause()
        for probe in (self.n2, self.n3):
            probe.wait_view(2, 3, since=self.since(probe), quorate=True)
        begun = time.monotonic()
        self.n1.tell("close")
        self.assertEqual(self.n1.process.wait(corosync_lab.LIMIT_S), 0)
        self.assertLess(time.monotonic() - begun, 2 + SLACK_S)
        self.lab.nodes[1].go_on()
        self.probes[1] = self.start_probe(1)
        self.probes[1].wait_view(*EVERYBODY, quorate=True)

    def test_what_an_operator_must_know_of_the_configuration(self):
        node = self.lab.add(4)
        node.start_corosync(corosync_lab.configuration((4, 5), bare=True))
        probe = Probe(node, self.program)
        self.addCleanup(probe.end)
        probe.wait(lambda line: line.startswith("problem ") and "no quorum provider" in line and "not encrypted" in line)
        probe.wait_view(4, quorate=False)
        probe.tell("facts")
        probe.wait(lambda line: line.startswith("facts node=4 cluster=probe encrypted=0"))
        node.kill_corosync()

    def test_a_process_that_is_stopped_was_evicted(self):
        # The signal should find the driver busy with messages.
        self.n1.tell("many 3000 before")
        self.n2.wait(lambda line: line.endswith(" before 1"), self.since(self.n2))
        os.kill(self.n2.process.pid, signal.SIGSTOP)
        # Until the signal has stopped all threads, they still receive messages.
        os.waitid(os.P_PID, self.n2.process.pid, os.WSTOPPED)
        self.n1.tell("many 50 while-away")
        self.n1.wait(lambda line: line.endswith("while-away 50"), self.since(self.n1))
        # Longer than a token; nobody tells that time has passed.
        until = time.monotonic() + 1.5 * corosync_lab.TOKEN_MS / 1000
        while time.monotonic() < until:
            time.sleep(0.05)
        os.kill(self.n2.process.pid, signal.SIGCONT)
        self.n2.wait_view(*EVERYBODY, since=self.since(self.n2), evicted=True)
        self.n2.wait(lambda line: line.endswith("while-away 50"), self.since(self.n2))
        lines = [line for _, line in self.n2.lines[self.since(self.n2):]]
        first = next(line for line in lines if " evicted " in line or " while-away " in line)
        self.assertTrue(first.startswith("view "), first)


if __name__ == "__main__":
    PROGRAM = sys.argv.pop(1)
    unittest.main(verbosity=2, failfast=True)

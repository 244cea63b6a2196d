#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Checks that the guest torture notices each kind of fault, and accepts what is correct."""
import struct
import unittest

from guest_checker import Counters, Edit, Edits, Qemu, find_first_cluster, judge_definitions, judge_disk, judge_writers


class Definitions(unittest.TestCase):
    def setUp(self):
        self.edits = Edits()
        self.edits.add(Edit("mark1", True, "n2"))
        self.edits.recent.clear()

    def judge(self, **definitions):
        return "; ".join(judge_definitions("n1", definitions, self.edits))

    def test_one_definition_on_the_owner(self):
        self.assertEqual(self.judge(n1="mark1"), "")
        self.assertIn("defined on n1, n2", self.judge(n1="mark1", n2="mark1"))
        self.assertIn("defined on n2", self.judge(n2="mark1"))
        self.assertIn("defined on no node", self.judge())

    def test_lost_edit(self):
        self.assertIn("adding mark1 on n2", self.judge(n1="mark10"))

    def test_removed_device_returns(self):
        self.edits.add(Edit("mark1", False, "n1"))
        self.assertEqual(self.judge(n1=""), "")
        self.assertIn("removing mark1", self.judge(n1="<serial>mark1</serial>"))

    def test_edit_on_a_standby_needs_a_choice(self):
        self.edits.add(Edit("mark2", True, "n2"))
        self.assertIn("mark2", self.judge(n1="mark1"))
        self.edits.discard("n2")
        self.assertEqual(self.judge(n1="mark1"), "")
        self.assertIn("mark1", self.judge(n1=""))

    def test_chosen_definition_must_win(self):
        self.edits.add(Edit("mark2", True, "n2"))
        self.edits.choose("mark2")
        self.assertEqual(self.judge(n1="mark2"), "")
        self.assertIn("mark2", self.judge(n1="mark1"))

    def test_choice_leaves_another_conflict_open(self):
        self.edits.add(Edit("mark2", True, "n2"))
        self.edits.add(Edit("mark3", True, "n3"))
        self.edits.choose("mark2", ["n3"])
        self.assertIn("mark3", self.judge(n1="mark2"))

    def test_only_recent_edits_explain_a_conflict(self):
        self.edits.add(Edit("mark2", True, "n3"))
        self.assertTrue(self.edits.was_edited_on("n3"))
        self.assertFalse(self.edits.was_edited_on("n2"))


class Disks(unittest.TestCase):
    def test_counters(self):
        data = bytearray(2048)
        struct.pack_into("<I", data, 516, 70)
        self.assertEqual(list(judge_disk(Counters.parse(data), 70)), [])
        self.assertIn("lost writes", next(judge_disk(Counters.parse(data), 71)))
        data[1030] = 1
        self.assertIn("another writer", next(judge_disk(Counters.parse(data), 0)))
        self.assertIn("lost its disk", next(judge_disk(None, 0)))

    def test_overlay(self):
        image = bytearray(4 << 16) + b"data"
        struct.pack_into(">Q", image, 40, 1 << 16)
        self.assertIsNone(find_first_cluster(image))
        struct.pack_into(">Q", image, 1 << 16, 1 << 63 | 2 << 16)
        self.assertIsNone(find_first_cluster(image))
        struct.pack_into(">Q", image, 2 << 16, 1 << 63 | 4 << 16)
        self.assertEqual(find_first_cluster(image), b"data")


class Writers(unittest.TestCase):
    def count(self, uuid, started, is_incoming, image="disk"):
        return len(list(judge_writers([Qemu("n1", "a", "1", 10, True, frozenset(["disk"])),
                                       Qemu("n2", "b", uuid, started, is_incoming, frozenset([image]))])))

    def test_other_disk(self):
        self.assertEqual(self.count("2", 20, False, "other"), 0)

    def test_migration(self):
        self.assertEqual(self.count("1", 20, True), 0)

    def test_second_boot_of_a_guest_that_has_migrated(self):
        self.assertEqual(self.count("1", 20, False), 1)

    def test_other_guest(self):
        self.assertEqual(self.count("2", 20, False), 1)
        self.assertEqual(self.count("2", 20, True), 1)


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Checks that the database torture notices lost rows and two writable servers."""
import unittest

from commits import ADDRESS, Commits


def after(*lines):
    commits = Commits()
    commits.feed("".join(f"{line}\n" for line in lines))
    return commits


class Verdicts(unittest.TestCase):
    def test_only_acknowledged_rows_must_exist(self):
        commits = after("a 1 1 2 0", "a 1 3 4 7", f"{ADDRESS} 1 3 4 8")
        self.assertIsNone(commits.find_loss(["7", "8", "9"]))
        self.assertIn("2 acknowledged rows are lost", commits.find_loss(["9"]))

    def test_line_in_two_parts(self):
        commits = Commits()
        commits.feed("a 1 1 2 1")
        commits.feed("7\n")
        self.assertEqual(list(commits.acknowledged), ["17"])

    def test_switchover_and_back(self):
        self.assertIsNone(after("a 1 1 2 1", "b 2 3 4 2", "a 3 5 6 3").find_overlap())

    def test_late_answer_of_the_old_primary(self):
        self.assertIsNone(after("a 1 1 2 1", "b 2 4 5 2", "a 1 3 6 3").find_overlap())

    def test_virtual_address_is_no_second_server(self):
        self.assertIsNone(after("a 1 1 2 1", f"{ADDRESS} 1 3 4 2", "a 1 5 6 3").find_overlap())

    def test_two_writable_servers(self):
        for timeline in (1, 2):
            self.assertIn("both writable", after("a 1 1 2 1", f"b {timeline} 3 4 2", "a 1 5 6 3").find_overlap())

    def test_deposed_primary_answers_until_it_is_fenced(self):
        self.assertIsNone(after("a 1 1 2 1", "b 2 3 4 2", "a 1 33 34 0").find_overlap())
        self.assertIn("both writable", after("a 1 1 2 1", "b 2 3 4 2", "a 1 35 36 0").find_overlap())

    def test_deposed_primary_acknowledges_nothing_after_the_promotion(self):
        self.assertIn("both writable", after("a 1 1 2 1", "b 2 3 4 0", "a 1 5 6 2").find_overlap())

    def test_second_primary_that_was_not_deposed(self):
        self.assertIn("both writable", after("a 1 1 2 1", "b 1 3 4 0", "a 1 5 6 0").find_overlap())
        self.assertIn("both writable", after("a 2 1 2 1", "b 1 3 4 0", "a 2 5 6 2").find_overlap())

    def test_without_fencing_only_commits_overlap(self):
        commits = Commits(is_fenced=False)
        commits.feed("a 1 1 2 1\nb 2 3 4 2\na 1 5 6 0\n")
        self.assertIsNone(commits.find_overlap())
        commits.feed("a 1 7 8 3\n")
        self.assertIn("both writable", commits.find_overlap())


if __name__ == "__main__":
    unittest.main()

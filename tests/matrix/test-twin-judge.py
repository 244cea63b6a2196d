#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Checks the twin test without a lab: its tables, and that each criterion can fail."""
import pathlib
import subprocess
import unittest

from matrix_clients import Attempt
from matrix_events import EVENTS
from matrix_rows import ROWS
from twin_events import CLIENTS, DIFFERENCES, NOISE, RESULT, SURVIVAL, TWIN_EVENTS
from twin_judge import Difference, Outcome, check_twin, compare, decide
from twin_servers import SERVERS

CELLS = [(row, event) for row in ROWS for event in TWIN_EVENTS if event.applies(row)]


def outcome(answers: str = "+" * 9, **fields: object) -> Outcome:
    """One request a second: + was served, and - was not."""
    attempts = [Attempt(second, "refused" * (answer == "-")) for second, answer in enumerate(answers, 1)]
    return Outcome(0, len(answers), attempts, **fields)


class Criteria(unittest.TestCase):
    def test_script_must_succeed(self) -> None:
        self.assertEqual(compare(outcome(failures=["undone"]), outcome()), {RESULT: "undone"})

    def test_only_what_survives_on_the_twin_must_survive(self) -> None:
        self.assertEqual(compare(outcome(lost={"a", "b"}), outcome(lost={"a", "c"})), {SURVIVAL: "it ended b"})
        self.assertEqual(compare(outcome(lost={"a"}), outcome(lost={"a"})), {})

    def test_outage_is_measured_against_the_twin(self) -> None:
        twin = outcome("+" + "-" * 100 + "+")
        self.assertEqual(compare(outcome("+" + "-" * 110 + "+"), twin), {})
        self.assertEqual(list(compare(outcome("+" + "-" * 111 + "+"), twin)), [CLIENTS])

    def test_outages_add_up_and_need_no_end(self) -> None:
        for answers in "+------+" * 3, "+" + "-" * 14:
            self.assertEqual(list(compare(outcome(answers), outcome())), [CLIENTS])

    def test_closed_application_stays_closed(self) -> None:
        twin = outcome("+-----+", closed=(2, 6))
        self.assertEqual(compare(twin, twin), {})
        self.assertEqual(list(compare(outcome("+---+-+", closed=(2, 6)), twin)), [CLIENTS])

    def test_noise_counts_only_if_nobody_noticed(self) -> None:
        self.assertEqual(compare(outcome(noise=["alert"]), outcome()), {NOISE: "alert"})
        self.assertEqual(compare(outcome(noise=["alert"]), outcome("++-++")), {})

    def test_broken_twin_is_no_measure(self) -> None:
        self.assertEqual(check_twin(outcome("+-+"), is_noticed=True), "")
        self.assertIn("did not keep", check_twin(outcome(), is_noticed=True))
        self.assertIn("did not keep", check_twin(outcome(closed=(2, 6)), is_noticed=False))
        self.assertIn("script fails", check_twin(outcome(failures=["typo"]), is_noticed=False))
        self.assertIn("does not serve", check_twin(outcome("+--"), is_noticed=True))

    def test_difference_excuses_only_its_criteria(self) -> None:
        both = [Difference((), (CLIENTS,), "two writers"), Difference((), (CLIENTS, NOISE), "no quorum")]
        self.assertEqual(decide({}, both), ("passed", ""))
        self.assertEqual(decide({CLIENTS: "down"}, both), ("safety", "clients: down (safety: two writers)"))
        self.assertEqual(decide({CLIENTS: "down", NOISE: "alert"}, both)[0], "safety")
        self.assertEqual(decide({SURVIVAL: "killed", NOISE: "alert"}, both)[0], "FAILED")


class Tables(unittest.TestCase):
    def test_events_have_their_own_names_and_some_cells(self) -> None:
        names = [event.name for event in EVENTS + TWIN_EVENTS] + [row.template for row in ROWS]
        self.assertCountEqual(names, set(names))
        self.assertCountEqual({event for _row, event in CELLS}, TWIN_EVENTS)

    def test_scripts_are_valid_and_know_nothing_of_the_cluster(self) -> None:
        works = [event.work(row, SERVERS[row]) for row, event in CELLS]
        scripts = "\n".join(script for work in works for script in (work.script, work.test, work.undo))
        self.assertNotRegex(scripts, r"\bcluster ")
        subprocess.run(["sh", "-n"], input=scripts, text=True, check=True)

    def test_differences_name_cells_that_exist(self) -> None:
        for difference in DIFFERENCES:
            covered = [(row, event) for row, event in CELLS if difference.covers(row.template, event.name)]
            self.assertEqual({event.name for _row, event in covered}, set(difference.events))
            self.assertLessEqual(set(difference.templates), {row.template for row, _event in covered})

    def test_manual_lists_what_safety_forces(self) -> None:
        manual = (pathlib.Path(__file__).resolve().parents[2] / "docs/limits.md").read_text()
        for difference in DIFFERENCES:
            self.assertIn(difference.reason, manual)


if __name__ == "__main__":
    unittest.main()

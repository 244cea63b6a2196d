#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Checks the fault matrix without a lab: that it is complete, and that its verdict can fail."""
import pathlib
import unittest

import matrix
from matrix_clients import Attempt
from matrix_events import EVENTS, Expect
from matrix_rows import ROWS, Row
from matrix_trial import Record, judge

TEMPLATES = pathlib.Path(__file__).resolve().parents[2] / "data/templates"
ROW = Row("web", bound_s=10)


def record(answers: str, **fields: object) -> Record:
    """One request a second: + was served, and - was not."""
    attempts = [Attempt(second, "refused" * (answer == "-")) for second, answer in enumerate(answers, 1)]
    return Record(0, len(answers), attempts, **fields)


class Table(unittest.TestCase):
    def test_every_template_has_one_row(self) -> None:
        shipped = [path.name.partition(".")[0] for path in TEMPLATES.glob("*.template.desktop.in")]
        self.assertIn("web-server", shipped)
        for template in shipped:
            self.assertEqual([row.template for row in ROWS].count(template), 1, f"{template} in matrix_rows.py")

    def test_a_cell_that_is_left_out_says_why(self) -> None:
        for cell in (matrix.plan([]) | matrix.plan(["--twin"])).values():
            self.assertEqual(bool(cell.reason), cell.result != matrix.NOT_RUN, cell)

    def test_names_select_cells(self) -> None:
        self.assertEqual(len(matrix.plan([])), len(ROWS) * len(EVENTS))
        self.assertEqual(list(matrix.plan(["hang", "mariadb", "power"])), [("mariadb", "hang"), ("mariadb", "power")])
        self.assertRaisesRegex(SystemExit, "^hung is neither", matrix.plan, ["hung"])

    def test_table_for_the_manual(self) -> None:
        cells = matrix.plan(["address", "hang", "cable", "power"])
        cells["address", "cable"].result = "FAILED"
        cells["address", "power"].result, cells["address", "power"].outage_s = "passed", 4.6
        self.assertEqual(matrix.format_markdown(cells).splitlines(),
                         ["| Outage in s | hang | cable | power |", "|---|---|---|---|",
                          "| address | – | FAILED | 5 |"])


class Verdict(unittest.TestCase):
    def test_outage_is_bounded(self) -> None:
        self.assertEqual(judge(ROW, Expect.RECOVERY, record("+" + "-" * 9 + "+" * 6)), "")
        self.assertIn("not served", judge(ROW, Expect.RECOVERY, record("+" + "-" * 10 + "+" * 6)))

    def test_recovery_must_last(self) -> None:
        self.assertIn("not served", judge(ROW, Expect.RECOVERY, record("+--++--++--++")))

    def test_fault_must_have_an_effect(self) -> None:
        self.assertIn("did not reach", judge(ROW, Expect.RECOVERY, record("+" * 20)))

    def test_outage_without_remedy_is_reported_throughout(self) -> None:
        self.assertEqual(judge(ROW, Expect.REPORT, record("-" * 30, reported=[8, 16, 24])), "")
        self.assertIn("without a critical", judge(ROW, Expect.REPORT, record("-" * 30, reported=[8, 16])))
        self.assertIn("kept moving", judge(ROW, Expect.REPORT, record("-" * 9, owners=["n1", "n2", "n3"])))
        self.assertEqual(judge(ROW, Expect.REPORT, record("-" * 9, owners=["n1", "n2"])), "")

    def test_routine_work_is_no_failure(self) -> None:
        self.assertEqual(judge(ROW, Expect.NO_FAILURE, record("+--++++++", owners=["n1"])), "")
        self.assertIn("counted", judge(ROW, Expect.NO_FAILURE, record("+" * 9, failures=["stopped"])))
        self.assertIn("moved", judge(ROW, Expect.NO_FAILURE, record("+" * 9, owners=["n1", "n2"])))


if __name__ == "__main__":
    unittest.main()

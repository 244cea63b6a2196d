#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Checks the fault matrix without a lab: that it is complete, and that its verdict can fail."""
import json
import pathlib
import unittest

import matrix
import remedies
from matrix_clients import Attempt
from matrix_events import EVENTS, Expect
from matrix_outages import Loss, Outage, compare, measure_loss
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

    def test_restart_between_two_requests_is_an_effect(self) -> None:
        self.assertEqual(judge(ROW, Expect.RECOVERY, record("+" * 20, failures=["stopped"])), "")

    def test_outage_without_remedy_is_reported_throughout(self) -> None:
        self.assertEqual(judge(ROW, Expect.REPORT, record("-" * 30, reported=[8, 16, 24])), "")
        self.assertIn("without a critical", judge(ROW, Expect.REPORT, record("-" * 30, reported=[8, 16])))
        self.assertIn("kept moving", judge(ROW, Expect.REPORT, record("-" * 9, owners=["n1", "n2", "n3"])))
        self.assertEqual(judge(ROW, Expect.REPORT, record("-" * 9, owners=["n1", "n2"])), "")

    def test_routine_work_is_no_failure(self) -> None:
        self.assertEqual(judge(ROW, Expect.NO_FAILURE, record("+--++++++", owners=["n1"])), "")
        self.assertIn("counted", judge(ROW, Expect.NO_FAILURE, record("+" * 9, failures=["stopped"])))
        self.assertIn("moved", judge(ROW, Expect.NO_FAILURE, record("+" * 9, owners=["n1", "n2"])))


class RecordOfOutages(unittest.TestCase):
    def test_requests_bound_an_outage(self) -> None:
        self.assertEqual(measure_loss(record("++-----++").attempts, 0, 9), Loss(4, 7, 1))
        self.assertEqual(measure_loss(record("+---+---").attempts, 0, 8), Loss(4, 8, 2))
        self.assertEqual(measure_loss(record("++++").attempts, 0, 4), Loss(0, 1, 0))

    def test_timeouts_of_a_slow_server_prove_nothing(self) -> None:
        attempts = [Attempt(second, "timed out", 3) for second in range(3, 31, 3)]
        self.assertEqual(measure_loss(attempts, 0, 30).least_s, 24)
        self.assertEqual(measure_loss(attempts, 0, 30, is_slow=True).least_s, 0)

    def test_length_is_within_an_interval_or_a_fifth(self) -> None:
        for lost_s, recorded_s, agrees in ((5, 3, True), (5, 2.9, False), (5, 7, True), (5, 7.1, False),
                                           (100, 80, True), (100, 79, False), (100, 120, True), (100, 121, False)):
            said = compare([Outage(0, recorded_s, "unplanned", "")], Loss(lost_s, lost_s, 1), "unplanned", 2, 0)
            self.assertEqual(not said, agrees, (lost_s, recorded_s))
        self.assertIn("0.0 s are recorded", compare([], Loss(5, 6, 1), "unplanned", 2, 2.9))
        self.assertEqual(compare([], Loss(5, 6, 1), "unplanned", 2, 3), "")

    def test_kind_is_compared_however_short_the_record(self) -> None:
        self.assertIn("was unplanned", compare([Outage(2, 2.07, "planned", "move")], Loss(0, 3, 1), "unplanned", 1, 5))
        self.assertIn("was planned", compare([Outage(0, 1, "unplanned", "failover")], Loss(0, 1, 1), "planned", 1, 5))


class Remedies(unittest.TestCase):
    PROBLEM = {"id": "standby-failed:web:n2", "summary": "It failed",
               "remedies": [{"command": "cluster group explain web"}, {"command": "cluster group clear web --node=n2"}]}

    def follow(self, answer: str) -> str:
        commands = []
        finding = remedies.from_problem(self.PROBLEM)
        said = remedies.follow(lambda line: commands.append(line) or answer, finding, finding.choose(), 0)
        self.assertTrue(commands[0].startswith("cluster group clear web --node=n2 "))
        return said

    def test_finding_must_end(self) -> None:
        self.assertEqual(self.follow('{"items": []}'), "")
        self.assertIn("did not end", self.follow(json.dumps({"items": [self.PROBLEM]})))

    def test_node_that_does_not_answer_ends_nothing(self) -> None:
        self.assertIn("did not end", self.follow(""))

    def test_validation_has_its_command_in_the_advice(self) -> None:
        for advice in "Add it: cluster group add-checks web", "Run “cluster group add-checks web”.":
            finding = remedies.from_result({"what": "", "advice": advice})
            self.assertEqual(finding.choose(), "cluster group add-checks web")


if __name__ == "__main__":
    unittest.main()

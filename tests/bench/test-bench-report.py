#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs report.py with made-up results, on a copy of docs/measured.md."""
import json
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

import backup_report
import database_report
import guest_report
import outage_report
import report_rows
import scale_report

HERE = pathlib.Path(__file__).resolve().parent
PAGE = (HERE / "../../docs/measured.md").read_text(encoding="utf-8")
SERIES = [779, 776, 777]
OUTAGES = [name for row in outage_report.ROWS for name in (row.ours, *row.keepalived, *row.pacemaker)]
FAULT = dict.fromkeys(["was_moving", "left", "rebooted", "outage", *guest_report.VIOLATIONS], 1)


def compare(rows):
    return {"pacemaker": {row[1]: 888 for row in rows}, "cluster-server": {row[2]: 777 for row in rows}}


RESULTS = {
    "outage": {"outages": dict.fromkeys(OUTAGES, SERIES), "detection": dict.fromkeys(OUTAGES, 1)},
    "postgresql": dict.fromkeys(database_report.SIDES, {"power_cut": SERIES, "switchover": SERIES, "unfenced": SERIES,
                                                        "lost": 777}),
    "guests": {**dict.fromkeys(["pause", "drain"], {"ours": SERIES, "plain": [1], "tunnelled": [2], "load": 1}),
               "faults": {"rounds": [{"fault": "partition", **FAULT}]}},
    "one-node": compare(report_rows.ONE_NODE),
    "scale": dict.fromkeys(["16x10000", "4x1000", "4x10000"], {row[1]: 777 for row in scale_report.ROWS}),
    "three-nodes": compare(report_rows.THREE_NODES),
    "decision": compare(report_rows.DECISION),
    "administrator": compare(report_rows.ADMINISTRATOR),
}


def record(results, *parts, page=PAGE, buildtype="release"):
    """Returns the new page and the finished process."""
    files = {"meson-info/intro-projectinfo": {"version": "9.9"},
             "meson-info/intro-compilers": {"host": {"c": {"id": "gcc", "version": "16.2.0"}}},
             "meson-info/intro-buildoptions": [{"name": "buildtype", "value": buildtype},
                                               {"name": "test-build", "value": False}],
             **{f"bench/{part}": figures for part, figures in results.items()}}
    with tempfile.TemporaryDirectory() as folder:
        build = pathlib.Path(folder)
        for name, content in files.items():
            (build / name).parent.mkdir(exist_ok=True)
            (build / f"{name}.json").write_text(json.dumps(content))
        (build / "page").write_text(page, encoding="utf-8")
        done = subprocess.run([sys.executable, "-B", HERE / "report.py", "bench", *parts, "--record", "page"],
                              cwd=build, capture_output=True, encoding="utf-8")
        assert "Traceback" not in done.stderr, done.stderr
        return (build / "page").read_text(encoding="utf-8"), done


def remove_figures(page):
    return re.sub(r"(?m)^`./dev bench .*|\| ([\d.,]+|not measured)( [(|%sM].*)$", "", page)


class Report(unittest.TestCase):
    def test_only_labels_and_figures_change(self):
        page, _ = record(RESULTS, *RESULTS)
        self.assertEqual(remove_figures(page), remove_figures(PAGE))
        self.assertEqual(page.count("release build of 9.9 (GCC 16)"), 5)
        self.assertIn("| Memory (PSS), no resources | 777 MB | 888 MB |\n", page)
        self.assertIn("| 777 (776 to 779) | 1 (1 to 1) | 2 (2 to 2) |\n", page)

    def test_other_sections_stay(self):
        page, _ = record(RESULTS, "scale", buildtype="debug")
        changed, = set(page.split("\n## ")) - set(PAGE.split("\n## "))
        self.assertRegex(changed, "^Scale\n\n.*development build of 9.9")

    def test_reviews_are_judged_by_what_they_add(self):
        page, done = record({"reviews": {"resources": 1000, "offline": 0.4, "online": 0.7, "commits": 2}}, "reviews")
        self.assertIn("| … added by reviews and their child processes | 0.3 % |\n", page)
        self.assertEqual(done.stderr.splitlines(), ["missed: Commits while nothing changes"])

    def test_memory_is_judged_beside_the_baseline(self):
        page, done = record({"memory": {"resources": 10000, "current": 110, "baseline": 100}}, "memory")
        self.assertIn("| Memory per node: clusterd | 110 MB | 100 MB | 1.10 × |", done.stdout)
        self.assertEqual(page, PAGE)
        self.assertEqual(done.stderr.splitlines(), ["missed: Memory per node: clusterd"])

    def test_an_edit_of_a_checkpoint_is_judged_on_the_owner(self):
        small, large = {"owner": 50, "standby": 90, "idle": 0.4}, {"owner": 125, "standby": 900, "idle": 2}
        page, done = record({"checkpoints": {"9000": large, "900": small}}, "checkpoints")
        self.assertIn("| CPU time for one edited file: owner | 50.0 ms | 125 ms | 2.50 × |\n", page)
        self.assertEqual(done.stderr.splitlines(), ["missed: CPU time for one edited file: owner"])

    def test_growth_is_judged_by_its_ratios(self):
        small = {"start": 8, "failover": 4, "move": 100, "idle": 0.4, "ahead": 30}
        large = {"start": 10, "failover": 6, "move": 120, "idle": 0.8, "ahead": 5}
        page, done = record({"growth": {"10000": large, "1000": small}}, "growth")
        self.assertIn("| CPU time for one move of a group | 100 ms | 120 ms | 1.20 × |\n", page)
        self.assertEqual(done.stderr.splitlines(), ["missed: CPU time for each resource that fails over",
                                                    "missed: Idle CPU per node: clusterd"])

    def test_targets_are_printed_and_judged(self):
        _, done = record(RESULTS)
        self.assertIn("| Restart a failed resource | 777 ms | 888 ms | < 50 ms | **no** |", done.stdout)
        for label in "Restart a", "Planned move", "Outage on a power cut", "Acknowledged", "Draining", "Two copies":
            self.assertIn(f"missed: {label}", done.stderr)
        self.assertNotIn("switchover", done.stderr)
        self.assertEqual(done.returncode, 1)

    def test_loss_of_quorum_is_judged(self):
        for outage, failed, misses in (3, 0, 0), (3.1, 0, 1), (3, 1, 1):
            figures = {"cuts": {"cluster-server": [outage], "keepalived": [3]},
                       "blocked": [{"requests": 10, "failed": 0}, {"requests": 10, "failed": failed}]}
            page, done = record({"outage-quorum": figures}, "outage-quorum")
            self.assertIn(f"failed requests | {failed} of 20 |", page)
            self.assertEqual(done.stderr.count("missed:"), misses)

    def test_incomplete_part_is_refused(self):
        for part, kept in ("postgresql", "patroni"), ("guests", "pause"), ("one-node", "pacemaker"):
            page, done = record({part: {kept: RESULTS[part][kept]}}, part)
            self.assertEqual((page, done.returncode), (PAGE, 1))
            self.assertIn(f"not recorded: {part}", done.stderr)

    def test_sickness_is_judged_beside_the_peers(self):
        outages = {"proxy hang": [2], "keepalived hang": [3], "proxy error": [2], "keepalived error": [1],
                   "web hang": [None, None, 9], "pacemaker hang": [40], "tuned hang": [20],
                   "web error": [7], "pacemaker error": [None], "tuned error": [6]}
        load = {"minutes": 30, "load": 12, "restarts": 0, "moves": 1}
        page, done = record({"sickness": {**outages, "proxy cpu": 2, "keepalived cpu": 5, "load": load}}, "sickness")
        self.assertIn("| 7.00 (7.00 to 7.00) | – | over 60 | 6.00 (6.00 to 6.00) |\n", page)
        self.assertIn("| over 60 in 2 of 3 runs |", page)
        self.assertRegex(done.stderr, "^missed: The load balancer's proxy answers.*\n"
                         "missed: The web server hangs.*\nmissed: Restarts and moves.*\n$")

    def test_hang_is_judged_beside_tuned_pacemaker(self):
        for ours, is_missed in (10, False), (11, True):
            figures = {"web hang": [ours], "pacemaker hang": [40], "tuned hang": [20]}
            _page, done = record({"sickness": figures}, "sickness")
            self.assertEqual("missed: The web server hangs" in done.stderr, is_missed)

    def test_flaky_back_end_allows_one_move_and_no_restart(self):
        for moves, restarts, is_missed in (1, 0, False), (2, 0, True), (0, 1, True):
            figures = {"proxy flaky": {"minutes": 10, "moves": moves, "restarts": restarts},
                       "keepalived flaky": {"minutes": 10, "moves": 30, "restarts": 0}}
            _page, done = record({"sickness": figures}, "sickness")
            self.assertIn(f"10 min: moves and restarts | {moves} and {restarts} | 30 and 0 |", done.stdout)
            self.assertEqual("missed: The back end fails" in done.stderr, is_missed)

    def test_database_clients_are_judged_beside_patroni_and_our_power_cut(self):
        ours = {"pooled": [1], "drain": [0.02], "cable": [7], "power-cut": [3], "stuck": [0, 1], "lost": 0}
        theirs = {"pooled": [15], "drain": [0.03], "stuck": [0], "lost": 0}
        page, done = record({"postgresql-clients": {"cluster-server": ours, "patroni": theirs}}, "postgresql-clients")
        self.assertIn("first cable is pulled, in s | 7.00 (7.00 to 7.00) | – |\n", page)
        self.assertEqual(page.count("## Clients of replicated PostgreSQL"), 1)
        self.assertRegex(done.stderr, "^missed: Outage when.*\nmissed: Connections stuck.*\n$")

    def test_backups_are_judged_without_their_fixed_cost(self):
        def times(*seconds):
            return {count: [dict.fromkeys(backup_report.OPERATIONS, {"seconds": time, "cpu": 1, "calls": 3})]
                    for count, time in zip(("2000", "20000"), seconds)}

        for ours, cells, misses in (times(4, 13), "13.00 and 11.00 | 1.00 × | 2.00", 0), \
                                   (times(3.2, 14), "14.00 and 11.00 | 1.20 × | 1.00", 4):
            page, done = record({"backups-times": {"cluster-server": ours, "restic": times(2, 11)}}, "backups-times")
            self.assertIn(f" and 2.00 | {cells} |\n\n* One node", page)
            self.assertEqual(done.stderr.count("missed:"), misses)

    def test_backups_of_a_volume_are_judged(self):
        for read, wait, missed in (0, 1.4, []), (1, 1.4, ["First"]), (0, 1.5, ["The"]):
            figures = {"files": 2000, "read": read, "configuration": 90, "wait": wait, "idle-wait": 0.5}
            page, done = record({"backups-volume": figures}, "backups-volume")
            self.assertIn(f"| The client's longest wait | {wait} s | 0.5 s |\n\n* A client", page)
            self.assertEqual(re.findall(r"missed: (\w+)", done.stderr), missed)

    def test_new_section_is_appended(self):
        page, done = record({"nfs": compare(report_rows.NFS)}, "nfs", page="# Title\n")
        self.assertRegex(page, r"^# Title\n\n## NFS share\n\n.+\n\n(\|.*\n){4}$")
        self.assertEqual(done.returncode, 0)


if __name__ == "__main__":
    unittest.main()

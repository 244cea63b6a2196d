#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Tests tests/summary.py, on records such as meson leaves."""
import json
import pathlib
import subprocess
import sys
import tempfile
import unittest

SUMMARY = pathlib.Path(__file__).resolve().parent.parent / "summary.py"
BOOTED = "== 0 s: two nodes\nlab: starting the lab 'site-7'\n"


class Summary(unittest.TestCase):
    def setUp(self):
        self.place = tempfile.TemporaryDirectory()
        self.addCleanup(self.place.cleanup)
        self.root = pathlib.Path(self.place.name)

    def record(self, build, results, base="testlog", suite="area"):
        """RESULTS: name -> (result, what was printed)"""
        logs = self.root / build / "meson-logs"
        logs.mkdir(parents=True, exist_ok=True)
        (logs / f"{base}.json").write_text("".join(
            json.dumps({"name": f"cluster-server:{suite} / {name}", "result": result, "stdout": text}) + "\n"
            for name, (result, text) in results.items()))

    def run_summary(self, *arguments):
        done = subprocess.run([sys.executable, SUMMARY, *arguments], capture_output=True, text=True, check=False,
                              cwd=self.root)
        self.assertEqual(done.stderr, "")
        return done.returncode, done.stdout.splitlines()

    def test_it_counts(self):
        self.record("a", {"one": ("OK", ""), "two": ("EXPECTEDFAIL", ""), "three": ("SKIP", "begun\nno root\n")})
        self.record("b", {"one": ("OK", "")}, base="testlog-sanitizer")
        code, lines = self.run_summary("first=a", "second=b")
        self.assertEqual(code, 0)
        self.assertEqual(lines, ["skipped  first: cluster-server:area / three: no root", "3 passed, 0 failed, 1 skipped"])

    def test_what_was_not_built_is_a_failure(self):
        code, lines = self.run_summary("first=a")
        self.assertEqual(code, 1)
        self.assertIn("was not built", lines[-2])
        self.assertEqual(lines[-1], "0 passed, 1 failed, 0 skipped")

    def test_the_end_of_a_failure_is_shown(self):
        text = "".join(f"line {i}\n\n" for i in range(100))
        self.record("a", {"bad": ("FAIL", text), "good": ("OK", "all went well\n")})
        code, lines = self.run_summary("first=a")
        self.assertEqual(code, 1)
        self.assertEqual(lines[-3:], ["  line 99", "FAILED   first: cluster-server:area / bad (fail)",
                                      "1 passed, 1 failed, 0 skipped"])
        self.assertIn("  line 40", lines)
        self.assertNotIn("  line 39", lines)
        self.assertNotIn("  all went well", lines)

    def test_the_cause_is_beside_the_name(self):
        self.record("a", {"bad": ("FAIL", "begun\nWRONG: no quorum\n" + "journal\n" * 100)})
        _, lines = self.run_summary("first=a")
        self.assertEqual(lines[-2], "FAILED   first: cluster-server:area / bad (fail): WRONG: no quorum")

    def test_many_failures_share_the_lines(self):
        text = "".join(f"line {i}\n" for i in range(100))
        for n in (2, 7, 18, 150):
            with self.subTest(n=n):
                self.record("a", {f"bad{i}": ("TIMEOUT", text) for i in range(n)})
                _, lines = self.run_summary("first=a")
                self.assertEqual([line[:9] for line in lines[-n - 1:-1]], ["FAILED   "] * n)
                self.assertLessEqual(len(lines) - n - 1, 100)
                self.assertEqual(lines.count("  line 99"), min(n, 18))

    def test_a_second_try_is_named(self):
        self.record("a", {"good": ("OK", ""), "late": ("FAIL", "too late\n"), "bad": ("FAIL", "wrong\n"),
                          "gone": ("TIMEOUT", "")})
        self.record("a", {"late": ("OK", BOOTED), "bad": ("FAIL", "wrong\n"), "gone": ("SKIP", "")}, base="again")
        code, lines = self.run_summary("first=a")
        self.assertEqual(code, 1)
        self.assertEqual(lines[-4:], ["FAILED   first: cluster-server:area / late (passed only on a second try)",
                                      "FAILED   first: cluster-server:area / bad (fail)",
                                      "FAILED   first: cluster-server:area / gone (timeout)",
                                      "1 passed, 3 failed, 0 skipped"])
        self.assertIn("  too late", lines)

    def test_a_second_try_does_not_rescue_a_test_without_machines(self):
        for suite in ("area", "lab"):
            with self.subTest(suite=suite):
                self.record("a", {"late": ("FAIL", "WRONG: too late\n")}, suite=suite)
                self.record("a", {"late": ("OK", "the lab is not needed\n")}, base="again", suite=suite)
                code, lines = self.run_summary("first=a")
                self.assertEqual(code, 1)
                self.assertEqual(lines[-2:], [
                    f"FAILED   first: cluster-server:{suite} / late (passed only on a second try): WRONG: too late",
                    "0 passed, 1 failed, 0 skipped"])

    def test_a_second_failure_with_machines_fails_the_run(self):
        self.record("a", {"bad": ("FAIL", BOOTED)})
        self.record("a", {"bad": ("FAIL", BOOTED)}, base="again")
        code, lines = self.run_summary("first=a")
        self.assertEqual((code, lines[-1]), (1, "0 passed, 1 failed, 0 skipped"))

    def test_passes_are_listed_in_the_order_of_their_start(self):
        self.record("a", {"good": ("OK", "")})
        (self.root / "passes").write_text("0 245 the build\n246 900 the labs\n245 1000 lint, in idle time\n900 961 the rest\n")
        self.assertEqual(self.run_summary("--passes", "passes", "first=a"), (0, [
            "       start      duration  pass",
            "  0 min  0 s    4 min  5 s  the build",
            "  4 min  5 s   12 min 35 s  lint, in idle time",
            "  4 min  6 s   10 min 54 s  the labs",
            " 15 min  0 s    1 min  1 s  the rest",
            "               16 min 40 s  the whole run",
            "1 passed, 0 failed, 0 skipped"]))

    def test_a_flaky_test_with_machines_fails_the_run(self):
        self.record("a", {"late": ("FAIL", "")})
        self.record("a", {"late": ("OK", BOOTED)}, base="again")
        code, lines = self.run_summary("first=a")
        self.assertEqual((code, lines[-1]), (1, "0 passed, 1 failed, 0 skipped"))

    def test_long_tests_that_no_build_ran_are_named(self):
        tests = [{"name": name, "suite": ["cluster-server:lab", "cluster-server:long"]} for name in ("clones", "redis")]
        tests += [{"name": name, "suite": ["cluster-server:area"]} for name in ("clones", "other")]
        for build in "ab":
            self.record(build, {"clones": ("OK", "")})
            (self.root / build / "meson-info").mkdir()
            (self.root / build / "meson-info/intro-tests.json").write_text(json.dumps(tests))
        self.assertEqual(self.run_summary("first=a", "second=b"),
                         (0, ["not run  2 of the long tests (./dev test --long): clones; redis", "2 passed, 0 failed, 0 skipped"]))
        (self.root / "a/meson-logs/testlog-long.json").write_text("".join(
            json.dumps({"name": f"cluster-server:lab+long / {name}", "result": "OK"}) + "\n" for name in ("clones", "redis")))
        self.assertEqual(self.run_summary("first=a", "second=b"), (0, ["4 passed, 0 failed, 0 skipped"]))

    def test_what_passed_is_not_taken_from_the_second_try(self):
        self.record("a", {"good": ("OK", "")})
        self.record("a", {"good": ("FAIL", "")}, base="again")
        self.assertEqual(self.run_summary("first=a"), (0, ["1 passed, 0 failed, 0 skipped"]))

    def test_all_passes_count_and_the_slowest_are_listed(self):
        self.record("a", {"quick": ("OK", "")})
        (self.root / "a/meson-logs/testlog-lab.json").write_text("".join(
            json.dumps({"name": f"t{seconds}", "result": "OK", "duration": seconds}) + "\n" for seconds in range(30)))
        _, lines = self.run_summary("first=a")
        self.assertEqual(lines, ["the slowest tests:", *(f"{s:5}.0 s  first: t{s}" for s in range(29, 9, -1)),
                                 "31 passed, 0 failed, 0 skipped"])

    def test_names_for_meson(self):
        self.record("a", {"good": ("OK", ""), "bad": ("FAIL", ""), "gone": ("TIMEOUT", ""), "none": ("SKIP", "")})
        self.assertEqual(self.run_summary("--failed", "a"), (0, ["bad", "gone"]))
        self.assertEqual(self.run_summary("--failed", "b"), (0, []))


if __name__ == "__main__":
    unittest.main()

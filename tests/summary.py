#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Adds up what meson recorded in one or several build directories.

usage: summary.py [--passes FILE] NAME=BUILD_DIRECTORY...
       summary.py --failed BUILD_DIRECTORY

Lists the slowest tests, names every test that was skipped (with the reason it printed last) or failed, shows the end of
the output of those that failed, and ends with the counts. Tests of the suite "long" that no build ran are named too. A build
that left no record counts as one failure. The exit code is 0 when nothing failed.

A test that passed only on its second try (again.json) counts as failed. A test that a time limit cut off is named,
and counts neither as passed nor as failed.

With --passes: also lists the passes of the run. Each line of FILE has a start and an end in seconds, and a name.
With --failed: prints the names of the tests that failed, for `meson test`.
"""
import json
import pathlib
import re
import sys
import textwrap

PASSED = {"OK", "EXPECTEDFAIL"}
SKIPPED = {"SKIP"}
CUT_OFF = {"CUTOFF"}
# A log of continuous integration is read from its end, and not far.
LINES_ALL = 90
LINES_EACH = 60
LINES_LEAST = 5
WIDTH = 240
SLOWEST = 20
COMPLAINT = re.compile(r"^WRONG: |:\d+:[FE]:|^SUMMARY: |runtime error: |-CRITICAL |^\w*Error: ")


def read_records(directory, base="testlog"):
    """The records of all passes of the last test run in DIRECTORY; None when there was none."""
    logs = sorted(pathlib.Path(directory, "meson-logs").glob(f"{base}*.json"))
    if not logs:
        return None
    return [json.loads(line) for log in logs for line in log.read_text(errors="replace").splitlines() if line.strip()]


def list_long_tests(directory):
    """The names of the tests in the suite "long" of a build."""
    path = pathlib.Path(directory, "meson-info", "intro-tests.json")
    tests = json.loads(path.read_text()) if path.exists() else []
    return {test["name"] for test in tests if any(suite.endswith(":long") for suite in test["suite"])}


def split_name(record):
    """The suites and the name of a test, from "project:suite+suite / name"."""
    suites, _, name = record["name"].rpartition(" / ")
    return suites.rpartition(":")[2].split("+"), name


def has_failed(record):
    return record["result"] not in PASSED | SKIPPED | CUT_OFF


def printed_lines(record):
    """What a test printed, without empty lines."""
    text = (record.get("stdout") or "") + "\n" + (record.get("stderr") or "")
    lines = ["".join(c if c.isprintable() else " " for c in line).rstrip() for line in text.splitlines()]
    return [line[:WIDTH] for line in lines if line]


def last_line(record):
    """The last thing a test printed: for a skipped one, its reason."""
    lines = printed_lines(record)
    return lines[-1].strip() if lines else "no reason given"


def first_complaint(record):
    """The line that most likely says why a test failed, which the end of a long output often does not."""
    return next((f": {line.strip()}" for line in printed_lines(record) if COMPLAINT.search(line)), "")


def format_time(seconds):
    return f"{seconds // 60:3} min {seconds % 60:2} s"


def print_passes(path):
    lines = (line.split(maxsplit=2) for line in pathlib.Path(path).read_text().splitlines())
    passes = sorted((int(start), int(end), name) for start, end, name in lines)
    print(f"{'start':>12}  {'duration':>12}  pass")
    for start, end, name in passes:
        print(f"{format_time(start)}  {format_time(end - start)}  {name}")
    print(f"{'':12}  {format_time(max(end for _, end, _ in passes))}  the whole run")


class Summary:
    def __init__(self):
        self.passed = 0
        self.skipped = []
        self.failed = []
        self.cut_off = []
        self.long_tests = set()
        self.long_tests_run = set()
        self.durations = []  # (seconds, title)
        self.outputs = []  # (title, record) of each test that failed, at whichever try

    def add_build(self, name, directory):
        records = read_records(directory)
        if records is None:
            self.failed.append(f"{name}: was not built, so none of its tests ran")
            return
        self.long_tests |= list_long_tests(directory)
        self.long_tests_run |= {test for suites, test in map(split_name, records) if "long" in suites}
        second = {record["name"]: record for record in read_records(directory, "again") or []}
        for record in records:
            self.add_test(name, record, second.get(record["name"]))

    def add_test(self, name, record, second):
        title = f"{name}: {record['name']}"
        if "duration" in record:
            self.durations.append((record["duration"], title))
        if record["result"] in CUT_OFF:
            self.cut_off.append(title)
        elif not has_failed(record):
            self.passed += record["result"] in PASSED
            if record["result"] in SKIPPED:
                self.skipped.append(f"{title}: {last_line(record)}")
        elif second is not None and second["result"] in PASSED:
            self.failed.append(f"{title} (passed only on a second try){first_complaint(record)}")
            self.outputs.append((f"{title}, which failed first", record))
        else:
            self.failed.append(f"{title} ({record['result'].lower()}){first_complaint(record)}")
            self.outputs.append((title, record))

    def print_outputs(self):
        shown = self.outputs[:LINES_ALL // LINES_LEAST]
        for title, record in shown:
            lines = printed_lines(record)
            n_lines = min(LINES_EACH, LINES_ALL // len(shown) - 1)
            print(f"--- the last of {len(lines)} lines of {title}")
            print("".join(f"  {line}\n" for line in lines[-n_lines:]), end="")
        if len(shown) < len(self.outputs):
            print(f"--- and {len(self.outputs) - len(shown)} more failed; meson-logs/testlog*.txt have what they printed")

    def print_slowest(self):
        if self.durations:
            print("the slowest tests:")
        for seconds, title in sorted(self.durations, reverse=True)[:SLOWEST]:
            print(f"{seconds:7.1f} s  {title}")

    def print_not_run(self):
        names = sorted(self.long_tests - self.long_tests_run)
        if names:
            print(textwrap.fill(f"not run  {len(names)} of the long tests (./dev test --long): {'; '.join(names)}",
                                WIDTH, subsequent_indent=" " * 9, break_on_hyphens=False))

    def print(self):
        self.print_slowest()
        self.print_not_run()
        print("".join(f"skipped  {line}\n" for line in self.skipped), end="")
        print("".join(f"cut off  {line}\n" for line in self.cut_off), end="")
        self.print_outputs()
        print("".join(f"FAILED   {line}\n" for line in self.failed), end="")
        print(f"{self.passed} passed, {len(self.failed)} failed, {len(self.skipped)} skipped")


def print_failed(directory):
    for record in read_records(directory) or []:
        if has_failed(record):
            print(split_name(record)[1])


def main():
    if sys.argv[1:2] == ["--failed"]:
        print_failed(sys.argv[2])
        return 0
    arguments = sys.argv[1:]
    if arguments[:1] == ["--passes"]:
        print_passes(arguments[1])
        del arguments[:2]
    summary = Summary()
    for argument in arguments:
        summary.add_build(*argument.split("=", 1))
    summary.print()
    return 1 if summary.failed else 0


if __name__ == "__main__":
    sys.exit(main())

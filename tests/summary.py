#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Adds up what meson recorded in one or several build directories.

usage: summary.py NAME=BUILD_DIRECTORY...
       summary.py --failed BUILD_DIRECTORY

Lists the slowest tests, names every test that was skipped (with the reason it printed last) or failed, shows the end of
the output of those that failed, and ends with the counts. A test that failed and then passed (the record of the second
try is again.json) counts as passed, and is also named and counted in the last line. A build that left no record counts as one failure. Exit code: 0
when nothing failed.

With --failed: prints the names of the tests that failed, for `meson test`.
"""
import json
import pathlib
import re
import sys

PASSED = {"OK", "EXPECTEDFAIL"}
SKIPPED = {"SKIP"}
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


def has_failed(record):
    return record["result"] not in PASSED | SKIPPED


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


class Summary:
    def __init__(self):
        self.passed = 0
        self.skipped = []
        self.failed = []
        self.passed_later = []
        self.durations = []  # (seconds, title)
        self.outputs = []  # (title, record) of each test that failed, at whichever try

    def add_build(self, name, directory):
        records = read_records(directory)
        if records is None:
            self.failed.append(f"{name}: was not built, so none of its tests ran")
            return
        second = {record["name"]: record for record in read_records(directory, "again") or []}
        for record in records:
            self.add_test(name, record, second.get(record["name"]))

    def add_test(self, name, record, second):
        title = f"{name}: {record['name']}"
        if "duration" in record:
            self.durations.append((record["duration"], title))
        if not has_failed(record):
            self.passed += record["result"] in PASSED
            if record["result"] in SKIPPED:
                self.skipped.append(f"{title}: {last_line(record)}")
        elif second is not None and second["result"] in PASSED:
            self.passed += 1
            self.passed_later.append(title)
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
            print(f"--- and {len(self.outputs) - len(shown)} more failed; meson-logs/testlog.txt has what they printed")

    def print_slowest(self):
        if self.durations:
            print("the slowest tests:")
        for seconds, title in sorted(self.durations, reverse=True)[:SLOWEST]:
            print(f"{seconds:7.1f} s  {title}")

    def print(self):
        self.print_slowest()
        print("".join(f"skipped  {line}\n" for line in self.skipped), end="")
        self.print_outputs()
        print("".join(f"passed at the second try: {line}\n" for line in self.passed_later), end="")
        print("".join(f"FAILED   {line}\n" for line in self.failed), end="")
        later = f", {len(self.passed_later)} passed only on a second try" if self.passed_later else ""
        print(f"{self.passed} passed, {len(self.failed)} failed, {len(self.skipped)} skipped{later}")


def print_failed(directory):
    for record in read_records(directory) or []:
        if has_failed(record):
            print(record["name"].rsplit(" / ", 1)[-1])


def main():
    if sys.argv[1:2] == ["--failed"]:
        print_failed(sys.argv[2])
        return 0
    summary = Summary()
    for argument in sys.argv[1:]:
        summary.add_build(*argument.split("=", 1))
    summary.print()
    return 1 if summary.failed else 0


if __name__ == "__main__":
    sys.exit(main())

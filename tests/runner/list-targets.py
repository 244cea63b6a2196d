#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Prints the ninja targets that the tests named on the standard input need, one per line.

usage: list-targets.py BUILD_DIRECTORY

Scripts use the product and the helper programs without declaring them, so these are always included. Only the programs
of other tests, named test-* or simulate-*, are left out.
"""
import json
import sys
from pathlib import Path


def list_targets(build: Path, names: set[str]) -> list[str]:
    tests = json.loads((build / "meson-info/intro-tests.json").read_text())
    targets = json.loads((build / "meson-info/intro-targets.json").read_text())
    declared = {target for test in tests for target in test["depends"]}
    needed = {target for test in tests if test["name"] in names for target in test["depends"]}
    files = []
    for target in targets:
        is_test_program = target["id"] in declared and target["name"].startswith(("test-", "simulate-"))
        if target["id"] in needed or (target["build_by_default"] and not is_test_program):
            files += [str(Path(name).relative_to(build)) for name in target["filename"]]
    return files


if __name__ == "__main__":
    for file in list_targets(Path(sys.argv[1]).resolve(), set(sys.stdin.read().splitlines())):
        print(file)

#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Checks that every shipped template has a test that fails it over with a real client.

usage: check-template-tests.py ROOT BUILD_DIRECTORY

Such a test has a line "# Fails over templates: NAME...". It counts only if a suite runs it: either meson knows it,
or it is tests/vm/test-vm-*.sh.
"""
import json
import re
import sys
from pathlib import Path

MARK = "# Fails over templates:"
SUFFIX = ".template.desktop.in"


def find_faults(root: Path, build: Path) -> list[str]:
    shipped = {path.name.removesuffix(SUFFIX) for path in root.glob(f"data/templates/*{SUFFIX}")}
    tests = json.loads((build / "meson-info/intro-tests.json").read_text())
    registered = {Path(word).name for test in tests for word in test["cmd"]}
    scripts = [path for path in root.glob("tests/lab/**/test-*.sh") if path.name in registered]
    faults = [] if shipped else ["data/templates: has no templates"]
    tested: set[str] = set()
    for script in sorted([*scripts, *root.glob("tests/vm/test-vm-*.sh")]):
        names = set(" ".join(re.findall(f"^{MARK}(.*)", script.read_text(), re.MULTILINE)).split())
        faults += [f"{script.name}: there is no template {name}" for name in sorted(names - shipped)]
        tested |= names
    return faults + [f'{name}: no test fails it over. Write one, with the line "{MARK} {name}"'
                     for name in sorted(shipped - tested)]


if __name__ == "__main__":
    found = find_faults(Path(sys.argv[1]), Path(sys.argv[2]))
    print("\n".join(found) or "every template has a failover test")
    sys.exit(1 if found else 0)

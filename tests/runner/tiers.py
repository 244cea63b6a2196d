#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Prints the names of the tests of a tier, in the order in which they start. CONTRIBUTING.md describes the tiers."""
import argparse
import collections
import hashlib
import json
import sys
from dataclasses import dataclass
from pathlib import Path

# A lab that declares a longer timeout cannot finish in the rotating share.
ROTATING_TIMEOUT_S = 1800
# Tier 2 runs one in this many of its tests with sanitizers.
SANITIZED_SHARE = 3
NEVER_SANITIZED = {"fault", "house", "lab", "lint", "long", "measure", "seeded"}


@dataclass
class Test:
    build: str
    name: str
    suites: set[str]
    is_parallel: bool
    timeout_s: int
    command: str

    @property
    def kind(self) -> str:
        """Tests of one kind can share the machine."""
        if not self.is_parallel and self.suites & {"lab", "long"}:
            return "alone"
        if "lab" in self.suites:
            return "lab"
        return "compute" if self.suites & {"simulation", "lint", "long"} else "other"

    @property
    def tier(self) -> str | None:
        """The first tier that runs this test, or None if it is left to another build."""
        if self.build == "build-fuzz":
            return "2" if "fuzz" in self.suites else None
        if self.build == "build-asan":
            if self.suites & NEVER_SANITIZED:
                return None
            return "long" if self.suites & {"slow", "simulation", "administrator"} else "2"
        if self.kind == "alone":
            return "long"
        if "tier1" in self.suites:
            return "1"
        if "tier2" in self.suites:
            return "2"
        if self.kind == "lab" and self.timeout_s <= ROTATING_TIMEOUT_S:
            return "rotating"
        if self.suites & {"lab", "long"}:
            return "long"
        return "2" if self.suites & {"slow", "lint", "seeded"} else "1"


def load_tests(build: str) -> list[Test]:
    entries = json.loads(Path(build, "meson-info/intro-tests.json").read_text())
    for name, count in collections.Counter(entry["name"] for entry in entries).items():
        if count > 1:
            sys.exit(f"{count} tests are named '{name}'. Tests are selected by name, so rename one in its meson.build.")
    tests = [Test(build, entry["name"], {suite.partition(":")[2] for suite in entry["suite"]}, entry["is_parallel"],
                  entry["timeout"], " ".join([*entry["cmd"], *entry["env"].values()]))
             for entry in sorted(entries, key=lambda entry: -int(entry["priority"]))]
    return [test for test in tests if test.tier]


def shuffle(names: list[str], seed: int) -> list[str]:
    """Each name is equally likely to come first. Adding a name does not reorder the others."""
    return sorted(names, key=lambda name: hashlib.sha256(f"{seed} {name}".encode()).digest())


def draw_sanitized(names: list[str], seed: int) -> list[str]:
    """The share of the tests that this seed selects, in their order."""
    drawn = set(shuffle(names, seed)[::SANITIZED_SHARE])
    return [name for name in names if name in drawn]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=0, help="draws the rotating labs and the tests with sanitizers")
    parser.add_argument("build", choices=["build", "build-asan", "build-fuzz"])
    parser.add_argument("tier", choices=["1", "2", "rotating", "long", "all"])
    parser.add_argument("kind", choices=["lab", "compute", "other", "alone", "all"])
    parser.add_argument("names", nargs="*", help="consider only these tests")
    options = parser.parse_args()

    names = [test.name for test in load_tests(options.build)
             if options.tier in (test.tier, "all") and options.kind in (test.kind, "all")
             and (not options.names or test.name in options.names)]
    if options.tier == "rotating":
        names = shuffle(names, options.seed)
    elif (options.build, options.tier) == ("build-asan", "2") and not options.names:
        names = draw_sanitized(names, options.seed)
    for name in names:
        print(name)


if __name__ == "__main__":
    main()

#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Checks that every function in an installed header gets an entry in the installed reference.

usage: check-reference.py SOURCE_DIRECTORY
"""
import pathlib
import re
import runpy
import sys

REFERENCE = runpy.run_path(str(pathlib.Path(__file__).resolve().parents[2] / "docs/api/make-reference.py"))


def main() -> int:
    root = pathlib.Path(sys.argv[1])
    pages = (root / "docs/api/meson.build").read_text()
    faults = []
    for library in sorted(path.parent for path in root.glob("lib/*/meson.build")):
        described = {function.name for function in REFERENCE["list_functions"](library) if function.comment}
        for header in REFERENCE["list_headers"](library):
            # Found independently of the generator, so that a declaration that it cannot parse is reported too.
            names = re.findall(r"\b(cluster_\w+) *\(", REFERENCE["COMMENT"].sub("", header.read_text()))
            faults += [f"{header.relative_to(root)}: {name} has no reference entry; give it a doc comment"
                       for name in names if name not in described and not name.endswith("_get_type")]
        if described and f"'{library.name}'" not in pages:
            faults.append(f"docs/api/meson.build: no reference page covers lib/{library.name}")
    for fault in faults:
        print(fault)
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())

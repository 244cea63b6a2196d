#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Checks that the links between Markdown pages lead to a file and a heading, and that the index lists every page.

usage: check-links.py SOURCE_DIRECTORY
"""
import functools
import pathlib
import re
import sys
from typing import Iterator

FOLDERS = ["admin-gui", "cli", "data", "docs", "introspection", "lib", "plugins", "po", "service", "tests"]
CODE = re.compile(r"^```.*?^```|`[^`\n]*`", re.MULTILINE | re.DOTALL)
LINK = re.compile(r"\]\((?![a-z]+:)([^)#\s]*)(?:#([^)\s]*))?\)")


@functools.cache
def list_anchors(page: pathlib.Path) -> set[str]:
    headings = re.findall(r"^#+ (.*)", page.read_text(encoding="utf-8"), re.MULTILINE)
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


def list_faults(root: pathlib.Path) -> Iterator[str]:
    for page in sorted([*root.glob("*.md"), *(page for top in FOLDERS for page in root.glob(f"{top}/**/*.md"))]):
        for file, anchor in LINK.findall(CODE.sub("", page.read_text(encoding="utf-8"))):
            target = page.parent / file if file else page
            if not target.exists():
                yield f"{page.relative_to(root)}: {file} does not exist"
            elif anchor and target.suffix == ".md" and anchor not in list_anchors(target):
                yield f"{page.relative_to(root)}: {target.name} has no heading for #{anchor}"
    index = root / "docs/README.md"
    listed = {file for file, _ in LINK.findall(index.read_text(encoding="utf-8"))}
    for page in sorted(root.glob("docs/*.md")):
        if page != index and page.name not in listed:
            yield f"docs/README.md: {page.name} is not listed"


def main() -> int:
    faults = list(list_faults(pathlib.Path(sys.argv[1])))
    for fault in faults:
        print(fault)
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())

#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Checks laws 3, 4 and 5 of CONTRIBUTING.md: sizes, licences, names; and that nothing was left half done.

usage: check-files.py ROOT

Prints one line for each breach and exits 1 when there is one.
"""
import pathlib
import re
import subprocess
import sys

MAX_FILE_LINES = 500
MAX_FUNCTION_LINES = 60
CODE = {".c", ".h", ".py", ".sh", ".xml", ".build", ".in", ".conf", ".rules"}
SCRIPTS = {"dev", "run"}
FORBIDDEN_NAME = re.compile(r"(^|[-_])(util|utils|common|helper|helpers|manager|misc)([-_.]|$)")
# In two parts, so that this file passes its own check.
LEFT_OVER = re.compile(r"\b(TO" r"DO|FIX" r"ME|X" r"XX)\b")
LICENCE = re.compile(r"SPDX-License-Identifier: (\S+)")
# Copies of what a release installed.
RELEASE_FIXTURE = re.compile(r"tests/compat/\d")
NO_LICENCE = {"POTFILES.in"}


def list_files(root):
    """The files under version control, and new ones that are not ignored; below a plain folder, all."""
    listed = subprocess.run(["git", "-C", root, "ls-files", "-co", "--exclude-standard"],
                            capture_output=True, text=True, check=False)
    if listed.returncode == 0:
        return sorted({pathlib.Path(line) for line in listed.stdout.splitlines() if (root / line).is_file()})
    return sorted(path.relative_to(root) for path in root.rglob("*")
                  if path.is_file() and not path.relative_to(root).parts[0].startswith("build"))


def is_code(path):
    return path.suffix in CODE or path.name in SCRIPTS and path.suffix == ""


def licence_problem(path, lines):
    found = LICENCE.search("\n".join(lines[:4]))
    wanted = "LGPL-2.1-or-later" if path.parts[0] == "lib" and path.suffix in (".c", ".h") else None
    if found is None:
        return "has no SPDX line at its head"
    if wanted and found.group(1) != wanted:
        return f"is {found.group(1)}; the library is {wanted}"
    if path.parts[0] in ("service", "cli", "plugins", "data") and found.group(1) != "GPL-2.0-or-later":
        return f"is {found.group(1)}; the programs are GPL-2.0-or-later"
    return None


def long_functions(lines):
    """(line, length) of each C function whose body, from { to } in the first column, is too long."""
    start = None
    for number, line in enumerate(lines, 1):
        if line == "{":
            start = number
        elif line == "}" and start is not None:
            if number - start - 1 > MAX_FUNCTION_LINES:
                yield start, number - start - 1
            start = None


def check_file(root, path):
    text = (root / path).read_text(errors="replace")
    lines = text.splitlines()
    if path.suffix in (".c", ".h", ".py", ".sh") and len(lines) > MAX_FILE_LINES:
        yield f"has {len(lines)} lines, {MAX_FILE_LINES} are allowed"
    if path.name not in NO_LICENCE:
        problem = licence_problem(path, lines)
        if problem:
            yield problem
    if FORBIDDEN_NAME.search(path.name):
        yield "is named after nothing: a file is named after what it holds"
    for number, line in enumerate(lines, 1):
        if LEFT_OVER.search(line):
            yield f"line {number}: was left half done: {line.strip()}"
        if path.suffix in (".c", ".h") and ("\t" in line or line != line.rstrip()):
            yield f"line {number}: a tab, or space at the end"
    if path.suffix == ".c":
        for number, length in long_functions(lines):
            yield f"line {number}: a function of {length} lines, {MAX_FUNCTION_LINES} are allowed"
        if path.parts[0] in ("service", "lib", "cli", "plugins") and not re.search(r'^#include "config\.h"$', text, re.M):
            yield "does not include config.h"


def main():
    root = pathlib.Path(sys.argv[1]).resolve()
    problems, owners = [], {}
    files = [path for path in list_files(root) if is_code(path) and not RELEASE_FIXTURE.match(str(path))]
    for path in files:
        problems += [f"{path}: {problem}" for problem in check_file(root, path)]
        if path.suffix in (".c", ".h"):
            owners.setdefault(path.name, []).append(path)
    for name, paths in owners.items():
        if len(paths) > 1:
            problems.append(f"{name}: is in the tree more than once: {', '.join(map(str, paths))}")
    print("\n".join(problems) or f"{len(files)} files, all in order")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())

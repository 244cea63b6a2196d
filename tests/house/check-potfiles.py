#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Checks that po/POTFILES.in names every file with a string to translate, and no other.

usage: check-potfiles.py [--write] ROOT

With --write it brings the list up to date instead.
"""
import pathlib
import re
import sys

MARKED = re.compile(r'(?<![A-Za-z0-9_])(_|N_|C_|NC_|g_dngettext|ngettext|dgettext)\s*\(\s*"')
POLICY = re.compile(r"<policyconfig>")
COMMENT = "# Every file with a string that people see. tests/house/check-potfiles.py --write . brings it up to date.\n"
FOLDERS = ("lib", "service", "cli", "admin-gui", "plugins", "data")


def wanted_files(root):
    for folder in FOLDERS:
        for path in sorted((root / folder).rglob("*")):
            if path.suffix in (".c", ".h") and MARKED.search(path.read_text(errors="replace")):
                yield str(path.relative_to(root))
            elif path.suffix == ".ui" and 'translatable="yes"' in path.read_text():
                yield str(path.relative_to(root))
            elif path.name.endswith((".desktop.in", ".metainfo.xml.in", ".gschema.xml")):
                yield str(path.relative_to(root))
            elif path.name.endswith(".policy.in") and POLICY.search(path.read_text()):
                yield str(path.relative_to(root))


def main():
    root = pathlib.Path(sys.argv[-1]).resolve()
    listing = root / "po" / "POTFILES.in"
    wanted = sorted(wanted_files(root))
    if "--write" in sys.argv:
        listing.write_text(COMMENT + "".join(name + "\n" for name in wanted))
        return 0
    listed = [line.strip() for line in listing.read_text().splitlines() if line.strip() and not line.startswith("#")]
    problems = [f"{name}: has strings to translate and is not in po/POTFILES.in" for name in wanted if name not in listed]
    problems += [f"{name}: is in po/POTFILES.in, and has no string to translate" for name in listed if name not in wanted]
    print("\n".join(problems) or f"{len(wanted)} files, all listed")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())

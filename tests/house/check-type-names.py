#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Checks that the engine, the model and the diagnostics name no bundled resource type, and that only its
plugin names the type of volumes.

usage: check-type-names.py SOURCE_DIRECTORY
"""
import pathlib
import re
import sys

FOLDERS = ("engine", "model", "diagnostics")
OUTSIDE_PLUGINS = ("lib", "service", "cli", "admin-gui")


def read_names(descriptor: pathlib.Path) -> list[str]:
    lines = re.findall(r"^Types=(.*)$", descriptor.read_text(), re.M)
    return [name for line in lines for name in line.split(";") if name]


def search(root: pathlib.Path, folders: list[str], patterns: dict[str, str], advice: str) -> list[str]:
    faults = []
    for path in sorted(path for folder in folders for path in (root / folder).rglob("*.[ch]")):
        text = path.read_text()
        for name, pattern in patterns.items():
            for match in re.finditer(pattern, text) if name in text else ():
                number = text.count("\n", 0, match.start()) + 1
                faults.append(f"{path.relative_to(root)}:{number}: names the type '{name}'; {advice}")
    return faults


def main() -> int:
    root = pathlib.Path(sys.argv[1])
    descriptors = list(root.glob("plugins/*/*.type"))
    names = [name for descriptor in descriptors for name in read_names(descriptor)]
    volumes = [name for descriptor in descriptors if re.search(r"^ImportsData=true$", descriptor.read_text(), re.M)
               for name in read_names(descriptor)]
    faults = search(root, [f"service/{folder}" for folder in FOLDERS], {name: f'"{re.escape(name)}"' for name in names},
                    "use a trait (service/model/cs-traits.h)")
    faults += search(root, list(OUTSIDE_PLUGINS), {name: f'"[^"\n]*{re.escape(name)}[^"\n]*"' for name in volumes},
                     "use a trait, or cluster_volume_is_type()")
    for fault in faults:
        print(fault)
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())

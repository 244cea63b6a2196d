#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Checks that what docs/api/windows-api.md names exists: members of the contract, and calls of libcluster.

usage: check-original-api.py SOURCE_DIRECTORY
"""
import pathlib
import re
import sys
import xml.etree.ElementTree as ElementTree

# Members of the bus's own interfaces.
STANDARD = {"GetManagedObjects", "InterfacesAdded", "InterfacesRemoved", "PropertiesChanged"}


def read_members(source):
    members = {}
    for path in sorted((source / "introspection").glob("org.cluster.*.xml")):
        for interface in ElementTree.parse(path).getroot().iter("interface"):
            names = {element.get("name") for element in interface if element.tag in ("method", "signal", "property")}
            members[interface.get("name").rsplit(".", 1)[1]] = names
    return members


def read_defaults(source):
    """Of each common property its defaults, as the table of properties has them."""
    defaults = {}
    table = (source / "lib" / "protocol" / "cluster-property-table.h").read_text()
    for name, fallback in re.findall(r'ROW \(\w+, "(\w+)", "[^"]+", "([^"]*)"', table):
        defaults.setdefault(name, set()).add(fallback)
    return defaults


def check_default(cells, defaults):
    """What is wrong with the default at the beginning of the third cell."""
    name = re.fullmatch(r"`(\w+)`", cells[1])
    told = re.match(r"`([^`]+[^`)]|\([^`]+\))`", cells[2])
    if name and told and name[1] in defaults and told[1] not in defaults[name[1]]:
        yield f"the default of {name[1]} is {' or '.join(sorted(defaults[name[1]]))}, not {told[1]}"


def check_row(cells, members, functions, defaults):
    """What is wrong with the second and third cell of a row."""
    anywhere = set().union(*members.values()) | STANDARD | set(defaults)
    yield from check_default(cells, defaults)
    for name in re.findall(r"`([A-Za-z]+(?:\.[A-Za-z]+)?)`", cells[1]):
        interface, _dot, member = name.rpartition(".")
        if interface and interface != "Cluster" and interface not in members:
            yield f"there is no interface org.cluster.{interface}"
        elif interface and member not in members[interface]:
            yield f"org.cluster.{interface} has no {member}"
        elif not interface and name[0].isupper() and name not in anywhere and name not in ("UseDefaultValue", "NULL"):
            yield f"no interface has {name}"
    prefix = ""
    for name in re.findall(r"`(…?_?[a-z_]+) \(\)`", cells[2]):
        name = prefix + name[1:] if name.startswith("…") else name
        # `…_get_group ()` continues the name before it, up to its verb.
        prefix = re.sub(r"_get_.*|_(set|delete|get|list)_async$", "", name)
        if name not in functions:
            yield f"libcluster has no {name}()"


def main():
    source = pathlib.Path(sys.argv[1])
    members = read_members(source)
    headers = "".join(path.read_text() for path in (source / "lib" / "client").glob("*.h"))
    functions = set(re.findall(r"\b(cluster_[a-z_]+) +\(", headers))
    defaults = read_defaults(source)
    problems, n_rows = [], 0
    for number, line in enumerate((source / "docs" / "api" / "windows-api.md").read_text().splitlines(), 1):
        cells = [cell.strip() for cell in line.strip().strip("|").split(" | ")]
        if line.startswith("| ") and len(cells) == 3:
            n_rows += 1
            problems += [f"line {number}: {problem}" for problem in check_row(cells, members, functions, defaults)]
    print("\n".join(problems) or f"{n_rows} rows, all of it exists")
    return 1 if problems or n_rows == 0 else 0


if __name__ == "__main__":
    sys.exit(main())

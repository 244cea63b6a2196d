#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Checks that one file writes each field of the engine's and the monitor's shared state, and that report/ writes none.

usage: check-owners.py ROOT

A comment "Written by FILE" in a struct names the owner of the fields below it, including the members of nested
structs. Taking the address of a field counts as a write, unless it initializes a pointer to const. Prints one line for
each violation and exits with 1 if there is one.
"""
import re
import sys
from collections.abc import Iterator
from pathlib import Path

ARGUMENTS = r"\s*\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\)"
# How code reaches each struct, other than through a variable of its type.
ACCESSORS = {
    "CsResourceRun": "cs_engine_resource_run" + ARGUMENTS,
    "CsWatch": r"(?:\w+->)+watch",
    "CsGroupRun": "cs_engine_group_run" + ARGUMENTS,
    "CsResource": r"resource",
    "CsGroup": r"(?:\w+->)*group",
    "CsHosted": r"\w+->hosted",
}
# The structs of each folder, and their headers.
OWNED = {
    "service/engine": {"CsResourceRun": "state/core/cs-run.h", "CsGroupRun": "state/core/cs-run.h",
                       "CsWatch": "state/core/cs-watch.h"},
    "service/monitor/host/hosted": {"CsHosted": "cs-hosted-private.h"},
}
# These are objects with rules of their own.
SHARED = ("properties", "instance")
COMMENT_OR_STRING = re.compile(r'/\*.*?\*/|"(?:\\.|[^"\\\n])*"', re.S)
ASSIGNMENT = re.compile(r"\s*(?:(?:[-+*/%|&^]|<<|>>)?=(?!=)|\+\+|--)")
MUTATOR = r"g_(?:hash_table|array|ptr_array)_(?:add|append|insert|remove|replace|set|steal)\w*"
WRITING_PREFIX = re.compile(rf"(?:\+\+|--|(?<!&)&|{MUTATOR} \()$")
CONST_POINTER = re.compile(r"\bconst \w+ \*\w+ =[^(]*&$")


def read_owners(header: Path, struct: str) -> dict[str, str]:
    """Maps each field to the name of its file, or to "" if it has none."""
    body = re.findall(rf"struct _{struct}\n{{[^{{}}]*|{{[^{{}}]*(?=}} {struct};)", header.read_text())[0]
    owners, owner = {}, ""
    for line in body.splitlines():
        if heading := re.search(r"/\* Written by (\S+) \*/", line):
            owner = heading[1]
        for field in re.findall(r"(\w+)(?:\[\w+\]| : \d+)?[,;]", line.partition("/*")[0]):
            owners[field] = owner
    return {field: owner for field, owner in owners.items() if field not in SHARED}


def find_writes(function: str, struct: str) -> Iterator[str]:
    """Yields the fields that a function writes. "*" is the whole struct."""
    declarations = re.findall(rf"\b{struct}\s+(\*\w+(?: =[^;]*|(?:, \*\w+)*))", function)
    variables = re.findall(r"(?:^|,)\s*\*(\w+)", ",".join(declarations))
    pointer = "|".join([ACCESSORS[struct], *variables])
    for use in re.finditer(rf"(?<![\w>.])(?:{pointer})->(\w+)(?:\.\w+|\[[^\]]*\])*", function):
        before = function[:use.start()].rpartition(";")[2]
        if function.startswith("->", use.end()) or use[1] in SHARED:
            continue
        if ASSIGNMENT.match(function, use.end()) or WRITING_PREFIX.search(before) and not CONST_POINTER.search(before):
            yield use[1]
    if re.search(rf"[;{{}})]\s*\*(?:{pointer}) = |mem(?:set|cpy) \((?:{pointer}),", function):
        yield "*"


def find_violations(folder: Path, headers: dict[str, str]) -> Iterator[str]:
    owners = {struct: read_owners(folder / header, struct) for struct, header in headers.items()}
    for struct, fields in owners.items():
        yield from (f"{headers[struct]}: {struct}.{field} has no owner" for field in fields if not fields[field])
    for path in sorted(folder.rglob("*.[ch]")):
        is_report = path.parent.name == "report"
        for function in COMMENT_OR_STRING.sub("", path.read_text()).split("\n}\n"):
            for struct in ACCESSORS if is_report else headers:
                for field in find_writes(function, struct):
                    write = f"{path.relative_to(folder)} writes {struct}.{field}"
                    if is_report:
                        yield f"{write}, but report/ only reads"
                    elif (owner := owners[struct].get(field, "several files")) != path.name:
                        yield f"{write}, which belongs to {owner}"


def main() -> int:
    violations = sorted({violation for folder, headers in OWNED.items()
                         for violation in find_violations(Path(sys.argv[1], folder), headers)})
    print("\n".join(violations) or "each field has one writer")
    return 1 if violations else 0


if __name__ == "__main__":
    sys.exit(main())

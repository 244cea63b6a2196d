#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Checks law 1 of CONTRIBUTING.md: includes go down only, and nowhere in a ring.

usage: check-includes.py ROOT

Prints one line for each breach and exits 1 when there is one.
"""
import pathlib
import re
import sys

# service/ from below; folders of one layer do not know each other.
LAYERS = [["model"], ["engine", "replication", "trigger"], ["database", "network", "monitor", "fencing", "loop"],
          ["bus", "peers", "checkpoints", "alerts", "diagnostics", "helpers"], ["setup", "witness", "validation", "adoption"], ["main"], ["demo"]]
RANKS = {folder: rank for rank, layer in enumerate(LAYERS) for folder in layer}
# service/engine/ from below. The files in that folder itself are on top.
ENGINE_LAYERS = ["state", "placement", "local", "migration", "recovery", "probes", "reviews", "reconcile",
                 "membership", "status", "problems", "report", "jobs", "sequence", "gate", "methods"]
# The subfolders of these run in different processes, and share only protocol/.
DIVIDED = {("service", "monitor"), ("service", "helpers")}
# Code of helper processes, which clusterd must not include. The demo runs some of it in its own process.
HELPERS = {"service/monitor/host", "service/helpers/probe", "service/helpers/setup", "service/helpers/update", "service/helpers/witness", "service/helpers/witness-server"}
TOPS = ["introspection", "lib", "service", "cli", "admin-gui", "plugins"]
# Folders that see lib/ only, and their own.
OUTSIDE = {"cli", "admin-gui", "plugins"}
INCLUDE = re.compile(r'^\s*#\s*include\s*(["<])([^">]+)[">]', re.M)
QUOTED = re.compile(r"'([^'\n]+)'")


def area_of(path):
    """What a file belongs to: ("service", "engine"), ("plugins", "ip-address"), ("lib",)…"""
    parts = path.parts
    if parts[0] in ("service", "plugins") and len(parts) > 2:
        return parts[:2]
    return parts[:1]


class Tree:
    """The C files below a root, and what includes what."""

    def __init__(self, root):
        self.root = root
        self.files = [path.relative_to(root) for top in TOPS for pattern in ("*.c", "*.h")
                      for path in sorted((root / top).rglob(pattern))]
        self.by_name = {}
        for path in self.files:
            if path.suffix == ".h":
                self.by_name.setdefault(path.name, []).append(path)
        self.generated = self.find_generated()

    def find_generated(self):
        """Headers the build makes: the names in quotes in each folder's meson.build, and the folder."""
        generated = {}
        for top in TOPS:
            for build in sorted((self.root / top).rglob("meson.build")):
                for name in QUOTED.findall(build.read_text()):
                    generated.setdefault(pathlib.PurePath(name).name.removesuffix(".h"),
                                         build.parent.relative_to(self.root) / "meson.build")
        return generated

    def includes(self, path):
        """(name as written, file it means or None) for each include of ours in a file; config.h is everybody's."""
        for kind, name in INCLUDE.findall((self.root / path).read_text(errors="replace")):
            known = self.by_name.get(pathlib.PurePath(name).name, [])
            target = next((file for file in known if str(file).endswith(name)), None)
            target = target or (known[0] if known and kind == '"' else None)
            if target is None and kind == '"' and name != "config.h":
                target = self.generated.get(pathlib.PurePath(name).name.removesuffix(".h"))
                if target is None:
                    yield name, None
                    continue
            if target is not None:
                yield name, target


def engine_rank(path):
    return ENGINE_LAYERS.index(path.parts[2]) if path.parts[2] in ENGINE_LAYERS else len(ENGINE_LAYERS)


def breach(source, target):
    """Why one file may not include another; None when it may."""
    here, there = area_of(source), area_of(target)
    if here == there == ("service", "engine") and engine_rank(target) > engine_rank(source):
        return f"goes up: {source.parent} is below {target.parent}"
    if source.parent.parts[:3] != target.parent.parts[:3]:
        if here == there and here in DIVIDED and target.parent.name != "protocol":
            return f"crosses processes: the folders of {here[1]}/ share only protocol/"
        if "/".join(target.parent.parts[:3]) in HELPERS and here != ("service", "demo"):
            return f"crosses processes: {target.parent} is a program of its own"
    if here == there or there[0] == "introspection" and here[0] in ("lib", "service"):
        return None
    if here[0] in OUTSIDE:
        if there[0] == "lib":
            return None
        return f"{here[0]}/ may include lib/ and its own folder only"
    if here[0] == "introspection":
        return "introspection/ includes nothing"
    if here[0] == "lib":
        return "lib/ may include introspection/ and itself only"
    if there[0] == "lib":
        return None
    if there[0] != "service":
        return "service/ may include lib/, introspection/ and itself only"
    if len(here) < 2 or len(there) < 2 or here[1] not in RANKS or there[1] not in RANKS:
        return "a folder of service/ that has no place in the order"
    if RANKS[there[1]] > RANKS[here[1]]:
        return f"goes up: {here[1]} is below {there[1]}"
    if RANKS[there[1]] == RANKS[here[1]]:
        return f"goes sideways: {here[1]} and {there[1]} are one layer"
    return None


def find_rings(edges):
    """One list of files for each ring of includes."""
    rings, state, stack = [], {}, []

    def visit(path):
        state[path] = "open"
        stack.append(path)
        for target in edges.get(path, []):
            if state.get(target) == "open":
                rings.append(stack[stack.index(target):] + [target])
            elif target not in state:
                visit(target)
        stack.pop()
        state[path] = "done"

    for path in sorted(edges):
        if path not in state:
            visit(path)
    return rings


def main():
    tree = Tree(pathlib.Path(sys.argv[1]).resolve())
    problems, edges = [], {}
    for path in tree.files:
        for name, target in tree.includes(path):
            if target is None:
                problems.append(f"{path}: includes \"{name}\", which is nowhere in the tree and made by no meson.build")
                continue
            edges.setdefault(path, []).append(target)
            reason = breach(path, target)
            if reason:
                problems.append(f"{path}: includes {target}: {reason}")
    for ring in find_rings(edges):
        problems.append("a ring of includes: " + " → ".join(str(path) for path in ring))
    print("\n".join(problems) or f"{len(tree.files)} files, all includes go down")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())

#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Checks the call graph (rule 1 of CONTRIBUTING.md).

usage: check-calls.py SOURCE_ROOT BUILD_DIRECTORY

A file depends on another if its object file uses a symbol that the other one defines. Dependencies between two folders
must go one way, also through other folders, and a cycle within a folder may have at most 8 files. Prints each
violation and exits 1 if there is one, or 77 if nothing has been compiled.
"""
import collections
import json
import pathlib
import subprocess
import sys

PRODUCT = ("lib", "service", "cli", "admin-gui", "plugins")
LARGEST_CYCLE = 8
# A cycle may be larger if all its files begin with one of these.
EXCEPTIONS = (
    "service/replication/cs-replica",  # one state machine, in several files
    "lib/client/",  # a client creates its objects, and they call their client
)


def find_objects(root, build):
    """Maps the product's compiled source files to their object files."""
    objects = {}
    for entry in json.loads((build / "compile_commands.json").read_text()):
        source = pathlib.Path(entry["directory"], entry["file"]).resolve()
        output = pathlib.Path(entry["directory"], entry["output"])
        if not source.is_relative_to(root) or not output.exists():
            continue
        name = source.relative_to(root)
        if name.parts[0] in PRODUCT and pathlib.Path(entry["output"]).parts[0] in PRODUCT:
            objects[name] = output
    return objects


def read_symbols(objects):
    """Returns the files that define each symbol, and the symbols that each file uses."""
    sources = {str(output): source for source, output in objects.items()}
    definers, uses = collections.defaultdict(list), collections.defaultdict(list)
    listing = subprocess.run(["nm", "--extern-only", "--print-file-name", "--portability", *sources],
                             capture_output=True, text=True, check=True).stdout
    for line in listing.splitlines():
        output, _, rest = line.partition(": ")
        symbol, kind = rest.split()[:2]
        if kind == "U":
            uses[sources[output]].append(symbol)
        else:
            definers[symbol].append(sources[output])
    return definers, uses


def shared_depth(one, other):
    return len(set(one.parents) & set(other.parents))


def build_graph(definers, uses):
    """Returns graph[caller][callee] = a symbol. Of several definitions, as in plugins, the nearest counts."""
    graph = collections.defaultdict(dict)
    for source, symbols in uses.items():
        for symbol in symbols:
            if symbol in definers:
                target = max(definers[symbol], key=lambda definer, caller=source: shared_depth(caller, definer))
                graph[source].setdefault(target, symbol)
    return graph


def find_cycles(graph):
    """Returns the strongly connected components that have more than one node."""
    def reachable(start):
        found, queue = set(), [start]
        for node in queue:
            new = set(graph.get(node, ())) - found
            found |= new
            queue += new
        return found

    reach = {node: reachable(node) for node in graph}
    components = {tuple(sorted(other for other in reach[node] if node in reach.get(other, ()))) for node in graph}
    return sorted(component for component in components if len(component) > 1)


def check_folders(graph):
    folders = collections.defaultdict(dict)
    for source, targets in sorted(graph.items()):
        for target, symbol in targets.items():
            if source.parent != target.parent:
                folders[source.parent].setdefault(target.parent, f"{source} uses {symbol} from {target}")
    for cycle in find_cycles(folders):
        yield f"a cycle crosses the folders {', '.join(map(str, cycle))}:"
        yield from (f"  {folders[one][other]}" for one in cycle for other in cycle if other in folders[one])


def check_sizes(graph):
    for cycle in find_cycles(graph):
        names = [str(path) for path in cycle]
        is_exempt = any(all(name.startswith(prefix) for name in names) for prefix in EXCEPTIONS)
        if len(names) > LARGEST_CYCLE and not is_exempt:
            yield f"a cycle has {len(names)} files, and {LARGEST_CYCLE} are allowed: {', '.join(names)}"


def main():
    root, build = (pathlib.Path(argument).resolve() for argument in sys.argv[1:3])
    objects = find_objects(root, build)
    if not objects:
        print(f"nothing has been compiled in {build}")
        return 77
    graph = build_graph(*read_symbols(objects))
    problems = [*check_folders(graph), *check_sizes(graph)]
    print("\n".join(problems) or f"{len(objects)} files, all calls go one way")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())

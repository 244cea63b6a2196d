#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Checks law 2 of CONTRIBUTING.md: service/ keeps nothing in variables of a file, for many services run in one process.

usage: check-statics.py BUILD_DIRECTORY

Looks at the objects that were compiled: whatever lies in writable memory is a breach, but for what GObject writes once
for a class. Prints one line for each breach and exits 1 when there is one; 77 when nothing was built.
"""
import pathlib
import re
import subprocess
import sys

# .data.rel.ro is constant tables with addresses in them: read-only once the program has been loaded.
WRITABLE = re.compile(r"^(\.data|\.bss|\.tdata|\.tbss|\*COM\*)(?!\.rel\.ro)")
# Written once, before the first object of a class exists, always with the same values; or never, and without const only
# because GLib takes no const table of functions.
ONCE = re.compile(r"""(_parent_class|_private_offset|
                       ^static_g_define_type_id(\.\d+)? | ^g_define_type_id(\.\d+)? |
                       ^(signals|[a-z_]*_signal|properties|obj_properties)(\.\d+)? |
                       ^[a-z_]*_funcs(\.\d+)? |
                       ^(quark|q)(\.\d+)? | ^_g_boxed_type.* | ^gtype_id(\.\d+)? | ^type_volatile.* | ^once(\.\d+)?)$""", re.X)
# Exceptions, each with its reason.
KNOWN = {
    # A handler of crash signals knows nothing but the thread that crashed.
    ("host_calls_cs-call-board.c.o", "current_slot"),
}
SYMBOL = re.compile(r"^[0-9a-f]+ (.{7}) (\S+)\t([0-9a-f]+)\s+(.*)$")


def writable_symbols(path):
    dump = subprocess.run(["objdump", "-t", path], capture_output=True, text=True, check=True).stdout
    for line in dump.splitlines():
        match = SYMBOL.match(line)
        if match is None:
            continue
        flags, section, size, name = match.groups()
        name = name.removeprefix(".hidden ")
        if "d" in flags or int(size, 16) == 0 and section != "*COM*" or not WRITABLE.match(section):
            continue
        if not ONCE.search(name) and (path.name, name) not in KNOWN:
            yield name


def main():
    build = pathlib.Path(sys.argv[1])
    objects = sorted(build.glob("service/**/*.o"))
    if not objects:
        print(f"nothing of service/ has been compiled in {build}")
        return 77
    problems = [f"{path.relative_to(build)}: '{name}' is file-level state that can change"
                for path in objects for name in writable_symbols(path)]
    print("\n".join(problems) or f"{len(objects)} objects, no state outside objects")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())

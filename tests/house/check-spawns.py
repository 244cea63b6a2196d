#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Checks that the product starts programs only with cluster_run(), which requires a time limit.

usage: check-spawns.py SOURCE_DIRECTORY
"""
import pathlib
import re
import sys

TOPS = ("lib", "service", "cli", "admin-gui", "plugins")
# The files that implement cluster_run() and the Resource API's processes.
IMPLEMENTATION = ("cluster-process-launch.c", "cluster-process-spawn.c", "cluster-run.c")
# Each of these files may have one such call.
EXCEPTIONS = {
    "servers, and work that goes on in the background": (
        "cluster-demo-address.c", "cs-demo-bus.c", "cs-monitor-child.c", "generic-application.c", "ocf-shell.c",
        "postgresql-archive.c", "replica-server.c"),
    "SSH, prompts and windows, which wait for a person": (
        "cli-snapshot.c", "cli-ssh.c", "cluster-question.c", "cluster-ssh.c", "vm-console.c"),
    "fencing, alerts and updates, which have limits and events of their own": (
        "cs-alert-delivery.c", "cs-fence-agent.c", "cs-update-program.c"),
    "the program replaces itself": ("admin-memory.c", "quick-basename.c"),
    "it is locked in memory and must not link GIO; systemd limits its start": ("cs-watchdog-program.c",),
}
CALL = re.compile(r"\b(g_spawn_\w*sync\w*|g_subprocess_newv?|g_subprocess_launcher_spawnv?|"
                  r"cluster_process_(?:spawn|start|launch)|popen|system|posix_spawnp?|f?exec[lv]p?e?)\s*\(")
NOT_CODE = re.compile(r"""/\*.*?\*/|//[^\n]*|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'""", re.S)


def find_faults(root: pathlib.Path, path: pathlib.Path) -> list[str]:
    code = NOT_CODE.sub(lambda found: "\n" * found[0].count("\n"), path.read_text())
    calls = [(code.count("\n", 0, found.start()) + 1, found[1]) for found in CALL.finditer(code)]
    allowed = sum(names.count(path.name) for names in EXCEPTIONS.values())
    if len(calls) < allowed:
        return [f"{path.relative_to(root)}: starts no program; remove its exception"]
    if len(calls) == allowed:
        return []
    return [f"{path.relative_to(root)}:{line}: calls {name}(); use cluster_run() (lib/resource/cluster-run.h)"
            for line, name in calls]


def main() -> int:
    root = pathlib.Path(sys.argv[1])
    faults = [fault for top in TOPS for path in sorted((root / top).rglob("*.c")) if path.name not in IMPLEMENTATION
              for fault in find_faults(root, path)]
    for fault in faults:
        print(fault)
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())

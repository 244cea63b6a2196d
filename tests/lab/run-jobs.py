# SPDX-License-Identifier: GPL-2.0-or-later
"""Does an administrator's jobs with Cluster Administrator, one after the other, on the lab that CLUSTER_LAB names.

usage: run-jobs.py PROGRAM [--host=NODE] JOB...

Each JOB is a Python file with a function run(screen, lab).
It starts with the cluster and the window as the previous job left them.
"""
import os
import pathlib
import runpy
import subprocess
import sys
import time

from administrator import Administrator


class Lab:
    """The nodes. A job uses them only to cause faults and to verify its results."""

    script = pathlib.Path(__file__).with_name("lab.sh")
    shared = pathlib.Path(f"/tmp/cluster-{os.environ['CLUSTER_LAB']}/shared")

    def do(self, *words):
        return subprocess.check_output([self.script, *words], encoding="utf-8").strip()

    def on(self, node, *command):
        return self.do("exec", node, *command)

    def kill(self, node):
        """Cuts the cables first, because a machine without power closes no connection."""
        self.do("cut", node)
        self.do("kill", node)


def main():
    # The workstation has no cluster service, whatever runs on the machine of the test.
    bus = os.environ["DBUS_SESSION_BUS_ADDRESS"]
    options = [word for word in sys.argv[2:] if word.startswith("--")]
    screen = Administrator([sys.argv[1], *options], "lab" if options else "This Computer", DBUS_SYSTEM_BUS_ADDRESS=bus)
    start = time.monotonic()
    try:
        for job in sys.argv[2 + len(options):]:
            print(f"== {time.monotonic() - start:3.0f} s: {pathlib.Path(job).stem}", flush=True)
            runpy.run_path(job)["run"](screen, Lab())
    finally:
        screen.close()


if __name__ == "__main__":
    main()

# SPDX-License-Identifier: GPL-2.0-or-later
"""A machine of the lab as the host sees it: commands in it, its journal, its files, its power."""
import json
import os
import pathlib
import re
import select
import signal
import subprocess
import time

LAB = os.environ.get("CLUSTER_LAB", "lab")
BASE = pathlib.Path("/tmp") / f"cluster-{LAB}"
CONTROL = pathlib.Path(__file__).resolve().parent.parent / "lab" / "lab.sh"
# Asking what has happened takes the processors from what still does: so long both sides are left alone before.
UNDISTURBED_S = 1


def now():
    """Seconds on the one clock that the host and all its machines have."""
    return time.time()


def wait_for(condition, seconds, what, interval=0.02):
    """Waits until condition() gives something that is true, and returns that."""
    deadline = time.monotonic() + seconds
    while True:
        found = condition()
        if found:
            return found
        if time.monotonic() > deadline:
            raise TimeoutError(f"{what}: not within {seconds} s")
        time.sleep(interval)


def run_on_all(machines, *command):
    """At the same time; waits for all."""
    for process in [machine.start_command(*command) for machine in machines]:
        process.communicate()


class Machine:
    """All times are in seconds."""

    def __init__(self, number, lab=LAB):
        self.number = number
        self.lab = lab
        self.base = pathlib.Path("/tmp") / f"cluster-{lab}"
        self.name = f"n{number}"

    @classmethod
    def list_all(cls):
        return [cls(number + 1) for number in range(int((BASE / "count").read_text()))]

    def __repr__(self):
        return self.name

    @property
    def init(self):
        """The process that is init there; None: the machine is off."""
        try:
            process = int((self.base / self.name / "init").read_text())
        except (FileNotFoundError, ValueError):
            return None
        return process if os.path.isdir(f"/proc/{process}/root") else None  # a zombie has none

    def path(self, inside):
        """A file of the running machine."""
        return pathlib.Path(f"/proc/{self.init}/root{inside}")

    def start_command(self, *command, **options):
        return subprocess.Popen(
            ["nsenter", "--target", str(self.init), "--mount", "--uts", "--ipc", "--net", "--pid", "--cgroup", "--root", "--wd",
             "--no-fork", "--", "/bin/sh", "-c", '"$@"; exit', "sh",  # see inside() in tests/lab/node.sh
             "env", "-i", "HOME=/root", "LANG=C.UTF-8", "PATH=/usr/sbin:/usr/bin:/sbin:/bin", *command],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, **options)

    def run(self, *command, stdin=None, check=True):
        process = self.start_command(*command)
        output, errors = process.communicate(stdin)
        if check and process.returncode != 0:
            raise RuntimeError(f"{self.name}: {' '.join(command)}: {errors or output}")
        return output

    def succeeds(self, *command):
        process = self.start_command(*command)
        process.communicate()
        return process.returncode == 0

    def log_lines(self, since, pattern):
        """(time, match) of each line of the journal from then on that has the pattern."""
        # Debian's journalctl takes only whole seconds there.
        output = self.run("journalctl", "--no-pager", "--output=json", f"--since=@{int(since)}", "--grep", pattern, check=False)
        for line in output.splitlines():
            entry = json.loads(line)
            when = int(entry.get("_SOURCE_REALTIME_TIMESTAMP", entry["__REALTIME_TIMESTAMP"])) / 1e6
            found = re.search(pattern, entry["MESSAGE"]) if isinstance(entry["MESSAGE"], str) else None
            if found and when >= since:
                yield when, found

    def cut_power(self):
        """Every process of it ends at once; returns when they have."""
        process = self.init
        if process is None:
            return
        handle = os.pidfd_open(process)
        os.kill(process, signal.SIGKILL)
        select.select([handle], [], [], 30)
        os.close(handle)

    def power_on(self):
        """Boots it; its disk is as it was."""
        for verb in "kill", "start":
            subprocess.run([CONTROL, verb, self.name], check=True, capture_output=True, env={**os.environ, "CLUSTER_LAB": self.lab})

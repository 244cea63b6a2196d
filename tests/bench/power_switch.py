# SPDX-License-Identifier: GPL-2.0-or-later
"""The switch behind the lab's fence agent: does to the machines what fence_lab asks for in /shared/power."""
import ctypes
import os
import pathlib
import threading

LIBC = ctypes.CDLL(None, use_errno=True)
IN_MOVED_TO = 0x80


class PowerSwitch:
    """What it switches on boots when whoever measures says so."""

    def __init__(self, machines):
        self.machines = {machine.name: machine for machine in machines}
        self.switched_off = []
        self.folder = pathlib.Path((machines[0].base / "disk").read_text().strip()) / "shared" / "power"
        self.folder.mkdir(exist_ok=True)
        self.folder.chmod(0o777)
        self.set("mode", "well")
        for name in self.machines:
            self.set(f"{name}.is", "on")
        threading.Thread(target=self.mind, daemon=True).start()

    def set(self, name, value):
        path = self.folder / name
        path.write_text(value + "\n")
        path.chmod(0o666)

    def mind(self):
        """Sleeps until a file is there: the machines that are measured need the same processors."""
        watch = LIBC.inotify_init1(os.O_CLOEXEC)
        if LIBC.inotify_add_watch(watch, bytes(self.folder), IN_MOVED_TO) < 0:
            raise OSError(ctypes.get_errno(), f"{self.folder} cannot be watched")
        while True:
            for wanted in self.folder.glob("*.wanted"):
                name = wanted.stem
                action = wanted.read_text().strip()
                if action == "off":
                    self.machines[name].cut_power()
                    self.switched_off.append(name)
                wanted.unlink()
                self.set(f"{name}.is", action)
            os.read(watch, 4096)

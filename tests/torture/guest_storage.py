# SPDX-License-Identifier: GPL-2.0-or-later
"""The guests' disk images, and the QEMU processes that have them open, as the host sees them."""
import contextlib
import os
import pathlib
import stat
import subprocess
import threading
import time
from collections.abc import Callable

import guest_checker
import machines

SIZE = 1 << 20


class Image:
    """A SAN disk, on which nothing stops a second writer, or a file in a shared storage pool."""

    def __init__(self, lab: machines.Machines, name: str, is_block: bool) -> None:
        self.lab, self.name, self.is_block = lab, name, is_block
        self.path = f"/srv/{name}" if is_block else f"/shared/pool/{name}.img"
        self.file = lab.shared / ("" if is_block else "pool") / f"{name}.img"

    def write(self, data: bytes = bytes(SIZE)) -> None:
        self.file.touch()
        self.file.chmod(0o666)
        with self.file.open("r+b") as file:
            file.write(data)

    def share(self) -> None:
        self.write()
        if self.is_block:
            subprocess.run([machines.LAB.parent / "share-disk.sh", self.name, self.path], env=self.lab.environment,
                           stdout=subprocess.DEVNULL, check=True)

    def link(self, node: str) -> str:
        """Gives the image a second name on a node."""
        link = f"/srv/link-to-{self.name}"
        self.lab.inside(node, "ln", "--symbolic", "--force", self.path, link)
        return link

    def identify(self) -> tuple[int, int] | None:
        with contextlib.suppress(FileNotFoundError):
            return identify(self.lab.base / "n1/root/srv" / self.name if self.is_block else self.file)
        return None


def identify(path: pathlib.Path) -> tuple[int, int]:
    status = path.stat()
    return (0, status.st_rdev) if stat.S_ISBLK(status.st_mode) else (status.st_dev, status.st_ino)


def read_counters(base: Image, overlay: Image | None = None) -> guest_checker.Counters | None:
    try:
        data = base.file.read_bytes()
        newer = guest_checker.find_first_cluster(overlay.file.read_bytes()) if overlay else None
    except FileNotFoundError:
        return None
    return guest_checker.Counters.parse(newer or data)


def is_writable(process: pathlib.Path, descriptor: str) -> bool:
    flags = (process / "fdinfo" / descriptor).read_text().split()[3]
    return int(flags, 8) & os.O_ACCMODE != os.O_RDONLY


def read_qemu(process: pathlib.Path, names: dict[tuple[int, int] | None, str]) -> guest_checker.Qemu:
    images = set()
    for descriptor in (process / "fd").iterdir():
        with contextlib.suppress(FileNotFoundError):
            if (name := names.get(identify(descriptor))) and is_writable(process, descriptor.name):
                images.add(name)
    words = (process / "cmdline").read_text().split("\0")
    return guest_checker.Qemu(node=(process / "root/etc/hostname").read_text().strip(),
                              guest=words[words.index("-name") + 1].split(",")[0].removeprefix("guest="),
                              uuid=words[words.index("-uuid") + 1],
                              started=int((process / "stat").read_text().rpartition(")")[2].split()[19]),
                              is_incoming="-incoming" in words, images=frozenset(images))


def list_writers(images: list[Image]) -> list[guest_checker.Qemu]:
    names = {image.identify(): image.name for image in images}
    writers = []
    for number in filter(str.isdigit, os.listdir("/proc")):
        # The process may end at any time, and libvirt also runs QEMU without a guest.
        with contextlib.suppress(OSError, ValueError):
            if "qemu-system" in os.readlink(f"/proc/{number}/exe"):
                writers.append(read_qemu(pathlib.Path("/proc", number), names))
    return [writer for writer in writers if writer.images]


class Watcher(threading.Thread):
    """Looks for two writers on an image three times a second."""

    def __init__(self, images: list[Image], wrong: Callable[[str], None]) -> None:
        super().__init__(daemon=True)
        self.images, self.wrong = images, wrong
        self.found: set[str] = set()
        self.is_over = False

    def run(self) -> None:
        while not self.is_over:
            for text in set(guest_checker.judge_writers(list_writers(self.images))) - self.found:
                self.found.add(text)
                self.wrong(text)
            time.sleep(0.3)

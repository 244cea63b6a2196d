# SPDX-License-Identifier: GPL-2.0-or-later
"""One guest of the torture: its images, what the administrator expects of it, and virsh for it."""
import dataclasses
import re
import shlex
import subprocess

import guest_checker
import guest_storage
import machines


@dataclasses.dataclass
class Status:
    state: str = "unknown"
    owner: str = ""
    is_desired: bool = False


class Guest:
    """Its group has the same name."""

    def __init__(self, lab: machines.Machines, name: str, is_block: bool) -> None:
        self.lab, self.name, self.is_block = lab, name, is_block
        self.images = [guest_storage.Image(lab, name + suffix, is_block) for suffix in ("", "-copy", "-overlay")]
        self.base, self.spare, self.overlay = self.images
        self.has_overlay = False
        self.ticks = 0
        self.abandoned_ticks = 0  # on the spare image, to which nothing may write
        self.edits = guest_checker.Edits()
        self.is_desired = True
        # A second definition or a copy may exist. The administrator changes no disks until that is resolved.
        self.is_contested = False
        self.is_undefined = False  # by hand, on its owner
        self.storage_changed_on: set[str] = set()

    def note_settled(self) -> None:
        self.edits.recent.clear()
        self.storage_changed_on.clear()
        self.is_contested = self.is_undefined = False

    @property
    def top(self) -> guest_storage.Image:
        return self.overlay if self.has_overlay else self.base

    def create(self, *options: str) -> str:
        """Creates the images, and returns the definition."""
        subprocess.run([machines.LAB.parent / "make-guest.sh", self.name, *options], env=self.lab.environment,
                       check=True)
        self.spare.share()
        self.overlay.share()
        definition = (self.lab.shared / f"{self.name}.xml").read_text()
        if not self.is_block:
            self.base.write((self.lab.shared / f"{self.name}.img").read_bytes())
            definition = definition.replace("'block'", "'file'")
            definition = definition.replace(f"dev='/srv/{self.name}'", f"file='{self.base.path}'")
        # The guest never flushes its disk, so QEMU has to write an overlay's tables at once.
        return (definition.replace("cache='none'", f"cache='{'directsync' if self.is_block else 'writethrough'}'")
                .replace("bus='virtio'/>", "bus='virtio'/><boot order='1'/>")
                .replace("</devices>", "<controller type='scsi' model='virtio-scsi'/></devices>")
                .replace("<memory", "<description>edits:</description><memory"))

    def virsh(self, node: str, verb: str, *words: str) -> tuple[bool, str]:
        return self.lab.inside(node, "virsh", "--quiet", verb, self.name, *words, timeout=60)

    def virsh_with_xml(self, node: str, command: str, xml: str) -> tuple[bool, str]:
        script = f"printf %s {shlex.quote(xml)} | virsh --quiet {command} --file /dev/stdin"
        return self.lab.inside(node, "sh", "-c", script)

    def read_definition(self, node: str) -> str:
        """Returns an empty text for a transient guest, too."""
        good, text = self.lab.inside(node, "virsh", "--quiet", f"dominfo {self.name}; dumpxml --inactive {self.name}")
        return text[text.find("<domain"):] if good and re.search("^Persistent: +yes", text, re.MULTILINE) else ""

    def undefine(self, node: str, *options: str) -> tuple[bool, str]:
        return self.virsh(node, "undefine", "--keep-nvram", "--keep-tpm", "--snapshots-metadata", *options)

    def read_counters(self) -> guest_checker.Counters | None:
        return guest_storage.read_counters(self.base, self.overlay if self.has_overlay else None)

    def uses_spare(self) -> None:
        """Notes that the guest's data has moved to the spare image."""
        self.base, self.spare, self.has_overlay = self.spare, self.base, False
        self.abandoned_ticks = self.read_abandoned_ticks()

    def read_abandoned_ticks(self) -> int:
        counters = guest_storage.read_counters(self.spare)
        return counters.ticks if counters else -1

    def read_status(self) -> Status:
        for node in filter(self.lab.is_on, self.lab.names):
            good, text = self.lab.inside(node, "sh", "-c", f"""[ "$(cluster quorum show -g Quorate)" = yes ] &&
                                         cluster group show {self.name} -g State,Migration,OwnerNode,PersistentState""")
            if good:
                state, migration, owner, is_desired = text.split("\t")
                return Status("migrating" if migration else state, owner, is_desired == "yes")
        return Status()


def remove_element(definition: str, tag: str) -> str:
    return re.sub(rf"<{tag}\b[^>]*/>|<{tag}\b.*?</{tag}>", "", definition, flags=re.DOTALL)

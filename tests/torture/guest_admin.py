# SPDX-License-Identifier: GPL-2.0-or-later
"""The steps of the guest torture: what an administrator does with virsh and the cluster, and what goes wrong meanwhile.

The administrator never starts a second writer by hand. Every other mistake is allowed.
"""
import collections
import itertools
import random
import re
import time
from collections.abc import Callable

import guest_checker
import guest_storage
import machines
from guest import Guest, Status, remove_element

# How often each step is drawn.
KINDS = {"edit": 10, "edit-elsewhere": 4, "recreate": 3, "undefine": 3, "delete-twin": 2,
         "clone": 2, "clone-same-disk": 2, "snapshot": 4, "copy-disk": 4, "hot-plug": 4, "break": 1,
         "move": 10, "drain": 3, "offline": 4, "online": 5, "crash": 2, "restart-daemon": 2,
         "shutdown": 2, "power": 6, "power-all": 1}
# The cluster needs about a second to save a change. A power cut before that boots the guest from its previous disks.
SAVE_SECONDS = 4


class Skipped(Exception):
    """The step does not suit the guest's state, or virsh has refused it."""


def must(result: tuple[bool, str]) -> str:
    if not result[0]:
        raise Skipped(" ".join(result[1].split()))
    return result[1]


def describe_disk(path: str, target: str, mark: str) -> str:
    return (f"<disk type='block'><driver name='qemu' type='raw' cache='none'/><source dev='{path}'/>"
            f"<target dev='{target}' bus='scsi'/><serial>{mark}</serial></disk>")


def find_disk_mark(definition: str, target: str) -> str | None:
    found = re.search(rf"<target dev='{target}'[^>]*>\s*<serial>(\w+)", definition)
    return found[1] if found else None


class Admin:
    def __init__(self, lab: machines.Machines, guests: list[Guest], tell: Callable[[str], None]) -> None:
        self.lab, self.guests, self.tell = lab, guests, tell
        self.data = guest_storage.Image(lab, "data", True)  # the disk that is passed from guest to guest, as sda
        self.data_holder: Guest | None = None
        self.clones: list[tuple[str, Guest]] = []
        self.started: list[tuple[str, Guest]] = []  # by hand
        self.marks = (f"mark{number}" for number in itertools.count(1))
        self.done: collections.Counter[str] = collections.Counter()
        self.random = random.Random()

    def take_step(self, kind: str, guest: Guest, seed: str) -> None:
        self.random.seed(seed)
        self.tell(f"{kind} {guest.name}")
        try:
            getattr(self, "do_" + kind.replace("-", "_"))(guest)
            self.done[kind] += 1
        except Skipped as reason:
            self.tell(f"    skipped: {reason}")

    def list_nodes(self, but: str = "") -> list[str]:
        return [node for node in self.lab.names if node != but and self.lab.is_on(node)]

    def cluster(self, *words: str) -> bool:
        good, text = self.lab.inside(self.list_nodes()[0], "cluster", *words, "--timeout=60s", timeout=90)
        self.tell(f"    cluster {' '.join(words)}" + ("" if good else f" fails: {' '.join(text.split())[-400:]}"))
        return good

    def await_calm(self, guest: Guest) -> Status:
        """Waits until the guest is online or offline on a node that is up, and nothing is contested."""
        end = time.monotonic() + 40
        while not guest.is_contested:
            status = guest.read_status()
            if status.state == ("online" if status.is_desired else "offline") and status.owner in self.list_nodes():
                return status
            if time.monotonic() > end or status.state in ("failed", "blocked"):
                raise Skipped(f"it is {status.state} on {status.owner}")
            time.sleep(1)
        raise Skipped("it may have a conflict")

    def record(self, guest: Guest, node: str, mark: str, what: str, is_added: bool = True) -> None:
        guest.edits.add(guest_checker.Edit(mark, is_added, node))
        self.tell(f"    {what} on {node}: {'+' if is_added else '-'}{mark}")

    def define(self, guest: Guest, node: str, definition: str, what: str) -> None:
        mark = next(self.marks)
        must(guest.virsh_with_xml(node, "define", definition.replace("</description>", f" {mark}</description>")))
        self.record(guest, node, mark, what)

    def read(self, guest: Guest, node: str) -> str:
        if not (definition := guest.read_definition(node)):
            raise Skipped(f"it is not defined on {node}")
        return definition

    def do_edit(self, guest: Guest) -> None:
        """Does not wait for a move or a failover to end."""
        status = guest.read_status()
        self.define(guest, status.owner, self.read(guest, status.owner), f"virsh edit while it is {status.state}")
        guest.is_contested |= status.state not in ("online", "offline") or guest.read_status() != status

    def do_edit_elsewhere(self, guest: Guest) -> None:
        owner = self.await_calm(guest).owner
        node = self.random.choice(self.list_nodes(owner))
        self.define(guest, node, self.read(guest, owner), f"virsh define beside {owner}")
        guest.is_contested = True

    def do_recreate(self, guest: Guest) -> None:
        """As virt-install --import does: the same name and disk, a new UUID, and perhaps a start."""
        if self.random.random() < 0.6:
            self.do_offline(guest)
        status = self.await_calm(guest)
        node = self.random.choice(self.list_nodes(status.owner if status.is_desired else ""))
        definition = remove_element(self.read(guest, status.owner), "uuid")
        guest.is_contested = True
        guest.undefine(node)
        self.define(guest, node, definition, f"a new UUID while it is {status.state} on {status.owner}")
        if not status.is_desired and not find_disk_mark(definition, "sda") and self.random.random() < 0.7:
            self.start_beside(guest, node, guest)

    def start_beside(self, guest: Guest, node: str, other: Guest) -> None:
        """Starts OTHER by hand on the disk of a guest that is offline, and then asks the cluster for that guest."""
        must(other.virsh(node, "start"))
        self.started.append((node, other))
        self.tell(f"    virsh start {other.name} on {node}")
        guest.is_desired = True
        self.cluster("online", guest.name)

    def do_undefine(self, guest: Guest) -> None:
        status = self.await_calm(guest)
        time.sleep(SAVE_SECONDS)
        must(guest.undefine(status.owner))
        guest.is_undefined = True
        self.tell(f"    virsh undefine on {status.owner} while it is {status.state}")

    def do_delete_twin(self, guest: Guest) -> None:
        """Deletes a stopped guest that another node keeps listing, as virt-manager's dialog does."""
        for node in self.list_nodes(self.await_calm(guest).owner):
            if guest.read_definition(node) and not guest.edits.recent:
                time.sleep(20)
                self.lab.inside(node, "virsh", "pool-refresh", "images")
                must(guest.undefine(node, "--remove-all-storage"))
                self.tell(f"    virsh undefine --remove-all-storage on {node}")

    def define_clone(self, guest: Guest, owner: str, node: str, path: str) -> Guest:
        clone = Guest(self.lab, f"{guest.name}-clone-{next(self.marks)}", guest.is_block)
        definition = re.sub(r"<disk(?:(?!</disk>).)*<serial>.*?</disk>", "", self.read(guest, owner), flags=re.DOTALL)
        for tag in ("uuid", "loader", "nvram", "tpm"):
            definition = remove_element(definition, tag)
        must(clone.virsh_with_xml(node, "define", definition.replace(f"<name>{guest.name}<", f"<name>{clone.name}<")
                                  .replace(f"'{guest.top.path}'", f"'{path}'")))
        self.clones.append((node, clone))
        self.tell(f"    {clone.name} is defined on {node} with the disk {path}")
        return clone

    def do_clone(self, guest: Guest) -> None:
        """The cluster must leave a clone alone, and must not mistake it for the guest."""
        owner, node = self.await_calm(guest).owner, self.random.choice(self.list_nodes())
        if guest.is_block or guest.has_overlay:
            self.define_clone(guest, owner, node, guest.top.path)
            return
        copy = guest_storage.Image(self.lab, next(self.marks), False)
        copy.write(guest.base.file.read_bytes())
        clone = self.define_clone(guest, owner, node, copy.path)
        must(clone.virsh(node, "start"))
        self.started.append((node, clone))

    def do_clone_same_disk(self, guest: Guest) -> None:
        """As virt-clone --preserve-data does."""
        self.do_offline(guest)
        owner, node = self.await_calm(guest).owner, self.random.choice(self.list_nodes())
        path = guest.top.link(node) if self.random.random() < 0.5 else guest.top.path
        clone = self.define_clone(guest, owner, node, path)
        guest.is_contested = True
        self.start_beside(guest, node, clone)

    def do_snapshot(self, guest: Guest) -> None:
        """Creates an external snapshot, or merges the one that exists."""
        status = self.await_calm(guest)
        if guest.has_overlay:
            must(guest.virsh(status.owner, "blockcommit", "vda", "--active", "--wait", "--pivot"))
            guest.virsh(status.owner, "snapshot-delete", "--current", "--metadata")
        else:
            guest.overlay.write()
            if not guest.is_block:
                guest.overlay.file.unlink()
            # libvirt does not migrate a guest that has the metadata of a snapshot.
            options = ["--no-metadata"] if self.random.random() < 0.7 else []
            must(guest.virsh(status.owner, "snapshot-create-as", "--disk-only", "--atomic", *options, "--diskspec",
                             f"vda,file={guest.overlay.path},stype={'block' if guest.is_block else 'file'}",
                             *self.exclude_other_disks(guest, status.owner)))
        guest.has_overlay = not guest.has_overlay
        self.note_new_disk(guest, status)

    def exclude_other_disks(self, guest: Guest, node: str) -> list[str]:
        targets = re.findall(r"^ *(sd\w)", must(guest.virsh(node, "domblklist")), re.MULTILINE)
        return [f"--diskspec={target},snapshot=no" for target in targets]

    def do_copy_disk(self, guest: Guest) -> None:
        """Moves the guest to other storage."""
        status = self.await_calm(guest)
        if status.is_desired:
            guest.spare.write()
            copied = guest.virsh(status.owner, "blockcopy", "vda", guest.spare.path, "--format=raw", "--reuse-external",
                                 "--transient-job", "--wait", "--pivot", *(["--blockdev"] if guest.is_block else []))
            guest.abandoned_ticks = guest.read_abandoned_ticks()
            must(copied)
            guest.virsh(status.owner, "snapshot-delete", "--current", "--metadata")
        elif guest.has_overlay:
            raise Skipped("it is offline and has an overlay")
        else:
            definition = self.read(guest, status.owner).replace(f"'{guest.base.path}'", f"'{guest.spare.path}'")
            guest.spare.write(guest.base.file.read_bytes())
            guest.abandoned_ticks = guest.read_abandoned_ticks()
            self.define(guest, status.owner, definition, "virsh edit")
        guest.uses_spare()
        self.note_new_disk(guest, status)

    def note_new_disk(self, guest: Guest, status: Status) -> None:
        self.tell(f"    its disk is now {guest.top.path}; it is {status.state} on {status.owner}")
        guest.storage_changed_on.add(status.owner)
        time.sleep(SAVE_SECONDS)

    def do_hot_plug(self, guest: Guest) -> None:
        """Takes the data disk from its guest, often without changing that definition, and gives it to this one."""
        statuses = {other: self.await_calm(other) for other in self.guests}
        previous = self.data_holder
        if previous is guest:  # it usually passes the disk on
            guest = self.random.choice(self.guests)
        status = statuses[guest]
        for other in self.guests:
            if other.virsh(statuses[other].owner, "detach-disk", "sda", "--live")[0]:
                self.tell(f"    virsh detach-disk {other.name} --live on {statuses[other].owner}")
        if guest_storage.list_writers([self.data]):
            raise Skipped("the data disk is still in use")
        self.data_holder = None
        if previous is guest or self.random.random() < 0.3:
            for other in self.guests:
                self.remove_disk(other, statuses[other].owner, "sda")
        if previous is not guest:
            self.remove_disk(guest, status.owner, "sda")
            mark, is_persistent = next(self.marks), not status.is_desired or self.random.random() < 0.7
            must(guest.virsh_with_xml(status.owner, f"attach-device {guest.name} {'--persistent' * is_persistent}",
                                      describe_disk(self.data.path, "sda", mark)))
            self.data_holder = guest
            if is_persistent:
                self.record(guest, status.owner, mark, "virsh attach-device --persistent")
            else:
                self.tell(f"    virsh attach-device --live on {status.owner}")
        time.sleep(SAVE_SECONDS)
        if previous and self.random.random() < 0.6:
            self.do_crash(previous)

    def remove_disk(self, guest: Guest, node: str, target: str) -> bool:
        """Removes a disk from the definition. A disk that has come back stays, so that the checker finds it."""
        mark = find_disk_mark(guest.read_definition(node), target)
        if not mark or (mark in guest.edits.required and not guest.edits.required[mark].is_added):
            return False
        if not guest.virsh(node, "detach-disk", target, "--config")[0]:
            return False
        self.record(guest, node, mark, f"virsh detach-disk {guest.name} {target} --config", is_added=False)
        return True

    def do_break(self, guest: Guest) -> None:
        """Adds a disk that does not exist, so that every start fails. The repair comes at the end of the round."""
        self.do_offline(guest)
        owner, mark = self.await_calm(guest).owner, next(self.marks)
        disk = describe_disk("/srv/missing", "sdb", mark)
        must(guest.virsh_with_xml(owner, f"attach-device {guest.name} --config", disk))
        self.record(guest, owner, mark, "a missing disk")
        guest.is_desired = guest.is_contested = True
        self.cluster("online", guest.name)

    def do_move(self, guest: Guest) -> None:
        options = self.random.choice([[], [], ["--cold"], ["--no-wait"], ["--no-wait"]])
        self.cluster("move", guest.name, self.random.choice(self.list_nodes(guest.read_status().owner)), *options)

    def do_drain(self, guest: Guest) -> None:
        node = guest.read_status().owner
        self.cluster("node", "drain", node)
        self.cluster("node", "resume", node)

    def do_offline(self, guest: Guest) -> None:
        guest.is_desired = False
        if not self.cluster("offline", guest.name):
            raise Skipped("it is not offline")

    def do_online(self, guest: Guest) -> None:
        guest.is_desired = True
        self.cluster("online", guest.name, *self.random.choice([[], ["--no-wait"]]))

    def do_crash(self, guest: Guest) -> None:
        owner = self.await_calm(guest).owner
        must(guest.virsh(owner, "destroy"))
        self.tell(f"    virsh destroy {guest.name} on {owner}")
        time.sleep(2)  # the status is still "online" for a moment

    def do_restart_daemon(self, guest: Guest) -> None:
        node, unit = guest.read_status().owner, self.random.choice(["libvirtd", "clusterd"])
        must(self.lab.inside(node, "systemctl", "restart", unit, timeout=90))
        self.tell(f"    systemctl restart {unit} on {node}")

    def choose_victim(self, guest: Guest) -> str:
        """At most one node is off, so that the others have quorum."""
        if len(self.list_nodes()) < len(self.lab.names):
            raise Skipped("a node is off already")
        owner = guest.read_status().owner
        return owner if owner and self.random.random() < 0.75 else self.random.choice(self.lab.names)

    def do_shutdown(self, guest: Guest) -> None:
        node = self.choose_victim(guest)
        self.cluster("node", "drain", node)
        self.lab.lab("stop", node)
        self.lab.turn_off(node)
        self.tell(f"    {node} is shut down")

    def do_power(self, guest: Guest) -> None:
        node = self.choose_victim(guest)
        time.sleep(self.random.choice([0, 0, 0.5, 2]))
        self.lab.turn_off(node)
        self.tell(f"    {node} has lost power")
        for other in self.guests:
            other.is_contested |= other.edits.was_edited_on(node)
        time.sleep(self.random.uniform(5, 20))

    def do_power_all(self, _guest: Guest) -> None:
        self.lab.lab("kill", *self.lab.names)
        for node in self.lab.names:
            self.lab.turn_on(node)
        for guest in self.guests:
            guest.is_contested |= bool(guest.edits.recent)
        self.lab.lab("wait", *self.lab.names)

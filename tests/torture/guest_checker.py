# SPDX-License-Identifier: GPL-2.0-or-later
"""The rules of the guest torture. They judge only what was seen outside the cluster, and do no I/O."""
import dataclasses
import itertools
import re
import struct
from collections.abc import Iterable, Iterator, Mapping


def list_marks(definition: str) -> set[str]:
    return set(re.findall(r"\bmark\d+\b", definition))


@dataclasses.dataclass(frozen=True)
class Edit:
    """Each edit adds a unique mark to a definition, or removes one."""
    mark: str
    is_added: bool
    node: str

    def is_in(self, definition: str) -> bool:
        return (self.mark in list_marks(definition)) == self.is_added

    def __str__(self) -> str:
        return f"{'adding' if self.is_added else 'removing'} {self.mark} on {self.node}"


class Edits:
    """The edits that a guest's definition must have. Only the administrator's choice in a conflict may drop one."""

    def __init__(self) -> None:
        self.required: dict[str, Edit] = {}
        self.recent: set[Edit] = set()  # made since the cluster last settled

    def add(self, edit: Edit) -> None:
        self.required[edit.mark] = edit
        self.recent.add(edit)

    def drop(self, edits: Iterable[Edit]) -> None:
        for edit in list(edits):
            del self.required[edit.mark]

    def was_edited_on(self, node: str) -> bool:
        return any(edit.node == node for edit in self.recent)

    def list_lost(self, definition: str) -> list[Edit]:
        return [edit for edit in self.required.values() if not edit.is_in(definition)]

    def choose(self, definition: str, undecided: Iterable[str] = ()) -> None:
        """The administrator chose this definition. The conflicts on the nodes UNDECIDED are still open."""
        self.drop(edit for edit in self.list_lost(definition) if edit not in self.recent or edit.node not in undecided)

    def discard(self, node: str) -> None:
        """The administrator discarded the definition on this node."""
        self.drop(edit for edit in self.required.values() if edit in self.recent and edit.node == node)


def judge_definitions(owner: str, definitions: Mapping[str, str], edits: Edits) -> Iterator[str]:
    """DEFINITIONS has an entry for each node that has one."""
    if list(definitions) != [owner]:
        yield f"is defined on {', '.join(definitions) or 'no node'}, but the status shows {owner}"
    if owner in definitions and (lost := edits.list_lost(definitions[owner])):
        yield f"has lost edits without a conflict: {', '.join(map(str, lost))}"


@dataclasses.dataclass(frozen=True)
class Counters:
    """What tests/lab/guest.s records on its disk."""
    ticks: int
    saw_other_writer: bool

    @classmethod
    def parse(cls, data: bytes) -> "Counters":
        return cls(struct.unpack_from("<I", data, 516)[0], any(data[1024:1536]))


def find_first_cluster(image: bytes) -> bytes | None:
    """The start of the guest's disk in a qcow2 image, or None while it is still in the backing image."""
    position = 40  # the header's pointer to the L1 table, which points to an L2 table, which points to the data
    for _level in range(3):
        position = struct.unpack_from(">Q", image, position)[0] & 0x00fffffffffffe00
        if position == 0:
            return None
    return image[position:position + 65536]


def judge_disk(counters: Counters | None, earlier_ticks: int) -> Iterator[str]:
    if counters is None:
        yield "has lost its disk"
    elif counters.saw_other_writer:
        yield "has seen another writer on its disk"
    elif counters.ticks < earlier_ticks:
        yield f"has lost writes: its counter went back from {earlier_ticks} to {counters.ticks}"


@dataclasses.dataclass(frozen=True)
class Qemu:
    node: str
    guest: str
    uuid: str
    started: int
    is_incoming: bool  # it was started as the target of a migration
    images: frozenset[str]  # open for writing


def judge_writers(processes: Iterable[Qemu]) -> Iterator[str]:
    """Only the two ends of a migration may share an image. The guest itself notices if both of them write."""
    for old, new in itertools.combinations(sorted(processes, key=lambda process: process.started), 2):
        if not (new.is_incoming and new.uuid == old.uuid):
            for image in sorted(old.images & new.images):
                yield f"two writers on {image}: {old.guest} on {old.node}, and then {new.guest} on {new.node}"

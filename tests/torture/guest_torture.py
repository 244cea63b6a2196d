#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Mixes an administrator's work with virsh with moves and power cuts, and checks the guests from outside."""
import argparse
import pathlib
import random
import shutil
import signal
import sys
import time
from collections.abc import Iterator

import checker
import guest_admin
import guest_checker
import guest_conflicts
import guest_storage
import torture
from guest import Guest, Status


class GuestTorture(torture.Torture):
    def __init__(self, arguments: argparse.Namespace) -> None:
        super().__init__(arguments.build.resolve(), arguments.seed, 3, arguments.recovery_seconds)
        self.tree, self.kinds = arguments.tree, arguments.kinds
        self.guests = [Guest(self.lab, "uefi", True), Guest(self.lab, "san", True), Guest(self.lab, "nas", False)]
        self.admin = guest_admin.Admin(self.lab, self.guests, self.tell)
        self.conflicts = guest_conflicts.Conflicts(self.admin, self.wrong, self.seed)
        images = [image for guest in self.guests for image in guest.images]
        self.watcher = guest_storage.Watcher([self.admin.data, *images], self.wrong)
        self.has_failed = False

    def wrong(self, text: str) -> None:
        self.has_failed = True
        super().wrong(text)

    def install(self, tree: pathlib.Path) -> None:
        if self.tree:
            shutil.copytree(self.tree, tree, symlinks=True)
        else:
            super().install(tree)

    def build_cluster(self) -> None:
        self.boot_cluster(torture.HERE / "prepare-guests.sh")
        self.must("n1", "cluster", "cluster", "set", "Detection=relaxed", "--yes")
        pool = self.lab.shared / "pool"
        pool.mkdir()
        pool.chmod(0o777)
        self.admin.data.share()
        for node, guest in zip(self.lab.names, self.guests):
            definition = guest.create(*(["--tpm", "--nvram"] if guest.name == "uefi" else []))
            guest_admin.must(guest.virsh_with_xml(node, "define", definition))
            guest_admin.must(guest.virsh(node, "start"))
            self.must(node, "cluster", "group", "create", guest.name, "--template=virtual-machine",
                      f"--set=domain={guest.name}")
            # A guest that is still in its firmware ignores the power button.
            self.must(node, "cluster", "resource", "set", f"{guest.name}-machine", "ShutdownTimeoutMs=10s",
                      # libvirt does not recognize /shared as shared storage.
                      f"AllowMigrate={'auto' if guest.is_block else 'no'}")
            self.must(node, "cluster", "online", guest.name)
        for node in self.lab.names:
            self.must(node, "virsh", "pool-define-as images dir --target /shared/pool;"
                      "pool-start images; pool-autostart images")
        self.watcher.start()

    def check_disks(self) -> None:
        for guest in self.guests:
            counters = guest.read_counters()
            for text in guest_checker.judge_disk(counters, guest.ticks):
                self.wrong(f"{guest.name} {text}")
            guest.ticks = counters.ticks if counters else 0
            if guest.read_abandoned_ticks() != guest.abandoned_ticks:
                self.wrong(f"{guest.name} has written to its abandoned disk {guest.spare.path}")

    def judge_guest(self, guest: Guest, status: Status) -> Iterator[str]:
        if status.state != ("online" if guest.is_desired else "offline"):
            yield f"is {status.state} on {status.owner}"
        definitions = {node: text for node in self.lab.names if (text := guest.read_definition(node))}
        yield from guest_checker.judge_definitions(status.owner, definitions, guest.edits)
        if f"'{guest.top.path}'" not in definitions.get(status.owner, f"'{guest.top.path}'"):
            yield f"is defined without its disk {guest.top.path}"
        places = [qemu.node for qemu in guest_storage.list_writers([guest.top])]
        if places != [status.owner] * guest.is_desired:
            yield f"is {status.state} on {status.owner}, but its disk is open on {', '.join(places) or 'no node'}"
        elif guest.is_desired:
            before = guest.read_counters()
            time.sleep(0.6)
            if guest.read_counters() == before:
                yield f"does not write to {guest.top.path}"

    def repair(self, guest: Guest, status: Status) -> bool:
        """Removes the disks that keep a guest from starting. Returns whether there were any."""
        is_repaired = self.admin.remove_disk(guest, status.owner, "sdb")
        if guest is not self.admin.data_holder:
            is_repaired |= guest.virsh(status.owner, "detach-disk", "sda", "--live")[0]
            is_repaired |= self.admin.remove_disk(guest, status.owner, "sda")
        return is_repaired

    def stop_guests_started_by_hand(self) -> bool:
        stopped = [guest.virsh(node, "destroy")[0] for node, guest in self.admin.started]
        self.admin.started.clear()
        return any(stopped)

    def remove_clones(self) -> None:
        for node, clone in self.admin.clones:
            if not clone.undefine(node)[0]:
                self.wrong(f"the cluster has removed the definition of {clone.name} on {node}")
        self.admin.clones.clear()

    def heal_nodes(self) -> str | None:
        """Returns what is still wrong with them."""
        for node in self.lab.names:
            self.lab.turn_on(node)
        for node in self.lab.names:
            script = f"cluster node show {node} -g State && virsh list >/dev/null"
            good, text = self.lab.inside(node, "sh", "-c", script)
            if text == "paused":
                self.admin.cluster("node", "resume", node)
            if text != "up" or not good:
                return f"{node} is {text}"
        return None

    def tend_guests(self, is_unblocked: bool) -> list[str]:
        """Does what the administrator has to do, and returns what is still wrong."""
        is_unblocked |= self.conflicts.resolve()
        statuses = {guest: guest.read_status() for guest in self.guests}
        for guest, status in statuses.items():
            is_unblocked |= self.repair(guest, status)
        for guest, status in statuses.items():
            may_start_now = is_unblocked and guest.is_desired and status.state != "online"
            if may_start_now or status.is_desired != guest.is_desired:
                self.admin.cluster("online" if guest.is_desired else "offline", guest.name, "--no-wait")
        if is_unblocked:
            return ["the administrator is still resolving a conflict or repairing a guest"]
        return [f"{guest.name} {text}" for guest in self.guests for text in self.judge_guest(guest, statuses[guest])]

    def settle(self) -> None:
        began = told = time.monotonic()
        while True:
            problem = self.heal_nodes()
            complaints = [problem] if problem else self.tend_guests(self.stop_guests_started_by_hand())
            if not complaints or self.has_failed:
                break
            if time.monotonic() > began + self.recovery_seconds:
                for text in complaints:
                    self.wrong(f"after {self.recovery_seconds:.0f} s, {text}")
                return
            if time.monotonic() > told + 20:
                told = time.monotonic()
                self.tell(f"waiting: {'; '.join(complaints)}")
            time.sleep(2)
        self.check_disks()
        self.remove_clones()
        for guest in self.guests:
            guest.note_settled()
        self.recoveries.append(time.monotonic() - began)
        self.tell(f"settled after {self.recoveries[-1]:.0f} s")

    def run_round(self, number: int) -> None:
        """Most steps of a round concern one guest, because the faults are in the sequences."""
        source = random.Random(f"{self.seed}.{number}")
        favorite, weights = source.choice(self.guests), [guest_admin.KINDS[kind] for kind in self.kinds]
        self.tell(f"round {number}")
        for step, kind in enumerate(source.choices(self.kinds, weights, k=source.randint(3, 7))):
            guest = favorite if source.random() < 0.8 else source.choice(self.guests)
            self.admin.take_step(kind, guest, f"{self.seed}.{number}.{step}")
            self.check_disks()
            if self.has_failed:
                return
        self.settle()

    def run(self, minutes: float, number: int) -> None:
        self.settle()
        end = time.monotonic() + minutes * 60
        while time.monotonic() < end and not self.has_failed:
            self.run_round(number)
            number += 1
        if not self.has_failed:
            self.tell("the last round starts every guest after a power cut everywhere")
            self.admin.do_power_all(self.guests[0])
            for guest in self.guests:
                guest.is_desired = True
            self.settle()

    def keep_evidence(self) -> None:
        self.watcher.is_over = True
        for node in self.admin.list_nodes():
            script = """cluster status; cluster problems; cluster events --since=1h; virsh list --all
                        for guest in $(virsh list --all --name); do virsh dumpxml --inactive $guest; done"""
            (self.results / f"{node}.txt").write_text(self.lab.inside(node, "sh", "-c", script)[1] + "\n")
        self.collect()


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=pathlib.Path)
    parser.add_argument("minutes", type=float)
    parser.add_argument("--guests", action="store_true", help="makes ./dev torture run this program")
    parser.add_argument("--seed", type=int, default=random.randrange(1, 1000000))
    parser.add_argument("--round", type=int, default=1, help="begin with this round of the seed")
    parser.add_argument("--tree", type=pathlib.Path, help="test this installed tree instead of the build")
    parser.add_argument("--kinds", type=lambda text: text.split(","), default=list(guest_admin.KINDS),
                        help="only these steps, separated by commas: " + ", ".join(guest_admin.KINDS))
    parser.add_argument("--recovery-seconds", type=float, default=150, help="time allowed to settle after a round")
    parser.add_argument("--keep", action="store_true", help="leave the nodes running at the end")
    arguments = parser.parse_intermixed_args()
    if unknown := set(arguments.kinds) - set(guest_admin.KINDS):
        parser.error(f"unknown step: {min(unknown)}")
    return arguments


def main() -> int:
    arguments = parse_arguments()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("terminated"))
    run = GuestTorture(arguments)
    run.tell(f"seed {arguments.seed}")
    try:
        run.build_cluster()
        run.run(arguments.minutes, arguments.round)
        run.keep_evidence()
    finally:
        if not arguments.keep:
            run.lab.lab("down")
    problems = [entry["text"] for entry in checker.load(run.results / "history")]
    steps = ", ".join(f"{count} {kind}" for kind, count in sorted(run.admin.done.items()))
    run.tell(f"{run.admin.done.total()} steps: {steps}")
    run.tell(f"{run.conflicts.count} conflicts resolved; settled {len(run.recoveries)} times, "
             f"the slowest after {max(run.recoveries, default=0):.0f} s")
    run.tell("FAILED: " + "; ".join(problems) if problems else "no disk had two writers, and no disk or edit was lost")
    kinds = f" --kinds {','.join(arguments.kinds)}" if arguments.kinds != list(guest_admin.KINDS) else ""
    first = f" --round {arguments.round}" if arguments.round != 1 else ""
    run.tell(f"to repeat: ./dev torture {arguments.minutes:g} --guests --seed {arguments.seed}{first}{kinds}")
    run.tell(f"journals and definitions: {run.results}")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())

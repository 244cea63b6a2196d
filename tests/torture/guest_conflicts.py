# SPDX-License-Identifier: GPL-2.0-or-later
"""Resolves the problems about definitions with the commands that "cluster problems" offers."""
import json
import random
import shlex
from collections.abc import Callable
from typing import Any

import guest_admin
from guest import Guest

Problem = dict[str, Any]


class Conflicts:
    def __init__(self, admin: guest_admin.Admin, wrong: Callable[[str], None], seed: int) -> None:
        self.admin, self.wrong, self.random = admin, wrong, random.Random(seed)
        self.count = 0

    def list_problems(self, kind: str, guest: Guest, problems: list[Problem]) -> list[Problem]:
        return [problem for problem in problems if problem["id"].startswith(f"{kind}:{guest.name}-machine:")]

    def resolve(self) -> bool:
        """Makes at most one choice for each guest. Returns whether there was any conflict."""
        _good, text = self.admin.lab.inside("n1", "cluster", "problems", "--json")
        problems, has_conflict = json.loads(text).get("items", []) if text.startswith("{") else [], False
        for guest in self.admin.guests:
            if conflicts := self.list_problems("definition-conflict", guest, problems):
                self.choose(guest, conflicts[0], [other["node"] for other in conflicts[1:]])
                has_conflict = True
            elif guest.is_undefined:
                for problem in self.list_problems("definition-unsynced", guest, problems):
                    self.run_remedy(problem, "use-saved")
        return has_conflict

    def run_remedy(self, problem: Problem, verb: str) -> bool:
        commands = [remedy["command"] for remedy in problem["remedies"] if verb in remedy["command"].split()]
        return bool(commands) and self.admin.cluster(*shlex.split(commands[0])[1:])

    def choose(self, guest: Guest, conflict: Problem, undecided: list[str]) -> None:
        node = conflict["node"]
        definition = guest.read_definition(node)
        self.admin.tell(f"{conflict['id']}: {conflict['summary']}")
        if not guest.edits.was_edited_on(node) and node not in guest.storage_changed_on:
            self.wrong(f"{guest.name} has a conflict on {node}, where nobody has changed it")
            return
        if not definition:  # the problem lags behind an earlier choice
            return
        choice = self.random.choice(["use-local", "use-local", "use-saved", "use-saved", "undefine"])
        if choice == "use-local" and f"'{guest.top.path}'" in definition:
            # A new guest replaces only a guest that is offline. The caller starts the group again.
            if not (self.run_remedy(conflict, choice)
                    or (self.admin.cluster("offline", guest.name) and self.run_remedy(conflict, choice))):
                return
            guest.edits.choose(definition, undecided)
        else:
            if choice == "undefine" and guest.read_status().owner != node and guest.undefine(node)[0]:
                self.admin.tell(f"    virsh undefine on {node}")
            elif not self.run_remedy(conflict, "use-saved"):
                return
            guest.edits.discard(node)
        self.count += 1

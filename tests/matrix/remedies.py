#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs the command that a problem or a validation result offers, and requires that the finding ends.

usage: remedies.py NODE FINDING [COMMAND]

FINDING is a regular expression for the ID and summary of a problem or, if no problem matches, for the text of a result
of cluster validate. COMMAND is one for the command to run; the default is the first command that repairs something.
"""
import json
import pathlib
import re
import subprocess
import sys
import time
from collections.abc import Callable
from typing import Any, NamedTuple

LAB = pathlib.Path(__file__).resolve().parent.parent / "lab/lab.sh"
END_S = 75  # a review may take a minute
# These change no setting, and claim nothing that only a person can know.
REPAIR = (r"^cluster (group (clear|online|release|add-checks)|resource (probe|restart|reload)|node (resume|start)"
          r"|fence test|alert test|maintenance off)\b")

Shell = Callable[[str], str]  # runs a command line on a node, and returns its output whatever its exit code


class Finding(NamedTuple):
    query: str  # the verb that lists it
    key: str
    text: str
    commands: list[str]

    def choose(self, pattern: str = REPAIR) -> str:
        return next((command for command in self.commands if re.search(pattern, command)), "")


def from_problem(item: dict[str, Any]) -> Finding:
    return Finding("problems", item["id"], f"{item['id']} {item['summary']}",
                   [remedy["command"] for remedy in item["remedies"]])


def from_result(item: dict[str, Any]) -> Finding:
    """A command is quoted, or else ends the advice."""
    commands = re.findall(r"(?<=“)cluster [^”]+|(?<=: )cluster .+", item.get("advice", ""))
    return Finding("validate", f"{item.get('object')} {item['what']}", item["what"], commands)


def list_findings(run: Shell, query: str) -> list[Finding] | None:
    """None if the node does not answer."""
    items = json.loads(run(f"cluster {query} --json 2>/dev/null") or "{}").get("items")
    return None if items is None else list(map(from_problem if query == "problems" else from_result, items))


def follow(run: Shell, finding: Finding, command: str, limit_s: float = END_S) -> str:
    """Runs the command once, as it is printed. Returns why it did not work, or nothing."""
    said = run(f"{command} 2>&1 </dev/null").strip()
    deadline = time.monotonic() + limit_s
    while (found := list_findings(run, finding.query)) is None or finding.key in [other.key for other in found]:
        if time.monotonic() >= deadline:
            return f"“{command}” did not end “{finding.text}”; it said: {said or 'nothing'}"
        time.sleep(1)
    return ""


def main(node: str, pattern: str, wanted: str = REPAIR) -> str:
    def run(line: str) -> str:
        return subprocess.run([LAB, "exec", node, "sh", "-c", line], stdout=subprocess.PIPE, text=True).stdout
    matches = (finding for query in ("problems", "validate") for finding in list_findings(run, query) or []
               if re.search(pattern, finding.text))
    if not (finding := next(matches, None)):
        return f"no problem or validation result matches “{pattern}”"
    if not (command := finding.choose(wanted)):
        return f"“{finding.text}” offers no such command, only {finding.commands}"
    print(f"{finding.text}: {command}", flush=True)
    return follow(run, finding, command)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]) or None)

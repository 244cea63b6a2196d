#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Checks that the table of event kinds agrees with the events that the service creates.

usage: check-event-kinds.py ROOT
"""
import pathlib
import re
import sys

SEVERITIES = ["info", "notice", "warning", "error", "critical"]
RETIRED = {"owner-assigned"}  # stored events and filters of earlier releases can name these


def list_faults(root):
    source = (root / "lib/text/cluster-event-kinds.c").read_text().split("cluster_event_classes")[0]
    table = dict(re.findall(r'\{ "([a-z-]+)", "(\w+)"', source))
    service = "".join(path.read_text() for path in root.glob("service/**/*.[ch]"))
    created = re.findall(r'CS_EVENT_([A-Z]+),\s+"([a-z-]+)"', service)
    created += [("notice", kind) for kind in re.findall(r'cs_calls_note_operator \([^";{]*"([a-z-]+)"', service)]
    for severity, kind in created:
        if table.get(kind) not in SEVERITIES[SEVERITIES.index(severity.lower()):]:
            yield f"{kind}: add it to cluster-event-kinds.c with the severity {severity.lower()}"
    for kind in table:
        if f'"{kind}"' not in service and kind not in RETIRED:
            yield f"{kind}: the service has no such event"


sys.exit("\n".join(sorted(set(list_faults(pathlib.Path(sys.argv[1]))))) or 0)

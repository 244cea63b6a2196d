#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Prints all stored benchmark results with their targets, and records a selection in the manual.

Exits with 1 if a figure misses its target, or if a part is too incomplete to be recorded.
"""
import argparse
import datetime
import json
import os
import pathlib
import platform
import re
import sys
from functools import partial

import report_rows as rows
from backup_report import make_backups_table, make_volume_backups_table
from database_report import make_database_clients_table, make_database_table
from guest_report import make_guests_table
from observation_report import make_observation_table
from outage_report import make_outage_table, make_quorum_table
from report_table import MISSING, NOT_APPLICABLE, Table, format_figure, format_table
from scale_report import make_checkpoints_table, make_growth_table, make_memory_table, make_reviews_table, make_scale_table
from sickness_report import make_sickness_table


def make_comparison(definitions, runs, figures):
    theirs, ours = figures.get("pacemaker", {}), figures.get("cluster-server", {})
    table = Table(f"{runs} {figures.get('remark', '')}".strip(), ["Measurement", "Cluster Server", "Pacemaker"])
    for label, their_key, our_key, unit, target, judge in definitions:
        their_value, our_value = theirs.get(their_key), ours.get(our_key)
        table.add([label, format_figure(our_value, unit), format_figure(their_value, unit) if their_key else NOT_APPLICABLE],
                  target, judge(our_value, their_value) if judge and our_value is not None else None, our_key in rows.RECORDED)
    return table


PARTS = {
    "outage": ("Client outage", make_outage_table),
    "outage-quorum": ("Client outage without quorum", make_quorum_table),
    "sickness": ("Sick servers", make_sickness_table),
    "postgresql": ("Replicated PostgreSQL", make_database_table),
    "postgresql-clients": ("Clients of replicated PostgreSQL", make_database_clients_table),
    "guests": ("Virtual machines", make_guests_table),
    "nfs": ("NFS share", partial(make_comparison, rows.NFS, "Both clusters run the same agents on the same virtual machines.")),
    "volumes": ("Replicated volumes", partial(make_comparison, rows.VOLUMES, "The nodes are emulated virtual machines.")),
    "backups-times": ("Backups", make_backups_table),
    "backups-volume": ("Backups of a volume", make_volume_backups_table),
    "one-node": ("One node", partial(make_comparison, rows.ONE_NODE, "One run for memory, CPU and 1000 OCF resources, otherwise medians of 3 to 5.")),
    "three-nodes": ("Three nodes", partial(make_comparison, rows.THREE_NODES, "One run for 1000 resources, otherwise medians of 5 to 45.")),
    "scale": ("Scale", make_scale_table),
    "growth": ("Cost against cluster size", make_growth_table),
    "reviews": ("Cost of reviews", make_reviews_table),
    "memory": ("Memory against release 0.3", make_memory_table),
    "checkpoints": ("Cost of a checkpoint", make_checkpoints_table),
    "observation": ("Cost of observation", make_observation_table),
    "decision": ("Failover computation", partial(make_comparison, rows.DECISION, "Medians of 5 runs.")),
    "administrator": ("Cluster Administrator", partial(make_comparison, rows.ADMINISTRATOR, "Medians of 5 runs.")),
}


def describe_build(build):
    project, options, compilers = (json.loads((build / f"meson-info/intro-{name}.json").read_text())
                                   for name in ("projectinfo", "buildoptions", "compilers"))
    compiler = f"{compilers['host']['c']['id'].upper()} {compilers['host']['c']['version'].split('.')[0]}"
    values = {option["name"]: option["value"] for option in options}
    is_release = values["buildtype"] == "release" and not values["test-build"]
    return f"{'release' if is_release else 'development'} build of {project['version']} ({compiler})"


def describe_host():
    model = re.search(r"(?m)^model name\s*: (.*)", pathlib.Path("/proc/cpuinfo").read_text())
    return f"{os.cpu_count()} processors ({model[1] if model else platform.machine()}), Linux {platform.release().split('-')[0]}"


def record(page, title, label, table):
    """Replaces the label and the table that open a section, and keeps its text. A new section goes to the end."""
    text = page.read_text(encoding="utf-8")
    opening = f"## {title}\n\n{label}\n\n{format_table(table.headings, table.recorded)}"
    text, count = re.subn(rf"(?m)^## {title}\n(\n(.+\n)+\n(\|.*\n)+)?", lambda _match: opening, text)
    page.write_text(text if count else f"{text}\n{opening}", encoding="utf-8")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("figures", type=pathlib.Path, help="the folder of results, directly in the build directory")
    parser.add_argument("parts", nargs="*", help="the parts to record, which this build has just measured")
    parser.add_argument("--record", type=pathlib.Path, metavar="PAGE")
    options = parser.parse_args()

    problems = []
    for part, (title, make_table) in PARTS.items():
        path = options.figures / f"{part}.json"
        if not path.exists():
            continue
        table = make_table(json.loads(path.read_text(encoding="utf-8")))
        date = datetime.date.fromtimestamp(path.stat().st_mtime)
        print(f"## {title}\n\n{date}. {table.runs}\n\n{format_table([*table.headings, 'Target', 'Met'], table.rows)}\n{table.details}")
        problems += [f"missed: {label}" for label in table.missed]
        if not (options.record and part in options.parts and table.recorded):
            continue
        if gaps := [cells[0] for cells in table.recorded if MISSING in cells]:
            problems.append(f"not recorded: {part} lacks figures for: {'; '.join(gaps)}")
        else:
            label = f"`./dev bench {part}`, {date}: {describe_build(options.figures.parent)}, {describe_host()}. {table.runs}"
            record(options.record, title, label, table)
    for path in sorted(options.figures.glob("*.md")):
        print(path.read_text(encoding="utf-8"))
    return "\n".join(problems) or 0


if __name__ == "__main__":
    sys.exit(main())

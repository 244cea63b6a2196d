# SPDX-License-Identifier: GPL-2.0-or-later
"""The tables of the figures of backups.py and backups-volume.sh."""
import statistics
from typing import Any

from report_table import NOT_APPLICABLE, Table, describe_runs, format_figure, format_table

SIDES = ("cluster-server", "restic")
OPERATIONS = {"first": "First backup", "unchanged": "Backup without changes", "restore": "Restore",
              "cold": "Restore without a cache"}
RATIO_MAX = 1.1
ADDED_WAIT_MAX_S = 1


def add_operation(table: Table, figures: dict[str, Any], operation: str, quantity: str) -> None:
    """A line through the two sizes separates the cost of the files from the fixed cost."""
    few, many = sorted(figures["restic"], key=int)
    small, large = ([statistics.median(samples[operation][quantity] for samples in figures[side][count])
                     for side in SIDES] for count in (few, many))
    ours, theirs = (one - other for one, other in zip(large, small))
    ratio = ours / theirs if theirs > 0 else None
    fixed = small[0] - small[1] - (ours - theirs) * int(few) / (int(many) - int(few))
    table.add([OPERATIONS[operation], *(f"{pair[0]:.2f} and {pair[1]:.2f}" for pair in (small, large)),
               format_figure(ratio, "×"), f"{fixed:.2f}"],
              f"≤ {RATIO_MAX} ×", ratio is not None and ratio <= RATIO_MAX, is_recorded=True)


def make_backups_table(figures: dict[str, Any]) -> Table:
    runs = describe_runs(figures["restic"].values()).replace(" and ranges", "")
    columns = [f"{int(count):,} files" for count in sorted(figures["restic"], key=int)]
    columns += ["Ratio per file", "Fixed cost"]
    table = Table(runs, ["Time in s: Cluster Server and restic", *columns])
    cpu = Table(runs, ["CPU time in s", *columns, "Calls of restic"])
    last = list(figures["cluster-server"].values())[-1][-1]
    for operation in OPERATIONS:
        add_operation(table, figures, operation, "seconds")
        add_operation(cpu, figures, operation, "cpu")
        cpu.recorded[-1].append(str(last[operation]["calls"]))
    table.details = format_table(cpu.headings, cpu.recorded)
    return table


def make_volume_backups_table(figures: dict[str, Any]) -> Table:
    table = Table("The nodes are emulated virtual machines. One run.", ["Measurement", "Backup", "No backup"])
    table.add([f"First backup after a failover: files read, of {figures['files']:,} unchanged ones on the volume",
               format_figure(figures["read"]), NOT_APPLICABLE], "0", figures["read"] == 0, is_recorded=True)
    table.add(["… configuration files read", format_figure(figures["configuration"]), NOT_APPLICABLE],
              is_recorded=True)
    wait, idle_wait = figures["wait"], figures["idle-wait"]
    table.add(["The client's longest wait", format_figure(wait, "s"), format_figure(idle_wait, "s")],
              f"< {ADDED_WAIT_MAX_S} s longer", round(wait - idle_wait, 1) < ADDED_WAIT_MAX_S, is_recorded=True)
    return table

# SPDX-License-Identifier: GPL-2.0-or-later
"""The tables of the benchmark report on scale."""
from typing import Any

from collections.abc import Sequence

from report_table import NOT_APPLICABLE, Table, format_figure

# Each row: the label, the figure, the unit
ROWS = [
    ("Create the cluster and join all nodes", "join", "s"),
    ("Bring all resources online", "online", "s"),
    ("… CPU time per node", "online_cpu", "s"),
    ("Cold start, until all resources are online", "cold_start", "s"),
    ("… CPU time per node", "cold_start_cpu", "s"),
    ("Power cut of a node: detection", "detection", "s"),
    ("… then fencing and failover", "failover", "s"),
    ("… resources that moved", "moved", ""),
    ("… boot the node until it is up again", "rejoin", "s"),
    ("Power cut of the coordinator: detection", "detection_coordinator", "s"),
    ("… then fencing and failover", "failover_coordinator", "s"),
    ("… resources that moved", "moved_coordinator", ""),
    ("Idle CPU per node: clusterd", "cpu_service", "%"),
    ("… resource monitors", "cpu_monitors", "%"),
    ("… Corosync", "cpu_corosync", "%"),
    ("Memory per node: clusterd", "memory_service", "MB"),
    ("… resource monitors", "memory_monitors", "MB"),
    ("… Corosync", "memory_corosync", "MB"),
]
RECORDED = {"cold_start", "cold_start_cpu", "detection", "failover", "moved", "cpu_service", "cpu_corosync",
            "memory_service", "memory_monitors", "memory_corosync"}
# Each row: the label, the figure, the unit, the highest ratio of the large cluster to the small one
GROWTH_ROWS = [
    ("CPU time for each resource that starts", "start", "ms", 1.3),
    ("CPU time for each resource that fails over", "failover", "ms", 1.3),
    ("CPU time for one move of a group", "move", "ms", 1.3),
    ("Idle CPU per node: clusterd", "idle", "%", 1.3),
]
CHECKPOINT_ROWS = [
    ("CPU time for one edited file: owner", "owner", "ms", 2),
    ("… standby", "standby", "ms", None),
    ("Idle CPU: owner", "idle", "%", None),
]
AHEAD_MAX_PERCENT = 10
REVIEWS_MAX_PERCENT = 0.5
MEMORY_MAX_RATIO = 1.0


def make_scale_table(figures):
    sizes = dict(sorted((tuple(map(int, size.split("x"))), values) for size, values in figures.items()))
    table = Table("One run.", ["Measurement", *(f"{nodes} nodes, {count:,} resources" for nodes, count in sizes)])
    for label, key, unit in ROWS:
        table.add([label, *(format_figure(values.get(key), unit) for values in sizes.values())],
                  is_recorded=key in RECORDED)
    losses = [values.get("false_losses") for values in sizes.values()]
    table.add(["Nodes wrongly declared lost", *map(format_figure, losses)], "0", not any(losses))
    return table


def compare_sizes(figures: dict[str, dict[str, float]], rows: Sequence[tuple[str, str, str, float | None]], noun: str,
                  runs: str) -> Table:
    (few, small), (many, large) = sorted((int(size), values) for size, values in figures.items())
    table = Table(runs, ["Measurement", f"{few:,} {noun}", f"{many:,} {noun}", "Ratio"])
    for label, key, unit, limit in rows:
        ratio = large[key] / small[key]
        table.add([label, format_figure(small[key], unit), format_figure(large[key], unit), format_figure(ratio, "×")],
                  f"≤ {limit} ×" if limit else "", ratio <= limit if limit else None, is_recorded=True)
    return table


def make_growth_table(figures: dict[str, dict[str, float]]) -> Table:
    small, large = (figures[size] for size in sorted(figures, key=int))
    table = compare_sizes(figures, GROWTH_ROWS, "resources", "One run.")
    table.add(["Starts that finish before the most important group is online", format_figure(small["ahead"], "%"),
               format_figure(large["ahead"], "%"), NOT_APPLICABLE],
              f"≤ {AHEAD_MAX_PERCENT} % of the larger", large["ahead"] <= AHEAD_MAX_PERCENT, is_recorded=True)
    return table


def make_checkpoints_table(figures: dict[str, dict[str, float]]) -> Table:
    return compare_sizes(figures, CHECKPOINT_ROWS, "files", "Medians of 3 edits.")


def make_reviews_table(figures: dict[str, float]) -> Table:
    added = figures["online"] - figures["offline"]
    table = Table("One run.", ["Measurement", f"4 nodes, {figures['resources']:,} resources"])
    table.add(["Idle CPU per node without reviews", format_figure(figures["offline"], "%")], is_recorded=True)
    table.add(["… added by reviews and their child processes", format_figure(added, "%")],
              f"< {REVIEWS_MAX_PERCENT} %", added < REVIEWS_MAX_PERCENT, is_recorded=True)
    table.add(["Commits while nothing changes", format_figure(figures["commits"])], "0", figures["commits"] == 0,
              is_recorded=True)
    return table


def make_memory_table(figures: dict[str, Any]) -> Table:
    table = Table("One run.", [f"4 nodes, {figures['resources']:,} resources", "This version", "Release 0.3", "Ratio"])
    ours, theirs = figures["current"], figures["baseline"]
    ratio = ours / theirs
    table.add(["Memory per node: clusterd", format_figure(ours, "MB"), format_figure(theirs, "MB"),
               format_figure(ratio, "×")], f"≤ {MEMORY_MAX_RATIO} ×", ratio <= MEMORY_MAX_RATIO)
    return table

# SPDX-License-Identifier: GPL-2.0-or-later
"""The table of the benchmark report on scale."""
from report_table import Table, format_figure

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


def make_scale_table(figures):
    sizes = dict(sorted((tuple(map(int, size.split("x"))), values) for size, values in figures.items()))
    table = Table("One run.", ["Measurement", *(f"{nodes} nodes, {count:,} resources" for nodes, count in sizes)])
    for label, key, unit in ROWS:
        table.add([label, *(format_figure(values.get(key), unit) for values in sizes.values())],
                  is_recorded=key in RECORDED)
    losses = [values.get("false_losses") for values in sizes.values()]
    table.add(["Nodes wrongly declared lost", *map(format_figure, losses)], "0", not any(losses))
    return table

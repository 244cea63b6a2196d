# SPDX-License-Identifier: GPL-2.0-or-later
"""The table of the benchmark report on the outage that a client sees."""
from statistics import median
from typing import Any, NamedTuple

from report_table import NOT_APPLICABLE, Table, describe_runs, format_series


class Row(NamedTuple):
    """The names of the series, and the target: at most this share of the reference."""

    label: str
    ours: str
    keepalived: tuple[str, str] = ("", "")  # default, tuned
    pacemaker: tuple[str, str] = ("", "")
    share: float = 0
    reference: str | float = ""  # a series, or seconds
    is_recorded: bool = True


KEEPALIVED_CUTS = ("keepalived cut", "keepalived cut tuned")
ROWS = (
    Row("Planned move of a virtual IP address", "cluster-server address",
        ("keepalived address", "keepalived address tuned"), ("pacemaker address", "pacemaker address tuned"),
        0.2, "keepalived address"),
    Row("Planned move of disk, file system, address and nginx", "cluster-server web",
        pacemaker=("pacemaker web", "pacemaker web tuned"), share=0.2, reference="pacemaker web"),
    Row("… the same commands from a shell, without a cluster", "no-cluster web", is_recorded=False),
    Row("Power cut, with a fence device", "cluster-server fenced", KEEPALIVED_CUTS,
        ("pacemaker fenced", "pacemaker fenced tuned"), 1, "keepalived cut"),
    Row("Power cut of the load balancer, no fence device or watchdog", "cluster-server load balancer", KEEPALIVED_CUTS,
        share=1, reference="keepalived cut"),
    Row("Power cut, without fencing", "cluster-server unfenced", KEEPALIVED_CUTS,
        ("pacemaker unfenced", "pacemaker unfenced tuned"), 1, "keepalived cut", is_recorded=False),
    Row("Power cut, with a fence device, `Detection=fast`", "cluster-server fast",
        ("", "keepalived fast tuned"), ("", "pacemaker fast tuned"), 1, "keepalived fast tuned"),
    Row("Power cut, watchdog only", "cluster-server watchdog"),
    Row("Power cut, watchdog only, `Detection=fast`", "cluster-server watchdog fast", share=0.6, reference=21),
    Row("Power cut, two nodes with watchdogs and a witness server", "cluster-server witness",
        share=1.2, reference="cluster-server watchdog"),
)


def judge(row: Row, outages: dict[str, list[float]]) -> tuple[str, bool]:
    """The row's target, and whether it is met."""
    if isinstance(row.reference, str):
        limit = row.share * median(outages[row.reference])
        name = row.reference.split()[0].replace("pacemaker", "Pacemaker").replace("cluster-server", "three nodes")
        name = f"tuned {name}" if row.reference.endswith("tuned") else name
    else:
        limit, name = row.share * row.reference, f"{row.reference} s"
    target = f"≤ {limit:.{3 if limit < 1 else 2}f} ({'' if row.share == 1 else f'{row.share} × '}{name})"
    return target, median(outages[row.ours]) <= limit


def make_outage_table(figures):
    outages = figures["outages"]
    table = Table(describe_runs(outages.values()),
                  ["Outage in s", "Cluster Server", "keepalived", "… tuned", "Pacemaker", "… tuned"])
    for row in ROWS:
        cells = [format_series(outages[name], 3 if median(outages[name]) < 1 else 2) if name else NOT_APPLICABLE
                 for name in (row.ours, *row.keepalived, *row.pacemaker)]
        target, is_met = judge(row, outages) if row.share else ("", None)
        table.add([row.label, *cells], target, is_met, row.is_recorded)
    for name in "cluster-server fenced", "cluster-server fast", "keepalived cut", "pacemaker fenced":
        table.details += f"Detection time of {name}: {figures['detection'][name]:.2f} s\n"
    return table


def make_quorum_table(figures: dict[str, Any]) -> Table:
    ours, theirs = figures["cuts"]["cluster-server"], figures["cuts"]["keepalived"]
    failed, requests = (sum(site[key] for site in figures["blocked"]) for key in ("failed", "requests"))
    table = Table(f"{describe_runs([ours])} The ports are blocked once on two nodes, and once on three.",
                  ["Load balancer", "Cluster Server", "keepalived"])
    table.add(["Power cut of one of two plain machines: outage in s", format_series(ours, 2), format_series(theirs, 2)],
              f"≤ {median(theirs):.2f} (keepalived)", median(ours) <= median(theirs), True)
    table.add(["The cluster's ports are blocked for 60 s: failed requests", f"{failed:,} of {requests:,}",
               NOT_APPLICABLE], "0", failed == 0, True)
    return table

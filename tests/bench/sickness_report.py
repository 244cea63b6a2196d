# SPDX-License-Identifier: GPL-2.0-or-later
"""The table of the benchmark report on servers that hang or answer with errors."""
import math
from statistics import median
from typing import Any

from report_table import MISSING, NOT_APPLICABLE, Table, describe_runs, format_figure, format_series

LIMIT_S = 60  # an outage that lasts longer is stored as None
# By series: the lab of the peer, and the share of its outage that is the target
TARGETS = {"proxy hang": ("keepalived", 1), "proxy error": ("keepalived", 1),
           "web hang": ("tuned", 0.5), "web error": ("pacemaker", 0.5)}
FAULTS = {"hang": "hangs", "error": "answers 502"}


def format_outages(outages: list[float | None]) -> str:
    if None not in outages:
        return str(format_series(outages, 2))
    return f"over {LIMIT_S}" + f" in {outages.count(None)} of {len(outages)} runs" * any(outages)


def add_outages(table: Table, figures: dict[str, Any], subject: str, labs: tuple[str, ...]) -> None:
    """labs has one name for each column."""
    for fault, verb in FAULTS.items():
        cells = [format_outages(figures.get(f"{lab} {fault}", [])) if lab else NOT_APPLICABLE for lab in labs]
        target, is_met = "", None
        if MISSING not in cells:
            peer, share = TARGETS[f"{labs[0]} {fault}"]
            limit = share * median(outage or LIMIT_S for outage in figures[f"{peer} {fault}"])
            target = f"≤ {limit:.2f} s"
            is_met = median(outage or math.inf for outage in figures[f"{labs[0]} {fault}"]) <= limit
        table.add([f"{subject} {verb}: outage in s", *cells], target, is_met, is_recorded=True)


def make_sickness_table(figures: dict[str, Any]) -> Table:
    table = Table(describe_runs(series for series in figures.values() if isinstance(series, list) and any(series)),
                  ["Measurement", "Cluster Server", "keepalived", "Pacemaker", "… tuned"])
    add_outages(table, figures, "The load balancer's proxy", ("proxy", "keepalived", "", ""))
    add_outages(table, figures, "The web server", ("web", "", "pacemaker", "tuned"))
    if flaky := figures.get("proxy flaky"):
        table.add([f"The back end fails 30 % of its requests for {flaky['minutes']} min: moves and restarts",
                   *(f"{side['moves']} and {side['restarts']}" for side in (flaky, figures["keepalived flaky"])),
                   NOT_APPLICABLE, NOT_APPLICABLE],
                  "≤ 1 and 0", flaky["moves"] <= 1 and flaky["restarts"] == 0, is_recorded=True)
    ours, theirs = figures.get("proxy cpu"), figures.get("keepalived cpu")
    table.add(["CPU for 100 HTTP checks a second, beside 10 of keepalived's", format_figure(ours, "%"),
               format_figure(theirs, "%"), NOT_APPLICABLE, NOT_APPLICABLE],
              "< keepalived", None if ours is None else ours < theirs, is_recorded=True)
    if load := figures.get("load"):
        table.add([f"Restarts and moves in {load['minutes']} min with a slow back end, at a load of {load['load']:.0f}",
                   f"{load['restarts']} and {load['moves']}", *[NOT_APPLICABLE] * 3],
                  "none", load["restarts"] + load["moves"] == 0)
    return table

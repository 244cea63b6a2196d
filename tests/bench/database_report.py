# SPDX-License-Identifier: GPL-2.0-or-later
"""The table of the benchmark report on replicated PostgreSQL."""
from statistics import median

from report_table import NOT_APPLICABLE, Table, describe_runs, format_figure, format_series

SIDES = {"cluster-server": "Cluster Server", "pacemaker": "Pacemaker with PAF", "pacemaker-tuned": "… tuned",
         "patroni": "Patroni", "patroni-tuned": "… tuned"}
# The label, the figure, and how many times faster than the better peer with default timing it must be
OUTAGES = (("Outage on a power cut, in s", "power_cut", 3), ("Outage on a switchover, in s", "switchover", 1))
CLIENT_ROWS = {"pooled": ("Switchover through PgBouncer, with a logical consumer and a slow replica, in s", 2),
               "drain": ("Longest commit while the only replica is drained, in s", 3),
               "cable": ("Outage when the primary's first cable is pulled, in s", 2),
               "power-cut": ("Outage on a power cut, in s", 2)}


def make_database_table(figures):
    def collect(key):
        return {side: figures.get(side, {}).get(key) for side in SIDES}

    ours = figures.get("cluster-server", {})
    table = Table(describe_runs(collect("power_cut").values()), ["Measurement", *SIDES.values()])
    for label, key, factor in OUTAGES:
        series = collect(key)
        best = min((median(series[peer]) for peer in ("pacemaker", "patroni") if series[peer]), default=None)
        cells = [NOT_APPLICABLE if (side, key) == ("pacemaker-tuned", "switchover") else format_series(values, 2)
                 for side, values in series.items()]
        table.add([label, *cells], f"≤ {best / factor:.2f}" if best else "",
                  median(ours[key]) <= best / factor if best and ours.get(key) else None, is_recorded=True)
    unfenced, patroni = ours.get("unfenced"), collect("power_cut")["patroni"]
    peers = [format_series(collect("power_cut")[side], 2) for side in ("patroni", "patroni-tuned")]
    table.add(["Outage on a power cut, no fence device or watchdog, in s", format_series(unfenced, 2), NOT_APPLICABLE,
               NOT_APPLICABLE, *peers],
              f"≤ {median(patroni) / 2:.2f}" if patroni else "",
              median(unfenced) <= median(patroni) / 2 if patroni and unfenced else None, is_recorded=True)
    table.add(["Outage on further power cuts and partitions, in s", format_series(ours.get("faults"), 2),
               *[NOT_APPLICABLE] * (len(SIDES) - 1)])
    table.add(["Acknowledged rows", *map(format_figure, collect("acknowledged").values())])
    for label, key in ("Acknowledged rows lost", "lost"), ("Times that two primaries were writable", "overlaps"):
        table.add([label, *map(format_figure, collect(key).values())], "0", ours[key] == 0 if key in ours else None,
                  is_recorded=key == "lost")
    table.add(["Load average of the host", *(format_series(load, 1) for load in collect("load").values())])
    return table


def make_database_clients_table(figures):
    ours, theirs = figures.get("cluster-server", {}), figures.get("patroni", {})
    table = Table(describe_runs([*(ours.get(part) for part in CLIENT_ROWS), theirs.get("pooled"), theirs.get("drain")]),
                  ["Measurement", "Cluster Server", "Patroni"])
    limits = {part: median(theirs[part]) for part in ("pooled", "drain") if theirs.get(part)}
    if ours.get("power-cut"):
        limits["cable"] = 2 * median(ours["power-cut"])
    for part, (label, digits) in CLIENT_ROWS.items():
        is_optional = part in ("cable", "power-cut") and not theirs.get(part)
        table.add([label, format_series(ours.get(part), digits),
                   NOT_APPLICABLE if is_optional else format_series(theirs.get(part), digits)],
                  f"≤ {limits[part]:.{digits}f}" if part in limits else "",
                  median(ours[part]) <= limits[part] if part in limits and ours.get(part) else None, is_recorded=True)
    stuck = [sum(side["stuck"]) if "stuck" in side else None for side in (ours, theirs)]
    lost = [side.get("lost") for side in (ours, theirs)]
    for label, counts in ("Connections stuck after the switchovers", stuck), ("Acknowledged rows lost", lost):
        table.add([label, *map(format_figure, counts)], "0", None if counts[0] is None else counts[0] == 0, True)
    table.add(["Load average of the host", *(format_series(side.get("load"), 1) for side in (ours, theirs))])
    return table

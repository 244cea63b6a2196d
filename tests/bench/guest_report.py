# SPDX-License-Identifier: GPL-2.0-or-later
"""The table of the benchmark report on virtual machines."""
from statistics import median

from report_table import NOT_APPLICABLE, Table, format_series, format_table

# The part, its label, its decimal places, the target, and by how much the result may exceed the unencrypted peer's.
ROWS = (("pause", "The guest's pause in ms, beside `virsh migrate --live`", 0, "at most 100 ms longer", 100),
        ("drain", "Draining 10 guests in s, beside Pacemaker", 1, "no slower", 0),
        ("placement", "Deciding a failover in ms: 16 nodes, 2,000 guests with demands", 0, "under 100 ms", 100))
FAULTS = {"power cut": "Power cut", "partition": "Partition", "corosync": "Corosync killed",
          "clusterd": "clusterd killed", "cluster-resource-monitor@*": "Resource monitor killed",
          "libvirtd": "libvirtd killed"}
VIOLATIONS = {"needless_reboot": "Needless reboots", "ran_twice": "Two copies", "stuck": "Needed an administrator"}


def format_faults(rounds):
    columns = {"fault": "Migrations", "was_moving": "Hit during the move", "left": "Copy finished",
               "rebooted": "Reboots", **VIOLATIONS}
    rows = []
    for fault, label in (*FAULTS.items(), (None, "All")):
        if results := [result for result in rounds if fault in (None, result["fault"])]:
            counts = [str(sum(bool(result[key]) for result in results)) for key in columns]
            rows.append([label, *counts, f"{max(result['outage'] for result in results):.1f} s"])
    return format_table(["Fault", *columns.values(), "Longest outage"], rows)


def make_guests_table(figures):
    pauses, drains = (len(figures.get(part, {}).get("ours", [])) for part in ("pause", "drain"))
    table = Table(f"Medians and ranges of {pauses} migrations and {drains} drains.",
                  ["Measurement", "Cluster Server", "Peer", "Peer, encrypted"])
    for part, label, digits, target, allowance in ROWS:
        sides, has_peer = figures.get(part, {}), part != "placement"
        cells = [format_series(sides.get(side), digits) if has_peer or side == "ours" else NOT_APPLICABLE
                 for side in ("ours", "plain", "tunnelled")]
        is_met = median(sides["ours"]) <= median(sides.get("plain", [0])) + allowance if sides else None
        table.add([label, *cells], target, is_met, is_recorded=has_peer)
        if sides:
            table.details += f"Load average after {part}: {sides['load']:.1f}\n"
    if "faults" in figures:
        rounds = figures["faults"]["rounds"]
        table.details += "\n" + format_faults(rounds)
        table.missed += [label for key, label in VIOLATIONS.items() if any(result[key] for result in rounds)]
    return table

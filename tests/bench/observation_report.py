# SPDX-License-Identifier: GPL-2.0-or-later
"""The table of observation.py's figures."""
from typing import Any

from report_table import NOT_APPLICABLE, Table, format_figure

RATE_MIN_PERCENT = 97
CPU_MAX_PERCENT = 5
GROWTH_MAX_MB = 2


def make_observation_table(figures: dict[str, Any]) -> Table:
    table = Table(f"Medians of {figures['runs']} runs for the requests.",
                  ["Measurement", "Observed", "Not observed", "Ratio"])
    for count, rates in figures["requests"].items():
        percent = 100 * rates["observed"] / rates["plain"]
        table.add([f"nginx's requests a second: {'one file' if count == '1' else f'{int(count):,} files'}",
                   format_figure(round(rates["observed"])), format_figure(round(rates["plain"])),
                   format_figure(percent, "%")],
                  f"≥ {RATE_MIN_PERCENT} %", percent >= RATE_MIN_PERCENT, is_recorded=True)
    reading = figures["reading"]
    growth = reading["memory-after"] - reading["memory-before"]
    table.add([f"Another program reads {reading['files']:,} files", format_figure(reading["observed"], "s"),
               format_figure(reading["plain"], "s"), format_figure(100 * reading["observed"] / reading["plain"], "%")],
              is_recorded=True)
    table.add(["… the observer's share of a processor", format_figure(reading["cpu"], "%"),
               NOT_APPLICABLE, NOT_APPLICABLE],
              f"< {CPU_MAX_PERCENT} %", reading["cpu"] < CPU_MAX_PERCENT, is_recorded=True)
    table.add(["… its memory afterwards", format_figure(reading["memory-after"], "MB"), NOT_APPLICABLE, NOT_APPLICABLE],
              f"grows by < {GROWTH_MAX_MB} MB", growth < GROWTH_MAX_MB, is_recorded=True)
    return table

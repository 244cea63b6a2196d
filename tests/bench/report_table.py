# SPDX-License-Identifier: GPL-2.0-or-later
"""A table of benchmark results."""
import dataclasses
import statistics

MISSING = "not measured"
NOT_APPLICABLE = "–"


@dataclasses.dataclass
class Table:
    runs: str  # a sentence on how the figures were sampled
    headings: list[str]
    rows: list[list[str]] = dataclasses.field(default_factory=list)
    missed: list[str] = dataclasses.field(default_factory=list)
    recorded: list[list[str]] = dataclasses.field(default_factory=list)
    details: str = ""  # printed, but never recorded

    def add(self, cells, target="", is_met=None, is_recorded=False):
        """The first cell is the label. is_met is None if there is nothing to judge."""
        self.rows.append([*cells, target, {None: "", True: "yes", False: "**no**"}[is_met]])
        if is_met is False:
            self.missed.append(cells[0])
        if is_recorded:
            self.recorded.append(cells)


def format_table(headings, rows):
    first, *others = (f"| {' | '.join(cells)} |\n" for cells in (headings, *rows))
    return "".join([first, "|---" * len(headings) + "|\n", *others])


def format_figure(value, unit=""):
    if value is None:
        return MISSING
    if not unit:
        return f"{value:,}"
    form = ".2f" if unit == "×" else ".0f" if value >= 100 else ".1f" if value >= 1 else ".2g"
    return f"{value:{form}} {unit}"


def format_series(values, digits):
    if not values:
        return MISSING
    return f"{statistics.median(values):.{digits}f} ({min(values):.{digits}f} to {max(values):.{digits}f})"


def describe_runs(all_series):
    counts = sorted({len(series) for series in all_series if series})
    span = " to ".join(map(str, sorted({*counts[:1], *counts[-1:]})))
    return f"Medians and ranges of {span} runs." if sum(counts) > 1 else "One run."

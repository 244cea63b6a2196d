#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Selects, runs and prints cells of the fault matrix, for test-fault-matrix.sh.

usage: matrix.py plan RESULTS [NAME]...       starts the file RESULTS, and prints each site with its templates;
                                              the name --twin selects the events of the twin test
       matrix.py run RESULTS SITE             runs the site's cells in the lab CLUSTER_LAB
       matrix.py report RESULTS               prints the table, and exits with 1 unless all cells that can run passed
       matrix.py markdown RESULTS             prints the table for README.md
"""
import dataclasses
import json
import pathlib
import shutil
import sys
import time

from matrix_events import EVENTS, Event
from matrix_rows import ROWS, Row
from matrix_site import Site
from matrix_trial import Cell, Trial
from twin_events import TWIN_EVENTS, TwinEvent
from twin_site import TwinSite
from twin_trial import TwinTrial

NOT_RUN = "not run"
Cells = dict[tuple[str, str], Cell]


def load(path: pathlib.Path) -> Cells:
    return {(cell["template"], cell["event"]): Cell(**cell) for cell in json.loads(path.read_text())}


def store(path: pathlib.Path, cells: Cells) -> None:
    path.write_text(json.dumps([dataclasses.asdict(cell) for cell in cells.values()], indent=1) + "\n")


def plan_cell(row: Row, event: Event | TwinEvent) -> Cell:
    if row.skipped:
        return Cell(row.template, event.name, "skipped", row.skipped)
    if not event.applies(row):
        return Cell(row.template, event.name, "n/a", event.excuse)
    if row.needs and not shutil.which(row.needs, path="/usr/sbin:/usr/bin"):
        return Cell(row.template, event.name, "skipped", f"{row.needs} is not installed")
    return Cell(row.template, event.name, NOT_RUN)


def plan(names: list[str]) -> Cells:
    """The named templates crossed with the named events. If none of a kind is named, all are meant."""
    columns = TWIN_EVENTS if "--twin" in names else EVENTS
    known = [row.template for row in ROWS] + [event.name for event in columns] + ["--twin"]
    if unknown := [name for name in names if name not in known]:
        sys.exit(f"{unknown[0]} is neither a template nor an event. Choose from: {' '.join(known)}")
    rows = [row for row in ROWS if row.template in names] or ROWS
    events = [event for event in columns if event.name in names] or columns
    return {(row.template, event.name): plan_cell(row, event) for row in rows for event in events}


def list_sites(cells: Cells) -> dict[str, list[Row]]:
    sites: dict[str, list[Row]] = {}
    for row in ROWS:
        if any(cell.template == row.template and cell.result == NOT_RUN for cell in cells.values()):
            sites.setdefault(row.site, []).append(row)
    return sites


def run(path: pathlib.Path, name: str) -> None:
    cells = load(path)
    has_twin = any(cell.event == event.name for cell in cells.values() for event in TWIN_EVENTS)
    events, make_site, make_trial = (TWIN_EVENTS, TwinSite, TwinTrial) if has_twin else (EVENTS, Site, Trial)
    site = make_site(list_sites(cells)[name])
    site.start()
    troubles = site.settle()
    for event in events:
        rows = [row for row in site.rows if (cell := cells.get((row.template, event.name))) and cell.result == NOT_RUN]
        for row in set(rows) & set(troubles):
            cells[row.template, event.name].reason = f"it was not healthy before the event: {troubles[row]}"
        if rows := [row for row in rows if row not in troubles]:
            print(f"== {time.strftime('%T')} {event.name}", flush=True)
            played = make_trial(site, event, rows).play()
            troubles = site.settle(hopeless=troubles)
            for row, cell in played.items():
                if row in troubles:
                    cell.result = "FAILED"
                    cell.reason = "; ".join(filter(None, [cell.reason, f"after the repair: {troubles[row]}"]))
                cells[row.template, event.name] = cell
                print(describe(cell), flush=True)
        store(path, cells)


def describe(cell: Cell) -> str:
    lines = [f"{cell.template} {cell.event}: {cell.result}, {cell.outage_s} s, check said {cell.check or '-'}"]
    lines += [cell.recorded] * bool(cell.recorded)
    return "\n    ".join(lines + [cell.reason, *cell.problems] * (cell.result != "passed"))


def make_table(cells: Cells) -> list[list[str]]:
    templates, events = (list(dict.fromkeys(names)) for names in zip(*cells))
    table = [["Outage in s", *events]]
    for template in templates:
        row = [cells[template, event] for event in events]
        table.append([template, *(f"{cell.outage_s:.0f}" if cell.result == "passed" else cell.result for cell in row)])
    return table


def format_markdown(cells: Cells) -> str:
    headings, *rows = (f"| {' | '.join(row)} |".replace("n/a", "–") for row in make_table(cells))
    return "\n".join([headings, "|---" * (headings.count("|") - 1) + "|", *rows])


def report(cells: Cells) -> bool:
    table = make_table(cells)
    widths = [max(map(len, column)) for column in zip(*table)]
    for first, *others in table:
        print(first.ljust(widths[0]), *(text.rjust(width) for text, width in zip(others, widths[1:])))
    excuses: dict[tuple[str, str], list[str]] = {}
    for cell in cells.values():
        if cell.result in ("n/a", "skipped"):
            key = (cell.event, cell.template) if cell.result == "n/a" else (cell.template, cell.event)
            excuses.setdefault((f"{key[0]}, {cell.result}", cell.reason), []).append(key[1])
    for (subject, reason), names in excuses.items():
        print(f"{subject} for {' '.join(names)}: {reason}")
    bad = [cell for cell in cells.values() if cell.result in ("FAILED", NOT_RUN)]
    excused = [cell for cell in cells.values() if cell.result == "safety"]
    print(*map(describe, excused + bad), sep="\n")
    results = [cell.result for cell in cells.values()]
    print(", ".join(f"{results.count(result)} {result}" for result in sorted(set(results))))
    return not bad


def main() -> None:
    verb, file, *names = sys.argv[1:]
    path = pathlib.Path(file)
    if verb == "plan":
        store(path, cells := plan(names))
        for site, rows in list_sites(cells).items():
            print(site, *(row.template for row in rows))
    elif verb == "run":
        run(path, *names)
    elif verb == "markdown":
        print(format_markdown(load(path)))
    else:
        sys.exit(not report(load(path)))


if __name__ == "__main__":
    main()

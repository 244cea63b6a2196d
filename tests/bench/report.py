#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Makes the tables out of what was measured.

usage: report.py FIGURES_DIRECTORY [--record PAGE.md]

FIGURES_DIRECTORY has one-node.json, three-nodes.json, decision.json and administrator.json, or some of them. With --record the tables take the place of
those that the page had; what was not measured stays there as it is. `remark` in a file is a sentence about that run. Exits 1 when a figure misses what it must reach.
"""
import json
import os
import pathlib
import platform
import re
import sys
import time

from report_rows import SECTIONS


def show(value, unit):
    if value is None:
        return "–"
    return f"{value:.0f} {unit}" if value >= 100 else f"{value:.2g} {unit}" if value < 10 else f"{value:.1f} {unit}"


def ratio(theirs, ours, unit):
    """How many times better ours is."""
    if not theirs or not ours:
        return "–"
    better = ours / theirs if unit == "/s" else theirs / ours
    return f"{better:.1f} ×"


def processor():
    with open("/proc/cpuinfo", encoding="utf-8") as info:
        return next((line.split(":")[1].strip() for line in info if line.startswith("model name")), platform.machine())


def make_section(section, path):
    """The section's text, and what misses its goal."""
    figures = json.loads(path.read_text(encoding="utf-8"))
    theirs, ours = figures.get("pacemaker", {}), figures.get("cluster-server", {})
    date = time.strftime("%Y-%m-%d", time.localtime(path.stat().st_mtime))
    missed = []
    is_compared = any(row[1] for row in section.rows)
    lines = [f"## {section.title}", "",
             f"{date}: {section.where}, {os.cpu_count()} processors ({processor()}), Linux {platform.release()}. {section.how_often}"
             + (f" {figures['remark']}" if "remark" in figures else ""), "",
             *(["| work | Pacemaker | Cluster Server | ratio | must reach | reached |", "|---|---|---|---|---|---|"] if is_compared
               else ["| work | measured | must reach | reached |", "|---|---|---|---|"])]
    for what, their_key, our_key, unit, goal, reached in section.rows:
        their_value, our_value = theirs.get(their_key), ours.get(our_key)
        if our_value is None and reached is None:
            continue
        verdict = "not measured" if our_value is None else ""
        if reached is not None and our_value is not None:
            verdict = "yes" if reached(our_value, their_value, ours) else "**no**"
            if verdict != "yes":
                missed.append(what)
        measured = f"{show(their_value, unit)} | {show(our_value, unit)} | {ratio(their_value, our_value, unit)}" if is_compared else show(our_value, unit)
        lines.append(f"| {what} | {measured} | {goal(ours) if callable(goal) else goal} | {verdict} |")
    return "\n".join(lines + ["", section.how]) + "\n", missed


def record(page, sections):
    """Puts each section where the page has the one of that title, or behind all others."""
    parts = re.split(r"(?m)^(?=## )", page.read_text(encoding="utf-8"))
    for title, text in sections.items():
        place = next((i for i, part in enumerate(parts) if part.startswith(f"## {title}\n")), None)
        if place is None:
            parts.append(text)
        else:
            parts[place] = text
    page.write_text("\n".join(part.strip("\n") + "\n" for part in parts), encoding="utf-8")


def main():
    folder = pathlib.Path(sys.argv[1])
    sections, missed = {}, []
    for section in SECTIONS:
        path = folder / section.file
        if path.exists():
            sections[section.title], these = make_section(section, path)
            missed += these
    verbs = folder / "verbs.md"
    if verbs.exists() and verbs.stat().st_size > 0:
        sections["Commands"] = verbs.read_text(encoding="utf-8")
    print("\n".join(sections.values()))
    if len(sys.argv) > 3 and sys.argv[2] == "--record":
        record(pathlib.Path(sys.argv[3]), sections)
    for what in missed:
        print(f"missed: {what}", file=sys.stderr)
    return 1 if missed else 0


if __name__ == "__main__":
    sys.exit(main())

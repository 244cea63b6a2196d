#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Works with Cluster Administrator on the demo as those do who hear it, or have no mouse.

usage: use-administrator.py PROGRAM COMMAND

PROGRAM is cluster-administrator, COMMAND is cluster: what was done on the screen is looked up with it.
"""
import subprocess
import sys

from administrator import Administrator
from screen import GLib, Role, State, describe, has, walk

SECTIONS = ["Nodes", "Groups", "Resources", "Resource Types", "Networks", "Network Interfaces", "Fence Devices", "Outages", "Events"]
GROUP = "wiki"


def ask(*words):
    """What the command line says."""
    return subprocess.run([sys.argv[2], "--demo", *words], stdout=subprocess.PIPE, check=True, encoding="utf-8").stdout.strip()


def is_named(widget):
    """A row of a list that opens is read by what is in it."""
    if widget.get_role() == Role.LIST_ITEM and not widget.get_name():
        return any(part.get_role() == Role.LABEL and part.get_name() for part in walk(widget))
    return widget.get_name().strip() != "" and not widget.get_name().startswith(("Gtk", "Adw", "Admin"))


def check_names(screen, place, skip=None):
    """Whatever takes the focus says what it is."""
    nameless, raw = [], []
    for widget in walk(screen.program, skip=skip):
        try:
            if has(widget, State.FOCUSABLE) and not is_named(widget):
                nameless.append(describe(widget))
            if widget.get_role() == Role.PUSH_BUTTON and "_" in widget.get_name():
                raw.append(describe(widget))
        except GLib.Error:
            pass  # the page is live, and has removed the widget since walk() found it
    assert screen.process.poll() is None, f"{place}: the program has ended"
    assert not nameless, f"{place}: without a name: {', '.join(nameless)}"
    assert not raw, f"{place}: read with their access keys: {', '.join(raw)}"


def look_around(screen):
    check_names(screen, "the overview")
    for section in SECTIONS:
        screen.select(section)
        check_names(screen, section, screen.tree)  # the tree is the same on every page
    screen.select(GROUP)
    check_names(screen, GROUP)


def take_offline_and_online(screen):
    question = screen.begin("take-offline", "Take Offline", GROUP)
    check_names(screen, "a question")
    screen.click("Take Offline", question)
    screen.wait_for_row(GROUP, "Offline")
    screen.act("win.bring-online")
    screen.wait_for_row(GROUP, "Online")


def move(screen):
    before = ask("group", "show", GROUP, "-g", "OwnerNode")
    screen.click("Move", screen.begin("move-best", "Move", GROUP))
    screen.wait("another owner", lambda: ask("group", "show", GROUP, "-g", "OwnerNode") != before)
    screen.wait_for_row(GROUP, "Online")


def use_the_keyboard(screen):
    """From the tree to a question, its answer, and back."""
    screen.select("Nodes")
    screen.focus("Nodes")
    screen.keys("F9")
    screen.keys(*GROUP[:3])  # typing in the sidebar searches it
    screen.wait("the search", lambda: not screen.look("Events", Role.LIST_ITEM, where=screen.tree))
    screen.keys("Return")
    screen.focus(GROUP)
    screen.keys("ctrl+t")
    screen.focus(f"Take Offline: {GROUP}")
    screen.find("Take Offline", Role.PUSH_BUTTON, State.SENSITIVE, screen.window(f"Take Offline: {GROUP}"))
    screen.press_until("Tab", "Take Offline")  # Return alone would cancel
    screen.keys("Return")
    screen.wait_for_row(GROUP, "Offline")
    screen.focus(GROUP)
    screen.keys("ctrl+b")
    screen.wait_for_row(GROUP, "Online")


def main():
    screen = Administrator([sys.argv[1], "--demo"], "Demo")
    try:
        for scene in (look_around, take_offline_and_online, move, use_the_keyboard):
            print(f"- {scene.__name__.replace('_', ' ')}", flush=True)
            scene(screen)
    finally:
        screen.close()


if __name__ == "__main__":
    main()

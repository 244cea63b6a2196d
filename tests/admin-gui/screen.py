# SPDX-License-Identifier: GPL-2.0-or-later
"""A program as a screen reader and a keyboard meet it: its widgets over AT-SPI, real keys over X."""
import os
import subprocess
import sys
import time

import gi

gi.require_version("Atspi", "2.0")
from gi.repository import Atspi, GLib  # noqa: E402

LIMIT_S = 60 * int(os.environ.get("CK_TIMEOUT_MULTIPLIER", "1"))
# GTK 4.8 does not tell of everything that changes: after so long without an event it is looked again.
QUIET_MS = 500

State = Atspi.StateType
Role = Atspi.Role


def has(widget, state):
    return widget.get_state_set().contains(state)


def describe(widget):
    return f"{widget.get_role_name()} “{widget.get_name()}”"


def walk(widget, depth=sys.maxsize, skip=None):
    """The widget and all below it that is not hidden. GTK 4.8 does not tell which page of a stack is in front."""
    if widget is None or widget is skip or not (has(widget, State.VISIBLE) or widget.get_role() == Role.APPLICATION):
        return
    yield widget
    for i in range(widget.get_child_count() if depth > 0 else 0):
        try:
            yield from walk(widget.get_child_at_index(i), depth - 1, skip)
        except GLib.Error:
            pass  # it went while it was looked at


class Screen:
    """A program that was started; its windows are on the display of this process."""

    def __init__(self, command, **environment):
        Atspi.init()
        # By default a call fails after 0.8 s, which a busy machine can need to build a page.
        Atspi.set_timeout(LIMIT_S * 1000, LIMIT_S * 1000)
        self.focused = None
        self.n_focused = 0
        self.listener = Atspi.EventListener.new(self._heard)
        for kind in ("object:state-changed", "object:children-changed", "object:property-change", "object:text-changed", "window"):
            self.listener.register(kind)
        self.process = subprocess.Popen(command, env={**os.environ, "GTK_A11Y": "atspi", **environment})
        self.program = self.wait("the program on the accessibility bus", self._find_program)
        # What was seen earlier may be gone.
        self.program.set_cache_mask(Atspi.Cache.NONE)

    def _heard(self, event):
        if event.type == "object:state-changed:focused" and event.detail1:
            self.focused = event.source
            self.n_focused += 1

    def _find_program(self):
        desktop = Atspi.get_desktop(0)
        for i in range(desktop.get_child_count()):
            program = desktop.get_child_at_index(i)
            if program is not None and program.get_process_id() == self.process.pid:
                return program
        return None

    def wait(self, what, look, seconds=LIMIT_S):
        """What look() gives as soon as that is something. It is called whenever the program says that something has changed."""
        context = GLib.MainContext.default()
        end = time.monotonic() + seconds
        while True:
            try:
                found = look()
            except GLib.Error:
                found = None
            if found:
                return found
            if time.monotonic() > end or self.process.poll() is not None:
                self.tell()
                raise AssertionError(f"in vain: {what}" + (", and the program has ended" if self.process.poll() is not None else ""))
            source = GLib.timeout_add(QUIET_MS, lambda: True)
            context.iteration(True)
            GLib.source_remove(source)
            while context.pending() and time.monotonic() < end:  # one look for all that was told meanwhile
                context.iteration(False)

    def look(self, name=None, role=None, state=None, where=None):
        """The first widget that can be seen, of that role and state, whose name begins so."""
        # Each widget costs several calls, and no window is inside another.
        for widget in walk(where or self.program, 1 if role == Role.FRAME else sys.maxsize):
            if (role is None or widget.get_role() == role) and (name is None or widget.get_name().startswith(name)) and (state is None or has(widget, state)):
                return widget
        return None

    def find(self, name=None, role=None, state=None, where=None):
        return self.wait(f"{role.value_nick if role else 'something'} “{name}”", lambda: self.look(name, role, state, where))

    def window(self, title):
        return self.find(title, Role.FRAME)

    def act(self, name, window=None):
        """Calls an action, as win.move, as soon as there is one: of a window GTK shows those that are possible."""
        frame = window or self.look(role=Role.FRAME)

        def call():
            for i in range(frame.get_n_actions()):
                if frame.get_action_name(i) == name:
                    return frame.do_action(i)
            return False
        self.wait(f"the action {name}", call)

    def click(self, name, where=None):
        """Presses a button that can be pressed."""
        button = self.find(name, Role.PUSH_BUTTON, State.SENSITIVE, where)
        assert button.do_action(0), f"{name} cannot be pressed"

    def keys(self, *keys):
        """Presses keys, in the window that has the keyboard."""
        subprocess.run(["xdotool", "key", "--clearmodifiers", *keys], check=True)

    def press_until(self, key, name, steps=100):
        """Goes on with a key, a step at a time, until what begins with that name has the keyboard."""
        for _ in range(steps):
            if self.focused is not None and self.focused.get_name().startswith(name):
                return
            before = self.n_focused
            self.keys(key)
            self.wait(f"{key} to move on from {describe(self.focused) if self.focused else 'nothing'}", lambda: self.n_focused > before)  # noqa: B023
        raise AssertionError(f"{key} never comes to “{name}”")

    def focus(self, title):
        """Gives a window the keyboard, which a window manager does elsewhere."""
        subprocess.run(["xdotool", "search", "--sync", "--onlyvisible", "--name", title, "windowfocus"], check=True, stdout=subprocess.DEVNULL)
        self.wait(f"“{title}” to take the keyboard", lambda: self.look(title, Role.FRAME, State.ACTIVE))

    def tell(self):
        """For whoever reads of a failure."""
        for widget in walk(self.program):
            if widget.get_name():
                print("  ", describe(widget), file=sys.stderr)

    def close(self):
        self.process.terminate()
        return self.process.wait(30)

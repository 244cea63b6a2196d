# SPDX-License-Identifier: GPL-2.0-or-later
"""A wizard of Cluster Administrator, used over AT-SPI."""
from screen import Atspi, Role, State, has, walk


def find_entry(screen, name, where):
    """Returns the editable widget whose name starts with NAME."""
    def look():
        for widget in walk(where):
            if widget.get_name().startswith(name):
                for part in walk(widget):
                    if "EditableText" in part.get_interfaces():
                        return part
        return None

    return screen.wait(f"the entry “{name}”", look)


def fill(screen, name, text, where):
    assert Atspi.EditableText.set_text_contents(find_entry(screen, name, where), text), f"cannot write into “{name}”"


def respond(screen, dialog, name):
    """Presses a button of an AdwMessageDialog. The dialog has each button twice, in a row and in a column, and only the one that is laid out reacts."""
    def look():
        return next((part for part in walk(dialog) if part.get_role() == Role.PUSH_BUTTON and part.get_name().endswith(name)
                     and part.get_extents(Atspi.CoordType.WINDOW).width > 0), None)

    assert screen.wait(f"the button “{name}”", look).do_action(0)


class Wizard:
    """The wizard with this title, once it is open."""

    def __init__(self, screen, title):
        self.screen = screen
        self.title = title
        self.window = screen.window(title)

    def find(self, name, role=None, state=None):
        return self.screen.find(name, role, state, self.window)

    def fill(self, name, text):
        fill(self.screen, name, text, self.window)

    def press(self, key, name):
        """Moves the keyboard focus to the widget NAME, and presses a key there."""
        self.screen.focus(self.title)
        self.screen.press_until("Tab", name)
        self.screen.keys(key)

    def select(self, name):
        row = self.find(name, Role.LIST_ITEM)
        assert row.get_parent().select_child(row.get_index_in_parent()), f"cannot select “{name}”"

    def wait_for_step(self, title):
        def is_current():
            return any(widget.get_name().startswith("Step ") and widget.get_name().endswith(f": {title}")
                       and (has(widget, State.PRESSED) or has(widget, State.CHECKED)) for widget in walk(self.window))

        self.screen.wait(f"the step “{title}”", is_current)

    def click(self, name):
        self.screen.click(name, self.window)

    def next(self, title):
        self.click("Next")
        self.wait_for_step(title)

    def finish(self, verb):
        self.click(verb)
        self.screen.wait(f"“{self.title}” to close", lambda: not self.screen.look(self.title, Role.FRAME), 180)

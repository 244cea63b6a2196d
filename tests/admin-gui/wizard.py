# SPDX-License-Identifier: GPL-2.0-or-later
"""A wizard of Cluster Administrator, used over AT-SPI."""
from screen import LIMIT_S, Atspi, Role, State, has, walk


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
    """Presses a button of an AdwMessageDialog. It has each button twice; only the one that is laid out reacts."""
    def look():
        return next((part for part in walk(dialog) if part.get_role() == Role.PUSH_BUTTON
                     and part.get_name().endswith(name) and part.get_extents(Atspi.CoordType.WINDOW).width > 0), None)

    assert screen.wait(f"the button “{name}”", look).do_action(0)


def walk_frame(widget):
    """Like walk(), but not into the pages of a wizard, which can be long."""
    if widget is not None and has(widget, State.VISIBLE):
        yield widget
        for i in range(widget.get_child_count() if widget.get_role() != Role.SCROLL_PANE else 0):
            yield from walk_frame(widget.get_child_at_index(i))


class Wizard:
    """The wizard with this title, once it is open at its first step."""

    def __init__(self, screen, title, step):
        self.screen = screen
        self.title = title
        self.window = screen.window(title)
        self.wait_for_step(step)

    def find_in_frame(self, what, matches):
        return self.screen.wait(what, lambda: next(filter(matches, walk_frame(self.window)), None))

    def wait_for_step(self, title):
        self.find_in_frame(f"the step “{title}”", lambda widget: widget.get_name().endswith(f": {title}")
                           and (has(widget, State.PRESSED) or has(widget, State.CHECKED)))
        self.page = self.find_in_frame(f"the page “{title}”", lambda widget: widget.get_role() == Role.SCROLL_PANE
                                       and widget.get_name() == title)

    def find(self, name, role=None):
        """Finds a widget on the current page."""
        return self.screen.find(name, role, None, self.page)

    def fill(self, name, text):
        fill(self.screen, name, text, self.page)

    def press(self, key, name):
        """Moves the keyboard focus to the widget NAME, and presses a key there."""
        self.screen.focus(self.title)
        self.screen.press_until("Tab", name)
        self.screen.keys(key)

    def select(self, list_name, name):
        """Selects a row in a list of the current page, and returns it."""
        rows = self.find(list_name, Role.LIST)
        row = self.screen.wait(name, lambda: next((one for one in walk(rows, 1) if name in one.get_name().split()),
                                                  None))
        assert rows.select_child(row.get_index_in_parent()), f"cannot select “{name}”"
        return row

    def click(self, name):
        """Presses a button outside the pages."""
        button = self.find_in_frame(f"the button “{name}”", lambda widget: widget.get_role() == Role.PUSH_BUTTON
                                    and widget.get_name() == name and has(widget, State.SENSITIVE))
        assert button.do_action(0), f"{name} cannot be pressed"

    def next(self, title):
        self.click("Next")
        self.wait_for_step(title)

    def finish(self, verb):
        self.click(verb)
        self.screen.wait(f"“{self.title}” to close", lambda: not self.screen.look(self.title, Role.FRAME), 3 * LIMIT_S)

# SPDX-License-Identifier: GPL-2.0-or-later
"""Cancelling the password dialog ends the login, and the node sees no failed password."""
from screen import Atspi, Role, State
from wizard import fill, respond


def find_password_dialog():
    desktop = Atspi.get_desktop(0)
    programs = (desktop.get_child_at_index(i) for i in range(desktop.get_child_count()))
    return next((one for one in programs if one is not None and one.get_name() == "cluster-askpass"), None)


def run(screen, lab):
    screen.click("Connect to a Cluster")
    window = screen.window("Connect to a Cluster")
    fill(screen, "Host", "nobody@n1", window)
    screen.click("Connect", window)
    respond(screen, screen.wait("the password dialog", find_password_dialog), "Cancel")
    screen.find("Connect", Role.PUSH_BUTTON, State.SENSITIVE, window)
    assert not screen.look("Login to", where=window), "a cancelled login is shown as an error"
    assert "Failed " not in lab.on("n1", "journalctl", "--no-pager", "--identifier=sshd", "--identifier=sshd-session")
    screen.click("Cancel", window)

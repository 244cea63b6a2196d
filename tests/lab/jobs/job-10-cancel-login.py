# SPDX-License-Identifier: GPL-2.0-or-later
"""Cancelling the password dialog ends the login, and the node sees no failed password."""
from screen import Role, State, walk
from wizard import fill, respond


def find_password_dialog(screen):
    """It is a window of the Administrator, not of cluster-askpass."""
    return next((one for one in walk(screen.program, 1) if one.get_name().startswith("Password Required")), None)


def run(screen, lab):
    screen.click("Connect to a Cluster")
    window = screen.window("Connect to a Cluster")
    fill(screen, "Host", "nobody@n1", window)
    screen.click("Connect", window)
    respond(screen, screen.wait("the password dialog", lambda: find_password_dialog(screen)), "Cancel")
    screen.find("Connect", Role.PUSH_BUTTON, State.SENSITIVE, window)
    assert not screen.look("Login to", where=window), "a cancelled login is shown as an error"
    assert "Failed " not in lab.on("n1", "journalctl", "--no-pager", "--identifier=sshd", "--identifier=sshd-session")
    screen.click("Cancel", window)

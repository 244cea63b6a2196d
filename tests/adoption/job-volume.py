# SPDX-License-Identifier: GPL-2.0-or-later
"""Adopts a service of n1 onto a volume while the window is connected to n3, and then changes the volume."""
from screen import Role
from wizard import Wizard, fill

UNIT = "[Service]\nExecStart=/bin/busybox httpd -f -p 8001 -h /srv/wiki\n[Install]\nWantedBy=multi-user.target\n"


def choose(screen, title, row, key):
    """Changes a combo row to its first or last entry."""
    screen.focused = None  # it may be in a window that has closed
    screen.focus(title)
    screen.press_until("Tab", row)
    before = screen.n_focused
    screen.keys("space")
    screen.wait("the list to open", lambda: screen.n_focused > before)
    screen.keys(key, "Return")


def adopt(screen, lab):
    screen.act("win.adopt")
    wizard = Wizard(screen, "Adopt a Running Service", "Service")
    choose(screen, wizard.title, "Node", "Home")
    wizard.find("wiki.service", Role.CHECK_BOX)
    wizard.press("space", "wiki.service")
    wizard.next("Findings")
    wizard.find("Data, /srv/wiki")
    wizard.next("Settings")
    screen.keys("Tab")  # an entry row does not announce its focus
    wizard.press("space", "Replicated volume")
    wizard.fill("Pool of n1", "vg0")
    wizard.fill("Pool of n2", "full")
    wizard.next("Review")
    wizard.find("Node “n2” cannot hold the volume: The pool is full")
    assert "full" not in lab.on("n1", "cluster", "node", "show", "n2", "-g", "Attributes")
    wizard.click("Back")
    wizard.wait_for_step("Settings")
    wizard.fill("Pool of n2", "vg1")
    wizard.next("Review")
    assert "Create a replicated volume of 1408M on n1, n2" in wizard.find("• Create ").get_name()
    assert "vg1" in lab.on("n1", "cluster", "node", "show", "n2", "-g", "Attributes")

    (lab.shared / "slow").touch()
    wizard.click("Adopt")
    for window in (wizard.window, screen.window("lab")):
        screen.find("Copying the data of “wiki” to its volume: 40%", Role.PROGRESS_BAR, where=window)
    (lab.shared / "slow").unlink()
    screen.wait("the wizard to close", lambda: not screen.look(wizard.title, Role.FRAME), 180)
    # The standby reports its copy at its next check.
    screen.wait("two copies", lambda: '"healthy"' in lab.on("n1", "cluster", "volume", "show", "wiki", "--json"))
    screen.wait("the bar to go", lambda: not screen.look("Copying the data", Role.PROGRESS_BAR))


def grow(screen, lab):
    window = screen.begin("grow-volume", "Grow Volume", "wiki-volume")
    fill(screen, "New Size", "2G", window)
    screen.find("cluster -H n3 volume grow wiki 2G", where=window)
    screen.click("Grow", window)
    screen.wait("the window to close", lambda: not screen.look("Grow Volume", Role.FRAME))
    assert "2G" in lab.on("n1", "cluster", "resource", "show", "wiki-volume")


def replace(screen, lab):
    window = screen.begin("replace-copy", "Replace Copy", "wiki-volume")
    screen.find("Give up the copy on n2, and make a new one on n2", where=window)
    choose(screen, "Replace Copy", "Node for the New Copy", "End")
    screen.find("Give up the copy on n2, and make a new one on n3", where=window)
    fill(screen, "Its Pool", "full", window)
    screen.find("Node “n3” cannot hold the volume", where=window)
    fill(screen, "Its Pool", "vg3", window)
    screen.find("cluster -H n3 volume pool n3 vg3\ncluster -H n3 volume replace wiki n2 n3", where=window)
    screen.click("Replace", window)
    screen.wait("the window to close", lambda: not screen.look("Replace Copy", Role.FRAME))
    assert (lab.shared / "replaced").read_text() == "{'node': <'n2'>, 'new-node': <'n3'>}"
    owners = lab.on("n1", "cluster", "resource", "show", "wiki-volume", "-g", "PossibleOwners")
    assert "n3" in owners and "n2" not in owners, owners
    assert "vg3" in lab.on("n1", "cluster", "node", "show", "n3", "-g", "Attributes")


def run(screen, lab):
    for node in ("n1", "n2"):
        lab.on(node, "sh", "-ec", 'mkdir /srv/wiki; echo hello >/srv/wiki/index.html; '
               'printf %s "$0" >/etc/systemd/system/wiki.service; systemctl enable --now wiki', UNIT)
    adopt(screen, lab)
    grow(screen, lab)
    replace(screen, lab)

# SPDX-License-Identifier: GPL-2.0-or-later
"""n3 loses power while it runs “web”. One click on the overview opens a confirmation that says where it will start."""
import re

from screen import Role
from wizard import fill

LOSS_S = 180


def run(screen, lab):
    lab.on("n1", "cluster", "group", "set", "web", "AllowUnfencedTakeover=no")
    screen.select("lab, ")
    screen.find("web on n3: Online", Role.PUSH_BUTTON)
    lab.kill("n3")
    screen.wait_for_row("n3", "Unclean", LOSS_S)
    screen.wait_for_row("lab", "Critical")
    screen.find("web on n3: Blocked", Role.PUSH_BUTTON)
    screen.click("Confirm Node Is Down", screen.find("Critical, Node “n3” is unclean", Role.LIST_ITEM))

    question = screen.window("Confirm Node Is Down: n3")
    node = re.search(r"on (n\d)", screen.find("“web” will run on ", Role.LABEL, where=question).get_name())[1]
    fill(screen, "To confirm", "lab", question)
    screen.click("Confirm Node Is Down", question)
    screen.find(f"web on {node}: Online", Role.PUSH_BUTTON)
    screen.find("n3, Down", Role.PUSH_BUTTON)
    assert "10.77.1.100" in lab.on(node, "ip", "address")

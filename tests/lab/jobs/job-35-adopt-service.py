# SPDX-License-Identifier: GPL-2.0-or-later
"""Adopts nginx with the keyboard alone, as a clone with an address, and hands both back in one action.

The server keeps its process throughout.
"""
from screen import Role, State
from wizard import Wizard, respond

ADDRESS = "10.77.1.101"
NODES = ("n1", "n2", "n3")


def advance(screen, wizard, step):
    wizard.find_in_frame("Next", lambda one: one.get_name() == "Next" and one.get_state_set().contains(State.SENSITIVE))
    screen.keys("ctrl+Next")
    wizard.wait_for_step(step)


def adopt(screen):
    screen.focus("lab")
    screen.keys("ctrl+n")
    Wizard(screen, "New Application", "Template").press("Return", "Adopt a Running Service")
    screen.focused = None  # its window closes
    wizard = Wizard(screen, "Adopt a Running Service", "Service")
    wizard.find("nginx.service", Role.CHECK_BOX)
    wizard.press("space", "nginx.service")
    advance(screen, wizard, "Findings")
    wizard.find("Ports, 80/tcp")
    wizard.find("Health check, http://")
    advance(screen, wizard, "Settings")
    screen.keys("Tab")  # an entry row does not announce its focus
    screen.keys(*("period" if sign == "." else sign for sign in ADDRESS))
    wizard.press("space", "Each node keeps its own")
    wizard.press("space", "Run on every node")
    advance(screen, wizard, "Review")
    screen.find("Adopt", Role.PUSH_BUTTON, State.SENSITIVE, wizard.window)
    command = wizard.find("cluster ", Role.LABEL).get_name()
    assert command.endswith(f" nginx.service --node=n1 --address={ADDRESS} --data=none --group=nginx --clone"), command
    screen.keys("alt+a")
    screen.wait("the wizard to close", lambda: not screen.look(wizard.title, Role.FRAME), 180)


def hand_back(screen):
    window = screen.begin("hand-back", "Hand Back", "nginx")
    plan = screen.find("• Delete group “nginx-addresses”", Role.LABEL, where=window).get_name()
    assert "Delete group “nginx”" in plan, plan
    screen.click("Hand Back", window)
    report = screen.find("Handed Back", Role.DIALOG)
    respond(screen, report, "Close")


def run(screen, lab):
    def get_process():
        return lab.on("n1", "systemctl", "show", "nginx", "--property=MainPID", "--value")

    lab.on("n1", "systemctl", "enable", "--now", "nginx")
    process = get_process()
    screen.select("lab, ")
    adopt(screen)
    assert lab.on("n1", "cluster", "group", "show", "nginx", "-g", "State") == "online"
    owner = lab.on("n1", "cluster", "group", "show", "nginx-addresses", "-g", "OwnerNode")
    hand_back(screen)
    assert "nginx" not in lab.on("n1", "cluster", "group", "list", "-g", "Name")
    assert get_process() == process
    assert ADDRESS in lab.on(owner, "ip", "address")
    for node in NODES:
        lab.on(node, "systemctl", "disable", "--now", "nginx")

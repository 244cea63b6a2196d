# SPDX-License-Identifier: GPL-2.0-or-later
"""The headline and the sidebar show the worst problem. Its row gives the cause, and its button solves it."""
from screen import Role


def wait_for_headline(screen, severity, text):
    screen.wait_for_row("lab", severity)
    # The headline is the first label of the page that is in the form of a problem.
    forms = ("Node “", "Group “", "Fencing is ", "The cluster is ")
    screen.wait(f"the headline “{text}”", lambda: screen.look(forms, Role.LABEL).get_name() == text)


def run(screen, lab):
    screen.select("lab, ")
    wait_for_headline(screen, "Warning", "Fencing is not configured")

    lab.on("n1", "cluster", "group", "create", "builds")
    lab.on("n1", "cluster", "resource", "create", "runner", "--group=builds", "--type=generic-application",
           "CommandLine=/missing/runner", "RestartAction=none", "RetryPeriodOnFailureMs=0")
    lab.on("n1", "cluster", "group", "online", "builds", "--no-wait")
    wait_for_headline(screen, "Error", "Group “builds”: Failed")
    row = screen.find("Error, Group “builds”: Failed, “runner”: ", Role.LIST_ITEM)
    assert "/missing/runner" in row.get_name() and "cluster resource" not in row.get_name(), row.get_name()
    screen.click("Bring Group Online", row)
    screen.wait("a second attempt", lambda: lab.on("n1", "cluster", "events", "--json").count('"resource-failed"') > 1)
    lab.on("n1", "cluster", "group", "offline", "builds")
    wait_for_headline(screen, "Warning", "Fencing is not configured")

    lab.on("n1", "cluster", "group", "move", "web", "n3")
    lab.on("n1", "cluster", "node", "pause", "n2")
    screen.find("web on n2: Node Paused", Role.PUSH_BUTTON)
    screen.click("Resume", screen.find("Warning, Node “n2”: Paused", Role.LIST_ITEM))
    screen.find("web on n2: Standby", Role.PUSH_BUTTON)

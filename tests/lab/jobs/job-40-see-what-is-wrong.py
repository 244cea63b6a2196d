# SPDX-License-Identifier: GPL-2.0-or-later
"""The headline and the sidebar show the worst problem. Its row gives the cause, and its button solves it."""
from screen import Role


def wait_for_problem(screen, severity, text):
    screen.wait_for_row("lab", severity)
    screen.find(f"{severity}, {text}", Role.LIST_ITEM)


def run(screen, lab):
    screen.select("lab, ")
    wait_for_problem(screen, "Warning", "Fencing is not configured")

    lab.on("n1", "cluster", "group", "create", "builds")
    lab.on("n1", "cluster", "resource", "create", "runner", "--group=builds", "--type=generic-application",
           "CommandLine=/missing/runner", "RestartAction=none", "RetryPeriodOnFailureMs=0")
    lab.on("n1", "cluster", "group", "online", "builds", "--no-wait")
    wait_for_problem(screen, "Critical", "Group “builds” has failed")
    row = screen.find("Critical, Group “builds” has failed", Role.LIST_ITEM)
    assert "cluster resource" not in row.get_name(), row.get_name()
    screen.wait("the cause on the same card", lambda: "/missing/runner" in row.get_name())
    screen.click("Bring Group Online", row)
    screen.wait("a second attempt", lambda: lab.on("n1", "cluster", "events", "--json").count('"resource-failed"') > 1)
    lab.on("n1", "cluster", "group", "offline", "builds")
    wait_for_problem(screen, "Warning", "Fencing is not configured")

    lab.on("n1", "cluster", "group", "move", "web", "n3")
    lab.on("n1", "cluster", "node", "pause", "n2")
    screen.find("n2, Paused", Role.PUSH_BUTTON)
    screen.click("Resume", screen.find("Warning, Node “n2” is paused", Role.LIST_ITEM))
    screen.click("Resume", screen.window("Resume: n2"))
    screen.find("n2, Up", Role.PUSH_BUTTON)

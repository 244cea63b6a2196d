# SPDX-License-Identifier: GPL-2.0-or-later
"""Sets up fencing. A wrong password leaves nothing behind. With the right one, the overview loses its warning."""
from screen import Role
from wizard import Wizard

NODES = ("n1", "n2", "n3")


def run(screen, lab):
    power = lab.shared / "power"
    power.mkdir()
    (power / "mode").write_text("well\n")
    for node in NODES:
        (power / f"outlet-{node}.is").write_text("on\n")

    screen.select("lab, ")
    row = screen.find("Warning, Fencing is not configured", Role.LIST_ITEM)
    screen.click("Set Up Fencing", row)
    wizard = Wizard(screen, "Set Up Fencing", "Agent")
    wizard.fill("Search", "fence_lab")
    screen.find("Fence agent for machines of the lab", where=wizard.select("Fence Agents", "fence_lab"))
    wizard.next("Parameters")
    wizard.fill("Password", "wrong")
    wizard.next("Nodes")
    for node in NODES:
        wizard.fill(f"Plug of {node}", f"outlet-{node}")
    wizard.fill("Name", "switch")
    wizard.next("Test")
    wizard.click("Create")
    wizard.find("n1, Fence device “switch” failed")
    wizard.find_in_frame("the end of the test", lambda widget: widget.get_name().startswith("The test for n1 failed"))
    assert lab.on("n1", "cluster", "fence", "list", "-g", "Name") == ""

    for step in ("Nodes", "Parameters"):
        wizard.click("Back")
        wizard.wait_for_step(step)
    wizard.fill("Password", "hush")
    wizard.next("Nodes")
    wizard.next("Test")
    wizard.finish("Create")

    screen.select("lab, ")
    screen.wait("the warning to go", lambda: not screen.look("Fencing is ", Role.LABEL))
    assert lab.on("n1", "cluster", "cluster", "show", "-g", "FencingState") == "protected"
    assert "outlet-n2" in lab.on("n1", "cluster", "fence", "show", "switch", "-g", "Plugs")

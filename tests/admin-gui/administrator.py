# SPDX-License-Identifier: GPL-2.0-or-later
"""Cluster Administrator on a screen: its tree, its pages, its questions."""
from screen import LIMIT_S, Role, Screen

FOLDED = ("Drills and Updates", "Configuration History", "Fence Devices", "Alerts", "Networks", "Network Interfaces", "Resource Types")


class Administrator(Screen):
    """The program, once it shows the cluster of that name."""

    def __init__(self, command, cluster, **environment):
        super().__init__(command, **environment)
        try:
            self.window(cluster)
            self.tree = self.find("Clusters and their objects", Role.LIST)
        except BaseException:
            self.close()
            raise

    def wait_for_row(self, name, state, seconds=LIMIT_S):
        """The row of an object in the tree says so."""
        self.wait(f"“{name}” to be “{state}”", lambda: self.look(f"{name}, {state}", Role.LIST_ITEM, where=self.tree), seconds)

    def select(self, name):
        """Chooses a row of the tree, and waits for its page."""
        if name in FOLDED:
            self.tree.select_child(self.find("More", Role.LIST_ITEM, where=self.tree).get_index_in_parent())
        row = self.find(name, Role.LIST_ITEM, where=self.tree)
        assert self.tree.select_child(row.get_index_in_parent()), f"{name} cannot be selected"
        self.window(name.split(",")[0])

    def begin(self, action, verb, name):
        """Calls an action that asks first, and gives its question."""
        self.act(f"win.{action}")
        return self.window(f"{verb}: {name}")

#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""The table "Who may call what" in docs/dbus.md agrees with the method table of the service."""
import pathlib
import re
import unittest

SOURCE = pathlib.Path(__file__).resolve().parents[2]
ROW = r'^(?!PEER)\w+_METHOD \("[\w.]+\.(\w+)", "(\w+)", "[^"]*", (\w+),'


def read_methods(table):
    """Maps Interface.Method to its right."""
    return {f"{interface}.{method}": right.lower() for interface, method, right in re.findall(ROW, table, re.M)}


def read_manual(page):
    """Lists the names in the table with their rights."""
    section = page.split("## Who may call what\n")[1].split("\n## ")[0]
    rows = re.findall(r"^\| (?:org\.cluster\.(\w+)|None) \| (.*) \|$", section, re.M)
    return [(name, right or "none") for right, names in rows for name in names.split(", ")]


def compare(methods, listed):
    """A name with its interface takes precedence over the plain name."""
    rights = dict(listed)
    used = set()
    for method, right in methods.items():
        name = method if method in rights else method.split(".")[1]
        used.add(name)
        if rights.get(name) != right:
            yield f"{method} needs {right}, and the manual says {rights.get(name, 'nothing')}"
    for name in rights:
        if name not in used:
            yield f"{name} is no method"
        if [one for one, _right in listed].count(name) > 1:
            yield f"{name} is listed twice"


class Rights(unittest.TestCase):
    def test_the_manual_has_the_right_of_every_method(self):
        table = (SOURCE / "service/model/cs-method-table.h").read_text()
        methods = read_methods(table)
        self.assertEqual(len(methods), len(re.findall(r"^(?!PEER)\w+_METHOD \(", table, re.M)))
        self.assertEqual(list(compare(methods, read_manual((SOURCE / "docs/dbus.md").read_text()))), [])

    def test_each_kind_of_difference_is_found(self):
        methods = {"Group.Delete": "configure", "Alert.Delete": "administer", "Resource.Sync": "configure"}
        listed = [("Delete", "configure"), ("Gone", "view"), ("Delete", "configure")]
        self.assertEqual(list(compare(methods, listed)),
                         ["Alert.Delete needs administer, and the manual says configure",
                          "Resource.Sync needs configure, and the manual says nothing",
                          "Delete is listed twice", "Gone is no method"])


if __name__ == "__main__":
    unittest.main()

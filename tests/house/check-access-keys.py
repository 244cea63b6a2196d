#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Checks that no two entries of a menu of Cluster Administrator have the same access key, in any language of po/LINGUAS.

usage: check-access-keys.py ROOT
"""
import pathlib
import re
import sys
import typing

SCOPES = ["CLUSTER", "NODE", "GROUP", "RESOURCE", "FENCE_DEVICE", "RESOURCE_TYPE", "NETWORK", "INTERFACE", "ALERT"]
TEXT = r'"((?:[^"\\]|\\.)*)"'


class Entry(typing.NamedTuple):
    label: str
    name: str
    inverse: str
    scope: set


def look_up(pattern, text, otherwise=""):
    found = re.search(pattern, text)
    return found[1] if found else otherwise


def read_actions(root):
    """(menu, entry) of each row of the table of actions."""
    table = "".join(path.read_text() for path in sorted(root.glob("admin-gui/actions/admin-actions*.c")))
    for row in re.findall(r"^  \{\n(.*?)^  \},$", table, re.MULTILINE | re.DOTALL):
        scope = set(look_up(r"\.scope = ([A-Z_| ]+)", row).replace(" ", "").split("|"))
        yield look_up(r"\.menu = ADMIN_MENU_(\w+)", row, "MAIN"), Entry(look_up(rf"\.label = N_ ?\({TEXT}\)", row), look_up(rf"\.name = {TEXT}", row),
                                                                        look_up(rf"\.inverse = {TEXT}", row), scope)


def read_others(root):
    """What is in the menus whatever is selected."""
    text = (root / "admin-gui/actions/admin-action-menu.c").read_text()
    for menu, label in re.findall(rf"append\w* \((\w+), _ ?\({TEXT}\)", text):
        yield menu.upper() if menu in ("cluster", "configuration", "data", "more", "quorum") else "MAIN", Entry(label, label, "", set(SCOPES))


def read_catalogue(path):
    """The translations, by what they are of."""
    texts = {}
    for original, translated in re.findall(r'^msgid ((?:".*"\n)+)msgstr ((?:".*"\n)+)', path.read_text(), re.MULTILINE):
        texts["".join(re.findall(r'"(.*)"', original))] = "".join(re.findall(r'"(.*)"', translated))
    return texts


def is_shown(entry, scope):
    """Whether it may be there when an object of the scope is selected."""
    return scope in entry.scope or ("BELOW" in entry.scope and ("CLUSTER" in entry.scope or scope == "RESOURCE"))


def find_twins(entries, texts):
    """What takes an act back is there when that is not, and may have the same key."""
    for scope in SCOPES:
        keys = {}
        for entry in entries:
            text = entry.label if texts is None else texts.get(entry.label)
            # A label that is not translated yet must not fail the check. The English labels are checked by themselves.
            if not is_shown(entry, scope) or not text:
                continue
            for other, other_text in keys.setdefault(look_up("_(.)", text, text).lower(), []):
                if entry.inverse != other.name and other.inverse != entry.name:
                    yield f"“{other_text}” and “{text}” have the same access key"
            keys[look_up("_(.)", text, text).lower()].append((entry, text))


def main():
    root = pathlib.Path(sys.argv[1]).resolve()
    menus = {}
    for menu, entry in [*read_actions(root), *read_others(root)]:
        menus.setdefault(menu, []).append(entry)
    if "" in {entry.label for entries in menus.values() for entry in entries} or len(menus) != 7:
        print("the menus are not read as they are written: this test must be changed, too")
        return 1
    problems = {f"{path.name}: {twin}" for path in [pathlib.Path("English"), *sorted((root / "po").glob("*.po"))]
                for entries in menus.values() for twin in find_twins(entries, read_catalogue(path) if path.suffix else None)}
    print("\n".join(sorted(problems)))
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())

# SPDX-License-Identifier: GPL-2.0-or-later
"""Sets up the backups of the group wiki, sees one fail, and restores a file and the whole group."""
import getpass
import re

from screen import Role, walk
from wizard import fill, respond


def agree(screen, heading, line, verb):
    dialog = screen.find(heading, Role.DIALOG)
    screen.wait(f"“{line}” in the plan", lambda: any(line in part.get_name() for part in walk(dialog)))
    respond(screen, dialog, verb)


def set_up(screen, lab, window):
    fill(screen, "Repository", "/srv/vault", window)
    screen.click("Set Up", window)
    agree(screen, "Carry out", "No snapshot of /srv/wiki", "Apply")
    password = screen.wait("the password", lambda: next(
        (part.get_name() for part in walk(window) if re.fullmatch(r"(\w{5}-){4}\w{5}", part.get_name())), None))
    screen.find("Backed up", where=window)
    fill(screen, "Your Copy", password, window)
    screen.click("Confirm", window)
    screen.find("That password opens the repository", where=window)
    history = lab.on("n1", "cluster", "config", "log", "--json")
    for verb in ("set", "confirm"):
        assert f"backup {verb} by {getpass.getuser()}@" in history, history


def plan(lab):
    """The command's plans change nothing."""
    for line, *words in (("Keep these", "run"), ("verify it", "test"), ("as root on n1", "exec", "touch", "/root/ran")):
        assert line in lab.on("n1", "cluster", "backup", words[0], "--plan", "wiki", *words[1:])
    assert "ran" not in lab.on("n1", "ls", "/root").split()
    assert len(lab.on("n1", "cluster", "backup", "list", "wiki", "--no-legend").splitlines()) == 1


def fail(screen, lab, window):
    lab.on("n1", "mv", "/srv/vault", "/srv/away")
    screen.click("Back Up Now", window)
    screen.find("The last backup has failed", where=window)
    lab.on("n1", "mv", "/srv/away", "/srv/vault")
    screen.click("Back Up Now", window)
    screen.find("Saved the backup", where=window)


def restore(screen, lab, window):
    lab.on("n1", "sh", "-c", "echo second >/srv/wiki/index.html")
    fill(screen, "Path in the backup", "/srv/wiki/index.html", window)
    fill(screen, "Target directory", "/root/found", window)
    screen.click("Restore Files", window)
    agree(screen, "Carry out", "into /root/found on n1", "Restore")
    screen.find("Restored /root/found/index.html", where=window)
    assert lab.on("n1", "cat", "/root/found/index.html", "/srv/wiki/index.html").split() == ["first", "second"]
    screen.click("Restore Whole Group", window)
    agree(screen, "Replace the Data", "Its present files are kept", "Restore")
    screen.find("Group “wiki” is online with the data", where=window)
    assert lab.on("n1", "cat", "/srv/wiki/index.html") == "first"


def run(screen, lab):
    screen.select("wiki, ")
    window = screen.begin("backups", "Backups", "wiki")
    set_up(screen, lab, window)
    plan(lab)
    fail(screen, lab, window)
    restore(screen, lab, window)

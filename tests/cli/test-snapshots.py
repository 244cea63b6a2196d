#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""A cluster in a file: saved, looked at without the service, compared, and given to Cluster Administrator."""
import os
import stat
import unittest

from cluster_case import LIMIT_S, ClusterCase


class Snapshots(ClusterCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.file = cls.log.parent / "now.cluster-snapshot"

    def setUp(self):
        self.check_line(f"snapshot save {self.file}")

    def look(self, line, code=0):
        """Without a bus: nothing but the file answers."""
        return self.check_line(f"snapshot show {self.file} {line}", code, CLUSTER_BUS_ADDRESS="unix:path=/nonexistent")

    def test_shows_what_the_cluster_showed(self):
        self.assertEqual(stat.S_IMODE(self.file.stat().st_mode), 0o600)
        for line in ("group list -o wide", "resource show web", "node list", "type show generic-application", "quorum show", "cluster show -g Name",
                     "events", "config export", "group list --problems -g Name"):
            with self.subTest(line):
                self.assertEqual(self.look(line), self.check_line(line))
        self.assertEqual(self.look("events SQL -n 1"), self.look("events --after=1"))
        self.assertEqual(self.look("events Files"), "")
        shown = self.look("").splitlines()
        self.assertRegex(shown[0], r"^Finance  quorum \(3 of 3 votes\) .* snapshot from \d\d:\d\d:\d\d$")
        self.assertIn("  ● A                       up", shown)
        self.assertEqual(self.look("check", 2), self.check_line("check", 2))

    def test_can_be_looked_at_only(self):
        before = len(self.calls())
        for line in ("online Web", "group create x", "group delete SQL --yes", "operation list", "database show", "explain", "help", f"snapshot save {self.file}"):
            with self.subTest(line):
                self.assertIn(self.run_line(f"snapshot show {self.file} {line}")[0], (2, 5))
        self.look("config export SQL", 5)
        self.look("frobnicate", 2)
        self.assertEqual(len(self.calls()), before)

    def test_differences(self):
        later = self.file.with_name("later.cluster-snapshot")
        self.assertEqual(self.check_line(f"snapshot diff {self.file}"), "")
        self.assertEqual(self.check_json(f"snapshot diff {self.file}")["items"], [])
        self.check_line("online Web")
        self.assertEqual(self.check_line(f"snapshot diff {self.file}", 1), "group/Web State: offline -> online\n")
        self.check_line(f"snapshot save {later}")
        self.check_line("offline Web")
        self.assertEqual(self.check_line(f"snapshot diff {later} {self.file}", 1), "group/Web State: online -> offline\n")
        item, = self.check_json(f"snapshot diff {self.file} {later}", 1)["items"]
        self.assertEqual(item, {"object": {"kind": "group", "id": "0000000000000003", "name": "Web"}, "change": "changed",
                                "properties": [{"property": "state", "private": False, "before": "offline", "after": "online"}]})

    def test_new_and_gone(self):
        text = self.file.read_text()
        other = self.file.with_name("other.cluster-snapshot")
        other.write_text(text.replace("/org/cluster/fence_device/1", "/org/cluster/fence_device/2").replace("'ipmi-b'", "'\\u001b[31m'"))
        self.assertEqual(self.check_line(f"snapshot diff {self.file} {other}", 1).splitlines(), ["fence/\\u001b[31m: added", "fence/ipmi-b: removed"])
        self.assertEqual([item["change"] for item in self.check_json(f"snapshot diff {self.file} {other}", 1)["items"]], ["new", "gone"])
        # An object at the place of another kind, which no service ever says.
        other.write_text(text.replace("/org/cluster/fence_device/1", "/org/cluster/node/9"))
        self.assertIn("/org/cluster/node/9: added", self.check_line(f"snapshot diff {self.file} {other}", 1))
        self.assertEqual(len(self.check_json(f"snapshot diff {self.file} {other}", 1)["items"]), 2)

    def test_no_snapshot(self):
        wrong = self.file.with_name("wrong")
        wrong.write_text("{'format': <uint32 99>}")
        for line in (f"snapshot show {wrong}", f"snapshot diff {self.file} {wrong}", f"snapshot open {wrong}", "snapshot show /does/not/exist"):
            self.check_line(line, 2)
        self.assertIn("newer version", self.run_line(f"snapshot show {wrong}")[2])
        self.check_line("snapshot save /does/not/exist", 1)

    def test_opens_in_the_administrator(self):
        program, told = self.file.with_name("cluster-administrator"), self.file.with_name("told")
        os.mkfifo(told)
        program.unlink()
        program.write_text(f"""#!/bin/sh\ntimeout {LIMIT_S} sh -c 'echo "$1" >{told}' - "$*"\n""")
        program.chmod(0o700)
        self.check_line(f"snapshot open {self.file}", DISPLAY=":99")
        self.assertEqual(told.read_text(), f"{self.file}\n")
        self.assertIn("No graphical session", self.run_line(f"snapshot open {self.file}", DISPLAY="", WAYLAND_DISPLAY="")[2])
        program.unlink()
        code, _, talk = self.run_line(f"snapshot open {self.file}", PATH=str(self.file.parent))
        self.assertEqual(code, 5)
        self.assertIn("not installed on this machine", talk)

    def test_completion(self):
        def complete(*words):
            return self.run_words("--complete", str(len(words) - 1), *words, CLUSTER_COMPLETION_MS="20000")[1].split("\n")[:-1]

        self.assertEqual(complete("cluster", "snapshot", "s"), ["save", "show"])
        self.assertEqual(complete("cluster", "snapshot", "show", ""), [":files"])
        words = complete("cluster", "snapshot", "show", str(self.file), "")
        self.assertIn("group", words)
        self.assertFalse({"online", "database", "undo"} & set(words))
        self.assertEqual(complete("cluster", "snapshot", "show", str(self.file), "group", ""), ["list", "show"])
        self.assertEqual(complete("cluster", "snapshot", "show", str(self.file), "group", "show", "SQL"), ["SQL", "SQL Server"])


if __name__ == "__main__":
    unittest.main(verbosity=1)

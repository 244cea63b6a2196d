#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""The command over ssh: -H, -C and the saved connections, with a program in place of ssh that logs in to this machine."""
import json
import os
import pathlib
import shlex
import signal
import subprocess
import unittest

from cluster_case import COMMAND, LIMIT_S, SOURCE, ClusterCase

HELPER = pathlib.Path("/usr/lib/polkit-1/polkit-agent-helper-1")
CANCELLED = "registered\norg.freedesktop.PolicyKit1.Error.Cancelled\n"


class Remote(ClusterCase):
    def setUp(self):
        self.root = self.log.parent
        self.logins = self.root / "logins"
        self.logins.write_text("")
        (self.root / "cluster" / "connections.conf").unlink(missing_ok=True)

    @classmethod
    def environment(cls, **more):
        # This machine has no bus: what works went through ssh.
        return super().environment(**{"CLUSTER_BUS_ADDRESS": "unix:path=/nonexistent/bus", **more})

    def hosts(self):
        """Whom ssh was asked for since the test began, or since the last time."""
        hosts = self.logins.read_text().split()
        self.logins.write_text("")
        return hosts

    def test_verbs(self):
        for way in ("-H good", "--host=anna@good", "-H plain"):
            self.assertEqual(self.check_json(f"{way} group list")["document"], "group-list")
        self.check_line("-H good status")
        self.check_line("group online Files -H good")
        self.assertEqual(self.last_call("Group.Online")[0], "/org/cluster/group/0000000000000002")
        self.check_line("-H good group show None", 3)
        self.check_line("status", 9)

    def follow_and_cut(self, *words):
        """Reads the first line of what is followed, then cuts its connection: (what is still followed, that line)."""
        stream = subprocess.Popen([COMMAND, "-H", "good,192.0.2.9", *words, "--json=lines"], stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True,
                                  env=self.environment())
        self.addCleanup(self.end_stream, stream)
        first = json.loads(stream.stdout.readline())
        subprocess.run(["pkill", "-KILL", "-P", str(stream.pid), "cluster-bridge"], check=True)
        self.assertEqual(stream.stderr.readline(), "Lost the connection to good\n")
        return stream, first

    def test_events_go_on_from_another_node(self):
        stream, first = self.follow_and_cut("events", "-f")
        self.assertEqual([first["event"]["id"]] + [json.loads(stream.stdout.readline())["event"]["id"] for _ in range(2)], [1, 2, 3])
        self.assertEqual(self.hosts(), ["good", "192.0.2.9"])

    def test_status_goes_on_from_another_node(self):
        stream, first = self.follow_and_cut("status", "--follow")
        self.assertEqual((first["document"], json.loads(stream.stdout.readline())["document"]), ("status", "status"))
        self.assertEqual(self.hosts(), ["good", "192.0.2.9"])

    def test_each_failure_says_what_to_do(self):
        for host, words in {"dead": "powered on", "unknown": "Check the spelling", "stranger": "check the key", "closed": "Login to “closed” failed",
                            "bare": "Install Cluster Server", "busless": "systemctl status dbus"}.items():
            code, _, talk = self.run_line(f"-H {host} status")
            self.assertEqual(code, 9, host)
            self.assertIn(words, talk)
            self.assertIn(host, talk)

    def test_contradictions(self):
        self.check_line("-H good -C finance status", 2)
        self.check_line("-H good --demo status", 2)
        self.check_line("-H '' status", 2)
        self.check_line("-H good, status", 2)
        self.check_line("-H good --bus-address=unix:path=/x status", 2)

    def test_the_next_node_is_used(self):
        self.check_line("-H dead,stranger,anna@good status")
        self.assertEqual(self.hosts(), ["dead", "stranger", "anna@good"])
        code, _, talk = self.run_line("-H dead,unknown status")
        self.assertEqual(code, 9)
        self.assertIn("None of the cluster's 2 addresses", talk)

    def test_saved_connections(self):
        self.check_line("-C finance status", 3)
        self.check_line("connection add finance dead", 9)
        self.assertEqual(self.check_json("connection list")["items"], [])
        self.check_line("connection add finance anna@good dead")
        self.check_line("connection add 'a[b' good", 2)
        (item,) = self.check_json("connection list")["items"]
        self.assertEqual((item["name"], item["hosts"], item["last_host"]), ("finance", ["anna@good", "dead"], "anna@good"))
        self.assertEqual(item["addresses"], ["192.0.2.1"])
        self.assertIn("anna@good, dead", self.run_line("connection list")[1])
        self.check_line("-C finance status")
        self.assertEqual(self.run_line("status", CLUSTER_CONNECTION="finance")[0], 0)
        self.check_line("connection remove finance")
        self.check_line("connection remove finance", 3)

    def test_a_saved_connection_begins_where_it_worked(self):
        self.check_line("connection add finance dead good")
        self.hosts()
        self.check_line("-C finance status")
        self.assertEqual(self.hosts(), ["good"])

    def test_learned_addresses_are_used(self):
        self.check_line("connection add finance anna@good")
        file = self.root / "cluster" / "connections.conf"
        file.write_text(file.read_text().replace("good", "dead"))
        self.hosts()
        self.check_line("-C finance status")
        self.assertEqual(self.hosts(), ["anna@dead", "anna@192.0.2.1"])

    def test_what_others_wrote_stays(self):
        self.check_line("connection add finance good")
        file = self.root / "cluster" / "connections.conf"
        file.write_text(file.read_text() + "Colour=red\n")
        self.check_line("connection add finance anna@good")
        self.assertIn("Colour=red", file.read_text())

    def start_polkit(self):
        polkit = subprocess.Popen(["/usr/bin/python3", SOURCE / "tests" / "cli" / "fake_polkit.py", self.address], stdin=subprocess.PIPE,
                                  stdout=subprocess.PIPE, text=True)
        self.addCleanup(self.end_stream, polkit)
        self.assertEqual(polkit.stdout.readline(), "ready\n")
        return polkit

    @staticmethod
    def have_it_ask(polkit):
        polkit.stdin.write("ask\n")
        polkit.stdin.flush()

    @unittest.skipUnless(HELPER.exists(), "needs polkitd")
    def test_polkit_asks_by_a_program(self):
        askpass = self.root / "askpass"
        askpass.write_text(f'#!/bin/sh\necho "$1" >{self.root}/question\nexit 1\n')
        askpass.chmod(0o755)
        polkit = self.start_polkit()
        stream = subprocess.Popen([COMMAND, "-H", "good", "events", "-f", "--json=lines"], stdout=subprocess.PIPE, text=True,
                                  env=self.environment(SSH_ASKPASS=str(askpass), SSH_ASKPASS_REQUIRE="force"))
        self.addCleanup(self.end_stream, stream)
        stream.stdout.readline()
        self.have_it_ask(polkit)
        self.assertEqual(polkit.stdout.read(len(CANCELLED)), CANCELLED)
        question = (self.root / "question").read_text()
        self.assertTrue(question.startswith("(good) May it go?online?\nroot: "), question)

    @unittest.skipUnless(HELPER.exists(), "needs polkitd")
    def test_polkit_asks_on_the_terminal(self):
        polkit = self.start_polkit()

        def end(pid):
            self.assertEqual(polkit.stdout.read(len(CANCELLED)), CANCELLED)
            os.kill(pid, signal.SIGTERM)

        _, shown = self.on_terminal("-H", "good", "events", "-f", keys=[
            (b"it failed", lambda _: self.have_it_ask(polkit)), (b"root: Password: ", b"hunter2\x03"), (b"Password: \r\n", end)])
        self.assertNotIn("hunter2", shown)

    def test_watch_goes_to_another_node(self):
        def cut(pid):
            subprocess.run(["pkill", "-KILL", "-P", str(pid), "cluster-bridge"], check=True)

        code, shown = self.on_terminal("-H", "good,192.0.2.9", "watch", keys=[
            (b"q quit", cut), (b"Lost the connection to good\r\n\033[0m\033[?1049h", b"q")])
        self.assertEqual(code, 0, shown)
        self.assertEqual(self.hosts(), ["good", "192.0.2.9"])

    def test_a_drill_is_followed_through_another_node(self):
        def cut_and_cancel(pid):
            os.kill(int(subprocess.check_output(["pgrep", "-P", str(pid)])), signal.SIGKILL)
            self.check_line(f"drill --cancel --bus-address={self.address}")

        code, shown = self.on_terminal("-H", "good,other", "drill", "SQL", "--yes", "--reason=running", keys=[(b"step 1 of 2", cut_and_cancel)])
        self.assertEqual(code, 7, shown)
        self.assertEqual(self.hosts(), ["good", "other"])

    @staticmethod
    def end_stream(process):
        process.kill()
        process.communicate()

    def complete(self, line):
        words = shlex.split(line) + ([""] if line.endswith(" ") else [])
        return self.run_words("--complete", str(len(words) - 1), *words, CLUSTER_COMPLETION_MS="20000")[1].split()

    def test_completion(self):
        self.check_line("connection add finance good")
        self.hosts()
        self.assertEqual(self.complete("cluster -C f"), ["finance"])
        self.assertEqual(self.complete("cluster connection remove "), ["finance"])
        self.assertEqual(self.complete("cluster -H "), [":hosts"])
        self.assertIn("show", self.complete("cluster -H good group s"))
        self.assertEqual(self.hosts(), [])
        self.assertIn("Files", self.complete("cluster -H good group show F"))
        self.assertEqual(self.complete("cluster -H asking group show F"), [])


if __name__ == "__main__":
    unittest.main(verbosity=1)

#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""The verbs drill, update and node ready, against the canned service. There, --reason chooses how a sequence ends."""
import os
import pathlib
import signal
import unittest

from cluster_case import ClusterCase


class Sequences(ClusterCase):
    def starts(self, method):
        return [arguments for _, arguments in self.calls(method) if "'plan'" not in arguments]

    def test_nothing_starts_without_consent(self):
        for line, method in (("drill SQL", "Cluster.Drill"), ("drill --fence B", "Node.DrillFence"),
                             ("update", "Cluster.Update")):
            before = self.starts(method)
            self.assertIn("1. Move “SQL” to “B”", self.check_line(line, 6))
            self.assertEqual(self.check_json(line + " --dry-run --yes")["document"], "sequence-plan")
            self.assertEqual(self.on_terminal(*line.split(), keys=[(b"[y/N]", b"n\n")])[0], 6)
            self.assertEqual(self.starts(method), before)

    def test_the_plan_names_drilled_resources_without_a_check(self):
        output = self.run_line("drill SQL --plan")[1]
        self.assertIn("(no HealthCheck): db, disk\n", output)
        self.assertNotIn("unlogged", output)

    def test_bad_usage_calls_nothing(self):
        before = self.calls()
        for line in ("drill", "drill SQL --fence B", "drill SQL --status", "drill --cancel --plan", "update B",
                     "drill SQL --watchdog", "drill --fence B --cold",
                     "drill SQL --wait=soon", "update --reboot=maybe", "update --command=", "update --command=' '",
                     "update --command=@/dev/null", "update --command=@/does/not/exist",
                     "update --cancel --plan", "update --status --log B", "update --command-timeout=0",
                     "update --reboot-timeout=50d"):
            self.check_line(line + " --yes", 2)
        self.check_line("drill --fence nowhere --yes", 3)
        self.assertIn("does not accept --reboot.", self.run_line("drill SQL --reboot=never")[2])
        self.assertEqual(self.calls(), before)

    def test_options_arrive_unchanged(self):
        self.check_line("update -y --command='echo $X %s' --reboot=Never --command-timeout=2min --allow-downtime")
        self.assertEqual(self.plain(self.starts("Cluster.Update")[-1]), self.plain(
            "({'command': <'echo $X %s'>, 'reboot': <'never'>, 'command-timeout-ms': <uint32 120000>,"
            " 'allow-downtime': <true>},)"))

    def test_success_reports_the_outage(self):
        code, output, talk = self.run_line("drill SQL --yes")
        self.assertEqual(code, 0, talk)
        self.assertRegex(output, "done +Move “SQL” to “B”: outage 250ms\n")
        self.assertIn("if its own node goes down", talk)
        step = self.check_json("drill --status")["sequence"]["steps"][0]
        self.assertEqual((step["node"]["name"], step["outage_ms"]), ("B", 250))

    def test_failure_is_kept_and_escaped(self):
        for line in ("drill SQL --yes --reason=failed", "drill --status"):
            code, output, talk = self.run_line(line)
            self.assertEqual(code, 7)
            self.assertIn("no disk", talk)
            self.assertNotIn("\033", output + talk)
        self.assertEqual(self.check_json("drill --status", 7)["sequence"]["state"], "failed")

    def test_only_cancel_ends_it(self):
        self.check_line("update --yes --reason=running --no-wait")
        self.assertIn("Cluster update (running), step 1 of 2", self.check_line("status"))
        self.check_line("update --status --no-wait", 8)
        self.check_line("update --status --wait=100ms", 8)
        self.assertEqual(self.on_terminal("update", "--status", keys=[(b"step 1 of 2", b"\x03")])[0], 8)
        self.check_line("drill --cancel", 5)
        self.assertEqual(self.calls("Cluster.CancelSequence"), [])
        self.check_line("update --cancel")
        self.check_line("update --status", 7)
        self.assertNotIn("Cluster update", self.check_line("status"))

    def test_the_command_is_not_in_the_process_list(self):
        seen = []

        def look(pid):
            seen.append(pathlib.Path(f"/proc/{pid}/cmdline").read_bytes())
            os.kill(pid, signal.SIGTERM)

        for words in (["--command=patch sesame"], ["--command", "patch sesame"]):
            self.on_terminal("update", *words, keys=[(b"[y/N]", look)])
            self.assertIn("'patch sesame'", self.last_call("Cluster.Update")[1])
            self.assertIn(b"--command", seen[-1])
            self.assertNotIn(b"sesame", seen[-1])

    def test_the_command_comes_from_a_file(self):
        file = self.log.parent / "patch.sh"
        file.write_bytes(b"\xef\xbb\xbfone\r\ntwo\r\n")
        self.check_line(f"update --plan --command=@{file}")
        self.assertIn("'one\\ntwo\\n'", self.last_call("Cluster.Update")[1])

    def test_log_keeps_its_lines(self):
        self.assertEqual(self.check_line("update --log B"), "one\ttwo\n\\u001b[2J\n")

    def test_readiness(self):
        self.assertIn("“SQL” would stop", self.check_line("node ready A", 5))
        self.assertFalse(self.check_json("node ready A", 5)["ready"])
        self.assertTrue(self.check_json("node ready A --allow-downtime")["ready"])


if __name__ == "__main__":
    unittest.main()

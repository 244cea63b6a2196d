#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Every command shows the same problems, against the real service."""
import json
import re
import time
import unittest

from real_service import PLACE, SOURCE, ServiceCase, run


class Problems(ServiceCase):
    def problems(self):
        return json.loads(self.check("problems --json"))["items"]

    def hold(self):
        self.check("group create 'the shop'")
        self.assertIn("CLUSTER OK - no problems | nodes=1;;;0;1 ", self.check("check"))
        self.check("group hold 'the shop'")

    def test_commands_agree_and_the_remedy_works(self):
        self.hold()
        problem, = self.problems()
        self.assertEqual((problem["id"], problem["object"]["name"]), ("group-held:the shop", "the shop"))
        for command, code in (("problems", 0), ("status", 0), ("validate", 0), ("check", 1)):
            self.assertIn(problem["summary"], self.check(command, code))
        self.assertIn('cluster_problems{cluster="Finance",severity="warning"} 1\n', self.check("metrics"))
        status = json.loads(self.check("status --json"))
        self.assertEqual((status["problems"], status["cluster"]["problems"][0]["since"]), ([], problem["since"]))
        self.check(problem["remedies"][0]["command"].removeprefix("cluster "))
        self.assertEqual(self.check("problems"), "No problems.\n")

    def test_every_remedy_is_a_valid_command(self):
        self.check("fence test absent", 2)
        for table in ("service/engine/problems/cs-problem.c", "lib/protocol/cluster-problem-list.c"):
            commands = [" ".join(found) for found in
                        re.findall(r'"cluster ([^"]+)"(?:, "(\w+=\w*)")?', (SOURCE / table).read_text())]
            self.assertGreater(len(commands), 10)
            for command in commands:
                with self.subTest(command):
                    code, _, errors = run(command.replace("%s", "absent").replace("AGENT", "fence_absent"))
                    self.assertNotEqual(code, 2, errors)

    def await_status(self, pattern):
        deadline = time.monotonic() + 120
        while not re.search(pattern, status := self.check("status")):
            self.assertLess(time.monotonic(), deadline, status)
            time.sleep(0.1)

    def test_a_clone_that_serves_nobody_is_not_shown_as_online(self):
        (page := PLACE / "page").touch()
        self.check("group create shop")
        self.check("group set shop Clone=yes")
        self.check("resource create till --group=shop --type=generic-application 'CommandLine=/bin/sleep 600'")
        self.check(f"resource set till 'HealthCheck=test -e {page}' HealthCheckInterval=200ms HealthCheckAction=report")
        self.check("group online shop")
        self.await_status(r"shop +online .*\n.*check passing")
        page.unlink()
        self.await_status(r"shop +not serving ")
        self.assertEqual(self.check("group show shop -g State"), "online\n")
        page.touch()
        self.await_status(r"shop +online ")
        self.check("group offline shop")

    def test_acknowledgement(self):
        self.hold()
        self.check("acknowledge 'group-held:the shop' --reason=stocktaking --until=2h")
        self.assertIn("no problems (1 acknowledged)", self.check("check"))
        self.assertIn("stocktaking", self.check("status"))
        self.assertIn('acknowledged="true"', self.check("metrics"))
        self.assertNotIn("stocktaking", self.check("config export") + self.export())
        self.check("unacknowledge 'group-held:the shop'")
        self.check("check", 1)


if __name__ == "__main__":
    unittest.main()

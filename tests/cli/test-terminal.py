#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""The command at a terminal and in a shell: prefixes, questions, the full screen, completion."""
import os
import signal
import subprocess
import unittest

from cluster_case import COMMAND, LIMIT_S, SOURCE, ClusterCase


class Terminal(ClusterCase):
    """With a terminal: prefixes, questions, the full screen."""

    def test_prefixes(self):
        code, shown = self.on_terminal("gr", "li")
        self.assertEqual(code, 0)
        self.assertIn("NAME", shown)
        self.assertEqual(self.on_terminal("n", "list")[0], 2)

    def test_a_person_is_asked_before_data_is_lost(self):
        def moves():
            return [arguments for _, arguments in self.calls("Group.Move") if "'plan'" not in arguments]

        code, shown = self.on_terminal("move", "SQL", "--reason=lossy", keys=[(b"[y/N]", b"n\n")])
        self.assertEqual((code, moves()), (6, []))
        self.assertIn("B is paused", shown)
        self.assertEqual(self.on_terminal("move", "SQL")[0], 0)
        self.check_line("move SQL --reason=lossy", 6)
        self.check_line("move SQL --reason=lossy --yes", 0)
        self.assertEqual(len(moves()), 2)

    def test_question(self):
        code, shown = self.on_terminal("group", "delete", "SQL", "--destroy", keys=[(b"[y/N]", b"n\n")])
        self.assertEqual(code, 6)
        self.assertIn("Nothing was changed", shown)
        self.assertEqual(self.calls("Group.Delete"), [])
        self.assertEqual(self.on_terminal("group", "delete", "SQL", "--destroy", keys=[(b"[y/N]", b"y\n")])[0], 0)
        self.assertEqual(len(self.calls("Group.Delete")), 1)
        self.assertEqual(self.on_terminal("cluster", "shutdown", keys=[(b"to continue:", b"Finance\n")])[0], 0)
        self.assertIn("'confirm': <'Finance'>", self.last_call("Cluster.Shutdown")[1])

    def test_prompt_hides_the_secret(self):
        code, shown = self.on_terminal("resource", "set", "web", "Password=?", keys=[(b"Password:", b"hunter2\n")])
        self.assertEqual(code, 0)
        self.assertNotIn("hunter2", shown)
        self.assertIn("'Password': <'hunter2'>", self.last_call("Resource.SetPrivateProperties")[1])

    def test_watch(self):
        code, shown = self.on_terminal("watch", keys=[(b"q quit", b"g"), (b"by node [x]", b"/"), (b"\033[K/", b"web-ip\r"),
                                                      (b"filter web-ip", b"e"), (b"It is so.", b"q")])
        self.assertEqual(code, 0)
        self.assertIn("\033[?1049h", shown)
        self.assertTrue(shown.rstrip().endswith("\033[?1049l"))


class Completion(ClusterCase):
    """What the shell offers."""

    def complete(self, *words):
        return self.check_line(" ".join(["--complete", str(len(words)), "cluster", *map(self.quote, words)]),
                               CLUSTER_COMPLETION_MS="20000").splitlines()

    @staticmethod
    def quote(word):
        return "'" + word.replace("'", "'\\''") + "'"

    def test_words(self):
        self.assertIn("status", self.complete("st"))
        self.assertEqual(self.complete("resource", "li"), ["list"])
        self.assertEqual(self.complete("online", "SQ"), ["SQL", "SQL Server"])
        self.assertEqual(self.complete("online", "'SQL S"), ["SQL Server"])
        self.assertEqual(self.complete("online", "resource/we"), ["resource/web", "resource/web-ip"])
        self.assertEqual(self.complete("move", "SQL", "--best", ""), ["A", "B", "C"])
        self.assertEqual(self.complete("group", "online", "Files", "We"), ["Web"])
        self.assertEqual(self.complete("resource", "maintenance", "web", "o"), ["on", "off"])
        self.assertEqual(self.complete("config", "diff", ""), [":files"])

    def test_options_and_properties(self):
        self.assertIn("--drain", self.complete("pause", "--d"))
        self.assertNotIn("--drain", self.complete("online", "--d"))
        self.assertEqual(self.complete("status", "--json=s"), ["--json=short"])
        self.assertEqual(self.complete("resource", "create", "x", "--type", "ip"), ["ip-address"])
        self.assertEqual(self.complete("resource", "create", "x", "--type=ip-address", "Addr"), ["Address="])
        self.assertEqual(self.complete("resource", "set", "web", "Mode="), ["Mode=fast", "Mode=safe"])
        self.assertEqual(self.complete("group", "set", "SQL", "AutoFailback="), ["AutoFailback=yes", "AutoFailback=no"])
        self.assertNotIn("State=", self.complete("group", "set", "SQL", "St"))

    def test_a_service_that_is_stuck(self):
        os.kill(self.service.pid, signal.SIGSTOP)
        try:
            done = subprocess.run([COMMAND, "--complete", "2", "cluster", "online", ""], env=self.environment(), capture_output=True,
                                  timeout=LIMIT_S, check=False)
        finally:
            os.kill(self.service.pid, signal.SIGCONT)
        self.assertEqual(done.returncode, 0)

    def test_bash(self):
        script = SOURCE / "data" / "completion" / "cluster"
        for line, offered in {"cluster online SQ": ["SQL", "SQL\\ Server"], "cluster resource set web Mode=": ["fast", "safe"],
                              "cluster status --json=s": ["short"]}.items():
            words = line.replace("=", " = ").split() + ([""] if line[-1] in " =" else [])
            program = f"""
PATH={COMMAND.parent}:$PATH; source {script}
COMP_WORDS=({' '.join(word or "''" for word in words)}); COMP_CWORD={len(words) - 1}; COMP_LINE='{line}'; COMP_POINT={len(line)}
_cluster cluster; printf '%s\\n' "${{COMPREPLY[@]}}"
"""
            done = subprocess.run(["bash", "-c", program], env=self.environment(CLUSTER_COMPLETION_MS="20000"), capture_output=True, text=True, timeout=LIMIT_S, check=False)
            self.assertEqual((done.stdout.splitlines(), done.stderr), (offered, ""), line)


if __name__ == "__main__":
    unittest.main(verbosity=1)

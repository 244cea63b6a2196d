#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Tests check-calls.py on small compiled trees."""
import json
import pathlib
import subprocess
import sys
import tempfile
import unittest

CHECK = pathlib.Path(__file__).resolve().parent / "check-calls.py"


def ring(prefix, count):
    return {f"{prefix}{i}.c": (f"f{i}", [f"f{(i + 1) % count}"]) for i in range(count)}


class Calls(unittest.TestCase):
    def check(self, files):
        """files maps a path to the function that it defines and the functions that it calls. No header is used."""
        with tempfile.TemporaryDirectory() as place:
            root, commands = pathlib.Path(place), []
            for name, (defined, called) in files.items():
                output = name + ".o"
                for path in (root / name, root / "build" / output):
                    path.parent.mkdir(parents=True, exist_ok=True)
                declarations = "".join(f"void {function} (void);" for function in called)
                calls = "".join(f"{function} ();" for function in called)
                (root / name).write_text(f"{declarations} void {defined} (void) {{ {calls} }}\n")
                subprocess.run(["gcc", "-c", "../" + name, "-o", output], cwd=root / "build", check=True)
                commands.append({"directory": str(root / "build"), "file": "../" + name, "output": output})
            (root / "build/compile_commands.json").write_text(json.dumps(commands))
            done = subprocess.run([sys.executable, CHECK, root, root / "build"], capture_output=True, text=True,
                                  check=False)
        self.assertEqual(done.stderr, "")
        return done.returncode, done.stdout

    def test_calls_in_one_direction_are_accepted(self):
        self.assertEqual(self.check({"cli/high/a.c": ("a", ["b", "abort"]), "cli/low/b.c": ("b", [])}),
                         (0, "2 files, all calls go one way\n"))

    def test_a_cycle_across_folders_is_refused(self):
        code, output = self.check({"cli/high/a.c": ("a", ["b"]), "cli/low/b.c": ("b", ["a"])})
        self.assertEqual(code, 1)
        self.assertIn("cli/low/b.c uses a from cli/high/a.c", output)

    def test_folders_may_not_call_each_other_through_different_files(self):
        code, output = self.check({"cli/one/a.c": ("a", ["b"]), "cli/two/b.c": ("b", ["c"]), "cli/one/c.c": ("c", [])})
        self.assertEqual(code, 1)
        self.assertIn("crosses the folders cli/one, cli/two", output)

    def test_a_cycle_may_have_eight_files(self):
        self.assertEqual(self.check(ring("service/engine/f", 8))[0], 0)
        code, output = self.check(ring("service/engine/f", 9))
        self.assertEqual(code, 1)
        self.assertIn("a cycle has 9 files", output)

    def test_an_exception_covers_only_its_own_files(self):
        files = ring("service/replication/cs-replica-", 9)
        self.assertEqual(self.check(files)[0], 0)
        files["service/replication/cs-log.c"] = files.pop("service/replication/cs-replica-0.c")
        self.assertEqual(self.check(files)[0], 1)

    def test_plugins_may_define_the_same_symbol(self):
        files = {"plugins/one/a.c": ("a", ["start"]), "plugins/one/start.c": ("start", []),
                 "plugins/two/b.c": ("b", ["start", "a"]), "plugins/two/start.c": ("start", [])}
        self.assertEqual(self.check(files)[0], 0)


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs the passes of ./dev test on a small meson project whose tests only note that they ran."""
import os
import shutil
import signal
import subprocess
import tempfile
import unittest
from pathlib import Path

import tiers

HERE = Path(__file__).resolve().parent
DEV = """set -euo pipefail
say () { echo "== $*"; }
die () { echo "$*"; exit 1; }
need_tier () { echo "$1" >>../installed; }
configure_for_tests () { [ -d "$2" ] || meson setup "$2" >/dev/null; }
. tests/runner/passes.sh
half_lab_jobs=${JOBS:-1}
run_passes "$@"
"""
PROJECT = """project('small')
add_test_setup('plain', is_default: true, exclude_suites: 'long')
add_test_setup('any')
add_test_setup('sanitizer')
run_target('fuzzers', command: 'true')
test('fuzz', find_program('true'), suite: 'fuzz')
"""
# It would even report success when it is cut off.
HANGS = "trap 'touch ../../tidied; exit 0' TERM; [ -e ../../free ] || { sleep 600 & wait; }"
FAILS_ONCE = "[ -e ../../tried ] || { touch ../../tried; exit 1; }"


class Selection(unittest.TestCase):
    def test_suites_decide_the_tier(self):
        for suites, ordinary, sanitized in [
                ("new-area", "1", "2"), ("simulation", "1", "long"), ("fault", "1", None), ("cli slow", "2", "long"),
                ("plugins tier2", "2", "2"), ("lint", "2", None), ("simulation seeded", "2", None),
                ("lab tier1", "1", None), ("lab tier2", "2", None), ("lab", "rotating", None),
                ("lab long", "rotating", None), ("simulation long", "long", None)]:
            found = [tiers.Test(build, "t", set(suites.split()), True, 600, "").tier
                     for build in ("build", "build-asan", "build-fuzz")]
            self.assertEqual(found, [ordinary, sanitized, None], suites)

    def test_labs_that_cannot_fit_do_not_rotate(self):
        self.assertEqual(tiers.Test("build", "t", {"lab"}, False, 600, "").tier, "long")
        self.assertEqual(tiers.Test("build", "t", {"lab"}, True, 7200, "").tier, "long")

    def test_every_lab_gets_to_start_first(self):
        names = [f"lab-{number}" for number in range(100)]
        self.assertEqual({tiers.shuffle(names, seed)[0] for seed in range(1000)}, set(names))
        self.assertCountEqual(tiers.shuffle(names, 7), names)
        self.assertEqual(tiers.shuffle(names, 7), tiers.shuffle(names[::-1], 7))

    def test_a_third_of_the_tests_gets_sanitizers_and_every_test_has_its_turn(self):
        names = [f"unit-{number:02}" for number in range(90)]
        draws = [tiers.draw_sanitized(names, seed) for seed in range(30)]
        self.assertEqual({len(draw) for draw in draws}, {30})
        self.assertEqual(set().union(*draws), set(names))
        self.assertEqual(draws[0], sorted(draws[0]))


class Passes(unittest.TestCase):
    def setUp(self):
        self.place = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.root = self.place / "source"
        shutil.copytree(HERE, self.root / "tests/runner", ignore=shutil.ignore_patterns("test-*"))
        shutil.copy(HERE.parent / "summary.py", self.root / "tests")
        self.environment = os.environ | {"XDG_CACHE_HOME": str(self.place), "GIT_CONFIG_GLOBAL": os.devnull}
        self.append("meson.build", PROJECT)
        self.append(".gitignore", "build*\n__pycache__")
        self.git("init")

    def append(self, name, text):
        with open(self.root / name, "a") as file:
            print(text, file=file)

    def git(self, *arguments):
        return subprocess.run(["git", "-c", "user.name=t", "-c", "user.email=t@example.org", *arguments], cwd=self.root,
                              env=self.environment, check=True, capture_output=True, text=True).stdout.strip()

    def commit(self):
        self.git("add", ".")
        self.git("commit", "-m", "change")
        return self.git("rev-parse", "--short=10", "HEAD")

    def add(self, name, suites, script=""):
        self.append(f"tests/test-{name}.sh", f'echo {name}"${{PWD##*/build}}" >>../../ran\n{script}')
        self.append("meson.build", f"test('{name}', find_program('bash'), args: files('tests/test-{name}.sh'), "
                                   f"suite: {suites.split()}, timeout: 200)")

    def start(self, *arguments):
        (self.place / "ran").write_text("")
        command = ["env", "--default-signal=INT", "bash", "-c", DEV, "dev", *arguments]
        return subprocess.Popen(command, cwd=self.root, env=self.environment, text=True,
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT, start_new_session=True)

    def finish(self, process, code):
        """Returns the tests that started, in order."""
        self.output = process.communicate()[0]
        self.assertEqual(process.returncode, code, self.output)
        self.last_line = (self.output.splitlines() or [""])[-1]
        return (self.place / "ran").read_text().split()

    def dev(self, *arguments, code=0):
        return self.finish(self.start(*arguments), code)

    def printed_command(self, title):
        return next(line for line in self.output.splitlines() if title in line).partition("./dev test")[2].split()

    def test_each_tier_runs_its_tests_and_the_long_run_does_the_rest(self):
        for name, suites in {"unit": "model", "first": "lab tier1", "second": "lab tier2", "lint": "lint",
                             "share": "lab long", "hours": "long"}.items():
            self.add(name, suites)
        self.assertCountEqual(self.dev(), ["unit", "first"])
        self.assertFalse((self.root / "build-asan").exists())
        seed = next(seed for seed in range(1, 99) if tiers.draw_sanitized(["fuzz", "unit"], seed) == ["unit"])
        self.assertCountEqual(self.dev("--tier2", f"--seed={seed}"), ["second", "lint", "share", "unit-asan"])
        self.assertEqual(self.dev("--long"), ["hours"])
        self.assertEqual((self.place / "installed").read_text().split(), ["1", "2", "long"])

    def test_the_commit_chooses_the_order_and_the_printed_command_repeats_it(self):
        for name in "abc":
            self.add(name, "lab long")
        seed = int(self.commit()[:7], 16) + 100000
        self.append("README.md", "new")
        self.commit()
        self.assertEqual(self.dev("--tier2"), tiers.shuffle(list("abc"), seed))
        self.assertEqual(self.printed_command("this run"), ["--tier2", f"--seed={seed}"])
        self.assertCountEqual(self.dev(*self.printed_command("repeat the rotating labs")), "abc")

    def test_the_rotation_ends_in_time_and_counts_no_lab_that_it_cut_off(self):
        for name in "ab":
            self.add(name, "lab", HANGS)
        first = tiers.shuffle(["a", "b"], 5)[0]
        self.assertEqual(self.dev("--tier2", "--seed=5", "--time-limit=20s"), [first])
        self.assertTrue((self.place / "tidied").exists())
        self.assertRegex(self.output, f"cut off .* / {first}\n")
        self.assertEqual(self.last_line, "2 passed, 0 failed, 0 skipped")  # the test "fuzz" in two builds

    def test_the_time_limit_leaves_out_no_test_with_sanitizers(self):
        self.add("unit", "model")
        self.assertEqual(self.dev("--tier2", "--time-limit=1s", "unit"), ["unit-asan"])

    def test_the_long_run_resumes_after_its_time_limit(self):
        self.add("early", "lab")
        self.add("hangs", "lab", HANGS)
        self.add("late", "lab")
        names = ["early", "hangs", "late"]
        self.assertEqual(self.dev("--long", "early"), ["early"])
        self.assertEqual(self.dev("--long", "--time-limit=30s", *names, code=3), ["hangs"])
        self.assertEqual(self.last_line, "1 passed, 0 failed, 0 skipped, 2 left for the next call")
        due = subprocess.check_output(["tests/runner/results.py", "due", "build", "1"], input="\n".join(names),
                                      cwd=self.root, env=self.environment, text=True)
        self.assertEqual(due, "late\n")
        (self.place / "free").touch()
        self.assertEqual(self.dev("--long", *names), ["hangs", "late"])
        self.assertEqual(self.last_line, "3 passed, 0 failed, 0 skipped")

    def test_ctrl_c_ends_the_run_and_is_no_result(self):
        os.mkfifo(self.place / "pipe")
        self.add("hangs", "lab", f"echo >../../pipe; {HANGS}")
        self.add("late", "long")
        process = self.start("--long")
        (self.place / "pipe").read_text()
        os.killpg(process.pid, signal.SIGINT)
        self.assertEqual(self.finish(process, 1), ["hangs"])
        self.dev("--long", "--list")
        self.assertRegex(self.output, "never +cut off +build/hangs")

    def test_a_test_that_meson_was_starting_is_cut_off(self):
        log = self.place / "log.json"
        log.touch()
        subprocess.run(["tests/runner/results.py", "close", log, "cut", "hangs"], cwd=self.root, check=True)
        self.assertEqual(log.read_text(), '{"name": "hangs", "result": "CUTOFF"}\n')

    def test_long_labs_run_side_by_side(self):
        os.mkfifo(self.place / "pipe")
        self.add("writes", "lab long", "echo >../../pipe")
        self.add("reads", "lab long", "cat ../../pipe")
        self.environment["JOBS"] = "2"
        self.assertCountEqual(self.dev("--long", "writes", "reads"), ["writes", "reads"])

    def test_a_change_repeats_only_the_tests_that_it_can_affect(self):
        self.add("a", "long")
        self.add("b", "long", "# reads README.md")
        self.add("c", "long", "# calls test-b.sh")
        first = self.commit()
        self.assertCountEqual(self.dev("--long", *"abc"), "abc")
        self.append("README.md", "new")
        second = self.commit()
        self.assertCountEqual(self.dev("--long", *"abc"), "bc")
        self.append("tests/test-c.sh", "true")
        self.dev("--long", "--list", *"abc")
        self.assertEqual(self.output.splitlines()[1:], [
            f"{first}   passed   build/a", f"{second}   passed   build/b", f"{second}   not run  build/c"])
        self.append("product.c", "")
        self.assertCountEqual(self.dev("--long", *"abc"), "abc")

    def test_a_second_try_does_not_make_a_lab_pass(self):
        self.add("flaky", "lab tier1", FAILS_ONCE)
        self.assertEqual(self.dev(code=1), ["flaky", "flaky"])
        self.assertIn("passed only on a second try", self.output)
        self.assertEqual(self.dev("--long", "flaky", code=1), [])
        self.dev("--long", "--forget", "flaky")
        self.assertEqual(self.dev("--long", "flaky"), ["flaky"])

    def test_a_test_without_a_record_fails(self):
        self.add("kills-meson", "lab tier1", "kill -KILL $PPID")
        self.dev(code=1)
        self.assertIn("FAILED   ordinary: kills-meson (notrun)", self.output)

    def test_a_broken_build_fails(self):
        self.append("meson.build", "custom_target('x', output: 'x', command: 'false', build_by_default: true)")
        for arguments in ([], ["--tier2"], ["--long"]):
            self.dev(*arguments, code=1)
            self.assertIn("was not built", self.output)

    def test_bad_arguments_run_nothing(self):
        self.add("unit", "model")
        for arguments, complaint in {"--long --time-limit=5": "unit s, m or h", "--time-limit=5m": "needs --long",
                                     "--seed=x": "positive number", "--list": "needs --long", "nosuch": "no test",
                                     "--long --lits": "neither an option"}.items():
            self.assertEqual(self.dev(*arguments.split(), code=1), [])
            self.assertIn(complaint, self.last_line)


if __name__ == "__main__":
    unittest.main()

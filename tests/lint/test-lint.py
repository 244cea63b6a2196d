#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs lint.py on a small repository whose old files break every rule."""
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

HERE = pathlib.Path(__file__).resolve().parent
TIDY_ERROR = "int\nf (int a)\n{\n  int i = 0;\n  while (i < 3)\n    a++;\n  return a;\n}\n"
CLEANUP = """#include <glib.h>

void
g (void)
{
  g_autoptr (GError) first = NULL, second = NULL;
  g_autolist (GError) all = NULL;

  second = first;
}

"""
BAD_FILES = {
    "format.c": ("int  a ;\n", "clang-format"),
    "tidy.c": (TIDY_ERROR, "bugprone-infinite-loop"),
    "script": ("#!/bin/sh\necho $1\n", "SC2086"),
    "tests/unused.py": ("import os\n", "F401"),
    "untyped.py": ("def f(a):\n    return a\n", "no-untyped-def"),
}


class Lint(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in (".clang-format", ".clang-tidy"):
            shutil.copy(HERE.parents[1] / name, self.root)
        self.write("build/compile_commands.json", "[]")
        self.write(".gitignore", "build/\n")
        for name, (text, _) in BAD_FILES.items():
            self.write(f"old/{name}", text)
        self.git("init")
        self.commit()
        self.git("tag", "release")

    def write(self, name, text):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text)

    def git(self, *words):
        subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@example.org", *words], cwd=self.root,
                       check=True, capture_output=True)

    def commit(self):
        self.git("add", "--all")
        self.git("commit", "--no-gpg-sign", "--message=test")

    def lint(self):
        return subprocess.run([sys.executable, HERE / "lint.py", "--base=release"], cwd=self.root, text=True,
                              capture_output=True, check=False,
                              env=os.environ | {"XDG_CACHE_HOME": str(self.root / "build")})

    def test_each_linter_checks_new_files(self):
        for name, (text, _) in BAD_FILES.items():
            self.write(name, text)
        done = self.lint()
        self.assertEqual(done.returncode, 1)
        for _, finding in BAD_FILES.values():
            self.assertIn(finding, done.stdout)

    def test_a_file_with_automatic_cleanup_is_checked(self):
        flags = subprocess.check_output(["pkg-config", "--cflags", "glib-2.0"], text=True)
        self.write("build/compile_commands.json", json.dumps([{"file": "../cleanup.c", "command": flags}]))
        self.write("cleanup.c", CLEANUP + TIDY_ERROR)
        findings = re.findall(r"error: .*\[([a-z-]+)", self.lint().stdout)
        self.assertEqual(findings, ["bugprone-infinite-loop"])

    def test_a_pass_holds_only_while_the_headers_stay(self):
        self.write("outer.h", '#include "inner.h"\n')
        self.write("inner.h", "#define STEP i++\n")
        self.write("loop.c", '#include "outer.h"\n\n' + TIDY_ERROR.replace("a++", "STEP"))
        self.assertEqual(self.lint().stdout, "3 new files, 0 checks failed\n")
        self.write("inner.h", "#define STEP a++\n")
        for _ in range(2):
            self.assertIn("bugprone-infinite-loop", self.lint().stdout)

    def test_old_files_and_the_types_of_tests_are_exempt(self):
        self.git("mv", "old", "moved")
        self.commit()
        self.write("moved/format.c", "char  *rewritten ;\n")
        self.commit()
        self.write("tests/untyped.py", BAD_FILES["untyped.py"][0])
        done = self.lint()
        self.assertEqual((done.returncode, done.stdout), (0, "1 new files, 0 checks failed\n"))


if __name__ == "__main__":
    unittest.main()

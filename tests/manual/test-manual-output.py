#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Checks that the demo prints what the manual shows.

Each block of the language "console" has one command and its output. A line "…" stands for any lines that are left out.
Numbers, which include times and revisions, may differ. So may the width of columns and the breaks of lines.
"""
import os
import pathlib
import re
import shlex
import subprocess
import tempfile
import time
import unittest

BUILD = pathlib.Path(os.environ["CLUSTER_BUILD_DIR"])
SOURCE = pathlib.Path(os.environ["CLUSTER_SOURCE_DIR"])
BLOCK = re.compile(r"^```console\n\$ cluster ([^\n]*)\n(.*?)^```$", re.MULTILINE | re.DOTALL)
LIMIT_S = 30


def normalize(text: str) -> str:
    return re.sub(r"\s+", " ", re.sub(r"(\d[\d:.-]*(ms|s|min)? ?)+", "0 ", text)).strip()


def is_shown(shown: str, printed: str) -> bool:
    parts = re.split(r"^ *…$", shown, flags=re.MULTILINE)
    return bool(re.fullmatch(".*".join(re.escape(normalize(part)) for part in parts), normalize(printed)))


class Output(unittest.TestCase):
    def start_demo(self) -> dict[str, str]:
        """Returns the environment of its clients. The demo ends when its standard input is closed."""
        place = self.enterContext(tempfile.TemporaryDirectory())
        environment = {**os.environ, "TMPDIR": place, "XDG_RUNTIME_DIR": place}
        demo = self.enterContext(subprocess.Popen([BUILD / "service/demo/cluster-demo", "--quiet"], env=environment,
                                                  stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True))
        assert demo.stdout
        return {**environment, "CLUSTER_BUS_ADDRESS": demo.stdout.readline().strip()}

    def test_comparison(self) -> None:
        self.assertTrue(is_shown("web  online 3s\n…\nend\n", "web online 1min 2s\ndb failed\nend"))
        self.assertFalse(is_shown("web online\n", "web online\ndb failed"))
        self.assertFalse(is_shown("web online\n…\n", "web failed\ndb failed"))

    def test_pages(self) -> None:
        environment = self.start_demo()
        pages = [page.read_text(encoding="utf-8") for page in SOURCE.glob("docs/*.md")]
        blocks = [block for page in pages for block in BLOCK.findall(page)]
        self.assertGreaterEqual(len(blocks), 3)
        # The demo's first reviews and health checks follow its start.
        deadline = time.monotonic() + LIMIT_S
        for line, shown in blocks:
            while True:
                printed = subprocess.run([BUILD / "cli/cluster", *shlex.split(line)], env=environment, check=False,
                                         stdout=subprocess.PIPE, encoding="utf-8").stdout
                if is_shown(shown, printed):
                    break
                self.assertLess(time.monotonic(), deadline, f"Correct the manual. cluster {line} prints:\n{printed}")
                time.sleep(0.2)

    def test_labels_of_metrics(self) -> None:
        page = (SOURCE / "docs/metrics.md").read_text(encoding="utf-8")
        listed = {name: {"cluster", *re.findall(r"\w+", labels)}
                  for name, labels in re.findall(r"(?m)^\| `(cluster_\w+)` \| \w+ \|([^|]*)\|", page)}
        printed = subprocess.run([BUILD / "cli/cluster", "metrics"], env=self.start_demo(), check=True,
                                 stdout=subprocess.PIPE, encoding="utf-8").stdout
        samples = re.findall(r"(?m)^(\w+?)(?:_sum|_count)?\{(.*)\}", printed)
        self.assertGreater(len(samples), len(listed))
        for name, labels in samples:
            self.assertEqual(set(re.findall(r'(\w+)="(?:[^"\\]|\\.)*"', labels)), listed[name], name)


if __name__ == "__main__":
    unittest.main()

# SPDX-License-Identifier: GPL-2.0-or-later
"""A standalone clusterd on the bus of on-private-bus.sh, and the command that talks to it."""
import os
import pathlib
import shlex
import subprocess
import unittest

BUILD = pathlib.Path(os.environ["CLUSTER_BUILD_DIR"]).resolve()
SOURCE = pathlib.Path(os.environ["CLUSTER_SOURCE_DIR"]).resolve()
PLACE = pathlib.Path(os.environ["CLUSTER_ROAD_PLACE"])
ADDRESS = os.environ["DBUS_SYSTEM_BUS_ADDRESS"]
ENVIRONMENT = {**os.environ, "CLUSTER_BUS_ADDRESS": ADDRESS, "LC_ALL": "C.UTF-8", "XDG_CONFIG_HOME": str(PLACE),
               "PATH": f"{BUILD / 'cli'}:{os.environ['PATH']}"}
LIMIT_S = 300


def start_service() -> "subprocess.Popen[bytes]":
    """Starts clusterd with the state that the last one left, and waits until it is on the bus."""
    with open(PLACE / "clusterd.log", "ab") as log:
        service = subprocess.Popen(
            [BUILD / "service/main/clusterd", "--standalone", "--bus-address", ADDRESS, "--state-dir", PLACE / "state",
             "--run-dir", PLACE / "run", "--resource-type-dir", PLACE / "types",
             "--resource-monitor", BUILD / "service/monitor/cluster-resource-monitor"], stdout=log, stderr=log)
    subprocess.run(["gdbus", "wait", "--address", ADDRESS, "--timeout", str(LIMIT_S), "org.cluster.Service"],
                   check=True)
    return service


def stop_service(service: "subprocess.Popen[bytes]") -> None:
    service.terminate()
    service.wait(LIMIT_S)


def run(line: str, given: bytes = b"") -> tuple[int, str, str]:
    """Runs `cluster LINE` and returns its exit code, output and error output."""
    done = subprocess.run(["cluster", *shlex.split(line)], input=given, capture_output=True, env=ENVIRONMENT, cwd=PLACE,
                          timeout=LIMIT_S, check=False)
    return done.returncode, done.stdout.decode(), done.stderr.decode()


class ServiceCase(unittest.TestCase):
    """Each test starts with an empty cluster whose node is called A."""

    maxDiff = None
    service: "subprocess.Popen[bytes]"
    empty: str

    @classmethod
    def setUpClass(cls) -> None:
        cls.service = start_service()
        cls.addClassCleanup(lambda: stop_service(cls.service))
        run("node rename 1 A")
        run("cluster rename Finance")
        cls.empty = run("config export --format=2")[1]

    def tearDown(self) -> None:
        self.apply(self.empty)

    def check(self, line: str, code: int = 0, given: bytes = b"") -> str:
        """Expects an exit code, and returns the output and then the error output."""
        result, output, errors = run(line, given)
        self.assertEqual(result, code, f"cluster {line}: {output}{errors}")
        return output + errors

    def decline(self, line: str, code: int = 6) -> str:
        """Runs the command on a terminal, answers no, and returns what the terminal shows."""
        done = subprocess.run(["script", "--quiet", "--return", "--command", f"cluster {line}", "/dev/null"],
                              input=b"n\n", capture_output=True, env=ENVIRONMENT, timeout=LIMIT_S, check=False)
        self.assertEqual(done.returncode, code, done.stdout)
        return done.stdout.decode()

    def apply(self, text: str, options: str = "", code: int = 0) -> str:
        return self.check(f"config apply - --yes {options}", code, text.encode())

    def export(self) -> str:
        return self.check("config export --format=2")

    def get(self, what: str, field: str) -> str:
        noun, name = what.split("/")
        return self.check(f"{noun} show {shlex.quote(name)} -g {field}").strip()

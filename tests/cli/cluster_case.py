# SPDX-License-Identifier: GPL-2.0-or-later
"""What the tests of the command share: a private bus, the canned service, and running the command."""
import json
import os
import pathlib
import pty
import select
import shlex
import subprocess
import tempfile
import unittest

from gi.repository import GLib

BUILD = pathlib.Path(os.environ["CLUSTER_BUILD_DIR"])
SOURCE = pathlib.Path(os.environ["CLUSTER_SOURCE_DIR"])
COMMAND = BUILD / "cli" / "cluster"
LIMIT_S = 30


class ClusterCase(unittest.TestCase):
    """One bus and one service for all tests of a class; a class that changes much starts its own."""

    service_options = ()

    @classmethod
    def setUpClass(cls):
        cls.directory = tempfile.TemporaryDirectory(prefix="cluster-cli-")
        root = pathlib.Path(cls.directory.name)
        cls.address = f"unix:path={root}/bus"
        cls.log = root / "calls"
        cls.log.touch()
        # Where ssh leads is this machine, and the same service; see there.
        (root / "ssh").symlink_to(SOURCE / "tests" / "client" / "fake-ssh.sh")
        # No test opens a window.
        (root / "cluster-administrator").symlink_to("/bin/true")
        cls.bus = subprocess.Popen(["dbus-daemon", "--session", "--nofork", "--print-address", f"--address={cls.address}"],
                                   stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
        cls.addClassCleanup(cls.directory.cleanup)
        cls.addClassCleanup(cls.end, cls.bus)
        assert cls.bus.stdout.readline().strip()
        cls.service = cls.start_service()
        cls.addClassCleanup(cls.end, cls.service)

    @classmethod
    def start_service(cls):
        service = subprocess.Popen(["/usr/bin/python3", SOURCE / "tests" / "cli" / "fake_service.py", cls.address,
                                    SOURCE / "introspection", cls.log, *cls.service_options], stdout=subprocess.PIPE, text=True)
        assert service.stdout.readline().strip() == "ready"
        return service

    @staticmethod
    def end(process):
        process.terminate()
        process.wait(LIMIT_S)
        process.stdout.close()

    @classmethod
    def environment(cls, **more):
        root = cls.log.parent
        return {**os.environ, "CLUSTER_BUS_ADDRESS": cls.address, "LC_ALL": "C.UTF-8", "NO_COLOR": "", "TERM": "xterm",
                "TZ": "UTC", "PATH": f"{root}:{os.environ['PATH']}", "XDG_CONFIG_HOME": str(root), "FAKE_SSH_BUS": cls.address,
                "FAKE_SSH_PATH": str(BUILD / "cli"), "FAKE_SSH_LOG": str(root / "logins"), **more}

    def run_words(self, *words, given="", **more):
        """Runs the command without a terminal: (exit code, output, talk)."""
        done = subprocess.run([COMMAND, *words], input=given, capture_output=True, text=True, timeout=LIMIT_S,
                              env=self.environment(**more), check=False)
        return done.returncode, done.stdout, done.stderr

    def run_line(self, line, **more):
        return self.run_words(*shlex.split(line), **more)

    def check_line(self, line, code=0, **more):
        """Runs a command line that must exit with a code, and gives its output."""
        result, output, talk = self.run_line(line, **more)
        self.assertEqual(result, code, f"{line}: {output}{talk}")
        return output

    def on_terminal(self, *words, keys=()):
        """Runs on a pseudo-terminal; each of `keys` is typed, or called with the process, when its text has been seen:
        (exit code, what was shown)."""
        pid, fd = pty.fork()
        if pid == 0:
            os.execve(COMMAND, [str(COMMAND), *words], self.environment())
        shown, keys = b"", list(keys)
        while True:
            ready, _, _ = select.select([fd], [], [], LIMIT_S)
            self.assertTrue(ready, shown)
            try:
                part = os.read(fd, 65536)
            except OSError:
                part = b""
            if not part:
                break
            shown += part
            if keys and keys[0][0] in shown:
                key = keys.pop(0)[1]
                if callable(key):
                    key(pid)
                else:
                    os.write(fd, key)
        _, status = os.waitpid(pid, 0)
        os.close(fd)
        return os.waitstatus_to_exitcode(status), shown.decode(errors="replace")

    def check_json(self, line, code=0):
        """Runs a command line with --json, and gives the document."""
        output = self.check_line(f"{line} --json", code)
        document = json.loads(output)
        self.assertEqual(document["schema"], "cluster/1", line)
        return document

    @classmethod
    def plain(cls, text):
        """A value written as GVariant text, with its types, such that the order in dictionaries does not count."""
        value = GLib.Variant.parse(None, text, None, None) if isinstance(text, str) else text
        kind = value.get_type_string()
        if not value.is_container():
            return kind, value.unpack()
        children = [cls.plain(value.get_child_value(place)) for place in range(value.n_children())]
        return kind, sorted(children, key=repr) if kind.startswith("a{") else children

    def calls(self, name=None):
        """The calls the service got so far, [(path, arguments)]."""
        lines = [json.loads(line) for line in self.log.read_text().splitlines()]
        return [(line["path"], line["arguments"]) for line in lines if name in (None, line["call"])]

    def last_call(self, name):
        self.assertTrue(self.calls(name), f"{name} was not called")
        return self.calls(name)[-1]

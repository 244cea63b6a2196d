#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Checks this build against what a release offered and stored.

usage: test-release.py VERSION COMMIT Interfaces|StoredData|OldClient
"""
import contextlib
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import time
import unittest

import interfaces
from interfaces import output_of
from programs import CHECKPOINT_DIR, GUEST_DIR, SOURCE, Tree, copy_database, describe_files, fixed_directory
from witness_server import OK, Server

VERSION, COMMIT, PART = sys.argv[1:]
RELEASE = SOURCE / "tests/compat" / VERSION
HAS_PROGRAMS = (RELEASE / "include").exists()
# A database at a lower protocol level is raised to this one.
OLDEST_LEVEL = 6


def recorded(name):
    return json.loads((RELEASE / name).read_text())


def list_settings(text):
    """Each line of an export, with the section that it is in."""
    return [f"{section.splitlines()[0]} {line}" for section in text.split("\n\n")[1:]
            for line in section.splitlines() if not line.startswith("#")]


class Installed(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        root = cls.enterClassContext(tempfile.TemporaryDirectory())
        os.chmod(root, 0o755)
        output_of("meson", "install", "-C", os.environ["CLUSTER_BUILD_DIR"], "--no-rebuild", "--destdir", root)
        cls.tree = Tree(root)

    def setUp(self):
        self.place = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.place.chmod(0o755)

    def assert_keeps(self, old, new):
        self.assertTrue(old)
        self.assertEqual(sorted(set(old) - set(new)), [], f"release {VERSION} had these")

    def assert_samples(self, cluster, name):
        for sample in recorded(name):
            with self.subTest(command=" ".join(sample["command"])):
                done = cluster(*sample["command"], check=False)
                self.assertEqual(done.returncode, sample["exit"], done.stderr)
                if "json" in sample:
                    self.assert_keeps(interfaces.json_shape(sample["json"]),
                                      interfaces.json_shape(json.loads(done.stdout or done.stderr)))
                if "Name,ProtocolLevel,Coordinator" in sample["command"]:
                    name, level, coordinator = sample["output"].split()
                    self.assertEqual(done.stdout.split(), [name, str(max(int(level), OLDEST_LEVEL)), coordinator])
                elif "output" in sample:
                    self.assertEqual(done.stdout, sample["output"])

    def open_database(self, program=None, extra_types=()):
        """Starts this build's service on a copy of the release's database."""
        copy_database(RELEASE / "state", self.place / "state")
        cluster = self.tree.client(self.enterContext(self.tree.service(self.place / "state", extra_types)), program)
        cluster("group", "online", "web")
        self.addCleanup(cluster, "group", "offline", "web", "--yes")
        return cluster


class Interfaces(Installed):
    def test_bus_members(self):
        self.assert_keeps(interfaces.bus_members(RELEASE / "introspection"),
                          interfaces.bus_members(SOURCE / "introspection"))

    def test_symbols_keep_their_version(self):
        for library, symbols in interfaces.exported_symbols(self.tree.root).items():
            old = recorded("symbols.json")[library]
            released = [name for name, version in symbols.items() if re.search(r"\d$", version)
                        and tuple(map(int, re.findall(r"\d+", version))) <= tuple(map(int, VERSION.split(".")))]
            self.assertEqual(sorted(released), old)

    def test_only_declared_symbols_are_public(self):
        include = self.tree.find("cluster.h").parent
        prototypes = [line for line in interfaces.declarations(include, sorted(include.glob("*.h"))) if "(" in line]
        declared = {re.search(r"(\w+) \(", line)[1] for line in prototypes}
        exported = {name for symbols in interfaces.exported_symbols(self.tree.root).values()
                    for name, version in symbols.items() if not version.endswith("_PRIVATE")}
        # Modules define the two startup functions.
        self.assertEqual(sorted(exported), sorted(name for name in declared if not name.endswith("_startup")))

    def test_headers(self):
        include = self.tree.find("cluster.h").parent
        has_administrator = (include / "cluster-admin-extension.h").exists()
        headers = [path for path in sorted((RELEASE / "include").iterdir())
                   if has_administrator or "admin" not in path.name]
        self.assert_keeps(interfaces.declarations(RELEASE / "include", headers),
                          interfaces.declarations(include, headers))

    def test_verbs_and_options(self):
        cluster = self.tree.client("unix:path=/nonexistent")
        for verb, options in recorded("commands.json").items():
            with self.subTest(verb=verb):
                words = ["cluster", *verb.split(), "--"]
                offered = cluster("--complete", str(len(words) - 1), *words).stdout.split()
                self.assert_keeps(options, [option.rstrip("=") for option in offered])
                self.assertIn(words[-2], cluster("--complete", str(len(words) - 2), *words[:-1]).stdout.split())

    def test_output_for_several_nodes(self):
        with self.tree.demo() as address:
            cluster = self.tree.client(address)
            # The demo checks its fence devices a moment after its start, and the samples include the result.
            deadline = time.monotonic() + 60
            while not any(item["last_test"] for item in json.loads(cluster("fence", "list", "--json").stdout)["items"]):
                self.assertLess(time.monotonic(), deadline, "no fence device was checked")
                time.sleep(0.2)
            self.assert_samples(cluster, "demo-samples.json")


class StoredData(Installed):
    def assert_configuration(self, cluster):
        self.assert_keeps(list_settings((RELEASE / "export.txt").read_text()),
                          list_settings(cluster("config", "export").stdout))

    def test_database(self):
        cluster = self.open_database()
        self.assert_configuration(cluster)
        self.assert_samples(cluster, "stored-samples.json")
        self.assertEqual(cluster("database", "get", "/applications/shop/motto").stdout, "always open\n")
        self.assertEqual(list((self.place / "state").glob("*damaged*")), [])

    def test_raising_the_level_stores_the_defaults(self) -> None:
        cluster = self.open_database()
        before = cluster("config", "export", "--format=3").stdout
        cluster("cluster", "raise-level", "--yes")
        self.assertEqual(cluster("config", "export", "--format=3").stdout, before)
        for step in "raise", "restore":
            if step == "restore":
                cluster("cluster", "set", "OnLeaseLost=keep")
                cluster("database", "restore", shutil.copy(RELEASE / "backup.db", self.place), "--yes",
                        "--confirm=fixture")
            stored = cluster("config", "export").stdout
            for name in "OnLeaseLost", "OnStopFailure", "SafeWithoutFencing":
                self.assertIn(f"\n{name} = '{re.search(f'{name} = (.+)', before)[1]}'\n", stored, step)

    def test_snapshot(self):
        cluster = self.tree.client("unix:path=/nonexistent")
        self.assert_samples(
            lambda *words, check: cluster("snapshot", "show", RELEASE / "demo.snapshot", *words, check=check),
            "snapshot-samples.json")

    def test_history_can_be_undone(self):
        cluster = self.open_database()
        revisions = json.loads(cluster("config", "log", "--json").stdout)["items"]
        deletion = next(item for item in revisions if "“deleted”" in item["summary"])
        cluster("undo", str(deletion["revision"]), "--yes")
        self.assertEqual(cluster("group", "show", "deleted", "-g", "State").stdout, "offline\n")

    def test_backup(self):
        cluster = self.open_database()
        cluster("resource", "delete", "address", "disk", "--yes")
        cluster("database", "set", "/applications/shop/motto", "closed")
        cluster("database", "restore", shutil.copy(RELEASE / "backup.db", self.place), "--yes", "--confirm=fixture")
        self.assert_configuration(cluster)
        self.assertEqual(cluster("database", "get", "/applications/shop/motto").stdout, "always open\n")

    def test_export(self):
        cluster = self.open_database()
        cluster("resource", "delete", "address", "disk", "--yes")
        cluster("config", "apply", RELEASE / "export.txt", "--yes")
        self.assert_configuration(cluster)
        for later_format in RELEASE.glob("export-*.txt"):
            cluster("config", "diff", later_format)

    @unittest.skipUnless((RELEASE / "export-3.txt").exists(), "this release had no format 3")
    def test_export_in_format_3(self) -> None:
        cluster = self.open_database()
        cluster("resource", "delete", "address", "disk", "mail-volume", "--yes")
        cluster("config", "apply", RELEASE / "export-3.txt", "--yes")
        self.assert_keeps(list_settings((RELEASE / "export-3.txt").read_text()),
                          list_settings(cluster("config", "export", "--format=3").stdout))

    @unittest.skipIf(VERSION in ("0.1", "0.2"), "this release had no guests")
    def test_guest_starts_from_its_saved_state(self):
        copy_database(RELEASE / "guest-state", self.place / "state")
        with fixed_directory(GUEST_DIR) as directory, self.tree.service(self.place / "state") as address:
            cluster = self.tree.client(address)
            cluster("online", "vm")
            self.assertEqual((directory / "variables").read_text(), "boot order")
            cluster("offline", "vm")

    @unittest.skipIf(VERSION in ("0.1", "0.2", "0.3"), "this release stored no checkpoints in chunks")
    def test_checkpoint_is_restored_from_its_chunks(self) -> None:
        copy_database(RELEASE / "checkpoint-state", self.place / "state")
        with fixed_directory(CHECKPOINT_DIR) as directory, self.tree.service(self.place / "state") as address:
            cluster = self.tree.client(address)
            cluster("online", "web")
            self.assertEqual(describe_files(directory / "app"), recorded("checkpoint.json"))
            cluster("offline", "web")

    @unittest.skipIf(VERSION in ("0.1", "0.2"), "this release had no witness server")
    def test_witness_record(self):
        saved = recorded("witness.json")
        program = self.tree.find("cluster-witness-server")
        with contextlib.closing(Server(program, RELEASE.glob("*.record"))) as server:
            status, blocks = server.connect(saved["key"]).ask()
        # The last field is the heartbeat, which is not stored.
        self.assertEqual((status, [list(block[:-1]) for block in blocks]),
                         (OK, [block[:-1] for block in saved["blocks"]]))

    def open_with_example(self, name):
        module = self.place / f"lib{name}.so"
        output_of("gcc", "-shared", "-fPIC", "-o", module, RELEASE / f"examples/{name}.c", f"-I{RELEASE}/include",
                  *output_of("pkg-config", "--cflags", "--libs", "gio-unix-2.0").split())
        return self.open_database(extra_types=[module, RELEASE / f"examples/{name}.type"])

    @unittest.skipUnless(HAS_PROGRAMS, "its modules are no longer supported")
    def test_module_built_against_the_headers(self):
        cluster = self.open_with_example("presence-file")
        cluster("resource", "create", "here", "--group=web", "--type=presence-file", f"Path={self.place}/here")
        cluster("resource", "online", "here")
        self.assertEqual((self.place / "here").read_text(), "n1")
        cluster("resource", "offline", "here")
        self.assertFalse((self.place / "here").exists())

    @unittest.skipUnless(HAS_PROGRAMS, "its modules are no longer supported")
    def test_promotable_module_built_against_the_headers(self):
        cluster = self.open_with_example("role-file")
        cluster("group", "create", "roles", "--clone", "--primaries=1")
        cluster("resource", "create", "role", "--group=roles", "--type=role-file", f"Path={self.place}/role")
        cluster("online", "roles")
        self.assertEqual((self.place / "role").read_text(), "primary")
        cluster("offline", "roles")
        self.assertFalse((self.place / "role").exists())


class OldClient(Installed):
    def test_released_command_with_this_library_and_service(self):
        cluster = self.open_database(program=Tree(old_tree()).command)
        self.assert_samples(cluster, "stored-samples.json")


def old_tree():
    built = subprocess.run([SOURCE / "tests/compat/build-release.sh", COMMIT], stdout=subprocess.PIPE, text=True,
                           check=False)
    if built.returncode != 0:
        sys.exit(built.returncode)
    return built.stdout.strip()


if __name__ == "__main__":
    if PART != "Interfaces" and os.geteuid() != 0:
        print("needs root: the resource monitors run as root")
        sys.exit(77)
    if PART == "OldClient":
        old_tree()
    unittest.main(argv=[sys.argv[0], PART])

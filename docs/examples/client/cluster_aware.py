#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""A cluster-aware application that periodically writes a line to a file while its group is on this node.

usage: cluster_aware.py GROUP FILE

Run it on every node. It writes only on the node where its group is online, and stops as soon as the group leaves.
Its settings are in the cluster database, so they are the same on every node. Changes take effect immediately:

    /applications/cluster-aware/interval-ms   (u) the interval between lines
    /applications/cluster-aware/text          (s) the text to write

The cluster service can restart at any time without stopping resources. In the meantime, the last known state applies.
"""
import sys

import gi
gi.require_version("Cluster", "1.0")
from gi.repository import Cluster, GLib

SETTINGS = "/applications/cluster-aware"
DEFAULTS = {"interval-ms": GLib.Variant("u", 1000), "text": GLib.Variant("s", "alive")}


class Writer:
    def __init__(self, group_name, file):
        self.file = file
        self.timer = 0
        self.settings = {}
        self.client = Cluster.Client.new_sync(None, None)
        self.group = self.client.find_group(group_name)
        if self.group is None:
            sys.exit(f"there is no group '{group_name}'; create it with: cluster group create {group_name}")
        self.write_defaults()
        # Start watching before reading, so that no change is missed.
        self.watch = Cluster.Watch.new(self.client, SETTINGS)
        self.watch.connect("changed", lambda *_: self.read_settings())
        for name in ("State", "OwnerNode"):
            self.group.connect(f"changed::{name}", lambda *_: self.follow_group())
        self.client.connect("object-removed", self.on_removed)
        self.read_settings()

    def write_defaults(self):
        """Writes any missing settings. Another node may be doing the same concurrently."""
        for name, value in DEFAULTS.items():
            transaction = Cluster.Transaction.new()
            transaction.require_absent(f"{SETTINGS}/{name}")
            transaction.set(f"{SETTINGS}/{name}", value)
            try:
                self.client.get_database().transact_sync(transaction, None, None)
            except GLib.Error as error:
                if not error.matches(Cluster.error_quark(), Cluster.Error.CONFLICT):
                    raise

    def read_settings(self):
        _keys, values, _revision = self.client.get_database().list_sync(
            SETTINGS, GLib.Variant("a{sv}", {"values": GLib.Variant("b", True)}), None)
        found = {key.rsplit("/", 1)[1]: value for key, value in values.unpack().items()}
        self.settings = {name: found.get(name, default.unpack()) for name, default in DEFAULTS.items()}
        self.stop()
        self.follow_group()

    def is_here(self):
        return (self.group.get_state() in ("online", "partial")
                and self.group.get_owner() == self.client.get_cluster().get_local_node())

    def follow_group(self):
        if not self.is_here():
            self.stop()
        elif self.timer == 0:
            print("writing", flush=True)
            self.timer = GLib.timeout_add(self.settings["interval-ms"], self.write)

    def stop(self):
        if self.timer != 0:
            GLib.source_remove(self.timer)
            self.timer = 0
            print("stopped", flush=True)

    def write(self):
        self.file.write(self.settings["text"] + "\n")
        self.file.flush()
        return GLib.SOURCE_CONTINUE

    def on_removed(self, _client, thing):
        if thing == self.group:
            self.stop()
            sys.exit("the group was deleted")


def main():
    if len(sys.argv) != 3:
        sys.exit("usage: cluster_aware.py GROUP FILE")
    with open(sys.argv[2], "a", encoding="utf-8") as file:
        writer = Writer(sys.argv[1], file)
        print("here" if writer.is_here() else "elsewhere", flush=True)
        GLib.MainLoop().run()


if __name__ == "__main__":
    main()

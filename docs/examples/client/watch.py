#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Prints cluster events and changes until it is interrupted."""
import gi
gi.require_version("Cluster", "1.0")
from gi.repository import Cluster, GLib


def on_changed(_client, thing, names):
    for name in names:
        print(f"{thing.get_name()}: {name} = {thing.get_value(name).unpack()}", flush=True)


client = Cluster.Client.new_sync(None, None)
client.connect("event", lambda _client, event: print(f"{event.get_severity()}: {event.get_message()}", flush=True))
client.connect("object-added", lambda _client, thing: print(f"{thing.get_name()} is new", flush=True))
client.connect("object-removed", lambda _client, thing: print(f"{thing.get_name()} is gone", flush=True))
client.connect("object-changed", on_changed)
client.connect("notify::connected", lambda *_: print("connected" if client.get_connected() else "the service is away", flush=True))
print("watching", flush=True)
GLib.MainLoop().run()

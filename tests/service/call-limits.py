#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""call-limits.py BUS: the limits on the work of one call, each just within and just beyond."""
import sys

from gi.repository import Gio, GLib

flags = Gio.DBusConnectionFlags.AUTHENTICATION_CLIENT | Gio.DBusConnectionFlags.MESSAGE_BUS_CONNECTION
bus = Gio.DBusConnection.new_for_address_sync(sys.argv[1], flags, None, None)


def expect(answer, interface, method, signature, *arguments):
    try:
        bus.call_sync("org.cluster.Service", f"/org/cluster/{interface}", f"org.cluster.{interface}", method,
                      GLib.Variant(signature, arguments), None, Gio.DBusCallFlags.NONE, 120000, None)
        said = "accepted"
    except GLib.Error as error:
        said = error.message
    if answer not in said:
        sys.exit(f"{method} did not answer '{answer}': {said}")


def plan(answer, count, method, *arguments):
    expect(answer, "Cluster", "Plan", "(a(osav)a{sv})", [("/org/cluster/Cluster", method, arguments)] * count, {})


def transact(answer, conditions, changes):
    expect(answer, "Database", "Transact", "(a(sa{sv})a(ssv)a{sv})", conditions, changes, {})


def propose(answer, text):
    expect(answer, "Cluster", "Export", "(a{sv})", {"proposed": GLib.Variant("s", "format = 2\n" + text)})


yes = GLib.Variant("b", True)
plan("Only methods that change", 1, "Validate")
plan("accepted", 100, "SetMaintenance", yes)
plan("at most 100 calls", 101, "SetMaintenance", yes)

many = "/applications/many"
unchanged = ("unchanged-since", {"key": GLib.Variant("s", many), "revision": GLib.Variant("t", 2 ** 60)})
transact("accepted", [], [("set", f"{many}/{number}", yes) for number in range(1000)])
transact("more than 1000000 keys", [unchanged] * 1001, [])
transact("more than 1000000 keys", [], [("delete-tree", many, yes)] * 1001)
transact("accepted", [unchanged] * 999, [("delete-tree", many, yes)])

propose("accepted", "[cluster]\n" + "# a comment\n\n" * 330000)
propose("more than 30000 sections", "[cluster]\n" * 30001)
propose("500000 commas", "[cluster]\nprivate.a:ai = [" + "1," * 500001 + "1]")
propose("330000 settings", "[cluster]\n" + "a = 1\n" * 330000)

#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""The part of road-library.sh that is Python: makes a group with an application, and does all that libcluster does every day.

usage: road_library.py PROCESS_ID_OF_CLUSTERD
"""
import os
import pathlib
import signal
import subprocess
import sys

import gi
gi.require_version("Cluster", "1.0")
from gi.repository import Cluster, GLib

LIMIT_S = 30


def step(text):
    print(f"- {text}", flush=True)


def wait_until(what, condition):
    """Runs the main loop until it holds."""
    context = GLib.MainContext.default()
    timer = GLib.timeout_add_seconds(LIMIT_S, lambda: sys.exit(f"in {LIMIT_S} s it did not come true: {what}"))
    while not condition():
        context.iteration(True)
    GLib.source_remove(timer)


def expect_error(code, function, *arguments):
    try:
        function(*arguments)
    except GLib.Error as error:
        assert error.matches(Cluster.error_quark(), code), f"{error.domain} {error.code}: {error.message}"
        assert "GDBus.Error" not in error.message, error.message
        return error.message
    raise AssertionError(f"{function} did not fail")


def make(client):
    step("a group and a resource")
    group = client.create_group_sync("web", None, GLib.Variant("a{sv}", {"reason": GLib.Variant("s", "to try it")}), None)
    resource = group.create_resource_sync("server", "generic-application", None,
                                          GLib.Variant("a{sv}", {"CommandLine": GLib.Variant("s", "sleep 2000000")}), None, None)
    assert resource.get_group() == group
    assert resource.get_resource_type().get_display_name()
    assert client.find_group(group.get_id()) == group
    expect_error(Cluster.Error.EXISTS, client.create_group_sync, "web", None, None, None)
    expect_error(Cluster.Error.NOT_FOUND, group.create_resource_sync, "other", "no-such-type", None, None, None, None)
    expect_error(Cluster.Error.INVALID_ARGUMENT, group.online_sync, GLib.Variant("a{sv}", {"no-such-option": GLib.Variant("b", True)}), None)
    return group, resource


def bring_online(group, resource):
    step("a plan, then online")
    plan = group.online_sync(GLib.Variant("a{sv}", {"plan": GLib.Variant("b", True)}), None).get_plan()
    assert plan is not None and "steps" in plan.unpack()
    assert resource.get_state() == "offline"
    assert group.online_sync(None, None).wait_sync(None)
    wait_until("the resource is online", lambda: resource.get_state() == "online")
    wait_until("the group is online", lambda: group.get_state() == "online")
    assert group.get_owner() == group.get_client().get_cluster().get_local_node()
    explanation = group.query_sync("Explain", None, None, None).unpack()[0]
    assert explanation["text"], explanation


def see_failure(client, resource):
    step("a failure is told, and undone")
    told = []
    states = []
    events = client.connect("event", lambda _client, event: told.append(event.get_kind()))
    changes = resource.connect("changed::State", lambda thing, _name: states.append(thing.get_state()))
    resource.fail_sync(None, None)
    wait_until("the resource was seen away and back", lambda: states and states[-1] == "online")
    wait_until("an event was told", lambda: told)
    client.disconnect(events)
    resource.disconnect(changes)
    assert told[0] in [event.get_kind() for event in client.get_events_sync(None, None)]


def use_database(client):
    step("the database")
    database = client.get_database()
    watch = Cluster.Watch.new(client, "/applications/road")
    keys = []
    watch.connect("changed", lambda _watch, _revision, changed: keys.extend(changed))
    transaction = Cluster.Transaction.new()
    transaction.require_absent("/applications/road/turn")
    transaction.set("/applications/road/turn", GLib.Variant("u", 1))
    transaction.set("/applications/road/name", GLib.Variant("s", "first"))
    database.transact_sync(transaction, None, None)
    expect_error(Cluster.Error.CONFLICT, database.transact_sync, transaction, None, None)
    wait_until("the watch told", lambda: set(keys) == {"/applications/road/turn", "/applications/road/name"})
    assert database.get_sync("/applications/road/turn", None, None)[0].unpack() == 1
    names, _values, _revision = database.list_sync("/applications/road", None, None)
    assert names == ["/applications/road/name", "/applications/road/turn"], names
    database.delete_sync("/applications/road/turn", None, None)
    expect_error(Cluster.Error.NOT_FOUND, database.get_sync, "/applications/road/turn", None, None)
    expect_error(Cluster.Error.CORE_OBJECT, database.set_sync, "/groups/x", GLib.Variant("s", "y"), None, None)


def restart_service(client, group, clusterd):
    step("the service dies, the application does not, the client finds the next instance")
    command = pathlib.Path(f"/proc/{clusterd}/cmdline").read_bytes().rstrip(b"\0").split(b"\0")
    os.kill(clusterd, signal.SIGKILL)
    wait_until("the client noticed", lambda: not client.get_connected())
    log = open(os.environ["CLUSTER_ROAD_PLACE"] + "/clusterd.log", "ab")
    subprocess.Popen(command, stdout=log, stderr=log)
    wait_until("the client is connected again", client.get_connected)
    assert client.find_group("web") == group
    wait_until("the group is online", lambda: group.get_state() == "online")


def depend(group, provider):
    step("a dependency between groups")
    flags = Cluster.DependencyFlags.SAME_NODE | Cluster.DependencyFlags.START_ONLY
    group.add_dependency_sync(provider, flags, GLib.Variant("a{sv}", {"reason": GLib.Variant("s", "to try it")}), None)
    wait_until("the dependency is there", lambda: tuple(group.get_dependency_flags(provider)) == (True, flags))
    expect_error(Cluster.Error.DEPENDENCY_CYCLE, provider.add_dependency_sync, group, Cluster.DependencyFlags.NONE, None, None)
    group.remove_dependency_sync(provider, None, None)
    wait_until("the dependency is gone", lambda: not group.get_dependency_flags(provider)[0])


def main():
    client = Cluster.Client.new_sync(None, None)
    group, resource = make(client)
    bring_online(group, resource)
    see_failure(client, resource)
    use_database(client)
    restart_service(client, group, int(sys.argv[1]))

    step("offline, and gone")
    expect_error(Cluster.Error.NOT_EMPTY, group.call_sync, "Delete", None, None, None)
    assert group.offline_sync(None, None).wait_sync(None)
    wait_until("the group is offline", lambda: group.get_state() == "offline")
    second = client.create_group_sync("second", None, None, None)
    depend(group, second)
    second.call_sync("Delete", None, None, None).wait_sync(None)
    wait_until("the second group is gone", lambda: client.find_group("second") is None)
    expect_error(Cluster.Error.NOT_FOUND, second.online_sync, None, None)


main()

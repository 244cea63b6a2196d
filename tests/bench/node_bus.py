# SPDX-License-Identifier: GPL-2.0-or-later
"""The Cluster Service of one lab machine, called and listened to from outside over that machine's bus."""
import gi
gi.require_version("Gio", "2.0")
from gi.repository import Gio, GLib  # noqa: E402

from lab_machine import now  # noqa: E402

NAME, ROOT = "org.cluster.Service", "/org/cluster"
IN_FLIGHT = 64
LIMIT_MS = 120000


def iterate_until(condition, seconds, what):
    """Lets signals in until condition() is true. It sleeps meanwhile: the machines that are measured need the same processors."""
    late = []
    limit = GLib.timeout_add_seconds(seconds, late.append, True)
    context = GLib.MainContext.default()
    while not condition():
        if late:
            raise TimeoutError(f"{what}: not within {seconds} s")
        context.iteration(True)
    if not late:
        GLib.source_remove(limit)


class NodeBus:
    """What one machine's service says of the cluster."""

    def __init__(self, machine):
        self.machine = machine
        address = "unix:path=" + str(machine.path("/run/dbus/system_bus_socket"))
        flags = Gio.DBusConnectionFlags.AUTHENTICATION_CLIENT | Gio.DBusConnectionFlags.MESSAGE_BUS_CONNECTION
        self.bus = Gio.DBusConnection.new_for_address_sync(address, flags, None, None)
        self.bus.set_exit_on_close(False)
        self.subscribe()

    def subscribe(self):
        self.resources = {}
        self.bus.signal_subscribe(NAME, "org.freedesktop.DBus.Properties", "PropertiesChanged", None, "org.cluster.Resource",
                                  Gio.DBusSignalFlags.NONE, self.on_changed)
        self.bus.signal_subscribe(NAME, "org.freedesktop.DBus.ObjectManager", "InterfacesAdded", None, None,
                                  Gio.DBusSignalFlags.NONE, self.on_added)

    def on_added(self, _bus, _sender, _path, _interface, _signal, parameters):
        path, interfaces = parameters.unpack()
        if "org.cluster.Resource" in interfaces:
            self.resources[path] = dict(interfaces["org.cluster.Resource"], When=now())

    def look(self):
        """Takes note of how every resource is, while nothing changes: a signal says only what is new."""
        objects = self.objects()
        while GLib.MainContext.default().iteration(False):
            pass
        self.resources = {path: dict(interfaces["org.cluster.Resource"]) for path, interfaces in objects.items()
                          if "org.cluster.Resource" in interfaces}

    def on_changed(self, _bus, _sender, path, _interface, _signal, parameters):
        changed = parameters.get_child_value(1)
        for name in "State", "OwnerNode":
            value = changed.lookup_value(name, None)
            if value is not None:
                self.resources.setdefault(path, {}).update({name: value.get_string(), "When": now()})

    def call(self, path, interface, method, arguments):
        return self.bus.call_sync(NAME, path, interface, method, arguments, None, Gio.DBusCallFlags.NONE, LIMIT_MS, None).unpack()

    def objects(self):
        """{path: {interface: properties}}; empty when the service does not answer."""
        try:
            return self.call(ROOT, "org.freedesktop.DBus.ObjectManager", "GetManagedObjects", None)[0]
        except GLib.Error:
            return {}

    def call_all(self, calls):
        """Many calls, so many at a time; the answers in the order of the calls. The first failure is raised when all have ended."""
        answers, waiting, pending, loop, errors = [None] * len(calls), list(enumerate(calls)), [0], GLib.MainLoop(), []

        def send():
            while waiting and pending[0] < IN_FLIGHT:
                index, (path, interface, method, arguments) = waiting.pop(0)
                pending[0] += 1
                self.bus.call(NAME, path, interface, method, arguments, None, Gio.DBusCallFlags.NONE, LIMIT_MS, None, answered, index)

        def answered(bus, result, index):
            pending[0] -= 1
            try:
                answers[index] = bus.call_finish(result).unpack()
            except GLib.Error as error:
                errors.append(error)
            send()
            if pending[0] == 0:
                loop.quit()

        send()
        if calls:
            loop.run()
        if errors:
            raise errors[0]
        return answers

# SPDX-License-Identifier: GPL-2.0-or-later
"""Cluster Server as a cluster of three machines, made to do what is measured, over its D-Bus interfaces."""
import time

from gi.repository import GLib

from lab_machine import UNDISTURBED_S, now, run_on_all, wait_for
from node_bus import ROOT, NodeBus, iterate_until

STATES = "/run/bench"
# As often as Pacemaker's monitor operation here; native types keep their own interval beside their events.
POLL_MS = 10000
NO_OPTIONS = GLib.Variant("(a{sv})", ({},))


class ThreeClusterServer:
    """All times in seconds."""

    name = "Cluster Server"
    KINDS = {"": "ocf-agent", "_native": "generic-application"}

    def __init__(self, machines):
        self.machines = machines
        self.buses = {}
        self.groups = []
        self.resources = []
        self.type_name = None
        self.later = {}

    def up(self):
        return [machine for machine in self.machines if machine.init is not None]

    @property
    def bus(self):
        return self.buses[self.up()[0]]

    def connect(self, machine):
        self.buses[machine] = NodeBus(machine)
        machine.run("install", "-d", STATES)

    def start(self):
        for machine in self.machines:
            machine.run("systemctl", "unmask", "clusterd.service")
            machine.run("systemctl", "start", "corosync", "clusterd")
            self.connect(machine)
        self.await_members()

    def stop(self):
        """With all that runs."""
        options = {"confirm": GLib.Variant("s", "lab")}
        self.bus.call(f"{ROOT}/Cluster", "org.cluster.Cluster", "Shutdown", GLib.Variant("(a{sv})", (options,)))
        wait_for(lambda: not any(machine.succeeds("systemctl", "is-active", "clusterd") for machine in self.up()), 120, "the services to end")
        run_on_all(self.up(), "systemctl", "stop", "corosync")

    def start_all(self):
        """From nothing until the one group is online."""
        began = now()
        processes = [machine.start_command("systemctl", "start", "corosync", "clusterd") for machine in self.machines]
        took = self.await_online(began) - began
        for process in processes:
            process.communicate()
        self.await_members()
        return took

    def set_fencing(self, is_fenced):
        """Whether a lost node is cut off before its groups go elsewhere, or they go at once."""
        machine = self.up()[0]
        policy = "required" if is_fenced else "none"
        machine.run("cluster", "cluster", "set", f"FencingPolicy={policy}", "--confirm=lab", "--yes", "--reason", "a lab")
        for node in self.machines:
            machine.run("cluster", "node", "fence-levels", node.name, *["switch"] * is_fenced)

    def writes(self, machine):
        """(changes a second with 64 clients, milliseconds of one client's)"""
        many, _median = machine.run("/opt/bench/bench-changes", self.groups[0], "3000", "64", "64").split()
        _rate, one = machine.run("/opt/bench/bench-changes", self.groups[0], "200", "1").split()
        return float(many), float(one)

    def await_members(self):
        def are_up():
            return all(sum(interfaces.get("org.cluster.Node", {}).get("State") == "up"
                           for interfaces in self.buses[machine].objects().values()) == len(self.up()) for machine in self.up())
        wait_for(are_up, 120, "the nodes to be up", 0.1)

    def node_path(self, machine):
        return f"{ROOT}/node/{machine.number}"

    def online_since(self, path, since, machines):
        """When the resource was said to be online by the node that runs it; None: not since then."""
        return next((found["When"] for machine in machines for found in [self.buses[machine].resources.get(path, {})]
                     if found.get("State") == "online" and found.get("OwnerNode") == self.node_path(machine)
                     and found.get("When", 0) >= since), None)

    def await_online(self, since, machines=None):
        """Returns when the last start had succeeded. self.later: seconds from then until all were told to be online on their owners'
        buses, and until all agents had passed their first monitor."""
        machines = machines or self.up()
        missing = list(self.resources)

        def are_online():
            while missing and self.online_since(missing[-1], since, machines) is not None:
                missing.pop()
            return not missing
        iterate_until(are_online, 600, "the resources to be online")
        told = max(self.online_since(path, since, machines) for path in self.resources)
        time.sleep(UNDISTURBED_S)
        started = wait_for(lambda: self.last_started(since, machines[0]), 60, "the starts to be recorded", 0.1)
        self.later = {"_told": told - started}
        if self.type_name == "ocf-agent":
            self.later["_checked"] = wait_for(lambda: self.last_checked(since, machines), 60, "the first monitors", 0.5) - started
        return started

    def last_checked(self, since, machines):
        """As the resource monitors logged it; None: not all have yet."""
        times = [when for machine in machines for when, _found in machine.log_lines(since, "passed its first health check")]
        return max(times) if len(times) >= len(self.resources) else None

    def last_started(self, since, machine):
        """As the owners recorded it when their resource monitors told them, which is when Pacemaker logs it; None: not all have yet."""
        wanted = {"since": GLib.Variant("t", int(since * 1e6)), "kind": GLib.Variant("s", "resource-online"),
                  "limit": GLib.Variant("u", len(self.resources))}
        events, = self.buses[machine].call(f"{ROOT}/Cluster", "org.cluster.Cluster", "Events", GLib.Variant("(a{sv})", (wanted,)))
        times = {event["object"]: event["time"] / 1e6 for event in events}
        return max(times.values()) if set(self.resources) <= set(times) else None

    def create(self, groups, size, type_name="ocf-agent", ordered=True):
        """Groups of so many, spread over the machines; each resource after the one before it, as in Pacemaker's groups; not started."""
        self.groups = []
        self.type_name = type_name
        properties = {"AllowUnfencedTakeover": GLib.Variant("b", True), "FailoverThreshold": GLib.Variant("u", 1000)}
        for machine in self.machines:
            made = self.buses[machine].call_all([
                (f"{ROOT}/Cluster", "org.cluster.Cluster", "CreateGroup", GLib.Variant("(sa{sv}a{sv})", (f"g{i}", properties, {})))
                for i in range(machine.number - 1, groups, len(self.machines))])
            self.groups += [result["object"] for _job, result in made]
        common = {"IsAlivePollIntervalMs": GLib.Variant("u", POLL_MS)} if type_name == "ocf-agent" else {}
        made = self.bus.call_all([(self.groups[i // size], "org.cluster.Group", "CreateResource", GLib.Variant(
            "(ssa{sv}a{sv}a{sv})", (f"d{i}", type_name, common, self.private_properties(type_name, i), {})))
            for i in range(groups * size)])
        self.resources = [result["object"] for _job, result in made]
        self.bus.call_all([(self.resources[i], "org.cluster.Resource", "AddDependency", GLib.Variant(
            "(oa{sv})", (self.resources[i - 1], {}))) for i in range(groups * size) if ordered and i % size != 0])

    @staticmethod
    def private_properties(type_name, number):
        if type_name == "ocf-agent":
            return {"Agent": GLib.Variant("s", "ocf:heartbeat:Dummy"),
                    "Parameters": GLib.Variant("a{ss}", {"state": f"{STATES}/d{number}"})}
        return {"CommandLine": GLib.Variant("s", "/bin/sleep infinity")}

    def change_groups(self, method, arguments=NO_OPTIONS):
        self.bus.call_all([(group, "org.cluster.Group", method, arguments) for group in self.groups])

    def look(self):
        for machine in self.up():
            self.buses[machine].look()

    def settle(self):
        """Lets the nodes finish recording the previous step, as the Pacemaker side does before each measurement."""
        time.sleep(UNDISTURBED_S)
        self.look()

    def bring_online(self):
        """From the request until the last one's start has succeeded."""
        self.settle()
        began = now()
        self.change_groups("Online")
        return self.await_online(began) - began

    def take_offline(self):
        self.look()
        self.change_groups("Offline")
        iterate_until(lambda: all(self.bus.resources.get(path, {}).get("State", "offline") == "offline" for path in self.resources),
                      600, "the resources to be offline")

    def delete_all(self):
        self.take_offline()
        self.change_groups("Delete", GLib.Variant("(a{sv})", ({"destroy": GLib.Variant("b", True)},)))
        self.groups, self.resources = [], []

    def machine_at(self, path):
        return next(machine for machine in self.machines if self.node_path(machine) == path)

    def coordinator(self):
        return self.machine_at(self.bus.objects()[f"{ROOT}/Cluster"]["org.cluster.Cluster"]["Coordinator"])

    def owner(self):
        """Of the first group."""
        return self.machine_at(self.bus.objects()[self.groups[0]]["org.cluster.Group"]["OwnerNode"])

    def gather(self, machine):
        """Everything goes to that machine."""
        objects = self.bus.objects()
        away = [group for group in self.groups if objects[group]["org.cluster.Group"]["OwnerNode"] != self.node_path(machine)]
        there = self.buses[machine]
        there.look()
        self.bus.call_all([(group, "org.cluster.Group", "Move", GLib.Variant("(oa{sv})", (self.node_path(machine), {}))) for group in away])
        iterate_until(lambda: all(there.resources[path].get("State") == "online" and there.resources[path]["OwnerNode"] == self.node_path(machine)
                                  for path in self.resources), 300, f"all to be on {machine}")

    def move(self, machine):
        """The one group, from the request until its last resource's start has succeeded there."""
        arguments = GLib.Variant("(oa{sv})", (self.node_path(machine), {}))
        self.settle()
        began = now()
        self.change_groups("Move", arguments)
        return self.await_online(began, [machine]) - began

    def write_as_a_move(self):
        """The time of two durable writes that change nothing else: one where a move is requested, and one on the owner."""
        owner = self.buses[self.owner()]
        self.settle()
        began = now()
        for number, bus in enumerate((self.bus, owner)):
            values = {"Description": GLib.Variant("s", f"{began} {number}")}
            bus.call(self.groups[0], "org.cluster.Group", "SetProperties", GLib.Variant("(a{sv}a{sv})", (values, {})))
        return now() - began

    def lose(self, victim):
        """Its power is cut: from when Corosync told the new owner until the last start has succeeded there."""
        self.look()
        began = now()
        victim.cut_power()
        survivors = [machine for machine in self.machines if machine is not victim]
        last = self.await_online(began, survivors)
        told = [when for machine in survivors for when, _found in machine.log_lines(began, r"\[QUORUM\] Members\[\d+\]")]
        return last - min(told)

    def bring_back(self, victim):
        victim.power_on()
        self.connect(victim)
        self.await_members()

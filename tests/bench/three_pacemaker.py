# SPDX-License-Identifier: GPL-2.0-or-later
"""Debian's Pacemaker as a cluster of three machines, made to do what is measured."""
import time

from lab_machine import UNDISTURBED_S, now, run_on_all, wait_for

STATES = "/run/bench"
PROPERTIES = {"stonith-enabled": "false", "enable-startup-probes": "false"}
FENCING = ('<primitive id="switch" class="stonith" type="fence_lab"><instance_attributes id="switch-params">'
           '<nvpair id="switch-passwd" name="passwd" value="hush"/><nvpair id="switch-list" name="pcmk_host_list" value="n1 n2 n3"/>'
           '<nvpair id="switch-argument" name="pcmk_host_argument" value="plug"/></instance_attributes>'
           '<meta_attributes id="switch-meta"><nvpair id="switch-role" name="target-role" value="Started"/></meta_attributes></primitive>')
MONITOR = ('<operations><op id="{0}-monitor" name="monitor" interval="10s" timeout="60s"/></operations>')


def primitive(name, type_name):
    return (f'<primitive id="{name}" class="ocf" provider="heartbeat" type="{type_name}">'
            f'<instance_attributes id="{name}-params"><nvpair id="{name}-state" name="state" value="{STATES}/{name}"/>'
            f'</instance_attributes>{MONITOR.format(name)}</primitive>')


def group_name(number):
    return f"g{number}"


class ThreePacemaker:
    """All times in seconds."""

    name = "Pacemaker"
    KINDS = {"": "Dummy"}

    def __init__(self, machines):
        self.machines = machines
        self.names = []
        self.is_fenced = False
        self.later = {}

    def up(self):
        return [machine for machine in self.machines if machine.init is not None]

    def ask(self, *command, stdin=None):
        """Asks until it is answered: for a moment after much has changed nobody may be there to answer."""
        deadline = time.monotonic() + 120
        while True:
            try:
                return self.up()[0].run(*command, stdin=stdin)
            except RuntimeError:
                if time.monotonic() > deadline:
                    raise
                time.sleep(0.2)

    def start_on(self, machine):
        machine.run("install", "-d", STATES)
        machine.run("systemctl", "start", "corosync", "pacemaker")

    def start(self):
        for machine in self.machines:
            machine.run("systemctl", "mask", "--now", "clusterd.service")
            self.start_on(machine)
        self.await_members()
        for name, value in PROPERTIES.items():
            self.set_property(name, value)
        self.ask("crm_attribute", "--type", "rsc_defaults", "--name", "resource-stickiness", "--update", "100")
        self.want("Stopped")
        self.settle()

    def set_fencing(self, is_fenced):
        """From the next create() on a lost node is cut off first, or not."""
        self.is_fenced = is_fenced
        self.set_property("stonith-action", "off")
        self.set_property("stonith-enabled", "true" if is_fenced else "false")

    def stop(self):
        run_on_all(self.up(), "systemctl", "stop", "pacemaker")
        run_on_all(self.up(), "systemctl", "stop", "corosync")

    def start_all(self):
        """From nothing until the one group is online."""
        began = now()
        run_on_all(self.machines, "systemctl", "start", "corosync", "pacemaker")
        wait_for(lambda: self.count() == len(self.names), 300, "the group to start")
        took = self.last_started(began) - began
        self.await_members()
        return took

    def writes(self, machine):
        """(changes a second with 64 clients, milliseconds of one client's)"""
        clients, count = 64, 5
        began = now()
        machine.run("sh", "-c", f"for i in $(seq {clients}); do /opt/bench/pacemaker-changes {count} & done; wait")
        many = clients * count / (now() - began)
        return many, 1000 / float(machine.run("/opt/bench/pacemaker-changes", "100"))

    def set_property(self, name, value):
        self.ask("crm_attribute", "--type", "crm_config", "--name", name, "--update", value)

    def await_members(self):
        names = {machine.name for machine in self.up()}

        def are_online():
            text = self.up()[0].run("crm_mon", "-1", check=False)
            online = next((line for line in text.splitlines() if "Online: [" in line), "")
            return names <= set(online.replace("[", " ").replace("]", " ").split()) and "(unknown)" not in text
        wait_for(are_online, 300, "Pacemaker's nodes to be online", 0.3)
        self.settle()

    def settle(self):
        """Until it has nothing left to do; --wait alone can miss what is about to begin."""
        self.ask("crm_resource", "--wait")

    def want(self, role):
        began = now()
        self.ask("crm_attribute", "--type", "rsc_defaults", "--name", "target-role", "--update", role)
        return began

    def count(self, machines=None):
        return sum(1 for machine in machines or self.up() for _ in machine.path(STATES).iterdir())

    def create(self, groups, size, type_name="Dummy", ordered=True):
        """Groups of so many Dummies each, one after the other as Pacemaker's groups are; not started. Without an order, single ones."""
        self.want("Stopped")
        self.names = [f"d{number}" for number in range(groups * size)]
        resources = [primitive(name, type_name) for name in self.names]
        if size > 1 and ordered:
            resources = [f'<group id="{group_name(i)}">{"".join(resources[i * size:(i + 1) * size])}</group>'
                         for i in range(groups)]
        self.replace("resources", "".join(resources + [FENCING] * self.is_fenced))
        self.settle()

    def replace(self, section, xml):
        self.ask("cibadmin", "--replace", "--scope", section, "--xml-pipe", stdin=f"<{section}>{xml}</{section}>")

    def delete_all(self):
        self.take_offline()
        self.replace("constraints", "")
        self.replace("resources", "")
        self.settle()

    def bring_online(self):
        """From the request until the last one's start has succeeded."""
        began = self.want("Started")
        wait_for(lambda: self.count() == len(self.names), 900, "the resources to start")
        return self.last_started(began) - began

    def take_offline(self):
        self.want("Stopped")
        wait_for(lambda: self.count() == 0, 900, "the resources to stop")
        self.settle()

    def results(self, action, since, machines):
        """When each resource's action last succeeded, as the machines where it ran logged it."""
        pattern = rf"Result of {action} operation for (\S+) on (\S+): ok"
        return {found.group(1): when for machine in machines for when, found in machine.log_lines(since, pattern)
                if found.group(2) == machine.name}

    def last_result(self, action, since, machines=None):
        def all_results():
            results = self.results(action, since, machines or self.up())
            return set(self.names) <= set(results) and [results[name] for name in self.names]
        return max(wait_for(all_results, 300, f"each {action} to succeed", 0.5))

    def last_started(self, since, machines=None):
        time.sleep(UNDISTURBED_S)
        return self.last_result("start", since, machines)

    def coordinator(self):
        text = self.ask("crmadmin", "--dc_lookup", "--quiet").split()
        return next(machine for machine in self.machines if machine.name in text)

    def owner(self):
        """Of the first resource."""
        return next(machine for machine in self.up() if machine.path(f"{STATES}/{self.names[0]}").exists())

    def gather(self, machine):
        """Everything goes to that machine and stays there when it may leave."""
        self.replace("constraints", f'<rsc_location id="there" rsc-pattern="." node="{machine.name}" score="1000"/>')
        wait_for(lambda: self.count([machine]) == len(self.names) == self.count(), 900, f"all to be on {machine}")
        self.settle()
        self.replace("constraints", "")
        self.settle()

    def move(self, machine):
        """The one group, from the request until its last resource's start has succeeded there."""
        began = now()
        self.ask("crm_resource", "--move", "--resource", group_name(0), "--node", machine.name)
        wait_for(lambda: self.count([machine]) == len(self.names), 120, "the group to move")
        took = self.last_started(began, [machine]) - began
        self.ask("crm_resource", "--clear", "--resource", group_name(0))
        self.settle()
        return took

    def lose(self, victim):
        """Its power is cut: from when that was known at the new owner until the last start has succeeded there."""
        began = now()
        victim.cut_power()
        wait_for(lambda: self.count() == len(self.names), 300, "all to be taken over", 0.05)
        last = self.last_started(began)
        self.later = {"_checked": self.last_result("monitor", began) - last}
        lost = [when for machine in self.up() for when, _found in machine.log_lines(began, rf"Node {victim.name} state is now lost")]
        return last - min(lost)

    def bring_back(self, victim):
        victim.power_on()
        self.start_on(victim)
        self.await_members()

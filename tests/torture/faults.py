# SPDX-License-Identifier: GPL-2.0-or-later
"""Makes what the schedule says happen to the machines, and undoes it."""
import random
import threading
import time

PROGRAMS = {"service": "clusterd", "corosync": "corosync", "monitor": "cluster-resource-monitor", "bus": "dbus-daemon", "postgres": "postgres"}
DATABASE = "/var/lib/cluster"
# The last port of a switch returns at most this long after the first.
PORT_SPREAD_SECONDS = 15


def address_of(group):
    return f"10.77.1.{100 + int(group[1:])}"


class Faults:
    def __init__(self, machines, tell):
        self.machines, self.tell = machines, tell
        self.taken_out = set()  # nodes that may have been evicted
        self.strays = set()  # resources with a stray copy that no probe may have seen yet

    def find_unsafe(self, faults):
        """The faults that could leave no majority with a database. Only an operator can repair that, so they must strike a healthy cluster."""
        is_safe = len(self.machines.names) > 2 and sum(fault.kind in ("old-database", "evict") for fault in faults) == 1
        return [fault for fault in faults if fault.kind == "old-database" and not is_safe]

    def run_round(self, faults):
        """All faults of a round, each in a thread of its own; returns when the last is over."""
        began = time.monotonic()
        threads = []
        for fault in faults:
            time.sleep(max(0, began + fault.at - time.monotonic()))
            self.tell(f"{fault.kind} {fault.node} {fault.detail}".strip() + (f", {fault.lasts:.1f} s" if fault.lasts else ""))
            threads.append(threading.Thread(target=self.strike, args=(fault,), daemon=True))
            threads[-1].start()
        for thread in threads:
            thread.join()

    def strike(self, fault):
        what, _, program = fault.kind.partition("-")
        method = getattr(self, "do_" + fault.kind.replace("-", "_"), None)
        if method:
            method(fault)
        elif what == "kill":
            self.signal(fault.node, "KILL", program)
        elif what == "restart":
            self.machines.inside(fault.node, "systemctl", "--no-block", "restart", PROGRAMS[program])
        elif what == "stop":
            self.signal(fault.node, "STOP", program)
            time.sleep(fault.lasts)
            self.signal(fault.node, "CONT", program)

    def signal(self, node, signal, program):
        # The kernel keeps 15 letters of a name.
        self.machines.inside(node, "pkill", f"-{signal}", "-x", PROGRAMS[program][:15])

    def do_kill_application(self, fault):
        self.machines.inside(fault.node, "pkill", "-KILL", "-f", "/shared/torture/locks/")

    def do_power(self, fault):
        self.machines.turn_off(fault.node)
        time.sleep(fault.lasts)
        self.machines.turn_on(fault.node)

    def do_power_all(self, fault):
        for node in self.machines.names:
            self.machines.turn_off(node)
        time.sleep(fault.lasts)
        for node in self.machines.names:
            self.machines.turn_on(node)

    def do_freeze(self, fault):
        self.machines.lab("freeze", fault.node)
        time.sleep(fault.lasts)
        self.machines.lab("thaw", fault.node)

    def do_cable(self, fault):
        self.machines.lab("cut", fault.node, fault.detail)
        time.sleep(fault.lasts)
        self.machines.lab("heal", fault.node, fault.detail)

    def do_unplug(self, fault):
        self.machines.lab("cut", fault.node)
        time.sleep(fault.lasts)
        self.machines.lab("heal", fault.node)

    def do_unplug_all(self, fault):
        """The switch of the clients' network reboots, or both switches do."""
        cables = [(node, cable) for node in self.machines.names for cable in fault.detail.split()]
        for node, cable in cables:
            self.machines.lab("cut", node, cable)
        time.sleep(fault.lasts)
        for node, cable in cables:
            self.machines.lab("heal", node, cable)

    def do_switch_reboot(self, fault):
        """All machines lose each other. Their ports return one by one."""
        source, nodes = random.Random(fault.lasts), self.machines.list_plugged()
        self.machines.set_forwarding(nodes, False)
        end = time.monotonic() + fault.lasts
        for node in nodes if fault.detail == "links-down" else []:
            self.machines.lab("cut", node)
        delays = [0, *sorted(source.uniform(0, PORT_SPREAD_SECONDS) for _ in nodes[1:])]
        for node, delay in zip(source.sample(nodes, len(nodes)), delays):
            time.sleep(max(0, end + delay - time.monotonic()))
            if fault.detail == "links-down":
                self.machines.lab("heal", node)
            self.machines.set_forwarding([node], True)
            self.tell(f"the ports of {node} are back")

    def do_reexec(self, fault):
        self.machines.inside(fault.node, "systemctl", "daemon-reexec")

    def do_stray(self, fault):
        """Somebody starts a resource by hand. The cluster looks for such a copy only when it is asked to probe."""
        group, kind = fault.detail.split("-")
        if kind == "address":
            self.machines.inside(fault.node, "ip", "address", "add", f"{address_of(group)}/24", "dev", "eth0")
        else:
            self.machines.inside(fault.node, "systemctl", "start", f"{fault.detail}.service")
        self.strays.add(fault.detail)
        self.machines.inside(fault.node, "cluster", "resource", "probe", fault.detail, "--no-wait")

    def probe_strays(self):
        """Repeats the requests of do_stray(), which other faults may have swallowed. Call it when all nodes are up."""
        self.strays = {name for name in self.strays if not self.machines.inside("n1", "cluster", "resource", "probe", name, "--no-wait")[0]}

    def do_stray_at_boot(self, fault):
        """A unit is enabled and its machine reboots. The cluster has to find the copy by itself."""
        self.machines.inside(fault.node, "systemctl", "enable", "--no-reload", f"{fault.detail}.service")
        self.do_power(fault)

    def do_partition(self, fault):
        self.machines.lab("partition", *fault.detail.split())
        time.sleep(fault.lasts)
        self.machines.lab("heal-all")

    def do_loss(self, fault):
        self.machines.lab("loss", fault.detail)
        time.sleep(fault.lasts)
        self.machines.lab("loss", 0)

    def do_full_disk(self, fault):
        self.machines.inside(fault.node, "sh", "-c", f"head -c 1G /dev/zero >{DATABASE}/filler")
        time.sleep(fault.lasts)
        self.machines.inside(fault.node, "rm", "-f", f"{DATABASE}/filler")

    def do_clock(self, fault):
        """The service sees a wall clock that is wrong by so many seconds, until the machine boots again."""
        self.machines.inside(fault.node, "sh", "-c", f"""
            mkdir -p /run/systemd/system/clusterd.service.d
            printf '[Service]\nEnvironment=LD_PRELOAD=/opt/libwrong-clock.so WRONG_CLOCK_S={fault.detail}\n' \
              >/run/systemd/system/clusterd.service.d/clock.conf
            systemctl daemon-reload
            systemctl --no-block restart clusterd""")

    def do_old_database(self, fault):
        """Somebody puts back a copy of the database that is older than what this node promised since."""
        stopped = "systemctl stop clusterd; {}; systemctl --no-block start clusterd"
        self.machines.inside(fault.node, "sh", "-c", stopped.format(f"rm -rf /var/old; cp -a {DATABASE} /var/old"))
        time.sleep(fault.lasts)
        self.machines.inside(fault.node, "sh", "-c", stopped.format(
            f"[ ! -e /var/old/cluster.db ] || {{ rm -f {DATABASE}/cluster.db-*; cp -a /var/old/cluster.db* {DATABASE}/; }}"))

    def do_evict(self, fault):
        """A node is taken out of the cluster, whatever goes on, and comes back as another one."""
        self.taken_out.add(fault.node)
        for other in self.others(fault.node):
            if self.machines.inside(other, "cluster", "node", "evict", fault.node, "--confirm=lab")[0]:
                self.tell(f"{other} has evicted {fault.node}")
                break
        time.sleep(fault.lasts)
        self.bring_back(fault.node)

    def others(self, node):
        return [name for name in self.machines.names if name != node]

    def number_of(self, node, asked):
        """The number that ASKED knows the node by; None: it knows no such node."""
        good, number = self.machines.inside(asked, "cluster", "node", "show", node, "-g", "Id")
        return number if good else None

    def bring_back(self, node):
        """Lets a node join that was evicted; tried until it works, since anything else may be broken meanwhile. Returns whether it joined."""
        place = node[1:]
        if not self.machines.inside(node, "cluster", "setup", "show")[0]:
            return False
        for other in self.others(node):
            if not self.machines.inside(other, "cluster", "node", "show", other)[0]:
                continue
            number = self.number_of(node, other)
            if number and number == self.number_of(node, node):
                return False  # it was never evicted, or is back
            if number:  # it was to join, and did not get that far
                self.machines.inside(other, "cluster", "node", "evict", node, "--confirm=lab")
            self.machines.inside(node, "cluster", "setup", "remove", "--confirm=lab")
            good, token = self.machines.inside(other, "cluster", "node", "add", node, f"--address=10.77.1.{place}", f"--address=10.77.2.{place}")
            if good and self.machines.inside(node, "cluster", "join", f"--token={token}", timeout=90)[0]:
                self.machines.inside(other, "cluster", "node", "fence-levels", node, "switch")
                self.tell(f"{node} has joined again")
                return True
        return False

    def do_storm(self, fault):
        """The same program dies again and again."""
        source = random.Random(fault.at)
        program = source.choice(["service", "corosync", "monitor"])
        end = time.monotonic() + fault.lasts
        while time.monotonic() < end:
            self.signal(fault.node, "KILL", program)
            time.sleep(source.uniform(0.5, 4))

    def heal(self):
        """Everything that can be on ends; machines that are off are turned on."""
        self.machines.lab("heal-all")
        self.machines.lab("loss", 0)
        for node in self.machines.names:
            self.machines.lab("thaw", node)
            self.machines.lab("heal", node)
            self.machines.turn_on(node)
            self.machines.inside(node, "sh", "-c", f"rm -f {DATABASE}/filler /etc/systemd/system/multi-user.target.wants/g?-service.service")
            if self.taken_out:  # nobody joins with a token from the future
                self.machines.inside(node, "sh", "-c", "rm /run/systemd/system/clusterd.service.d/clock.conf && systemctl daemon-reload && systemctl --no-block restart clusterd")

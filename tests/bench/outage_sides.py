# SPDX-License-Identifier: GPL-2.0-or-later
"""The clusters of the outage benchmark. Each has its own lab, from outage-labs.sh."""
import os
import subprocess
from typing import NamedTuple

from lab_machine import LAB, Machine, run_on_all, wait_for
from power_switch import PowerSwitch
from three_pacemaker import FENCING, ThreePacemaker

DISK = "/dev/disk/by-id/bench-web"
SETTLE_S = 120


class Service(NamedTuple):
    group: str
    address: str
    port: int


VIRTUAL_IP = Service("vip", "10.77.1.100", 8080)
WEB_SERVER = Service("web", "10.77.1.101", 80)


class Timing(NamedTuple):
    """Corosync's effective timeouts."""

    token_ms: int
    consensus_ms: int

    @property
    def detection_s(self) -> float:
        return (self.token_ms + self.consensus_ms) / 1000


def read_timing(machine: Machine) -> Timing:
    return Timing(*(int(machine.run("corosync-cmapctl", "-g", f"runtime.config.totem.{key}").split()[-1])
                    for key in ("token", "consensus")))


def check(condition: object, problem: str) -> None:
    if not condition:
        raise RuntimeError(problem)


class Side:
    def __init__(self, lab: str, count: int = 3) -> None:
        self.lab = f"{LAB}-{lab}"
        self.machines = [Machine(number, self.lab) for number in range(1, count + 1)]
        self.client = Machine(4, self.lab)
        self.switch = PowerSwitch(self.machines)
        self.is_fenced = False
        self.detection_s = 0.0
        self.period_s = 1.0  # covers the periods of the timers that affect a takeover

    def find_owner(self, service: Service) -> Machine:
        owners = [machine for machine in self.machines if machine.run("ip", "address", "show", "to", service.address)]
        check(len(owners) == 1, f"{self.lab}: {service.address} is on {owners}")
        return owners[0]

    def link_disk(self) -> None:
        """The lab's loop devices are bind mounts, which the Filesystem agent would unmount. This makes a real node."""
        device = self.machines[0].path("/shared/web-device").read_text().strip()
        number = os.stat(device).st_rdev
        for machine in self.machines:
            machine.run("sh", "-ec", f"! mountpoint -q {device} || umount {device}; rm -f {device};"
                        f"mknod {device} b {os.major(number)} {os.minor(number)};"
                        f"mkdir -p /dev/disk/by-id; ln -sf {device} {DISK}")

    def cut_power(self, victim: Machine) -> None:
        """The cables go first, or the host's kernel would tell the others that the connections have ended."""
        subprocess.run(["ip", "-n", f"cl-{self.lab}-switches", "-batch", "-"], text=True, check=True,
                       input="".join(f"link set {victim.name}-{cable} down\n" for cable in (0, 1)))
        victim.cut_power()

    def check_takeover(self, victim: Machine, outage_s: float) -> None:
        """Fails unless the takeover was of the kind that is being measured."""
        check(outage_s > self.detection_s / 2, f"{self.lab}: the takeover came before the detection")
        fenced = set(self.switch.switched_off)
        check(fenced == ({victim.name} if self.is_fenced else set()), f"{self.lab}: {victim} lost power, and the "
              f"fenced nodes are {sorted(fenced)}")

    def bring_back(self, victim: Machine) -> None:
        victim.power_on()
        self.switch.set(f"{victim.name}.is", "on")
        self.rejoin(victim)
        self.settle()
        self.switch.switched_off.clear()

    def rejoin(self, machine: Machine) -> None:
        """Starts what does not start at boot."""

    def settle(self) -> None:
        """Waits until the cluster is complete and idle."""

    def await_heartbeat(self) -> None:
        """Returns just after a heartbeat, if their interval is long enough to affect the outage."""

    def find_coordinator(self) -> Machine | None:
        return None

    def move(self, service: Service, source: Machine, target: Machine) -> None:
        raise NotImplementedError

    def finish_move(self, service: Service, source: Machine) -> None:
        """Called when the client is served again."""


class ClusterServer(Side):
    protection = "not-protected"

    def ask(self, *arguments: str) -> str:
        return str(self.machines[0].run("cluster", *arguments)).strip()

    def start(self) -> None:
        # So many failovers in a row are far more than a cluster accepts by default.
        self.ask("group", "create", VIRTUAL_IP.group, "--template=address", f"--set=address={VIRTUAL_IP.address}",
                 "FailoverThreshold=1000", "AllowUnfencedTakeover=true", "FailoverWithoutQuorum=no")
        # The address stands for a service that needs fencing. By itself, it would not wait for that.
        self.ask("resource", "set", f"{VIRTUAL_IP.group}-address", "SafeWithoutFencing=no")
        self.ask("online", VIRTUAL_IP.group)

    def start_load_balancer(self) -> None:
        """Has default settings, and neither a fence device nor a watchdog."""
        self.protection = "protected-by-quorum"
        self.ask("cluster", "set", "FencingPolicy=required", "--confirm=lab", "--yes", "--reason", "a lab")
        self.create_load_balancer()

    def create_load_balancer(self) -> None:
        run_on_all(self.machines, "systemctl", "disable", "--now", "bench-web.service")
        self.ask("group", "create", "proxy", "--template=load-balancer", f"--set=address={VIRTUAL_IP.address}",
                 "--set=unit=bench-web.service", "--set=check=http://:8080/")
        self.ask("group", "rename", "proxy-addresses", VIRTUAL_IP.group)
        self.ask("online", "proxy")
        self.ask("online", VIRTUAL_IP.group)
        self.settle()

    def remove_load_balancer(self) -> None:
        self.protection = "not-protected"
        for group in VIRTUAL_IP.group, "proxy":
            self.ask("offline", group)
            self.ask("group", "delete", group, "--destroy", "--yes")
        run_on_all(self.machines, "systemctl", "enable", "--now", "bench-web.service")
        self.ask("cluster", "set", "FencingPolicy=none", "--confirm=lab", "--yes", "--reason", "a lab")

    def add_web_server(self) -> None:
        self.link_disk()
        self.ask("group", "create", WEB_SERVER.group, "--template=web-server", f"--set=address={WEB_SERVER.address}",
                 f"--set=disk={DISK}", "--set=directory=/srv/web")
        self.ask("online", WEB_SERVER.group)

    def remove_web_server(self) -> None:
        self.ask("offline", WEB_SERVER.group)
        self.ask("group", "delete", WEB_SERVER.group, "--destroy", "--yes")

    def require_fencing(self, has_device: bool) -> None:
        """Without a device, only the watchdog allows a takeover."""
        self.is_fenced = has_device
        self.protection = "protected"
        self.ask("cluster", "set", "FencingPolicy=required", "--confirm=lab", "--yes", "--reason", "a lab")
        self.ask("group", "set", VIRTUAL_IP.group, "AllowUnfencedTakeover=false")
        for machine in self.machines:
            self.ask("node", "fence-levels", machine.name, *["switch"] * has_device)
        self.settle()
        check(self.ask("group", "show", VIRTUAL_IP.group, "-g", "FailoverProtection") == "fencing",
              f"{self.lab}: the address would not wait for fencing")

    def show_on_all(self, properties: str) -> set[str]:
        return {machine.run("cluster", "cluster", "show", "-g", properties, check=False).strip()
                for machine in self.machines}

    def set_detection(self, detection: str) -> Timing:
        before = read_timing(self.machines[0])
        is_new = self.ask("cluster", "show", "-g", "Detection") != detection
        if is_new:
            self.ask("cluster", "set", f"Detection={detection}")

        def find_timing() -> Timing | None:
            timing, *others = {read_timing(machine) for machine in self.machines}
            is_applied = not others and (timing != before) == is_new
            return timing if is_applied and self.show_on_all("DetectionTimeMs") == {str(sum(timing))} else None
        timing: Timing = wait_for(find_timing, SETTLE_S, f"Detection={detection} to take effect", 0.3)
        self.detection_s = timing.detection_s
        self.settle()
        return timing

    def settle(self) -> None:
        def is_settled() -> bool:
            states = ["up"] * len(self.machines)
            return all(machine.run("cluster", "node", "list", "-g", "State", check=False).split() == states
                       and machine.run("cluster", "quorum", "show", "-g", "SurvivesNext", check=False).strip() == "yes"
                       for machine in self.machines) and self.show_on_all("FencingState") == {self.protection}
        wait_for(is_settled, SETTLE_S, f"{self.lab} to be complete and {self.protection}", 0.3)
        if self.protection == "protected-by-quorum":
            wait_for(lambda: all(machine.succeeds("systemctl", "is-active", "bench-web") for machine in self.machines)
                     and self.ask("group", "show", "proxy", "-g", "State") == "online", SETTLE_S, "all proxies", 0.3)

    def check_takeover(self, victim: Machine, outage_s: float) -> None:
        super().check_takeover(victim, outage_s)
        if self.protection == "protected" and not self.is_fenced:
            survivor = next(machine for machine in self.machines if machine is not victim)
            wait_s = int(survivor.run("cluster", "cluster", "show", "-g", "TakeoverWaitMs")) / 1000
            check(wait_s - 1.5 < outage_s < wait_s + 3, f"{self.lab}: the takeover should take {wait_s} s")

    def rejoin(self, machine: Machine) -> None:
        wait_for(lambda: machine.succeeds("cluster", "cluster", "show"), SETTLE_S, f"{machine} to answer", 0.3)

    def find_coordinator(self) -> Machine:
        name = self.ask("cluster", "show", "-g", "Coordinator")
        return next(machine for machine in self.machines if machine.name == name)

    def move(self, service: Service, source: Machine, target: Machine) -> None:
        self.ask("move", service.group, target.name)


def format_primitive(name: str, agent: str, **parameters: str) -> str:
    standard, *provider, kind = agent.split(":")
    pairs = "".join(f'<nvpair id="{name}-{key}" name="{key}" value="{value}"/>' for key, value in parameters.items())
    return (f'<primitive id="{name}" class="{standard}" type="{kind}"'
            + "".join(f' provider="{word}"' for word in provider)
            + f'><instance_attributes id="{name}-parameters">{pairs}</instance_attributes>'
            f'<operations><op id="{name}-monitor" name="monitor" interval="10s"/></operations></primitive>')


def format_address(name: str, service: Service) -> str:
    return format_primitive(name, "ocf:heartbeat:IPaddr2", ip=service.address, cidr_netmask="24")


class Pacemaker(Side):
    def __init__(self, lab: str, is_fenced: bool) -> None:
        super().__init__(lab)
        self.is_fenced = is_fenced
        self.pacemaker = ThreePacemaker(self.machines)

    def configure_corosync(self, timeouts: str) -> None:
        nodes = "".join(f"node {{\nnodeid: {machine.number}\nname: {machine.name}\nring0_addr: 10.77.1.{machine.number}"
                        f"\nring1_addr: 10.77.2.{machine.number}\n}}\n" for machine in self.machines)
        for machine in self.machines:
            machine.path("/etc/corosync/corosync.conf").write_text(
                f"totem {{\nversion: 2\ncluster_name: lab\ncrypto_cipher: aes256\ncrypto_hash: sha256\n{timeouts}}}\n"
                f"nodelist {{\n{nodes}}}\nquorum {{\nprovider: corosync_votequorum\n}}\n"
                "logging {\nto_syslog: yes\n}\n")

    def start(self) -> None:
        self.configure_corosync("")
        self.machines[0].run("corosync-keygen", "--key-file=/shared/authkey")
        run_on_all(self.machines, "cp", "/shared/authkey", "/etc/corosync/authkey")
        self.pacemaker.start()
        self.pacemaker.set_property("enable-startup-probes", "true")
        self.set_resources("")
        self.pacemaker.set_fencing(self.is_fenced)
        self.pacemaker.want("Started")
        self.settle()
        self.detection_s = read_timing(self.machines[0]).detection_s

    def set_resources(self, more: str) -> None:
        always = format_address(VIRTUAL_IP.group, VIRTUAL_IP) + FENCING * self.is_fenced
        self.pacemaker.replace("resources", always + more)
        self.pacemaker.settle()

    def add_web_server(self) -> None:
        self.link_disk()
        files = format_primitive("files", "ocf:heartbeat:Filesystem", device=DISK, directory="/srv/web", fstype="ext4")
        self.set_resources(f'<group id="{WEB_SERVER.group}">{files}{format_address("address", WEB_SERVER)}'
                           f'{format_primitive("server", "ocf:heartbeat:nginx")}</group>')

    def remove_web_server(self) -> None:
        self.pacemaker.ask("crm_resource", "--resource", WEB_SERVER.group, "--meta", "--set-parameter", "target-role",
                           "--parameter-value", "Stopped")
        self.pacemaker.settle()
        self.set_resources("")

    def tune(self, timing: Timing) -> None:
        self.configure_corosync(f"token: {timing.token_ms}\ntoken_coefficient: 0\nconsensus: {timing.consensus_ms}\n")
        # Corosync derives knet's timers from the previous token timeout.
        for _ in range(2):
            self.machines[0].run("corosync-cfgtool", "-R")
        wait_for(lambda: {read_timing(machine) for machine in self.machines} == {timing}, SETTLE_S,
                 f"{self.lab} to use {timing}", 0.3)
        self.detection_s = timing.detection_s

    def rejoin(self, machine: Machine) -> None:
        self.pacemaker.start_on(machine)

    def settle(self) -> None:
        self.pacemaker.await_members()

    def find_coordinator(self) -> Machine:
        return self.pacemaker.coordinator()

    def move(self, service: Service, source: Machine, target: Machine) -> None:
        self.machines[0].run("crm_resource", "--move", "--resource", service.group, "--node", target.name)

    def finish_move(self, service: Service, source: Machine) -> None:
        self.pacemaker.settle()
        self.pacemaker.ask("crm_resource", "--clear", "--resource", service.group)
        self.pacemaker.settle()


class Keepalived(Side):
    # The default is 100. Equal priorities would make both backups take the address at once.
    PRIORITIES = {"n1": 101, "n2": 100, "n3": 90}
    # A backup waits for three intervals and a skew that depends on its priority (RFC 5798, section 6.1).
    INTERVALS = 3 + (256 - 100) / 256
    LISTENER = ("import socket; s = socket.socket(type=socket.SOCK_RAW, proto=112); s.settimeout(5)\n"
                "s.setsockopt(0, socket.IP_ADD_MEMBERSHIP, bytes([224, 0, 0, 18, 10, 77, 1, 4])); s.recv(1)")

    def write_configuration(self, machine: Machine, settings: str, scripts: str = "") -> None:
        machine.path("/etc/keepalived/keepalived.conf").write_text(
            f"{scripts}vrrp_instance bench {{\nstate BACKUP\nnopreempt\ninterface eth0\nvirtual_router_id 7\n{settings}"
            f"priority {self.PRIORITIES[machine.name]}\nvirtual_ipaddress {{\n{VIRTUAL_IP.address}/24\n}}\n}}\n")

    def start(self, settings: str = "") -> None:
        run_on_all(self.machines, "systemctl", "stop", "keepalived")
        for machine in self.machines:
            self.write_configuration(machine, settings)
            self.rejoin(machine)
        self.await_heartbeat()
        self.detection_s = self.INTERVALS

    def tune(self, timing: Timing) -> None:
        """VRRP 3 counts in hundredths of a second."""
        interval = round(timing.detection_s / self.INTERVALS, 2)
        self.start(f"version 3\nadvert_int {interval}\n")
        self.detection_s = interval * self.INTERVALS
        self.period_s = interval

    def rejoin(self, machine: Machine) -> None:
        machine.run("systemctl", "start", "keepalived")
        run = machine.run("systemctl", "show", "--value", "--property=InvocationID", "keepalived").strip()
        wait_for(lambda: "Entering BACKUP STATE" in machine.run("journalctl", f"_SYSTEMD_INVOCATION_ID={run}"),
                 SETTLE_S, f"keepalived to start on {machine}", 0.1)

    def settle(self) -> None:
        """A backup learns the interval from the master."""
        self.await_heartbeat()

    def await_heartbeat(self) -> None:
        self.client.run("/usr/bin/python3", "-IS", "-c", self.LISTENER)

    def move(self, service: Service, source: Machine, target: Machine) -> None:
        """keepalived has no command for a move. When it stops, it tells the backups to take over."""
        source.run("systemctl", "stop", "keepalived")

    def finish_move(self, service: Service, source: Machine) -> None:
        self.rejoin(source)


class NoCluster(Side):
    """Two shells run the commands that a move of the web server cannot do without."""

    START = (f"fsck -T -t ext4 -a {DISK}; mount -t ext4 {DISK} /srv/web;"
             f"ip address add {WEB_SERVER.address}/24 dev eth0;"
             f"arping -q -U -c 1 -I eth0 {WEB_SERVER.address} >/dev/null 2>&1 & systemctl start nginx")
    STOP = f"systemctl stop nginx; ip address delete {WEB_SERVER.address}/24 dev eth0; umount /srv/web"

    def add_web_server(self) -> None:
        self.link_disk()
        self.machines[0].run("sh", "-ec", f"rm -f /shared/stopped; mkfifo /shared/stopped; {self.START}")

    def remove_web_server(self) -> None:
        self.find_owner(WEB_SERVER).run("sh", "-ec", self.STOP)

    def move(self, service: Service, source: Machine, target: Machine) -> None:
        starting = target.start_command("sh", "-ec", f"echo; read word </shared/stopped; {self.START}")
        starting.stdout.readline()
        source.run("sh", "-ec", f"{self.STOP}; echo >/shared/stopped")
        _output, errors = starting.communicate()
        check(starting.returncode == 0, f"{target}: {errors}")

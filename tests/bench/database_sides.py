# SPDX-License-Identifier: GPL-2.0-or-later
"""Three ways to run PostgreSQL with a primary and two replicas on the lab's nodes. One runs at a time."""
import json

from lab_machine import Machine, run_on_all, wait_for
from three_pacemaker import FENCING, ThreePacemaker

ADDRESS = "10.77.1.100"
NETWORK = "10.77.1.0/24"
SETTLE_S = 300


def get_address(machine: Machine) -> str:
    return f"10.77.1.{machine.number}"


def as_postgres(machine: Machine, *command: str, check: bool = True) -> str:
    return str(machine.run("setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups", "env", "-C", "/",
                           "HOME=/var/lib/postgresql", *command, check=check))


class Side:
    """What the three have in common."""

    name = ""
    has_address = True

    def __init__(self, machines: list[Machine]) -> None:
        self.machines = machines
        self.programs = str(max(machines[0].path("/usr/lib/postgresql").iterdir())).split("/root", 1)[1] + "/bin"

    def up(self) -> list[Machine]:
        return [machine for machine in self.machines if machine.init is not None]

    def sql(self, machine: Machine, statement: str, check: bool = True) -> str:
        return as_postgres(machine, f"{self.programs}/psql", "-XAtc", statement, check=check).strip()

    def find_primary(self, replicas: int) -> Machine | None:
        """The node that streams to so many replicas."""
        statement = "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' HAVING NOT pg_is_in_recovery()"
        return next((machine for machine in self.up() if self.sql(machine, statement, False) == str(replicas)), None)

    def is_ready(self, primary: Machine) -> bool:
        """Whether the cluster manager would fail over now."""
        raise NotImplementedError

    def settle(self) -> Machine:
        def find() -> Machine | None:
            primary = self.find_primary(len(self.machines) - 1)
            return primary if primary is not None and self.is_ready(primary) else None
        found: Machine = wait_for(find, SETTLE_S, f"{self.name} to have a primary and two replicas", 0.5)
        return found

    def start(self) -> None:
        raise NotImplementedError

    def stop(self) -> None:
        raise NotImplementedError

    def list_successors(self, primary: Machine) -> list[Machine]:
        """The nodes that a switchover may choose."""
        return [machine for machine in self.machines if machine is not primary]

    def switch_over(self, primary: Machine, successor: Machine) -> None:
        raise NotImplementedError

    def bring_back(self, victim: Machine) -> None:
        victim.power_on()

    def drain(self, replica: Machine) -> None:
        raise NotImplementedError

    def resume(self, replica: Machine) -> None:
        raise NotImplementedError

    def stop_others(self) -> None:
        for machine in self.machines:
            machine.run("systemctl", "mask", "--now", "clusterd.service")
            machine.run("systemctl", "stop", "postgresql@*")


class ClusterServer(Side):
    name = "Cluster Server"
    PROPERTIES: list[str] = []

    def start(self) -> None:
        first = self.machines[0]
        first.run("cluster", "cluster", "set", "FencingPolicy=required", "--confirm=lab", "--yes", "--reason", "a lab")
        self.set_fence_devices(["switch"])
        # Fifty failovers in a row are far more than a cluster accepts by default.
        first.run("cluster", "group", "create", "db", "--template=postgresql-replicated", f"--set=address={ADDRESS}",
                  "FailoverThreshold=1000")
        for assignment in self.PROPERTIES:
            first.run("cluster", "resource", "set", "db-server", assignment)
        first.run("cluster", "online", "db")

    def set_fence_devices(self, devices: list[str]) -> None:
        for machine in self.machines:
            self.machines[0].run("cluster", "node", "fence-levels", machine.name, *devices)

    def is_ready(self, primary: Machine) -> bool:
        replicas = "/".join(machine.name for machine in self.machines if machine is not primary)
        record = primary.run("cluster", "attribute", "list", "--json", check=False)
        # Corosync needs a moment to use a cable again. Pulling another one before that would be a double fault.
        network = primary.run("cluster", "network", "show", "network-0", "-g", "State", check=False).strip()
        return f"replicas={replicas} copies=1" in record and network == "up"

    def switch_over(self, primary: Machine, successor: Machine) -> None:
        primary.run("cluster", "promote", "db", successor.name)

    def drain(self, replica: Machine) -> None:
        replica.run("cluster", "node", "drain", replica.name, "--yes")

    def resume(self, replica: Machine) -> None:
        replica.run("cluster", "node", "resume", replica.name)

    def stop(self) -> None:
        self.machines[0].run("cluster", "offline", "db")


class LogicalClusterServer(ClusterServer):
    """Permits logical slots, and a switchover that loses them."""

    PROPERTIES = ["Settings.wal_level=logical", "ExpendableSlots=*"]


class TunedPaf(Side):
    """PAF's agent and a virtual IP address, with Cluster Server's shorter Corosync timeouts."""

    name = "Pacemaker with PAF, tuned"
    DATA = "/var/lib/postgresql/paf"
    TIMEOUTS = {"start": 60, "stop": 60, "promote": 30, "demote": 120, "notify": 60}

    def __init__(self, machines: list[Machine]) -> None:
        super().__init__(machines)
        self.pacemaker = ThreePacemaker(machines)

    def configure(self, machine: Machine) -> None:
        machine.path(f"{self.DATA}/postgresql.auto.conf").write_text(
            f"listen_addresses = '*'\nwal_keep_size = 1GB\n"
            f"primary_conninfo = 'host={ADDRESS} application_name={machine.name}'\n")
        machine.path(f"{self.DATA}/pg_hba.conf").write_text(
            f"local all all peer\nhost replication postgres {ADDRESS}/32 reject\n"
            f"host replication postgres {get_address(machine)}/32 reject\nhost replication postgres {NETWORK} trust\n"
            f"host all app {NETWORK} scram-sha-256\n")

    def copy(self, machine: Machine, source: str) -> None:
        machine.run("rm", "-rf", self.DATA)
        as_postgres(machine, f"{self.programs}/pg_basebackup", "-h", source, "-D", self.DATA, "--checkpoint=fast")
        as_postgres(machine, "touch", f"{self.DATA}/standby.signal")
        self.configure(machine)

    def format_resources(self) -> str:
        operations = "".join(f'<op id="pg-{name}" name="{name}" interval="0" timeout="{seconds}s"/>'
                             for name, seconds in self.TIMEOUTS.items())
        return f"""{FENCING}
          <clone id="pg-clone">
            <meta_attributes id="pg-meta">
              <nvpair id="pg-promotable" name="promotable" value="true"/>
              <nvpair id="pg-told" name="notify" value="true"/>
            </meta_attributes>
            <primitive id="pg" class="ocf" provider="heartbeat" type="pgsqlms">
              <instance_attributes id="pg-params">
                <nvpair id="pg-bindir" name="bindir" value="{self.programs}"/>
                <nvpair id="pg-pgdata" name="pgdata" value="{self.DATA}"/>
                <nvpair id="pg-pghost" name="pghost" value="/var/run/postgresql"/>
              </instance_attributes>
              <operations>{operations}
                <op id="pg-primary" name="monitor" interval="15s" timeout="10s" role="Promoted"/>
                <op id="pg-replica" name="monitor" interval="16s" timeout="10s" role="Unpromoted"/>
              </operations>
            </primitive>
          </clone>
          <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
            <instance_attributes id="address-params">
              <nvpair id="address-ip" name="ip" value="{ADDRESS}"/>
              <nvpair id="address-mask" name="cidr_netmask" value="24"/>
            </instance_attributes>
            <operations><op id="address-monitor" name="monitor" interval="10s"/></operations>
          </primitive>"""

    def start(self) -> None:
        first, *others = self.machines
        self.stop_others()
        run_on_all(self.machines, "sh", "-c", f"rm -rf {self.DATA} /var/lib/pacemaker/cib/*")
        as_postgres(first, f"{self.programs}/initdb", "-D", self.DATA)
        self.configure(first)
        as_postgres(first, f"{self.programs}/pg_ctl", "-D", self.DATA, "-l", f"{self.DATA}/start.log", "start")
        for machine in others:
            self.copy(machine, get_address(first))
        as_postgres(first, f"{self.programs}/pg_ctl", "-D", self.DATA, "stop")
        self.pacemaker.start()
        self.pacemaker.set_property("enable-startup-probes", "true")
        self.pacemaker.ask("crm_attribute", "--type", "rsc_defaults", "--name", "resource-stickiness", "--update", "10")
        self.pacemaker.replace("resources", self.format_resources())
        self.pacemaker.replace("constraints", """
          <rsc_colocation id="beside" rsc="address" with-rsc="pg-clone" with-rsc-role="Promoted" score="INFINITY"/>
          <rsc_order id="up" first="pg-clone" first-action="promote" then="address"
                     then-action="start" symmetrical="false"/>
          <rsc_order id="down" first="pg-clone" first-action="demote" then="address"
                     then-action="stop" symmetrical="false"/>""")
        self.pacemaker.set_fencing(True)
        self.pacemaker.want("Started")

    def is_ready(self, primary: Machine) -> bool:
        scores = [primary.run("crm_attribute", "-N", machine.name, "-n", "master-pg", "-l", "forever", "-Gq",
                              check=False) for machine in self.machines]
        return all(score.strip().isdigit() and int(score) > 1 for score in scores) and bool(
            primary.succeeds("crm_resource", "--wait"))

    def switch_over(self, primary: Machine, successor: Machine) -> None:
        primary.run("crm_resource", "--move", "--promoted", "--resource", "pg-clone", "--node", successor.name)
        wait_for(lambda: self.find_primary(2) is successor, SETTLE_S, "the switchover", 2)
        primary.run("crm_resource", "--clear", "--resource", "pg-clone")

    def bring_back(self, victim: Machine) -> None:
        """PAF leaves the rebuilding of a failed primary to the administrator."""
        victim.power_on()
        victim.run("systemctl", "stop", "postgresql@*")
        self.copy(victim, ADDRESS)
        self.pacemaker.start_on(victim)

    def stop(self) -> None:
        self.pacemaker.want("Stopped")
        self.pacemaker.settle()
        self.pacemaker.stop()


class Paf(TunedPaf):
    """With Corosync's default timeouts."""

    name = "Pacemaker with PAF"

    def stop_others(self) -> None:
        super().stop_others()
        run_on_all(self.machines, "systemctl", "stop", "corosync")
        run_on_all(self.machines, "sed", "-i", r"/^ *\(token\|token_coefficient\|seqno_unchanged_const\):/d",
                   "/etc/corosync/corosync.conf")


class Patroni(Side):
    """Patroni in synchronous mode and etcd, with their default timing. Patroni has no virtual IP address."""

    name = "Patroni"
    has_address = False
    CONFIG = "/etc/patroni/config.yml"
    TIMING: dict[str, int] = {}

    def configure(self, machine: Machine) -> None:
        address = get_address(machine)
        members = ",".join(f"{other.name}=http://{get_address(other)}:2380" for other in self.machines)
        machine.path("/etc/default/etcd").write_text(
            f"ETCD_NAME={machine.name}\nETCD_INITIAL_CLUSTER={members}\nETCD_DATA_DIR=/var/lib/etcd/bench\n"
            f"ETCD_LISTEN_PEER_URLS=http://{address}:2380\nETCD_INITIAL_ADVERTISE_PEER_URLS=http://{address}:2380\n"
            f"ETCD_LISTEN_CLIENT_URLS=http://{address}:2379\nETCD_ADVERTISE_CLIENT_URLS=http://{address}:2379\n")
        machine.path(self.CONFIG).write_text(json.dumps({
            "scope": "bench", "name": machine.name,
            "restapi": {"listen": f"{address}:8008", "connect_address": f"{address}:8008"},
            "etcd3": {"hosts": [f"{get_address(other)}:2379" for other in self.machines]},
            # The nodes are containers, and must not use the host's watchdog.
            "watchdog": {"mode": "off"},
            "bootstrap": {"dcs": {"synchronous_mode": True, **self.TIMING, "postgresql": {"use_pg_rewind": True}}},
            "postgresql": {
                "listen": "0.0.0.0:5432", "connect_address": f"{address}:5432", "use_unix_socket": True,
                "data_dir": "/var/lib/postgresql/patroni", "bin_dir": self.programs,
                "parameters": {"unix_socket_directories": "/var/run/postgresql"},
                "pg_hba": ["local all all peer", f"host all,replication all {NETWORK} scram-sha-256",
                           "host replication all 127.0.0.1/32 scram-sha-256"],
                "authentication": {"superuser": {"username": "postgres", "password": "lab"},
                                   "replication": {"username": "replicator", "password": "lab"}}}}))

    def start(self) -> None:
        self.stop_others()
        for machine in self.machines:
            self.configure(machine)
        run_on_all(self.machines, "rm", "-rf", "/var/lib/etcd/bench", "/var/lib/postgresql/patroni")
        run_on_all(self.machines, "systemctl", "start", "etcd")
        run_on_all(self.machines, "systemctl", "start", "patroni")

    def list_members(self, primary: Machine) -> list[dict[str, str]]:
        answer = primary.run("curl", "--silent", f"http://{get_address(primary)}:8008/cluster", check=False)
        members = json.loads(answer)["members"] if answer.startswith("{") else []
        return [member for member in members if member["name"] in map(str, self.machines)]

    def list_successors(self, primary: Machine) -> list[Machine]:
        names = [member["name"] for member in self.list_members(primary) if member["role"] == "sync_standby"]
        return [machine for machine in self.machines if machine.name in names]

    def is_ready(self, primary: Machine) -> bool:
        members = self.list_members(primary)
        return ([member["state"] in ("running", "streaming") for member in members] == [True] * len(self.machines)
                and len({member.get("timeline") for member in members}) == 1 and bool(self.list_successors(primary)))

    def switch_over(self, primary: Machine, successor: Machine) -> None:
        primary.run("patronictl", "-c", self.CONFIG, "switchover", "--force", "--candidate", successor.name)

    def bring_back(self, victim: Machine) -> None:
        victim.power_on()
        victim.run("systemctl", "stop", "postgresql@*")
        victim.run("systemctl", "start", "etcd", "patroni")

    def stop(self) -> None:
        run_on_all(self.up(), "systemctl", "stop", "patroni")
        run_on_all(self.up(), "systemctl", "stop", "etcd")


class TunedPatroni(Patroni):
    """With the minimum values in Patroni's manual, under "Dynamic Configuration Settings"."""

    name = "Patroni, shortest timing"
    TIMING = {"ttl": 20, "loop_wait": 1, "retry_timeout": 3}


class AddressedPatroni(Patroni):
    """With a callback that gives the primary the virtual IP address, so that its clients are set up like ours."""

    has_address = True
    CALLBACK = "/etc/patroni/move-address"

    def configure(self, machine: Machine) -> None:
        super().configure(machine)
        machine.path(self.CALLBACK).write_text(
            f'#!/bin/sh\n[ "$1" != on_stop ] && [ "$2" = master -o "$2" = primary ] '
            f'|| exec ip address del {ADDRESS}/24 dev eth0\n'
            f'ip address replace {ADDRESS}/24 dev eth0 && busybox arping -q -U -c 1 -I eth0 {ADDRESS}\n')
        machine.path(self.CALLBACK).chmod(0o755)
        unit = machine.path("/etc/systemd/system/patroni.service.d")
        unit.mkdir(exist_ok=True)
        (unit / "address.conf").write_text("[Service]\nAmbientCapabilities=CAP_NET_ADMIN CAP_NET_RAW\n")
        machine.run("systemctl", "daemon-reload")
        config = json.loads(machine.path(self.CONFIG).read_text())
        config["postgresql"]["callbacks"] = dict.fromkeys(["on_start", "on_stop", "on_role_change"], self.CALLBACK)
        config["bootstrap"]["dcs"]["postgresql"]["parameters"] = {"wal_level": "logical"}
        config["bootstrap"]["dcs"]["ignore_slots"] = [{"type": "logical"}]
        machine.path(self.CONFIG).write_text(json.dumps(config))

    def settle(self) -> Machine:
        """A request that changes no setting begins Patroni's next cycle at once, which shortens the run."""
        def find() -> Machine | None:
            primary = self.find_primary(len(self.machines) - 1)
            if primary is not None and self.is_ready(primary):
                return primary
            for machine in self.up():
                machine.run("curl", "--silent", "--request", "PATCH", "--data", '{"synchronous_mode": true}',
                            f"http://{get_address(machine)}:8008/config", check=False)
            return None
        found: Machine = wait_for(find, SETTLE_S, "Patroni to have a primary and its replicas", 1)
        return found

    def drain(self, replica: Machine) -> None:
        replica.run("systemctl", "stop", "patroni")

    def resume(self, replica: Machine) -> None:
        replica.run("systemctl", "start", "patroni")

# SPDX-License-Identifier: GPL-2.0-or-later
"""The clusters of the sickness benchmark. Each has its own lab, in which n4 is the client and the back end."""
import json
import pathlib
import shutil
import time
from typing import Any

import outage_sides
from lab_machine import Machine, run_on_all, wait_for
from outage_sides import SETTLE_S, Service, Side, check, format_address, format_primitive

SITE = Service("site", "10.77.1.100", 80)
BACK_END = "10.77.2.4:8000"
PROGRAMS = ("outage_client.py", "processes.py", "sickness_back_end.py", "sickness_client.py")


class SickSide(Side):
    server = "haproxy"
    managers: tuple[str, ...] = ()  # the names of the processes whose CPU time counts begin like this

    def prepare(self) -> None:
        for machine in [*self.machines, self.client]:
            for name in PROGRAMS:
                shutil.copy(pathlib.Path(__file__).with_name(name), machine.path("/opt/bench"))
            machine.path("/etc/nginx/sites-enabled/bench").write_text(
                f"server {{ listen 80; access_log off; location / {{ proxy_pass http://{BACK_END}; }} }}\n")
            with machine.path("/etc/haproxy/haproxy.cfg").open("a") as configuration:
                configuration.write(f"listen site\n bind :80\n no log\n server one {BACK_END}\n")
        self.client.run("systemd-run", "--property=RuntimeDirectory=back-end", "/usr/bin/python3",
                        "/opt/bench/sickness_back_end.py")

    def set_sick(self, node: Machine, fault: str, is_sick: bool) -> None:
        if fault == "hang":
            node.run("pkill", "-STOP" if is_sick else "-CONT", "--exact", self.server, check=is_sick)
        elif is_sick:
            self.client.path(f"/run/back-end/10.77.2.{node.number}").touch()
        else:
            self.client.path(f"/run/back-end/10.77.2.{node.number}").unlink()

    def recover(self, node: Machine) -> None:
        """Makes the cluster forget the fault, which is repaired."""
        raise NotImplementedError

    def identify_servers(self) -> set[str]:
        """Each start of a unit has a new invocation ID."""
        return {machine.run("systemctl", "show", "--value", "--property=InvocationID", self.server).strip()
                for machine in self.machines} - {""}

    def count_starts(self, since: float) -> int:
        """How often systemd has started the server, on all nodes."""
        return sum(len(list(machine.log_lines(since, f"^Starting {self.server}.service"))) for machine in self.machines)

    def list_holders(self) -> set[Machine]:
        """The nodes that have the virtual IP address. This starts no process, so it can be called often."""
        return {machine for machine in self.machines
                if f"-- {SITE.address}\n" in pathlib.Path(f"/proc/{machine.init}/net/fib_trie").read_text()}

    def count_pages(self) -> int:
        return int(self.client.run("curl", "--silent", "--fail", f"http://{BACK_END}/count"))

    def measure_cpu(self, checks: int, seconds: int) -> float:
        """The managers' share of a processor on all nodes, with their children. The checks must really be made."""
        script = f"import processes; print(sum(processes.cpu_percent({self.managers}, {seconds})))"
        before, began = self.count_pages(), time.monotonic()
        meters = [machine.start_command("env", "-C", "/opt/bench", "/usr/bin/python3", "-c", script)
                  for machine in self.machines]
        percent = sum(float(meter.communicate()[0]) for meter in meters)
        rate = (self.count_pages() - before) / (time.monotonic() - began)
        check(0.9 * checks < rate < 1.1 * checks, f"{self.lab}: {rate:.1f} checks a second were made, not {checks}")
        return percent


class ClusterServer(SickSide, outage_sides.ClusterServer):
    managers = ("clusterd", "cluster-")

    def __init__(self, lab: str, template: str, server: str) -> None:
        super().__init__(lab)
        self.template = template
        self.server = server

    def list_items(self, *arguments: str) -> list[dict[str, Any]]:
        return list(json.loads(self.ask(*arguments, "--json"))["items"])

    def start(self) -> None:
        self.prepare()
        self.ask("group", "create", SITE.group, f"--template={self.template}", f"--set=address={SITE.address}")
        self.ask("online", SITE.group)
        self.settle()

    def settle(self) -> None:
        def is_healthy() -> bool:
            return (set(self.ask("resource", "list", "-g", "State").split()) == {"online"}
                    and not any(problem["name"].startswith(SITE.group) and problem["kind"] != "unprotected"
                                for problem in self.list_items("problems")))
        wait_for(is_healthy, SETTLE_S, f"{self.lab} to be healthy", 0.5)

    def recover(self, node: Machine) -> None:
        self.ask("group", "clear", *self.ask("group", "list", "-g", "Name").split())
        self.ask("resource", "reset", *self.ask("resource", "list", "-g", "Name").split())
        self.settle()

    def run_checks(self, count: int) -> None:
        self.ask("offline", *self.ask("group", "list", "-g", "Name").split())
        self.ask("group", "create", "checked")
        self.machines[0].run("sh", "-ec", f"""for i in $(seq {count}); do
          cluster resource create r$i --group=checked --type=generic-application "CommandLine=/bin/sleep 1000$i" \
            HealthCheck=http://{BACK_END}/ HealthCheckInterval=1s; done""")
        self.ask("online", "checked")


class Keepalived(SickSide, outage_sides.Keepalived):
    managers = ("keepalived",)

    @staticmethod
    def format_scripts(url: str, count: int) -> tuple[str, str]:
        """The definitions of the scripts, and the lines that make an instance track them."""
        return ("".join(f'vrrp_script page{number} {{\nscript "/usr/bin/curl -fs -m 1 -o /dev/null {url}"\n'
                        "interval 1\nfall 2\n}\n" for number in range(count)),
                "track_script {\n" + "".join(f"page{number}\n" for number in range(count)) + "}\n")

    def configure(self, machines: list[Machine], url: str, count: int) -> None:
        run_on_all(self.machines, "systemctl", "stop", "keepalived")
        scripts, tracking = self.format_scripts(url, count)
        for machine in machines:
            self.write_configuration(machine, tracking, scripts)
            self.rejoin(machine)
        self.await_heartbeat()

    def start(self, settings: str = "") -> None:
        self.prepare()
        run_on_all(self.machines, "systemctl", "start", self.server)
        self.configure(self.machines, "http://127.0.0.1/", 1)

    def recover(self, node: Machine) -> None:
        def is_backup() -> bool:
            states = [found[1] for _when, found in node.log_lines(0, r"Entering (\w+) STATE")]
            return states[-1] == "BACKUP"
        wait_for(is_backup, SETTLE_S, f"{node} to be a backup again", 0.5)

    def run_checks(self, count: int) -> None:
        self.configure(self.machines[:1], f"http://{BACK_END}/", count)


class Pacemaker(SickSide, outage_sides.Pacemaker):
    server = "nginx"

    def __init__(self, lab: str, is_tuned: bool) -> None:
        super().__init__(lab, is_fenced=False)
        self.is_tuned = is_tuned

    def set_resources(self, more: str) -> None:
        """The check's default timeout is 20 s. Tuned, it is 5 s, and the first failure moves the group."""
        server = format_primitive("server", "ocf:heartbeat:nginx", status10url="http://127.0.0.1/",
                                  status10regex="A page")
        server = server.replace('interval="10s"/>', 'interval="10s"' + ' timeout="5s"' * self.is_tuned + '>'
                                '<instance_attributes id="depth"><nvpair id="level" name="OCF_CHECK_LEVEL" value="10"/>'
                                "</instance_attributes></op>")
        if self.is_tuned:
            self.pacemaker.ask("crm_attribute", "--type", "rsc_defaults", "--name=migration-threshold", "--update=1")
        address = format_address("address", SITE)
        self.pacemaker.replace("resources", f'<group id="{SITE.group}">{address}{server}</group>')
        self.pacemaker.settle()

    def start(self) -> None:
        self.prepare()
        super().start()

    def recover(self, node: Machine) -> None:
        # The agent kills only a master process that hangs, and leaves its workers with the port.
        if self.find_owner(SITE) is not node:
            node.run("pkill", "-KILL", "--full", "^nginx: worker", check=False)
        self.pacemaker.ask("crm_resource", "--cleanup")
        self.pacemaker.settle()

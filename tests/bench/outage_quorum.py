#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Measures what the loss of quorum costs the clients of a load balancer, in the labs of outage-quorum.sh.

usage: outage_quorum.py FIGURES.json [--quick]
"""
import json
import pathlib
import sys
import time
from functools import partial

from lab_machine import Machine, wait_for
from outage import REPEATS, Series, run_together
from outage_sides import SETTLE_S, VIRTUAL_IP, ClusterServer, Keepalived, check
from three_nodes import say

BLOCKED_S = 60
# The client goes on for this long after the nodes have met again.
AFTERMATH_S = 5
FIREWALL = """table inet bench {
  chain input {
    type filter hook input priority 0
    udp dport 5405-5412 drop
  }
}
"""


class PlainSite(ClusterServer):
    """Has the defaults of a new cluster, and no witness, watchdog or fence device. The client is its gateway."""

    def start(self) -> None:
        for machine in self.machines:
            self.rejoin(machine)
        self.create_load_balancer()

    def rejoin(self, machine: Machine) -> None:
        machine.run("ip", "route", "replace", "default", "via", f"10.77.1.{self.client.number}")
        super().rejoin(machine)

    def is_complete(self, machine: Machine) -> bool:
        script = ("cluster quorum show -g Quorate; cluster node list -g State; systemctl is-active bench-web;"
                  f"cluster group show proxy -g State; cluster group show {VIRTUAL_IP.group} -g State")
        words: list[str] = machine.run("sh", "-c", script, check=False).split()
        return words == ["yes", *["up"] * len(self.machines), "active", "online", "online"]

    def settle(self) -> None:
        wait_for(lambda: all(map(self.is_complete, self.machines)), SETTLE_S, f"{self.lab} to be complete", 0.3)


def block_ports(site: PlainSite) -> dict[str, int]:
    """Returns the numbers of all requests and of the failed ones, until the cluster has recovered."""
    with site.client.start_command("/usr/bin/python3", "-IS", "/opt/bench/outage_client.py", VIRTUAL_IP.address,
                                   str(VIRTUAL_IP.port), site.find_owner(VIRTUAL_IP).name, "--count") as client:
        check(client.stdout.readline() == "ready\n", f"{site.lab}: the client is not served")
        for machine in site.machines:
            machine.run("nft", "-f", "-", stdin=FIREWALL)
        time.sleep(BLOCKED_S)
        for machine in site.machines:
            check(machine.run("cluster", "quorum", "show", "-g", "Quorate", check=False).strip() == "no",
                  f"{site.lab}: {machine} has quorum although its ports are blocked")
        for machine in site.machines:
            machine.run("nft", "delete", "table", "inet", "bench")
        site.settle()
        time.sleep(AFTERMATH_S)
        output, errors = client.communicate()
    check(client.returncode == 0, f"{site.lab}: the client failed: {errors}")
    site.find_owner(VIRTUAL_IP)
    counts: dict[str, int] = json.loads(output)
    say(f"blocked ports on {len(site.machines)} nodes: {counts['failed']} of {counts['requests']} requests failed")
    return counts


def main() -> None:
    path, is_quick = pathlib.Path(sys.argv[1]), "--quick" in sys.argv[2:]
    path.unlink(missing_ok=True)
    repeats = 1 if is_quick else REPEATS
    two, three, keepalived = PlainSite("two", count=2), PlainSite("three"), Keepalived("keepalived", count=2)
    run_together(two.start, three.start, keepalived.start)
    blocked = run_together(partial(block_ports, two), partial(block_ports, three))
    cuts = [Series(two, "cluster-server", repeats, is_quick), Series(keepalived, "keepalived", repeats, is_quick)]
    for _ in range(repeats):
        run_together(*(series.choose_victim for series in cuts))
        run_together(*(series.cut_power for series in cuts))
        run_together(*(series.repair for series in cuts))
    figures = {"cuts": {series.name: series.outages for series in cuts}, "blocked": blocked}
    path.write_text(json.dumps(figures, indent=2) + "\n")


if __name__ == "__main__":
    main()

# SPDX-License-Identifier: GPL-2.0-or-later
"""A site of the fault matrix with a twin: a fourth machine that runs the same applications without the cluster."""
import json
from typing import Any

from lab_machine import Machine, wait_for
from matrix_clients import TWIN_ADDRESS, Client
from matrix_rows import Row, write
from matrix_site import SETTLE_S, Opinion, Site, run_together, shell
from twin_servers import SERVERS

JOB_S = 60
ALERTS = "/var/log/cluster-alert/sent"
EVERY_MACHINE = (
    write("/opt/note-alert", f"#!/bin/sh\n{{ tr -d '\\n'; echo; }} >>{ALERTS}") + "chmod +x /opt/note-alert\n"
    + write("/etc/systemd/system/invoices.timer", "[Timer]\nOnActiveSec=5\nAccuracySec=1")
    + write("/etc/systemd/system/invoices.service", "[Service]\nType=oneshot\nStandardOutput=append:/run/invoices\n"
            f"ExecStart=/bin/sh -c 'echo start; sleep {JOB_S}; echo end'"))
CERTIFICATES = """for name in first renewed; do
  openssl req -x509 -newkey rsa:2048 -nodes -days 365 -subj /CN=$name -keyout - >/shared/$name.pem
done"""


class TwinSite(Site):
    def __init__(self, rows: list[Row]) -> None:
        super().__init__(rows)
        self.twin = Machine(4)
        self.machines = [*self.nodes, self.twin]
        self.twin_clients = {row: Client(row.request, TWIN_ADDRESS, row.port, client.pause_s)
                             for row, client in self.clients.items()}

    def prepare(self, machine: Machine, row: Row) -> None:
        super().prepare(machine, row)
        shell(machine, SERVERS[row].prepare)

    def create(self, row: Row) -> None:
        run_together(lambda create: create(row), [super().create, self.create_twin])

    def create_twin(self, row: Row) -> None:
        self.prepare(self.twin, row)
        if row.directory:
            disk = self.make_disk(self.twin, row, f"twin-{row.template}")
            self.twin.run("mount", disk, row.directory)
        if row.process:
            shell(self.twin, "\n".join([SERVERS[row].plain, row.start or f"systemctl start {row.unit}", row.populate]))

    def start(self) -> None:
        if not self.ask("alert", "list"):
            shell(self.twin, f"systemctl disable --now clusterd\n{CERTIFICATES}")
            run_together(lambda machine: shell(machine, EVERY_MACHINE), self.machines)
            shell(self.viewer, "cluster alert create notes --program=/opt/note-alert; cluster alert test notes")
            wait_for(self.list_alerts, SETTLE_S, "the test alert", 1)
        super().start()
        for client in self.twin_clients.values():
            client.start()

    def list_alerts(self) -> list[dict[str, Any]]:
        texts = [node.run("cat", ALERTS, check=False) for node in self.nodes]
        return [json.loads(line) for text in texts for line in text.split("\n")[:-1]]

    def find_trouble(self, row: Row, opinion: Opinion, resources: list[dict[str, Any]]) -> str:
        attempts = self.twin_clients[row].attempts
        if error := attempts[-1].error if attempts else "no answer":
            return f"the twin's client fails: {error}"
        return super().find_trouble(row, opinion, resources)

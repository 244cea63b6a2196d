# SPDX-License-Identifier: GPL-2.0-or-later
"""The columns of the twin test, and the cells in which safety makes the cluster differ from its twin."""
import contextlib
import dataclasses
import json
import os
import pathlib
import shlex
from collections.abc import Callable, Iterator

from matrix_clients import get_secure_page
from matrix_events import applied, set_cables
from matrix_rows import Row, write
from matrix_site import run_together, shell
from twin_judge import Criterion, Difference
from twin_servers import NEW_PORT, SERVERS, TLS_PORT, Server, certificate
from twin_site import JOB_S, TwinSite

COPY_S = 30
CGROUPS = pathlib.Path("/sys/fs/cgroup")


@dataclasses.dataclass(frozen=True)
class Work:
    """Scripts for the twin and for the owner. They must not know of the cluster."""

    script: str = ""
    undo: str = ""
    is_rolling: bool = False  # both run on each node in turn
    test: str = ""  # of the result, wherever the server should run
    visit: Callable[[str], None] | None = None  # a client's test of the result, given the address


def no_trouble(_site: TwinSite, _rows: list[Row]) -> Iterator[None]:
    yield


@dataclasses.dataclass(frozen=True)
class TwinEvent:
    name: str
    needs: Callable[[Row, Server], object] = lambda _row, _server: True
    excuse: str = ""  # why it does not apply to the other rows
    work: Callable[[Row, Server], Work] = lambda _row, _server: Work()
    trouble: Callable[[TwinSite, list[Row]], Iterator[None]] = no_trouble  # hits the twin and the nodes together
    hold_s: int | None = None  # from the script to its undo; by default, until the check would have acted
    is_noticed: bool = False  # by the twin's clients
    closes: bool = False  # the usual client must be refused until the undo
    moves: int = 0  # how often a load balancer's address may move to a proxy that serves better
    lists: str = ""  # the kind of problem that is meant to remain
    configure: tuple[str, str] = ("", "")  # the cluster, before the event and after it

    def applies(self, row: Row) -> bool:
        return bool(self.needs(row, SERVERS[row]))


def change_file(row: Row, file: str, command: str, apply: str, **fields: object) -> Work:
    kept = f"/var/tmp/{row.template}.kept"
    return Work(f"cp {file} {kept}\n{command}\n{apply}", f"cat {kept} >{file}\n{apply}", is_rolling=True, **fields)


def deploy(row: Row, server: Server) -> Work:
    line, test = server.setting
    playbook = [{"hosts": "all", "gather_facts": False,
                 "vars": {"ansible_python_interpreter": "/usr/bin/python3", "ansible_pipelining": True},
                 "tasks": [{"lineinfile": {"path": row.configuration, "line": line}, "notify": "apply"}],
                 "handlers": [{"name": "apply", "shell": server.apply}]}]
    file = f"/var/tmp/{row.template}.yml"
    return Work(write(file, json.dumps(playbook)) + f"ansible-playbook -c local -i localhost, {file}; sleep 3",
                f"sed -i '\\|^{line}$|d' {row.configuration}\n{server.apply}", is_rolling=True, test=test)


def update_itself(row: Row, _server: Server) -> Work:
    return Work(f"curl -fsS http://127.0.0.1:{row.port}/update")


def close(row: Row, commands: tuple[str, str]) -> Work:
    return Work(f"{commands[0]}; sleep 5", commands[1], is_rolling=row.is_balancer)


def change_port(row: Row, server: Server) -> Work:
    file, script = server.port
    # Only the proxies open a new port at a reload.
    apply = server.apply if row.has_back_end else f"systemctl try-restart {row.unit}"
    return change_file(row, file, f"sed -i {shlex.quote(script)} {file}", apply,
                       visit=lambda address: row.request(address, row.port + NEW_PORT))


def require_https(row: Row, server: Server) -> Work:
    return change_file(row, row.configuration, f"sed -i '{server.https}' {row.configuration}",
                       server.apply, visit=lambda address: get_secure_page(address, row.port + TLS_PORT))


def back_up(row: Row, _server: Server) -> Work:
    runs = f"pgrep --full '{row.process}' >/dev/null"
    if row.is_guest:
        stop = "virsh shutdown guest; timeout 60 sh -c 'until virsh domstate guest | grep off; do sleep 1; done'"
        copy, start = "cp /srv/guest /var/tmp/backup", row.start
    else:
        stop, start = f"systemctl stop {row.unit}", f"systemctl start {row.unit}"
        copy = f"tar -C / -cf /var/tmp/{row.template}.tar .{row.directory or row.configuration}"
    return Work(f"""{stop}\n{copy}
      for second in $(seq {COPY_S}); do
        sleep 1; ! {runs} || {{ echo "the server runs $second s into the copy" >&2; exit 1; }}
      done\n{start}""", test=runs)


def upgrade_library(_row: Row, server: Server) -> Work:
    """Renames a new file over the library, as dpkg does."""
    return Work(f"""file=$(readlink -e $(ldconfig -p | awk 'index($1, "{server.library}") == 1 {{ print $NF; exit }}'))
      cp -p $file $file.$$; echo >>$file.$$; mv $file.$$ $file""", is_rolling=True)


def renew_certificate(row: Row, server: Server) -> Work:
    return change_file(row, certificate(row), f"cat /shared/renewed.pem >{certificate(row)}",
                       server.apply, test=f"openssl s_client {server.tls} </dev/null | grep '^subject.*renewed'")


def fill_workers(_row: Row, server: Server) -> Work:
    """The first request must finish. A database refuses the last ones, which then wait for the usual client's slot."""
    return Work(f"""{server.slow} & first=$!; sleep 2
      for other in $(seq 2 {server.workers}); do
        for try in 1 2 3 4 5; do {server.slow} 2>/dev/null && break; sleep 1; done &
      done
      wait $first; wait""")


def run_job(_row: Row, _server: Server) -> Work:
    return Work(f"""systemctl start invoices.timer
      timeout {2 * JOB_S} sh -c 'until grep -s end /run/invoices; do sleep 1; done'""",
                test="xargs </run/invoices | grep -x 'start end'")


def restart_networking(site: TwinSite, _rows: list[Row]) -> Iterator[None]:
    """Takes the steps of ifdown and ifup, on each node in turn."""
    script = """for i in 0 1; do ip address flush dev eth$i; ip link set eth$i down; done
      for i in 0 1; do ip address add 10.77.$((i + 1)).{}/24 dev eth$i; ip link set eth$i up; done
      ip route replace default via 10.77.1.200; sleep 5"""
    run_together(lambda side: [shell(machine, script.format(machine.number)) for machine in side],
                 [site.nodes, [site.twin]])
    yield


def fail_some_requests(site: TwinSite, _rows: list[Row]) -> Iterator[None]:
    site.back_end.failing_share = 0.3
    yield
    site.back_end.failing_share = 0


def pause_storage(site: TwinSite, _rows: list[Row]) -> Iterator[None]:
    """Limits each machine to 2 bytes a second on the shared disks, so that no request finishes."""
    disks = {path.stat().st_rdev for path in site.owner.path("/srv").iterdir() if path.is_block_device()}

    def limit(rate: int) -> None:
        for machine in site.machines:
            name = f"cluster-{machine.lab}-{machine}"
            for disk in (f"{os.major(number)}:{os.minor(number)}" for number in disks):
                # A node that was fenced has no cgroup. If none has one, the twin's clients notice nothing.
                with contextlib.suppress(FileNotFoundError):
                    for way in "read", "write":
                        (CGROUPS / "blkio" / name / f"blkio.throttle.{way}_bps_device").write_text(f"{disk} {rate}")
                if (CGROUPS / name / "io.max").exists():
                    (CGROUPS / name / "io.max").write_text(f"{disk} rbps={rate or 'max'} wbps={rate or 'max'}")
    try:
        limit(2)
        yield
    finally:
        limit(0)


def reboot_only_switch(site: TwinSite, _rows: list[Row]) -> Iterator[None]:
    set_cables(site, site.machines, "down", "01")
    yield
    set_cables(site, site.machines, "up", "01")


def block_cluster_ports(site: TwinSite, _rows: list[Row]) -> Iterator[None]:
    chain = "chain in { type filter hook input priority 0; iif != lo udp dport 5405-5412 drop; }"
    with applied(site.machines, [(f"nft 'table inet fault {{ {chain}; }}'", "nft delete table inet fault")]):
        yield


NO_UNIT = "it has no unit, so only the cluster can restart it"
NO_WEB = "it serves no web application"

TWIN_EVENTS = (
    # Routine work
    TwinEvent("deploy", lambda _row, server: server.apply, NO_UNIT, deploy, hold_s=15),
    TwinEvent("checkpoint", lambda row, _server: row.is_balancer, "no other server runs on copied files", deploy,
              hold_s=15, configure=("cluster resource add-checkpoint load-balancer-proxy /etc/haproxy --yes",
                                    "cluster resource remove-checkpoint load-balancer-proxy /etc/haproxy")),
    TwinEvent("self-update", lambda row, _server: row.has_back_end, NO_WEB, update_itself, hold_s=0, is_noticed=True),
    TwinEvent("maintenance", lambda _row, server: server.maintenance, NO_WEB,
              lambda row, server: close(row, server.maintenance), closes=True, moves=3),
    TwinEvent("disable", lambda _row, server: server.disable, "it has no command that disables it at run time",
              lambda row, server: close(row, server.disable), closes=True, moves=3),
    TwinEvent("port", lambda _row, server: server.apply and server.port, f"its port is fixed, or {NO_UNIT}",
              change_port, closes=True),
    TwinEvent("https", lambda _row, server: server.apply and server.https, f"{NO_WEB}, or {NO_UNIT}",
              require_https, closes=True),
    TwinEvent("backup", lambda row, _server: row.unit or row.is_guest, NO_UNIT, back_up, hold_s=10, is_noticed=True),
    TwinEvent("certificate", lambda _row, server: server.apply and server.tls, f"it runs without TLS, or {NO_UNIT}",
              renew_certificate, hold_s=15),
    TwinEvent("library", lambda _row, server: server.library, "it runs no server with the node's libraries",
              upgrade_library, hold_s=75, lists="restart-pending"),
    TwinEvent("networking", trouble=restart_networking, hold_s=10),
    # Trouble that ends by itself
    TwinEvent("flaky", lambda row, _server: row.has_back_end, "it has no back end", trouble=fail_some_requests,
              hold_s=120, is_noticed=True, moves=1),
    TwinEvent("busy", lambda _row, server: server.slow, "it has no limited pool of workers", fill_workers, hold_s=0,
              is_noticed=True),
    TwinEvent("job", lambda row, _server: row.template == "service", "only the template service runs timers", run_job,
              hold_s=5, configure=("cluster resource create service-timer --group=service --type=generic-service "
                                   "ServiceName=invoices.timer; cluster online service-timer",
                                   "cluster offline service-timer; cluster resource delete service-timer --yes")),
    TwinEvent("nas", lambda row, _server: row.directory or row.is_guest, "it keeps nothing on shared storage",
              trouble=pause_storage, hold_s=100, is_noticed=True),
    TwinEvent("cluster-ports", trouble=block_cluster_ports, hold_s=40),
    TwinEvent("only-switch", trouble=reboot_only_switch, hold_s=60),
)

RESULT, SURVIVAL, CLIENTS, NOISE = Criterion
REPLICATED = ("postgresql-replicated", "redis-replicated")
NO_QUORUM = ("cluster-ports", "only-switch")
OWN_START = "A replicated database does not run in Debian's unit, which could start a second primary"

DIFFERENCES = (
    # docs/limits.md lists these.
    Difference(NO_QUORUM, (SURVIVAL, CLIENTS, NOISE),
               "A primary that has lost its majority stops, because another node may be promoted", REPLICATED),
    Difference(("backup",), (RESULT,), OWN_START, REPLICATED),
    Difference(("port",), (RESULT, CLIENTS), OWN_START, REPLICATED),
    Difference(("deploy",), (RESULT,), OWN_START, ("redis-replicated",)),
    Difference(NO_QUORUM, (NOISE,),
               "A loss of quorum is reported, because the cluster can no longer fail over"),
)

# SPDX-License-Identifier: GPL-2.0-or-later
"""The columns of the fault matrix. An event hits all its rows at once.

A fault is a generator: it causes the fault, yields while the clients are watched, and then repairs it.
"""
import contextlib
import dataclasses
import enum
import select
import shlex
import socket
import subprocess
import time
from collections.abc import Callable, Iterator

from lab_machine import CONTROL, Machine
from matrix_clients import DISKS
from matrix_rows import Row
from matrix_site import Site, run_together, shell

# A fault can add complaints about single rows to the dictionary that it yields, also during its repair.
Fault = Iterator[dict[Row, str]]
SWITCH_REBOOT_S = 15
OVERLOAD_S = 45
# Makes an ext4 file system return I/O errors until it is mounted again (EXT4_IOC_SHUTDOWN).
# The cluster then kills whatever uses the file system, including this program if it has not exited yet (status 137).
FAIL_DISK = """mountpoint {0}; /usr/bin/python3 -c 'import fcntl, os, struct
fcntl.ioctl(os.open("{0}", os.O_RDONLY), 0x8004587D, struct.pack("I", 1))' || [ $? = 137 ]"""

UNDER_DPKG_LOCK = """import fcntl, subprocess, sys
fcntl.lockf(lock := open("/var/lib/dpkg/lock", "w"), fcntl.LOCK_EX)
sys.exit(subprocess.call(sys.argv[1:]))"""


class Expect(enum.Enum):
    RECOVERY = "The client fails, and is served again within the bound."
    SERVICE = "The client may fail, but for no longer than the bound."
    NO_FAILURE = "As SERVICE, and the cluster neither counts a failure nor moves a group that is not a clone."
    REPORT = "Nothing can serve the client. A problem says so, and the group moves once at most."


@dataclasses.dataclass(frozen=True)
class Event:
    name: str
    fault: Callable[[Site, list[Row]], Fault]
    expect: Expect
    applies: Callable[[Row], object] = lambda _row: True
    excuse: str = ""  # why it does not apply to the other rows
    watch_s: int = 15  # how long the clients are watched at least, unless they fail and recover
    on_standby: bool = False  # the owner loses power after the fault
    is_reported: bool = False  # a problem must name the standby before that
    may_fence: bool = False
    outage: str = "unplanned"  # the kind that the record must have
    is_outside: bool = False  # only the checks from other nodes can see it
    is_slow: bool = False  # the server answers, but perhaps later than the client waits
    spares: Callable[[Row], bool] = lambda _row: False  # whose servers must not be stopped or restarted


@contextlib.contextmanager
def applied(nodes: list[Machine], commands: list[tuple[str, str]]) -> Iterator[None]:
    """Runs the first command of each pair on the nodes, and the second afterwards. Recovery may have done its work."""
    try:
        run_together(lambda node: shell(node, "\n".join(fault for fault, _repair in commands)), nodes)
        yield
    finally:
        run_together(lambda node: [shell(node, repair, check=False) for _fault, repair in commands], nodes)


def run_on(nodes: str, commands: Callable[[Row], tuple[str, str]]) -> Callable[[Site, list[Row]], Fault]:
    """A fault that is a command and its repair. nodes is owner, standby or all."""
    def fault(site: Site, rows: list[Row]) -> Fault:
        targets = {"owner": [site.owner], "standby": [site.standby], "all": site.nodes}[nodes]
        with applied(targets, [commands(row) for row in rows]):
            yield {}
    return fault


def hang(row: Row) -> tuple[str, str]:
    return f"pkill -STOP --full '{row.process}'", f"pkill -CONT --full '{row.process}'"


def answer_with_errors(site: Site, rows: list[Row]) -> Fault:
    """A proxy gets errors from its back end, and a server with a shared disk gets I/O errors from it."""
    if any(row.has_back_end for row in rows):
        site.back_end.statuses = {f"10.77.1.{site.owner.number}": 500}
    with applied([site.owner], [row.errors or (FAIL_DISK.format(row.directory), "")
                                for row in rows if not row.has_back_end]):
        yield {}
    site.back_end.statuses = {}


def kill_switch_port(site: Site, _rows: list[Row]) -> Fault:
    site.configure_switch("nft", "-f", "-", text=f"""table bridge fault {{
      chain in {{ type filter hook prerouting priority 0; iifname "{site.owner}-0" drop; }}
      chain out {{ type filter hook postrouting priority 0; oifname "{site.owner}-0" drop; }}
    }}""")
    yield {}
    site.configure_switch("nft", "delete table bridge fault")


def close_ports(node: Machine, rows: list[Row]) -> Fault:
    """Like ufw and firewalld, this leaves established connections alone."""
    ports = ", ".join(str(row.port) for row in rows)
    rule = f"iif != lo tcp dport {{ {ports} }} tcp flags & (syn | ack) == syn drop"
    with applied([node], [(f"nft 'table inet fault {{ chain in {{ type filter hook input priority 0; {rule}; }}; }}'",
                           "nft delete table inet fault")]):
        yield {}


def set_cables(site: Site, nodes: list[Machine], state: str, cables: str = "0") -> None:
    site.configure_switch("ip", "-batch", "-",
                          text="".join(f"link set {node}-{cable} {state}\n" for node in nodes for cable in cables))


def pull_cable(site: Site, _rows: list[Row]) -> Fault:
    set_cables(site, [site.owner], "down")
    yield {}
    set_cables(site, [site.owner], "up")


def cut_power(site: Site, _rows: list[Row]) -> Fault:
    """The cables go first, or the host's kernel would close the node's connections. Fencing powers it on again."""
    set_cables(site, [site.owner], "down", "01")
    site.owner.cut_power()
    yield {}
    if site.owner.init is None:
        site.owner.power_on()
    subprocess.run([CONTROL, "wait", site.owner.name], check=True)


def move_under_connection(site: Site, rows: list[Row]) -> Fault:
    def move(row: Row) -> str:
        with contextlib.ExitStack() as stack:
            if row.is_tcp:
                server = (row.address, row.port)
                waiting = stack.enter_context(site.on_switch(lambda: socket.create_connection(server, 10)))
            deadline = time.monotonic() + row.bound_s
            site.move(row, site.standby)
            with contextlib.suppress(ConnectionError):
                while row.is_tcp:
                    if not select.select([waiting], [], [], max(0, deadline - time.monotonic()))[0]:
                        return "the waiting client's connection was neither closed nor reset"
                    if not waiting.recv(4096):
                        break
        return "" if site.find_owner(row) is site.standby else f"it is not on {site.standby}"
    yield dict(zip(rows, run_together(lambda row: try_to(lambda: move(row)), rows)))


def try_to(job: Callable[[], str]) -> str:
    """Turns a command that fails into a complaint."""
    try:
        return job()
    except RuntimeError as error:
        return str(error).strip()


def start_by_hand(row: Row) -> tuple[str, str]:
    """The start passes the unit's guard. It may fail, for example without the shared disk."""
    start = row.start or f"systemctl start {row.unit}"
    return f"touch /run/cluster/permits/all; {start} || true; rm /run/cluster/permits/all", stop_by_hand(row)


def stop_by_hand(row: Row) -> str:
    return row.stop or f"systemctl stop {row.unit}; systemctl reset-failed {row.unit}"


def append(row: Row, line: str) -> tuple[str, str]:
    kept = f"/var/tmp/{row.template}.kept"
    return (f"cp {row.configuration} {kept}; echo {shlex.quote(line)} >>{row.configuration}",
            f"cat {kept} >{row.configuration}")


def remove_file(row: Row) -> tuple[str, str]:
    return row.remove or (f"mv {row.file} {row.file}.away", f"mv {row.file}.away {row.file}")


def change_user_id(row: Row) -> tuple[str, str]:
    """As on a node whose packages were installed in another order: the user's local files have the other ID too."""
    def renumber(pattern: str) -> str:
        return (f"old=$(id -u {row.user}); sed -i 's/^{row.user}:x:{pattern}/' /etc/passwd\n"
                f"find /etc /run /var/lib /var/log -xdev -path {row.directory} -prune -o "
                f"-uid $old -exec chown -h {row.user} {{}} + || true")
    return renumber(f"/{row.user}:x:2"), renumber(f"2/{row.user}:x:")


def fill_disk(site: Site, _rows: list[Row]) -> Fault:
    """Each node's disk is a tmpfs, which shrinks to what is in use."""
    disk = DISKS / site.standby.name
    size, used = subprocess.check_output(["df", "--block-size=1", "--output=size,used", disk], text=True).split()[2:]
    subprocess.run(["mount", "-o", f"remount,size={int(used) + 2**20}", disk], check=True)
    shell(site.standby, "cat /dev/zero >/var/tmp/filler", check=False)
    yield {}
    subprocess.run(["mount", "-o", f"remount,size={size}", disk], check=True)
    shell(site.standby, "rm /var/tmp/filler")


def administer(command: Callable[[Row], str]) -> Callable[[Site, list[Row]], Fault]:
    """Runs a command on all nodes. It must succeed on the owner. Stray copies are stopped in the end."""
    def fault(site: Site, rows: list[Row]) -> Fault:
        def run(node: Machine) -> dict[Row, str]:
            return {row: try_to(lambda: shell(node, command(row))[:0]) for row in rows}
        complaints = run_together(run, site.nodes)[0]
        yield {row: complaint for row, complaint in complaints.items() if not row.is_clone}
        for row in rows:
            if not row.is_clone:
                owner = site.find_owner(row)
                run_together(lambda node: shell(node, stop_by_hand(row), check=False), set(site.nodes) - {owner})
    return fault


def reinstall(row: Row) -> str:
    """Takes dpkg's steps for an upgrade, under its lock and without a download."""
    steps = f"""version=$(dpkg-query --show --showformat='${{Version}}' {row.package})
      export DEBIAN_FRONTEND=noninteractive DPKG_MAINTSCRIPT_PACKAGE={row.package} DPKG_MAINTSCRIPT_ARCH=all
      run () {{ script=/var/lib/dpkg/info/{row.package}.$1; export DPKG_MAINTSCRIPT_NAME=$1; shift
        [ ! -e $script ] || $script "$@"; }}
      run prerm upgrade $version; run preinst upgrade $version $version
      cp -a {row.file} {row.file}.new; mv {row.file}.new {row.file}
      run postinst configure $version"""
    return shlex.join(["/usr/bin/python3", "-c", UNDER_DPKG_LOCK, "sh", "-ec", steps])


def rotate_logs(row: Row) -> str:
    assert row.logs
    return f"echo >>{row.logs[1]}; logrotate --force /etc/logrotate.d/{row.logs[0]}"


def change_and_reload(site: Site, rows: list[Row]) -> Fault:
    def reload(row: Row) -> str:
        return try_to(lambda: shell(site.viewer, row.reload.format(group=row.template, resource=row.resource))[:0])
    with applied(site.nodes, [append(row, row.setting) for row in rows]):
        yield dict(zip(rows, run_together(reload, rows)))
    run_together(reload, rows)


def fail_back_end(status: int) -> Callable[[Site, list[Row]], Fault]:
    def fault(site: Site, _rows: list[Row]) -> Fault:
        site.back_end.statuses = {f"10.77.1.{node.number}": status for node in site.nodes}
        yield {}
        site.back_end.statuses = {}
    return fault


def reboot_switch(site: Site, _rows: list[Row]) -> Fault:
    set_cables(site, site.nodes, "down")
    time.sleep(SWITCH_REBOOT_S)
    set_cables(site, site.nodes, "up")
    yield {}


def overload(site: Site, _rows: list[Row]) -> Fault:
    burn = "for i in $(seq $((2 * $(nproc)))); do sha256sum /dev/zero & done; wait".replace("$", "$$")
    with applied(site.nodes, [(f"systemd-run --collect --unit=burn -p RuntimeMaxSec={OVERLOAD_S} sh -c '{burn}'",
                               "systemctl stop burn")]):
        yield {}


NO_SERVER = "the cluster manages no server"
NO_BACK_END = "it has no back end"
NO_NETWORK = "the lab's guest has no network"
NO_FIREWALL = "Kea's raw socket and a guest bypass the node's firewall"
NO_CONFIGURATION = "it has no configuration file on the nodes"
STANDBY = {"expect": Expect.RECOVERY, "on_standby": True, "may_fence": True}

EVENTS = (
    # On the owner
    Event("hang", run_on("owner", hang), Expect.RECOVERY, lambda row: row.process, NO_SERVER),
    Event("errors", answer_with_errors, Expect.RECOVERY, lambda row: row.has_back_end or row.directory or row.errors,
          "it answers no requests of its own", spares=lambda row: row.is_balancer),
    Event("firewall", lambda site, rows: close_ports(site.owner, rows), Expect.RECOVERY,
          lambda row: row.is_tcp, NO_FIREWALL, spares=lambda row: row.is_balancer, is_outside=True),
    Event("dead-port", kill_switch_port, Expect.RECOVERY, lambda row: row.port, NO_NETWORK, is_outside=True),
    Event("cable", pull_cable, Expect.RECOVERY, lambda row: row.port, NO_NETWORK),
    Event("power", cut_power, Expect.RECOVERY, may_fence=True),
    Event("move", move_under_connection, Expect.SERVICE, watch_s=0, outage="planned"),
    # On a standby, and then the owner is lost
    Event("stray", run_on("standby", start_by_hand), **STANDBY, is_reported=True,
          applies=lambda row: row.process and not row.is_clone, excuse="its server runs on every node"),
    Event("differs", run_on("standby", lambda row: append(row, row.setting)), **STANDBY, is_reported=True,
          applies=lambda row: row.configuration, excuse=NO_CONFIGURATION),
    Event("broken", run_on("standby", lambda row: append(row, "[broken {")), **STANDBY, is_reported=True,
          applies=lambda row: row.configuration, excuse=NO_CONFIGURATION),
    Event("missing", run_on("standby", remove_file), **STANDBY, is_reported=True,
          applies=lambda row: row.file or row.remove, excuse=NO_SERVER),
    Event("user-id", run_on("standby", change_user_id), **STANDBY, is_reported=True,
          applies=lambda row: row.user, excuse="no ordinary user owns files that move between nodes"),
    Event("closed", lambda site, rows: close_ports(site.standby, rows), **STANDBY, is_reported=True,
          applies=lambda row: row.is_tcp, excuse=NO_FIREWALL),
    Event("disk-full", fill_disk, **STANDBY, is_reported=True),
    # On all nodes
    Event("reinstall", administer(reinstall), Expect.NO_FAILURE, lambda row: row.package, "it has no package",
          watch_s=45, outage="planned"),
    Event("reload", change_and_reload, Expect.NO_FAILURE, lambda row: row.configuration and row.reload,
          "its server cannot reload", outage="planned"),
    Event("logrotate", administer(rotate_logs), Expect.NO_FAILURE, lambda row: row.logs, "it has no log file",
          outage="planned"),
    Event("restart", administer(lambda row: f"systemctl restart {row.unit}"), Expect.NO_FAILURE,
          lambda row: row.unit, "it has no unit", outage="planned"),
    Event("back-end", fail_back_end(503), Expect.REPORT, lambda row: row.has_back_end, NO_BACK_END, watch_s=120,
          spares=lambda _row: True),
    Event("all-errors", fail_back_end(500), Expect.REPORT, lambda row: row.has_back_end, NO_BACK_END, watch_s=120,
          spares=lambda row: row.is_balancer),
    Event("switch", reboot_switch, Expect.SERVICE),
    Event("overload", overload, Expect.NO_FAILURE, watch_s=OVERLOAD_S, is_slow=True),
)

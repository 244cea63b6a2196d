#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Torments a cluster of booted machines, and says whether it kept its word.

usage: torture.py BUILD_DIRECTORY MINUTES [--seed N] [--nodes N] [--kinds KIND,...] [--recovery-seconds N] [--keep]

Clients on each node write and read, groups are moved about, and what the schedule of the seed says goes wrong. After each round everything is
healed. Every group must then be online within a minute, without an operator, and everything else must work again.
In the end the power is cut everywhere, and what is left is read and checked against what was promised.
"""
import argparse
import collections
import json
import pathlib
import random
import shutil
import subprocess
import sys
import time

import checker
import faults
import machines
import schedule

HERE = pathlib.Path(__file__).resolve().parent
GROUPS = schedule.GROUPS
# From the end of the last fault until every group is online.
RECOVERY_SECONDS = 60
# Far more than it takes: the machines share this one, which may have much else to do.
HEALED_SECONDS = 240
# The health check interval of the units. It is short so that some checks run while systemd re-executes itself.
POLL_MS = 500
# What a service that has run for long may hold at most.
MOST_FILES, MOST_MEMORY_MB = 200, 200
BAD_LINES = "CRITICAL|Assertion|core dump|Sanitizer|double free|corrupted"


class Torture:
    MODE = ""  # the option of ./dev torture that selects this class
    KINDS = None  # the faults that suit it; None: all
    SETUP = "prepare.sh"
    SPARES = 0  # machines that are not in the cluster

    def __init__(self, build, seed, count, recovery_seconds):
        self.build, self.seed, self.recovery_seconds = build, seed, recovery_seconds
        self.recoveries = []  # seconds, one for each round
        self.injected = collections.Counter()  # by kind of fault
        self.lab = machines.Machines(f"torture-{seed}", count)
        if self.lab.base.exists():
            sys.exit(f"seed {seed} is in use; choose another, or run: CLUSTER_LAB=torture-{seed} ./dev lab down")
        self.results = build / "torture" / str(seed)
        shutil.rmtree(self.results, ignore_errors=True)
        self.results.mkdir(parents=True)
        self.log = (self.results / "schedule.txt").open("w")
        self.folder = self.lab.shared / "torture"
        self.began = time.monotonic()

    def tell(self, text):
        line = f"{time.strftime('%H:%M:%S')} {time.monotonic() - self.began:7.1f} s  {text}"
        print(line, flush=True)
        print(line, file=self.log, flush=True)

    def wrong(self, text):
        self.tell(f"WRONG: {text}")
        with (self.folder / "history" / "driver.jsonl").open("a") as file:
            print(json.dumps({"t": time.monotonic_ns(), "node": "", "does": "wrong", "text": text}), file=file)

    def must(self, node, *command):
        good, text = self.lab.inside(node, *command, timeout=90)
        if not good:
            sys.exit(f"{' '.join(command)}: {text}")

    def install(self, tree):
        subprocess.run(["meson", "install", "-C", self.build, "--no-rebuild", "--quiet", "--destdir", tree], check=True)
        subprocess.run(["install", "-D", "-t", tree / "opt", f"{self.build}/tests/lab/libwrong-clock.so"], check=True)

    def boot_cluster(self, setup):
        """Boots a cluster that has fencing and no groups. SETUP is the script that prepares each node."""
        tree = self.results / "tree"
        self.install(tree)
        good, text = self.lab.lab("up", len(self.lab.names) + self.SPARES, "--tree", tree, "--setup", setup, timeout=600)
        shutil.rmtree(tree)
        if not good:
            sys.exit(f"the machines do not boot: {text}")
        print(text, flush=True)
        for name in ("history", "locks", "seen"):
            (self.folder / name).mkdir(parents=True)
        self.call_shell(f"make_cluster {len(self.lab.names)}")
        self.protect()

    def call_shell(self, call):
        """Calls a function of machines.sh."""
        subprocess.run(["bash", "-euc", f"here={HERE.parent}/lab; . $here/machines.sh; {call}"],
                       env=self.lab.environment, stdout=subprocess.DEVNULL, check=True)

    def protect(self):
        self.switch = machines.Switch(self.lab, self.tell, self.wrong)
        self.switch.start()
        self.must("n1", "cluster", "fence", "create", "switch", "--agent=fence_lab")
        self.must("n1", "cluster", "fence", "set", "switch", "passwd=secret:switch")
        for node in self.lab.names:
            self.must("n1", "cluster", "node", "fence-levels", node, "switch")

    def build_cluster(self):
        self.boot_cluster(HERE / self.SETUP)
        for group in GROUPS:
            # The restart, failover and retry policies are the defaults.
            self.must("n1", "cluster", "group", "create", group, "TerminateTimeoutMs=2s")
            self.must("n1", "cluster", "resource", "create", f"{group}-address", "--group", group, "--type", "ip-address",
                      f"Address={faults.address_of(group)}", "PrefixLength=24")
            self.must("n1", "cluster", "resource", "create", f"{group}-holder", "--group", group, "--type", "generic-application",
                      f"CommandLine=/opt/torture/hold.sh {group}")
            self.must("n1", "cluster", "resource", "create", f"{group}-service", "--group", group, "--type", "generic-service",
                      f"ServiceName={group}-service.service", f"IsAlivePollIntervalMs={POLL_MS}")
            self.must("n1", "cluster", "resource", "depend", f"{group}-holder", f"{group}-address")
            self.must("n1", "cluster", "group", "online", group)

    def list_running(self):
        """The nodes on which each resource really runs."""
        script = "".join(f"""
            pgrep -f '^tail -f /shared/torture/locks/{group}$' >/dev/null && echo {group}-holder
            ip -4 -o address | grep -qF ' {faults.address_of(group)}/' && echo {group}-address
            systemctl --quiet is-active {group}-service.service && echo {group}-service""" for group in GROUPS)
        places = collections.defaultdict(list)
        for node in self.lab.names:
            for name in self.lab.inside(node, "sh", "-c", script)[1].split():
                places[name].append(node)
        return places

    def list_groups(self):
        """The first node that has quorum, or None, and its view: {group: [state, owner, desired state, reason]}."""
        for node in self.lab.names:
            good, text = self.lab.inside(node, "sh", "-c", """[ "$(cluster quorum show -g Quorate)" = yes ] &&
                                         cluster group list -g Name,State,OwnerNode,PersistentState,Reason""")
            if good:
                rows = [(line.split("\t") + [""] * 4)[:5] for line in text.splitlines()]
                return node, {row[0]: row[1:] for row in rows}
        return None, {}

    def find_outage(self):
        """Returns (a sentence about a group that is not online, a sentence about a stray copy); either may be None."""
        viewer, groups = self.list_groups()
        if viewer is None:
            return "no node has quorum", None
        places, outage, stray = self.list_running(), None, None
        for group in GROUPS:
            state, owner, is_desired, reason = groups.get(group, ["missing", "", "", ""])
            if is_desired == "no":  # the workload took it offline, and a fault swallowed its next call
                self.lab.inside(viewer, "cluster", "group", "online", group, "--no-wait", "--timeout", "5s")
            if state != "online":
                outage = f"{group} is {state}: {reason}"
                continue
            for name in (f"{group}-holder", f"{group}-address", f"{group}-service"):
                if owner not in places[name]:
                    outage = f"{group} is online on {owner}, but {name} runs on {places[name] or 'no node'}"
                elif len(places[name]) > 1:
                    stray = f"{group} is online on {owner}, but {name} runs on {places[name]}"
        return outage, stray

    def find_node_problem(self):
        for node in self.lab.names:
            good, text = self.lab.inside(node, "cluster", "database", "set", f"/applications/torture/quiet/{node}", "1", "--timeout", "5s")
            if not good:
                return f"{node} takes no write: {text}"
            for other in self.lab.names:
                good, text = self.lab.inside(node, "cluster", "node", "show", other, "-g", "State")
                if text != "up":
                    return f"{node} says that {other} is {text}"
        return None

    def await_recovery(self, hand):
        """Waits until everything works, and judges how long the groups were down. Returns whether it works."""
        began, online_after, is_late = time.monotonic(), None, False
        while True:
            elapsed = time.monotonic() - began
            outage, stray = self.find_outage()
            if outage:
                online_after = None
            elif online_after is None:
                online_after = time.monotonic() - began
            if outage and elapsed > self.recovery_seconds and not is_late:
                is_late = True
                self.wrong(f"{elapsed:.0f} s after the last fault ended {outage}")
            problem = outage or self.find_node_problem()
            if not problem:
                hand.probe_strays()
                if not stray:
                    break
            # An eviction lasts until its node has joined again.
            if [node for node in sorted(hand.taken_out) if hand.bring_back(node)]:
                began, online_after = time.monotonic(), None
            elif elapsed > HEALED_SECONDS:
                self.wrong(f"{HEALED_SECONDS} s after everything was healed {problem or stray}")
                return False
            time.sleep(0.2)
        self.recoveries.append(online_after)
        self.tell(f"every group was online {online_after:.1f} s after the last fault ended")
        return True

    def await_health(self, hand):
        began = time.monotonic()
        if not self.await_recovery(hand):
            return False
        sizes = [self.size_of_service(node) for node in self.lab.names]
        self.tell(f"all is well {time.monotonic() - began:.1f} s after it was healed; " + ", ".join(
            f"{node}: {files} files, {memory} MB" for node, (files, memory) in zip(self.lab.names, sizes)))
        if max(files for files, _memory in sizes) > MOST_FILES or max(memory for _files, memory in sizes) > MOST_MEMORY_MB:
            self.wrong(f"a service has grown: files and MB are {sizes}")
        return True

    def size_of_service(self, node):
        """(open files, MB in memory)"""
        good, text = self.lab.inside(node, "sh", "-c", """p=$(systemctl show --value --property MainPID clusterd)
            ls /proc/$p/fd | wc -l; awk '/^VmRSS/ { print int ($2 / 1024) }' /proc/$p/status""")
        return tuple(map(int, text.split())) if good else (0, 0)

    def list_processes(self):
        """The process IDs of the applications and units on each node."""
        script = "pgrep -f '^tail -f /shared/torture/locks/|^/bin/sleep infinity$'"
        return {node: self.lab.inside(node, "sh", "-c", script)[1].split() for node in self.lab.names}

    def check_reexec(self):
        """Checks that daemon-reexec restarts nothing. Call it on a healthy cluster: during a round other faults cause restarts."""
        before = self.list_processes()
        for node in self.lab.names:
            self.lab.inside(node, "sh", "-c", "for i in 1 2 3; do systemctl daemon-reexec; done")
        time.sleep(2 * POLL_MS / 1000)
        after = self.list_processes()
        if after != before:
            self.wrong(f"daemon-reexec restarted a resource: the processes were {before} and are {after}")
        else:
            self.tell(f"daemon-reexec restarted none of {sum(map(len, before.values()))} processes")

    def check_switch_reboot(self, hand: faults.Faults, number: int) -> bool:
        """Reboots the switches of a healthy cluster, which must restart and fence nothing. Returns whether it has recovered."""
        def observe() -> tuple[dict[str, list[str]], list[str]]:
            return self.list_processes(), [(self.lab.base / node / "init").read_text().strip() for node in self.lab.names]

        before = observe()
        hand.run_round([schedule.draw_switch_reboot(random.Random(f"{self.seed}.{number}.switch"))])
        self.injected[schedule.SWITCH_REBOOT] += 1
        hand.heal()
        if not self.await_health(hand):
            return False
        # Two nodes fence each other, because the lab's fence device needs no network, or their watchdogs stop them.
        if len(self.lab.names) > 2 and (after := observe()) != before:
            self.wrong(f"a switch reboot restarted a resource or a node: the processes were {before} and are {after}")
        return True

    def strike(self, hand, planned):
        hand.run_round(planned)

    def inject(self, hand, planned):
        """Returns whether the cluster has recovered from the faults."""
        (self.folder / "quiet").unlink(missing_ok=True)
        self.strike(hand, planned)
        self.injected.update(fault.kind for fault in planned)
        (self.folder / "quiet").touch()
        hand.heal()
        return self.await_health(hand)

    def torment(self, hand, minutes, kinds):
        """Round after round until the time is over, or something does not come back."""
        end, number = time.monotonic() + minutes * 60, 0
        while time.monotonic() < end:
            number += 1
            planned = [fault for fault in schedule.draw(self.seed, number, self.lab.names, kinds)
                       if time.monotonic() + fault.at + fault.lasts * (fault.kind == schedule.SWITCH_REBOOT) < end]
            unsafe = hand.find_unsafe(planned)
            self.tell(f"round {number}")
            if not self.inject(hand, [fault for fault in planned if fault not in unsafe]):
                return
            if unsafe and not self.inject(hand, [schedule.Fault(0, 5, unsafe[0].kind, unsafe[0].node, "")]):
                return
            if any(fault.kind == "reexec" for fault in planned):
                self.check_reexec()
            if (number % 3 == 1 and schedule.SWITCH_REBOOT in (kinds or schedule.ALL_KINDS) and time.monotonic() + schedule.ROUND_SECONDS < end
                    and not self.check_switch_reboot(hand, number)):
                return
        self.tell("the power is cut everywhere")
        (self.folder / "go").unlink()
        for node in self.lab.names:
            self.lab.turn_off(node)
        hand.heal()
        if self.await_health(hand):
            self.read_all()

    def read_all(self):
        for node in self.lab.names:
            for _attempt in range(20):
                good, text = self.lab.inside(node, "/opt/torture/client.py", "/shared/torture", "final", timeout=120)
                if good:
                    break
                time.sleep(0.5)
            else:
                self.wrong(f"{node} cannot be read in the end: {text}")

    def collect(self, bad_lines=BAD_LINES):
        """Keeps the histories and journals; complains about what no program should ever say."""
        self.switch.is_over = True
        for node in self.lab.names:  # after a failed round the clients are still writing
            self.lab.inside(node, "systemctl", "stop", "torture.service")
        shutil.copytree(self.folder / "history", self.results / "history", dirs_exist_ok=True)
        complaints = (self.results / "history" / "journal.jsonl").open("w")
        for node in self.lab.names:
            journal = self.results / f"{node}.journal"
            with journal.open("w") as file:
                subprocess.run(["journalctl", "-D", self.lab.base / node / "root/var/log/journal", "-o", "short-precise", "--no-pager"],
                               stdout=file, stderr=subprocess.DEVNULL, check=False)
            found = subprocess.run(["grep", "-E", "-m", "3", bad_lines, journal], capture_output=True, text=True, check=False)
            for line in found.stdout.splitlines():
                print(json.dumps({"t": time.monotonic_ns(), "node": node, "does": "wrong", "text": f"the journal of {node} says: {line}"}),
                      file=complaints, flush=True)


def parse_kinds(text):
    kinds = text.split(",")
    if unknown := [kind for kind in kinds if kind not in schedule.ALL_KINDS]:
        raise argparse.ArgumentTypeError(f"unknown kind of fault: {unknown[0]}")
    return kinds


def main(mode=Torture):
    parser = argparse.ArgumentParser()
    parser.add_argument("build", type=pathlib.Path)
    parser.add_argument("minutes", type=float)
    parser.add_argument("--seed", type=int, default=random.randrange(1, 1000000))
    parser.add_argument("--nodes", type=int, default=3, choices=range(2, 10), metavar="N")
    parser.add_argument("--kinds", type=parse_kinds, help="only these faults, separated by commas: " + ", ".join(schedule.ALL_KINDS))
    parser.add_argument("--recovery-seconds", type=float, default=RECOVERY_SECONDS, help="time allowed until every group is online again")
    parser.add_argument("--keep", action="store_true", help="leave the machines as they are in the end")
    arguments = parser.parse_args()
    run = mode(arguments.build.resolve(), arguments.seed, arguments.nodes, arguments.recovery_seconds)
    run.tell(f"seed {arguments.seed}, {len(run.lab.names)} nodes")
    try:
        run.build_cluster()
        (run.folder / "go").touch()
        hand = faults.Faults(run.lab, run.tell)
        if run.await_health(hand):
            run.torment(hand, arguments.minutes, arguments.kinds or mode.KINDS)
        run.collect()
    finally:
        if not arguments.keep:
            run.lab.lab("down")
    judge = checker.Checker(checker.load(run.results / "history"))
    problems = judge.problems()
    for problem in problems[:30]:
        run.tell(problem)
    run.tell(judge.summary())
    run.tell(f"{run.injected.total()} faults: " + ", ".join(f"{count} {kind}" for kind, count in sorted(run.injected.items())))
    if run.recoveries:
        run.tell(f"{len(run.recoveries)} recoveries, the slowest after {max(run.recoveries):.1f} s")
    run.tell(f"{len(problems)} rules broken" if problems else "it kept its word")
    kinds = f" --kinds {','.join(arguments.kinds)}" if arguments.kinds else ""
    run.tell(f"again: ./dev torture {arguments.minutes:g}{mode.MODE} --seed {arguments.seed} --nodes {len(run.lab.names)}{kinds}; histories and journals: {run.results}")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())

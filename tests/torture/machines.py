# SPDX-License-Identifier: GPL-2.0-or-later
"""The machines of the lab, and the switch that cuts their power when a fence agent asks for it."""
import os
import pathlib
import subprocess
import threading
import time

LAB = pathlib.Path(__file__).resolve().parent.parent / "lab" / "lab.sh"


class Machines:
    def __init__(self, name, count):
        self.environment = {**os.environ, "CLUSTER_LAB": name}
        self.base = pathlib.Path(f"/tmp/cluster-{name}")
        self.shared = self.base / "shared"
        self.names = [f"n{number}" for number in range(1, count + 1)]
        self.locks = {node: threading.Lock() for node in self.names}
        self.fenced = set()  # nodes that the cluster has turned off, and that have not booted since

    def lab(self, *arguments, timeout=180):
        """Runs a verb of lab.sh: (whether it went well, what it printed)."""
        try:
            ended = subprocess.run([LAB, *map(str, arguments)], env=self.environment, stdin=subprocess.DEVNULL, text=True,
                                   stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=timeout, check=False)
        except subprocess.TimeoutExpired as expired:
            return False, f"not within {timeout} s: {expired.cmd}"
        return ended.returncode == 0, ended.stdout.strip()

    def inside(self, node, *command, timeout=30):
        return self.lab("exec", node, *command, timeout=timeout)

    def is_on(self, node):
        return (self.base / node / "init").exists()

    def list_plugged(self) -> list[str]:
        """All machines on the switches, including a witness server."""
        return [f"n{number + 1}" for number in range(int((self.base / "count").read_text()))]

    def set_forwarding(self, nodes: list[str], forwards: bool) -> None:
        """Opens or closes the switch ports of all NODES at once. Unlike a pulled cable, this outlasts a node's reboot."""
        rules = "\n".join(f"delete table bridge closed_{node}" if forwards else f"""table bridge closed_{node} {{
            chain from_node {{ type filter hook prerouting priority 0; iifname "{node}-*" drop; }}
            chain to_node {{ type filter hook postrouting priority 0; oifname "{node}-*" drop; }}
        }}""" for node in nodes)
        subprocess.run(["ip", "netns", "exec", f"cl-{self.environment['CLUSTER_LAB']}-switches", "nft", "-f", "-"],
                       input=rules + "\n", text=True, check=True)

    def note_power(self, node, state):
        """Sets the state of the node's outlet, which fence_lab reads."""
        (self.shared / "power" / f"{node}.is").write_text(state + "\n")

    def turn_off(self, node):
        with self.locks[node]:
            self.lab("kill", node)
            (self.shared / "watchdog" / node).unlink(missing_ok=True)

    def switch_off(self, node):
        with self.locks[node]:
            self.lab("kill", node)
            self.note_power(node, "off")
            time.sleep(0.5)  # for the agent to see it, before a fault that ends boots the node

    def turn_on(self, node):
        """Returns when it boots; start waits, in the background, for what starts at boot."""
        with self.locks[node]:
            self.note_power(node, "on")  # or the next fencing would succeed before the node is off
            if self.is_on(node):
                return
            self.fenced.discard(node)
            start = subprocess.Popen([LAB, "start", node], env=self.environment, stdin=subprocess.DEVNULL,
                                     stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
            while start.poll() is None and not self.is_on(node):
                time.sleep(0.05)
        threading.Thread(target=start.wait, daemon=True).start()


class Switch(threading.Thread):
    """Does as fence_lab asks: see there."""

    def __init__(self, machines, tell, wrong):
        super().__init__(daemon=True)
        self.machines, self.tell, self.wrong, self.is_over = machines, tell, wrong, False
        self.folder = machines.shared / "power"
        self.folder.mkdir()
        (self.folder / "mode").write_text("well\n")
        for node in machines.names:
            machines.note_power(node, "on")
        subprocess.run(["chmod", "-R", "a+rwX", self.folder], check=True)

    def run(self):
        while not self.is_over:
            for wanted in self.folder.glob("*.wanted"):
                node, state = wanted.stem, wanted.read_text().strip()
                wanted.unlink()
                threading.Thread(target=self.switch, args=(node, state), daemon=True).start()
            time.sleep(0.05)

    def switch(self, node, state):
        self.tell(f"the cluster has {node} turned {state}")
        if state == "off":
            self.machines.fenced.add(node)
            # Healing turns every node on, and would hide that only an operator could have done so.
            if self.machines.fenced == set(self.machines.names):
                self.wrong("the nodes have fenced each other")
        (self.machines.turn_on if state == "on" else self.machines.switch_off)(node)

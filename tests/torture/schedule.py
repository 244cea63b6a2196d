# SPDX-License-Identifier: GPL-2.0-or-later
"""What is to go wrong, when and where: drawn from a seed and nothing else."""
import random

ROUND_SECONDS = 60
GROUPS = ["g1", "g2", "g3"]

# Kind of fault: how often it is drawn, and how long it lasts (0: it is a moment).
KINDS = {
    "kill-service": (8, 0, 0),
    "kill-corosync": (6, 0, 0),
    "kill-monitor": (4, 0, 0),
    "kill-bus": (2, 0, 0),
    "kill-application": (6, 0, 0),
    "restart-service": (3, 0, 0),
    "restart-corosync": (3, 0, 0),
    "power": (8, 1, 20),
    "power-all": (1, 1, 5),
    "freeze": (5, 0.5, 20),
    "stop-service": (5, 0.2, 15),
    "stop-corosync": (5, 0.2, 15),
    "stop-monitor": (3, 0.2, 15),
    "cable": (5, 1, 30),
    "unplug": (6, 0.5, 30),
    "unplug-all": (3, 1, 30),
    "reexec": (4, 0, 0),
    "stray": (3, 0, 0),
    "stray-at-boot": (2, 1, 10),
    "partition": (8, 0.5, 30),
    "loss": (5, 5, 30),
    "full-disk": (4, 5, 30),
    "storm": (3, 10, 30),
    "clock": (2, 0, 0),
    "old-database": (2, 5, 30),
    "evict": (2, 1, 20),
}
# It can outlast a round, so it is drawn apart from the other kinds.
SWITCH_REBOOT = "switch-reboot"
ALL_KINDS = [*KINDS, SWITCH_REBOOT]


class Fault:
    def __init__(self, at, lasts, kind, node, detail):
        self.at, self.lasts, self.kind, self.node, self.detail = at, lasts, kind, node, detail

    def __str__(self):
        return f"{self.at:5.1f} s  {self.kind:17}{self.node:4}" + (f" for {self.lasts:.1f} s" if self.lasts else "") \
            + (f"  {self.detail}" if self.detail != "" else "")


def draw_detail(source, kind, nodes):
    if kind == "cable":
        return source.randrange(2)
    if kind == "loss":
        return source.choice([2, 5, 10, 20, 30, 50])
    if kind == "unplug-all":
        return source.choice(["0", "0 1"])
    if kind == "stray":
        return f"{source.choice(GROUPS)}-{source.choice(['address', 'service'])}"
    if kind == "stray-at-boot":
        return f"{source.choice(GROUPS)}-service"
    if kind == "clock":
        return source.choice([-3600, -60, 60, 3600])
    if kind == "partition":
        shuffled = source.sample(nodes, len(nodes))
        cut = source.randrange(1, len(nodes))
        return " ".join(",".join(sorted(part)) for part in (shuffled[:cut], shuffled[cut:]))
    return ""


def draw_round(source, nodes, kinds):
    """The faults of one round, in the order of time; most of the time one to three are on."""
    faults, at = [], 0.0
    pace = source.choice([3, 6, 12])
    while True:
        at += source.expovariate(1 / pace)
        if at > ROUND_SECONDS - 5:
            return faults
        kind = source.choices(kinds, [KINDS[kind][0] for kind in kinds])[0]
        _weight, shortest, longest = KINDS[kind]
        lasts = min(source.uniform(shortest, longest), ROUND_SECONDS - at)
        if sum(fault.at + fault.lasts > at for fault in faults) < 3:
            faults.append(Fault(at, lasts, kind, source.choice(nodes), draw_detail(source, kind, nodes)))


def draw_switch_reboot(source: random.Random, at: float = 0) -> Fault:
    """The machines lose their links, or keep them as the guests of a hypervisor do."""
    return Fault(at, source.uniform(20, 60), SWITCH_REBOOT, "all", source.choice(["links-down", "links-up"]))


def add_switch_reboot(faults: list[Fault], source: random.Random, number: int) -> list[Fault]:
    """In every second round, the switches reboot among the other faults."""
    if number % 2 != 0:
        return faults
    reboot = draw_switch_reboot(source, source.uniform(0, max((fault.at for fault in faults), default=0)))
    return sorted([*faults, reboot], key=lambda fault: fault.at)


def draw(seed, number, nodes, kinds=None):
    """One round of a run. Each has kinds of its own: what never happens together hides what it does together."""
    source = random.Random(f"{seed}.{number}")
    kinds = kinds or [*sorted(source.sample(sorted(KINDS), source.randint(3, len(KINDS)))), SWITCH_REBOOT]
    others = [kind for kind in kinds if kind != SWITCH_REBOOT]
    faults = draw_round(source, nodes, others) if others else []
    return add_switch_reboot(faults, source, number) if SWITCH_REBOOT in kinds else faults

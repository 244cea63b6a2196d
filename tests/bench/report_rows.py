# SPDX-License-Identifier: GPL-2.0-or-later
"""What the tables of figures say, and what must be reached."""
import collections

Section = collections.namedtuple("Section", "title file where how_often rows how")


def at_most(limit):
    return lambda ours, _theirs, _figures: ours <= limit


def at_least(limit):
    return lambda ours, _theirs, _figures: ours >= limit


def share(part):
    return lambda ours, theirs, _figures: theirs is not None and ours <= theirs / part


def is_few_syncs(ours, _theirs, figures):
    return ours < 5 * figures["sync_ms"] + figures["round_trip_ms"]


def tell_syncs(figures):
    if "round_trip_ms" not in figures:
        return "< 5 syncs and a round trip"
    return f"< 5 syncs ({figures['sync_ms']:.2g} ms each) and a round trip ({figures['round_trip_ms']:.2g} ms)"


# Each row: what, Pacemaker's figure, ours, unit, what must be reached in words, as a test.
ONE_NODE = [
    ("100 OCF Dummy resources, request to all online", "ocf_100_s", "ocf_100_s", "s", "≤ 1/6", share(6)),
    ("1000 OCF Dummy resources online", "ocf_1000_s", "ocf_1000_s", "s", "≤ 1/8", share(8)),
    ("1000 native resources online", "ocf_1000_s", "native_1000_s", "s", "< 2 s", at_most(2)),
    ("a resource dies → it runs again", "restart_ms", "restart_ms", "ms", "< 50 ms", at_most(50)),
    ("small changes, one client, durable, no resources", "changes_empty", "changes_empty", "/s", "≥ 1000 /s",
     at_least(1000)),
    ("the same with 1000 resources", "changes_1000", "changes_1000", "/s", "≥ 1000 /s", at_least(1000)),
    ("Plan: all of 1000 resources offline", "plan_ms", "plan_ms", "ms", "< 10 ms", at_most(10)),
    ("Plan: one group of 10 offline, with 1000 resources", "plan_ms", "plan_group_ms", "ms", "< 10 ms", at_most(10)),
    ("Explain the cluster, with 1000 resources", "plan_ms", "explain_ms", "ms", "< 10 ms", at_most(10)),
    ("memory of all processes (PSS), empty", "memory_empty_mb", "memory_empty_mb", "MB", "< 15 MB", at_most(15)),
    ("the same with 1000 native resources", "memory_1000_mb", "memory_1000_mb", "MB", "< 60 MB", at_most(60)),
    ("processor at rest, 1000 native resources", "cpu_managers_percent", "cpu_native_percent", "%", "< 1 %", at_most(1)),
    ("processor at rest, 1000 OCF: managers", "cpu_managers_percent", "cpu_managers_percent", "%", "< 1 %", at_most(1)),
    ("processor at rest, 1000 OCF: agents", "cpu_agents_percent", "cpu_agents_percent", "%", "", None),
]

THREE_NODES = [
    ("a node dies, group of 5: after detection → all online elsewhere, and checked", "failover_checked", "failover_checked", "s", "≤ 1/10", share(10)),
    ("… until all are started", "failover", "failover", "s", "", None),
    ("… native resources", "failover", "failover_native", "s", "≤ 1/10", share(10)),
    ("the same, it was the coordinator", "failover_coordinator_checked", "failover_coordinator_checked", "s", "≤ 1/10", share(10)),
    ("a node dies, 200 groups of 1: after detection → all online, and checked", "failover_200_checked", "failover_200_checked", "s", "≤ 1/20", share(20)),
    ("… the 400 calls of the agent in it, by shells without any cluster", "failover_200_checked", "many_agents", "s", "", None),
    ("… until all are started", "failover_200", "failover_200", "s", "", None),
    ("… until all are told to be online on the bus", "failover_200", "failover_200_told", "s", "", None),
    ("… native resources", "failover_200", "failover_200_native", "s", "≤ 1/20", share(20)),
    ("with a fence device: group of 5", "fenced_checked", "fenced_checked", "s", "≤ 1/10", share(10)),
    ("with a fence device: group of 5, on the coordinator", "fenced_coordinator_checked", "fenced_coordinator_checked", "s", "≤ 1/10", share(10)),
    ("with a fence device: 200 groups of 1", "fenced_200_checked", "fenced_200_checked", "s", "≤ 1/20", share(20)),
    ("… until all are started", "fenced_200", "fenced_200", "s", "", None),
    ("planned move of a group of 5", "move", "move", "s", "≤ 1/10", share(10)),
    ("… native resources", "move", "move_native", "s", "≤ 1/10", share(10)),
    ("… the ten calls of the agent in it, by a shell without any cluster", "move", "move_agents", "s", "", None),
    ("100 OCF Dummy resources online over 3 nodes", "online_100", "online_100", "s", "≤ 1/15", share(15)),
    ("… the 100 calls of the agent in it, by shells without any cluster", "online_100", "online_agents", "s", "", None),
    ("… until all are told to be online on the bus", "online_100", "online_100_told", "s", "", None),
    ("1000 OCF Dummy resources online over 3 nodes", "online_1000", "online_1000", "s", "≤ 1/15", share(15)),
    ("1000 native resources online over 3 nodes", "online_1000", "online_1000_native", "s", "≤ 1/15", share(15)),
    ("cluster start → first group online", "start", "start", "s", "≤ 1/5", share(5)),
    ("durable writes, 64 clients", "writes_64", "writes_64", "/s", "≥ 2000 /s", at_least(2000)),
    ("the same, asked at the coordinator", "writes_64_coordinator", "writes_64_coordinator", "/s", "≥ 2000 /s", at_least(2000)),
    ("durable write, one client", "write_ms", "write_ms", "ms", tell_syncs, is_few_syncs),
    ("the same, asked at the coordinator", "write_ms_coordinator", "write_ms_coordinator", "ms", tell_syncs, is_few_syncs),
]

DECISION = [
    ("decide a failover, 16 nodes × 3000 resources", "decide_ms", "decide_ms", "ms", "< 50 ms", at_most(50)),
    ("memory for it", "decide_mb", "decide_mb", "MB", "< 30 MB", at_most(30)),
]

# Of the Administrator alone: nothing of Pacemaker's is like it.
ADMINISTRATOR = [
    ("first window", None, "window_s", "s", "< 1 s", at_most(1)),
    ("10,000 resources listed, from the first step to connect", None, "list_s", "s", "< 3 s", at_most(3)),
    ("memory then (RSS)", None, "memory_mb", "MB", "< 250 MB", at_most(250)),
    ("most memory until then", None, "peak_mb", "MB", "< 250 MB", at_most(250)),
    ("a resource is ordered offline → its row says so", None, "change_ms", "ms", "< 100 ms", at_most(100)),
    ("a frame while 10,000 rows are scrolled", None, "frame_ms", "ms", "< 33 ms", at_most(33)),
    ("the slowest of 100 such frames", None, "slow_frame_ms", "ms", "< 33 ms", at_most(33)),
]

SECTIONS = [
    Section("One node", "one-node.json", "one lab machine with Debian's Pacemaker as a cluster of one node, then Cluster Server, in the same run",
            "Medians of 3 to 5; 1000 OCF resources once.", ONE_NODE,
            """How: an OCF Dummy of Pacemaker counts as started when its agent has written its state file, one of Cluster Server when it
is reported online. Pacemaker's probes are off, its monitor interval is 10 s, but 1 s for the restart; there, a Dummy's
state file is removed, here an application is killed, each
time as its first failure. A change is one synchronous call of Pacemaker's own library, and one of `Group.SetProperties`
here with 64 in flight, answered when it is on the disk. Plan and Explain are `crm_simulate --live-check --show-scores`
there. Memory and processor leave Corosync out, and the applications themselves.

An OCF agent is a program for each check: starting one and waiting for it costs the smallest program that does nothing
else 0.07 to 0.16 ms, so that a hundred a second are about 1 % before any service is counted. Most of a plan of 1000 steps
is the way of its 5000 values through GDBus, here and at the caller."""),
    Section("Three nodes", "three-nodes.json", "three lab machines on one, Pacemaker and Cluster Server one after the other over the same Corosync",
            "Medians of 5; 1000 resources once.", THREE_NODES,
            """How: a node dies by a power cut. Detection is when Corosync has told a survivor: Pacemaker's log line for it, and Corosync's own for
Cluster Server. A failover ends with the last Dummy's first successful monitor, all else with the last successful start; both as the node where it ran has
logged or recorded it. Native resources are watched by events from their start on, and are compared with Pacemaker's starts. Writes come from clients of sd-bus.
All times are on the one clock that the machines share. In a group of 5
each resource starts after the one before it. Without a fence device: `stonith-enabled=false`; `FencingPolicy=none`,
`UnfencedTakeoverDelayMs=0`. With it both use the same agent, which cuts the machine's power."""),
    Section("A decision", "decision.json", "no cluster: the part that decides, alone", "Medians of 5.", DECISION,
            """How: one of 16 nodes dies that has everything, 3000 resources in 200 groups. Pacemaker: `crm_simulate --profile` on such a
configuration, and its greatest memory. Cluster Server: the engine of the node that leads, its processor time from the word that the node has stopped to the
transaction that gives its groups away."""),
    Section("Cluster Administrator", "administrator.json", "the real window on a display of its own (Xvfb, cairo), and a demo cluster of three nodes with 10,000 resources",
            "Medians of 5 runs.", ADMINISTRATOR,
            """How: what is on the screen is looked up whenever a frame was drawn. The first window counts from the start of the process. An order counts from the
call to the service, and so has the service's own work in it. Scrolled is from the first row to the last in 300 frames, so that each has other rows than the one
before; what counts is the processor time of the program."""),
]

# SPDX-License-Identifier: GPL-2.0-or-later
"""The rows and targets of the tables that have one figure for each product."""

# The rows that --record writes, by the name of Cluster Server's figure
RECORDED = {"ocf_100_s", "memory_empty_mb", "memory_1000_mb", "cpu_managers_percent", "cpu_agents_percent", "stall_3_s", "stall_4_s",
            "volume_power_s", "volume_move_s", "volume_writes", "volume_file", "volume_file_new", "volume_tunnel"}


def at_most(limit):
    return lambda ours, _theirs: ours <= limit


def at_least(limit):
    return lambda ours, _theirs: ours >= limit


def share(part):
    return lambda ours, theirs: theirs is not None and ours <= theirs / part


def at_least_share(part):
    return lambda ours, theirs: theirs is not None and ours >= theirs * part


def beside_agents(part, calls):
    """Two rows: the time of a measurement's agent calls without a cluster, and the measurement as a multiple of it."""
    return [(f"… its {calls} agent calls alone, without a cluster", None, f"{part}_agents", "s", "", None),
            ("… as a multiple of these calls", None, f"{part}_ratio", "×", "", None)]


# Each row: what, Pacemaker's figure, ours, unit, what must be reached in words, as a test.
ONE_NODE = [
    ("Start 100 OCF Dummy resources", "ocf_100_s", "ocf_100_s", "s", "", None),
    ("Start 1000 OCF Dummy resources", "ocf_1000_s", "ocf_1000_s", "s", "", None),
    ("Start 1000 native resources", "ocf_1000_s", "native_1000_s", "s", "< 2 s", at_most(2)),
    ("Restart a failed resource", "restart_ms", "restart_ms", "ms", "< 50 ms", at_most(50)),
    ("Durable small changes, one client, no resources", "changes_empty", "changes_empty", "/s", "≥ 1000 /s",
     at_least(1000)),
    ("Durable small changes, one client, 1000 resources", "changes_1000", "changes_1000", "/s", "≥ 1000 /s", at_least(1000)),
    ("Plan stopping all 1000 resources", "plan_ms", "plan_ms", "ms", "", None),
    ("Plan stopping a group of 10, with 1000 resources", "plan_ms", "plan_group_ms", "ms", "< 10 ms", at_most(10)),
    ("Explain the cluster, with 1000 resources", "plan_ms", "explain_ms", "ms", "< 10 ms", at_most(10)),
    ("Memory (PSS), no resources", "memory_empty_mb", "memory_empty_mb", "MB", "< 15 MB", at_most(15)),
    ("Memory (PSS), 1000 resources", "memory_1000_mb", "memory_1000_mb", "MB", "< 60 MB", at_most(60)),
    ("Idle CPU, 1000 native resources", "cpu_managers_percent", "cpu_native_percent", "%", "< 1 %", at_most(1)),
    ("Idle CPU, 1000 OCF resources: cluster processes", "cpu_managers_percent", "cpu_managers_percent", "%", "< 1 %", at_most(1)),
    ("Idle CPU, 1000 OCF resources: agents", "cpu_agents_percent", "cpu_agents_percent", "%", "", None),
]

THREE_NODES = [
    ("Fail over a group of 5, until online and checked", "failover_checked", "failover_checked", "s", "≤ 1/10", share(10)),
    ("… until all resources have started", "failover", "failover", "s", "", None),
    ("… with native resources", "failover", "failover_native", "s", "≤ 1/10", share(10)),
    ("Fail over a group of 5 from the coordinator", "failover_coordinator_checked", "failover_coordinator_checked", "s", "≤ 1/10", share(10)),
    ("Fail over 200 groups of 1, until online and checked", "failover_200_checked", "failover_200_checked", "s", "", None),
    *beside_agents("many", 400),
    ("… until all resources have started", "failover_200", "failover_200", "s", "", None),
    ("… until all are reported online on D-Bus", "failover_200", "failover_200_told", "s", "", None),
    ("… with native resources", "failover_200", "failover_200_native", "s", "", None),
    ("Fence and fail over a group of 5", "fenced_checked", "fenced_checked", "s", "≤ 1/10", share(10)),
    ("Fence the coordinator and fail over a group of 5", "fenced_coordinator_checked", "fenced_coordinator_checked", "s", "≤ 1/10", share(10)),
    ("Fence and fail over 200 groups of 1", "fenced_200_checked", "fenced_200_checked", "s", "", None),
    ("… until all resources have started", "fenced_200", "fenced_200", "s", "", None),
    ("Move a group of 5", "move", "move", "s", "", None),
    *beside_agents("move", 10),
    ("… its floor: these calls and two durable writes", None, "move_floor", "×", "", None),
    ("… with native resources", "move", "move_native", "s", "", None),
    ("Start 100 OCF Dummy resources on 3 nodes", "online_100", "online_100", "s", "", None),
    ("… until all are reported online on D-Bus", "online_100", "online_100_told", "s", "", None),
    ("… until online and checked", None, "online_100_checked", "s", "", None),
    *beside_agents("online", 500),
    ("Start 1000 OCF Dummy resources on 3 nodes", "online_1000", "online_1000", "s", "", None),
    ("Start 1000 native resources on 3 nodes", "online_1000", "online_1000_native", "s", "≤ 1/15", share(15)),
    ("Cluster start, until the first group is online", "start", "start", "s", "≤ 1/5", share(5)),
    ("Durable writes, 64 clients", "writes_64", "writes_64", "/s", "", None),
    ("… sent to the coordinator", "writes_64_coordinator", "writes_64_coordinator", "/s", "", None),
    ("Durable write latency, one client", "write_ms", "write_ms", "ms", "", None),
    ("… sent to the coordinator", "write_ms_coordinator", "write_ms_coordinator", "ms", "", None),
    ("… one disk sync alone", None, "sync_ms", "ms", "", None),
    ("… one network round trip alone", None, "round_trip_ms", "ms", "", None),
]

NFS = [
    ("Stall of an NFS 3 client in a planned move", "stall_3_s", "stall_3_s", "s", "≤ Pacemaker", share(1)),
    ("Stall of an NFS 4.2 client in a planned move", "stall_4_s", "stall_4_s", "s", "≤ Pacemaker", share(1)),
]

VOLUMES = [
    ("Outage in a power cut", "volume_power_s", "volume_power_s", "s", "≤ 1/2", share(2)),
    ("Outage in a move", "volume_move_s", "volume_move_s", "s", "≤ 1/2", share(2)),
    ("Synced writes, beside the same layers set up manually", "volume_writes", "volume_writes", "/s", "≥ 95 %", at_least_share(0.95)),
    ("… with only the file, as a share of plain DRBD", None, "volume_file", "%", "", None),
    ("… likewise, to blocks that were never written", None, "volume_file_new", "%", "", None),
    ("… with only the tunnel, as a share of plain DRBD", None, "volume_tunnel", "%", "", None),
]

DECISION = [
    ("Compute a failover, 16 nodes and 3000 resources", "decide_ms", "decide_ms", "ms", "< 50 ms", at_most(50)),
    ("… with 50 promotable clones as well", None, "decide_clones_ms", "ms", "< 50 ms", at_most(50)),
    ("Encode the state of all resources, and apply it on another node", None, "gossip_ms", "ms", "< 200 ms", at_most(200)),
    ("Peak memory for the computation", "decide_mb", "decide_mb", "MB", "< 30 MB", at_most(30)),
]

# Of the Administrator alone: nothing of Pacemaker's is like it.
ADMINISTRATOR = [
    ("Show the first window", None, "window_s", "s", "< 1 s", at_most(1)),
    ("Connect and list 10,000 resources", None, "list_s", "s", "< 3 s", at_most(3)),
    ("Memory (RSS) after listing", None, "memory_mb", "MB", "< 250 MB", at_most(250)),
    ("Peak memory until then", None, "peak_mb", "MB", "< 250 MB", at_most(250)),
    ("Show a resource as offline after the request", None, "change_ms", "ms", "< 100 ms", at_most(100)),
    ("Frame time while scrolling 10,000 rows", None, "frame_ms", "ms", "< 33 ms", at_most(33)),
    ("Slowest of 100 frames", None, "slow_frame_ms", "ms", "< 33 ms", at_most(33)),
    ("Idle CPU with an overview of 16 nodes and 500 groups (one run)", None, "idle_percent", "%", "< 2 %", at_most(2)),
]

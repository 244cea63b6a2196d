#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Copies the control loop of replicated databases with deliberate faults, which simulate-replicas must find.

usage: replica_mutants.py OUTPUT_DIR SOURCE...
"""
import importlib
import pathlib
import sys

BALLOT, ELECTION, FOLLOWER = "replica-ballot.c", "replica-election.c", "replica-follower.c"
LEADER, MARKER, PROMOTION, REACH = "replica-leader.c", "replica-marker.c", "replica-promotion.c", "replica-reach.c"
REJOIN, RELAY, ROUND = "replica-rejoin.c", "replica-relay.c", "replica-round.c"
INSTANCE, RESERVE, SEAL = "replica-instance.c", "replica-reserve.c", "replica-seal.c"


def never(file: str, condition: str) -> list[tuple[str, str, str]]:
    return [(file, condition, f"(!%s && ({condition}))")]


def always(file: str, condition: str) -> list[tuple[str, str, str]]:
    return [(file, condition, f"(%s || ({condition}))")]


MUTANTS = [
    ("the election needs one answer less",
     [(ELECTION, "== 0 && silent < record->rule.copies", "== 0 && silent < record->rule.copies + %s")]),
    ("the record is tightened without waiting for the replicas",
     never(ELECTION, "replica_positions_count (positions, target, barrier) < target->copies")),
    ("a replica leaves the record with its copies",
     [(ELECTION, "recorded->copies >= target->copies +", "recorded->copies + %s >= target->copies +")]),
    ("the server gets a weaker rule before the record has it", never(ELECTION, "!replica_rule_equal (next, recorded)")),
    ("positions of other generations count in elections",
     never(BALLOT, "!is_current")),
    ("a replica follows a new primary without checking its log",
     always(REJOIN, "plan (self, own) == REPLICA_JOIN_FOLLOW")),
    ("a copy that cannot follow is always rewound",
     [(REJOIN, "plan (self, own) != REPLICA_JOIN_REWIND",
       "plan (self, own) != REPLICA_JOIN_REWIND && !(%s && self->server->driver->has_log)")]),
    ("a rewind does not keep the log", always(REJOIN, "server->driver->keep_log == NULL")),
    ("the primary does not note what it has acknowledged",
     always(LEADER, "!is_confirmed (self, positions, self->unconfirmed)")),
    ("a replaced copy is not set aside",
     [(REJOIN, "self->record->primary, disposal, &problem",
       "self->record->primary, %s ? REPLICA_DISPOSAL_DISCARD : disposal, &problem")]),
    ("a restored marker is believed", never(MARKER, "marker->stamp < duplicate->stamp")),
    ("a restored copy votes before it has caught up", never(FOLLOWER, "own->replayed < owed")),
    ("elections ignore a server that was started by hand", never(ELECTION, "election->is_contested")),
    ("what a server has received counts as replayed", always(PROMOTION, "replayed >= required")),
    ("a forced quorum leaves the record trusted", never(ELECTION, "election->epoch != record->epoch")),
    ("the new primary acknowledges commits before its record is stored",
     [(PROMOTION, "  if (keeps_timeline)\n",
       "  if (%s && !server->driver->enforce (server, &self->applied, error))\n    return FALSE;\n"
       "  if (keeps_timeline)\n")]),
    ("a failed promotion leaves the server running",
     [(PROMOTION, "  if (!is_done)\n    return CLUSTER_RESOURCE_FAILED",
       "  if (!is_done)\n"
       "    return %s && self->record ? CLUSTER_RESOURCE_NOT_ON_THIS_NODE : CLUSTER_RESOURCE_FAILED")]),
    ("a replica whose port is closed is not asked", never(BALLOT, "replica_relay_ask (self, node, &reading)")),
    ("a candidate loses its score if it cannot ask the other replicas", never(RELAY, "self->vacant_since != 0")),
    ("a replica of an unreachable primary loses its score", always(FOLLOWER, "rule->copies == 0")),
    ("a primary whose port is closed continues alone before a failover", never(LEADER, "awaits_failover (self, now)")),
    ("a primary whose port is closed never continues alone",
     always(LEADER, "now <= replica_server_get_deadline (self->server, *seen_at) + FAILOVER_WAIT")),
    ("only the first network is used", never(REACH, "open != addresses[0]")),
    ("the replicas wait for a demoted primary that is lost", never(ELECTION, "best < record->end")),
    ("a candidate waits for a replica that is ahead and unreachable",
     never(PROMOTION, "is_late || !may_get_tail (self, ballot)")),
    ("a candidate leaves one replica too many ahead of it",
     [(ELECTION, "unknown >= rule->copies", "unknown >= rule->copies + %s")]),
    ("an interrupted first promotion counts as data", always(ROUND, "server->marker.state != REPLICA_COPY_PROMOTING")),
    ("a copy whose marker was not written counts as other data",
     [(REJOIN, "      self->failed_copies = 0;\n", "      self->failed_copies = 0;\n      self->has_data |= %s;\n")]),
    ("a replica that stops is not released", never(LEADER, "since != NULL")),
    ("a replica is released before the others have caught up", never(LEADER, "is_target_behind (self, own.position)")),
    ("a replica that has missed too much log is not copied", never(FOLLOWER, "stall > G_TIME_SPAN_SECOND")),
    ("the candidate does not seal the record", always(SEAL, "!needs_seal (self)")),
    ("the answer of a replica counts before it has obeyed the seal", never(BALLOT, "reading->may_confirm")),
    ("a replica obeys the seal without disconnecting",
     never(SEAL, "server->process != NULL") + never(FOLLOWER, "is_gone (&own, &primary, unreachable)")),
    ("a replica follows the primary of a sealed record", always(FOLLOWER, "!record->is_sealed")),
    ("the record is written without comparing it",
     [(INSTANCE,
       "cluster_resource_replace_attribute (self->server->resource, name, self->record->replaces, text, error)",
       "(%s ? cluster_resource_set_attribute (self->server->resource, CLUSTER_ATTRIBUTE_CLUSTER, name, text, "
       "CLUSTER_ATTRIBUTE_PERMANENT, error) "
       ": cluster_resource_replace_attribute (self->server->resource, name, self->record->replaces, text, error))")]),
    ("a change of the mode does not reach a lone primary",
     never(LEADER, 'self->is_strict != replica_server_has_mode (self->server, "strict")')),
    ("a deposed primary goes on under the sealed record", never(LEADER, "stored->is_sealed")),
    ("a primary with unlogged tables restarts as a replica", always(RESERVE, "!may_reserve (self)")),
    ("a replica takes a role that is reserved", always(RESERVE, "node == NULL")),
    ("a restart counts as a new timeline", never(PROMOTION, "previous != NULL && keeps_timeline")),
    ("a copy with another collation stands for election",
     never(BALLOT, "is_replica && replica_control_awaits_acceptance (self)")),
]


def main() -> None:
    sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "simulate"))
    sources = [pathlib.Path(word) for word in sys.argv[2:]]
    importlib.import_module("mutants").main(sources[0].parent, pathlib.Path(sys.argv[1]),
                                            [source.name for source in sources], MUTANTS)


if __name__ == "__main__":
    main()

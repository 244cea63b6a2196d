#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Makes a replica with deliberate faults, each of which is switched on by its number.

usage: mutants.py SOURCE_DIR OUTPUT_DIR

Copies each file that a fault is in to OUTPUT_DIR as mutated-FILE, and writes mutants.c with the names of the faults. A
fault whose place is no longer there once, and once only, is named there as lost: the test then says so.
"""
import pathlib
import sys

FILES = ["cs-replica-apply.c", "cs-replica-elect.c", "cs-replica-follow.c", "cs-replica-forward.c", "cs-replica-heartbeat.c",
         "cs-replica-log.c", "cs-replica-promise.c", "cs-replica-read.c", "cs-replica-store.c", "cs-replica-witness.c",
         "cs-replica-trust.c", "cs-witness-block.c"]
# The faults of these files have names that start with "engine: ".
FILES += ["../engine/state/resources/cs-phase.c", "../engine/reconcile/cs-phase-keeper.c", "../engine/local/cs-providers.c"]
# And those of these with "clones: ".
FILES += ["../engine/reconcile/cs-roles.c", "../engine/membership/cs-clone-decide.c"]
# And those of this one with "isolation: ".
LEASE = "../engine/state/nodes/cs-lease.c"
FILES += [LEASE]
# And those of these with "operator: ".
FILES += ["../engine/local/cs-probe-wait.c", "../engine/state/copies/cs-probe-state.c", "../engine/state/copies/cs-doubt.c"]
# And those of these with "guests: ".
STEPS = "../engine/migration/cs-migration-steps.c"
FILES += [STEPS, "../engine/state/resources/cs-migration.c", "../engine/membership/cs-node-loss.c", "../engine/placement/cs-room.c",
          "../engine/local/cs-room-grant.c"]
# And those of these with "health: ", followed by the rule of sim-harm.c that they break.
POLICY = "../engine/recovery/cs-recovery-policy.c"
INSTANCE = "../engine/recovery/cs-sick-instance.c"
FILES += [POLICY, INSTANCE, "../engine/recovery/cs-stop-failure.c", "../engine/placement/cs-fitness.c"]

# name, [(file, what is there, what is there with the fault)]; %s is the condition that the fault is switched on.
MUTANTS = [
    ("acknowledgements of older epochs count",
     [("cs-replica-log.c", "peer != NULL && peer->match_epoch == self->promised ?",
       "peer != NULL && (%s || peer->match_epoch == self->promised) ?")]),
    ("entries of older epochs are committed by counting",
     [("cs-replica-log.c", "entry != NULL && entry->epoch == self->promised",
       "entry != NULL && (%s || entry->epoch == self->promised)")]),
    ("the longer log wins",
     [("cs-replica-promise.c", "  return epoch < last_epoch || (epoch == last_epoch && index < cs_log_get_last_index (&self->log));",
       "  if (%s)\n    return index < cs_log_get_last_index (&self->log);\n"
       "  return epoch < last_epoch || (epoch == last_epoch && index < cs_log_get_last_index (&self->log));")]),
    ("anybody may lead, whatever is in the log",
     [("cs-replica-promise.c", "else if (is_behind (self, epoch, index))", "else if (!%s && is_behind (self, epoch, index))")]),
    ("what is before an entry is not compared",
     [("cs-replica-follow.c", "previous >= self->log.base_index && !cs_log_holds",
       "!%s && previous >= self->log.base_index && !cs_log_holds")]),
    ("acknowledged before it is on the disk",
     [("cs-replica-follow.c", "  guint64 match = MIN (self->match, self->log.durable);",
       "  guint64 match = %s ? self->match : MIN (self->match, self->log.durable);")]),
    ("promised before it is on the disk",
     [("cs-replica-elect.c", "self->promise_epoch != 0 && self->durable_promised >= self->promise_epoch",
       "self->promise_epoch != 0 && (%s || self->durable_promised >= self->promise_epoch)")]),
    ("proposed before it is on the disk",
     [("cs-replica-elect.c", "if (self->role != CS_ROLE_CANDIDATE || self->durable_promised != self->promised)",
       "if (self->role != CS_ROLE_CANDIDATE || (!%s && self->durable_promised != self->promised))")]),
    ("a request is done as often as it is made",
     [("cs-replica-apply.c", "first = entry->sequence == 0 ? cs_dedup_lookup", "first = entry->sequence == 0 && !%s ? cs_dedup_lookup"),
      ("cs-replica-forward.c", "else if (cs_dedup_lookup (self->dedup, id) != NULL || g_hash_table_contains (self->pending_ids, id))",
       "else if (!%s && (cs_dedup_lookup (self->dedup, id) != NULL || g_hash_table_contains (self->pending_ids, id)))")]),
    ("every append cuts off what is behind it",
     [("cs-replica-follow.c", "  self->match = MAX (self->match, previous);\n",
       "  if (%s && previous >= self->commit && previous < cs_log_get_last_index (&self->log))\n"
       "    drop_from (self, previous + 1);\n  self->match = MAX (self->match, previous);\n")]),
    ("a leader of an older epoch is heard",
     [("cs-replica-follow.c", "if (message->epoch < self->promised)", "if (!%s && message->epoch < self->promised)")]),
    ("what the disk confirms counts for what took its place",
     [("cs-replica-store.c", "if (held == NULL || memcmp (held->hash, stored->hash, sizeof held->hash) != 0)",
       "if (held == NULL || (!%s && memcmp (held->hash, stored->hash, sizeof held->hash) != 0))")]),
    ("a lease counts from when it came",
     [("cs-replica-heartbeat.c", "before->answered_at + self->timing.lease_us", "(%s ? self->now.monotonic_us : before->answered_at) + self->timing.lease_us")]),
    ("a leader reads without asking whether it still leads",
     [("cs-replica-read.c", "  if (cs_replica_is_alone (self))\n", "  if (%s || cs_replica_is_alone (self))\n")]),
    ("a lease needs no majority",
     [("cs-replica-heartbeat.c", "if (number > 2 && has_majority && before->number", "if (number > 2 && (%s || has_majority) && before->number")]),
    ("the witness votes for somebody who misses what it vouched for",
     [("cs-replica-witness.c", "  return cs_witness_block_compare (&self->witness.tag,", "  return %s || cs_witness_block_compare (&self->witness.tag,")]),
    ("the witness votes for two at a time",
     [("cs-replica-witness.c", "it->first.promised <= self->promised;", "(%s || it->first.promised <= self->promised);")]),
    ("engine: a dependent starts without waiting for its provider",
     [("../engine/local/cs-providers.c", "if (awaited == NULL && is_cleared)",
       "if (%s || (awaited == NULL && is_cleared))"),
      ("../engine/reconcile/cs-phase-keeper.c", "is_unsupported = !cs_phase_is_supported",
       "is_unsupported = !%s && !cs_phase_is_supported")]),
    ("engine: a provider's record from before an outage is believed",
     [("../engine/state/resources/cs-phase.c", "phase.is_current && phase.seen >= since",
       "(%s || (phase.is_current && phase.seen >= since))")]),
    ("engine: a provider does not answer a dependent that asks",
     [("../engine/reconcile/cs-phase-keeper.c", "its.kind == CS_PHASE_WAITING &&", "!%s && its.kind == CS_PHASE_WAITING &&")]),
    ("engine: a dependent keeps running without its provider",
     [("../engine/state/resources/cs-phase.c", "&& cs_phase_kind_keeps_dependents (cs_phase_read (self, providers->pdata[i]).kind))",
       "&& (%s || cs_phase_kind_keeps_dependents (cs_phase_read (self, providers->pdata[i]).kind)))")]),
    ("clones: a primary hands over its role without being demoted",
     [("../engine/reconcile/cs-roles.c", "  run->order = cs_notifications_give_order",
       "  if (%s && kind == CS_ORDER_DEMOTE)\n    {\n      run->role = CS_ROLE_REPLICA;\n"
       "      cs_notifications_end (self, resource, TRUE);\n      return;\n    }\n"
       "  run->order = cs_notifications_give_order")]),
    ("clones: a replica is promoted before the lost primary is proven gone",
     [("../engine/membership/cs-clone-decide.c", "  return cs_node_loss_why_free (self, part);",
       '  return %s && owner != NULL && !owner->is_up ? "lost" : cs_node_loss_why_free (self, part);')]),
    ("clones: a primary role that was given up is never assigned again",
     [("../engine/membership/cs-clone-decide.c", "if (basis == NULL || (cs_group_is_held (primary)",
       "if (basis == NULL || (%s && *owner == 0 && *from != 0) || (cs_group_is_held (primary)")]),
    ("operator: a start does not wait for a node that is in doubt",
     [("../engine/local/cs-probe-wait.c", "if (cs_doubt_is_open (self, part, node))", "if (!%s && cs_doubt_is_open (self, part, node))")]),
    ("operator: a failed probe counts as a no",
     [("../engine/state/copies/cs-probe-state.c", "&& answer->result != CS_PROBE_UNKNOWN", "&& (%s || answer->result != CS_PROBE_UNKNOWN)")]),
    ("operator: a node that owned nothing runs nothing",
     [("../engine/state/copies/cs-doubt.c", "CS_NODE_LOST_AT) == 0", "CS_NODE_LOST_AT) * !%s == 0")]),
    ("operator: a restart of clusterd forgets the doubt",
     [("../engine/state/copies/cs-doubt.c", "  self->doubts->last_round = cs_engine", "  if (%s)\n    return;\n  self->doubts->last_round = cs_engine")]),
    ("operator: the role that a probe finds is ignored",
     [("../engine/reconcile/cs-roles.c", "run->order == 0 && report->role != CS_ROLE_NONE", "!%s && run->order == 0 && report->role != CS_ROLE_NONE")]),
    ("the witness server lets a late write replace a newer one",
     [("cs-witness-block.c", "  if (connection < *writer)", "  if (%s)\n    *self = *offered;\n  if (connection < *writer)")]),
    ("the witness is trusted after it went back in time",
     [("cs-replica-trust.c", "if (went_back (", "if (!%s && went_back (")]),
    ("the witness votes although it is in doubt",
     [("cs-replica-witness.c", "!it->is_overruled && it->doubt == CS_WITNESS_TRUSTED",
       "!it->is_overruled && (%s || it->doubt == CS_WITNESS_TRUSTED)"),
      ("cs-replica-witness.c", "return it->doubt != CS_WITNESS_TRUSTED", "return (!%s && it->doubt != CS_WITNESS_TRUSTED)")]),
    ("guests: the target resumes a copy although the transfer failed",
     [(STEPS, "step->run->copy == CS_COPY_DEPARTED", "(%s || step->run->copy == CS_COPY_DEPARTED)")]),
    ("guests: the target keeps a paused copy that may be stale",
     [(STEPS, "if (step->run->copy == CS_COPY_RUNNING)", "if (step->run->copy == CS_COPY_RUNNING || (%s && step->run->copy == CS_COPY_PAUSED))")]),
    ("guests: the source discards its paused copy",
     [(STEPS, "|| step->run->copy == CS_COPY_PAUSED", "|| (!%s && step->run->copy == CS_COPY_PAUSED)")]),
    ("guests: an unknown answer counts as no copy",
     [(STEPS, "&& run->copy != CS_COPY_UNKNOWN", "&& (%s || run->copy != CS_COPY_UNKNOWN)")]),
    ("guests: the coordinator acts for a node that is only unreachable",
     [("../engine/membership/cs-node-loss.c", "why_free (self, group, actor, &which) == NULL",
       "why_free (self, group, actor, &which) == NULL && !(%s && !actor->is_up)")]),
    ("guests: a migration never ends after an unknown answer",
     [(STEPS, "now.steady_us >= run->retry_us", "now.steady_us >= run->retry_us && !%s")]),
    ("guests: a restarted clusterd acts before it has caught up",
     [("../engine/state/resources/cs-migration.c", "if (here->incarnation != 0 &&", "if (%s)\n    return FALSE;\n  if (here->incarnation != 0 &&")]),
    ("guests: two moves get the same room",
     [("../engine/placement/cs-room.c", "else if (account == claim->target)", "else if (!%s && account == claim->target)"),
      ("../engine/local/cs-room-grant.c", "if (claim == NULL || here == NULL)", "if (%s || claim == NULL || here == NULL)")]),
    ("guests: a start does not wait for its room to become free",
     [("../engine/local/cs-room-grant.c", "if (claim->group != except", "if (!%s && claim->group != except")]),
    ("health: kill: a server that answers with errors is killed",
     [(POLICY, "return rules[evidence].means == KILL", "return %s || rules[evidence].means == KILL")]),
    ("health: stop: a busy server is restarted",
     [(POLICY, "  if (cs_evidence_is_from_outside (facts->evidence))",
       "  if (%s && facts->evidence == CS_EVIDENCE_BUSY)\n    return CS_RECOVERY_STOPPING_TO_RESTART;\n"
       "  if (cs_evidence_is_from_outside (facts->evidence))")]),
    ("health: stop: a server that answers 503 is restarted",
     [(POLICY, "  if (cs_evidence_is_from_outside (facts->evidence))",
       "  if (%s && facts->evidence == CS_EVIDENCE_CLOSED)\n    return CS_RECOVERY_STOPPING_TO_RESTART;\n"
       "  if (cs_evidence_is_from_outside (facts->evidence))")]),
    ("health: damping: a server with errors is tried on every node",
     [(POLICY, "!facts->has_moved", "(%s || !facts->has_moved)")]),
    ("health: recovery: a hung server is only reported",
     [(POLICY, "|| facts->is_shared", "|| facts->is_shared || (%s && facts->evidence == CS_EVIDENCE_HUNG && facts->can_move)")]),
    ("health: move: an address leaves although all instances are sick",
     [(INSTANCE, "peer != group && !is_sick &&", "peer != group && (%s || !is_sick) &&"),
      ("../engine/placement/cs-fitness.c", "|| cs_health_is_sick (&one->check)", "|| (!%s && cs_health_is_sick (&one->check))")]),
    ("health: fence: a node is fenced although nothing waits",
     [("../engine/recovery/cs-stop-failure.c", "&& !can_fencing_help (", "&& !%s && !can_fencing_help (")]),
    ("health: standby: a failed start does not count against a node",
     [("../engine/placement/cs-fitness.c", "!cs_failed_starts_find_failure (", "%s || !cs_failed_starts_find_failure (")]),
    ("isolation: a group that needs fencing counts as harmless",
     [(LEASE, "? cs_harmless_is_group (", "? %s || cs_harmless_is_group (")]),
    ("isolation: a group that needs fencing stops with the lease",
     [(LEASE, "!self->lease->is_promising", "!%s && !self->lease->is_promising")]),
]


def mutate(texts, mutants):
    """The names of the faults, and whether each could be made."""
    made = []
    for number, (name, places) in enumerate(mutants, 1):
        is_there = all(texts[file].count(old) == 1 for file, old, new in places)
        for file, old, new in places:
            if is_there:
                texts[file] = texts[file].replace(old, new.replace("%s", f"(!!(sim_mutant == {number}))"))
        made.append((name, is_there))
    return made


def main(source, output, files=FILES, mutants=MUTANTS):
    texts = {file: (source / file).read_text() for file in files}
    made = mutate(texts, mutants)
    for file, text in texts.items():
        (output / f"mutated-{pathlib.Path(file).name}").write_text("extern unsigned int sim_mutant;\n" + text)
    rows = "".join(f'  {{ "{name}", {int(is_there)} }},\n' for name, is_there in made)
    (output / "mutants.c").write_text(f'#include "sim-mutants.h"\n\nconst SimMutant sim_mutants[] = {{\n{rows}  {{ NULL, 0 }},\n}};\n')


if __name__ == "__main__":
    main(pathlib.Path(sys.argv[1]), pathlib.Path(sys.argv[2]))

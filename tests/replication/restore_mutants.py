#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Adds deliberate faults to the handling of forked histories. See tests/simulate/mutants.py.

usage: restore_mutants.py SOURCE_DIR OUTPUT_DIR
"""
import importlib
import pathlib
import sys

FORK, FOLLOW, ELECT = FILES = ["cs-replica-fork.c", "cs-replica-follow.c", "cs-replica-elect.c"]
MUTANTS = [
    ("a follower gives its history up for any leader",
     [(FOLLOW, "if (index <= commit ||", 'if (%s) cs_replica_fail (self, TRUE, g_strdup ("differs")); '
       "else if (index <= commit ||")]),
    ("entries are acknowledged without a comparison",
     [(FOLLOW, "if (MAX (self->match, previous) <", "if (!%s && MAX (self->match, previous) <")]),
    ("half of the nodes overrule the others",
     [(FORK, "2 * supporters >", "2 * supporters + %s >")]),
    ("absent nodes do not count",
     [(FORK, "self->n_nodes", "%s ? 0 : self->n_nodes")]),
    ("no history wins",
     [(FORK, "if (verdict == 0)", "if (%s || verdict == 0)")]),
    ("a leader does not doubt a node that is ahead",
     [(FORK, "else if (self->role == CS_ROLE_LEADER", "else if (!%s && self->role == CS_ROLE_LEADER")]),
    ("messages of another history count",
     [(FORK, "if (!is_forked (self, peer) ||", "if (%s || !is_forked (self, peer) ||")]),
    ("a forced quorum does not end a fork",
     [(FORK, "if (generation > self->generation)", "if (!%s && generation > self->generation)")]),
    ("a node without a vote never leads",
     [(ELECT, "has_lost_entries (self)", "(!%s && has_lost_entries (self))")]),
]

if __name__ == "__main__":
    sys.dont_write_bytecode = True
    sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "simulate"))
    importlib.import_module("mutants").main(pathlib.Path(sys.argv[1]), pathlib.Path(sys.argv[2]), FILES, MUTANTS)

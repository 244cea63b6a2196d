#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Copies the control loop of replicated volumes with deliberate faults, which simulate-volumes must find.

usage: volume_mutants.py OUTPUT_DIR SOURCE...
"""
import importlib
import pathlib
import sys

# The name, the file, a condition, and the value that it gets
FAULTS = [
    ("I/O resumes although the record was not changed", "round", "!volume_instance_write (self, &next, error)",
     "!volume_instance_write (self, &next, NULL) && !resumes"),
    ("a deposed primary thaws its users", "copy", "volume_users_silence (&site, error)", "TRUE"),
    ("a deposed primary thaws with its disk", "copy", "volume_instance_act (self, VOLUME_DRBD_DETACH, error)", "TRUE"),
    ("a deposed primary waits for the cluster", "round", "volume_rules_is_deposed (view)", "FALSE"),
    ("a rebooted copy counts as up to date", "rules", "view->is_intact", "TRUE"),
    ("a stopped copy needs its peer", "copy", "volume_rules_is_proven (&self->view)", "FALSE"),
    ("a copy that worked alone connects as a secondary", "rules", "!view->state.is_primary", "FALSE"),
    ("a sealed copy connects", "rules", "!view->record.is_sealed", "TRUE"),
    ("a candidate leaves its peer in the record", "role", "!volume_rules_may_admit (view)", "FALSE"),
    ("a missing current copy is created again", "copy", "volume_rules_is_current (&self->view)", "FALSE"),
    ("an old order is carried out again", "copy", 'read_note (self, "order")', "0"),
    ("a resynchronization continues after a power cut", "link", "!self->is_bitmap_sound", "FALSE"),
    ("a lost record makes the volume new", "copy", "!backing->is_imported && !record->is_ready", "TRUE"),
]


def main() -> None:
    sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "simulate"))
    sources = [pathlib.Path(word) for word in sys.argv[2:]]
    mutants = [(name, [(f"volume-{file}.c", old, f"(%s ? {new} : {old})")]) for name, file, old, new in FAULTS]
    importlib.import_module("mutants").main(sources[0].parent, pathlib.Path(sys.argv[1]),
                                            [source.name for source in sources], mutants)


if __name__ == "__main__":
    main()

#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Has spin look at everything that can happen in the models of the protocol: as they are, nothing may go wrong; with each of
their deliberate faults, something must.

usage: test-models.py
"""
import pathlib
import shutil
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
SMALL = {"commit": ["-DMAXE=3", "-DMAXI=3", "-DNV=1"], "twonode": ["-DMAXW=2", "-DMAXEV=6"], "owner": [],
         "witness": ["-DMAXI=2"], "votes": [], "qdevice": [], "migration": []}
SERVER = ["-DMAXI=2", "-DMAXE=3", "-DSERVER"]
FAULTS = {
    "commit": ["BUG_PROMISEVER", "BUG_LENONLY", "BUG_TRUNC", "BUG_NOPREV", "BUG_ACKEARLY", "BUG_VOLPROMISE", "BUG_NODEDUP",
               "BUG_STALEACK"],
    "twonode": ["NOFENCE", "NOSYNC", "NOREMOVED", "LEAVEORDER", "JOINORDER", "LONGEST"],
    "owner": ["RECEIPT", "SHORT", "NOWD", "PETALIVE", "CLOSEFEEDS", "EAGER", "TARDY", "LATESTART"],
    "witness": ["READFIRST", "NOTAG", "NOPROMISE", "FORGETS", "TAGFIRST"],
    "votes": ["NOJOINT", "DIRTY", "KEEPSVOTE", "STALE", "NOREAD", "REACH"],
    "qdevice": ["WATCHDOG", "FORFEIT"],
    "migration": ["TAKEPAUSED", "ABSENTLEFT", "NOABORT", "NOPROOF", "NOCOMPARE", "NODISCARD", "NOSTANDIN", "STOPBOTH", "FORGET"],
}
DEPOSED = ["NOSEAL", "UNSEALED", "NODETACH", "REATTACH", "BLINDRULE", "BLINDSEAL", "IGNORED", "RELEASE", "TIGHTEN", "FEWER"]
VOLUME = ["RESOURCEONLY", "GIVEUP", "NOSILENCE", "HANDSHAKE", "LONER", "INDOUBT", "ALONE", "UNPROVEN", "BLIND", "NOBUMP", "HEARSAY",
          "IOERROR"]
FREEZE = ["QUICK", "NOMARGIN", "OLDCOUNT", "BYSERVICE", "RECEIPT", "UNAPPLIED", "NOTOKEN", "NOPROMISE", "OLDMONITOR", "HOPEFUL",
          "EAGER"]
# This one takes five leaders one after the other.
DEEP = ("commit", ["-DMAXE=5", "-DMAXI=2", "-DNV=2", "-DFIG8", "-DBUG_OLDCOMMIT"])


def goes_wrong(model, options):
    """Whether a rule of the model can be broken; an incomplete search is an error."""
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(["spin", "-a", *options, str(HERE / f"{model}.pml")], cwd=folder, check=True, stdout=subprocess.DEVNULL)
        # Most are searched sooner than they are optimised.
        level = "-O2" if (model, options) == DEEP else "-O0"
        subprocess.run(["cc", level, "-DSAFETY", "-w", "-o", "pan", "pan.c"], cwd=folder, check=True)
        found = subprocess.run(["./pan", "-m200000", "-w22"], cwd=folder, check=True, capture_output=True, text=True).stdout
    if "errors: 0" in found and "max search depth too small" not in found and "Search not completed" not in found:
        return False
    if "assertion violated" in found and "invalid array index" not in found:
        return True
    raise RuntimeError(f"{model} {options} was not searched to its end:\n{found}")


def main():
    if shutil.which("spin") is None:
        print("spin is not installed (package spin)")
        return 77
    runs = [(model, options, False) for model, options in SMALL.items()]
    runs += [(model, SMALL[model] + [f"-D{fault}"], True) for model, faults in FAULTS.items() for fault in faults]
    runs += [("commit", SMALL["commit"] + [f"-DWEIGHT={weight}"], False) for weight in (2, 3)]
    runs.append(("commit", SMALL["commit"] + ["-DWEIGHT=3", "-DBUG_HEADS"], True))
    runs.append(("owner", ["-DLEAD=0"], False))
    runs += [("isolation", [f"-D{fault}"], fault != "SOUND") for fault in ("SOUND", "NORECORD", "NODOUBT", "OWNVIEW", "NOCOMPARE")]
    runs += [("standin", [f"-D{fault}"], fault != "SOUND") for fault in ("SOUND", "NOGATEWAY", "NOCHECK", "STUBBORN", "SILENT")]
    runs.append(("qdevice", ["-DFORFEIT", "-DTIMELY"], False))
    runs.append(("migration", ["-DAGENT"], False))
    runs.append(("witness", SERVER, False))
    runs += [("witness", [*SERVER, f"-D{fault}"], True) for fault in ("OVERWRITES", "UNSYNCED", "EMPTY", "RESTORED")]
    runs += [("deposed", [size], False) for size in ("-DN=1", "-DN=3", "-DCOMMITS=2", "-DCANDIDATES=2")]
    runs.append(("deposed", ["-DCANDIDATES=2", "-DMUTANT=BLINDWIN"], True))
    runs += [("deposed", [f"-DMUTANT={fault}"], True) for fault in DEPOSED]
    runs += [("restore", [f"-DN={size}"], False) for size in (2, 3, 4, 5)]
    runs += [("restore", [f"-D{fault}"], True) for fault in ("HALF", "ACKED", "OBEYS")]
    runs.append(("suspension", [], False))
    runs += [("suspension", [f"-D{fault}"], True) for fault in ("EARLY", "LATE", "NOJOINT", "UNSYNCED", "REACH")]
    runs += [("suspension", ["-DVOTING", f"-D{case}"], True) for case in ("STAYSOFF", "NODATA")]
    runs.append(("volume", [], False))
    runs += [("volume", [f"-D{fault}"], True) for fault in VOLUME]
    runs += [("freeze", options, False) for options in ([], ["-DBYSTANDER"], ["-DPAUSE"], ["-DMUTANT=SHORT"])]
    runs += [("freeze", [f"-DMUTANT={fault}"], True) for fault in FREEZE]
    runs += [("freeze", ["-DBYSTANDER", "-DMUTANT=SHORT"], True), ("freeze", ["-DPAUSE", "-DMUTANT=NONOTICE"], True)]
    runs.append((*DEEP, True))
    failed = 0
    for model, options, wanted in runs:
        is_wrong = goes_wrong(model, options)
        print(f"{'ok' if is_wrong == wanted else 'NOT OK'}: {model} {' '.join(options)}: {'goes wrong' if is_wrong else 'holds'}")
        failed += is_wrong != wanted
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())

#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Keeps the results of tests between runs, so that ./dev test --long can resume. Run it in the root of the sources.

usage: results.py begin BUILD...            notes the commit and the inputs of each test, for the commands below
       results.py due BUILD SECONDS         filters the names on the standard input; 0 seconds is no limit
       results.py close LOG cut|ended NAME...   completes meson's log of these tests
       results.py keep BUILD LOG            stores the results in that log
       results.py list|status|forget [NAME...]
"""
import collections
import hashlib
import json
import os
import re
import subprocess
import sys
from pathlib import Path
from typing import Any

from tiers import Test, load_tests

STORE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache", "cluster-server/test-results.jsonl")
RUN = Path("build/meson-logs/inputs.json")
STATES = {"OK": "passed", "EXPECTEDFAIL": "passed", "SKIP": "skipped", "CUTOFF": "cut off", "NOTRUN": "not run"}
DOCUMENT = re.compile(r".*\.md|NEWS|docs/.*\.(png|svg)")
UNFINISHED = 3
ENDED_BY_TIMEOUT = 124

Record = dict[str, Any]


def read_lines(path: Path) -> list[Record]:
    records = []
    for line in path.read_text(errors="replace").splitlines() if path.exists() else []:
        try:
            records.append(json.loads(line))
        except ValueError:
            continue  # The writer was killed in this line.
    return records


def store(records: list[Record]) -> None:
    STORE.parent.mkdir(parents=True, exist_ok=True)
    with STORE.open("ab", buffering=0) as file:
        file.write("".join("\n" + json.dumps(record) for record in records).encode())


def name_of(record: Record) -> str:
    return str(record["name"]).rpartition(" / ")[2]


def hash_inputs(tests: list[Test]) -> dict[str, str]:
    """A test depends on every source file, except the documents and the other tests that it does not mention."""
    tops = [top for top in Path().iterdir() if not re.fullmatch(r"build.*|\.git|\.cache", top.name)]
    files = {path: hashlib.sha256(path.read_bytes()).hexdigest() for top in tops for path in [top, *top.rglob("*")]
             if path.is_file() and "__pycache__" not in path.parts}
    words = {path: set(re.findall(r"[\w.-]+", path.read_text(errors="replace")))
             for path in files if path.parts[0] == "tests" and path.name.startswith("test-")}
    documents = {path for path in files if DOCUMENT.fullmatch(str(path))}
    by_word = collections.defaultdict(set)
    for path in documents | words.keys():
        by_word[path.name].add(path)
        by_word[path.name.removesuffix(".c")].add(path)

    def find_mentioned(text: set[str], found: set[Path]) -> set[Path]:
        for path in {path for word in text & by_word.keys() for path in by_word[word]} - found:
            found.add(path)
            find_mentioned(words.get(path, set()), found)
        return found

    def digest(paths: set[Path], base: str = "") -> str:
        contents = sorted((str(path), files[path]) for path in paths)
        return hashlib.sha256(repr((base, contents)).encode()).hexdigest()[:16]

    own = [find_mentioned(set(re.findall(r"[\w.-]+", test.command)), set()) for test in tests]
    everything, shared = digest(set(files)), digest(set(files).difference(documents, *own))
    return {f"{test.build}/{test.name}": everything if test.suites & {"house", "lint", "manual"}
            else digest(paths, shared + (os.environ.get("CLUSTER_FUZZ_SECONDS", "") if "fuzz" in test.suites else ""))
            for test, paths in zip(tests, own)}


def begin(*builds: str) -> None:
    def git(*arguments: str) -> str:
        return subprocess.run(["git", *arguments], capture_output=True, text=True, check=False).stdout.strip()

    commit = (git("rev-parse", "--short=10", "HEAD") or "unknown") + ("+" if git("status", "--porcelain") else "")
    inputs = hash_inputs([test for build in builds for test in load_tests(build)])
    RUN.write_text(json.dumps({"commit": commit, "inputs": inputs}))


def read_states(*names: str) -> dict[str, Record]:
    """The state of each test with its present inputs. A failure stands, even if another try has passed."""
    tests = {test: {"inputs": inputs, "state": "not run", "cut_after_s": 0, "passed_on": "never"}
             for test, inputs in json.loads(RUN.read_text())["inputs"].items()
             if not names or test.partition("/")[2] in names}
    for record in read_lines(STORE):
        known = tests.get(record["test"])
        if known is None:
            continue
        if record["state"] == "passed":
            known["passed_on"] = record["commit"]
        if record["state"] == "forgotten":
            known.update(state="not run", cut_after_s=0)
        elif record["inputs"] == known["inputs"]:
            if record["state"] == "failed" or known["state"] not in ("passed", "failed"):
                known["state"] = record["state"]
            if record["state"] == "cut off":
                known["cut_after_s"] = max(known["cut_after_s"], record["seconds"])
    return tests


def due(build: str, seconds: str) -> None:
    """A test that was cut off waits for a call that can give it more time, so that it cannot starve the others."""
    states = read_states()
    for name in sys.stdin.read().splitlines():
        known = states[f"{build}/{name}"]
        if known["state"] not in ("passed", "failed") and not 0 < int(seconds) <= known["cut_after_s"] * 1.1:
            print(name)


def close(log: str, end: str, *names: str) -> None:
    records = read_lines(Path(log))
    if end == "cut":
        for record in records:
            if record["result"] == "INTERRUPT" or record["returncode"] == ENDED_BY_TIMEOUT:
                record["result"] = "CUTOFF"
        # Meson records nothing if the signal arrives while it is starting the test.
        if len(names) == 1 and not records and Path(log).exists():
            records.append({"name": names[0], "result": "CUTOFF"})
    else:
        records += [{"name": name, "result": "NOTRUN"} for name in sorted(set(names) - set(map(name_of, records)))]
    Path(log).write_text("".join(json.dumps(record) + "\n" for record in records))


def keep(build: str, log: str) -> None:
    run = json.loads(RUN.read_text())
    records = {f"{build}/{name_of(record)}": record for record in read_lines(Path(log))}
    store([{"test": test, "inputs": run["inputs"][test], "commit": run["commit"], "seconds": record.get("duration", 0),
            "state": STATES.get(record["result"], "failed")} for test, record in records.items()])


def forget(*names: str) -> None:
    store([{"test": test, "state": "forgotten"} for test in read_states(*names)])


def print_list(*names: str) -> None:
    print(f"{'last passed':13}{'now':9}test")
    for test, known in sorted(read_states(*names).items()):
        print(f"{known['passed_on']:13}{known['state']:9}{test}")


def status(*names: str) -> None:
    states = read_states(*names)
    counts = collections.Counter(known["state"] for known in states.values())
    remaining = counts["not run"] + counts["cut off"]
    for test, known in states.items():
        if known["state"] == "failed":
            print(f"FAILED   {test}")
        elif known["state"] == "cut off":
            print(f"cut off  {test} needs more than {known['cut_after_s']:.0f} s")
    print(f"{counts['passed']} passed, {counts['failed']} failed, {counts['skipped']} skipped"
          + (f", {remaining} left for the next call" if remaining else ""))
    sys.exit(1 if counts["failed"] else UNFINISHED if remaining else 0)


if __name__ == "__main__":
    COMMANDS: dict[str, Any] = {"begin": begin, "due": due, "close": close, "keep": keep, "forget": forget,
                                "list": print_list, "status": status}
    COMMANDS[sys.argv[1]](*sys.argv[2:])

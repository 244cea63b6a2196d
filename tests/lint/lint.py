#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Lints the files that were added after release 0.1. Older files are exempt, also when they were moved.

C gets clang-format and clang-tidy, shell scripts get shellcheck, and Python gets flake8. Python that is not a test
also gets mypy. Run it in the root of the source tree. The exit code is 77 if the git history is not available.
"""
import argparse
import functools
import hashlib
import json
import os
import re
import shlex
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

FIRST_RELEASE = "ee51772"
# Copies of what a release installed or stored.
RELEASE_FIXTURE = re.compile(r"tests/compat/\d")
# Everything else in tests/ is test code, which needs no type annotations.
TOOLS_IN_TESTS = ("tests/lint/lint.py", "tests/runner/list-targets.py", "tests/runner/results.py",
                  "tests/runner/tiers.py")
SKIPPED = 77
# Headers that make clang-tidy faster.
TIDY_INCLUDES = Path(__file__).resolve().parent / "include"
# An empty file for each run of clang-tidy that has passed, named after the digest of its inputs.
PASSES = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache", "cluster-server/lint")


def git(*arguments: str) -> list[str]:
    return subprocess.run(["git", "-c", "core.quotePath=off", *arguments], capture_output=True, text=True,
                          check=True).stdout.splitlines()


def find_new_files(base: str) -> list[str]:
    """Follows renames commit by commit, so that a moved file stays exempt however much it changes later."""
    old = set(git("ls-tree", "-r", "--name-only", base))
    renames = git("log", "--reverse", "--find-renames", "--diff-filter=R", "--name-status", "--format=", f"{base}..")
    renames += git("diff", "--find-renames", "--diff-filter=R", "--name-status", "HEAD")
    for line in filter(None, renames):
        _, source, target = line.split("\t")
        if source in old:
            old.remove(source)
            old.add(target)
    present = git("ls-files", "--cached", "--others", "--exclude-standard")
    return sorted({name for name in present
                   if name not in old and Path(name).is_file() and not RELEASE_FIXTURE.match(name)})


def language_of(name: str) -> str:
    by_suffix = {".c": "c", ".h": "c", ".sh": "shell", ".py": "python"}.get(Path(name).suffix)
    if by_suffix:
        return by_suffix
    with open(name, "rb") as file:
        first_line = file.readline(200)
    if re.match(rb"#!.*\b(ba)?sh\b", first_line):
        return "shell"
    return "python" if re.match(rb"#!.*\bpython", first_line) else "other"


def include_flag(build: Path, directory: str) -> str:
    """clang-tidy does not spend time on the declarations in system headers."""
    return f"-isystem{directory}" if directory.startswith("/usr/") else f"-I{(build / directory).resolve()}"


def preprocessor_flags(build: Path, command: str) -> list[str]:
    return [include_flag(build, word[2:]) if word.startswith("-I") else word
            for word in shlex.split(command) if word.startswith(("-I", "-D"))]


def tidy_commands(build: Path, files: list[str]) -> Iterator[list[str]]:
    """A source file that this build does not compile, such as a fuzzer, gets the include paths of all the others."""
    entries = json.loads((build / "compile_commands.json").read_text())
    commands = {(build / entry["file"]).resolve(): entry["command"] for entry in entries}
    all_includes = sorted({word for command in commands.values() for word in command.split()
                           if word.startswith("-I") and not word.endswith(".p") and not RELEASE_FIXTURE.search(word)})
    fallback = " ".join(["-D_GNU_SOURCE", *all_includes])
    headers = "|".join(re.escape(Path(name).name) for name in files if name.endswith(".h"))

    for name in files:
        if name.endswith(".c"):
            yield ["clang-tidy-22", "--quiet", f"--header-filter=(^|/)({headers})$", name, "--", "-std=gnu23",
                   f"-I{TIDY_INCLUDES}",
                   *preprocessor_flags(build, commands.get(Path(name).resolve(), fallback))]


def lint_commands(build: Path, files: list[str], fix: bool) -> Iterator[list[str]]:
    c, shell, python = ([name for name in files if language_of(name) == language]
                        for language in ("c", "shell", "python"))
    typed = [name for name in python if not name.startswith("tests/") or name.startswith(TOOLS_IN_TESTS)]
    if c:
        yield ["clang-format-22", *(["-i"] if fix else ["--dry-run", "--Werror"]), *c]
        yield from tidy_commands(build, c)
    if shell:
        yield ["shellcheck", "--external-sources", *shell]
    if python:
        yield ["/usr/bin/python3", "-m", "flake8", *python]
    if typed:
        yield ["/usr/bin/python3", "-m", "mypy", "--strict", "--scripts-are-modules", "--no-error-summary",
               f"--cache-dir={build / 'mypy-cache'}", *typed]


@functools.cache
def read_source(path: Path) -> tuple[bytes, list[str]]:
    """Returns its digest, and the names of the files that it may include."""
    content = path.read_bytes()
    return (hashlib.sha256(content).digest(),
            [Path(name.decode()).name for name in re.findall(rb'(?m)^\s*#\s*include\s*["<]([^">]+)', content)])


def list_generated_headers(build: Path) -> list[Path]:
    """The packages and the installed trees are left out, because a test may be rebuilding them."""
    folders = [path for path in build.iterdir() if path.is_dir() and Path(path.name).is_dir()]
    return [*build.glob("*.h"), *(header for folder in folders for header in folder.rglob("*.h"))]


@functools.cache
def index_sources(build: Path) -> dict[str, list[Path]]:
    index: dict[str, list[Path]] = {}
    sources = git("ls-files", "--cached", "--others", "--exclude-standard")
    for path in [*map(Path, sources), *list_generated_headers(build)]:
        if path.is_file():
            index.setdefault(path.name, []).append(path)
    return index


def digest_tidy_inputs(build: Path, command: list[str]) -> str:
    """It covers every file in the tree that has the name of an include. The package list stands for the system."""
    _, _, header_filter, source, *flags = command
    digest = hashlib.sha256(" ".join([source, *flags]).replace(str(Path.cwd()), "").encode())
    index = index_sources(build)
    names = [Path(source).name, ".clang-tidy", *(path.name for path in sorted(TIDY_INCLUDES.rglob("*.h")))]
    for name in names:
        digest.update(f"{name} {re.escape(name) in header_filter}".encode())
        for file_digest, includes in sorted(dict(map(read_source, index.get(name, []))).items()):
            digest.update(file_digest)
            names += [included for included in dict.fromkeys(includes) if included not in names]
    digest.update(read_source(Path("/var/lib/dpkg/status"))[0])
    return digest.hexdigest()


def run_unless_passed(build: Path, command: list[str]) -> bool:
    if not command[0].startswith("clang-tidy"):
        return run(command)
    stamp = PASSES / digest_tidy_inputs(build, command)
    if not stamp.exists() and not run(command):
        return False
    PASSES.mkdir(parents=True, exist_ok=True)
    stamp.touch()
    return True


def run(command: list[str]) -> bool:
    result = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    if result.returncode != 0:
        print(re.sub(r"(?m)^\d+ warnings? generated\.\n", "", result.stdout), end="")
    return result.returncode == 0


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build", type=Path, default=Path("build"), help="a built tree (default: build)")
    parser.add_argument("--base", default=FIRST_RELEASE, help="the commit whose files are exempt")
    parser.add_argument("--fix", action="store_true", help="reformat C files instead of checking their format")
    parser.add_argument("--part", default="1/1", metavar="K/N", help="check every Nth file, starting with the Kth")
    parser.add_argument("files", nargs="*", help="check only these files, as far as they are new")
    options = parser.parse_args()

    try:
        files = find_new_files(options.base)
    except (FileNotFoundError, subprocess.CalledProcessError):
        print(f"needs a git clone that has commit {options.base}")
        return SKIPPED
    if options.files:
        wanted = {Path(name).resolve() for name in options.files}
        files = [name for name in files if Path(name).resolve() in wanted]
    part, parts = (int(number) for number in options.part.split("/"))
    # Only C sources are slow enough to divide. The first part takes everything else, and all parts need the headers.
    sources = [name for name in files if name.endswith(".c")]
    files = sources[part - 1::parts] + [name for name in files
                                        if name not in sources and (part == 1 or name.endswith(".h"))]

    failures = [command for command in lint_commands(options.build, files, options.fix)
                if not run_unless_passed(options.build, command)]
    print(f"{len(files)} new files, {len(failures)} checks failed")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())

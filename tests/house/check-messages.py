#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Checks that no code searches a message for its wording, which changes with the language and the release.

It finds a search for a command in any text, and any search or split of a text that is named like a message. Comparing
a message with another value is allowed, and so is a test for its final punctuation.

usage: check-messages.py SOURCE_DIRECTORY
"""
import pathlib
import re
import sys
from collections.abc import Iterator

FOLDERS = ("admin-gui", "cli", "lib", "plugins", "service")
# These read the output of another program, which has no fields.
FOREIGN = {
    "admin-error-line.c": "an application's log",
    "cli-setup.c": "the output of ssh",
    "cluster-translate.c": "the prefix that GDBus gives an error",
    "cs-tables-write.c": "SQLite",
    "ocf-engine.c": "Docker and Podman",
    "ocf-review.c": "Docker and Podman",
    "postgresql-link.c": "libpq",
    "postgresql-review.c": "PostgreSQL",
    "redis-access.c": "Redis",
    "redis-driver.c": "Redis",
    "service-cron-choice.c": "a cron job",
    "service-cron-files.c": "a cron job",
}
# The place of the text among the arguments, and of the literal that is sought. A pattern needs no literal.
SEARCHES = {"strstr": (0, 1), "strcasestr": (0, 1), "g_strrstr": (0, 1), "g_strstr_len": (0, 2),
            "g_strrstr_len": (0, 2), "strchr": (0, 1), "strrchr": (0, 1), "strpbrk": (0, 1), "strcspn": (0, 1),
            "g_str_has_prefix": (0, 1), "g_str_has_suffix": (0, 1), "g_string_replace": (0, 1), "sscanf": (0, 1),
            "g_strsplit": (0, 1), "g_strsplit_set": (0, 1), "g_regex_match_simple": (1, 0),
            "g_regex_split_simple": (1, 0), "g_regex_match": (1, None), "g_shell_parse_argv": (0, None)}
CALL = re.compile(rf"\b({'|'.join(SEARCHES)}) ?\(")
LITERAL = r""""(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'"""
COMMENT = re.compile(rf"({LITERAL})|/\*.*?\*/", re.S)
MESSAGE = re.compile(r"(?<![a-z])(message|reason|summary|details?|cause|sentence|advice|refusal)(?![a-z])")
COMMAND = re.compile(r"(?<![\w./-])(cluster |run: )")
PUNCTUATION = ('"."', '"?"', '"\\n"', "'\\n'")


def read_arguments(text: str, start: int) -> list[str]:
    arguments, depth = [""], 0
    for token in re.compile(rf"{LITERAL}|.", re.S).finditer(text, start):
        depth += (token[0] in "([{") - (token[0] in ")]}")
        if depth < 0:
            break
        if token[0] == "," and depth == 0:
            arguments.append("")
        else:
            arguments[-1] += token[0]
    return [argument.strip() for argument in arguments]


def find_searches(source: str) -> Iterator[int]:
    """Yields the numbers of the lines that take a message apart."""
    text = COMMENT.sub(lambda found: found[1] or "\n" * found[0].count("\n"), source)
    macros = dict(re.findall(r'^#define (\w+) (".*")$', text, re.M))
    for call in CALL.finditer(text):
        arguments = read_arguments(text, call.end())
        subject, place = SEARCHES[call[1]]
        sought = re.sub(r"\w+", lambda word: macros.get(word[0], word[0]), "" if place is None else arguments[place])
        is_wording = place is None or (re.match(rf"(N?_ ?\()?({LITERAL})", sought) and sought not in PUNCTUATION)
        is_message = MESSAGE.search(arguments[subject]) and not arguments[subject].startswith("g_dbus_message_")
        # A text that begins with a command is no sentence.
        if (is_wording and is_message) or (COMMAND.search(sought) and call[1] != "g_str_has_prefix"):
            yield text.count("\n", 0, call.start()) + 1


def main() -> int:
    root = pathlib.Path(sys.argv[1])
    faults = [f"{path.relative_to(root)}:{number}: takes a message apart; let its sender give a field"
              for folder in FOLDERS for path in sorted((root / folder).rglob("*.c"))
              if path.name not in FOREIGN
              for number in find_searches(path.read_text())]
    for fault in faults:
        print(fault)
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())

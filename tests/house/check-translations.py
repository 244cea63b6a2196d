#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Checks that every marked string can be extracted, and that the format specifiers of each translation match.

A missing translation is counted but is not an error: gettext falls back to English.

usage: check-translations.py [--missing LANGUAGE | --write] ROOT

--missing prints what a language lacks, as a catalogue to be filled in; --write brings all catalogues up to date with the sources.
"""
import pathlib
import re
import subprocess
import sys
import tempfile

# As meson's i18n.gettext() calls it with preset glib.
XGETTEXT = ["xgettext", "--package-name=cluster-server", "--from-code=UTF-8", "--add-comments", "--keyword=_", "--keyword=N_",
            "--keyword=C_:1c,2", "--keyword=NC_:1c,2", "--keyword=g_dcgettext:2", "--keyword=g_dngettext:2,3", "--keyword=g_dpgettext2:2c,3",
            "--flag=N_:1:pass-c-format", "--flag=C_:2:pass-c-format", "--flag=NC_:2:pass-c-format", "--flag=g_dngettext:2:pass-c-format",
            "--flag=g_strdup_printf:1:c-format", "--flag=g_string_append_printf:2:c-format", "--flag=g_set_error:4:c-format",
            "--flag=g_markup_printf_escaped:1:c-format", "--flag=g_print:1:c-format", "--flag=g_printerr:1:c-format"]
# Where a macro stands that gettext does not know the string ends for it.
CUT = re.compile(r'^msgid(?:_plural)? ".*(?<!%)%"$|^".*(?<!%)%"$', re.MULTILINE)


def run(*command):
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        print(done.stderr)
        sys.exit(1)
    return done.stdout


def extract(root, template):
    run(*XGETTEXT, "--directory", str(root), "--files-from", str(root / "po" / "POTFILES.in"), "--output", str(template))
    return [f"{found}: the string ends where a macro begins that gettext does not know; use PRIu64 and its like"
            for found in CUT.findall(template.read_text())]


def merge(root, template, language):
    return run("msgmerge", "--quiet", "--no-fuzzy-matching", "--output-file=-", str(root / "po" / f"{language}.po"), str(template))


def find_missing(catalogue):
    """The entries without a translation, or with a doubtful one."""
    blocks = catalogue.split("\n\n")[1:]
    return [block for block in blocks if not block.lstrip().startswith("#~")
            and ("#, fuzzy" in block or re.search(r'^msgstr(\[\d\])? ""$(?!\n")', block, re.MULTILINE))]


def main():
    root = pathlib.Path(sys.argv[-1]).resolve()
    languages = [line for line in (root / "po" / "LINGUAS").read_text().splitlines() if line and not line.startswith("#")]
    with tempfile.TemporaryDirectory() as folder:
        template = pathlib.Path(folder) / "all.pot"
        problems = extract(root, template)
        if "--missing" in sys.argv:
            print("\n\n".join(find_missing(merge(root, template, sys.argv[2]))))
            return 0
        counts = []
        for language in languages:
            path = root / "po" / f"{language}.po"
            catalogue = merge(root, template, language)
            if "--write" in sys.argv:
                path.write_text(subprocess.run(["msgattrib", "--no-obsolete", "--no-location", "-"], input=catalogue, capture_output=True, text=True, check=True).stdout)
            run("msgfmt", "--check-format", "--check-domain", "--output-file=/dev/null", str(path))
            counts.append(f"{language} {len(find_missing(catalogue))}")
    print("\n".join(problems) or f"strings without a translation: {', '.join(counts)}")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())

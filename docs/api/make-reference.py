#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Writes the function reference of a library as Markdown, from its installed headers and its doc comments.

usage: make-reference.py TITLE OUTPUT DEPFILE LIBRARY_DIRECTORY...
"""
import dataclasses
import pathlib
import re
import sys

COMMENT = re.compile(r"/\*.*?\*/", re.S)
DOC_COMMENT = re.compile(r"^/\*\*\n \* (cluster_\w+):[^\n]*\n(.*?)^ \*/", re.S | re.M)
DECLARATION = re.compile(r"^(?!typedef)(\w[\w\s*]*?)\b(cluster_\w+) *\(([^;{]*?)\)[^;{)]*(?:\([^;{]*\))?;", re.M)


@dataclasses.dataclass
class Function:
    header: pathlib.Path
    name: str
    prototype: str
    comment: str


def list_headers(library: pathlib.Path) -> list[pathlib.Path]:
    """Returns the headers that the library's meson.build installs."""
    calls = re.findall(r"install_headers\((.*?)\)", (library / "meson.build").read_text(encoding="utf-8"), re.S)
    return sorted(library / name for call in calls for name in re.findall(r"'([^']+\.h)'", call))


def list_functions(library: pathlib.Path) -> list[Function]:
    """Returns the functions of the installed headers. One without a doc comment has an empty comment."""
    comments = {name: re.sub(r"^ \* ?", "", text, flags=re.M).strip() for source in library.glob("*.[ch]")
                for name, text in DOC_COMMENT.findall(source.read_text(encoding="utf-8"))}
    functions = []
    for header in list_headers(library):
        code = re.sub(r"^(#|G_[A-Z_]+|CLUSTER_\w+_EXPORT$).*", "", COMMENT.sub("", header.read_text(encoding="utf-8")),
                      flags=re.M)
        for result, name, parameters in DECLARATION.findall(code):
            prototype = re.sub(r"\* ", "*", " ".join(f"{result} {name} ({parameters});".split()))
            functions.append(Function(header, name, prototype, comments.get(name, "")))
    return [function for function in functions if not function.name.endswith("_get_type")]


def render(function: Function) -> str:
    text = re.sub(r"^@([\w.]+):", r"* `\1`:", function.comment, flags=re.M)
    text = re.sub(r"\[\w+@(?:Cluster\.)?([\w.:-]+)\]", r"`\1`", text)
    text = re.sub(r"(?<![\w`])[@%#]([A-Za-z]\w+)", r"`\1`", text)
    return f"### {function.name}\n\n    {function.prototype}\n\n{text}\n"


def main() -> int:
    title, output, depfile = sys.argv[1:4]
    libraries = [pathlib.Path(name) for name in sys.argv[4:]]
    functions = [function for library in libraries for function in list_functions(library)]
    parts = [f"# {title}: functions\n\nThe headers describe the types and constants.\n"]
    for header in sorted({function.header for function in functions}):
        parts.append(f"## {header.name}\n")
        parts += [render(function) for function in functions if function.header == header]
    pathlib.Path(output).write_text("\n".join(parts), encoding="utf-8")
    sources = [str(path).replace(" ", "\\ ") for library in libraries for path in sorted(library.glob("*.[ch]"))]
    pathlib.Path(depfile).write_text(f"{output}: {' '.join(sources)}\n", encoding="utf-8")
    return 0


if __name__ == "__main__":
    sys.exit(main())

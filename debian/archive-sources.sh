#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Writes the source tree to standard output as a tar archive, with uncommitted changes and without build directories.
# The same sources give the same archive.
set -euo pipefail

cd "$(dirname "$(readlink -f "$0")")/.."

# Prints the source files, each followed by a null byte.
list_sources ()
{
  local file

  if [ -e .git ]; then
    git -c "safe.directory=$PWD" ls-files -z --cached --others --exclude-standard | while IFS= read -r -d '' file; do
      [ ! -e "$file" ] || printf '%s\0' "$file"
    done
  else
    find . \( -path './build*' -o -name __pycache__ \) -prune -o ! -type d -print0
  fi
}

list_sources | LC_ALL=C sort -z | tar --create --null --files-from=- --mtime=@0 --owner=0 --group=0 --numeric-owner --mode=u+w,go=u-w

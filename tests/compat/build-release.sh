#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
#   build-release.sh COMMIT
#
# Builds a past release from git history, without the Administrator, and prints the path of its installed tree. The
# tree is cached in ~/.cache/cluster-server. The exit code is 77 if the history is not available.
set -euo pipefail

source_dir=$(readlink -f "$(dirname "$0")/../..")
commit=$(git -C "$source_dir" rev-parse --quiet --verify "$1^{commit}" 2>/dev/null) \
  || { echo "needs a git clone that has commit $1" >&2; exit 77; }

# Binaries are only valid for the libraries that they were built with.
system=$({ cat /etc/os-release; uname -m; } | cksum)
cache=${XDG_CACHE_HOME:-$HOME/.cache}/cluster-server
tree=$cache/${commit:0:12}-${system%% *}

mkdir -p "$cache"
exec 9>"$tree.lock"
flock 9
if [ ! -d "$tree" ]; then
  work=$(mktemp -d "$cache/build.XXXXXX")
  trap 'rm -rf "$work"' EXIT
  git -C "$source_dir" archive "$commit" | tar -x -C "$work" --exclude=tests
  {
    CC="$source_dir/tests/runner/cc-with-pch.sh gcc" meson setup "$work/build" "$work" --prefix=/usr --sysconfdir=/etc \
      --buildtype=plain -Dadministrator=disabled -Dgir=false \
      && ninja -C "$work/build" -j "$(nproc)" \
      && DESTDIR=$work/tree meson install -C "$work/build" --no-rebuild
  } >"$work/log" 2>&1 || { tail -n 40 "$work/log" >&2; exit 1; }
  mv "$work/tree" "$tree"
fi
echo "$tree"

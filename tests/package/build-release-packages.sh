#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
#   build-release-packages.sh COMMIT
#
# Builds the Debian packages of a past release with that release's own scripts, and prints the path of their directory.
# They are cached in ~/.cache/cluster-server. The exit code is 77 if the history is not available.
set -euo pipefail

# shellcheck source=tests/package/packages.sh
. "$(dirname "$(readlink -f "$0")")/packages.sh"
commit=$(git -C "$source_dir" rev-parse --quiet --verify "$1^{commit}" 2>/dev/null) || skip "needs a git clone that has commit $1" >&2

# Binaries are only valid for the libraries that they were built with.
system=$({ cat /etc/os-release; uname -m; } | cksum)
cache=${XDG_CACHE_HOME:-$HOME/.cache}/cluster-server
packages=$cache/packages-${commit:0:12}-${system%% *}

mkdir -p "$cache"
exec 9>"$packages.lock"
flock 9
if [ ! -d "$packages" ]; then
  work=$(mktemp -d "$cache/build.XXXXXX")
  trap 'rm -rf "$work"' EXIT
  mkdir "$work/source" "$work/packages"
  git -C "$source_dir" archive "$commit" | tar -x -C "$work/source"
  build_quickly "$work/source" "$work/packages" >&2
  mv "$work/packages" "$packages"
fi
echo "$packages"

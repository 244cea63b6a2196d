#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Builds the Debian packages for the tests into BUILD_DIRECTORY/packages, unless they were built from the same sources.
# Concurrent callers wait for one build. The source is the "meson dist" tarball. That tarball holds only what is
# committed, so a tree with uncommitted changes is used directly.
#
#   build-once.sh BUILD_DIRECTORY
set -euo pipefail

# shellcheck source=tests/package/packages.sh
. "$(dirname "$(readlink -f "$0")")/packages.sh"
build=$(readlink -f "$1")
output=$build/packages

exec 9>"$output.lock"
flock 9
fingerprint=$(archive_sources | sha256sum)
[ "$(cat "$output/fingerprint" 2>/dev/null)" != "$fingerprint" ] || exit 0
rm -rf "$output"
mkdir -p "$output/source"

tree=$source_dir
if [ -e "$source_dir/.git" ] && changes=$(git -C "$source_dir" status --porcelain) && [ -z "$changes" ]; then
  step "making the release tarball"
  rm -rf "$build/meson-dist"
  meson dist -C "$build" --no-tests --formats gztar
  tree=$output/source
  tar --extract --strip-components=1 --directory="$tree" --file "$build"/meson-dist/*.tar.gz
fi

step "building the packages from $tree"
build_quickly "$tree" "$output"
rm -rf "$output/source"
echo "$fingerprint" >"$output/fingerprint"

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
# Optimization, debug information, compression and the HTML manual take most of the time. The long tests include them.
env -u G_DEBUG LC_ALL=C.UTF-8 CC="$source_dir/tests/runner/cc-with-pch.sh gcc" \
  DEB_BUILD_OPTIONS="noopt noautodbgsym nodoc parallel=$(nproc)" DEB_CFLAGS_STRIP=-g DPKG_DEB_COMPRESSOR_TYPE=gzip DPKG_DEB_COMPRESSOR_LEVEL=1 \
  nice "$tree/debian/build-packages.sh" "$output" >"$output/build.log" 2>&1 || { tail -n 60 "$output/build.log"; wrong "the packages do not build"; }
rm -rf "$output/source"
echo "$fingerprint" >"$output/fingerprint"

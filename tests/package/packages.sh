# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# Functions for the package tests. Sourced.

source_dir=$(readlink -f "$(dirname "${BASH_SOURCE[0]}")/../..")
# Libraries and programs that only a desktop or only a node may pull in.
# shellcheck disable=SC2034
desktop_packages='^(libgtk|libadwaita|cluster-administrator)'
# shellcheck disable=SC2034
node_packages='^(corosync|libcorosync|libcpg|libcmap|libcfg|libquorum|libvotequorum|libknet|cluster-server$)'

step () { printf '\n== %3d s: %s\n' "$SECONDS" "$*"; }
wrong () { echo "WRONG: $*"; exit 1; }
skip () { echo "$*"; exit 77; }

need_package_tools ()
{
  local missing

  command -v dpkg-checkbuilddeps >/dev/null || skip "needs Debian's packaging tools: apt-get install dpkg-dev"
  missing=$(cd "$source_dir" && dpkg-checkbuilddeps 2>&1) || skip "needs the build dependencies, which ./dev package installs: $missing"
}

# Prints the source directory's files as a tar archive, including uncommitted changes.
archive_sources ()
{
  "$source_dir/debian/archive-sources.sh"
}

# offer_packages PACKAGES SHARED SCRATCH: puts the packages into SHARED/old, and with a higher version into SHARED/new.
offer_packages ()
{
  local packages=$1 shared=$2 tree=$3 name version

  mkdir "$shared/old" "$shared/new"
  for name in cluster-server cluster-client; do
    cp "$packages/$name"_*.deb "$shared/old/$name.deb"
    version=$(dpkg-deb --field "$shared/old/$name.deb" Version)
    dpkg-deb --raw-extract "$shared/old/$name.deb" "$tree/$name"
    sed -i "/^\(Version\|Depends\):/s/ $version\()\|$\)/ $version+1\1/" "$tree/$name/DEBIAN/control"
    dpkg-deb -Znone --build "$tree/$name" "$shared/new/$name.deb"
  done
}

# check_lintian PACKAGE...
check_lintian ()
{
  lintian --allow-root --fail-on error "$@" || wrong "lintian reports errors"
}

# check_no_warning LOG
check_no_warning ()
{
  ! sed 's/\x1b\[[0-9;]*[mK]//g' "$1" | grep -E '^[^ ]+:[0-9]+(:[0-9]+)?: [Ww]arning: ' || wrong "the build has warnings"
}

# check_build_log LOG: the package build had no compiler warning and compiled no test.
check_build_log ()
{
  check_no_warning "$1"
  ! grep -E -m 3 -- ' -o tests/' "$1" || wrong "the package build compiled tests"
}

# build_quickly TREE OUTPUT [VERSION_SUFFIX]: runs TREE's own debian/build-packages.sh. The log is OUTPUT/build.log.
# Optimization, debug information, compression and the HTML manual take most of the time, so they are left out.
build_quickly ()
{
  env -u G_DEBUG LC_ALL=C.UTF-8 CC="$source_dir/tests/runner/cc-with-pch.sh gcc" \
    DEB_BUILD_OPTIONS="noopt noautodbgsym nodoc parallel=$(nproc)" DEB_CFLAGS_STRIP=-g DPKG_DEB_COMPRESSOR_TYPE=gzip DPKG_DEB_COMPRESSOR_LEVEL=1 \
    nice "$1/debian/build-packages.sh" "$2" "${3:-}" >"$2/build.log" 2>&1 || { tail -n 60 "$2/build.log"; wrong "the packages do not build"; }
}

# make_keyring DIRECTORY: from now on, gpg uses only this new directory, which has the key lab@example.org.
# The caller ends its agent with "gpgconf --kill gpg-agent".
make_keyring ()
{
  export GNUPGHOME=$1
  mkdir -m 700 "$GNUPGHOME"
  gpg --batch --quiet --passphrase '' --quick-generate-key lab@example.org ed25519 sign never
}

need_repository_tools ()
{
  hash apt-ftparchive gpg gpgv || skip "needs: apt-get install apt-utils gpg gpg-agent gpgv"
}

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

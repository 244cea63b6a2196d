#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Runs ./dev run, ./dev package and the fast tests on a minimal Debian 13, and installs the packages there.
#
# CLUSTER_DEBIAN_13_ROOT names a directory in which the system is kept for the next run. The sources are in its /src.
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
# shellcheck source=tests/package/packages.sh
. "$here/packages.sh"
# shellcheck source=tests/package/debootstrap.sh
. "$here/debootstrap.sh"
need_debootstrap
scratch=$(mktemp -d /var/tmp/cluster-debian-13.XXXXXX)
trap 'rm -rf --one-file-system "$scratch"' EXIT
root=${CLUSTER_DEBIAN_13_ROOT:-$scratch/root}

# run NAME COMMAND: runs a shell command in the source directory, and fails on an error or a compiler warning.
run ()
{
  step "$2"
  in_root "$root" nice sh -c "cd /src && $2" >"$scratch/$1.log" 2>&1 </dev/null || { tail -n 100 "$scratch/$1.log"; wrong "$2 failed"; }
  check_no_warning "$scratch/$1.log"
  tail -n 1 "$scratch/$1.log"
}

step "a minimal Debian 13"
[ -e "$root/etc/debian_version" ] || bootstrap trixie "$root"
copy_compiler "$root"
rm -rf --one-file-system "$root/src"
mkdir "$root/src"
archive_sources | tar --extract --directory="$root/src" --touch

run run './dev run'
run package './dev package'
# Unlike --quick, this includes the fast tests that need the packages of tier 2.
run test "./dev test $(echo --no-suite={lab,simulation,fault,lint,slow})"
run lintian 'lintian --allow-root --fail-on error build-package/*.deb'
run install 'apt-get install --yes --no-install-recommends ./build-package/*.deb && cluster --demo status'
run purge "apt-get purge --yes 'cluster-server*' cluster-administrator cluster-client"

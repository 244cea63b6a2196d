#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Clones the repository by URL, changes a file, and runs ./dev package as an ordinary user.
set -euo pipefail

# shellcheck source=tests/package/packages.sh
. "$(dirname "$(readlink -f "$0")")/packages.sh"
need_package_tools
command -v lintian >/dev/null || skip "needs lintian: apt-get install lintian"
[ -e "$source_dir/.git" ] || skip "needs a git repository"
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
as_user=()

step "a clone with an uncommitted change"
git clone --quiet --depth=1 "file://$source_dir" "$scratch/clone"
cd "$scratch/clone"
echo "An uncommitted line." >>README.md
if [ "$(id -u)" = 0 ]; then
  chown -R nobody: "$scratch"
  as_user=(setpriv --reuid=nobody --regid=nogroup --clear-groups)
fi

step "./dev package"
"${as_user[@]}" env -u G_DEBUG HOME="$scratch" TMPDIR="$scratch" nice ./dev package >"$scratch/log" 2>&1 || { tail -n 60 "$scratch/log"; wrong "./dev package failed"; }
check_build_log "$scratch/log"
! grep -m 3 "Could not find the BuildID" "$scratch/log" || wrong "some programs have no build ID"
changes=$("${as_user[@]}" env HOME="$scratch" git status --porcelain)
[ "$changes" = " M README.md" ] || wrong "the build changed the source tree: $changes"

step "the packages"
packages=(build-package/*.deb)
[ ${#packages[@]} = 7 ] || wrong "the packages are: ${packages[*]}"
compgen -G 'build-package/debug/cluster-server-dbgsym_*.deb' || wrong "there are no debug symbols"
dpkg-deb --extract build-package/cluster-server-doc_*.deb "$scratch/doc"
cd "$scratch/doc/usr/share/doc/cluster-server"
grep -qx "An uncommitted line." README.md || wrong "the uncommitted change is not in the package"
for page in install.html libcluster/index.html; do
  [ -s manual/$page ] || wrong "the manual has no $page"
done
check_lintian "$scratch"/clone/build-package/*.deb

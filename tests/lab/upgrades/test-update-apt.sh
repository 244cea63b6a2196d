#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests the default command of "cluster update" with real apt and dpkg. Only n2 has the test packages.
#
#   test-update-apt.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab update-apt 2 "$1"

# package NAME VERSION [CONTROL LINE...]: publishes a package that has a library.
package ()
{
  mkdir -p "$shared/build/$1/DEBIAN" "$shared/repository"
  install -D "$(ldconfig -p | awk '$1 == "libz.so.1" { path = $NF } END { print path }')" "$shared/build/$1/usr/lib/$1.so"
  printf '%s\n' "Package: $1" "Version: $2" "Architecture: all" "Maintainer: none" "Description: for a test" "${@:3}" \
    >"$shared/build/$1/DEBIAN/control"
  dpkg-deb -Znone --build "$shared/build/$1" "$shared/repository/$1_$2.deb"
  (cd "$shared/repository" && dpkg-scanpackages --multiversion . >Packages)
}

# update_says TEXT [OPTION...]
update_says ()
{
  local said

  said=$(on n1 timeout 300 cluster update --yes --reboot=never "${@:2}" 2>&1) || true
  echo "$said"
  [[ $said == *"$1"* ]] || wrong "the update does not say: $1"
  are_up n1 n2 || wrong "a node is not in service"
}

count_pauses () { on n1 cluster events --json --limit=1000 | grep -o '"node-paused"' | wc -l || true; }
# shellcheck disable=SC2016 # dpkg-query expands the fields
is_installed () { [ "$(on n2 dpkg-query --show --showformat='${db:Status-Abbrev}${Version}' "$1")" = "ii $2" ]; }

"$lab" up 2 --tree "$tree"
make_cluster 2
for node in n1 n2; do
  on $node sh -ec 'rm -rf /etc/apt/sources.list.d/* /etc/apt/apt.conf.d/* /var/lib/apt/lists/* /boot/vmlinu*
    echo "deb [trusted=yes] file:/shared/repository ./" >/etc/apt/sources.list'
done

step "a missing repository drains no node"
update_says "nothing was installed"

step "nodes without updates are skipped, and a kept-back package is named"
package lab-core 1
package lab-client 1 "Depends: lab-core (= 1)"
package lab-stuck 1
on n2 sh -c 'dpkg --install /shared/repository/*.deb'
package lab-stuck 2 "Depends: lab-missing"
update_says 'on node “n2”: lab-stuck'
[ "$(count_pauses)" = 0 ] || wrong "a node was drained"

step "dpkg died between two packages that need each other's version"
on n2 systemd-run --unit=lab-user --setenv=LD_PRELOAD=/usr/lib/lab-core.so sleep infinity
package lab-core 2
package lab-client 2 "Depends: lab-core (= 2)"
on n2 sh -ec 'dpkg --unpack /shared/repository/lab-client_2.deb; : >/var/lib/dpkg/updates/0000'
update_says 'Process “sleep” still uses the old version of /usr/lib/lab-core.so'
is_installed lab-core 2 || wrong "lab-core was not upgraded"
is_installed lab-client 2 || wrong "lab-client was not configured"

# A node also sees the changes of the host, whose build directory may be in one of these.
# shellcheck disable=SC2016
on n1 sh -ec 'for tree in /opt /srv /var/www; do [ ! -d $tree ] || mount -t tmpfs tmpfs $tree; done'

step "apt fails after the drain, before it changes a package"
package lab-extra 1
on n2 dpkg --install /shared/repository/lab-extra_1.deb
package lab-extra 2
on n2 sh -c 'echo "DPkg::Pre-Invoke { false; };" >/etc/apt/apt.conf.d/lab'
update_says "exit code 100: Problem executing scripts DPkg::Pre-Invoke"
is_installed lab-extra 1 || wrong "lab-extra was changed"

step "a custom command that cannot run leaves the node in service, unless it has changed a file"
update_says "exit code 127" --command=/usr/local/sbin/missing
[[ $(on n1 cluster update --yes --command='touch /etc/changed; /usr/local/sbin/missing' 2>&1 || true) == *"stays paused"* ]] ||
  wrong "a changed node is back in service"
step "done"

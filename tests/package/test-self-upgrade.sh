#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests that the default command of "cluster update" upgrades Cluster Server itself, from a local repository.
#
#   test-self-upgrade.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/package/packages.sh
. "$here/../package/packages.sh"
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
need_lab
need_package_tools
"$here/../package/build-once.sh" "$1"
open_lab self-upgrade 3 "$1"
declare -A services

apt_on () { on "$1" env DEBIAN_FRONTEND=noninteractive apt-get -qq --no-install-recommends -o Dpkg::Use-Pty=0 "${@:2}" </dev/null; }
log_has () { [[ $(on n1 cluster update --log "$1") == *"$2"* ]]; }
is_inactive () { [ "$(on "$1" systemctl is-active clusterd)" = inactive ]; }

# make_package old|new NAME VERSION DEPENDENCY: a package whose conffile differs in each version.
make_package ()
{
  mkdir -p "$tree/$2"/{DEBIAN,etc}
  printf 'Package: %s\nVersion: %s\nDepends: %s\nArchitecture: all\nMaintainer: lab\nDescription: a test\n' "${@:2}" >"$tree/$2/DEBIAN/control"
  echo "/etc/$2" >"$tree/$2/DEBIAN/conffiles"
  echo "$3" >"$tree/$2/etc/$2"
  dpkg-deb --build "$tree/$2" "$shared/$1/$2.deb"
}

# hold_lock UNIT FILE: as another package manager on n1 does.
hold_lock ()
{
  on n1 systemd-run --unit="$1" python3 -c \
    "import fcntl, signal; f = open('$2', 'w'); fcntl.lockf(f, fcntl.LOCK_EX); open('/shared/$1', 'w'); signal.pause()"
  within 30 test -e "$shared/$1"
}

step "a cluster that was installed from packages"
"$lab" up 3 --unified --reboots --setup "$here/../package/prepare-node.sh"
offer_packages "$1/packages" "$shared" "$tree"
make_package old lab-image 1 dpkg
make_package new lab-image 2 lab-image-2
make_package new lab-image-2 2 dpkg
(cd "$shared/new" && dpkg-scanpackages . >Packages)
for node in n1 n2 n3; do
  on $node sh -ec 'rm -f /etc/apt/sources.list.d/* /boot/vmlinu*; echo "deb [trusted=yes] file:/shared/new ./" >/etc/apt/sources.list'
  apt_on $node install /shared/old/{cluster-server,cluster-client,lab-image}.deb
  on $node sh -c 'echo edited >/etc/lab-image'
done
make_cluster 3
on n1 cluster group create web
on n1 cluster resource create server --group web --type generic-application "CommandLine=sleep 86400"
on n1 cluster group online web --wait
group_is n1 web online n3 || on n1 cluster move web n3

step "a mirror that is down fails the update"
on n1 sh -ec 'echo "deb [trusted=yes] http://10.77.1.2/ ./" >/etc/apt/sources.list.d/down.list
  echo "Acquire::http::Proxy::10.77.1.2 DIRECT; Acquire::Retries 0;" >/etc/apt/apt.conf.d/lab'
! on n1 timeout 300 cluster update --yes || wrong "the update succeeded without its package lists"
log_has n1 "Failed to fetch" || wrong "the log does not name the cause"
on n1 rm /etc/apt/sources.list.d/down.list

step "the update waits for other package managers"
for node in n1 n2 n3; do services[$node]=$(process_of_service $node clusterd); done
hold_lock lists-lock /var/lib/apt/lists/lock
hold_lock dpkg-lock /var/lib/dpkg/lock-frontend
on n1 timeout 600 cluster update --yes &
client=$!
within 90 log_has n1 "Could not get lock /var/lib/apt/lists/lock"
on n1 systemctl stop lists-lock
within 90 log_has n1 "Could not get lock /var/lib/dpkg/lock-frontend"
on n1 systemctl stop dpkg-lock

step "every node upgrades and restarts its cluster service, including the client's"
wait $client || wrong "the update failed"
for node in n1 n2 n3; do
  [[ $(on $node dpkg-query --show cluster-server) == *+1 ]] || wrong "$node was not upgraded"
  is_another_process $node clusterd "${services[$node]}" || wrong "$node still runs the old clusterd"
  log_has $node "Setting up cluster-server" || wrong "the output of $node is incomplete"
  [ "$(on $node cat /etc/lab-image)" = edited ] || wrong "$node lost a modified conffile"
  on $node test -e /etc/lab-image-2 || wrong "$node did not install a new dependency"
done
are_up n1 n2 n3
group_is n1 web online n3 || wrong "the group did not return"

step "an upgrade does not start a cluster that was shut down"
on n1 cluster cluster shutdown --confirm=lab
for node in n1 n2 n3; do within 60 is_inactive $node; done
apt_on n1 install --reinstall cluster-server
is_inactive n1 || wrong "clusterd was started"
step "done"

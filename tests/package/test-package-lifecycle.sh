#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests the Debian packages on three machines that have nothing of the product: install, create, join, upgrade, remove,
# reinstall, fail over and purge. The first node starts with release 0.5, installed from source, and switches to the packages.
#
#   test-package-lifecycle.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/package/packages.sh
. "$here/../package/packages.sh"
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
need_lab
need_package_tools
"$here/../package/build-once.sh" "$1"
packages=$(readlink -f "$1")/packages
# A minimal system lacks the libraries of release 0.5, and a tarball lacks its history (77). Then all nodes start with the packages.
released=
[ -n "${CLUSTER_LAB_ROOT:-}" ] || released=$("$here/../compat/build-release.sh" 3eaf4db6) || [ $? = 77 ]

export CLUSTER_LAB=package-$$
machines=3
tree=$(mktemp -d)
shared=/tmp/cluster-$CLUSTER_LAB/shared
address=10.77.1.100
trap close_lab EXIT

# Lab nodes have no route to a mirror. Their dependencies are installed already, or are in apt's cache.
apt_on () { on "$1" env DEBIAN_FRONTEND=noninteractive apt-get --yes --quiet --no-install-recommends -o Dpkg::Use-Pty=0 "${@:2}" </dev/null; }
install_on () { apt_on "$1" install "/shared/$2/cluster-server.deb" "/shared/$2/cluster-client.deb"; }
serves () { [ "$(on "$1" busybox wget -q -O - "http://$address/")" = "$2" ]; }
runs_web_server () { on "$1" pgrep --full '^busybox httpd' >/dev/null; }
has_database () { on "$1" test -s /var/lib/cluster/cluster.db; }
cluster_units () { on "$1" systemctl list-units --plain --no-legend --state=active,activating 'clusterd*' 'cluster-*.service' 'cluster-*.socket'; }
has_no_units () { [ -z "$(cluster_units "$1")" ]; }

# Prints the processes of a node that an upgrade must not touch.
lasting_processes ()
{
  on "$1" pgrep --list-full --full '^(busybox httpd|/usr/sbin/corosync)'
  # The new service starts monitors of its own, but the resources must stay in those that they have.
  on "$1" cluster resource list -g Name,MonitorProcess | grep -v $'\t0$'
  process_of_service "$1" cluster-watchdog
}

# install_without_restart NODE old|new: installs the packages on the owner of the group.
install_without_restart ()
{
  local before after service

  before=$(lasting_processes "$1")
  [ "$(wc -l <<<"$before")" -ge 5 ] || wrong "processes are missing on $1: $before"
  service=$(process_of_service "$1" clusterd)
  install_on "$1" "$2"
  is_another_process "$1" clusterd "$service" || wrong "clusterd was not restarted"
  within 60 are_up n1 n2 n3
  within 60 group_is "$1" web online "$1"
  after=$(lasting_processes "$1")
  [ "$after" = "$before" ] || wrong "processes before the installation: $before; after: $after"
}

install_from_source ()
{
  # Only the package for guests would take this program over.
  tar -C "$released" --exclude=convert-to-virtual-machine -cf - . | on "$1" tar -C / -xf - --keep-directory-symlink --no-overwrite-dir --no-same-owner
  on "$1" sh -ec 'systemd-sysusers; systemd-tmpfiles --create cluster-tmpfiles.conf; systemctl daemon-reload; systemctl reload dbus
    systemctl enable --now clusterd'
}

step "three machines without the product"
"$lab" up 3 --unified --setup "$here/../package/prepare-node.sh"
offer_packages "$packages" "$shared" "$tree"
for node in n1 n2 n3; do
  ! on $node test -e /usr/libexec/cluster || skip "Cluster Server is installed from source on this machine, and so on the lab nodes"
  on $node sh -c 'mkdir -p /srv/www && hostname >/srv/www/index.html'
  # A container has no watchdog. This process stands in for it, under the packaged unit.
  on $node mkdir -p /etc/systemd/system/cluster-watchdog.service.d
  printf '[Unit]\nConditionVirtualization=\n[Service]\nType=exec\nExecStart=\nExecStart=/bin/sleep infinity\n' \
    | on $node tee /etc/systemd/system/cluster-watchdog.service.d/lab.conf >/dev/null
done

step "install, create, join"
for node in n1 n2 n3; do
  if [ $node = n1 ] && [ -n "$released" ]; then
    install_from_source $node
  else
    install_on $node old
  fi
  on $node systemctl --quiet is-enabled clusterd || wrong "clusterd is not enabled on $node"
  on $node systemctl --quiet is-active clusterd || wrong "clusterd is not running on $node"
  on $node systemctl --quiet is-active corosync || wrong "Corosync is not running with its example configuration on $node"
done
make_cluster 3
on n1 cluster group create web
on n1 cluster resource create web-address --group web --type ip-address Address=$address PrefixLength=24
on n1 cluster resource create web-server --group web --type generic-application "CommandLine=busybox httpd -f -p $address:80 -h /srv/www"
on n1 cluster resource depend web-server web-address
on n1 cluster group online web --wait
owner=n1
group_is n1 web online $owner || on n1 cluster move web $owner
within 60 serves n2 $owner

if [ -n "$released" ]; then
  step "the packages replace release 0.5 and restart only clusterd"
  install_without_restart $owner old
  [ "$(on n1 cluster node show n1 -g Version)" != 0.5.0 ] || wrong "n1 still runs release 0.5"
fi

step "an upgrade restarts only clusterd"
install_without_restart $owner new

step "an upgrade leaves a stopped clusterd stopped"
other=n2
on $other systemctl stop clusterd
install_on $other new
! on $other systemctl --quiet is-active clusterd || wrong "the upgrade started clusterd"
on $other systemctl start clusterd
within 60 are_up n1 n2 n3

step "removal hands the group over and keeps the database"
said=$(apt_on "$owner" remove cluster-server 2>&1) || wrong "the removal failed: $said"
[[ $said == *"Stopping the cluster resources"* && $said == *"database is kept"* && $said != *unmanaged* ]] || wrong "the removal said: $said"
! runs_web_server "$owner" || wrong "the web server still runs on $owner"
has_database "$owner" || wrong "the removal deleted the database"
within 60 has_no_units "$owner"
within 60 group_is $other web online
within 60 serves "$owner" "$(owner_of $other web)"

step "after a reinstallation the node is a member again"
install_on "$owner" new
within 60 are_up n1 n2 n3

step "the web server fails over after a power cut"
on n1 cluster move web n3
within 60 serves n1 n3
"$lab" kill n3
within 60 group_is n1 web blocked
within 60 on n1 cluster node confirm-down n3 --confirm=lab --yes --reason "the test cut its power"
within 60 group_is n1 web online
owner=$(owner_of n1 web)
within 60 serves n1 "$owner"

step "a removal that cannot stop the resources says so"
on "$owner" systemctl stop clusterd
on "$owner" systemctl mask --runtime clusterd
said=$(apt_on "$owner" remove cluster-server 2>&1) || wrong "the removal failed: $said"
[[ $said == *"keep running unmanaged"* ]] || wrong "the removal said: $said"
runs_web_server "$owner" || wrong "the web server was killed"

step "purge deletes the database and the key"
other=n2
[ "$owner" != n2 ] || other=n1
has_database $other || wrong "$other has no database"
apt_on $other purge cluster-server cluster-client
for path in /var/lib/cluster /etc/cluster/secrets.d /etc/corosync/authkey /etc/corosync/uidgid.d/cluster /usr/libexec/cluster; do
  ! on $other test -e $path || wrong "$path is left after the purge"
done
! on $other systemctl --quiet is-active corosync || wrong "Corosync still runs after the purge"
within 60 has_no_units $other
step "done"

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Upgrades three minimal nodes from Debian 12 to 13 with the steps in docs/update.md. They run HAProxy and replicated
# PostgreSQL without fencing, and a client writes throughout. A node loses power while the cluster has both releases.
#
#   test-distribution-upgrade.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/package/packages.sh
. "$here/../package/packages.sh"
# shellcheck source=tests/package/debootstrap.sh
. "$here/../package/debootstrap.sh"
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
grep -qx VERSION_CODENAME=bookworm /etc/os-release || skip "needs Debian 12, to build the packages for it"
need_debootstrap
need_package_tools
open_lab distribution 3 "$1"
# shellcheck source=tests/lab/replicated.sh
. "$here/replicated.sh"
# shellcheck source=tests/lab/readme-services.sh
. "$here/readme-services.sh"

scratch=$(mktemp -d /var/tmp/cluster-distribution.XXXXXX)
export CLUSTER_LAB_ROOT=$scratch/node
builder=$scratch/builder
mirror=$scratch/mirror

at_end ()
{
  [ -z "$writer" ] || kill "$writer" 2>/dev/null || true
  "$lab" down || true
  rm -rf --one-file-system "$scratch"
}

boot_id () { on "$1" cat /proc/sys/kernel/random/boot_id; }
has_rebooted () { local now; now=$(boot_id "$1") && [ "$now" != "$2" ]; }

apt_on ()
{
  on "$1" env DEBIAN_FRONTEND=noninteractive apt-get --yes --quiet --no-install-recommends -o Dpkg::Use-Pty=0 \
    -o Dpkg::Options::=--force-confold "${@:2}" </dev/null >"$scratch/apt.log" 2>&1 || { tail -n 60 "$scratch/apt.log"; wrong "apt-get ${*:2} fails on $1"; }
}

# The nodes reach no mirror. A copy of their system finds and downloads what the upgrade needs.
download_upgrade ()
{
  local archives=$mirror/var/cache/apt/archives verb

  cp -a "$CLUSTER_LAB_ROOT" "$mirror"
  install_in "$mirror" /root/{server,client}.deb
  in_root "$mirror" apt-get clean
  cp -a "$builder/packages" "$mirror"
  (cd "$mirror/packages" && dpkg-scanpackages . >Packages)
  sed -i 's/ bookworm / trixie /' "$mirror/etc/apt/sources.list"
  echo 'deb [trusted=yes] file:/packages ./' >>"$mirror/etc/apt/sources.list"
  in_root "$mirror" apt-get --quiet update
  for verb in upgrade full-upgrade; do
    in_root "$mirror" apt-get -qq --no-install-recommends --download-only "$verb"
  done
  mkdir "$scratch/repository"
  mv "$archives"/*.deb "$builder"/packages/*.deb "$scratch/repository"
  (cd "$scratch/repository" && dpkg-scanpackages . >Packages)
}

upgrade ()
{
  local node=$1 boot

  step "$node is upgraded"
  on "$node" cluster node drain "$node"
  on "$node" systemctl stop corosync
  on "$node" sh -c 'echo "deb [trusted=yes] file:/shared/repository ./" >/etc/apt/sources.list'
  apt_on "$node" update
  apt_on "$node" upgrade
  apt_on "$node" full-upgrade
  boot=$(boot_id "$node")
  on "$node" systemctl reboot || true
  within 180 has_rebooted "$node" "$boot"
  within 120 node_is "$node" "$node" paused
  on "$node" grep -x VERSION_CODENAME=trixie /etc/os-release
  [[ $(on "$node" dpkg-query --show cluster-server) == *+debian13 ]] || wrong "$node has the package for Debian 12"
  on "$node" cluster node resume "$node"
  within 180 is_healthy
  on "$node" cluster validate
  proxy
  verify_rows
}

# fail_busy_node NODE: that node has the primary and the load balancer's address when it fails.
fail_busy_node ()
{
  step "$1 loses power"
  primary_is n1 "$1" || on n1 cluster move db "$1"
  group_is n1 lb-addresses online "$1" || on n1 cluster move lb-addresses "$1"
  within 180 is_healthy
  verify_rows
  cut_power "$1"
}

step "the packages for both releases"
"$here/../package/build-once.sh" "$1"
bootstrap trixie "$builder"
build_in "$builder" +debian13

step "a minimal Debian 12"
bootstrap bookworm "$CLUSTER_LAB_ROOT"
for name in server client; do cp "$1/packages/cluster-$name"_*.deb "$CLUSTER_LAB_ROOT/root/$name.deb"; done
install_in "$CLUSTER_LAB_ROOT" systemd-sysv dbus iproute2 postgresql haproxy
install_in "$CLUSTER_LAB_ROOT" --download-only /root/{server,client}.deb
download_upgrade

step "a cluster on Debian 12"
CLUSTER_LAB_SERVICES="postgresql haproxy" "$lab" up 3 --unified --reboots --setup "$here/../package/prepare-node.sh" --setup "$here/services-setup.sh"
cp -a "$scratch/repository" "$shared"
as_client ip link set switch0 address 02:63:6c:00:00:c8
as_client ip address add 10.77.1.200/24 dev switch0
for node in "${nodes[@]}"; do
  apt_on "$node" install /root/{server,client}.deb
  name_node_in_proxy "$node"
done
make_cluster 3
within 60 on n1 cluster group create db --template=postgresql-replicated --set=address="$address" --plan
on n1 cluster adopt haproxy --group=lb --clone --address=$proxy_address --data=none --yes
on n1 cluster group create db --template=postgresql-replicated --set=address="$address"
on n1 cluster online db --yes
within 180 is_healthy
ROW_CLIENT_PAUSE_S=0.1 start_writer "$(primary_seen_by n1)"

upgrade n1
fail_busy_node n2
fail_busy_node n1
upgrade n2
upgrade n3

step "a drill on Debian 13"
on n1 cluster drill lb-addresses db --yes
within 180 is_healthy
verify_rows
on n1 cluster status
within 60 on n1 cluster check
step "done"

# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# Boots and removes a lab of the fault matrix. Sourced after open_lab.
# shellcheck disable=SC2154

disks=/tmp/disks-$CLUSTER_LAB
shared=$disks/cluster-$CLUSTER_LAB/shared
# shellcheck source=tests/lab/switch.sh
. "$here/switch.sh"
# shellcheck source=tests/lab/office.sh
. "$here/office.sh"

# Each node has a file system of its own, so that one disk can be full.
mount_disks ()
{
  local node

  mount --mkdir -t tmpfs -o mode=755 disks "$disks"
  for node in $(seq -f 'n%g' "$machines"); do
    mount --mkdir -t tmpfs -o mode=755,size=4G disk "$disks/cluster-$CLUSTER_LAB/$node"
  done
}

# A node gets new interfaces at each boot.
mkdir -p "$tree/etc/systemd/system/clusterd.service.d"
printf '[Service]\nExecStartPre=+/bin/ip route replace default via 10.77.1.200\n' >"$tree/etc/systemd/system/clusterd.service.d/gateway.conf"

# boot_site TEMPLATE...: three nodes with a fence device. The clients' address on the first switch is also their gateway.
# A fourth machine is the twin, which stays outside the cluster.
boot_site ()
{
  local node options=()

  [[ " $* " != *" virtual-machine "* ]] || options=(--setup "$here/hypervisor-setup.sh")
  mount_disks
  # With cgroup v1, systemd in a container misses the end of a unit's last child process, and waits 90 s.
  "$lab" up "$machines" --unified --tree "$tree" --disk "$disks" --setup "$here/fence-setup.sh" "${options[@]}"
  # A bridge would otherwise change its hardware address with its ports.
  ip -n "cl-$CLUSTER_LAB-switches" link set switch0 address 02:63:6c:00:00:c8
  ip -n "cl-$CLUSTER_LAB-switches" address add 10.77.1.200/24 dev switch0
  connect_switch n1 n2 n3
  make_cluster 3
  on n1 cluster fence create switch --agent=fence_lab passwd=secret:switch
  for node in n1 n2 n3; do
    on n1 cluster node fence-levels "$node" switch
  done
  for node in $(seq -f 'n%g' "$machines"); do
    # The host may be a container that forbids packages to start their services.
    on "$node" rm -f /usr/sbin/policy-rc.d
    [[ ! " $* " =~ \ (samba-share|print-server|dhcp-server)\  ]] || prepare "$node"
  done
  [ ${#options[@]} = 0 ] || "$here/make-guest.sh" guest
  [ ${#options[@]} = 0 ] || [ "$machines" = 3 ] || "$here/make-guest.sh" twin
}

remove_site ()
{
  disconnect_switch
  [ -d "$disks" ] || return 0
  umount --lazy "$disks/cluster-$CLUSTER_LAB"/n[1-4]
  "$lab" down
  umount --lazy "$disks"
  rmdir "$disks"
}

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Corosync may start on a node's own machine, but not on a copy of its disk.
#
#   test-check-machine.sh SCRIPT
set -euo pipefail

script=$1
place=$(mktemp -d)
trap 'rm -rf "$place"' EXIT
original=12345678-9abc-4def-8123-456789abcdef
swapped=78563412-BC9A-EF4D-8123-456789ABCDEF
copy=00000000-1111-4222-8333-444444444444

# expect STATUS UUID CASE
expect ()
{
  local status=0

  echo "$2" >"$place/product_uuid"
  PATH=$place:$PATH "$script" "$place" "$place/record" "$place" "$place/net" || status=$?
  [ $status = "$1" ] || { echo "$3: exit status $status"; exit 1; }
}

# platform VIRTUALIZATION VENDOR
platform ()
{
  printf '#!/bin/sh\necho %s\n' "$1" | install /dev/stdin "$place/systemd-detect-virt"
  echo "$2" >"$place/sys_vendor"
}

# adapter NAME LAST_BYTE [ASSIGN_TYPE]
adapter ()
{
  mkdir -p "$place/net/$1/device"
  echo "52:54:00:00:00:$2" >"$place/net/$1/address"
  echo "${3:-0}" >"$place/net/$1/addr_assign_type"
}

printf '#!/bin/sh\ncat %s\n' "$place/link" | install /dev/stdin "$place/ip"
platform kvm QEMU
expect 0 $copy "the template from which the machine was made"
expect 0 $original "joining"
touch "$place/node.conf"
expect 1 $copy "a copy"
expect 1 $copy "the second boot of a copy"
expect 0 $original "a reboot"
expect 0 $swapped "another byte order"
expect 0 "" "a machine without a UUID"
rm "$place/record"
expect 0 $copy "a confirmed replacement"
expect 1 $original "the replaced machine"
echo 0000 >"$place/record"
expect 0 $original "a damaged record"
platform lxc QEMU
expect 0 $copy "a container on another host"
platform xen Xen
expect 0 $copy "a Xen guest with a new UUID"
platform kvm DigitalOcean
expect 0 $copy "a cloud's machine with a new UUID"
platform none Supermicro
expect 1 $copy "another physical machine"

echo $original >"$place/record"
adapter eth0 01; adapter eth1 02
expect 0 $original "the record of release 0.4"
adapter eth0 11; adapter eth1 12
expect 1 $original "a copy that keeps the UUID"
expect 1 "" "a copy without a UUID"
adapter eth1 02
expect 0 $original "one replaced adapter"
adapter eth1 12
expect 0 $original "the other one, later"
adapter eth0 21 1; adapter eth1 22 1
expect 0 $original "random addresses"
echo "2: eth0: link/ether 52:54:00:00:00:21 brd ff:ff:ff:ff:ff:ff permaddr 52:54:00:00:00:11" >"$place/link"
expect 0 $original "a bond"
sed -i 's/11$/31/' "$place/link"
expect 1 $original "a copy with a bond"
platform microsoft Microsoft
expect 0 $original "the dynamic addresses of Hyper-V"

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
  PATH=$place:$PATH "$script" "$place" "$place/record" "$place" || status=$?
  [ $status = "$1" ] || { echo "$3: exit status $status"; exit 1; }
}

# platform VIRTUALIZATION VENDOR
platform ()
{
  printf '#!/bin/sh\necho %s\n' "$1" | install /dev/stdin "$place/systemd-detect-virt"
  echo "$2" >"$place/sys_vendor"
}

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

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# A running guest's image moves to a replicated volume, on two nodes with a fence device. The guest then moves cold, and
# survives a power cut. It is the boot sector of tests/lab/guest.s, which counts its boots and timer ticks on its disk.
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/lab/vm-frame.sh
. "$here/vm-frame.sh"
# shellcheck source=tests/lab/guests.sh
. "$here/guests.sh"

export CLUSTER_VM_PACKAGES="libvirt-daemon-system libvirt-clients qemu-system-x86"
owner=n1

read_counter () { on "$owner" od --address-radix=n --format=u4 --skip-bytes="$2" --read-bytes=4 "/srv/guests/$1.img" | tr -d ' '; }
is_healthy () { [[ $(on "$owner" cluster volume list) == *healthy* ]]; }

make_hypervisors ()
{
  "$lab" up 2 --vm "${product[@]}" --setup "$here/vm-lean-setup.sh"
  [ -n "${CLUSTER_VM_TREE:-}" ] || { cp "$build"/packages/cluster-server-libvirt_*.deb "$shared/"; on_each 'dpkg -i /shared/*.deb' n1 n2; }
  on_each 'echo "security_driver = \"none\"" >/etc/libvirt/qemu.conf; rm /usr/bin/qemu-system-i386
    systemctl enable --quiet --now libvirtd.service; virsh capabilities >/dev/null; sync' n1 n2
  make_cluster 2
  add_fence_device n1 n2
}

start_plain_guest ()
{
  as --32 --defsym HERTZ=1 --defsym BALLAST_MIB=0 --defsym BUSY=0 -o "$shared/guest.img" "$here/guest.s"
  objcopy -O binary -j .text "$shared/guest.img"
  on n1 sh -ec 'mkdir /srv/guests; cp /shared/guest.img /srv/guests; truncate --size=1M /srv/guests/guest.img
    virsh define /dev/stdin; virsh start guest' <<'END'
<domain type='qemu'>
  <name>guest</name>
  <memory unit='MiB'>32</memory>
  <os><type arch='x86_64' machine='pc'>hvm</type></os>
  <features><acpi/></features>
  <devices>
    <disk type='file'>
      <driver name='qemu' type='raw' cache='directsync'/><source file='/srv/guests/guest.img'/><target dev='vda' bus='virtio'/>
    </disk>
    <controller type='usb' model='none'/><memballoon model='none'/>
  </devices>
</domain>
END
}

# await_guest NODE BOOTS
await_guest ()
{
  owner=$1
  within 400 guest_is "$1" guest running
  within 200 has_booted guest "$2"
  expect_guest guest "$@"
}

open_vm_lab replicated-guest "$1"
prepared hypervisors
start_plain_guest
await_guest n1 1

step "the image moves to a volume"
on n1 cluster volume pool n1 /dev/vdd
on n1 cluster volume pool n2 /dev/vdd
on n1 cluster group create vm --template=virtual-machine --set=domain=guest --set=storage-type=replicated --set=size=64M \
  --set=directory=/srv/guests
await_guest n1 2
within 400 is_healthy

step "the guest moves cold"
on n1 cluster move vm n2
await_guest n2 3
[ "$(shutdowns_of guest)" = 2 ] || wrong "the guest was not shut down cleanly"
has_no_copy n1 guest
on n1 cluster problems

step "n2 loses power"
ticks=$(ticks_of guest)
"$lab" kill n2
await_guest n1 4
has_ticked guest "$ticks"

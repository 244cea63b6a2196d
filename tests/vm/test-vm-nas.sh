#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# A guest and the file system below it outlive a pause of their NFS server, with the kernel's own client.
# Meanwhile, two multipath disks have no path.
# The only node is also the server. tests/lab/guests/test-guest-waits.sh compares two nodes.
# Without KVM, the node needs a processor to itself.
#
#   test-vm-nas.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/lab/vm-frame.sh
. "$here/vm-frame.sh"
# shellcheck source=tests/lab/guests.sh
. "$here/guests.sh"
export CLUSTER_VM_PACKAGES="libvirt-daemon-system libvirt-clients qemu-system-x86"
open_vm_lab nas "$1"

read_counter () { echo $(($(on n1 od --address-radix=n --format=u4 --skip-bytes="$2" --read-bytes=4 "/srv/export/$1.img"))); }
is_listed () { says "$1"'” does not respond' n1 cluster problems --json; }
tell_paths () { for disk in vdb vdc; do on n1 dmsetup message $disk 0 "$1" /dev/$disk; done; }
is_over () { answers n1 && ! is_listed ""; }

step "a node with libvirt and an NFS server"
"$lab" up 1 --vm "${product[@]}"
if [ -z "${CLUSTER_VM_TREE:-}" ]; then
  cp "$build"/packages/cluster-server-libvirt_*.deb "$shared/libvirt.deb"
  on n1 dpkg --install /shared/libvirt.deb
fi
as --32 --defsym HERTZ=1 --defsym BALLAST_MIB=0 --defsym BUSY=0 -o "$shared/guest.img" "$here/guest.s"
objcopy -O binary -j .text "$shared/guest.img"
cat >"$shared/guest.xml" <<'END'
<domain type='qemu'>
  <name>guest</name>
  <memory unit='MiB'>32</memory>
  <os><type arch='x86_64' machine='pc'>hvm</type></os>
  <features><acpi/></features>
  <devices>
    <disk type='file'>
      <driver name='qemu' type='raw' cache='none'/><source file='/srv/nas/guest.img'/><target dev='vda' bus='virtio'/>
    </disk>
    <controller type='usb' model='none'/><memballoon model='none'/>
  </devices>
</domain>
END
# QEMU's emulator reserves more memory than the node has. libvirt would take long to probe a second emulator.
on n1 sh -e <<'END'
sysctl --quiet vm.overcommit_memory=1
rm -f /usr/bin/qemu-system-i386
printf '%s\n' 'security_driver = "none"' 'remember_owner = 0' >/etc/libvirt/qemu.conf
install -D --mode=666 /shared/guest.img /srv/export/guest.img
echo '/srv/export 10.77.3.1(rw,no_root_squash,no_subtree_check)' >/etc/exports
systemctl start nfs-server libvirtd
virsh --quiet define /shared/guest.xml
END
make_cluster 1

step "the guest runs on NFS"
on n1 sh -e <<'END'
cluster group create guest --template=virtual-machine --set=domain=guest
cluster resource create nas --group guest --type file-system Device=10.77.3.1:/srv/export MountPoint=/srv/nas FileSystemType=nfs
cluster resource depend guest-machine nas
cluster online guest
END
within 300 has_ticked guest 3

step "a disk and a file system are on multipath devices"
on n1 sh -e <<'END'
modprobe --all dm-multipath dm-round-robin
for disk in vdb vdc; do
  dmsetup create $disk --uuid mpath-$disk --table "0 65536 multipath 1 queue_if_no_path 0 1 1 round-robin 0 1 1 /dev/$disk 1"
done
mkfs.ext4 -q /dev/mapper/vdc
udevadm settle
cluster group create san
cluster resource create disk --group san --type physical-disk Path=/dev/disk/by-id/dm-uuid-mpath-vdb Reservation=none
cluster resource create files --group san --type file-system Device=/dev/disk/by-id/dm-uuid-mpath-vdc MountPoint=/srv/san
cluster online san
END

step "the storage is silent for longer than all timeouts"
tell_paths fail_path
on n1 systemd-run --quiet sh -c 'echo queued | dd of=/srv/san/file conv=fsync && touch /run/written'
on n1 nft 'add table ip nas; add chain ip nas input { type filter hook input priority 0; }; add rule ip nas input tcp dport 2049 drop'
within 180 is_listed /srv/nas/guest.img
sleep 90
for storage in /srv/nas mpath-vdb /srv/san; do within 180 is_listed $storage; done
on n1 test ! -e /run/written
on n1 timeout 60 virsh domblkstat guest vda || wrong "QEMU does not answer"
ticks=$(ticks_of guest)

step "the guest and the writer continue"
tell_paths reinstate_path
on n1 nft delete table ip nas
within 300 has_ticked guest "$ticks"
expect_guest guest n1 1
within 60 on n1 test -e /run/written
within 180 is_over
! says resource-failed n1 cluster events || wrong "a resource has failed"

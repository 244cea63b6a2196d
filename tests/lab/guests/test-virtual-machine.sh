#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Runs guests under Debian's libvirt: adoption, failures of a guest and of libvirtd, and a power cut.
#
#   test-virtual-machine.sh BUILD_DIRECTORY
#
# Fails over templates: virtual-machine
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/applications.sh
. "$here/applications.sh"
# shellcheck source=tests/lab/guests.sh
. "$here/guests.sh"
open_lab guest 2 "$1"

variables=/var/lib/libvirt/qemu/nvram/guest_VARS.fd

has_problem () { [[ "$(on n1 cluster problems)" == *"$1"* ]]; }
lacks_problem () { answers n1 && ! has_problem "$1"; }
count_new_tpms () { on "$1" grep --count 'Successfully authored TPM state' /var/log/swtpm/libvirt/qemu/guest-swtpm.log; }

# limit_disk GUEST BYTES: sets the size limit of the loop device, which losetup cannot change. 0 removes it.
limit_disk ()
{
  on n1 /usr/bin/python3 - "/srv/$1" "$2" <<'END'
import fcntl, struct, sys
LOOP_SET_STATUS64, LOOP_GET_STATUS64, SIZE_LIMIT = 0x4C04, 0x4C05, 32
device, status = open(sys.argv[1], "r+b"), bytearray(232)
fcntl.ioctl(device, LOOP_GET_STATUS64, status)
struct.pack_into("Q", status, SIZE_LIMIT, int(sys.argv[2]))
fcntl.ioctl(device, LOOP_SET_STATUS64, status)
END
}

step "two nodes with libvirt"
boot_hypervisors 2
make_cluster 2

step "a running guest is adopted, and its size becomes its group's demands"
start_guest n1 guest --tpm --nvram
adopt_guest n1 guest
expect_guest guest n1 1
within 60 says memory=32 n2 cluster group show guest -g EffectiveDemands

step "libvirt refuses a second copy"
within 60 on n2 grep guest /var/lib/cluster/guests
refuses "cluster move guest" n1 virsh migrate --live guest qemu+ssh://n2/system
refuses "cluster online guest" n2 virsh create /shared/guest.xml
expect_guest guest n1 1

step "without libvirtd, the guest's state is unknown and it keeps running"
on n1 systemctl mask --quiet --runtime --now libvirtd{,-ro,-admin}.socket libvirtd.service
within 60 has_problem "state is unknown"
on n1 systemctl unmask --quiet --runtime libvirtd{,-ro,-admin}.socket libvirtd.service
on n1 systemctl start libvirtd.service
within 60 lacks_problem "state is unknown"
expect_guest guest n1 1

step "a guest that panics is restarted"
on n1 virsh qemu-monitor-command guest --hmp 'o /b 0x505 1' || true # QEMU may exit before it answers
expect_guest guest n1 2
within 60 group_is n1 guest online n1
[ "$(count_new_tpms n1)" = 1 ] || wrong "the restart erased the TPM"

step "a failed start gives libvirt's reason"
"$here/make-guest.sh" filed
on n1 cp /shared/filed.xml /etc/filed.xml
on n1 cluster group create filed --template=virtual-machine --set=config=/etc/filed.xml --set=force=yes
on n1 cluster resource set filed-machine RestartAction=none
on n1 cluster move filed n1
on n1 mv /srv/filed /srv/away
refuses "/srv/filed" n1 cluster online filed
on n1 mv /srv/away /srv/filed
on n1 cluster online filed
expect_guest filed n1 1
on n1 rm /etc/filed.xml

step "a guest whose storage is full is reported, and continues when there is room"
limit_disk filed 512
within 60 has_problem "storage of its disk vda is full"
limit_disk filed 0
expect_guest filed n1 1

step "n1 loses power, and the definitions, UEFI variables and TPM follow the guests"
echo "new boot order" | on n1 dd of="$variables" bs=4096 seek=8 conv=notrunc status=none
on n1 virsh desc guest --config "edited on n1"
within 60 on n2 grep --recursive "edited on n1" /var/lib/cluster
take_over guest filed
expect_guest guest n2 3
expect_guest filed n2 2
says "edited on n1" n2 virsh desc guest || wrong "n2 has an old definition"
on n2 grep "new boot order" "$variables" || wrong "n2 has old UEFI variables"
[ "$(count_new_tpms n2)" = 0 ] || wrong "the guest got a new TPM on n2"

step "the guests stop with their groups"
for guest in guest filed; do
  on n2 cluster offline $guest
  within 60 has_no_copy n2 $guest
done
[ "$(shutdowns_of guest) $(shutdowns_of filed)" = "1 0" ] || wrong "only the guest without force=yes should shut down"

step "the lab's guest does notice another writer on its disk"
on n2 cluster online filed
expect_guest filed n2 3
is_disturbed () { echo other | dd of="$shared/filed.img" bs=4 seek=129 count=1 conv=notrunc && ran_twice filed; }
within 60 is_disturbed

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# A guest runs only on its own disks, and leaves the cluster without a reboot.
#
#   test-guest-places.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/guests.sh
. "$here/guests.sh"
open_lab places 2 "$1"

boot_hypervisors 2
make_cluster 2
on n1 cluster cluster set Detection=relaxed --yes

step "a guest does not migrate onto another device with the same name"
"$here/make-guest.sh" other
start_guest n1 one
on n2 sh -ec 'mv /srv/one /srv/real; cp --archive /srv/other /srv/one'
adopt_guest n1 one
within 60 says "is not the disk" n1 cluster problems
says "is not the disk" n1 cluster move one n2 --plan
refuses "is not the disk" n1 cluster move one n2
refuses "is running" n1 cluster resource control one-machine use-disks --node=n2
expect_guest one n1 1
on n2 mv /srv/real /srv/one
on n1 cluster move one n2
expect_guest one n2 1

step "a console on the owner's address is an obstacle"
on n2 sh -ec "virsh dumpxml --inactive one | sed 's#</devices>#<graphics type=\"vnc\" listen=\"10.77.1.2\"/>&#' >/tmp/one.xml
  virsh --quiet define /tmp/one.xml"
within 60 says "listens on 10.77.1.2" n1 cluster validate one

step "the guest is handed back"
on n1 cluster group delete one --keep-running --yes
expect_guest one n2 1
says one n2 virsh list --autostart --name
is_defined_only_on n2 one
on n2 virsh --quiet 'destroy one; start one'
expect_guest one n2 2
on n2 virsh --quiet destroy one

step "storage that comes with the group is a problem on a node that neither sees it nor has had it"
start_guest n1 late
adopt_guest n1 late
on n2 mount -t tmpfs none /sys/dev/block
on n1 sh -ec 'cluster resource create attach --group=late --type=generic-application "CommandLine=/bin/sleep infinity"
  cluster online attach; cluster resource depend late-machine attach'
within 60 says "does not see the storage" n1 cluster problems
on n2 umount /sys/dev/block
on n1 cluster move late n2 --cold
expect_guest late n2 2
on n1 mount -t tmpfs none /sys/dev/block
! says "does not see the storage" n1 cluster validate late || wrong "n1 has had the disk"
on n1 umount /sys/dev/block
on n1 cluster offline late

step "a shared disk without an ID moves only once that is accepted"
"$here/make-guest.sh" nameless
run_guest_on_fuse nameless
within 60 says "no ID shows" n1 cluster problems
refuses "no ID shows" n1 cluster move nameless n2
expect_guest nameless n1 1
on n1 cluster resource set nameless-machine CompareDisks=no
within 60 on n1 sh -c '! cluster problems | grep "no ID shows"'
on n1 cluster move nameless n2 --cold
expect_guest nameless n2 2
on n1 cluster offline nameless

step "such a disk also moves if the group brings it"
on n1 sh -ec 'cluster resource create import --group=nameless --type=ocf-agent Agent=ocf:heartbeat:Dummy
  cluster resource depend nameless-machine import; cluster resource set nameless-machine CompareDisks=yes
  cluster move nameless n1; cluster online nameless'
expect_guest nameless n1 3
on n1 cluster offline nameless

step "a guest on a local image waits for its node"
image=/var/lib/libvirt/images/other.img
for node in n1 n2; do on $node install -m 666 /shared/other.img $image; done
sed -i "s#type='block'#type='file'#; s#dev='/srv/other'#file='$image'#" "$shared/other.xml"
on n1 virsh --quiet 'define /shared/other.xml; start other'
adopt_guest n1 other
on n1 cluster resource set other-machine AllowMigrate=no ForceStop=yes
"$lab" stop n1
within 60 says "is not the disk" n2 cluster explain other
has_no_copy n2 other
"$lab" start n1
within 120 group_is n2 other online n1

step "the administrator chooses the copy, and the former disk is then refused"
on n1 sh -ec 'cluster offline other; cluster resource control other-machine use-disks --node=n2; cluster move other n2; cluster online other'
guest_is n2 other running
within 60 says "is not the disk" n1 cluster validate other
on n1 sh -ec 'cluster resource set other-machine CompareDisks=no; cluster move other n1'
guest_is n1 other running

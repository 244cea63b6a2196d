#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Hung QEMU processes, moves during a block copy or a backup, the revert of a snapshot, an undone conversion,
# and a shutdown with guests that an ordinary move could not migrate.
#
#   test-guest-health.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/applications.sh
. "$here/applications.sh"
# shellcheck source=tests/lab/guests.sh
. "$here/guests.sh"
open_lab guest-health 2 "$1"

guests=(one two three)

qemu_of () { on n1 cat "/run/libvirt/qemu/$1.pid"; }
are_all_listed () { [ "$(on n1 cluster problems | grep --count "QEMU process does not respond")" = ${#guests[@]} ]; }
count_failures () { on n1 cluster events | grep --count "$1-machine.*fail" || true; }

step "two nodes with three guests"
boot_hypervisors 2
make_cluster 2
for guest in "${guests[@]}"; do
  start_guest n1 "$guest"
  adopt_guest n1 "$guest"
done

step "hung QEMU processes are all listed, and then restarted"
for guest in "${guests[@]}"; do
  on n1 kill -STOP "$(qemu_of "$guest")"
done
within 55 are_all_listed
for guest in "${guests[@]}"; do
  within 90 has_booted "$guest" 2
  expect_guest "$guest" n1 2
done

step "a move during a block copy says what to wait for"
on n1 virsh blockcopy one vda /var/lib/libvirt/images/copy.img --transient-job --wait
says "disk vda has a block job" n1 cluster move one n2 --plan || wrong "the plan promises a live move"
refuses "disk vda has a block job" n1 cluster move one n2
on n1 virsh blockjob one vda --abort

step "so does a move during a backup"
echo "<domainbackup mode='pull'><server transport='unix' socket='/var/lib/libvirt/qemu/backup.sock'/><disks>
  <disk name='vda' type='file'><scratch file='/var/lib/libvirt/images/scratch'/></disk></disks></domainbackup>" >"$shared/backup.xml"
on n1 virsh backup-begin one /shared/backup.xml
says "during a backup" n1 cluster move one n2 --plan || wrong "the plan promises a live move"
refuses "during a backup" n1 cluster move one n2
on n1 virsh domjobabort one
on n1 cluster move one n2
expect_guest one n2 2

step "a running guest is reverted to a snapshot"
"$here/make-guest.sh" reverted
on n1 qemu-img convert -O qcow2 /srv/reverted /var/lib/libvirt/images/reverted.qcow2
sed -i "s#type='block'#type='file'#; s#type='raw' cache='none'#type='qcow2'#; s#dev='/srv/reverted'#file='/var/lib/libvirt/images/reverted.qcow2'#" \
  "$shared/reverted.xml"
on n1 virsh --quiet "define /shared/reverted.xml; start reverted"
adopt_guest n1 reverted
on n1 virsh snapshot-create-as reverted before
within 60 on n1 grep reverted /var/lib/cluster/guests
on n1 virsh snapshot-revert reverted before
sleep 11 # two health checks
says "from snapshot" n1 virsh domstate reverted --reason || wrong "the guest was booted again"
group_is n1 reverted online n1 || wrong "the group is not online"
[ "$(count_failures reverted)" = 0 ] || wrong "the revert counted as a failure"

step "that admits no later start"
on n1 cluster resource set reverted-machine ForceStop=true
on n1 cluster offline reverted
refuses "cluster online reverted" n1 virsh start reverted

step "an undo does not bring a converted VirtualDomain resource back next to its successor"
"$here/make-guest.sh" old
on n1 sh -e <<'END'
cluster group create old
cluster resource create agent --group old --type ocf-agent Agent=ocf:heartbeat:VirtualDomain Parameters=config=/shared/old.xml
cluster resource create machine --group old --type virtual-machine ConfigFile=/shared/old.xml
cluster resource delete agent --yes
END
refuses "controls this guest now" n1 cluster config undo --yes

step "a guest that would be rebooted by a shutdown is a problem"
on n1 cluster online reverted
within 60 says "A shutdown of this node reboots the guest" n1 cluster problems
on n1 cluster offline reverted
"$here/make-guest.sh" large
sed -i 's#>32</memory>#>1024</memory>#' "$shared/large.xml"
on n1 virsh --quiet "define /shared/large.xml; start large"
adopt_guest n1 large
! says "after 20 minutes" n1 cluster validate large || wrong "an unlimited migration counts as too slow"
on n1 cluster resource set large-machine MigrationBandwidth=1 ForceStop=true
within 60 says 'migrate to node “n2” at 1.0' n1 cluster problems
on n1 cluster offline large

step "a shutdown ends a block copy and a backup, and finishes a migration that does not converge"
start_guest n1 busy --ballast 8 --busy --hertz 100
adopt_guest n1 busy
on n1 cluster resource set busy-machine MigrationBandwidth=2 MigrationDowntimeMs=1
on n1 virsh blockcopy two vda /var/lib/libvirt/images/two.img --transient-job --wait
on n1 virsh backup-begin three /shared/backup.xml
on n1 cluster quorum votes n2 2 --yes # n2 needs quorum without n1
on n1 cluster move busy n2 --no-wait
within 60 says "guest slowed by" n1 cluster resource show busy-machine
"$lab" stop n1
expect_guest busy n2 1
expect_guest two n2 2
expect_guest three n2 2

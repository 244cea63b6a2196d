#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# A guest's definition, UEFI variables and TPM follow it, and neither virsh nor a missing libvirtd leads to a second copy.
#
#   test-guest-state.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/guests.sh
. "$here/guests.sh"

open_lab state 2 "$1"
nvram=/var/lib/libvirt/qemu/nvram/guest_VARS.fd

# mark NODE WORD: puts a word of three letters into the UEFI variables and the definition.
mark ()
{
  on "$1" sh -ec "printf $2 | dd of=$nvram conv=notrunc status=none; virsh --quiet desc guest --config $2"
}

expect_mark ()
{
  [ "$(on "$1" head --bytes 3 $nvram)" = "$2" ] || wrong "$1 lacks the UEFI variables '$2'"
  [ "$(on "$1" virsh --quiet desc guest --config)" = "$2" ] || wrong "$1 lacks the definition '$2'"
}

is_refused () { [[ "$(on "$1" virsh "${@:2}" 2>&1)" == *"The cluster manages"* ]]; }
status_has () { [[ "$(on "$1" cluster status)" == *"$2"* ]]; }
status_lacks () { ! status_has "$@"; }
is_listed () { on "$1" test -e /var/lib/cluster/guests; }
is_released () { ! is_listed "$1"; }
database_has () { on "$1" grep --recursive --quiet --text "$2" /var/lib/cluster; }

step "a stopped guest that is defined only on n2 starts on n1, with its TPM"
boot_hypervisors 2
make_cluster 2
start_guest n2 guest --tpm --nvram
on n2 virsh --quiet "destroy guest; autostart guest"
mark n2 one
on n1 cluster group create vm --template=virtual-machine --set=domain=guest
on n1 cluster online vm
expect_guest guest n1 2
expect_mark n1 one
! on n1 grep 'Successfully authored' /var/log/swtpm/libvirt/qemu/guest-swtpm.log || wrong "the guest got a new TPM"
within 30 is_defined_only_on n1 guest

step "virsh can neither start nor migrate it"
within 10 is_listed n2
is_refused n2 create /shared/guest.xml || wrong "the start was not refused"
is_refused n1 migrate --live guest qemu+ssh://n2/system || wrong "the migration was not refused"

step "neither can a second resource"
on n1 cluster group create twin --template=virtual-machine --set=domain=guest
on n1 cluster move twin n2
[[ "$(on n1 cluster online twin 2>&1)" == *"already belongs"* ]] || wrong "the second resource was not refused"
on n1 sh -ec 'cluster offline twin; cluster group delete twin --destroy --yes'
expect_guest guest n1 2

step "a copy of the guest with the same disk is reported, and starts only once it has no such disk"
on n2 sh -ec "sed '/uuid/d; s/<name>guest/<name>copy/' /shared/guest.xml >/shared/copy.xml; virsh define /shared/copy.xml"
on n1 cluster group create copy --template=virtual-machine --set=domain=copy --set=force=yes
on n1 cluster move copy n2
says "same writable disk" n1 cluster validate copy || wrong "validate misses the common disk"
says "same writable disk" n1 cluster online copy --plan || wrong "the plan misses the common disk"
refuses "is in use by" n1 cluster online copy
on n2 sh -ec 'cluster offline copy; cluster move copy n2; virsh detach-disk copy vda --config; cluster online copy'
on n1 sh -ec 'cluster offline copy; cluster group delete copy --destroy --yes'
expect_guest guest n1 2

step "a QEMU process that hangs is reported"
qemu=$(on n1 cat /run/libvirt/qemu/guest.pid)
on n1 kill -STOP "$qemu"
within 90 status_has n1 "QEMU process does not respond"
on n1 kill -CONT "$qemu"
within 30 status_lacks n1 "QEMU process does not respond"

step "it outlives its resource monitor"
on n1 systemctl kill --signal=KILL 'cluster-resource-monitor@virtual-machine*'
on n1 cluster online vm
expect_guest guest n1 2

step "changes survive a power cut, and the returning node loses its definition"
mark n1 two
within 30 database_has n2 '<description>two'
on n1 cluster cluster set Description=committed
"$lab" kill n1
within 60 on n2 cluster node confirm-down n1 --confirm=lab --yes --reason=test
expect_guest guest n2 3
expect_mark n2 two
"$lab" start n1
within 90 node_is n2 n1 up
within 60 is_defined_only_on n2 guest

step "a change to the offline guest follows it too"
on n2 cluster offline vm
[ "$(shutdowns_of guest)" = 1 ] || wrong "the guest was not shut down cleanly"
mark n2 six
on n2 cluster move vm n1
on n2 cluster online vm
expect_guest guest n1 4
expect_mark n1 six

step "a panic restarts it, and maintenance mode allows a start by hand on the owner"
on n1 virsh qemu-monitor-command guest --hmp 'o /b 0x505 1'
expect_guest guest n1 5
on n1 cluster maintenance on vm
within 10 is_released n1
on n1 virsh --quiet "destroy guest; start guest"
is_refused n2 create /shared/guest.xml || wrong "the start on the standby was not refused"
expect_guest guest n1 6

step "ending maintenance with a healthy libvirtd keeps the guest"
qemu=$(on n1 cat /run/libvirt/qemu/guest.pid)
on n1 cluster maintenance off vm
within 30 is_listed n1
on n1 cluster online vm
expect_guest guest n1 6
[ "$(on n1 cat /run/libvirt/qemu/guest.pid)" = "$qemu" ] || wrong "the guest was restarted"

step "while libvirtd hangs, its state is unknown, and it can still be stopped"
on n1 cluster maintenance on vm
within 10 is_released n1
# The end of maintenance starts a probe, a review and a check, so several calls wait for the daemon at once.
on n1 sh -ec 'cluster maintenance off vm; systemctl kill --kill-who=main --signal=STOP libvirtd'
within 60 status_has n1 "state is unknown"
group_is n1 vm online n1 || wrong "the guest counts as failed"
! says "raised signal" n1 cluster events || wrong "the resource monitor has crashed"
on n1 cluster resource set vm-machine ForceStop=true
on n1 cluster offline vm
has_no_copy n1 guest || wrong "the guest still runs"
on n1 systemctl kill --kill-who=main --signal=CONT libvirtd

step "after a migration to a host without the hook, the group is blocked"
on n1 virsh list
within 60 on n1 cluster online vm
expect_guest guest n1 7
# Otherwise a review that happens to be due stops the copy on n2.
on n1 cluster resource set vm-machine OnStrayCopy=ignore
on n2 chmod -x /etc/libvirt/hooks/qemu.d/cluster-server
on n1 virsh migrate --live guest qemu+ssh://n2/system
within 30 status_has n1 "may still run on that host"
expect_guest guest n2 7
on n2 sh -ec 'virsh destroy guest; chmod +x /etc/libvirt/hooks/qemu.d/cluster-server'
on n1 cluster resource confirm-offline vm-machine --confirm=lab --yes --reason=test
within 60 has_booted guest 8
on n1 cluster resource set vm-machine OnStrayCopy=stop

step "after a rename, it migrates under its new name"
on n1 sh -ec 'cluster move vm n1; cluster offline vm; virsh domrename guest renamed; cluster online vm; cluster move vm n2'
guest_is n2 renamed running || wrong "the guest is not on n2"
within 10 status_has n2 "renamed, 1 CPU, 32"
says "was renamed" n2 cluster validate vm || wrong "validate misses the rename"
on n2 cluster resource set vm-machine Domain=renamed
! says "was renamed" n2 cluster validate vm || wrong "validate still reports the rename"

step "deleting the group releases the guest"
on n1 cluster offline vm
on n1 cluster group delete vm --destroy --yes
within 10 is_released n1
within 10 is_released n2

step "a recreated group takes the definition from the node that has it"
start_guest n1 plain
adopt_guest n1 plain
on n1 cluster move plain n2
on n2 virsh --quiet desc plain --config newest
on n1 sh -ec 'cluster offline plain; cluster group delete plain --destroy --yes'
adopt_guest n1 plain
expect_guest plain n1 2
says newest n1 virsh desc plain || wrong "the guest has booted from an outdated definition"

step "validate and the plan find a local image that only the running guest has"
on n1 sh -ec 'truncate --size 1M /srv/local.img; virsh --quiet attach-disk plain /srv/local.img vdb --live'
within 30 says "does not exist" n2 cluster move plain n2 --plan
says "local file system" n2 cluster move plain n2 --plan || wrong "the plan does not check the source"
says "local file system" n2 cluster validate plain || wrong "validate misses the local image"
on n1 cluster offline plain

step "a VirtualDomain resource is converted without a reboot"
"$here/make-guest.sh" old
on n1 sh -e <<'END'
cluster group create old
cluster resource create before --group old --type generic-application 'CommandLine=/bin/sleep 1001'
cluster resource create after --group old --type generic-application 'CommandLine=/bin/sleep 1002'
cluster resource create machine --group old --type ocf-agent Agent=ocf:heartbeat:VirtualDomain RestartThreshold=7 \
  Parameters=config=/shared/old.xml,hypervisor=qemu:///system,force_stop=true,autoset_utilization_cpu=false
cluster resource depend machine before
cluster resource depend after machine
cluster online old
END
expect_guest old n1 1
within 60 says "The guest can run twice" n2 cluster problems
finds n1 "erases a guest's TPM" || wrong "validate does not warn"
on n1 /usr/libexec/cluster/convert-to-virtual-machine machine
! says "The guest can run twice" n1 cluster problems || wrong "the problem outlasts the conversion"
expect_guest old n1 1
converted=$(on n1 cluster resource show machine -g Type,State,RestartThreshold,DependencyExpression | xargs)
[ "$converted" = "virtual-machine online 7 before" ] || wrong "the new resource has: $converted"
[ "$(on n1 cluster resource show after -g DependencyExpression)" = machine ] || wrong "a dependency is lost"
on n1 cluster move old n2 --cold
expect_guest old n2 2

step "validate finds a VirtualDomain resource next to the converted one"
on n1 cluster offline old
on n1 cluster resource create again --group old --type ocf-agent Agent=ocf:heartbeat:VirtualDomain \
  Parameters=config=/shared/old.xml
says "control the same guest" n1 cluster validate old || wrong "validate misses the second resource"

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Guests that do not work although they have not failed: a cold backup, silent storage, failing writes and a dead uplink.
#
#   test-guest-waits.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/guests.sh
. "$here/guests.sh"
grep -w fuse /proc/filesystems >/dev/null || { echo "needs FUSE"; exit 77; }
open_lab guest-waits 2 "$1"

is_listed () { says "$1" n2 cluster problems --json; }
is_over () { answers n2 && ! is_listed "$1"; }
has_failed () { says resource-failed n1 cluster events "$1-machine"; }
# signal_storage SIGNAL NODE GUEST
signal_storage () { on "$2" systemctl kill --signal="$1" "storage-$3"; }
at_end () { for node in n1 n2; do signal_storage CONT $node '*'; done; }

shut_down () { on n1 virsh shutdown web; within 60 is_listed "cluster resource control web-machine start"; }

step "two nodes with four guests"
boot_hypervisors 2
make_cluster 2
on n1 cluster cluster set Detection=relaxed --yes
for guest in web everywhere here broken; do "$here/make-guest.sh" $guest; done
for node in n1 n2; do
  on $node sh -ec 'ip link add guests up type bridge; ip link add uplink up master guests type veth peer name switch; ip link set switch up'
done
run_guest web "s#</devices>#<interface type='bridge'><source bridge='guests'/><model type='virtio'/><rom enabled='no'/></interface>&#"
run_guest_on_fuse everywhere
run_guest_on_fuse here
run_guest_on_fuse broken
on n1 cluster resource set here-machine CompareDisks=no

step "failing writes are an outage"
signal_storage KILL n1 broken
within 60 is_listed "I/O errors from its disk vda"
on n1 sh -ec 'cluster resource set broken-machine ForceStop=yes; cluster offline broken'

step "one guest's storage falls silent on both nodes, and its quick health check misses"
on n1 cluster resource set everywhere-machine HealthCheck='/usr/bin/test ! -e /run/silent' HealthCheckInterval=1s
within 60 says passing n1 cluster resource show everywhere-machine --json
signal_storage STOP n2 everywhere
signal_storage STOP n1 everywhere
on n1 touch /run/silent
within 90 is_listed "A failover would not help"

step "meanwhile, another guest stays off after a shutdown, and only its owner may start it"
shut_down
refuses "cluster manages the guest" n2 virsh create /shared/web.xml
guest_is n1 web "shut off" || wrong "the guest was started during the backup"
on n1 virsh start web
expect_guest web n1 2
within 60 is_over "shut down outside"
shut_down
on n1 cluster resource control web-machine start node=n1 --node=n1
expect_guest web n1 3
on n1 timeout 60 sh -ec 'virsh shutdown web; until virsh domstate web | grep "shut off"; do :; done; virsh start web'
expect_guest web n1 4
! has_failed web || wrong "a shutdown counted as a failure"

step "a QEMU that a signal ends has failed"
on n1 sh -c 'xargs kill </run/libvirt/qemu/web.pid'
expect_guest web n1 5
has_failed web || wrong "the signal counted as a shutdown"

step "a guest stays while no node has an uplink, and fails if only its own node lacks its storage"
for node in n2 n1; do on $node ip link set switch down; done
signal_storage STOP n1 here
within 60 is_listed "lost its uplink"
within 90 is_listed "but another node reaches it"
within 120 eval '! group_is n1 here online'
signal_storage CONT n1 here
within 90 has_booted here 2
expect_guest web n1 5

step "it migrates when the other node has one"
on n2 ip link set switch up
within 120 group_is n2 web online n2
expect_guest web n2 5
within 60 is_over "lost its uplink"

step "the first guest continues when its storage returns"
on n1 rm /run/silent
signal_storage CONT n2 everywhere
signal_storage CONT n1 everywhere
expect_guest everywhere n1 1
within 60 is_over "A failover would not help"

step "a live move does not boot a guest that was shut down"
on n1 ip link set switch up
on n2 virsh shutdown web
within 60 is_listed "shut down outside"
refuses "start it first" n2 cluster move web n1
guest_is n2 web "shut off" || wrong "the guest was started"
on n2 cluster move web n1 --cold
expect_guest web n1 6

step "a guest that was shut down during maintenance gets no grace period"
on n1 sh -ec 'cluster maintenance on web; virsh shutdown web'
within 60 guest_is n1 web "shut off"
on n1 cluster maintenance off web
expect_guest web n1 7

step "maintenance also ends a grace period that has begun"
shut_down
on n1 sh -ec 'cluster maintenance on web; cluster maintenance off web'
expect_guest web n1 8

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Capacity with libvirt guests of 32 MiB: rebalancing, the reserve, and priority after a power cut.
#
#   test-guest-capacity.sh BUILD_DIRECTORY [--short]
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/applications.sh
. "$here/applications.sh"
# shellcheck source=tests/lab/guests.sh
. "$here/guests.sh"
open_lab room 2 "$1"

is_standby_ready () { ! says standby-failed n1 cluster problems --json; }

step "each of two nodes has room for one guest, and n1 runs two"
boot_hypervisors 2
make_cluster 2
for node in n1 n2; do on n1 cluster node set $node Capacity=memory=48; done
for guest in erp test; do
  start_guest n1 $guest
  adopt_guest n1 $guest
done
within 60 says "exceeds its capacity by 16 MiB" n2 cluster problems

if $is_long; then
  step "the plan of a cold move names a disk that the target lacks, and a full file system"
  on n2 mv /srv/test /srv/away
  within 60 says /srv/test n1 cluster move test n2 --cold --plan
  on n2 mv /srv/away /srv/test
  on n2 sh -ec 'mount --types tmpfs --options size=4k full /var/lib/libvirt; echo >/var/lib/libvirt/filler'
  within 60 says "is full" n1 cluster move test n2 --cold --plan
  # A review can see that at any time, and its finding outlasts the repair.
  for guest in erp test; do
    on n1 cluster resource probe $guest-machine
    within 60 says "standby-failed:$guest:n2" n1 cluster problems --json
  done
  on n2 umount /var/lib/libvirt
  for guest in erp test; do on n1 cluster resource probe $guest-machine; done
  within 60 is_standby_ready
fi

step "rebalancing migrates the guest that is not on hold"
on n1 cluster group hold erp
says migrate n2 cluster rebalance --plan || wrong "the plan has no migration"
on n2 cluster rebalance
on n1 cluster group release erp
expect_guest erp n1 1
expect_guest test n2 1

step "a move is refused, and a failover would lack room"
refuses "lacks 16 MiB" n1 cluster move erp n2
within 60 says "would lack 16 MiB" n2 cluster problems

step "n1 loses power, and the higher priority runs"
on n1 cluster group set erp Priority=3000
take_over erp
expect_guest erp n2 2
has_no_copy n2 test || wrong "both guests run on n2"
says "lacks 16 MiB" n2 cluster explain test || wrong "the displaced guest has no reason"

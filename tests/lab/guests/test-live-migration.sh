#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Migrates guests under Debian's libvirt: moves that succeed, fail or are interrupted, a drain, and a node's shutdown.
#
#   test-live-migration.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/guests.sh
. "$here/guests.sh"
open_lab migration 3 "$1"
# shellcheck source=tests/lab/switch.sh
. "$here/switch.sh"
at_end () { disconnect_switch; }

is_settled () { says '"migration":{}' "$2" cluster group show "$1" --json && group_is "$2" "$1" online "$2"; }

# expect_settled GUEST NODE BOOTS
expect_settled ()
{
  within 90 is_settled "$1" "$2"
  expect_guest "$@"
}

# begin_slow_move SOURCE TARGET: sets $operation. The copy would take two minutes.
begin_slow_move ()
{
  within 120 says None "$1" virsh domjobinfo large # an aborted job lasts until its target answers or times out
  operation=$(on "$1" cluster move large "$2" --no-wait)
  within 60 is_sending "$1" large
}

step "three nodes with libvirt and a fence device"
boot_hypervisors 3 --setup "$here/fence-setup.sh"
connect_switch n1 n2 n3
make_cluster 3
on n1 cluster fence create switch --agent=fence_lab
on n1 cluster fence set switch passwd=secret:switch
for node in n1 n2 n3; do
  on n1 cluster node fence-levels "$node" switch
  on "$node" virsh capabilities >/dev/null # libvirt probes QEMU when it is first used
done
start_guest n1 small --nvram
adopt_guest n1 small

step "the plan and the move name a disk that the target lacks"
on n2 mv /srv/small /srv/away
within 60 says /srv/small n1 cluster move small n2 --plan
refuses /srv/small n1 cluster move small n2
on n2 mv /srv/away /srv/small
expect_settled small n1 1

step "a move is live, unless it is asked to be cold"
on n1 cluster move small n2
expect_settled small n2 1
has_no_copy n1 small || wrong "n1 still has a copy"
on n1 cluster move small n1 --cold
expect_settled small n1 2
[ "$(shutdowns_of small)" = 1 ] || wrong "the guest was not shut down cleanly"

step "a canceled migration leaves the guest on its source"
start_guest n1 large --ballast 128
adopt_guest n1 large
on n1 cluster resource set large-machine MigrationBandwidth=1
begin_slow_move n1 n2
on n1 cluster operation cancel "$operation"
expect_settled large n1 1
has_no_copy n2 large || wrong "n2 still has a copy"

step "so does a crash of the source's clusterd"
begin_slow_move n1 n2
on n1 systemctl kill --signal=KILL --kill-who=main clusterd
expect_settled large n1 1
has_no_copy n2 large || wrong "n2 still has a copy"
within 60 are_up n1 n2 n3

step "a target that is isolated during the copy is fenced, and the guest stays"
begin_slow_move n1 n3
"$lab" cut n3
within 90 were_cut 1
expect_settled large n1 1
within 90 are_up n1 n2 n3

step "a source that is isolated during the copy is fenced, and the guests boot elsewhere"
on n1 cluster group owners small n1 n2
begin_slow_move n1 n2
"$lab" cut n1
expect_settled large n2 2
expect_settled small n2 3
were_cut 2 || wrong "n1 was not fenced"
on n2 cluster offline large
within 90 are_up n1 n2 n3

step "a drain migrates all guests"
start_guest n2 other
adopt_guest n2 other
on n2 cluster node drain n1
on n2 cluster node drain n2
expect_settled small n3 3
expect_settled other n3 1

step "so does the shutdown of a node"
on n2 cluster node resume n1
"$lab" stop n3
expect_settled small n1 3
expect_settled other n1 1

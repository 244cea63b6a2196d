#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests that "cluster adopt --guests" leaves each guest on its node and in its state.
#
#   test-adopt-guests.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/guests.sh
. "$here/guests.sh"

open_lab adoptvm 2 "$1"
boot_hypervisors 2
make_cluster 2
on n1 cluster cluster set Detection=relaxed --yes

step "a running and a stopped guest on another node, and one that the cluster already has"
start_guest n2 running
for guest in stopped known; do
  "$here/make-guest.sh" $guest
  on n2 virsh --quiet define /shared/$guest.xml
done
on n2 cluster group create older --template=virtual-machine --set=domain="$(on n2 virsh --quiet domuuid known)"
on n1 cluster adopt --guests --yes
group_is n1 running online n2
expect_guest running n2 1
group_is n1 stopped offline n2
guest_is n2 stopped "shut off"
! on n1 cluster group show known || wrong "a guest has two groups"
says "nothing to adopt" n1 cluster adopt --guests --yes

step "the stopped guest starts"
on n1 cluster online stopped
expect_guest stopped n2 1

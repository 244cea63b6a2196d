#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Release 0.3 left a guest's definition on every former owner. An upgrade removes those that nobody has edited.
#
#   test-upgrade-guests.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/guests.sh
. "$here/guests.sh"
need_lab
released=$("$here/../compat/build-release.sh" 175650d4)
open_lab upgrade-guests 3 "$1"

step "release 0.3 leaves two outdated definitions on n1, and one of them is edited there"
"$lab" up 3 --tree "$released" --setup "$here/hypervisor-setup.sh"
make_cluster 3
for guest in plain edited; do
  start_guest n1 $guest --nvram
  adopt_guest n1 $guest
  on n1 cluster move $guest n2
  on n2 virsh --quiet desc $guest --config newer
done
on n1 virsh --quiet desc edited --config rival

step "after the upgrade, only the edited definition is left, as a conflict"
stop_and_upgrade n1 n2 n3
within 60 is_defined_only_on n2 plain
within 60 says definition-conflict:edited-machine:n1 n2 cluster problems --json
! says definition-conflict:plain n2 cluster problems --json || wrong "an unedited definition is a conflict"
says rival n1 virsh desc edited || wrong "the edited definition is lost"
on n2 cluster resource control edited-machine use-saved node=n1 --node=n1
is_defined_only_on n2 edited || wrong "n1 still has the guest"
expect_guest plain n2 2
expect_guest edited n2 2

step "a guest takes its definition along"
on n1 cluster move edited n1
within 60 is_defined_only_on n1 edited
says newer n1 virsh desc edited --config || wrong "the guest has an old definition"
expect_guest edited n1 2

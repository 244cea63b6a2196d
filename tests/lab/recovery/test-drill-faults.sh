#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests drills under a PostgreSQL client: a primary, and fence devices that fail, lie or control the wrong machine.
#
#   test-drill-faults.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
command -v pg_ctlcluster >/dev/null || { echo "needs PostgreSQL: apt-get install postgresql"; exit 77; }
open_lab drills 3 "$1"
# shellcheck source=tests/lab/replicated.sh
. "$here/replicated.sh"
# shellcheck source=tests/lab/drills.sh
. "$here/drills.sh"

has_failed_check () { [[ "$(on n1 cluster drill --status --no-wait 2>&1)" == *"failed   Check"*"$1"*"is not following"* ]]; }

step "a replicated database with a client"
boot_cluster postgresql
on n1 cluster group create db --template=postgresql-replicated --set=address="$address"
on n1 cluster online db
within 120 has_new_primary n1 none
home=$successor
within 120 is_protected "$home"
within 60 streams_to "$home" 2
start_writer "$home"
for node in $(others_of "$home"); do
  within 60 on n1 cluster attribute get master-db-server --node="$node"
  ! has_run_on db "$node" || wrong "the replica on $node counts as a proven primary"
done

step "every replica becomes the primary, and no commit is lost"
drill n1 0 db
for node in $(others_of "$home"); do
  reports "done +Move db to $node: outage [0-9]"
  has_run_on db "$node" || wrong "the primary on $node is not recorded"
done
primary_is n1 "$home" || wrong "the primary is not at home"
verify_rows

step "a primary that its replicas cannot reach does not pass"
read -r walled _ <<<"$(others_of "$home")"
# The old primary's test of the port sends no data, so the switchover is allowed.
on "$walled" nft 'add table inet wall; add chain inet wall in { type filter hook input priority 0; }
  add rule inet wall in iifname != lo tcp dport 5432 tcp flags psh drop'
drill n1 0 db --no-wait
within 180 has_failed_check "$walled"
on "$walled" nft delete table inet wall
drill n1 7 --status
within 120 is_protected "$home"
verify_rows

step "a device that lies"
create_application
echo lie >"$power/mode"
fail_to_fence "still responds"
verify_rows
echo on >"$power/n3.is"

step "a device that fails"
echo fail >"$power/mode"
fail_to_fence "does not answer"
verify_rows
echo well >"$power/mode"

step "a device with swapped plugs"
on n1 cluster fence set switch Plugs=n1=n1,n2=n3,n3=n2
within 180 on n1 cluster drill --fence n3 --plan
boot=$(boot_of n3)
drill n1 7 --fence n3
[ "$(boot_of n3)" = "$boot" ] || wrong "the swapped plugs have stopped n3 too"
reports "failed +Fence n3.*n2 went down"
! was_fenced n3 || wrong "n3 counts as fenced"

step "the repaired device passes"
within 120 on n1 cluster fence set switch Plugs=
# If n2 ran the agent, it cut its own power before it could restore it.
on n2 true || on n1 fence_lab <<<$'action=on\nplug=n2\npasswd=hush'
within 180 are_up n1 n2 n3
within 180 on n1 cluster drill --fence n3 --plan
drill n1 0 --fence n3
was_fenced n3 || wrong "the fencing is not recorded"
verify_rows

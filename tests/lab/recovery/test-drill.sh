#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests a failover drill with a broken and a repaired standby, a restart of clusterd and a cancellation. Tests a fence
# drill with a device that really cuts the power, and with one that lies.
#
#   test-drill.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab drill 3 "$1"
# shellcheck source=tests/lab/promotable.sh
. "$here/promotable.sh"
# shellcheck source=tests/lab/drills.sh
. "$here/drills.sh"
group=app

is_checking () { [[ "$(on n1 cluster status)" == *"Failover drill (running)"*Check* ]]; }

step "a group that has run only on n1"
make_fenced_cluster
create_application
within 30 has_run_on app n1
explains n1 "is an untried standby" || wrong "the standby is not called untried"

step "the drill finds the broken standby, and brings the group home"
on n2 touch /etc/broken
drill n1 7 app
reports 'failed .*n2.*app-sleep'
reports 'skipped +Move app to n3'
group_is n1 app online n1 || wrong "the group is not at home"
! has_run_on app n2 || wrong "the broken standby counts as proven"

step "after the repair, every standby passes"
on n2 rm /etc/broken
drill n1 0 app
for node in n2 n3; do
  reports "done +Move app to $node: outage [0-9]"
  has_run_on app $node || wrong "the run on $node is not recorded"
done
group_is n1 app online n1 || wrong "the group is not at home"
! explains n1 untried || wrong "a proven standby is called untried"

step "the drill and its client survive a restart of clusterd"
drill n1 0 app &
client=$!
within 60 is_checking
on n1 systemctl restart clusterd
wait $client
group_is n1 app online n1 || wrong "the group is not at home"

step "a canceled drill brings the group home"
drill n1 0 app --no-wait
within 60 is_checking
drill n2 0 --cancel
drill n2 7 --status
reports canceled
group_is n1 app online n1 || wrong "the group is not at home"

step "a fence drill of the group's node"
on n2 cluster fence test switch n1
! was_fenced n1 || wrong "a status test counts as fencing"
drill n2 0 --fence n1
[ "$(cat "$power/cuts")" = n1 ] || wrong "the switch cut: $(cat "$power/cuts")"
within 30 was_fenced n1
node_is n2 n1 up || wrong "n1 was not resumed"
group_is n2 app online n1 || wrong "the group is not at home"

step "a device that lies"
echo lie >"$power/mode"
fail_to_fence "still responds"

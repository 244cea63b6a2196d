#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests a promotable clone with Debian's Stateful agent: a switchover, a restart of clusterd, a power cut, and agents that misbehave.
#
#   test-stateful.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab stateful 3 "$1"
# shellcheck source=tests/lab/promotable.sh
. "$here/promotable.sh"
need_file /usr/lib/ocf/resource.d/heartbeat/Stateful resource-agents

# Stateful with faults. The file /shared/fault.NODE.ACTION is run before that action. Each promotion and demotion is logged,
# and so is a promotion while another node has the role.
mkdir -p "$tree/usr/lib/ocf/resource.d/lab"
cat >"$tree/usr/lib/ocf/resource.d/lab/faulty" <<'END'
#!/bin/sh
agent=/usr/lib/ocf/resource.d/heartbeat/Stateful
[ "$1" != meta-data ] || { $agent meta-data | sed 's|</actions>|<action name="notify"/>&|'; exit; }
export OCF_RESKEY_state="/shared/role.$CLUSTER_NODE"
[ ! -e "/shared/fault.$CLUSTER_NODE.$1" ] || . "/shared/fault.$CLUSTER_NODE.$1"
case $1 in
  notify) echo "$CLUSTER_NODE $OCF_RESKEY_CRM_meta_notify_type-$OCF_RESKEY_CRM_meta_notify_operation" >>/shared/calls; exit 0 ;;
  promote) ! grep -l master /shared/role.* >>/shared/clashes ;;
esac
[ "$1" = monitor ] || echo "$CLUSTER_NODE $1" >>/shared/calls
exec $agent "$1"
END
chmod 755 "$tree/usr/lib/ocf/resource.d/lab/faulty"

state_file=/run/resource-agents/Stateful-state.state
state_is () { [ "$(on "$1" cat $state_file)" = "$2" ]; }
has_scores () { [ "$(on n1 cluster attribute list | grep -c "master-$1")" = 3 ]; }
# fault NODE ACTION COMMANDS: happens once.
fault () { echo "rm /shared/fault.$1.$2; $3" >"$shared/fault.$1.$2"; }
has_happened () { [ ! -e "$shared/fault.$1.$2" ]; }
all_see () { roles_are n1 "$1" "${nodes[*]}" && roles_are n2 "$1" "${nodes[*]}" && roles_are n3 "$1" "${nodes[*]}"; }
is_healthy () { has_primary n1 && all_see "$primary" && [ "$(grep -l master "$shared"/role.*)" = "$shared/role.$primary" ]; }
recovers () { within 90 is_healthy; within 60 has_scores faulty; }

step "the recipe: one primary with the address, and two replicas"
make_fenced_cluster
group=demo
follow Stateful
within 60 has_primary n1
settles_on "$primary"
within 60 has_scores state

step "a switchover"
old=$primary primary=$(other_than "$primary")
on n3 cluster promote demo "$primary"
settles_on "$primary"
state_is "$primary" master || wrong "the agent on $primary was not promoted"
state_is "$old" slave || wrong "the agent on $old was not demoted"

step "the primary keeps its role while clusterd restarts"
promoted_at=$(on "$primary" stat -c %y $state_file)
on "$primary" systemctl restart clusterd
settles_on "$primary"
[ "$(on "$primary" stat -c %y $state_file)" = "$promoted_at" ] || wrong "the agent was called"

step "a power cut: another node is promoted after fencing, and the old primary rejoins as a replica"
cut_primary
within 60 were_cut 1
within 120 are_up "${nodes[@]}"
settles_on "$primary"
state_is "$old" slave || wrong "$old is not a replica"
on n1 cluster offline demo

step "a promotable agent in a plain group is found and refused"
on n1 cluster group create plain
on n1 cluster resource create misplaced --group plain --type ocf-agent Agent=ocf:heartbeat:Stateful
[[ "$(on n1 cluster validate 2>&1 || true)" == *"--primaries=1"* ]] || wrong "validate does not find it"
[[ "$(on n1 cluster online plain 2>&1 || true)" == *"--primaries=1"* ]] || wrong "the error does not name the fix"
on n1 cluster offline plain

step "an agent that sets no score is not promoted"
group=bad
for node in "${nodes[@]}"; do
  # shellcheck disable=SC2016 # expanded by the agent
  fault "$node" start 'echo slave >$OCF_RESKEY_state; exit 0'
done
on n1 cluster group create bad --clone --primaries=1
on n1 cluster resource create faulty --group bad --type ocf-agent Agent=ocf:lab:faulty RestartThreshold=20 IsAlivePollIntervalMs=1s
on n1 cluster online bad --no-wait >/dev/null
within 60 all_see ""
within 60 explains n1 score
! grep -q promote "$shared/calls" || wrong "a node without a score was promoted"

step "a score is enough, and every instance is notified before and after the promotion"
for node in "${nodes[@]}"; do
  on n1 cluster attribute set master-faulty 5 --node="$node" --lifetime=reboot
done
recovers
calls_are () { [ "$(grep promote "$shared/calls" | cut -d' ' -f2 | xargs)" = "$1" ]; }
within 60 calls_are "pre-promote pre-promote pre-promote promote post-promote post-promote post-promote"

step "a second primary is stopped, and the first keeps its role"
first=$primary second=$(other_than "$primary")
: >"$shared/calls"
echo master >"$shared/role.$second"
within 60 grep -qx "$second start" "$shared/calls"
recovers
[ "$primary" = "$first" ] || wrong "the role has moved"

for action in promote demote notify; do
  for way in 'exit 1' 'exec sleep 471701'; do
    step "$action does this once: $way"
    target=$(other_than "$primary")
    [ $action = demote ] && node=$primary || node=$target
    within 90 on n1 cluster promote bad "$target" --dry-run
    fault "$node" $action "$way"
    [ "$way" = 'exit 1' ] || on "$node" cluster resource set faulty "${action^}TimeoutMs=3s"
    on n1 cluster promote bad "$target" || [ $action != notify ] || wrong "a notification has stopped the switchover"
    on "$node" cluster resource set faulty "${action^}TimeoutMs=60s"
    has_happened "$node" $action || wrong "$action was not called on $node"
    recovers
    ! on "$node" pgrep --full --exact 'sleep 471701' || wrong "the hung agent still runs"
  done
done
within 60 has_event n1 "'promote' action of agent"
within 60 has_event n1 "'demote' action of agent"
[ ! -s "$shared/clashes" ] || wrong "a node was promoted beside $(cat "$shared/clashes")"
were_cut 1 || wrong "a faulty agent has caused fencing"

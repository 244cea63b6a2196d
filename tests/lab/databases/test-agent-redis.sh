#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests Debian's redis agent: replication, a switchover, a crash and a power cut.
#
#   test-agent-redis.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab agent-redis 3 "$1"
# shellcheck source=tests/lab/promotable.sh
. "$here/promotable.sh"
need_file /usr/bin/redis-server redis-server
need_file /usr/lib/ocf/resource.d/heartbeat/redis resource-agents

redis () { on "$1" env REDISCLI_AUTH=CHANGE-ME redis-cli "${@:2}"; }
count_is () { [ "$(redis "$1" get count)" = "$count" ]; }

# A write to the virtual IP address must reach every node.
replicates ()
{
  local node

  settles_on "$primary"
  count=$((count + 1))
  [ "$(redis "$primary" -h "$address" incr count)" = $count ] || wrong "a replicated write was lost"
  for node in "${nodes[@]}"; do
    within 90 count_is "$node"
  done
}

step "the recipe"
make_fenced_cluster
group=cache count=0
follow redis
within 120 has_primary n1
replicates

step "a switchover"
primary=$(other_than "$primary")
on n1 cluster promote cache "$primary"
replicates

step "a replica crashes"
replica=$(other_than "$primary")
on "$replica" pkill -KILL -x redis-server
within 120 redis "$replica" ping
replicates

step "a power cut of the primary"
cut_primary
within 120 are_up "${nodes[@]}"
replicates

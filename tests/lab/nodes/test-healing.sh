#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests a booted node whose database differs from the others' while it runs a group: it gets theirs, and the group runs on.
#
#   test-healing.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab healing 3 "$1"

events_are () { [ "$(on n1 cluster events -n 500 | grep --count " $1 ")" = "$2" ]; }
is_false () { on n2 cluster database get /applications/false; }
application () { on n2 pgrep --full --exact 'sleep 471112'; }

# Databases are compared after 256 changes.
compare () { on n1 sh -c 'seq 260 | xargs -P 4 -n 1 cluster database set /applications/lab/count' >/dev/null; }

falsify ()
{
  on n2 sh -ec 'systemctl stop clusterd; runuser -u cluster -- /opt/falsify-database /var/lib/cluster; systemctl start clusterd'
  within 60 are_up n1 n2
  is_false
}

# check_healed TIMES: only with a lease is something started.
check_healed ()
{
  within 30 eval '! is_false'
  within 30 are_up n1 n2
  on n2 systemctl is-active corosync || wrong "it took itself for evicted"
  on n1 timeout 30 cluster group online other || wrong "it starts nothing"
  within 30 group_is n1 other online n2
  on n1 cluster group offline other
  [ "$(application)" = "$process" ] || wrong "the application did not run on"
  within 30 events_are database-recovered "$1"
}

step "three nodes; n2 runs a group that has been elsewhere"
install -D -t "$tree/opt" "$build/tests/database/falsify-database"
"$lab" up 3 --tree "$tree"
make_cluster 3
# With the default, the last step would leave the group running, because no other node can take it over without fencing.
on n1 cluster cluster set OnLeaseLost=terminate --yes
for group in app other; do on n1 cluster group create $group; done
on n1 cluster resource create app-sleep --group app --type generic-application "CommandLine=sleep 471112"
on n1 cluster resource create other-sleep --group other --type generic-application "CommandLine=sleep 471113"
on n1 cluster group online app
on n1 cluster group online other
compare # that is long ago: it does not come in one piece with what follows
on n1 cluster move app n2
on n1 cluster move other n2
on n1 cluster group offline other
within 30 application
process=$(application)

step "its database differs: it is healed"
falsify
compare
check_healed 1

step "of two that vote nobody knows who is right: it is said once, and who loses its vote is healed"
on n1 cluster quorum votes n3 0 --yes
within 30 has_voters n1 2
falsify
compare
within 30 events_are databases-differ 1
on n1 cluster quorum votes n2 0 --yes
check_healed 2
on n1 cluster quorum votes n2 1 --yes
on n1 cluster quorum votes n3 1 --yes
within 30 has_voters n1 3
events_are databases-differ 1 || wrong "it was said again"

step "its service begins anew without Corosync: the group ends with the lease"
on n2 sh -ec 'systemctl stop --job-mode=ignore-dependencies corosync; systemctl kill --signal KILL clusterd'
within 30 eval '! application'
step "done"

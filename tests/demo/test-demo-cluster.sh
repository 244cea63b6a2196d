#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# The demo is a cluster: it shows what it has, moves groups, and brings them up elsewhere when a node dies.
set -euo pipefail
. "${CLUSTER_SOURCE_DIR:?the source directory}/tests/demo/demo.bash"

owner_is () { [ "$(cluster -g OwnerNode group show "$1")" = "$2" ]; }
owner_is_not () { [ "$(cluster -g OwnerNode group show "$1")" != "$2" ]; }
state_is () { [ "$(cluster -g State "$1" show "$2")" = "$3" ]; }

start_demo --quiet

step "what there is"
[ "$(cluster -o name node list --no-legend | wc -l)" = 3 ] || die "not three nodes: $(cluster node list)"
[ "$(cluster -o name group list --no-legend | wc -l)" = 14 ] || die "not 14 groups: $(cluster group list)"
for group in web-shop database file-share mail dns-1 dns-2 wiki printing sessions vm-accounting vm-intranet vm-monitoring; do
  state_is group $group online || die "group $group is not online: $(cluster explain $group)"
done
state_is resource builds-runner failed || die "there is no problem to look at"
for network in office storage; do
  state_is network $network up || die "network $network: $(cluster network list)"
done
cluster events | grep 'Node “ash” is down' >/dev/null || die "no past: $(cluster events)"

step "a group is moved"
owner_is web-shop oak || die "web-shop is not where it prefers to be"
cluster move web-shop elm >/dev/null
owner_is web-shop elm || die "it did not move"

step "the status agrees with the problems on whether a group can fail over"
wiki_is () { cluster status | grep " wiki  .*  $1$"; }
cluster group depend wiki printing --start-only >/dev/null
cluster group offline printing >/dev/null
within $limit_seconds wiki_is "cannot fail over" || die "$(cluster status)"
cluster group online printing >/dev/null
within $limit_seconds wiki_is "fails over after fencing" || die "$(cluster status)"
cluster group undepend wiki printing >/dev/null

step "the forecast also covers a group that is down, for which no problem speaks of a standby"
builds_is () { cluster status | grep "^  . builds  .*  $1$"; }
for node in oak elm; do cluster node pause $node >/dev/null; done
within $limit_seconds builds_is "cannot fail over" || die "$(cluster status)"
for node in oak elm; do cluster node resume $node >/dev/null; done
within $limit_seconds builds_is "fails over after fencing" || die "$(cluster status)"
cluster status | grep " reports  *offline  on [a-z]*$" >/dev/null || die "an offline group fails over: $(cluster status)"

step "a clone switches over"
cluster promote sessions elm >/dev/null
[ "$(cluster -g Primaries group show sessions)" = elm ] || die "elm is not the primary: $(cluster explain sessions)"
[[ $(cluster status) == *"elm (primary)"* ]] || die "the status shows no primary: $(cluster status)"
cluster config export --format=1 >"$place/first.conf"
grep -q PrimaryOnly "$place/first.conf" || die "format 1 lacks the clone's settings"
[[ $(cluster config apply "$place/first.conf" --yes) == *"nothing to change"* ]] || die "the export was a change"

step "a problem is solved"
cluster resource set builds-runner --private 'CommandLine=/usr/bin/runner --all' >/dev/null
cluster resource online builds-runner --no-wait >/dev/null
within $limit_seconds state_is resource builds-runner online || die "it stays down: $(cluster explain builds-runner)"

step "a node dies, and comes back"
cluster node fence elm --yes >/dev/null
within $limit_seconds owner_is database ash || die "the database stays where nobody runs it: $(cluster explain database)"
within $limit_seconds state_is group database online || die "the database does not come up elsewhere: $(cluster explain database)"
within $limit_seconds state_is node elm up || die "the node does not come back: $(cluster events)"

step "any node gives the usage of all nodes"
has_all_usage () { [ "$(cluster node usage | grep -c '% .* 64.0.GiB')" = 3 ]; }
within $limit_seconds has_all_usage || die "usage is missing: $(cluster node usage)"

step "the node that is shown dies: another one takes its place on the bus"
cluster node fence oak --yes >/dev/null || true
within $limit_seconds owner_is_not dns-1 oak || die "dns-1 is still on the node that died: $(cluster explain dns-1)"
within $limit_seconds state_is group dns-1 online || die "dns-1 does not come up elsewhere: $(cluster explain dns-1)"

step "a node is evicted, and the others are shut down"
within $limit_seconds state_is node oak up || die "oak does not come back: $(cluster events)"
cluster node drain ash >/dev/null
cluster node evict ash --yes --confirm Demo >/dev/null
[ "$(cluster -o name node list --no-legend | wc -l)" = 2 ] || die "ash is still a node: $(cluster node list)"
cluster cluster shutdown --yes --confirm Demo >/dev/null || true
within $limit_seconds ends "$demo_process" || die "the demo goes on without a cluster"
ended=0
wait "$demo_process" || ended=$?
[ $ended = 0 ] || die "it ended with $ended: $(cat "$place/demo.log")"

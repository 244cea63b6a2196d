#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests going on without a majority, with booted machines and a switch that really cuts their power: one of two nodes loses power, its
# service is stopped, it is shut down in order; then two of three are gone at once, and an operator lets the third go on; at last
# one has more votes than the two others, and is overruled by them.
#
#   test-quorum.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab quorum 3 "$1"
# shellcheck source=tests/lab/switch.sh
. "$here/switch.sh"
at_end () { disconnect_switch; }

application="sh -c 'exec 9>>/shared/lock; flock --nonblock 9 || { hostname >>/shared/clashes; exit 1; }; exec sleep 471105'"

writes () { on "$1" cluster database set /applications/lab/value "$2" --timeout 5s; }
value_is () { [ "$(on "$1" cluster database get /applications/lab/value)" = "$2" ]; }
runs_on () { group_is "$1" app online "$2"; }
application_of () { on "$1" pgrep --full '^sleep 471105$'; }
survives () { [ "$(on "$1" cluster quorum show -g SurvivesNext)" = "$2" ]; }
corosync_is_quorate () { on "$1" corosync-quorumtool -s | grep 'Quorate: *Yes' >/dev/null; }
never_twice () { [ ! -e "$shared/clashes" ] || wrong "the application was started while it ran elsewhere: $(cat "$shared/clashes")"; }
listens () { [[ $(on "$1" cluster explain app) == *"has just started and waits for"* ]]; }
has_two_node () { on "$1" grep -q 'two_node: 1' /etc/corosync/corosync.conf; }

step "two machines, a switch, and a third one that waits"
"$lab" up 3 --tree "$tree" --setup "$here/fence-setup.sh"
connect_switch n1 n2 n3
make_cluster 2
survives n1 no || wrong "one of two is said to be enough, though nothing can cut the other one off"
on n1 cluster fence create switch --agent=fence_lab
on n1 cluster fence set switch passwd=secret:switch
on n1 cluster node fence-levels n1 switch
on n1 cluster node fence-levels n2 switch
within 30 has_two_node n1
within 30 has_two_node n2
survives n2 yes || wrong "one of two is said not to be enough"
on n1 cluster group create app TerminateTimeoutMs=2s
on n1 cluster resource create app-sleep --group app --type generic-application "CommandLine=$application"
on n1 cluster group online app
on n1 cluster move app n2
within 30 runs_on n1 n2
on n1 cluster quorum what-if n2

step "n2 loses power: n1 has it cut off, goes on alone and takes the group over; n2 comes back and catches up"
"$lab" kill n2
within 60 runs_on n1 n1
within 20 writes n1 alone
within 90 are_up n1 n2
within 30 has_voters n1 2
within 30 value_is n2 alone
within 10 were_cut 1
[[ $(on n1 cluster events --kind=fencing-started) == *n2* ]] || wrong "the events from the time without quorum are lost"

step "the other way round"
"$lab" kill n1
within 60 runs_on n2 n2
within 20 writes n2 other
within 90 are_up n1 n2
within 30 has_voters n2 2
value_is n1 other
within 10 were_cut 2

step "n1 loses power, and the switch takes longer than a lease: what n2 runs is left alone"
before=$(application_of n2)
on n2 cluster fence set switch DelayMs=13s
"$lab" kill n1
within 60 writes n2 alone
[ "$(application_of n2)" = "$before" ] || wrong "the survivor has restarted what it ran"
within 90 are_up n1 n2
within 30 has_voters n2 2
on n2 cluster fence set switch DelayMs=0
within 10 were_cut 3

step "the service of n1 is stopped, and n1 is shut down: n2 goes on, and cuts nobody off"
on n1 systemctl stop clusterd
within 20 writes n2 rest
on n1 systemctl start clusterd
within 60 are_up n1 n2
within 30 has_voters n2 2
"$lab" stop n1
within 20 writes n2 left
runs_on n2 n2 || wrong "the group is gone with the other node"
"$lab" start n1
within 60 are_up n1 n2
within 30 has_voters n2 2
were_cut 3 || wrong "a node that left in order was cut off"

step "n2 goes on alone and dies, n1 is forced; n2 is just switched on, and starts nothing"
"$lab" stop n1
within 20 writes n2 old
"$lab" kill n2
"$lab" start n1
within 60 on n1 cluster quorum force n1 --confirm=lab --yes
within 30 writes n1 new
within 60 runs_on n1 n1
"$lab" start n2
within 90 are_up n1 n2
within 30 has_voters n2 2
within 30 value_is n2 new
never_twice

step "the same, but n2 has no network: with its database put aside it decides nothing before it hears n1"
"$lab" stop n1
within 20 writes n2 overruled
on n2 systemctl mask clusterd
"$lab" kill n2
"$lab" start n1
within 60 on n1 cluster quorum force n1 --confirm=lab --yes
within 30 writes n1 overruling
within 60 runs_on n1 n1
"$lab" start n2
"$lab" cut n2
on n2 sh -ec 'cd /var/lib/cluster; mkdir overruled; mv cluster.db* cluster.mark overruled/; systemctl unmask clusterd; systemctl start --no-block clusterd'
within 30 on n2 busctl status org.cluster.Service
if writes n2 twice; then wrong "the overruled node goes on by itself"; fi
"$lab" heal n2
within 90 are_up n1 n2
within 30 has_voters n2 2
within 30 value_is n2 overruling

step "three nodes, of which two are gone at once: nothing is decided until an operator lets the third go on"
token=$(on n2 cluster node add n3 --address=10.77.1.3 --address=10.77.2.3)
on n3 cluster join --token="$token"
within 60 has_voters n1 3
within 60 are_up n1 n2 n3
echo fail >"$power/mode"
"$lab" kill n2
"$lab" kill n3
within 30 eval '! writes n1 lost'
if on n1 cluster quorum force n1; then wrong "nobody was asked"; fi
on n1 cluster quorum force n1 --confirm=lab --yes
within 30 writes n1 forced
within 60 runs_on n1 n1
on n1 cluster events -n 60 | grep quorum-forced >/dev/null || wrong "it is not on record"
[ "$(on n1 cluster quorum show -g Quorate)" = yes ] || wrong "no quorum, though it was forced"
within 30 corosync_is_quorate n1
"$lab" start n2
"$lab" start n3
within 90 are_up n1 n2 n3
within 30 has_voters n1 3
value_is n3 forced

step "n1 has three votes of five: it needs neither the others nor an operator, and Corosync counts alike"
[[ $(on n1 cluster quorum votes n1 3 2>&1) == *"has a majority of the votes by itself"* ]] || wrong "who gives the votes is not warned"
for node in n1 n2 n3; do within 30 has_voters "$node" 5; done
finds n2 "has a majority of the votes by itself" || wrong "nobody is warned"
before=$(application_of n1)
lease_ends=$((SECONDS + 16))
"$lab" kill n2
"$lab" kill n3
within 40 eval "writes n1 heavy && ((SECONDS > $lease_ends))"
corosync_is_quorate n1 || wrong "Corosync does not count the weight"
[ "$(application_of n1)" = "$before" ] || wrong "the heavy node has lost its lease"

step "n1 boots alone: it listens for the others, says so, and goes on"
"$lab" kill n1
"$lab" start n1
within 30 listens n1
within 60 runs_on n1 n1
"$lab" start n2
"$lab" start n3
within 90 are_up n1 n2 n3
within 30 value_is n3 heavy

step "n1 dies, the light ones are forced; n1 is just switched on, and starts nothing"
"$lab" kill n1
within 60 on n2 cluster quorum force n2 n3 --confirm=lab --yes
within 30 writes n2 light
within 60 group_is n2 app online
owner=$(owner_of n2 app)
before=$(application_of "$owner")
"$lab" start n1
within 90 are_up n1 n2 n3
within 30 value_is n1 light
never_twice
[ "$(application_of "$owner")" = "$before" ] || wrong "the overruled node has disturbed the application"
within 30 has_voters n2 5
on n2 cluster quorum votes n1 1
for node in n1 n2 n3; do within 30 has_voters "$node" 3; done

step "never twice"
never_twice

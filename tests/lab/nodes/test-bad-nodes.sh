#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests booted nodes that are not as they should be: a wrong clock, a full disk, an old database, a copy of a node; and a machine that
# joins while a group fails over.
#
#   test-bad-nodes.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab bad-nodes 4 "$1"

application="sh -c 'exec 9>>/shared/lock; flock --nonblock 9 || { hostname >>/shared/clashes; exit 1; }; exec sleep 471111'"
state=/var/lib/cluster

has_event () { [[ "$(on n1 cluster events -n 200)" =~ \ $1\ +$2\  ]]; }
survives () { [ "$(on n1 cluster quorum show -g SurvivesNext)" = "$1" ]; }
is_told_to_leave () { [[ "$(on "$1" cluster problems)" == *"cluster setup remove"* ]]; }
# while_stopped NODE COMMANDS
while_stopped () { on "$1" sh -ec "systemctl stop clusterd; $2; systemctl start clusterd"; }

# The service gives up a reserve at first, which is taken away, too.
fill_up ()
{
  local had_reserve=false

  ! on n2 test -e $state/cluster.reserve || had_reserve=true
  on n2 sh -c "cat /dev/zero >>$state/filler"
  on n1 cluster database set /applications/lab/large "$(head -c 45000 /dev/urandom | base64 -w 0)"
  ! $had_reserve && finds n1 'is full on node “n2”' && survives no && has_event storage-full n2
}

is_nearly_full () { [[ "$(on n1 cluster problems)" == *"is nearly full on node"*n2* ]]; }

step "three nodes, of which one has its clock an hour ahead: it is named, and ends no hold"
install -D -t "$tree/opt" "$build/tests/lab/libwrong-clock.so"
"$lab" up 4 --tree "$tree"
make_cluster 3
on n1 cluster group create app TerminateTimeoutMs=2s
on n1 cluster resource create app-sleep --group app --type generic-application "CommandLine=$application"
on n1 cluster group online app
on n1 cluster group create long
on n1 cluster group create short
on n1 cluster group hold long --until 30min
on n3 install -D /dev/stdin /run/systemd/system/clusterd.service.d/clock.conf -m 644 <<U
[Service]
Environment=LD_PRELOAD=/opt/libwrong-clock.so WRONG_CLOCK_S=3600
U
while_stopped n3 "systemctl daemon-reload"
within 30 finds n1 'clock of node “n3”'
within 30 finds n3 'clock of node “n3”'
on n1 cluster group hold short --until 3s
within 30 has_event until-reached short
! has_event until-reached long || wrong "half an hour was over at once"

step "the disk of n2 is full: all know, and go on"
while_stopped n2 "cp -a $state /var/old; mount -t tmpfs -o size=32m small $state; cp -a /var/old/. $state"
within 30 survives yes
within 60 fill_up
on n1 cluster database set /applications/lab/value kept
said=$(on n1 cluster quorum votes n3 0 --yes --json 2>&1) && wrong "a vote was taken that the full disk cannot make up for"
[[ $said == *WouldLoseQuorum* ]] || wrong "it was refused for another reason: $said"
on n2 truncate --size=-10M $state/filler
within 30 is_nearly_full
on n2 rm $state/filler
within 30 has_event storage-free n2
within 30 survives yes

step "n2 has an old database: it gets the present one"
while_stopped n2 "rm $state/cluster.db*; cp -a /var/old/cluster.db* $state"
within 30 has_event database-recovered n2
[ "$(on n2 cluster database get /applications/lab/value)" = kept ] || wrong "a write is lost"
within 30 survives yes

step "a copy of n3 with its own name and addresses claims no quorum, and its advice works"
on n1 cluster move app n3
while_stopped n3 "tar -C / -cf /shared/copy.tar .$state ./etc/corosync"
while_stopped n4 "tar -C / -xf /shared/copy.tar"
within 60 is_told_to_leave n4
[ "$(on n4 cluster quorum show -g Quorate,Votes,ExpectedVotes | xargs)" = "no 0 3" ] || wrong "$(on n4 cluster quorum show)"
on n4 cluster setup remove --confirm=lab --yes
within 60 are_up n1 n2 n3
within 30 group_is n1 app online n3

step "a copy of n3 takes its place on the network, after all services were started anew: it is left out"
on n4 systemctl stop clusterd
on n3 systemctl stop clusterd
on n3 tar -C / -c ".$state" ./etc/corosync | on n4 tar -C / -x
"$lab" cut n3
on n1 systemctl restart clusterd
on n2 systemctl restart clusterd
within 60 node_is n1 n3 unclean
for cable in 0 1; do
  # Otherwise the others learn the wrong MAC address for n4, and cannot reach it for some seconds after its reboot.
  on n4 ip address delete 10.77.$((cable + 1)).4/24 dev eth$cable
  on n4 ip link set eth$cable address 02:63:6c:00:0$cable:03
  on n4 ip address add 10.77.$((cable + 1)).3/24 dev eth$cable
done
on n4 systemctl start corosync clusterd
within 60 has_event node-copied lab
within 30 eval '! on n4 systemctl is-active corosync'
group_is n1 app blocked n3 || wrong "the boot of the copy was taken for the end of the node"
on n4 cluster setup remove --confirm=lab --yes
"$lab" kill n4
"$lab" start n4
"$lab" heal n3
on n3 systemctl start clusterd
within 60 are_up n1 n2 n3
within 30 group_is n1 app online n3

step "the copy joins as a node of its own, while n3 loses power and its group fails over"
on n1 cluster cluster set FencingPolicy=none UnfencedTakeoverDelayMs=0 --confirm=lab --yes --reason "a test"
on n1 cluster group set app AllowUnfencedTakeover=true
token=$(on n1 cluster node add n4 --address=10.77.1.4 --address=10.77.2.4)
"$lab" kill n3
on n4 cluster join --token="$token"
within 60 are_up n1 n2 n4
within 60 group_is n4 app online
[ "$(on n4 cluster database get /applications/lab/value)" = kept ] || wrong "a write is lost"
! has_event database-recovered n4 || wrong "the new node misses the database that it had as a copy"
[ ! -e "$shared/clashes" ] || wrong "the application was started while it ran elsewhere: $(cat "$shared/clashes")"
step "done"

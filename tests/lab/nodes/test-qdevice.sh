#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests two booted nodes with Corosync's own quorum device, whose server is a third machine, and a switch that cuts their power.
#
#   test-qdevice.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
for program in /usr/sbin/corosync-qdevice /usr/bin/corosync-qnetd; do
  [ -x $program ] || { echo "needs $program: apt-get install corosync-qdevice corosync-qnetd"; exit 77; }
done
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab qdevice 2 "$1"
# shellcheck source=tests/lab/switch.sh
. "$here/switch.sh"
at_end () { disconnect_switch; }

application="sh -c 'exec 9>>/shared/lock; flock --nonblock 9 || { hostname >>/shared/clashes; exit 1; }; exec sleep 471110'"
device='device {\nmodel: net\nvotes: 1\ntimeout: 3000\nsync_timeout: 9000\nnet {\nhost: 10.77.1.3\nalgorithm: ffsplit\ntls: off\n}\n}'

quorum_is () { [ "$(on "$1" cluster quorum show -g Votes,ExpectedVotes,SurvivesNext | tr '\t' ' ')" = "$2" ]; }
lease_is () { [ "$(on "$1" busctl get-property org.cluster.Service /org/cluster/Cluster org.cluster.Cluster LeaseMs)" = "u $2" ]; }

step "two nodes get a device while they run: as long as it does not vote, one of them is not enough"
"$lab" up 3 --tree "$tree" --setup "$here/fence-setup.sh"
connect_switch n1 n2
make_cluster 2
for node in n1 n2; do
  on $node sed -i "/provider:/a $device" /etc/corosync/corosync.conf
done
within 30 on n1 corosync-cfgtool -R
within 30 lease_is n2 19000
[ "$(on n2 busctl get-property org.cluster.Service /org/cluster/Cluster org.cluster.Cluster DetectionTimeMs)" = "u $((1000 + 1200 + 9000))" ] \
  || wrong "the time of detection is not token, consensus and the wait for the device"
on n1 cluster fence create switch --agent=fence_lab
on n1 cluster fence set switch passwd=secret:switch
on n1 cluster node fence-levels n1 switch
on n1 cluster node fence-levels n2 switch
on n1 cluster group create app
on n1 cluster resource create app-sleep --group app --type generic-application "CommandLine=$application"
on n1 cluster group online app
within 30 quorum_is n1 "2 3 no"
within 30 finds n1 'quorum device does not vote for node “n2”'

step "it votes"
on n3 systemctl start corosync-qnetd
on n1 systemctl start corosync-qdevice
on n2 systemctl start corosync-qdevice
within 30 quorum_is n1 "3 3 yes"
! finds n1 "quorum device" || wrong "Validate still finds fault with it"

step "n1, which would be the first to cut the other one off, reaches neither that nor the device: n2 goes on"
group_is n1 app online n1 || wrong "the group is not on n1: this tests nothing"
"$lab" partition n1 n2,n3
within 60 group_is n2 app online n2
within 10 were_cut 1
[ "$(cat "$power/cuts")" = n1 ] || wrong "n2 was cut off"
"$lab" heal-all
within 60 are_up n1 n2
[ ! -e "$shared/clashes" ] || wrong "the application was started while it ran elsewhere: $(cat "$shared/clashes")"
step "done"

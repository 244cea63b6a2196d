#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Restores two nodes with a witness from snapshots, and then moves them to another subnet.
#
#   test-restored-pair.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab restored-pair 3 "$1"
# shellcheck source=tests/lab/snapshots.sh
. "$here/snapshots.sh"

set_age () { on "$1" cluster database set /applications/lab/age "$2"; }
age_is () { [[ "$(on "$1" cluster database get /applications/lab/age)" == *"$2"* ]]; }
names_conflict () { [[ "$(on "$1" cluster problems --json)" == *"cluster quorum force n1 n2 --confirm=lab"* ]]; }
is_held_once () { [ "$({ on n1 ip -o address; on n2 ip -o address; } | grep -c " $1/")" = 1 ]; }
is_whole () { are_up n1 n2 && survives_next n1 && survives_next n2 && group_is n1 web online && is_held_once "$1"; }
# refuses TEXT ARGUMENT...
refuses ()
{
  local said

  if said=$(on n1 cluster node set-address "${@:2}" --confirm=lab 2>&1) || [[ $said != *"$1"* ]]; then
    wrong "set-address ${*:2}: $said"
  fi
}

step "two nodes and a witness"
"$lab" up 3 --tree "$tree"
make_cluster 2
add_witness_server n3
on n1 cluster group create web
within 30 on n1 cluster resource create web-ip --group web --type ip-address Address=10.77.1.100
on n1 cluster online web

step "each is saved while it is off, so each takes the other for the only voter"
for node in n1 n2; do
  set_age $node "saved-$node"
  "$lab" stop $node
  save_disk $node
  "$lab" start $node
  within 90 is_whole 10.77.1.100
done
revert n1 n2
"$lab" start n1 n2
within 90 is_whole 10.77.1.100
age_is n1 saved-n2 || wrong "the older history won"

step "a node that is rolled back to its time as the only voter does not win"
"$lab" stop n2
within 30 set_age n1 old
take_snapshot n1
"$lab" start n2
within 90 is_whole 10.77.1.100
"$lab" stop n1
within 30 set_age n2 new
revert n1
"$lab" start n1
within 60 names_conflict n1
within 60 names_conflict n2
on n2 cluster problems
is_held_once 10.77.1.100 || wrong "the address is not on exactly one node"
on n2 cluster quorum force n1 n2 --confirm=lab
within 90 is_whole 10.77.1.100
age_is n1 new || wrong "the chosen history did not win"
on n1 sh -c 'cluster database restore /var/lib/cluster/cluster.db.old-*Z --plan'

step "the site moves to another subnet"
moved=("n1=10.77.5.1,10.77.6.1" "n2=10.77.5.2,10.77.6.2")
refuses "in contact" "${moved[@]}"
on n1 cluster cluster shutdown --confirm=lab
for node in n1 n2; do within 60 eval "! on $node pgrep -x clusterd"; done
for number in 1 2 3; do
  on n$number sh -ec "ip address flush dev eth0; ip address add 10.77.5.$number/24 dev eth0
    ip address flush dev eth1; ip address add 10.77.6.$number/24 dev eth1"
done
on n2 systemctl stop corosync
on n1 systemctl start clusterd
before=$(on n1 cat /etc/corosync/corosync.conf)
refuses "NODE=ADDRESS" n1 10.77.5.1 10.77.6.1
refuses "is missing" "${moved[0]}"
refuses "twice" "${moved[@]}" "${moved[1]}"
refuses "no node" "${moved[@]}" n9=10.77.5.9
refuses "each cluster network" n1=10.77.5.1 n2=10.77.5.2
refuses banana "${moved[0]}" n2=banana,10.77.6.2
refuses 10.77.5.1 "${moved[0]}" n2=10.77.5.1,10.77.6.2
refuses 10.77.5.9 n1=10.77.5.9,10.77.6.1 "${moved[1]}"
[ "$(on n1 cat /etc/corosync/corosync.conf)" = "$before" ] || wrong "a refused command changed corosync.conf"
on n1 cluster node set-address "${moved[0]}" n2=10.77.5.22,10.77.6.22 --confirm=lab
on n1 cluster node set-address "${moved[@]}" --confirm=lab
on n1 systemctl restart clusterd
on n2 systemctl start clusterd
on n2 cluster node set-address "${moved[@]}" --confirm=lab
within 60 are_up n1 n2
on n1 cluster quorum witness server Host=10.77.5.3 "Token=$(on n3 cluster-witness-server enroll)"
on n1 cluster resource set web-ip Address=10.77.5.100
on n1 cluster online web
within 90 is_whole 10.77.5.100
for node in n1 n2; do
  within 30 on $node test ! -e /var/lib/cluster/readdressed
  ! on $node grep '10\.77\.[12]\.' /etc/corosync/corosync.conf || wrong "$node has an old address"
done
[[ "$(on n1 cluster database get /nodes/2/Addresses)" == *10.77.5.2* ]] || wrong "the database has the old address"

step "it fails over there"
on n1 cluster move web n2
"$lab" kill n2
within 90 group_is n1 web online n1
step "done"

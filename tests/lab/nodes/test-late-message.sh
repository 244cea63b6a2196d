#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# A node is isolated while it sends a message, which misses the coordinator. Corosync recovers the message and delivers
# it just before the new ring. The coordinator must not conclude that Corosync was stopped cleanly on that node.
#
#   test-late-message.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab late-message 3 "$1"

has_reported () { [[ "$(on "$coordinator" cluster events -n 1000)" == *" $1 "* ]]; }

step "three nodes, and a group on the one that passes the token to the coordinator"
"$lab" up 3 --tree "$tree"
make_cluster 3
coordinator=$(on n1 cluster cluster show -g Coordinator)
victim=n$(((${coordinator#n} + 1) % 3 + 1))
on n1 sh -ec "cluster group create web
  cluster resource create app --group=web --type=generic-application 'CommandLine=/bin/sleep 471302'
  cluster move web $victim
  cluster online web"

step "its first large message isolates it, and reaches only the third node"
on "$victim" nft "add table ip late; add set ip late cut { type inet_proto; flags dynamic; };
  add chain ip late in { type filter hook input priority 0; };
  add chain ip late out { type filter hook output priority 0; };
  add rule ip late out udp length 900-1400 add @cut { ip protocol };
  add rule ip late out udp length 900-1400 ip daddr != 10.77.1.${coordinator#n} accept;
  add rule ip late out ip protocol @cut drop; add rule ip late in ip protocol @cut drop"
! on "$victim" cluster database set /applications/lab/late "$(printf 'x%.0s' {1..700})" --timeout 3s || wrong "the node was not isolated"
within 60 has_reported node-lost
on "$coordinator" cluster database get /applications/lab/late >/dev/null || wrong "Corosync did not recover the message"
! has_reported node-away || wrong "the loss was reported as a clean stop"

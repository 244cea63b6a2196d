#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests the view from outside on two nodes: firewalls, a lost gateway and a dead switch port, with IPv4 and IPv6.
# The first switch is the gateway and the client.
#
#   test-outside.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
for program in nft busybox curl; do
  command -v $program >/dev/null || { echo "needs $program: apt-get install nftables busybox curl"; exit 77; }
done
open_lab outside 2 "$1"

switch () { ip netns exec "cl-$CLUSTER_LAB-switches" env -i PATH=/usr/sbin:/usr/bin:/bin "$@"; }
is_served_by () { [ "$(switch curl -fsS -m 1 http://10.77.1.10:8001/)" = "$1" ] && group_is n1 web online "$1"; }
has_problem () { [[ $(on n1 cluster problems --json) == *"\"$1"* ]]; }
is_well () { ! [[ $(on n1 cluster problems --json) =~ unreachable|unproven|interface-failed ]]; }
count_moves () { on n1 cluster events | grep -c 'is failing over' || true; }
expect_moves () { [ "$(count_moves)" = "$1" ] || wrong "expected $1 moves: $(on n1 cluster events)"; }
# filter NODE RULE
filter () { on "$1" nft "table inet test { chain in { type filter hook input priority 0; $2; }; }"; }
unfilter () { on "$1" nft delete table inet test; }

step "a web server with two addresses"
"$lab" up 2 --tree "$tree"
make_cluster 2
switch ip link set switch0 address 02:63:6c:00:00:c8
switch ip address add 10.77.1.200/24 dev switch0
switch ip address add fd77:1::200/64 dev switch0 nodad
for node in n1 n2; do
  on $node sh -ec "mkdir /srv/www; hostname >/srv/www/index.html; ip route replace default via 10.77.1.200
    ip address add fd77:1::${node#n}/64 dev eth0 nodad
    ip -6 route replace default via fd77:1::200"
done
on n1 cluster cluster set Detection=relaxed --yes
on n1 cluster group create web
on n1 cluster resource create ipv4 --group=web --type=ip-address Address=10.77.1.10
on n1 cluster resource create ipv6 --group=web --type=ip-address Address=fd77:1::10
on n1 cluster resource create server --group=web --type=generic-application "CommandLine=busybox httpd -f -p 8001 -h /srv/www"
on n1 cluster resource depend server ipv4
on n1 cluster resource depend server ipv6
on n1 cluster resource set server HealthCheck=http://:8001/
on n1 cluster online web
group_is n1 web online n1 || on n1 cluster move web n1
within 30 is_served_by n1
on n1 cluster drill web --yes

step "the owner's firewall drops the port"
filter n1 'tcp dport 8001 iifname eth0 drop'
within 60 is_served_by n2
step "  moved"
within 60 has_problem standby-unreachable:web:n1
on n1 cluster problems

step "a drill is refused while the standby's firewall rejects the port"
unfilter n1
filter n1 'tcp dport 8001 iifname eth0 reject'
within 60 has_problem standby-unreachable:web:n1
! on n1 cluster drill web --yes >"$tree/said" 2>&1 || wrong "the drill passed"
cat "$tree/said"
grep "cannot run it: the clients' port is closed" "$tree/said" >/dev/null || wrong "the drill does not name the cause"
within 30 is_served_by n2
within 60 has_problem standby-unreachable:web:n1
unfilter n1
within 60 is_well
expect_moves 1

step "the owner loses its IPv6 gateway, which still answers on the link"
filter n2 'ip6 saddr fd77:1::200 icmpv6 type echo-reply drop'
within 60 is_served_by n1
step "  moved"
on n1 cluster problems
unfilter n2
within 60 is_well

step "the owner's switch port forwards nothing, and keeps its carrier"
switch nft 'table bridge dead { chain in { type filter hook prerouting priority 0; iifname "n1-0" drop; }
  chain out { type filter hook postrouting priority 0; oifname "n1-0" drop; }; }'
within 60 is_served_by n2
step "  moved"
! on n1 cluster move web n1 || wrong "the group moved to the dead port"
switch nft delete table bridge dead
within 60 is_well

step "the owner loses its default route"
on n2 ip route delete default
within 60 is_served_by n1
step "  moved"
on n2 ip route add default via 10.77.1.200
within 60 is_well

step "all nodes lose the gateway"
switch ip address delete 10.77.1.200/24 dev switch0
within 60 has_problem group-unreachable:web
on n1 cluster problems
switch ip address add 10.77.1.200/24 dev switch0
within 60 is_well
is_served_by n1 || wrong "the group has moved"
expect_moves 4
step "done"

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests two plain machines with a load balancer for IPv4 and IPv6, and a server that needs fencing. The first switch is
# the gateway and the client.
#
#   test-without-quorum.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
for program in nft busybox curl; do
  command -v $program >/dev/null || { echo "needs $program: apt-get install nftables busybox curl"; exit 77; }
done
open_lab noquorum 2 "$1"

ipv4=10.77.1.10 ipv6=fd77::10
switch () { ip netns exec "cl-$CLUSTER_LAB-switches" env -i PATH=/usr/sbin:/usr/bin:/bin "$@"; }
server () { switch curl -fsS -m 1 "http://$1:8001/"; }
is_served_by () { [ "$(server $ipv4)" = "$1" ] && [ "$(server "[$ipv6]")" = "$1" ]; }
has_address () { [ -n "$(on "$1" ip address show to "${2:-$ipv4}")" ]; }
lacks_addresses () { ! has_address "$1" && ! has_address "$1" $ipv6; }
has_one_holder () { if lacks_addresses n1; then is_served_by n2; else lacks_addresses n2 && is_served_by n1; fi; }
says () { [[ $(on "$1" cluster status) == *"$2"* ]]; }
is_complete () { are_up n1 n2 && group_is n1 lb online && group_is n1 lb-addresses online && has_one_holder; }
is_owned_by () { [ "$(owner_of n1 lb-addresses) $(owner_of n2 lb-addresses)" = "$1 $1" ]; }
list_processes () { on n1 systemctl show --property=MainPID proxy ledger; on n2 systemctl show --property=MainPID proxy; }
expect_no_restart ()
{
  [ "$(list_processes)" != "$processes" ] || return 0
  on n1 cluster events --since=3min
  wrong "a server was restarted: ${processes//$'\n'/ } became $(list_processes | xargs)"
}
block ()
{
  on "$1" nft "table inet test { chain in { type filter hook input priority 0; iifname != lo udp dport 5405-5412 drop; }; }"
}
boot ()
{
  "$lab" start "$1"
  on "$1" ip address replace "fd77::${1#n}/64" dev eth0 nodad
}

step "the templates, and no other setting"
"$lab" up 2 --tree "$tree"
make_cluster 2
switch ip link set switch0 address 02:63:6c:00:00:c8
switch ip address add 10.77.1.200/24 dev switch0
switch ip address add fd77::200/64 dev switch0 nodad
for node in n1 n2; do
  on $node sh -ec "mkdir /srv/www; hostname >/srv/www/index.html
    printf '[Service]\nExecStart=/bin/busybox httpd -f -p 8001 -h /srv/www\n' >/etc/systemd/system/proxy.service
    printf '[Service]\nExecStart=/bin/sleep infinity\n' >/etc/systemd/system/ledger.service
    systemctl daemon-reload
    ip address add fd77::${node#n}/64 dev eth0 nodad"
done
on n1 sh -ec "cluster group create lb --template=load-balancer --set=address=$ipv4,$ipv6 --set=unit=proxy.service --set=check=http://:8001/
  cluster online lb
  cluster online lb-addresses
  cluster move lb-addresses n1"
within 60 says n1 "it has no default gateway"
for node in n1 n2; do on $node ip route add default via 10.77.1.200; done
says n1 "fails over without fencing" || wrong "status does not say that the addresses fail over"
on n1 sh -ec "cluster group create ledger --template=service --set=unit=ledger.service --set=address=10.77.1.11
  cluster move ledger n1
  cluster online ledger"
! on n1 cluster group set ledger FailoverWithoutQuorum=yes || wrong "a server may fail over without quorum"
within 30 is_served_by n1
processes=$(list_processes)

step "a firewall blocks the cluster's ports for longer than the lease"
for node in n1 n2; do block $node; done
within 30 says n1 "continues without quorum"
within 30 says n2 "another machine answers"
for _ in $(seq 12); do
  has_address n1 || wrong "the holder has dropped the address"
  lacks_addresses n2 || wrong "the standby has taken the address"
  sleep 1
done
for node in n1 n2; do on $node nft delete table inet test; done
within 60 is_complete
is_served_by n1 || wrong "the address has moved"
expect_no_restart

step "a firewall on the holder drops everything except ARP"
on n1 nft "table ip test { chain in { type filter hook input priority 0; iifname != lo drop; }; }"
within 60 is_served_by n2
on n1 nft delete table ip test
within 60 is_complete
within 30 is_owned_by n2
on n1 cluster move lb-addresses n1
expect_no_restart

step "the only switch reboots, and the standby's port returns first"
for node in n1 n2; do "$lab" cut $node; done
sleep 12
lacks_addresses n2 || wrong "a node without a link has taken the address"
"$lab" heal n2
within 30 is_served_by n2
"$lab" heal n1
within 30 has_one_holder
within 60 is_complete
expect_no_restart

step "the holder loses power"
within 30 is_owned_by "$(server $ipv4)"
on n1 cluster move lb-addresses n1
"$lab" kill n1
within 30 is_served_by n2
within 10 says n2 "taken over without quorum"
on n2 cluster status || true
! has_address n2 10.77.1.11 || wrong "a group that needs fencing has failed over"
! on n2 cluster group create late || wrong "the survivor has quorum"

step "the survivor's service restarts, and then the survivor loses power too"
on n2 systemctl restart clusterd
within 30 says n2 "no quorum"
is_served_by n2 || wrong "a restart of the service has dropped the addresses"
"$lab" kill n2
boot n2
on n2 ip route flush exact default
within 60 says n2 "no default gateway answers"
on n2 ip route add default via 10.77.1.200
within 30 is_served_by n2

step "the other node returns, and the addresses stay"
on n2 systemd-run --quiet --property=StandardOutput=file:/shared/addresses ip monitor address
proxy=$(process_of_service n2 proxy)
boot n1
within 120 is_complete
within 30 is_owned_by n2
is_served_by n2 || wrong "the addresses have moved"
[ "$(process_of_service n2 proxy)" = "$proxy" ] || wrong "the survivor's proxy was restarted"
[[ $(<"$shared/addresses") != *Deleted* ]] || wrong "an address was restarted"
[[ $(on n1 cluster events) != *"is in use"* ]] || wrong "a start has met a conflict"
step "done"

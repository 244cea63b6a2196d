#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests the load balancer on three nodes with neither a fence device nor a watchdog: a power cut, a node that loses only
# the cluster's traffic, and a pause. The first switch is the client.
#
#   test-without-fencing.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
for program in nft busybox curl; do
  command -v $program >/dev/null || { echo "needs $program: apt-get install nftables busybox curl"; exit 77; }
done
open_lab unfenced 3 "$1"

address=10.77.1.10
switch () { ip netns exec "cl-$CLUSTER_LAB-switches" env -i PATH=/usr/sbin:/usr/bin:/bin "$@"; }
server () { switch curl -fsS -m 1 http://$address:8001/; }
has_left () { [[ $(server) =~ ^n[123]$ && ${BASH_REMATCH[0]} != "$1" ]]; }
lacks_address () { [ -z "$(on "$1" ip address show to $address)" ]; }
# A node's /sys/class/net shows the interfaces of the host.
mac_of () { on "$1" ip -brief link show eth0 | awk '{ print $3 }'; }
is_cached () { [[ $(switch ip neighbor show $address) == *"lladdr $(mac_of "$1") "* ]]; }
is_complete () { are_up n1 n2 n3 && group_is n1 proxy online && on "$1" systemctl is-active proxy; }

step "the template, and no other setting"
"$lab" up 3 --tree "$tree"
make_cluster 3
switch ip link set switch0 address 02:63:6c:00:00:c8
switch ip address add 10.77.1.200/24 dev switch0
for node in n1 n2 n3; do
  on $node sh -ec "mkdir /srv/www; hostname >/srv/www/index.html
    printf '[Service]\nExecStart=/bin/busybox httpd -f -p 8001 -h /srv/www\n' >/etc/systemd/system/proxy.service
    systemctl daemon-reload"
done
on n1 cluster group create proxy --template=load-balancer --set=address=$address --set=unit=proxy.service \
  --set=check=http://:8001/
on n1 cluster online proxy
within 60 server
both_fail_over () { [ "$(on n1 cluster status | grep -c 'fails over without fencing')" = 2 ]; }
within 60 both_fail_over
status=$(on n1 cluster status)
echo "$status"
[[ $status == *protected-by-quorum* && $status != *"Fencing is not"* ]] || wrong "the cluster counts as unprotected"

step "a rolling restart halts at the first proxy that starts but does not serve"
serve_from ()
{
  local node

  for node in n1 n2 n3; do
    on $node sh -c "sed -i 's|-h .*|-h $1|' /etc/systemd/system/proxy.service && systemctl daemon-reload"
  done
}
list_others () { for node in n2 n3; do on $node systemctl show --property=MainPID proxy; done; }
others=$(list_others)
serve_from /srv
! on n2 cluster resource restart proxy-proxy || wrong "the restart has succeeded"
! on n2 cluster resource restart proxy-proxy || wrong "the second restart has succeeded"
[ "$(list_others)" = "$others" ] || wrong "a healthy proxy was restarted"
has_left n1 || wrong "the client is not served"
serve_from /srv/www
on n2 cluster resource restart proxy-proxy
within 60 is_complete n1

step "a power cut, and a first start while the node is dead"
victim=$(server)
"$lab" kill "$victim"
within 60 has_left "$victim"
owner=$(server)
within 30 node_is "$owner" "$victim" down
on "$owner" cluster group create late
on "$owner" cluster resource create late-address --group=late --type=ip-address Address=10.77.1.11
on "$owner" cluster online late
"$lab" start "$victim"
within 120 is_complete "$victim"

step "the owner loses the cluster's traffic, but still answers clients"
victim=$(server)
on "$victim" nft "table inet test { chain in { type filter hook input priority 0; meta l4proto udp drop; };
  chain out { type filter hook output priority 0; meta l4proto udp drop; }; }"
within 60 lacks_address "$victim"
within 60 has_left "$victim"
on "$victim" nft delete table inet test
within 120 is_complete "$victim"

step "the owner is paused, and a client learns its address again before it resumes"
victim=$(server)
mac=$(mac_of "$victim")
"$lab" freeze "$victim"
"$lab" cut "$victim"
within 60 has_left "$victim"
owner=$(server)
sleep 4 # the announcements of the start
"$lab" heal "$victim"
switch ip neighbor replace $address lladdr "$mac" dev switch0 nud stale
"$lab" thaw "$victim"
within 60 lacks_address "$victim"
within 5 is_cached "$owner"
within 120 is_complete "$victim"
is_cached "$owner" || wrong "the client has the wrong MAC address: $(switch ip neighbor show $address)"
within 10 server
[ "$(owner_of n1 proxy-addresses)" = "$owner" ] || wrong "the address has moved again"
[[ $(on n1 cluster events) != *"$address is in use"* ]] || wrong "a stale copy made a start fail"
step "done"

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests that faults which leave every resource online are listed as problems.
#
#   test-hidden-faults.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
for program in nginx redis-server; do
  command -v $program >/dev/null || { echo "needs $program: apt-get install $program"; exit 77; }
done
open_lab hidden 3 "$1"

lists () { grep -E -- "$1" <<<"$(on n1 cluster problems --json)"; }
lacks () { ! lists "$1"; }

"$lab" up 3 --tree "$tree"
make_cluster 3
on n1 cluster cluster set Detection=relaxed --yes
within 60 on n1 cluster group create web --template=web-server --set=address=10.77.1.100
within 60 on n1 cluster group create cache --template=redis-replicated --set=accept-loss=yes --set=address=10.77.1.101 --set=anonymous=yes
on n1 cluster move web n1
on n1 cluster online web cache
# n3 plays a machine outside the cluster, whose address the cluster cannot remove.
on n1 cluster resource set web-address OnStrayCopy=ignore
on n3 ip address add 10.77.1.100/24 dev eth0

step "a masked unit"
on n2 systemctl mask nginx
finds n1 masked
within 30 lists standby-failed:web:n2
on n3 systemctl mask nginx
on n2 systemctl unmask nginx
follow_remedy n1 standby-failed:web:n2
within 30 lists standby-failed:web:n3

step "a missing program, script and agent"
on n1 sh -ec 'cp /bin/sleep /opt/nap; cp /bin/true /opt/script; cd /usr/lib/ocf/resource.d/heartbeat; cp Dummy Rare'
for kind in 'generic-application CommandLine=/opt/nap 1d' 'generic-script ScriptPath=/opt/script' 'ocf-agent Agent=ocf:heartbeat:Rare'; do
  type=${kind%% *}
  on n1 cluster group create "$type"
  on n1 cluster resource create "$type-1" --group="$type" --type="$type" "${kind#* }"
  on n1 cluster move "$type" n1
  on n1 cluster online "$type"
  within 30 lists "standby-failed:$type:n2"
done

step "an agent whose probe fails"
# shellcheck disable=SC2016
on n2 sh -c 'cd /usr/lib/ocf/resource.d/heartbeat; sed "2i [ \$1 != monitor ] || exit 6" Dummy >Rare; chmod 755 Rare'
on n1 cluster resource probe ocf-agent-1 || true
within 30 lists 'exit code 6'

step "a standby without the subnet or a link"
for n in 1 2; do
  on n$n sh -ec "ip link add cl0 up type veth peer name cl1; ip link set cl1 up; ip address add 10.77.8.$n/24 dev cl0"
done
on n1 cluster group create front
on n1 cluster resource create front-1 --group=front --type=ip-address Address=10.77.8.50
on n1 cluster move front n1
on n1 cluster online front
within 30 lists standby-failed:front:n3
lacks standby-failed:front:n2
on n2 ip link set cl1 down
within 10 finds n1 'no carrier'
within 30 lists standby-failed:front:n2

step "a silent address conflict"
within 60 lists address-conflict
on n3 ip address delete 10.77.1.100/24 dev eth0

step "a firewall between the replicas"
within 60 on n1 cluster promote cache n1
within 30 lacks peer-unreachable
on n2 iptables -A INPUT -s 10.77.1.3 -p tcp --dport 6379 -j DROP
within 60 lists n3:peer-unreachable
on n2 iptables -F INPUT
within 30 lacks peer-unreachable

step "a lost replica is not taken for a closed port"
"$lab" kill n3
within 60 node_is n1 n3 unclean
sleep 15
lacks peer-unreachable || wrong "a port is blamed for the lost node"
"$lab" start n3
within 120 are_up n1 n2 n3
within 60 group_is n1 cache online

step "a full Redis, and asynchronous replication"
on n1 redis-cli config set maxmemory 1
within 30 lists n1:memory-full
on n1 redis-cli config set maxmemory 0
within 30 lacks memory-full
on n1 cluster resource set cache-server Replication=asynchronous --yes
within 60 lists :asynchronous

step "a failure without output is in the log"
! on n1 cluster move web n3 || wrong "a masked unit has started"
within 30 on n1 sh -c 'cluster resource log web-server | grep masked'

step "an acknowledged node hides no fault of the others, and stopped writes are an outage"
on n1 cluster resource set cache-server Replication=strict --yes
within 60 on n1 cluster promote cache n1
"$lab" stop n3
within 60 on n1 cluster acknowledge node-down:n3 --reason=repair
# The virtual IP address stays open. Otherwise, the group would fail over.
on n1 iptables -A INPUT ! -i lo ! -d 10.77.1.101 -p tcp --dport 6379 -j DROP
within 60 on n1 sh -c 'cluster check | grep "CRITICAL.*cache-server"'
lists n1:outage
within 60 on n1 sh -c 'cluster events | grep "problem-raised.*cache-server.*degraded on node .*n2.*n1"'

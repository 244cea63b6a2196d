#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Replicated PostgreSQL behind an external HAProxy that finds the primary by its ProbePort. Meanwhile a network is
# removed and added, and a machine is paused for 30 s.
#
#   test-cloud.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
command -v pg_ctlcluster >/dev/null || { echo "needs PostgreSQL: apt-get install postgresql"; exit 77; }
command -v haproxy >/dev/null || { echo "needs HAProxy: apt-get install haproxy"; exit 77; }
open_lab cloud 3 "$1"
# shellcheck source=tests/lab/replicated.sh
. "$here/replicated.sh"

balancer=
at_end ()
{
  [ -z "$balancer" ] || kill "$balancer" 2>/dev/null || true
  disconnect_switch
}

# status_of NODE PORT[/PATH]
status_of () { as_client curl --noproxy '*' --silent --max-time 5 --output /dev/null --write-out '%{http_code}' "http://10.77.1.${1#n}:$2" || true; }
statuses_are () { [ "$(status_of n1 "$1") $(status_of n2 "$1") $(status_of n3 "$1")" = "$2" ]; }
balancer_reaches () { [ "$(as_client env PGPASSWORD=app psql -XAtq -h 127.0.0.1 -p 6432 -U app postgres -c 'SELECT inet_server_addr()')" = "10.77.1.${1#n}" ]; }
lists () { [[ "$(on n1 cluster problems --json)" == *"$1"* ]]; }
lacks () { ! lists "$1"; }
start_times () { for node in n1 n2 n3; do sql $node "SELECT pg_postmaster_start_time()"; done; }
has_links () { [ "$(on "$1" corosync-cfgtool -s | grep --count '^LINK')" = "$2" ]; }
uses_addresses () { [ "$(on "$1" corosync-cfgtool -s | awk '$1 == "addr" { print $3 }' | xargs)" = "${*:2}" ]; }
network_is () { [ "$(on n1 cluster network show "$1" -g State)" = "$2" ]; }
has_token () { [[ "$(on "$1" corosync-cmapctl -g runtime.config.totem.token)" == *"= $2" ]]; }
refuses ()
{
  local said

  ! said=$(on n1 cluster "${@:2}" 2>&1) || wrong "accepted: ${*:2}"
  [[ $said == *"$1"* ]] || wrong "expected $1: $said"
}

step "only the primary answers 200"
boot_cluster postgresql
on n1 cluster cluster set Detection=relaxed
within 60 sql n1 "CREATE ROLE app LOGIN PASSWORD 'app'"
on n1 cluster group create db --template=postgresql-replicated --set=address="$address"
on n1 cluster online db
within 120 is_protected n1
on n1 sh -ec 'cluster group set db ProbePort=8008; cluster resource set db-address ProbePort=81'
refuses "already has the ProbePort 8008" resource set db-server ProbePort=8008
within 30 statuses_are 8008 "200 503 503"
within 30 statuses_are 81 "200 503 503"
within 30 statuses_are 8008/primary "200 503 503"
within 30 statuses_are 8008/replica "503 200 200"
within 30 statuses_are '8008/read-only?lag=1GB' "200 200 200"

step "HAProxy follows a switchover"
cat >"$rows.cfg" <<END
listen db
  bind 127.0.0.1:6432
  timeout connect 5s
  timeout client 1m
  timeout server 1m
  option httpchk
  default-server check port 8008 inter 1s on-marked-down shutdown-sessions
$(for number in 1 2 3; do echo "  server n$number 10.77.1.$number:5432"; done)
END
as_client ip link set lo up
ip netns exec "cl-$CLUSTER_LAB-switches" haproxy -q -f "$rows.cfg" &
balancer=$!
within 30 balancer_reaches n1
on n1 cluster promote db n2
within 30 statuses_are 8008 "503 200 503"
within 30 statuses_are 81 "503 200 503"
within 30 statuses_are 8008/replica "200 503 200"
within 30 balancer_reaches n2
within 120 is_protected n2

step "a port that another program has is refused, or else a problem"
refuses "Port 5432" resource set db-address ProbePort=5432
on n3 systemd-run --quiet --unit=ports --service-type=notify --property=NotifyAccess=all python3 -c '
import socket, subprocess, time
listener, bound = socket.create_server(("127.0.0.1", 8009)), socket.socket()
bound.bind(("", 8010))
subprocess.run(["systemd-notify", "--ready"])
time.sleep(600)'
refuses 'Port 8009 is in use on node “n3”' resource set db-address ProbePort=8009 --plan
refuses 'Port 8009 is in use on node “n3”' group set db ProbePort=8009
on n1 sh -ec 'cluster resource set db-address ProbePort=; cluster resource set db-address ProbePort=81'
on n1 cluster resource set db-address ProbePort=8010
within 30 lists probe-port-failed:n3
on n1 cluster resource set db-address ProbePort=
within 30 lacks probe-port-failed

step "the network in use is removed and added again, and no server restarts"
before=$(start_times)
on n1 cluster network set network-0 Metric=10
refuses "Corosync needs the first network" network remove network-0 --yes
on n1 cluster network remove network-1 --yes
for node in n1 n2 n3; do
  within 60 has_links $node 1
done
refuses "the only network" network remove network-0 --yes
refuses "Add n3=ADDRESS" network add n1=10.77.2.1 n2=10.77.2.2
refuses "listed twice" network add n1=10.77.2.1 n2=10.77.2.2 n3=10.77.1.3
refuses "is not a node and its IP address" network add n1=backup
on n1 cluster network add n1=10.77.2.1,n2=10.77.2.2 n3=10.77.2.3
within 60 network_is network-1 up
"$lab" cut n3 0
within 60 network_is network-0 partitioned
are_up n1 n2 n3 || wrong "the new network does not carry the cluster"
refuses "No other network connects all nodes" network remove network-1 --yes
"$lab" heal n3 0
within 60 network_is network-0 up

step "a network in the middle is removed, and the next one takes its place"
for number in 1 2 3; do
  on n$number sh -ec "ip address add 10.77.3.$number/24 dev \$(ip -o address show to 10.77.2.$number | cut -d ' ' -f 2)"
done
on n1 cluster network add n1=10.77.3.1 n2=10.77.3.2 n3=10.77.3.3
on n1 cluster network rename network-2 third
within 60 network_is third up
on n1 cluster network remove network-1 --yes
for node in n1 n2 n3; do
  within 60 uses_addresses $node "10.77.1.${node#n}" "10.77.3.${node#n}"
done
within 60 network_is third up

step "a network is added again at once, with another address for one node"
on n3 sh -ec "ip address add 10.77.3.33/24 dev \$(ip -o address show to 10.77.2.3 | cut -d ' ' -f 2)"
on n1 sh -ec 'cluster network remove third --yes; cluster network add n1=10.77.3.1 n2=10.77.3.2 n3=10.77.3.33'
for node in n1 n2; do
  within 60 on $node sh -c "corosync-cfgtool -n | grep -F -- '->10.77.3.33) enabled connected'"
done
[ "$(start_times)" = "$before" ] || wrong "a server was restarted"

step "with Detection=cloud, a pause of 30 s costs the primary nothing"
on n1 cluster cluster set Detection=cloud
for node in n1 n2 n3; do
  within 60 has_token $node 33100
done
within 120 is_protected n2
"$lab" freeze n2
sleep 30
"$lab" thaw n2
within 60 statuses_are 8008 "503 200 503"
within 120 is_protected n2
[ "$(start_times)" = "$before" ] || wrong "a server was restarted"

step "the answer ends with a stopped service"
on n2 systemctl stop clusterd
within 30 statuses_are 8008 "503 503 503"

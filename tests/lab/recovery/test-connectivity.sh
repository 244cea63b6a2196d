#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# A group follows the attributes that clones of ocf:pacemaker:ping and ocf:heartbeat:ethmonitor write.
#
#   test-connectivity.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
if [ ! -x /usr/lib/ocf/resource.d/pacemaker/ping ] || ! command -v ping >/dev/null; then
  echo "needs the ping agent: apt-get install pacemaker-resource-agents iputils-ping"
  exit 77
fi
open_lab connectivity 2 "$1"

# ethmonitor insists on these programs, but never runs them with link_status_only.
mkdir -p "$tree/usr/local/sbin"
for program in arping bc; do ln -s /bin/false "$tree/usr/local/sbin/$program"; done

# Each node has the gateway's address itself. Without it, a blackhole route makes the ping fail at once.
gateway () { on "$1" ip address "$2" 192.0.2.1/32 dev lo; }
attribute_is () { [ "$(on n1 cluster attribute get "$2" --node="$1")" = "$3" ]; }
runs_only_on () {
  local other=n1

  [ "$1" = n2 ] || other=n2
  group_is n1 web online "$1" && on "$1" test -e /run/web.state && ! on "$other" test -e /run/web.state
}

step "two nodes with a gateway and an uplink"
"$lab" up 2 --tree "$tree"
make_cluster 2
[ "$(on n2 cluster cluster show -g ProtocolLevel)" -ge 3 ] || wrong "a new cluster is not at level 3"
for node in n1 n2; do
  on $node sh -ec 'ip route add blackhole 192.0.2.0/24
    ip link add uplink type veth peer name switch; ip link set switch up; ip link set uplink up'
  gateway $node add
done
on n1 cluster group create connectivity --clone
on n1 cluster resource create gateway --group=connectivity --type=ocf-agent Agent=ocf:pacemaker:ping IsAlivePollIntervalMs=1000 \
  Parameters=host_list=192.0.2.1,attempts=1,dampen=1s
on n1 cluster resource create link --group=connectivity --type=ocf-agent Agent=ocf:heartbeat:ethmonitor IsAlivePollIntervalMs=1000 \
  Parameters=interface=uplink,link_status_only=true,repeat_count=1
on n1 cluster online connectivity
on n1 cluster group create web
on n1 cluster resource create server --group=web --type=ocf-agent Agent=ocf:heartbeat:Dummy Parameters=state=/run/web.state
for node in n1 n2; do
  within 60 attribute_is $node pingd 1
  within 60 attribute_is $node ethmonitor-uplink 1
done
on n1 cluster group set web 'PlacementRules=require pingd > 0, require ethmonitor-uplink = 1'
on n1 cluster online web --no-wait
within 60 group_is n1 web online
first=$(owner_of n1 web) second=n1
[ "$first" = n2 ] || second=n2

step "the owner loses the gateway"
gateway "$first" del
within 60 runs_only_on "$second"
said=$(on n1 cluster explain web --verbose)
[[ $said == *'require pingd > 0'* ]] || wrong "explain does not name the rule: $said"

step "the other node loses its link, so no node is left"
on "$second" ip link set switch down
within 60 group_is n1 web blocked
on "$second" test ! -e /run/web.state || wrong "the group still runs"
within 60 group_is n1 connectivity online

step "the gateway returns"
gateway "$first" add
within 60 runs_only_on "$first"

step "what one node writes, the other reads at once"
for value in 1 2 3 4 5; do
  on n1 cluster attribute set turn $value --node=n2 --lifetime=private >/dev/null
  [ "$(on n2 cluster attribute get turn --node=n2)" = $value ] || wrong "n2 read an old value"
  on n2 cluster attribute set turn back --node=n2 --lifetime=private >/dev/null
  [ "$(on n1 cluster attribute get turn --node=n2)" = back ] || wrong "n1 read an old value"
done

step "a flood of writes to an attribute that a rule reads moves nothing"
on n1 cluster group set web 'PlacementRules=require pingd > 0, prefer highest load'
on n2 /usr/bin/python3 -c '
from gi.repository import Gio, GLib
bus = Gio.bus_get_sync(Gio.BusType.SYSTEM)
for value in range(1, 201):
    bus.call_sync("org.cluster.Service", "/org/cluster/Cluster", "org.cluster.Cluster", "SetAttribute",
                  GLib.Variant("(sssa{sv})", ("n2", "load", str(value), {"lifetime": GLib.Variant("s", "reboot")})), None, 0, -1)'
attribute_is n2 load 200 || wrong "the last write was lost"
[ "$(on n1 cluster events -n 1000 | grep -c '“load”')" -lt 100 ] || wrong "the event log was flooded"
runs_only_on "$first" || wrong "the group has moved"

step "the agents delete their attributes when they stop"
on n1 cluster offline connectivity
within 60 attribute_is "$first" pingd ''
within 60 group_is n1 web blocked

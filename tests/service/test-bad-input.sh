#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# What people and programs get wrong: each is refused with the reason, and the service lives.
set -euo pipefail
source_dir=${CLUSTER_SOURCE_DIR:?the source directory}
. "$source_dir/tests/service/service.bash"

start_one_node
adopt_service

step "names"
cluster group create 'Büro → 事務所 🗄' >/dev/null
cluster group rename 'Büro → 事務所 🗄' 'web server' >/dev/null
refused 'name' cluster group create 'a/b'
refused 'name' cluster group create '   '
refused '255' cluster group create "$(printf 'x%.0s' {1..300})"
refused 'already' cluster group create 'web server'

step "types and properties"
refused 'no-such-type' cluster resource create a --group 'web server' --type no-such-type
cluster resource create a --group 'web server' --type generic-application 'CommandLine=sleep 1000001' >/dev/null
cluster resource create b --group 'web server' --type generic-application 'CommandLine=sleep 1000001' >/dev/null
cluster resource create c --group 'web server' --type generic-application 'CommandLine=sleep 1000001' >/dev/null
refused 'RestartAction' cluster resource set a RestartAction=perhaps
refused 'NoSuch' cluster resource set a NoSuch=1
cluster resource create incomplete --group 'web server' --type generic-application >/dev/null
refused 'CommandLine' cluster resource online incomplete
cluster resource delete --yes incomplete >/dev/null

step "large values"
large=$(head -c 100000 /dev/zero | tr '\0' x)
refused 'the limit is 32768' cluster resource set a "CommandLine=$large"
refused 'longer than 255 bytes' cluster group rename 'web server' "$large"
head -c 1100000 /dev/zero | tr '\0' x >"$place/large"
refused '1048576' "$CLUSTER_SOURCE_DIR/tests/service/set-large.py" "$DBUS_SYSTEM_BUS_ADDRESS" "$place/large"

step "calls that would occupy the service"
/usr/bin/python3 "$source_dir/tests/service/call-limits.py" "$DBUS_SYSTEM_BUS_ADDRESS"

step "dependencies"
cluster resource depend b a >/dev/null
cluster resource depend c b >/dev/null
refused 'a → c → b → a' cluster resource depend a c
refused 'a → a' cluster resource depend a a
resource=$(busctl --address="$DBUS_SYSTEM_BUS_ADDRESS" call org.cluster.Service /org/cluster/Cluster org.cluster.Cluster Find ss resource a | cut -d'"' -f2)
expression=$(printf 'n%d & ' {1..10000})b
refused '1000' busctl --address="$DBUS_SYSTEM_BUS_ADDRESS" call org.cluster.Service "$resource" org.cluster.Resource SetDependencyExpression 'sa{sv}' "$expression" 0
refused 'byte' busctl --address="$DBUS_SYSTEM_BUS_ADDRESS" call org.cluster.Service "$resource" org.cluster.Resource SetDependencyExpression 'sa{sv}' 'b & (c |' 0

step "two at once"
if "$clusterd" --standalone --bus-address "$DBUS_SYSTEM_BUS_ADDRESS" --state-dir "$place/state" --run-dir "$place/run" >"$place/second.log" 2>&1; then
  die "a second service started"
fi
grep -q "$service" "$place/second.log" || die "the second service does not say who is in its way: $(cat "$place/second.log")"
mkdir "$place/state2"
! "$clusterd" --standalone --bus-address "$DBUS_SYSTEM_BUS_ADDRESS" --state-dir "$place/state2" --run-dir "$place/run2" \
  --resource-type-dir "$place/types" >"$place/second.log" 2>&1 || die "a second service took the name"

step "alive"
kill -0 "$service" || die "the service died"
cluster online 'web server' >/dev/null || die "the group does not come online"

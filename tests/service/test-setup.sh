#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# A machine that belongs to no cluster: the Setup object alone, what it refuses, and how the service ends to begin anew.
set -euo pipefail
source_dir=${CLUSTER_SOURCE_DIR:?the source directory}
. "$source_dir/tests/service/service.bash"

address=$(ip -4 -o address show scope global up | sed -n '1s/.* inet \([0-9.]*\)\/.*/\1/p')
[ -n "$address" ] || { echo "skipped: this machine has no address but 127.0.0.1"; exit 77; }

start_bus
mkdir "$place/corosync"

# In place of systemctl and Corosync.
cat >"$place/control" <<'C'
#!/bin/sh
case $1 in version) echo "Corosync Cluster Engine, version '3.1.7'" ;; esac
C
chmod +x "$place/control"
"$build/service/helpers/cluster-setup" --user "$(id -un)" --socket "$place/setup" --corosync-dir "$place/corosync" --state-dir "$place/state" --control "$place/control" &
is_listening () { [ -n "$(ss --no-header --unix --listening src "$place/setup")" ]; }
within "$limit_seconds" is_listening || die "cluster-setup does not listen"

start_unconfigured ()
{
  "$clusterd" --bus-address "$DBUS_SYSTEM_BUS_ADDRESS" --state-dir "$place/state" --run-dir "$place/run" --resource-type-dir "$place/types" \
    --setup-socket "$place/setup" >>"$place/clusterd.log" 2>&1 &
  service=$!
  gdbus wait --address "$DBUS_SYSTEM_BUS_ADDRESS" --timeout "$limit_seconds" org.cluster.Service || die "clusterd does not start"
}

setup () { gdbus call --address "$DBUS_SYSTEM_BUS_ADDRESS" --dest org.cluster.Service --object-path /org/cluster/Setup --method "org.cluster.Setup.$1" "${@:2}"; }

step "there is no cluster, and everything says so"
start_unconfigured
[ "$(cluster setup show -g State)" = none ] || die "the state is $(cluster setup show -g State)"
refused 'not belong to a cluster' cluster group create web
refused 'not belong to a cluster' cluster setup remove --confirm=x
cluster setup check "addresses:as=$address" | tee /dev/stderr | grep -v error >/dev/null

step "what cannot work is refused before anything is changed"
refused 'network: ' cluster create Finance --address=192.0.2.77
refused 'network: ' cluster create Finance
refused 'name: ' cluster create '' "--address=$address"
refused 'name: ' cluster join no-such-host.invalid
refused 'token' cluster join --token=nonsense
refused 'version 7.0.0 at protocol level 99' cluster join --token="$("$source_dir/tests/service/make-token.py" 99 7.0.0 "$address")"
refused 'at least level 6' cluster join --token="$("$source_dir/tests/service/make-token.py" 5 0.4.0 "$address")"
refused 'dry run' setup Create Finance '{}' "{'plan': <true>}"
refused 'FencingPolicy' setup Create Finance "{'FencingPolicy': <'none'>}" '{}'
[ -z "$(find "$place/corosync" "$place/state" -mindepth 1 -not -name '.*')" ] || die "something was written: $(ls "$place/corosync" "$place/state")"

step "a cluster is made: the caller has its answer, and the service ends to begin anew"
setup Create Finance "{'addresses': <['$address']>, 'node': <'fin-a'>}" '{}' >/dev/null
ended=0
wait "$service" || ended=$?
[ "$ended" = 4 ] || die "clusterd ended with $ended"
grep -q '^Name=Finance$' "$place/state/node.conf" || die "node.conf: $(cat "$place/state/node.conf")"

step "what says that it is a node is damaged: it says so, and the machine can be made free"
echo nonsense >"$place/state/node.conf"
start_unconfigured
[ "$(cluster setup show -g State)" = configured ] || die "the state is $(cluster setup show -g State)"
refused 'already' cluster create Finance "--address=$address"
setup Remove '{}' >/dev/null
wait "$service" || ended=$?
{ [ ! -e "$place/state/node.conf" ] && [ ! -e "$place/corosync/authkey" ]; } || die "something is left"

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Checks what an installation brings beside programs: units that systemd takes, XML that parses, a bus policy that lets
# every interface of the contract through, polkit actions and rules that say what they should.
#
#   check-data.sh BUILD_DIRECTORY SOURCE_DIRECTORY
set -euo pipefail

build=$(readlink -f "$1")
source=$(readlink -f "$2")
failed=0
place=$(mktemp -d)
trap 'rm -rf "$place"' EXIT

wrong () { echo "$*"; failed=1; }

xmllint --noout --nonet "$build/data/org.cluster.policy" "$source/data/org.cluster.Service.conf" || failed=1

# The units, with stand-ins for the programs they start, in a root of their own.
mkdir -p "$place/etc/systemd/system"
cp "$build"/data/*.service "$build"/data/*.socket "$build"/data/*.timer "$place/etc/systemd/system"
for unit in "$build"/data/*.service; do
  program=$(sed -n 's/^Exec\(Start\|Stop\)=\([^ ]*\).*/\2/p' "$unit" | sed -n 1p)
  install -D -m 755 /bin/true "$place$program"
done
install -D -m 755 /bin/true "$place/usr/bin/rm"
mkdir -p "$place/usr/lib/systemd"
cp -a /lib/systemd/system "$place/usr/lib/systemd/system"
output=$(SYSTEMD_LOG_LEVEL=warning systemd-analyze verify --man=no --root="$place" clusterd.service \
  cluster-alert@1.service cluster-alert.socket cluster-leave.service cluster-metrics.service cluster-metrics.timer cluster-observer.service cluster-probe.service cluster-probe.socket cluster-witness-server.service cluster-witness-server.socket \
  cluster-fence@1.service cluster-fence.socket cluster-resource-monitor@1.service cluster-setup.service cluster-setup.socket cluster-shutdown.service cluster-update.service cluster-witness@1.service cluster-witness.socket 2>&1) || wrong "systemd refuses a unit: $output"
if grep -E 'cluster.*(Unknown|Failed to parse|Invalid)' <<<"$output"; then
  failed=1
fi

grep -q '^After=.*remote-fs-pre\.target' "$build/data/clusterd.service" || wrong "clusterd.service: does not wait for disks on the network"
! grep '^After=.*remote-fs\.target' "$build/data/clusterd.service" || wrong "clusterd.service: waits for mounts of the cluster's own exports"
for unit in cluster-fence@ cluster-watchdog cluster-witness@; do
  ! grep -E '^(ProtectClock|PrivateDevices|DeviceAllow)=' "$build/data/$unit.service" || wrong "$unit.service: is kept from its devices"
done

for file in "$source"/introspection/org.cluster.*.xml; do
  interface=$(basename "$file" .xml)
  # What clusterd and its monitors say to each other never passes the bus.
  [[ $interface != *Monitor* ]] || continue
  grep -q "send_interface=\"$interface\"" "$source/data/org.cluster.Service.conf" \
    || wrong "org.cluster.Service.conf: does not let $interface through"
done

if grep -q '<deny send_destination' "$source/data/org.cluster.Service.conf"; then
  wrong "org.cluster.Service.conf: a deny by destination keeps signals away from the service too"
fi

actions=$(xmllint --nonet --xpath '//action/@id' "$build/data/org.cluster.policy" | sed 's/.*"\(.*\)"/\1/' | sort | xargs)
[ "$actions" = "org.cluster.administer org.cluster.configure org.cluster.database org.cluster.force org.cluster.operate org.cluster.view" ] \
  || wrong "org.cluster.policy: has the actions $actions"
for action in $actions; do
  owner=$(xmllint --nonet --xpath "string(//action[@id='$action']/annotate[@key='org.freedesktop.policykit.owner'])" \
    "$build/data/org.cluster.policy")
  [ "$owner" = unix-user:cluster ] || wrong "$action: belongs to '$owner', so clusterd may not ask about it"
done

systemd-sysusers --dry-run "$build/data/cluster-sysusers.conf" >/dev/null 2>&1 || wrong "cluster-sysusers.conf: is refused"

[ $failed = 0 ] && echo "all in order"
exit $failed

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests that ordinary commands of the operating system keep working: restarts by a person or a package, a stop of
# Corosync, and a shutdown while clusterd is stopped.
#
#   test-operating-system.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab system 2 "$1"

# unit NAME LINE...
unit () { printf '%s\n' "${@:2}" >"$tree/etc/systemd/system/$1"; }
resource () { on n1 cluster resource create "$1" --group "$2" --type generic-service "ServiceName=$1" "${@:3}"; }
failures () { on n1 cluster events "$1" | grep -c resource-failed || true; }
has_failed () { [ "$(failures "$1")" -gt "${2:-0}" ]; }
is_active () { on "$1" systemctl is-active --quiet "$2"; }
is_listed () { [[ $(on n1 cluster problems) == *"$1"* ]]; }
is_settled () { is_active n1 "$1" && group_is n1 "$2" online n1 && ! is_listed "$1"; }
# shellcheck disable=SC2016
lease_is_over () { on "$1" awk '{ getline uptime <"/proc/uptime"; exit !(uptime * 1e6 > $1 + 3e6) }' /run/cluster/lease; }
is_replaced () { [[ $(process_of_service n1 "$1") != @(0|"$2") ]]; }
open_gate () { on "$1" timeout 60 sh -c 'rm /run/slow; : >/run/gate'; }
never_failed () { ! has_failed "$1" || wrong "$1 has failed: $(on n1 cluster events "$1")"; }

mkdir -p "$tree/etc/systemd/system"
idle='ExecStart=/bin/sleep infinity'
gate="ExecStartPre=/bin/sh -c '[ -p /run/gate ] || mkfifo /run/gate; [ ! -e /run/slow ] || cat /run/gate'"
unit back.service '[Service]' "$idle" "$gate" "ExecStop=/bin/sh -c 'echo back >>/shared/stops'" '[Install]' WantedBy=multi-user.target
unit front.service '[Service]' "$idle" "ExecStop=/bin/sh -c 'sleep 1; echo front >>/shared/stops'"
unit db.service '[Unit]' Wants=db@main.service StartLimitIntervalSec=0 '[Service]' Type=oneshot ExecStart=/bin/true RemainAfterExit=yes
unit db@.service '[Unit]' PartOf=db.service Before=db.service StartLimitIntervalSec=0 '[Service]' "$idle"
unit picky.service '[Service]' "ExecStart=/bin/sh -c '[ ! -e /run/early-typo ] || exit 1; [ -e /run/late-typo ] || exec sleep infinity; sleep 2; exit 1'" 'ExecStartPre=/usr/bin/test ! -e /run/typo'
unit engine.service '[Service]' "$idle"
unit bound.service '[Unit]' BindsTo=engine.service After=engine.service '[Service]' "$idle"
unit proxy.service '[Service]' "$idle"
unit flaky.service '[Unit]' StartLimitIntervalSec=0 '[Service]' "$idle" Restart=always 'ExecStartPre=/usr/bin/test ! -e /run/broken'
"$lab" up 2 --tree "$tree"
make_cluster 2
on n1 cluster group create apps
resource back apps
resource front apps
resource db apps StopGraceMs=60000
on n1 cluster resource depend front back
on n1 cluster group create other
resource flaky other RestartThreshold=100 StopGraceMs=5s
resource bound other
on n1 cluster group create proxies --clone
resource proxy proxies
for group in apps other; do on n1 cluster move $group n1; done
on n1 cluster online apps other proxies

step "restarts succeed and are no failures, also of a clone and of units that belong together"
front=$(process_of_service n1 front)
for _ in 1 2 3 4 5 6 7; do on n1 systemctl restart db proxy; on n1 systemctl restart db@main; on n2 systemctl restart proxy; done
on n1 sh -c 'systemctl stop db; sleep 1; systemctl start db'
within 60 is_settled db apps

step "a unit stays stopped beyond PendingTimeoutMs and an unrelated run of dpkg, until the listed command starts it"
on n1 cluster resource set back PendingTimeoutMs=5s
on n1 systemctl stop back
within 60 is_listed "cluster resource control back start"
on n1 python3 - library --seconds 6 <"$here/replace-server.py"
sleep 6
! is_active n1 back || wrong "the unit was started during the backup"
on n1 cluster resource set back PendingTimeoutMs=3min
on n1 cluster resource control back start --node=n1
within 60 is_settled back apps

step "an address leaves an instance that was stopped"
on n1 cluster group create vip --template=address --set=address=10.77.1.100
on n1 cluster group depend vip proxies --same-node
on n1 sh -ec 'cluster move vip n1; cluster online vip; systemctl stop proxy'
within 60 group_is n1 vip online n2
! is_active n1 proxy || wrong "the instance was started"
on n1 sh -ec 'systemctl start proxy; cluster offline vip'

step "a slow restart is an outage while it lasts"
on n1 sh -c 'touch /run/slow; systemctl --no-block restart back'
within 60 is_listed "'back.service' is activating"
open_gate n1
within 60 is_settled back apps

step "a restart that fails, at once or soon, waits for its repair beside healthy units"
resource picky apps
on n1 cluster resource online picky
within 60 is_settled picky apps
for typo in typo early-typo late-typo; do
  on n1 sh -c "touch /run/$typo; systemctl --no-block restart picky"
  within 60 is_listed "'picky.service' was restarted outside the cluster, and failed to start"
  sleep 6
  on n1 sh -ec "rm /run/$typo; cluster resource control picky start --node=n1"
  within 60 is_settled picky apps
done
never_failed picky
on n1 sh -ec 'cluster resource offline picky; cluster resource delete picky --yes'

step "without such units, it fails over"
on n1 cluster group create alone
resource picky alone
on n1 sh -ec 'cluster move alone n1; cluster online alone; touch /run/late-typo; systemctl --no-block restart picky'
within 60 group_is n1 alone online n2
on n1 cluster offline alone

step "a package starts a disabled unit that it has stopped"
on n1 bash -e <<'END'
rm -f /usr/sbin/policy-rc.d
mkdir -p /tmp/back/DEBIAN && cd /tmp/back/DEBIAN
printf '%s\n' 'Package: back' 'Version: 1' 'Architecture: all' 'Maintainer: Lab <lab@example.org>' 'Description: test' >control
printf '%s\n' '#!/bin/sh -e' 'deb-systemd-invoke stop back.service' 'sleep 7' '! systemctl is-active back' >preinst
printf '%s\n' '#!/bin/sh -e' 'deb-systemd-invoke start back.service' >postinst
chmod +x preinst postinst
dpkg-deb --build /tmp/back && dpkg --install /tmp/back.deb
END
within 60 is_settled back apps
on n1 dpkg-reconfigure --frontend=noninteractive back
within 60 is_settled back apps
for name in back db proxy; do never_failed $name; done
[ "$(process_of_service n1 front)" = "$front" ] || wrong "a dependent was restarted"

step "a stop for a failed dependency or beyond an explicit StopGraceMs, a crash, and a failed restart are failures"
on n1 systemctl kill --signal=KILL engine
within 60 has_failed bound
within 60 is_settled bound other
on n1 systemctl stop flaky
within 60 has_failed flaky
within 60 is_settled flaky other
count=$(failures flaky)
on n1 systemctl kill --signal=KILL flaky
within 60 has_failed flaky "$count"
within 60 is_settled flaky other
count=$(failures flaky)
on n1 sh -c 'touch /run/broken; systemctl --no-block restart flaky'
within 60 has_failed flaky "$count"
on n1 rm /run/broken
on n1 cluster offline other

step "on a standby without guards, the command succeeds and its copy is stopped afterwards"
lift_guards n2
on n2 touch /run/slow
on n2 systemctl restart back &
restart=$!
within 60 on n2 test -p /run/gate
on n1 cluster resource probe back --no-wait
within 60 eval 'on n1 cluster events back | grep stray'
open_gate n2
wait $restart || wrong "the restart was canceled"
within 60 eval '! is_active n2 back'

# leaves_cleanly NODE OTHER UNIT...
leaves_cleanly ()
{
  rm -f "$shared/stops"
  on "$1" systemctl stop "${@:3}"
  [ "$(xargs <"$shared/stops")" = "front back" ] || wrong "stopping ${*:3} stopped: $(xargs <"$shared/stops")"
  within 60 group_is "$2" apps online "$2"
  within 60 node_is "$2" "$1" down
}

step "a restart of Corosync stops nothing, and a stop moves the groups first"
front=$(process_of_service n1 front)
on n1 systemctl restart corosync
within 60 is_settled front apps
[ "$(process_of_service n1 front)" = "$front" ] || wrong "a restart of Corosync restarted a resource"
leaves_cleanly n1 n2 corosync
on n1 systemctl start corosync
within 60 node_is n2 n1 up

step "it does so too if clusterd is stopped before Corosync, or together with it"
on n2 systemctl stop clusterd
leaves_cleanly n2 n1 corosync
for units in "clusterd corosync" "corosync clusterd"; do
  ! is_active n2 clusterd || wrong "clusterd was started again"
  on n2 systemctl start corosync clusterd
  within 60 node_is n1 n2 up
  on n1 cluster move apps n2
  # shellcheck disable=SC2086
  leaves_cleanly n2 n1 $units
done
on n2 systemctl start corosync clusterd
within 60 node_is n1 n2 up

step "clusterd stops units in order when the package is removed"
rm "$shared/stops"
on n1 sh -ec 'touch /run/cluster/stop-resources; timeout 50 systemctl stop clusterd'
[ "$(xargs <"$shared/stops")" = "front back" ] || wrong "the removal stopped: $(xargs <"$shared/stops")"
on n1 systemctl start clusterd
within 60 node_is n2 n1 up
on n1 cluster move apps n1

step "without quorum, one of two nodes restarts a failed resource"
"$lab" kill n2
within 60 is_listed "no quorum"
within 60 lease_is_over n1
front=$(process_of_service n1 front)
on n1 kill -KILL "$front"
within 60 is_replaced front "$front"
"$lab" start n2
within 60 node_is n1 n2 up
within 60 is_settled front apps

step "a shutdown while clusterd is stopped stops the resources in order, and the node leaves cleanly"
on n1 systemctl stop clusterd
rm "$shared/stops"
"$lab" stop n1
[ "$(xargs <"$shared/stops")" = "front back" ] || wrong "the shutdown stopped: $(xargs <"$shared/stops")"
within 60 group_is n2 apps online n2
within 60 node_is n2 n1 down

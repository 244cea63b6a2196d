#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests on one booted machine what needs the real systemd: units that belong together, daemon-reexec, and a shutdown.
# Also runs the metadata of every installed OCF and fence agent through the product.
#
#   test-units.sh BUILD_DIRECTORY
set -euo pipefail

[ -x /usr/lib/ocf/resource.d/heartbeat/Filesystem ] || { echo "the package resource-agents is not installed"; exit 77; }
here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab units 1 "$1"

# unit NAME LINE...
unit () { printf '%s\n' "${@:2}" >"$tree/etc/systemd/system/$1"; }
resource () { on n1 cluster resource create "$1" --group apps --type generic-service "ServiceName=$2" RestartThreshold=100; }
is_active () { on n1 systemctl is-active --quiet "$1"; }
is_online () { [ "$(on n1 cluster resource show "$1" -g State)" = online ]; }
has_process () { on n1 pgrep --full "$1" >/dev/null; }
open_gate () { on n1 timeout 60 sh -c ": >/run/$1"; }

# offline_stops RESOURCE UNIT...
offline_stops ()
{
  local name

  for name in "${@:2}"; do is_active "$name" || wrong "$name is not active"; done
  on n1 cluster offline "$1"
  for name in "${@:2}"; do
    [[ $(on n1 systemctl show -P ActiveState "$name") =~ ^(inactive|failed)$ ]] || wrong "$1 is offline, and $name still runs"
  done
}

# restarts_after_kill RESOURCE UNIT [SIGNAL]
restarts_after_kill ()
{
  local before

  before=$(process_of_service n1 "$2")
  on n1 systemctl kill --signal="${3:-KILL}" "$2"
  within 60 is_another_process n1 "$2" "$before"
  within 60 is_online "$1"
}

mkdir -p "$tree/etc/systemd/system/multi-user.target.wants" "$tree/srv/net"
idle='ExecStart=/bin/sleep infinity'
unit db.service '[Unit]' 'Wants=db@main.service' '[Service]' Type=oneshot ExecStart=/bin/true RemainAfterExit=yes
unit db@.service '[Unit]' PartOf=db.service Before=db.service '[Service]' "$idle" ExecStartPre=-/usr/bin/mkfifo\ /run/gate \
  "ExecStop=/bin/sh -c '[ ! -e /run/slow ] || { touch /run/stopping; cat /run/gate; touch /run/saved; }'"
unit empty.service '[Service]' Type=oneshot ExecStart=/bin/true RemainAfterExit=yes
unit empty@.service '[Unit]' PartOf=empty.service '[Service]' "$idle"
unit app.target '[Unit]' 'Wants=worker.service setup.service skipped.service common.service network-online.target'
unit worker.service '[Service]' "$idle"
unit setup.service '[Service]' Type=oneshot ExecStart=/bin/sync\ /run
unit skipped.service '[Unit]' ConditionPathExists=/nowhere '[Service]' "$idle"
unit common.service '[Service]' "$idle"
ln -s ../common.service "$tree/etc/systemd/system/multi-user.target.wants/"
unit shop.service '[Unit]' Wants=mailer.service '[Service]' "$idle"
unit mailer.service '[Unit]' PartOf=shop.service '[Service]' "$idle"
unit broken.target '[Unit]' Wants=broken.service
unit broken.service '[Service]' Type=exec ExecStart=/nowhere
unit web.socket '[Socket]' ListenStream=/run/web.socket '[Install]' WantedBy=sockets.target
unit web.service '[Service]' KillMode=process "ExecStart=/bin/sh -c 'sleep 471200 & exec sleep infinity'"
unit legacy.service '[Service]' Type=forking RemainAfterExit=yes "ExecStart=/bin/sh -c 'sleep infinity &'"
unit job.timer '[Timer]' OnActiveSec=0 AccuracySec=1us
unit job.service '[Service]' "$idle"
unit inbox.path '[Path]' PathExists=/run
unit inbox.service '[Service]' "$idle"
unit user.service '[Service]' "$idle" "ExecStop=/bin/sh -c 'touch /run/last; cat /run/gate; findmnt /srv/net >/shared/at-stop'"
"$lab" up 1 --tree "$tree"
make_cluster 1
on n1 cluster group create apps

step "a service that stands for others is online while they run, and offline when they have stopped"
resource db db
on n1 cluster online db
restarts_after_kill db db@main.service

step "a restart by hand is followed, and its stop is not cut short"
on n1 touch /run/slow
before=$(process_of_service n1 db@main.service)
on n1 systemctl --no-block restart db.service
within 60 on n1 test -e /run/stopping
within 60 eval 'on n1 cluster problems | grep "is deactivating"'
on n1 rm /run/slow
open_gate gate
within 60 is_another_process n1 db@main.service "$before"
within 60 is_online db
on n1 test -e /run/saved || wrong "the stop command was killed"

step "daemon-reexec disturbs nothing"
on n1 cluster resource set db IsAlivePollIntervalMs=100
before=$(process_of_service n1 db@main.service)
for _ in 1 2 3; do on n1 systemctl daemon-reexec; done

step "a target covers the units that only it needs"
resource app app.target
on n1 cluster online app
restarts_after_kill app worker.service
offline_stops app app.target worker.service
is_active common.service || wrong "a unit that the machine needs was stopped"
[ "$(process_of_service n1 db@main.service)" = "$before" ] || wrong "daemon-reexec had a service restarted"
offline_stops db db.service db@main.service

step "a part that is a resource of its own, in another monitor, does not fail the resource that pulls it in"
resource shop shop
resource mailer mailer
on n1 cluster resource set mailer SeparateMonitor=true
on n1 cluster resource depend mailer shop
on n1 cluster online shop
before=$(process_of_service n1 shop.service)
on n1 cluster online mailer
restarts_after_kill mailer mailer.service
offline_stops mailer mailer.service
if ! is_online shop || [ "$(process_of_service n1 shop.service)" != "$before" ]; then wrong "shop failed with its part"; fi
offline_stops shop shop.service

step "offline stops the socket that would start the service again, and the processes that KillMode=process leaves"
on n1 systemctl enable --now web.socket
resource web web
on n1 cluster online web
within 60 has_process '^sleep 471200'
offline_stops web web.service web.socket
! has_process '^sleep 471200' || wrong "a process is left"

step "a daemon that ends is restarted although its unit stays active"
resource legacy legacy
on n1 cluster online legacy
restarts_after_kill legacy legacy.service TERM

step "timer and path units take the services that they have started with them"
for name in job.timer inbox.path; do
  resource "${name%.*}" "$name"
  on n1 cluster online "${name%.*}"
  within 60 is_active "${name%.*}.service"
  offline_stops "${name%.*}" "$name" "${name%.*}.service"
done

step "what would run nothing, or stop the machine, does not come online"
for case in 'broken.target:broken.service' 'empty:starts no instance' 'multi-user.target:operating system'; do
  on n1 cluster group create "${case%%[.:]*}"
  said=$(on n1 sh -ec "cluster resource create r-${case%%[.:]*} --group ${case%%[.:]*} --type generic-service \
    ServiceName=${case%%:*} RestartAction=none; cluster online ${case%%[.:]*}" 2>&1) && wrong "${case%%:*} is online"
  [[ $said == *"${case#*:}"* ]] || wrong "${case%%:*} failed with: $said"
done
is_active multi-user.target || wrong "multi-user.target was stopped"

step "crm_node names the nodes of the cluster"
tools=$(dirname "$(cd "$tree" && find . -name crm_node | cut -c 2-)")
[ "$(on n1 env CLUSTER_NODE=n1 "$tools/crm_node" -l)" = "1 n1 member" ] || wrong "crm_node -l is wrong"

step "every installed agent is described"
on n1 bash -s <<'END' || wrong "an agent is not described"
failed=0
for path in /usr/lib/ocf/resource.d/*/*; do
  [ -f "$path" ] && [ -x "$path" ] || continue
  provider=${path%/*}
  agent=ocf:${provider##*/}:${path##*/}
  said=$(cluster type control ocf-agent describe "Agent=$agent" 2>&1) && [[ $said == *monitor* ]] && continue
  # An agent that lacks one of its libraries prints no metadata.
  [[ $(OCF_ROOT=/usr/lib/ocf "$path" meta-data 2>&1) != *"</resource-agent>"* ]] || { echo "$agent: $said"; failed=1; }
done
for path in /usr/sbin/fence_*; do
  [ -x "$path" ] || continue
  said=$(cluster fence agent "${path##*/}" 2>&1) && continue
  [[ $("$path" -o metadata 2>&1) != *"</resource-agent>"* ]] || { echo "${path##*/}: $said"; failed=1; }
done
exit $failed
END

step "a shutdown keeps a _netdev mount for the service that needs it, also when that service's monitor dies"
on n1 cluster resource create files --group apps --type ocf-agent Agent=ocf:heartbeat:Filesystem \
  "Parameters={'device': 'tmpfs', 'directory': '/srv/net', 'fstype': 'tmpfs', 'options': '_netdev'}"
resource user user
on n1 cluster resource depend user files
on n1 cluster online user
within 60 is_active cluster-mount-order@srv-net.target
monitor=$(on n1 cluster resource show user -g MonitorProcess)
on n1 systemctl --no-block poweroff
within 60 on n1 test -e /run/last
on n1 kill -KILL "$monitor"
has_new_monitor () { on n1 pgrep --full 'cluster-resource-monitor generic-service' | grep -vx "$monitor" >/dev/null; }
within 60 has_new_monitor
open_gate gate || true
is_off () { "$lab" status | grep 'n1  off' >/dev/null; }
within 90 is_off
[ -s "$shared/at-stop" ] || wrong "the service was killed, or its file system was unmounted first"

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests slow stops under the real systemd. Like a Compose stack, the applications run outside the units that control them.
#
#   test-unit-stops.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab unit-stops 1 "$1"

# unit NAME LINE...
unit () { printf '%s\n' '[Service]' "${@:2}" >"$tree/etc/systemd/system/$1.service"; }
# stack NAME STOP_SECONDS LINE...: like Compose, its stop command catches SIGTERM.
stack ()
{
  unit "$1" "ExecStartPre=/usr/bin/systemd-run --unit=$1-worker sleep infinity" \
    "ExecStop=/bin/sh -c 'trap \"exit 1\" TERM; sleep $2 & wait; systemctl stop $1-worker'" "${@:3}"
}
has_worker () { on n1 systemctl is-active --quiet "$1-worker"; }
is_down () { [[ $(on n1 cluster resource show "$1-unit" -g State) == @(offline|failed) ]]; }
has_remained () { [[ $(on n1 cluster events "$1-unit") == *resource-remains* ]]; }

# run NAME PROPERTY...
run ()
{
  on n1 cluster group create "$1"
  on n1 cluster resource create "$1-unit" --group "$1" --type generic-service "ServiceName=$1" RestartAction=none "${@:2}"
  on n1 cluster online "$1"
}

mkdir -p "$tree/etc/systemd/system"
detached=(Type=oneshot RemainAfterExit=yes ExecStart=/bin/true)
stack detached 20 "${detached[@]}"
stack attached 20 'ExecStart=/bin/sleep infinity'
stack slow 20 "${detached[@]}"
stack late 600 "${detached[@]}" TimeoutStopSec=3
stack refusing 0 "${detached[@]}" ExecStop= ExecStop=/bin/false
stack client 0 'ExecStart=/bin/sleep infinity' ExecStop= 'ExecStop=/missing/docker stop client'
unit tolerant "${detached[@]}" ExecStop=-/bin/false
unit server 'ExecStart=/bin/sleep infinity' ExecStop=/bin/false
unit daemon Type=forking "ExecStart=/bin/sh -c 'sleep infinity &'" 'ExecStop=/bin/sleep 600' TimeoutStopSec=3
unit deaf "ExecStart=/bin/sh -c 'trap \"\" TERM; exec sleep infinity'" TimeoutStopSec=1h
unit saving 'ExecStart=/bin/sh /etc/saving' KillMode=mixed TimeoutStopSec=1h
cat >"$tree/etc/saving" <<'END'
save () { for _ in $(seq 25); do dd if=/dev/zero of=/shared/data bs=1M count=1 conv=fsync; sleep 1; done; }
trap 'save; touch /shared/saved; exit' TERM
sleep infinity &
wait
END
"$lab" up 1 --tree "$tree"
make_cluster 1
for name in detached attached late daemon; do run $name; done
for name in slow deaf saving; do run $name PendingTimeoutMs=10s; done

step "a termination kills the main process at once, and lets ExecStop finish"
for name in detached attached; do on n1 cluster resource fail $name-unit --yes --no-wait; done
for name in slow deaf saving late daemon; do on n1 cluster offline $name --no-wait; done
within 60 on n1 sh -c 'systemctl show attached | grep -x ExecMainStatus=9'
for name in detached attached slow; do
  within 90 is_down $name
  ! has_worker $name || wrong "$name is down, and its worker still runs"
done

step "a clean stop outlasts PendingTimeoutMs only while it makes progress"
for name in saving deaf daemon; do within 90 is_down $name; done
[ -e "$shared/saved" ] || wrong "a server was killed while it saved its data"
for name in detached attached slow saving deaf daemon; do ! has_remained $name || wrong "the stop of $name has failed"; done

step "an ExecStop that has timed out proves nothing, also after a daemon-reload"
within 60 has_remained late
on n1 systemctl daemon-reload
! on n1 cluster offline late --wait=12s || wrong "the stop has succeeded"
has_worker late || wrong "the worker has stopped"
! is_down late || wrong "late is down, and its worker still runs"
on n1 systemctl stop late-worker
on n1 cluster resource confirm-offline late-unit --yes --confirm=lab --reason=test
within 60 is_down late
on n1 cluster online late

step "an ExecStop that has failed proves nothing, unless the server was in the unit or the exit code is ignored"
for name in refusing client tolerant server; do
  run $name
  on n1 cluster offline $name --no-wait
done
for name in refusing client; do within 60 has_remained $name; done
for name in tolerant server; do
  within 60 is_down $name
  ! has_remained $name || wrong "the stop of $name has failed"
done
on n1 systemctl daemon-reload
! on n1 cluster offline refusing --wait=12s || wrong "the stop has succeeded"

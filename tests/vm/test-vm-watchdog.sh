#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests the watchdog with the kernel's i6300esb driver, on two nodes with one processor each. n3 is their witness server.
#
#   test-vm-watchdog.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/lab/vm-frame.sh
. "$here/vm-frame.sh"
open_vm_lab watchdog "$1"
prepared pair

shows () { [ "$(on n1 cluster "${@:2}" | xargs)" = "$1" ]; }
device_is () { [ "$(on "$1" cat /sys/class/watchdog/watchdog0/{state,timeout} | xargs)" = "$2 5" ]; }
has_expired () { [[ $("$lab" monitor "$1" info status) == *watchdog* ]]; }
is_served_by () { [ "$(on n3 curl --silent --max-time 10 http://10.77.1.100/hostname)" = "$1" ]; }

expect_undisturbed ()
{
  ! has_expired n1 || wrong "the watchdog reset n1"
  ! has_expired n2 || wrong "the watchdog reset n2"
  within 180 are_up n1 n2
  within 120 shows 3 quorum show -g Votes
  [ "$(on n1 pgrep --full '^/bin/busybox httpd')" = "$server" ] || wrong "the web server was restarted"
}

step "the device is stopped outside a cluster, and on two nodes with fence devices"
for node in n1 n2 n3; do
  # An expired machine halts instead of rebooting, so a reboot cannot be the proof that it has stopped.
  "$lab" monitor $node watchdog_action pause
  on $node modprobe i6300esb
done
on n1 cluster group create web --template=program --set=address=10.77.1.100 --set=command='/bin/busybox httpd -f -h /etc'
on n1 cluster move web n1
on n1 cluster group online web --wait
within 60 is_served_by n1
server=$(on n1 pgrep --full '^/bin/busybox httpd')
within 60 shows "virtual virtual" node list -g Watchdog
for node in n1 n2 n3; do
  within 60 device_is $node inactive
done
on n3 systemctl kill --signal=STOP cluster-watchdog

step "a new cluster-watchdog takes over the stopped device"
feeder=$(process_of_service n2 cluster-watchdog)
on n2 kill -KILL "$feeder"
within 60 is_another_process n2 cluster-watchdog "$feeder"

step "with a witness server and no fence device, it runs only on the node that has the group"
add_witness_server n3
within 180 shows 3 quorum show -g Votes
on n1 cluster cluster set AllowWeakWatchdog=true --yes
on n1 cluster node fence-levels n1 --yes
on n1 cluster node fence-levels n2 --yes
within 120 shows protected-weak cluster show -g FencingState
within 60 device_is n1 active
within 60 device_is n2 inactive

step "n2 is paused and rejoins, which makes Corosync spin"
[ "$(on n1 ps -L -o class=,nice= -C corosync,clusterd | sort -u | xargs)" = "TS -10" ] || wrong "Corosync can starve clusterd"
"$lab" freeze n2
within 120 shows 1 quorum show -g Votes
"$lab" thaw n2
expect_undisturbed
within 60 device_is n1 active

step "a process with the highest real-time priority spins for longer than the device's timeout"
on n1 chrt --rr 99 bash -c 'while ((SECONDS < 7)); do :; done' || wrong "n1 did not survive"
expect_undisturbed

step "the device stops with the last group"
on n1 cluster group offline web --wait
within 60 device_is n1 inactive
on n1 cluster group online web --wait
within 60 device_is n1 active

step "the kernel of n1 panics"
on n1 sysctl --quiet kernel.panic=0
on n1 systemd-run --quiet --on-active=2 --timer-property=AccuracySec=1ms sh -c 'echo c >/proc/sysrq-trigger'
within 120 has_expired n1
[[ $("$lab" console n1) == *"Kernel panic"* ]] || wrong "n1 was reset without a panic"
[ "$(owner_of n2 web)" = n1 ] || wrong "n2 took over before the watchdog expired"
within 180 is_served_by n2
on n2 cluster events | grep 'node-fenced.*n1.*watchdog' || wrong "the watchdog was not the proof"

step "the only voter needs no device"
within 60 device_is n2 inactive
! has_expired n3 || wrong "the device of n3 expired although it was stopped"

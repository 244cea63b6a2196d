#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests nodes without fence devices, whose watchdogs end them, with three booted machines: one loses its cables, one hangs. Its group starts elsewhere
# when it is certain that it has ended there, not before, and never runs twice.
#
#   test-watchdog.sh BUILD_DIRECTORY [--drill]
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab watchdog 3 "$1"
# shellcheck source=tests/lab/watchdogs.sh
. "$here/watchdogs.sh"

runs_on () { group_is n1 app online "$1"; }
has_left () { [[ "$(owner_of "$1" app)" =~ ^n[123]$ ]] && [ "$(owner_of "$1" app)" != "$2" ] && group_is "$1" app online; }
has_event () { on "$1" cluster events -n 60 | grep " $2 .* $3 " >/dev/null; }
move_to () { on n1 cluster move app "$1"; within 30 runs_on "$1"; }
last_start () { tail -n 1 "$shared/starts" | sed 's/.* //; s/\.//; s/$/0/'; }

step "three machines with watchdogs"
up_with_watchdogs 3
[ "$(on n2 cluster node show n3 -g Watchdog)" = hardware ] || wrong "n3 has no watchdog"
make_application app n3
within 30 have_times 2420 10000 16402 n1 n2 n3
wait=16402

step "n3 hears nobody any more: its group starts elsewhere after the time that was said, and n3 has ended it itself"
cut=$(now)
"$lab" cut n3
within 60 group_is n1 app blocked
[[ "$(on n1 cluster explain app)" == *"Its watchdog allows failover in"* ]] || wrong "nobody says what is waited for"
within 90 has_left n1 n3
waited=$(($(last_start) - cut))
echo "started elsewhere after $waited ms; at most $wait ms after the last contact"
# On a busy machine, the last answer can be a few heartbeats before the cut.
[ "$waited" -ge $((wait - 1600)) ] || wrong "it was started too early"
has_event n1 node-fenced n3 || wrong "nothing says why"
"$lab" heal n3
within 90 are_up n1 n2 n3
were_bites 0 || wrong "n3 was reset, though it had ended all in time"

step "n2 hangs: its watchdog starts it anew, which proves that its group has ended"
move_to n2
"$lab" freeze n2
within 60 were_bites 1
within 90 are_up n1 n2 n3
within 60 has_left n1 nowhere

step "the service of n2 ends, in order: nobody counts on n2, its application runs on"
move_to n2
before=$(starts)
on n2 systemctl stop clusterd
[ "$(on n1 cluster cluster show -g FencingState)" = partly-protected ] || wrong "n2 is counted on"
on n2 systemctl start clusterd
within 60 are_up n1 n2 n3
within 30 runs_on n2
[ "$(starts)" = "$before" ] || wrong "the application was started anew"

step "Detection changes the timing of all nodes, and leases and the takeover follow"
said=$(on n3 cluster cluster set Detection=relaxed 2>&1)
[[ $said == *"after 8.0 s"*"after 20.5 s"*"after 27.0 s"* ]] || wrong "the plan does not state the times: $said"
within 60 have_times 8030 20460 26967 n1 n2 n3

step "a crash of cluster-watchdog leaves the device open, and the next process feeds it"
holder=$(process_of_service n2 cluster-watchdog)
on n2 kill -KILL "$holder"
within 30 is_another_process n2 cluster-watchdog "$holder"
fed=$(cat "$shared/watchdog/n2")
is_fed_again () { [ "$(cat "$shared/watchdog/n2")" != "$fed" ]; }
within 30 is_fed_again
[ "$(on n2 systemctl show --value --property NFileDescriptorStore cluster-watchdog)" = 1 ] || wrong "systemd does not hold the device"
[ "$(starts)" = "$before" ] || wrong "the application was restarted"

resets=1
if [ "${2:-}" = --drill ]; then
  step "a drill lets the watchdog reset n3"
  # Corosync can lose its links for a few seconds when Detection changes, and a drill then refuses to start.
  within 60 on n1 cluster drill --fence n3 --watchdog --plan
  on n1 cluster drill --fence n3 --watchdog --yes
  resets=2
  were_bites $resets || wrong "the watchdog has not acted"
  within 60 is_protected n1
fi

step "clusterd starts although cluster-watchdog cannot"
on n3 sh -ec 'printf "[Service]\nExecStart=\nExecStart=/bin/false\n" >/etc/systemd/system/cluster-watchdog.service.d/wrong.conf
  systemctl daemon-reload; systemctl stop clusterd; systemctl kill cluster-watchdog'
within 30 on n3 sh -c '! systemctl is-active cluster-watchdog'
on n3 timeout 60 systemctl start clusterd
has_no_watchdog () { [ "$(on n1 cluster node show n3 -g Watchdog)" = none ]; }
within 60 has_no_watchdog

step "never twice"
were_bites $resets || wrong "a watchdog acted without need"
[ ! -e "$shared/clashes" ] || wrong "the application was started while it ran elsewhere: $(cat "$shared/clashes")"

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Changes Detection on a running cluster of three machines with watchdogs, and checks that short leases survive
# the faults of other nodes.
#
#   test-detection.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab detection 3 "$1"
# shellcheck source=tests/lab/watchdogs.sh
. "$here/watchdogs.sh"

is_fast () { have_times 990 5000 11352 "$@"; }
is_relaxed () { have_times 8030 20460 26967 "$@"; }
expect_starts () { [ "$(starts)" = "$1" ] || wrong "expected $1 starts: $(cat "$shared/starts")"; }
were_starts () { [ "$(starts)" -ge "$1" ]; }
losses () { on "$1" cluster events -n 1000 | grep --count ' node-lost ' || true; }
token_of () { on "$1" corosync-cmapctl -g runtime.config.totem.token | sed 's/.* = //'; }
has_token () { [ "$(token_of "$1")" = "$2" ]; }
link_is () { [ "$(on n1 cluster interface show "$1" -g State)" = "$2" ]; }

step "three machines with a group each"
up_with_watchdogs 3
for node in n1 n2 n3; do
  make_application "on-$node" "$node"
done

step "a token timeout that was edited by hand stays until Detection changes"
for node in n1 n2 n3; do
  on "$node" sed -i 's/token: 1000/token: 1500/' /etc/corosync/corosync.conf
done
on n1 cluster network set network-1 Metric=10
within 60 has_token n3 1600

step "the plan states the times and the risk, and changes nothing"
said=$(on n2 cluster cluster set Detection=fast --dry-run 2>&1)
[[ $said == *"after 1.0 s"*"after 5.0 s"*"after 11.4 s"*"is fenced"* ]] || wrong "the plan is incomplete: $said"
[ "$(on n2 cluster cluster show -g Detection)" = normal ] || wrong "a dry run changed the setting"

step "from normal to fast, to relaxed and back"
on n2 cluster cluster set Detection=fast
within 60 is_fast n1 n2 n3
on n2 cluster cluster set Detection=relaxed
within 60 is_relaxed n1 n2 n3
on n2 cluster cluster set Detection=fast
within 60 is_fast n1 n2 n3
expect_starts 3

step "the link in use fails, and no node is lost"
"$lab" cut n2 0
within 30 link_is n2:0 failed
"$lab" heal n2 0
within 30 link_is n2:0 up
[ "$(losses n1)" = 0 ] || wrong "a node counted as lost"

step "clusterd crashes and is back within its lease"
service=$(process_of_service n2 clusterd)
on n2 kill -KILL "$service"
within 30 is_another_process n2 clusterd "$service"
within 30 are_up n1 n2 n3
within 60 is_fast n1 n2 n3
expect_starts 3

step "clusterd restarts"
on n3 systemctl restart clusterd
within 30 are_up n1 n2 n3
within 30 is_protected n1
expect_starts 3

step "restarts of Corosync lose no node and restart nothing, even if they outlast the short lease"
for _ in 1 2 3 4; do
  on n2 systemctl restart corosync
  within 30 are_up n1 n2 n3
done
within 60 is_fast n1 n2 n3
on n2 sh -ec 'cd /run/systemd/system; mkdir corosync.service.d
  printf "[Service]\nExecStartPre=/bin/sleep 3\n" >corosync.service.d/slow.conf
  systemctl daemon-reload; systemctl restart corosync; rm -r corosync.service.d; systemctl daemon-reload'
within 30 are_up n1 n2 n3
within 60 is_fast n1 n2 n3
[ "$(losses n1)" = 0 ] || wrong "a node counted as lost"
expect_starts 3
before=$(starts)

step "the coordinator loses power, and only its group restarts"
victim=$(on n1 cluster cluster show -g Coordinator)
mapfile -t others < <(printf '%s\n' n1 n2 n3 | grep -vx "$victim")
cut=$(now)
"$lab" kill "$victim"
rm "$shared/watchdog/$victim"
within 60 were_starts $((before + 1))
waited=$(($(tail -n 1 "$shared/starts" | sed 's/.* //; s/\.//; s/$/0/') - cut))
echo "started elsewhere after $waited ms"
[ "$waited" -ge 11352 ] || wrong "it was started too early"
expect_starts $((before + 1))

step "a node that boots with older timing follows, and disturbs nobody"
on "${others[0]}" cluster cluster set Detection=relaxed
"$lab" start "$victim"
within 90 is_relaxed n1 n2 n3
"$lab" stop n1
on n2 cluster cluster set Detection=fast
within 60 is_fast n2 n3
within 60 group_is n2 on-n1 online
before=$(starts)
"$lab" start n1
within 90 is_fast n1 n2 n3
within 30 are_up n1 n2 n3
expect_starts "$before"

were_bites 0 || wrong "a watchdog reset a node"
[ ! -e "$shared/clashes" ] || wrong "an application ran twice: $(cat "$shared/clashes")"

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests "cluster update" with commands that fail, hang or are interrupted, a node that does not return from its reboot,
# and the death of another node. Each fault hits the update of n1, and the client runs on n3.
#
#   test-update-faults.sh BUILD_DIRECTORY [--short]
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab update-faults 3 "$1"
lab_dir=$(dirname "$shared")
await_go='echo waiting; until [ -e /shared/go ]; do sleep 0.2; done'

boot_of () { cat "$lab_dir/$1/init"; }
log_has () { [[ $(on n3 cluster update --log n1) == *"$1"* ]]; }
ran_on () { [ "$(xargs <"$shared/runs")" = "$*" ]; }

# begin COMMAND OPTION...
begin ()
{
  rm -f "$shared/go" "$shared/runs"
  on n3 timeout 400 cluster update --yes --command="hostname >>/shared/runs; $1" "${@:2}" >"$tree/said" 2>&1 &
  client=$!
  (within 90 ran_on n1) || wrong "$(cat "$tree/said")"
}

# fails_with TEXT [STATE]: the update stops at n1, which is then paused or in STATE.
fails_with ()
{
  ! wait "$client" || wrong "the update succeeded: $(cat "$tree/said")"
  cat "$tree/said"
  grep -F -- "$1" "$tree/said" >/dev/null || wrong "the client does not say: $1"
  ran_on n1 || wrong "the command ran on: $(cat "$shared/runs")"
  within 30 node_is n3 n1 "${2:-paused}"
  node_is n3 n3 up || wrong "n3 was touched"
  within 60 group_is n3 g1 online
  [ "$(owner_of n3 g1)" != n1 ] || wrong "g1 runs on the node that failed"
}

step "three nodes with a group each"
"$lab" up 3 --tree "$tree" --unified --reboots
make_cluster 3
on n1 cluster cluster set FencingPolicy=none UnfencedTakeoverDelayMs=0 --confirm=lab --yes
for number in 1 2 3; do
  on n1 cluster group create g$number
  on n1 cluster group set g$number AllowUnfencedTakeover=true
  on n1 cluster resource create r$number --group g$number --type generic-application "CommandLine=sleep 86400$number"
  on n1 cluster group online g$number --wait
  group_is n1 g$number online n$number || on n1 cluster move g$number n$number
done
! on n3 cluster update --log n1 || wrong "there is a log before the first update"
boots=("$(boot_of n1)" "$(boot_of n2)" "$(boot_of n3)")

step "a command fails; the end of its output is kept as plain text"
begin "seq 500000; echo \"%n \$HOME hush-42\"; printf '\\033[31mréd\\033[0m\\0\\377\\a\\r\\n' >&2; sleep 4711 & exit 7" --reboot=always
fails_with "exit code 7"
log=$(on n3 cluster update --log n1)
[[ $log == "[earlier output was dropped]"*$'\n500000\n%n /root hush-42\nréd???' ]] || wrong "the log ends with: ${log: -80}"
[ ${#log} -le 131072 ] || wrong "the log has ${#log} characters"
! on n1 pgrep --full '^sleep 4711' || wrong "a process outlived the command"

step "only administrators see the command and its output"
on n1 useradd --groups cluster-monitor viewer
on n1 runuser -u viewer -- cluster node list
! on n1 runuser -u viewer -- cluster update --log n1 >/dev/null || wrong "a viewer can read the output"
! on n1 runuser -u viewer -- ls /var/lib/cluster-update || wrong "any user can open the directory"
[[ $(on n1 sh -c 'journalctl; cluster events; cluster update --status --json; true') != *hush-42* ]] || wrong "the command is disclosed"
on n1 test ! -e /var/lib/cluster-update/command

if $is_long; then
  step "a command hangs and ignores SIGTERM"
  begin "trap '' TERM; echo stuck; sleep 4711" --command-timeout=2s
  fails_with "did not finish within 2"
  log_has stuck || wrong "the output is lost"
  ! on n1 pgrep --full '^sleep 4711' || wrong "the command still runs"

  step "a command runs once, although the services restart"
  begin "$await_go; exit 9"
  within 30 log_has waiting
  on n1 systemctl kill --signal=KILL clusterd cluster-setup.service
  on n1 sh -ec 'systemctl daemon-reexec; systemctl restart corosync'
  touch "$shared/go"
  fails_with "exit code 9"
fi

step "another node dies during the command, so n1 must not reboot"
begin "$await_go" --reboot=always --reboot-timeout=20s
"$lab" kill n2
touch "$shared/go"
fails_with "failed   Reboot"
[ "$(boot_of n1)" = "${boots[0]}" ] || wrong "n1 has rebooted"
within 60 group_is n3 g2 online n3
"$lab" start n2
within 60 are_up n2 n3
group_is n3 g2 online n2 || on n3 cluster move g2 n2

step "the node loses power during the command"
begin "$await_go"
within 30 log_has waiting
"$lab" kill n1
"$lab" start n1
fails_with "left no result"
log_has waiting || wrong "the output did not survive"

$is_long || exit 0

step "the node does not return from its reboot"
rm "$lab_dir/n1/reboots"
begin "touch /run/reboot-required" --reboot-timeout=20s
fails_with "has not rejoined" down
"$lab" kill n1
touch "$lab_dir/n1/reboots"
"$lab" start n1
within 60 node_is n3 n1 paused

step "after the repair, only the node with a new kernel reboots, and the groups return"
boots=("$(boot_of n1)" "$(boot_of n2)" "$(boot_of n3)")
for node in n1 n2 n3; do on $node sh -c 'rm -f /boot/vmlinu*'; done
begin "[ \$(hostname) != n2 ] || touch --date=2020-01-01 /boot/vmlinuz-lab"
wait "$client" || wrong "$(cat "$tree/said")"
cat "$tree/said"
ran_on n1 n2 n3 || ran_on n1 n3 n2 || wrong "the command ran on: $(cat "$shared/runs")"
[[ $(boot_of n1) == "${boots[0]}" && $(boot_of n2) != "${boots[1]}" && $(boot_of n3) == "${boots[2]}" ]] || wrong "the wrong nodes rebooted"
are_up n1 n2 n3
for number in 1 2 3; do
  group_is n3 g$number online n$number || wrong "g$number did not return"
done
step "done"

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Detection=fast must not cause a false failover under full CPU and disk load and 1% packet loss.
# The nodes have two links for the first half of the time, and one for the second.
#
#   test-detection-load.sh BUILD_DIRECTORY MINUTES
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab detection-load 3 "$1"
# shellcheck source=tests/lab/watchdogs.sh
. "$here/watchdogs.sh"
half_s=$(($2 * 30))
changes=0

check ()
{
  local node

  were_bites 0 || wrong "a watchdog reset $(cat "$shared/bites")"
  [ "$(starts)" = 3 ] || wrong "an application was restarted: $(cat "$shared/starts")"
  for node in n1 n2 n3; do
    group_is "$node" "on-$node" online "$node" || wrong "$node does not run its group"
  done
}

# endure SECONDS: the cluster also has to commit changes meanwhile.
endure ()
{
  local end=$((SECONDS + $1))

  while [ $SECONDS -lt $end ]; do
    changes=$((changes + 1))
    on "n$((changes % 3 + 1))" cluster cluster set "Description=change $changes" >/dev/null
    check
    sleep 2
  done
  echo "load average: $(cut -d ' ' -f 1-3 /proc/loadavg)"
}

rings () { on n1 journalctl -u corosync | grep --count 'A new membership' || true; }

step "three machines on a real disk, with a group each"
up_with_watchdogs 3 --disk "${CLUSTER_BENCH_DISK:-/var/tmp}"
for node in n1 n2 n3; do
  make_application "on-$node" "$node"
done
on n1 cluster cluster set Detection=fast
within 60 have_times 990 5000 11352 n1 n2 n3
rings_before=$(rings)

step "every node uses all processors and writes to the disk of its database"
for node in n1 n2 n3; do
  for _ in $(seq "$(nproc)"); do
    on "$node" systemd-run --quiet sh -c 'while :; do :; done'
  done
  on "$node" systemd-run --quiet sh -c 'while dd if=/dev/zero of=/var/lib/load bs=1M count=256 conv=fsync status=none; do :; done'
done
"$lab" loss 1
endure "$half_s"

step "the same with one link"
for node in n1 n2 n3; do
  "$lab" cut "$node" 1
done
endure "$half_s"

! on n1 cluster events -n 100000 | grep ' node-lost ' || wrong "a node counted as lost"
step "$changes changes committed; Corosync formed $(($(rings) - rings_before)) new rings"

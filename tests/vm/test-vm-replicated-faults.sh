#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# A client commits numbered rows to MariaDB on a replicated volume, in a cluster without fencing. No acknowledged commit
# may vanish, a replaced server must not answer, and both copies must return without an administrator.
#
#   test-vm-replicated-faults.sh BUILD_DIRECTORY [STEP]...
# shellcheck disable=SC2317 # run_steps calls the functions
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/lab/vm-frame.sh
. "$here/vm-frame.sh"
# shellcheck source=tests/lab/vm-shop.sh
. "$here/vm-shop.sh"

steps=("${@:2}")
[ $# -gt 1 ] || steps=(move replication-network cluster-network both-networks hung-service hung-corosync pause
  pause-secondary power-cut reboot-while-suspended failed-disk stale-copy resync-source resync-target new-target blackout resource-only)

boot_of () { on "$1" cat /proc/sys/kernel/random/boot_id; }
has_verified () { [[ $(on "$primary" cluster volume show shop --json) == *verified_at* ]]; }
# The client still reaches the primary.
part_primary () { "$lab" partition "$primary" "$secondary,n3"; }
isolate_primary () { part_primary; "$lab" cut "$primary" $replication_cable; }
heal () { "$lab" heal "$primary" $replication_cable; "$lab" heal-all; }
freeze_primary () { "$lab" freeze "$primary"; }
thaw_primary () { "$lab" thaw "$primary"; }
signal_unit () { on "$primary" systemctl kill --kill-who=main --signal="$1" "$2"; }
hang_service () { signal_unit STOP clusterd; part_primary; }
resume_service () { signal_unit CONT clusterd || true; heal; }
hang_corosync () { signal_unit STOP corosync; }
resume_corosync () { signal_unit CONT corosync || true; }

# depose FAULT REPAIR: the secondary takes over, and the old primary rejoins without a reboot.
depose ()
{
  local boot

  boot=$(boot_of "$primary")
  "$1"
  await_commits "$secondary"
  "$2"
  within 120 boot_of "$primary"
  await_drbd "$primary" 'Secondary/Primary ds:UpToDate/UpToDate'
  [ "$(boot_of "$primary")" = "$boot" ] || wrong "$primary has rebooted"
}

# Like depose. A client stays connected to the old primary, and gets no answer after the successor's first commit.
depose_silently ()
{
  local reader count last first

  : >"$shared/answers"
  "$lab" client python3 /shared/commit_client.py read /shared/answers "10.77.1.${primary#n}" 2>/dev/null &
  reader=$!
  within 60 test -s "$shared/answers"
  count=$(wc -l <"$shared/commits")
  depose "$@"
  kill $reader 2>/dev/null || true
  wait $reader || true
  last=$(tail -n 1 "$shared/answers")
  first=$(awk -v skip="$count" -v node="$secondary" 'NR > skip && $4 == node { print $2; exit }' "$shared/commits")
  echo "The old primary last answered at $last s, and its successor first committed at $first s."
  awk "BEGIN { exit !($last < $first) }" || wrong "the old primary answered after its successor"
}

# The primary has lost power, and has the only current copy.
check_stale_copy_waits ()
{
  within 120 node_is n3 "$primary" down
  # This is longer than the lease of the lost node.
  let_pass 45
  on n3 cluster status || true
  ! drbd_shows "$secondary" ro:Primary || wrong "the stale copy was promoted"
  "$lab" start "$primary"
}

try_cluster-network () { depose_silently part_primary heal; }
try_both-networks () { depose_silently isolate_primary heal; }
try_hung-service () { depose_silently hang_service resume_service; }
try_hung-corosync () { depose_silently hang_corosync resume_corosync; }
try_pause () { depose freeze_primary thaw_primary; }

try_replication-network ()
{
  "$lab" cut "$primary" $replication_cable
  await_commits "$primary"
  ! on n3 cluster move shop "$secondary" --wait=60s || wrong "the group moved to the stale copy"
  await_commits "$primary"
  heal
}

try_pause-secondary ()
{
  "$lab" freeze "$secondary"
  await_commits "$primary"
  "$lab" thaw "$secondary"
}

try_power-cut ()
{
  "$lab" kill "$primary"
  await_commits "$secondary"
  "$lab" start "$primary"
}

# A handshake with the rebooted peer would release the suspended writes. The pause makes the suspension outlast the boot.
try_reboot-while-suspended ()
{
  local count

  part_primary
  "$lab" kill "$secondary"
  await_drbd "$primary" 'ro:Primary.* s[-a][-p]'
  freeze_primary
  "$lab" start "$secondary"
  within 300 are_up "$secondary" n3
  await_drbd "$secondary" 'ds:(Consistent|Outdated|UpToDate)'
  count=$(grep -c "$primary" "$shared/commits")
  thaw_primary
  within 120 boot_of "$primary"
  within 300 on "$primary" sh -c '! grep ro:Primary /proc/drbd'
  [ "$(grep -c "$primary" "$shared/commits")" = "$count" ] || wrong "the suspended primary acknowledged a commit"
  heal
}

# After the power cycle, the disk works again and has old data.
try_failed-disk ()
{
  "$lab" fail-disk "$primary" vdd
  await_commits "$secondary"
  check_commits
  within 120 status_has 'disk failed'
  try_power-cut
}

try_stale-copy ()
{
  "$lab" cut "$primary" $replication_cable
  await_commits "$primary"
  "$lab" kill "$primary"
  check_stale_copy_waits
}

try_resync-source ()
{
  start_resynchronization
  "$lab" kill "$primary"
  drbd_shows "$secondary" ds:Inconsistent
  check_stale_copy_waits
}

try_resync-target ()
{
  start_resynchronization
  "$lab" kill "$secondary"
  unlimit_replication
  await_commits "$primary"
  drbd_shows "$primary" ds:UpToDate/Inconsistent
  "$lab" start "$secondary"
  await_two_copies shop
  try_move
}

# The new copy is in blocks that the pool file has only reserved, and nothing flushes them before the power cut.
try_new-target ()
{
  stop_client
  on "$primary" sync
  limit_replication 16mbit
  on n3 cluster volume replace shop "$secondary" --yes
  await_drbd "$secondary" 'sync.ed: *[1-9][0-9]\.'
  "$lab" kill "$secondary"
  unlimit_replication
  "$lab" start "$secondary"
  await_two_copies shop
  on n3 cluster volume verify shop
  within 300 has_verified
  drbd_shows "$primary" 'oos:0$' || wrong "the copies differ"
  start_client 10.77.1.1 10.77.1.2
}

try_blackout ()
{
  "$lab" kill n1 n2 n3
  "$lab" start "$secondary" n3
  "$lab" start "$primary"
}

# Shows that this test can fail: with this policy, DRBD does not suspend writes. It must be the last step.
# DRBD would give up its peer just when the server is frozen, so it gets a shorter timeout. Its minor number is its port.
try_resource-only ()
{
  local port lost

  port=$(on "$primary" sh -c 'echo /dev/drbd[0-9]*' | tr -cd 0-9)
  on "$primary" drbdsetup disk-options "/dev/drbd$port" --fencing=resource-only
  on "$primary" drbdsetup net-options "ipv4:169.254.212.${primary#n}:$port" "ipv4:169.254.212.${secondary#n}:$port" \
    --ping-timeout=15
  isolate_primary
  await_commits "$secondary"
  "$lab" kill "$primary"
  await_commits "$secondary"
  lost=$(list_lost)
  [ -n "$lost" ] || wrong "resource-only lost no commit, so this test proves nothing"
  echo "As expected, $(wc -l <<<"$lost") acknowledged commits have vanished."
  exit 0
}

open_vm_lab replicated-faults "$1" --slow-clocks
prepared shop
on n1 uname -r
await_two_copies shop
start_client 10.77.1.1 10.77.1.2
run_steps "${steps[@]}"

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests that a node refuses to sleep, that clock jumps disturb nothing, and that no acknowledged write to the cluster
# database or to PostgreSQL is lost when both nodes and their storage lose power at once.
#
#   test-vm-power-and-clocks.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/lab/vm-frame.sh
. "$here/vm-frame.sh"
open_vm_lab power "$1"

# The clients' records are on the host, out of reach of the power cut.
records=$(mktemp -d)
at_end () { rm -rf "$records"; }

psql=(psql --host 10.77.1.101 --username postgres --tuples-only --no-align --quiet --set ON_ERROR_STOP=1)
ask () { on n3 "${psql[@]}" --command "$1"; }
has_records () { [ "$(wc -l <"$records/$1")" -ge "$2" ]; }
jump () { on "$1" date --set="$2"; }

# Prints what a restart, a failover or a membership change would alter.
list_incarnations ()
{
  local node

  ask 'select pg_postmaster_start_time()'
  for node in n1 n2; do
    on $node sh -ec 'systemctl show --property InvocationID clusterd corosync; corosync-quorumtool | grep "^Ring ID"'
  done
}

has_restarted ()
{
  local now

  now=$(ask 'select pg_postmaster_start_time()') && [ "$now" != "$1" ]
}

# Waits for ten more writes on each node.
await_writes ()
{
  local node
  local -A goal

  for node in n1 n2; do goal[$node]=$(($(wc -l <"$records/$node") + 10)); done
  for node in n1 n2; do within 300 has_records $node "${goal[$node]}"; done
}

# Each node writes numbered keys until a write fails.
write_keys ()
{
  local node

  for node in n1 n2; do
    # shellcheck disable=SC2016
    on $node bash -c 'while cluster database set "/applications/lab/$0-$((++i))" "value-$0-$i" >/dev/null; do
      echo "value-$0-$i"; [ -e /run/hurry ] || sleep 1; done' $node >"$records/$node" &
  done
}

# check_kept RECORD...: standard input has every line of these records.
check_kept ()
{
  local lost

  lost=$(sort | comm -13 - <(cd "$records" && sort "$@"))
  [ -z "$lost" ] || wrong "acknowledged writes were lost: $lost"
}

make_postgresql ()
{
  local node version

  prepared pair
  attach_disks 2
  version=$(on n1 ls /etc/postgresql)
  for node in n1 n2; do
    on $node sh -ec "cd /etc/postgresql/$version/main; echo manual >start.conf
      printf \"listen_addresses = '*'\nssl = off\n\" >>postgresql.conf; echo 'host all all 10.77.1.0/24 trust' >>pg_hba.conf"
  done
  on n1 mkfs.ext4 -qF -b 4096 -E nodiscard,lazy_journal_init -d /var/lib/postgresql "$(disk 0)"
  on n1 cluster group create db --template=postgresql --set=address=10.77.1.101 --set=version="$version" \
    --set=disk="$(disk 0)" --set=directory=/var/lib/postgresql
}

prepared postgresql
on n1 cluster online db --wait
within 120 ask 'create table rows (number integer)'
owner=$(owner_of n1 db)

step "a node refuses to sleep"
can_suspend () { on "$1" busctl call org.freedesktop.login1 /org/freedesktop/login1 org.freedesktop.login1.Manager CanSuspend; }
[ "$(can_suspend n3)" = 's "yes"' ] || wrong "a machine outside the cluster cannot sleep: $(can_suspend n3)"
[ "$(can_suspend n1)" != 's "yes"' ] || wrong "a node offers to sleep"
! on n1 systemctl suspend || wrong "a node was put to sleep"

step "clock jumps in both directions interrupt nothing"
before=$(list_incarnations)
write_keys
jump n1 '+2 hours'
jump n2 '-26 hours'
await_writes
[ $(($(on n1 date +%s) - $(on n2 date +%s))) -gt $((27 * 3600)) ] || wrong "the clocks did not jump"
jump n1 '-28 hours'
jump n2 '+400 days'
await_writes
[ "$(list_incarnations)" = "$before" ] || wrong "a clock jump changed this: $(diff <(echo "$before") <(list_incarnations))"

step "a server that crashes after the clock went back is restarted"
started=$(ask 'select pg_postmaster_start_time()')
jump "$owner" '-3 hours'
on "$owner" systemctl kill --signal=KILL 'postgresql@*'
within 300 has_restarted "$started"
within 120 group_is n1 db online "$owner"

step "all machines lose power during writes"
for node in n1 n2 n3; do
  # Without periodic writeback, only a sync makes a write durable. An interval of 0 would wake the flusher at once.
  # The canary has its own disk, because writes to other files can also wake a disk's flusher.
  on $node sh -ec 'sysctl -q vm.dirty_writeback_centisecs=360000 vm.dirty_expire_centisecs=360000; sync
    mkfs.ext4 -q /dev/vdb; mount /dev/vdb /mnt; echo old >/mnt/canary; sync /mnt/canary /mnt
    echo new 1<>/mnt/canary; touch /run/hurry'
done
on n3 sh -c "seq -f 'insert into rows values (%.0f) returning number;' 100000000 | ${psql[*]}" >"$records/rows" &
within 300 has_records rows 100
await_writes
[ "$(jobs -rp | wc -l)" = 3 ] || wrong "a client stopped before the power cut"
"$lab" kill n1 n2 n3
wait
(cd "$records" && wc -l n1 n2 rows)

step "the machines boot, with their clocks reset and their page caches lost"
"$lab" start n3
"$lab" start n1 n2
for node in n1 n2 n3; do
  canary=$(on $node sh -ec 'mount /dev/vdb /mnt; cat /mnt/canary')
  [ "$canary" = old ] || wrong "the canary on $node is '$canary', not the synced value"
done

step "the cluster recovers by itself with every acknowledged write"
within 600 are_up n1 n2
within 600 group_is n1 db online
for node in n1 n2; do
  on $node cluster database flush
  on $node cluster database list /applications/lab -r --values | grep -o 'value-n[12]-[0-9]*' | check_kept n1 n2
done
events=$(on n1 cluster events --json --kind=database-recovered)
[[ $events != *database-recovered* ]] || wrong "a copy of the cluster database was damaged"
within 300 ask 'insert into rows values (0)'
ask 'select number from rows' | check_kept rows
step "done"

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests that no planned switchover loses a logical slot, and with PostgreSQL 17, that a failover slot follows the
# primary. CLUSTER_POSTGRESQL_17 names the prefix of an installation other than Debian's.
#
#   test-postgresql-logical.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
prefix=${CLUSTER_POSTGRESQL_17:-/usr/lib/postgresql/17}
command -v pg_ctlcluster >/dev/null || { echo "needs PostgreSQL: apt-get install postgresql"; exit 77; }
open_lab pg-logical 2 "$1"
# shellcheck source=tests/lab/database-pair.sh
. "$here/database-pair.sh"

sql () { as_postgres "$1" psql -h /run/postgresql -p 5517 -XAtqc "$2"; }
consume () { sql "$1" "SELECT count(*) FROM pg_logical_slot_get_changes('cdc', NULL, NULL) WHERE data LIKE 'table public.t:%'"; }
# An active subscriber lets the replica complete its copy.
is_synchronized ()
{
  sql "$1" "SELECT pg_current_xact_id(), pg_log_standby_snapshot()" && consume "$1" \
    && sql_says "$(other_than "$1")" "SELECT count(*) FROM pg_replication_slots WHERE synced AND NOT temporary" 1
}
create_slot () { sql "$1" "SELECT pg_create_logical_replication_slot('cdc', 'test_decoding'${2:-})"; }
has_problem () { [[ "$(on n1 cluster problems)" == *"$1"* ]]; }
lacks_problem () { ! has_problem "$1"; }
is_refused ()
{
  local answer

  ! answer=$(on n1 cluster "$@" 2>&1) || wrong "not refused: cluster $*"
  [[ $answer == *"cluster resource set db-server ExpendableSlots=cdc"* ]] || wrong "cluster $* says: $answer"
}

step "a slot that would be lost is a problem, and planned switchovers are refused"
boot_pair
find_instance
[ ! -x "$prefix/bin/postgres" ] || version=17
for node in n1 n2; do
  if [ "$version" = 17 ]; then
    on $node test -d "$prefix" || tar -cP "$prefix" | on $node tar -xP
    on $node test -d /usr/lib/postgresql/17 || on $node ln -s "$prefix" /usr/lib/postgresql/17
  fi
  on $node pg_createcluster "$version" logical -p 5517 -o wal_level=logical -s /run/postgresql -- --no-sync
done
on n1 pg_ctlcluster "$version" logical start
sql n1 "CREATE TABLE t (n int)"
create_group db postgresql-replicated "$address" --set=instance=logical
on n1 cluster online db
create_slot n1
add_rows n1
await_pair n1
within 30 has_problem "A failover would lose the logical slot cdc"
is_refused promote db n2
is_refused node drain n1
is_refused update --command=true --allow-downtime --yes

step "a slot that nobody reads is a problem"
within 60 has_problem "The inactive replication slot cdc holds WAL"

step "a rolling restart keeps the primary and its slot"
started=$(sql n1 "SELECT pg_postmaster_start_time()")
on n1 cluster resource restart db-server
await_pair n1
! sql_says n1 "SELECT pg_postmaster_start_time()" "$started" || wrong "the primary was not restarted"
[ "$(consume n1)" = 100 ] || wrong "the subscriber has lost changes"

step "the loss is accepted"
on n1 cluster resource set db-server 'ExpendableSlots=other,c*'
within 30 lacks_problem "A failover would lose"
switch_to n2
within 60 has_logged n1 "The logical slot cdc was dropped"
within 30 lacks_problem "slot"
on n1 cluster resource set db-server ExpendableSlots=

step "a slot does not hold up the shutdown of the primary's node"
create_slot n2
add_rows n2
within 30 has_problem "A failover would lose"
"$lab" stop n2
within 120 has_new_primary n1 n2
"$lab" start n2
expect_rows n1
within 60 has_problem "A failover has lost these logical slots: cdc"
on n2 sh -c "touch --date='25 hours ago' /var/lib/cluster-replicated/*/slots-lost"
within 30 lacks_problem "slot"

[ "$version" -ge 17 ] || { echo "failover slots need PostgreSQL 17: use Debian 13, or set CLUSTER_POSTGRESQL_17"; exit 0; }

step "a failover slot is copied to the replica"
create_slot n1 ", failover => true"
within 120 is_synchronized n1
await_pair n1

step "a switchover keeps its changes, and the way back waits for the subscriber"
add_rows n1
on n1 cluster promote db n2
within 60 shows "no usable copy of these logical slots"
! on n1 cluster promote db n1 || wrong "the switchover has destroyed the slot"
[ "$(consume n2)" = 100 ] || wrong "the subscriber has lost changes"
within 120 is_synchronized n2
await_pair n2

step "so does a failover"
add_rows n2
cut_power n2
within 120 has_new_primary n1 n2
[ "$(consume n1)" -ge 100 ] || wrong "the subscriber has lost changes"
"$lab" start n2
within 120 is_synchronized n1

step "when the slot is dropped, only the slot for absent replicas is left"
sql n1 "SELECT pg_drop_replication_slot('cdc')"
for node in n2 n1; do
  within 120 sql_says $node "SELECT slot_name FROM pg_replication_slots" cluster_server_catch_up
done
expect_rows n1

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests that logical slots follow the primary and skip no change. With --newer, it uses PostgreSQL 17, and also tests
# the slots that the server copies itself.
#
#   test-postgresql-logical.sh BUILD_DIRECTORY [--newer]
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/newer-postgresql.sh
. "$here/newer-postgresql.sh"
command -v pg_ctlcluster >/dev/null || { echo "needs PostgreSQL: apt-get install postgresql"; exit 77; }
is_newer=${2:-}
[ -z "$is_newer" ] || find_postgresql 17
open_lab pg-logical 2 "$1"
# shellcheck source=tests/lab/database-pair.sh
. "$here/database-pair.sh"

sql () { as_postgres "$1" psql -h /run/postgresql -p 5517 -XAtqc "$2" "${3:-postgres}"; }
# consume NODE [TABLE]
consume () { sql "$1" "SELECT count(*) FROM pg_logical_slot_get_changes('cdc', NULL, NULL) WHERE data LIKE 'table public.${2:-t}:%'"; }
expect_changes () { local count; count=$(consume "$1" "${3:-t}"); [ "$count" = "$2" ] || wrong "the slot has $count changes, not $2"; }
create_slot () { sql "$1" "SELECT pg_create_logical_replication_slot('cdc', 'test_decoding'${2:-})"; }
started () { sql "$1" "SELECT pg_postmaster_start_time()"; }
has_copy () { on "$1" test -s "$store/$2.slot"; }
# The consumer's position is at offset 112 of the slot's file.
is_copied ()
{
  sql_says "$1" "SELECT confirmed_flush_lsn - '0/0' FROM pg_replication_slots WHERE slot_name = 'cdc'" \
    "$(on "$(other_than "$1")" od -An -tu8 -j112 -N8 "$store/cdc.slot" | tr -d ' ')"
}
# Lets the slot move to a new snapshot.
move_on () { sql "$1" CHECKPOINT; consume "$1" >/dev/null; }
# An active consumer lets PostgreSQL complete its copy.
is_synchronized ()
{
  sql "$1" "SELECT pg_current_xact_id(), pg_log_standby_snapshot()" && consume "$1" \
    && sql_says "$(other_than "$1")" "SELECT count(*) FROM pg_replication_slots WHERE synced AND NOT temporary" 1
}
subscriber () { as_postgres n1 psql -h /run/postgresql -p 5518 -XAtqc "$1"; }
subscriber_has () { [ "$(subscriber "SELECT string_agg(name, ' ' ORDER BY name) FROM names")" = "$1" ]; }

step "a new replica gets a slot that is older than its data, although only the primary has wal_level = logical"
boot_pair
find_instance
[ -z "$is_newer" ] || version=17
store=/var/lib/postgresql/$version/logical/pg_wal/cluster-server.slots
for node in n1 n2; do
  [ -z "$is_newer" ] || install_postgresql $node 17
  on $node pg_createcluster "$version" logical -p 5517 -o max_prepared_transactions=2 -o wal_keep_size=0 -s /run/postgresql -- --no-sync
done
on n1 sh -c "echo 'host all postgres samenet trust' >>/etc/postgresql/$version/logical/pg_hba.conf"
echo "wal_level = logical" | on n1 tee -a "/var/lib/postgresql/$version/logical/postgresql.auto.conf"
on n1 pg_ctlcluster "$version" logical start
sql n1 "CREATE TABLE t (n int); CREATE TABLE other (n int)"
create_slot n1
add_rows n1
sql n1 "SELECT pg_switch_wal()"
create_group db postgresql-replicated "$address" --set=instance=logical --set=clients=none
on n1 cluster online db
await_pair n1
on n2 sed -i /wal_level/d "/var/lib/postgresql/$version/logical/postgresql.auto.conf"
sql n2 CHECKPOINT
add_rows n1
switch_to n2
expect_changes n2 200
lacks_problem "logical slot" || wrong "a slot that follows the primary is a problem"
on n1 cluster resource set db-server Settings.wal_level=logical

step "a slot skips nothing although a transaction was open at its snapshot, and a catalog was rewritten"
sql n2 "BEGIN; INSERT INTO other VALUES (1); PREPARE TRANSACTION 'first'"
move_on n2
sql n2 "BEGIN; INSERT INTO other VALUES (2); PREPARE TRANSACTION 'second'"
sql n2 "COMMIT PREPARED 'first'"
for _ in 1 2 3; do sql n2 "SELECT pg_current_xact_id()"; move_on n2; done
add_rows n2
sql n2 "ALTER TABLE t ADD COLUMN note text"
sql n2 "COMMIT PREPARED 'second'"
sql n2 "VACUUM FULL pg_attribute"
add_rows n2
sql n2 CHECKPOINT
within 30 is_copied n2
within 30 on n1 sh -c "ls $store/*.snap $store/map-*"
sql n1 CHECKPOINT
switch_to n1
expect_changes n1 200

step "new and dropped slots follow without a restart of the replica, except expendable ones"
on n1 cluster resource set db-server 'ExpendableSlots=other,scr*'
before=$(started n2)
sql n1 "CREATE DATABASE shop"
for slot in scratch brief stock; do sql n1 "SELECT pg_create_logical_replication_slot('$slot', 'test_decoding')" shop; done
within 30 has_copy n2 brief
sql n1 "SELECT pg_drop_replication_slot('brief')" shop
within 30 eval '! has_copy n2 brief'
[ "$(started n2)" = "$before" ] || wrong "the replica has restarted"
sql_says n2 "SHOW hot_standby_feedback" off || wrong "readers hold back vacuum"
within 30 sql_says n1 "SELECT count(*) FROM pg_replication_slots WHERE temporary AND catalog_xmin IS NOT NULL" 1

step "a slot that nobody reads is a problem"
within 60 has_problem "The inactive replication slot"

step "a shutdown of the primary's node keeps the slots, with their last positions"
lacks_problem "does not copy" || wrong "switchovers are refused"
add_rows n1
expect_changes n1 100
add_rows n1
sql n1 "SELECT pg_drop_replication_slot('stock')" shop
sql n1 "SELECT pg_create_logical_replication_slot('late', 'test_decoding')" shop
"$lab" stop n1
within 120 has_new_primary n2 n1
sql_says n2 "SELECT string_agg(slot_name || ':' || database, ' ' ORDER BY slot_name) FROM pg_replication_slots WHERE slot_type = 'logical'" \
  "cdc:postgres late:shop" || wrong "the slots are: $(sql n2 "TABLE pg_replication_slots")"
expect_changes n2 100
sql n2 "SELECT pg_drop_replication_slot('late')" shop
"$lab" start n1
expect_rows n2

step "a subscriber that was ahead of the replica skips nothing after a power cut"
on n1 pg_createcluster "$version" subscriber -p 5518 -o wal_retrieve_retry_interval=500ms -o wal_receiver_timeout=5s \
  -s /run/postgresql --start -- --no-sync
sql n2 "CREATE TABLE names (name text); CREATE PUBLICATION names FOR TABLE names; INSERT INTO names VALUES ('a')"
subscriber "CREATE TABLE names (name text)"
subscriber "CREATE SUBSCRIPTION names CONNECTION 'host=$address port=5517 user=postgres connect_timeout=2' PUBLICATION names"
within 60 subscriber_has a
within 30 has_copy n1 names
add_rows n2
on n1 cluster resource set db-server ReplicaTimeoutMs=1min
within 30 sql_says n1 "SELECT current_setting('wal_receiver_timeout') = '1min' AND status = 'streaming' FROM pg_stat_wal_receiver" t
within 30 sql_says n2 "SELECT bool_and(flush_lsn = pg_current_wal_flush_lsn()) FROM pg_stat_replication WHERE application_name LIKE 'n1/%'" t
on n2 kill -STOP "$(sql n2 "SELECT pid FROM pg_stat_replication WHERE application_name LIKE 'n1/%'")"
sql n2 "SET synchronous_commit = local; INSERT INTO other SELECT generate_series(1, 20000); INSERT INTO names VALUES ('b')"
within 30 subscriber_has "a b"
cut_power n2
within 120 has_new_primary n1 n2
sql_says n1 "SELECT count(*) FROM names" 1 || wrong "the replica was not behind"
sql n1 "SET synchronous_commit = local; INSERT INTO names VALUES ('c')"
within 60 subscriber_has "a b c"
expect_changes n1 100
subscriber "DROP SUBSCRIPTION names"
on n1 cluster resource set db-server ReplicaTimeoutMs=5s
"$lab" start n2
expect_rows n1

step "the rewound primary can take the slot back"
add_rows n1
switch_to n2
expect_changes n2 100
sql n2 "SELECT pg_drop_replication_slot('cdc')"

if [ "$version" -ge 17 ]; then
  step "a failover slot follows although its consumer is idle"
  create_slot n2 ", failover => true"
  add_rows n2
  switch_to n1
  expect_changes n1 100

  step "once PostgreSQL has copied it, a failover needs no restart"
  within 120 is_synchronized n1
  within 30 on n2 test ! -e "$store"
  await_pair n1
  before=$(started n2)
  add_rows n1
  cut_power n1
  within 120 has_new_primary n2 n1
  [ "$(consume n2)" -ge 100 ] || wrong "the consumer has lost changes"
  [ "$(started n2)" = "$before" ] || wrong "the successor has restarted"
  "$lab" start n1
  within 120 is_synchronized n2
  sql n2 "SELECT pg_drop_replication_slot('cdc')"
fi

step "when the slots are dropped, only the slot for absent replicas is left"
for node in n1 n2; do
  within 120 sql_says $node "SELECT slot_name FROM pg_replication_slots" cluster_server_catch_up
  within 30 on $node test ! -e "$store"
done
expect_rows n2

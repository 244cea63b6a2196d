#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests that replicated PostgreSQL keeps its unlogged tables through planned work, and that a copy with another
# collation serves nobody without a confirmation.
#
#   test-postgresql-kept.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
command -v pg_ctlcluster >/dev/null || { echo "needs pg_ctlcluster: apt-get install postgresql"; exit 77; }
open_lab pg-kept 2 "$1"
# shellcheck source=tests/lab/database-pair.sh
. "$here/database-pair.sh"

readers=10.77.1.101
acceptance="cluster resource set db-server ExpendableUnloggedTables=yes"

expect_kept ()
{
  add_rows n1
  expect_rows n1
  sql_says n1 "SELECT count(*) FROM staging" 100 || wrong "the unlogged table was emptied"
}
# expect_refusal TEXT ARGUMENT...
expect_refusal ()
{
  local said

  ! said=$(on n1 cluster "${@:2}" 2>&1 </dev/null) || wrong "cluster ${*:2} has succeeded"
  [[ "$(tr -s ' \n' ' ' <<<"$said")" == *"$1"* ]] || wrong "cluster ${*:2} says: $said"
}
n2_reports () { [[ "$(on n2 cluster problems | tr -s ' \n' ' ')" == *"$1"* ]]; }
reads_from () { on n1 env PGPASSWORD=app psql -XAtq -h "10.77.1.${1#n}" -U app postgres -c "SELECT 1"; }

step "a problem announces the unlogged table"
boot_pair
find_instance
on n1 pg_ctlcluster "$version" main start
sql n1 "CREATE TABLE t (n int); CREATE UNLOGGED TABLE staging AS SELECT generate_series(1, 100); CREATE ROLE app LOGIN PASSWORD 'app'"
create_group db postgresql-replicated "$address" --set=read-address=$readers --set=clients=10.77.1.0/24
on n1 cluster online db
await_pair n1
within 30 has_problem "$acceptance"

step "planned moves are refused"
for command in "promote db n2" "move db" "node drain n1" "node stop n1" "drill db" "update --command=true"; do
  # shellcheck disable=SC2086
  expect_refusal "$acceptance" $command --yes
done

step "a restart keeps the primary and the table"
on n1 cluster resource restart db-server
expect_kept

step "so do offline and online"
on n1 cluster offline db
on n1 cluster online db
expect_kept

step "the group waits for a node that reboots"
"$lab" stop n1
within 60 n2_reports "Waiting for n1, because only that node has"
primary_is n2 "" || wrong "n2 was promoted"
"$lab" start n1
within 120 primary_is n2 n1
await_pair n1
expect_kept
lacks_problem standby-failed || wrong "a node is blamed"

step "a table that was just created survives a switchover request"
sql n1 "DROP TABLE staging"
within 30 lacks_problem "$acceptance"
sql n1 "CREATE UNLOGGED TABLE staging AS SELECT generate_series(1, 100)"
! on n1 cluster promote db n2 || wrong "the switchover has succeeded"
within 30 has_problem "$acceptance"
expect_kept

step "accepting the loss ends the wait"
"$lab" stop n1
within 60 n2_reports "Waiting for n1, because only that node has"
# shellcheck disable=SC2086
on n2 $acceptance
within 60 primary_is n2 n2
"$lab" start n1
expect_rows n2
switch_to n1
! has_set_aside n1 || wrong "the data of n1 was set aside"

step "another ICU does not matter while no database uses it"
icu=$(on n2 sh -c "ldd /usr/lib/postgresql/$version/bin/postgres" | sed -n 's/.*libicui18n\.so\.\([0-9]*\) .*/\1/p' | sed -n 1p)
echo "void ucol_getVersion_$icu (void *collator, unsigned char *v) { v[0] = 99; v[1] = 1; v[2] = v[3] = 0; }" \
  | cc -shared -fPIC -x c -o "$shared/other-icu.so" -
on n2 install -m 644 /shared/other-icu.so /usr/lib/
echo "LD_PRELOAD = '/usr/lib/other-icu.so'" | on n2 tee -a "$etc/environment"
on n1 cluster node drain n2
on n1 cluster node resume n2
await_pair n1
on n1 cluster online db-readers
on n1 cluster move db-readers n2
reads_from n2

step "a copy with another collation serves no reader"
on n1 systemd-run --unit=reader -E PGPASSWORD=app psql -h 10.77.1.2 -U app postgres -c "SELECT pg_sleep(3600)"
within 30 sql_says n2 "SELECT count(*) FROM pg_stat_activity WHERE usename = 'app'" 1
sql n1 "CREATE DATABASE shop"
as_postgres n1 psql -Xq shop -c 'CREATE TABLE names (name text COLLATE "de-x-icu" PRIMARY KEY)'
confirmation="cluster resource control db-server accept-collation node=n2"
within 60 has_problem "$confirmation"
within 30 has_address n1 $readers
within 30 sql_says n2 "SELECT count(*) FROM pg_stat_activity WHERE usename = 'app'" 0
! reads_from n2 || wrong "n2 accepts clients"
! on n1 cluster promote db n2 || wrong "n2 was promoted"

step "it is promoted only after the confirmation"
add_rows n1
cut_power n1
within 60 n2_reports "lacks a primary"
within 30 n2_reports "$confirmation"
primary_is n2 "" || wrong "n2 was promoted"
# shellcheck disable=SC2086
on n2 $confirmation
within 60 primary_is n2 n2
sql_says n2 "SELECT count(*) FROM t" $expected_rows || wrong "n2 lacks rows"
on n2 env PGPASSWORD=app psql -XAtq -h 10.77.1.2 -U app postgres -c "SELECT 1"

step "now the former primary differs"
"$lab" start n1
within 120 n2_reports "accept-collation node=n1"
! reads_from n1 || wrong "n1 accepts clients"

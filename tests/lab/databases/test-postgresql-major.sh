#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Follows the manual's procedure for a major upgrade of a replicated PostgreSQL, with the real pg_upgrade.
#
#   test-postgresql-major.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/newer-postgresql.sh
. "$here/newer-postgresql.sh"
need_lab
old=$(find /etc/postgresql -mindepth 1 -maxdepth 1 -printf '%f\n' | sort -n | tail -n 1)
new=$((old < 17 ? 17 : old + 1))
find_postgresql $new
open_lab pg-major 2 "$1"
# shellcheck source=tests/lab/database-pair.sh
. "$here/database-pair.sh"

sql () { as_postgres "$1" psql -h /run/postgresql -p 5432 -XAtqc "$2"; }
runs () { sql_says "$1" "SELECT current_setting('server_version_num')::int / 10000" "$2"; }
prepare () { on "$1" cluster resource control db-server prepare-upgrade; }
# refuses TEXT COMMAND...
refuses ()
{
  local said

  ! said=$("${@:2}" 2>&1) || wrong "not refused: ${*:2}"
  [[ $said == *"$1"* ]] || wrong "'$1' is not in: $said"
}

step "a second version changes nothing, also for a resource of an earlier release"
boot_pair
on n1 pg_ctlcluster "$old" main restart
sql n1 "CREATE TABLE t (n int)"
for node in n1 n2; do
  on $node sed -i '1i host all stranger all reject' "/etc/postgresql/$old/main/pg_hba.conf"
  echo "work_mem = 7MB" | on $node tee -a "/etc/postgresql/$old/main/postgresql.conf"
done
create_group db postgresql-replicated "$address"
on n1 cluster online db
add_rows n1
expect_rows n1
for node in n1 n2; do
  install_postgresql $node $new
  on $node pg_createcluster $new main -- --no-sync
done
refuses "cluster offline db" prepare n1
on n1 cluster offline db
on n1 cluster attribute delete "$(on n1 cluster attribute list --json | grep -o 'replication-[0-9a-f]*-version' | sed -n 1p)"
on n1 cluster online db
expect_rows n1

step "neither does the property alone"
on n1 cluster resource set db-server Version=$new
finds n1 "has not been upgraded" || wrong "the unused value of Version is not reported"
on n1 cluster offline db
on n1 cluster online db
expect_rows n1
runs n1 "$old" || wrong "the version has changed"

step "without pg_upgrade, no empty instance is promoted, and the upgrade can be given up"
on n1 cluster offline db
refuses "Run this command on n1" prepare n2
prepare n1
on n1 cluster online db --no-wait
for node in n1 n2; do
  within 120 shows "$node has no usable data"
  refuses "$node has no data" on n1 cluster resource control db-server force-promote node=$node
done
! shows force-promote || wrong "a node without data offers force-promote"
on n1 cluster offline db
on n1 cluster resource set db-server Version="$old"
on n1 cluster online db
within 120 is_paired "$(primary_seen_by n1)"
primary_is n1 n1 || switch_to n1
add_rows n1
expect_rows n1

step "the manual's procedure, with new instances as the package creates them"
for node in n1 n2; do
  on $node pg_dropcluster $new main
  on $node pg_createcluster $new main -- --no-sync
  on $node pg_ctlcluster $new main start
done
# PostgreSQL 15.20 gives each column the option pg_attver. Earlier minor releases, such as 17.10, cannot restore it.
grep -q pg_attver "$prefix/bin/postgres" || sql n1 "UPDATE pg_attribute SET attoptions = NULL WHERE attrelid = 't'::regclass"
on n1 cluster offline db
on n1 cluster resource set db-server Version=$new
prepare n1
on n1 pg_upgradecluster -v $new -m upgrade "$old" main
refuses "already has data" prepare n1
on n1 cluster online db
add_rows n1
expect_rows n1
runs n2 $new || wrong "the replica does not run the new version"

step "the old instances can be dropped, and the new database switches over"
for node in n1 n2; do
  on $node pg_dropcluster "$old" main
done
switch_to n2
add_rows n2
expect_rows n2
finds n1 "Fencing is not configured" # reviews all nodes now
[[ "$(on n1 cluster problems)" != *db-server* ]] || wrong "the database has a problem"
sql_says n2 "SELECT count(*) FROM pg_hba_file_rules WHERE user_name = '{stranger}'" 1 || wrong "an access rule was lost"
sql_says n2 "SHOW work_mem" 7MB || wrong "a setting was lost"

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests that replicated PostgreSQL keeps every row when a DBA restores, empties, starts or promotes a copy.
#
#   test-postgresql-by-hand.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
command -v pg_ctlcluster >/dev/null || { echo "needs pg_ctlcluster: apt-get install postgresql"; exit 77; }
open_lab pg-hand 2 "$1"
# shellcheck source=tests/lab/database-pair.sh
. "$here/database-pair.sh"

put_back () { on "$1" sh -c "rm -rf $data && cp -a /var/lib/postgresql/$2 $data"; }

step "a server that the user postgres has started is taken over with its unlogged table and its standby"
boot_pair
find_instance
configure n1 "listen_addresses = '*'"
echo "host replication postgres samenet trust" | on n1 tee -a "$etc/pg_hba.conf"
as_postgres n1 pg_ctlcluster "$version" main start
sql n1 "CREATE TABLE t (n int); CREATE UNLOGGED TABLE staging AS SELECT 7"
as_postgres n2 sh -c "rm -r $data && pg_basebackup -h 10.77.1.1 -D $data -R -C -S old -c fast"
on n2 pg_ctlcluster "$version" main start
for node in n1 n2; do
  configure $node "recovery_target_time = '2024-01-01 00:00:00+00'" "recovery_min_apply_delay = 1h"
done
create_group db postgresql-replicated "$address"
on n1 cluster online db
sql_says n1 "TABLE staging" 7 || wrong "the unlogged table was emptied"
await_pair n1
within 30 shows "inactive slots that hold WAL: old"
delete_set_aside

step "the unlogged table survives a restart by hand, and prevents a switchover only while it exists"
on n1 cluster maintenance on db
as_postgres n1 pg_ctlcluster "$version" main stop
as_postgres n1 pg_ctlcluster "$version" main start
on n1 cluster maintenance off db --no-wait
within 120 sql_says n1 "SELECT current_setting('config_file') LIKE '/run/%' AND NOT pg_is_in_recovery()" t
await_pair n1
sql_says n1 "TABLE staging" 7 || wrong "the unlogged table was emptied"
objects () { [[ "$(on n2 cluster "$@" --plan 2>&1)" == *"has unlogged tables"* ]]; }
within 60 objects promote db n2
sql n1 "DROP TABLE staging"
within 60 on n2 cluster promote db n2 --plan

step "leftover recovery settings and a paused replay lose nothing in a switchover"
sql n2 "SELECT pg_wal_replay_pause()"
add_rows n1
switch_to n2
expect_rows n2
for node in n1 n2; do
  on $node sed -i /^recovery_/d "$etc/postgresql.conf"
done

step "the primary is restarted by hand in maintenance mode"
on n1 cluster maintenance on db
as_postgres n2 pg_ctlcluster "$version" main stop
as_postgres n2 pg_ctlcluster "$version" main start
add_rows n2
on n1 cluster maintenance off db --no-wait
within 120 has_logged n2 "that the cluster did not start"
within 120 streams_to n2 1
expect_rows n2

step "a server on a drained node holds up the promotion after maintenance mode"
on n1 cluster node drain n1
on n1 cluster maintenance on db
as_postgres n2 pg_ctlcluster "$version" main stop
as_postgres n1 pg_ctlcluster "$version" main start
on n1 cluster maintenance off db --no-wait
within 60 explains n2 "although this node has no instance"
within 30 primary_is n2 ""
as_postgres n1 pg_ctlcluster "$version" main stop
on n1 cluster node resume n1
within 120 streams_to n2 1
expect_rows n2

step "commits in single-user mode are kept too"
on n1 cluster maintenance on db
as_postgres n2 pg_ctlcluster "$version" main stop
within 30 on n2 grep -q closed=1 "$data/cluster-server.marker"
echo "INSERT INTO t VALUES (1)" | as_postgres n2 "/usr/lib/postgresql/$version/bin/postgres" --single -D "$etc" postgres
expected_rows=$((expected_rows + 1))
on n1 cluster maintenance off db --no-wait
within 120 streams_to n2 1
expect_rows n2

step "a crashed primary that is started by hand is promoted again, but not after pg_resetwal"
on n1 cluster maintenance on db
as_postgres n2 pg_ctlcluster "$version" main restart -m immediate
add_rows n2
on n1 cluster maintenance off db --no-wait
within 120 sql_says n2 "SELECT current_setting('config_file') LIKE '/run/%' AND NOT pg_is_in_recovery()" t
expect_rows n2
on n1 cluster maintenance on db
add_rows n2
as_postgres n2 pg_ctlcluster "$version" main stop -m immediate
within 30 on n2 grep -q closed=1 "$data/cluster-server.marker"
as_postgres n2 "/usr/lib/postgresql/$version/bin/pg_resetwal" -f "$data"
as_postgres n2 pg_ctlcluster "$version" main start
on n1 cluster maintenance off db --no-wait
within 120 explains n1 "The data of n2 has changes that the cluster has no record of"
on n1 cluster resource control db-server force-promote node=n1
expect_rows n1
switch_to n2
delete_set_aside

step "the primary is replaced by an older base backup: the replica takes over"
as_postgres n2 pg_basebackup -D /var/lib/postgresql/backup --checkpoint=fast
add_rows n2
on n1 cluster offline db
put_back n2 backup
on n1 cluster online db
expect_rows n1
! { has_set_aside n1 || has_set_aside n2; } || wrong "data was set aside although the primary has all of it"

step "a replica is promoted by hand while the group is offline: the cluster asks, and keeps the loser"
on n1 cluster offline db
as_postgres n2 sh -c "pg_ctlcluster $version main start && psql -c 'SELECT pg_promote()'"
add_rows n2
# With this error the cluster cannot even find the server's directory in its configuration.
echo "work_mem = 16 MB" | on n2 tee "$etc/conf.d/typo.conf"
on n1 cluster online db --no-wait
within 120 explains n1 "The data of n2 was changed or restored outside the cluster"
on n2 rm "$etc/conf.d/typo.conf"
on n1 cluster online db --no-wait
within 120 explains n1 "The data of n2 has changes"
primary_is n1 "" || wrong "a node was promoted although the copies conflict"
on n1 cluster resource control db-server force-promote node=n2
expect_rows n2
within 30 shows "data set aside: $data.replaced-"
delete_set_aside

step "force-promote waits while a server that the cluster cannot stop takes writes"
on n1 cluster offline db
as_postgres n1 sh -c "pg_ctlcluster $version main start && psql -c 'SELECT pg_promote()'"
echo "work_mem = 16 MB" | on n1 tee "$etc/conf.d/typo.conf"
on n1 cluster online db --no-wait
within 120 explains n2 "The data of n1 was changed or restored outside the cluster"
on n2 cluster resource control db-server force-promote node=n2
within 120 explains n2 "A writable server is running on n1"
primary_is n2 "" || wrong "there are two primaries"
on n1 rm "$etc/conf.d/typo.conf"
on n1 cluster online db --no-wait
expect_rows n2
delete_set_aside

step "force-promote also waits for such a server that the other nodes cannot connect to"
on n1 cluster offline db
as_postgres n1 sh -c "pg_ctlcluster $version main start -o '-c listen_addresses=localhost' && psql -c 'SELECT pg_promote()'"
echo "work_mem = 16 MB" | on n1 tee "$etc/conf.d/typo.conf"
on n1 cluster online db --no-wait
within 120 explains n2 "The data of n1 was changed or restored outside the cluster"
on n2 cluster resource control db-server force-promote node=n2
within 120 explains n2 "A server that the cluster did not start is running on n1"
primary_is n2 "" || wrong "there are two primaries"
on n1 sh -c "kill -INT \$(head -n 1 $data/postmaster.pid)"
within 60 on n1 test ! -e "$data/postmaster.pid"
on n2 cluster resource probe db-server
within 120 primary_is n2 n2
on n1 rm "$etc/conf.d/typo.conf"
on n1 cluster online db --no-wait
expect_rows n2
delete_set_aside

step "the primary's directory is emptied"
on n1 cluster offline db
on n2 find "$data" -mindepth 1 -delete
# The PID in a stale lock file belongs to another process.
on n1 systemd-run --uid=postgres --service-type=exec --unit=other sleep 3600
process_of_service n1 other | as_postgres n1 tee "$data/postmaster.pid"
on n1 cluster online db
expect_rows n1

step "only the tables of the primary are restored"
on n1 cp -a "$data/base" /var/lib/postgresql/
add_rows n1
on n1 cluster offline db
on n1 cp -a /var/lib/postgresql/base "$data"
on n1 cluster online db
expect_rows n2
switch_to n1

step "a promotion fails: the old primary takes the role again"
as_postgres n2 chmod 500 "$data/pg_wal"
! on n1 cluster promote db n2 || wrong "the switchover has succeeded"
within 120 has_new_primary n1 n2
on n2 sh -c "chmod 700 $data/pg_wal $data.replaced-*/pg_wal || true"
on n1 cluster online db
expect_rows n1
delete_set_aside

step "a primary that refuses connections has failed"
on n1 systemd-run --uid=postgres psql -c "SELECT pg_sleep(3600)"
within 30 sql_says n1 "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'" 1
on n1 sh -c "kill \$(head -n 1 $data/postmaster.pid)"
expect_rows n2

step "forced quorum does not force the database"
cut_power n1
add_rows n2
"$lab" kill n2
"$lab" start n1
within 60 on n1 cluster quorum force n1 --confirm=lab --yes
within 120 explains n1 "Quorum was forced"
primary_is n1 "" || wrong "the outdated replica was promoted"
"$lab" start n2
within 120 has_new_primary n1 none
expect_rows "$successor"

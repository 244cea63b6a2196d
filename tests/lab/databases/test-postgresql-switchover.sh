#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests what the clients of replicated PostgreSQL see of planned work: a switchover through Debian's PgBouncer beside a
# stalled logical consumer and a stalled replica, the read address of a replica that lags, and drains.
#
#   test-postgresql-switchover.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
command -v pg_ctlcluster >/dev/null || { echo "needs PostgreSQL: apt-get install postgresql"; exit 77; }
command -v pgbouncer >/dev/null || { echo "needs PgBouncer: apt-get install pgbouncer"; exit 77; }
open_lab pg-switchover 3 "$1"
# shellcheck source=tests/lab/replicated.sh
. "$here/replicated.sh"

sql_says () { [ "$(sql "$1" "$2")" = "$3" ]; }
score_is () { [ "$(on n1 cluster attribute get master-db-server --node="$1")" = "$2" ]; }
lists () { [[ "$(on n1 cluster problems --json)" == *"$1"* ]]; }
pooled () { on n3 env PGPASSWORD=app timeout 60 psql -XAtq -h 127.0.0.1 -p 6432 -U app postgres -c "$1"; }
replay_waits_for () { sql_says "$1" "SELECT wait_event FROM pg_stat_activity WHERE backend_type = 'startup'" "$2"; }
prunes () { sql "$1" "VACUUM $2" && sql_says "$1" "SELECT pg_relation_size('$2')" 0; }
has_no_sleepers () { ! on n3 systemctl is-active 'sleeper-*'; }
signal_receiver () { on "$1" pkill "-$2" -f '^postgres: .*walreceiver'; }

step "a database whose timeouts would end no wait during this test"
boot_cluster postgresql
within 60 sql n1 "CREATE TABLE seed ()"
on n1 cluster group create db --template=postgresql-replicated --set=address="$address" --set=read-address=10.77.1.101
on n1 cluster resource set db-server ReplicaTimeoutMs=1h Settings.wal_level=logical MaxLagMs=3s 'ExpendableSlots=*'
on n1 cluster online db
within 120 is_protected n1
start_writer n1
on n1 cluster online db-readers

step "the read address leaves replicas that lag, and returns"
for node in n2 n3; do
  sql $node "SELECT pg_wal_replay_pause()"
done
within 60 group_is n1 db-readers online n1
within 60 lists lagging
sql n3 "SELECT pg_wal_replay_resume()"
within 60 group_is n1 db-readers online n3
within 60 score_is n3 100
within 60 score_is n2 1
sql n2 "SELECT pg_wal_replay_resume()"
within 60 score_is n2 100

step "every connection of PgBouncer's pool waits for a result"
on n3 sed -i -e "/^\[databases\]/a postgres = host=$address" -e '/^\[pgbouncer\]/a server_tls_sslmode = require' /etc/pgbouncer/pgbouncer.ini
echo '"app" "app"' | on n3 tee /etc/pgbouncer/userlist.txt
on n3 systemctl restart pgbouncer
within 30 pooled SELECT
for number in $(seq 20); do
  on n3 systemd-run --quiet --collect --unit="sleeper-$number" -E PGPASSWORD=app \
    psql -X -h 127.0.0.1 -p 6432 -U app postgres -c 'SELECT pg_sleep(3600)'
done
within 60 sql_says n1 "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'" 20

step "a logical consumer and n3 stop reading, and the switchover to n2 waits for neither"
on n1 systemd-run --quiet --collect --unit=consumer --uid=postgres \
  pg_recvlogical --dbname=postgres --slot=cdc --create-slot --start --no-loop --file=/dev/null
within 60 sql_says n1 "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'" 3
on n1 systemctl kill --signal=STOP consumer
signal_receiver n3 STOP
sql n1 "CREATE TABLE big AS SELECT repeat('x', 1000) FROM generate_series(1, 20000)"
on n1 timeout 60 cluster promote db n2
within 30 has_no_sleepers
within 30 pooled "INSERT INTO numbers VALUES (0)"
signal_receiver n3 CONT
verify_rows
within 120 is_protected n2
for node in n1 n3; do
  within 60 sql_says $node "SELECT count(*) FROM big" 20000
done

step "each drained replica leaves the commit rule before it stops"
on n2 cluster node drain n3 --yes
record_has n2 "primary=n2 replicas=n1 copies=1" || wrong "n3 was not released"
on n2 cluster node drain n1 --yes
record_has n2 "primary=n2 replicas= copies=0" || wrong "n1 was not released"
verify_rows
on n2 cluster node resume n1
within 120 record_has n2 "primary=n2 replicas=n1 copies=1"

step "a drain of the primary leaves its successor writable"
within 60 score_is n1 100
on n2 cluster node drain n2 --yes
verify_rows
on n2 cluster node resume n2
within 120 record_has n1 "primary=n1 replicas=n2 copies=1"

step "strict replication keeps its last replica in the rule"
on n1 cluster resource set db-server Replication=strict
on n1 cluster node drain n2 --yes
within 60 lists "strict replication needs a replica"
record_has n1 "primary=n1 replicas=n2 copies=1" || wrong "the record was weakened"
before=$(count_commits)
! as_client env PGPASSWORD=app timeout 3 psql -X -h "$address" -U app postgres -c 'INSERT INTO numbers VALUES (0)' || wrong "a commit did not wait"
[ "$(count_commits)" = "$before" ] || wrong "a commit was acknowledged without a replica"
on n1 cluster node resume n2
verify_rows

step "a replica whose replay is paused follows the new primary"
on n1 cluster resource set db-server Settings.max_standby_streaming_delay=-1
on n1 cluster node resume n3
within 120 streams_to n1 2
within 60 score_is n2 100
sql n3 "SELECT pg_wal_replay_pause()"
await_commits
on n1 cluster promote db n2
within 60 streams_to n2 2
verify_rows

step "so does a replica whose replay waits for a transaction's lock"
within 60 score_is n1 100
# This session holds no snapshot. Otherwise, any row that the primary happens to prune would stop the replay first.
on n3 systemd-run --quiet --collect --uid=postgres psql -X -c BEGIN -c 'LOCK seed IN ACCESS SHARE MODE' -c '\! sleep 3600'
within 60 sql_says n3 "SELECT count(*) FROM pg_stat_activity
  WHERE state = 'idle in transaction' AND query LIKE 'LOCK%' AND backend_xmin IS NULL" 1
sql n2 "TRUNCATE seed"
within 60 replay_waits_for n3 relation
on n2 cluster promote db n1
within 60 streams_to n1 2
verify_rows

step "or for a query's snapshot"
within 60 score_is n2 100
on n3 systemd-run --quiet --collect --uid=postgres psql -X -c 'SELECT pg_sleep(3600)'
within 60 sql_says n3 "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'" 1
sql n1 "DELETE FROM big"
within 60 prunes n1 big
within 60 replay_waits_for n3 RecoveryConflictSnapshot
on n1 cluster promote db n2
within 60 streams_to n2 2
verify_rows

step "a primary that serves its sessions but accepts no new one is reported, and replaced"
within 60 score_is n1 100
on n2 pkill -STOP --uid postgres --full bin/postgres
# The module's other queries must not each wait for their own timeout first.
within 35 lists "PostgreSQL does not respond"
within 120 has_new_primary n1 n2
verify_rows

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests the harder cases of replicated PostgreSQL: existing data, lagging and diverged replicas, servers that crash or
# hang, a power cut of all nodes, a forced promotion, a node that is added later, and two copies.
#
#   test-postgresql-recovery.sh BUILD_DIRECTORY [--short]
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
command -v pg_ctlcluster >/dev/null || { echo "needs PostgreSQL: apt-get install postgresql"; exit 77; }
open_lab pg-recovery "$($is_long && echo 4 || echo 3)" "$1"
# shellcheck source=tests/lab/replicated.sh
. "$here/replicated.sh"

read_address=10.77.1.101

# signal NODE SIGNAL PATTERN: to the processes of PostgreSQL on that node
signal () { on "$1" pkill "-$2" --uid postgres --full "$3"; }
has_table () { [ "$(sql "$1" "SELECT to_regclass('$2') IS NOT NULL")" = t ]; }
has_kept () { on "$1" sh -c 'ls -d /var/lib/postgresql/*/main.replaced-*/PG_VERSION'; }
streams_with () { [[ $(sql "$1" "SELECT conninfo FROM pg_stat_wal_receiver WHERE status = 'streaming'") == *"wal_sender_timeout=$2"* ]]; }
# The replicas reconnect with the new value.
set_replica_timeout ()
{
  on n1 cluster resource set db-server "ReplicaTimeoutMs=${1}ms"
  within 60 streams_with "$one" "$1"
  within 60 streams_with "$two" "$1"
}
generation () { on "$1" cluster attribute list --json | grep -o 'generation=[0-9]* base' | sed -n 1p; }
has_other_generation () { [[ "$(generation "$1")" =~ ^generation ]] && [ "$(generation "$1")" != "$2" ]; }
reads_from_replica ()
{
  [ "$(as_client env PGPASSWORD=app PGCONNECT_TIMEOUT=2 psql -XAt -h "$read_address" -U app postgres -c 'SELECT pg_is_in_recovery()')" = t ]
}
is_healthy () { primary=$(primary_seen_by n1) && is_protected "$primary" && streams_to "$primary" 2; }

# Sets primary, and its replicas one and two.
settle ()
{
  within 240 is_healthy
  { read -r one; read -r two; } < <(others_of "$primary")
  verify_rows
}

# start_fenced NODE: once it has been fenced
start_fenced ()
{
  within 120 grep -qx off "$power/$1.is"
  echo on >"$power/$1.is"
  "$lab" start "$1"
}

step "n2 and n3 already have data: nothing is promoted or overwritten without confirmation"
boot_cluster postgresql
keep_fenced_nodes_off n1
within 60 sql n2 "CREATE TABLE of_n2 ()"
within 60 sql n3 "CREATE TABLE of_n3 ()"
on n1 cluster group create db --template=postgresql-replicated --set=address="$address" --set=read-address="$read_address"
on n1 cluster resource set db-server CheckTimeoutMs=10s RestartThreshold=10
on n1 cluster online db --no-wait
within 120 explains n1 "cluster resource control db-server force-promote node=n2"
primary_is n1 "" || wrong "a node was promoted although two have data"
on n1 cluster resource control db-server force-promote node=n2
within 120 primary_is n1 n2
within 120 has_table n1 of_n2
within 60 has_logged n3 "cluster resource control db-server rebuild node=n3"
! has_kept n3 2>/dev/null || wrong "the data of n3 was replaced without confirmation"
! on n2 cluster resource control db-server force-promote node=n3 || wrong "a second primary was confirmed"
! on n2 cluster resource control db-server rebuild node=n2 || wrong "the primary accepted a rebuild"
on n2 cluster resource control db-server rebuild node=n3
within 120 has_table n3 of_n2
has_kept n3 || wrong "the data of n3 was not kept"
start_writer n2
settle

if $is_long; then
  step "the read-only address runs on a replica, also after that replica is promoted"
  within 120 reads_from_replica
  on n1 cluster promote db "$(owner_of n1 db-readers)"
  settle
  within 120 reads_from_replica

  step "the group goes offline and online, and the primary's node shuts down cleanly"
  on n1 cluster offline db
  on n1 cluster online db
  settle
  "$lab" stop "$primary"
  within 120 has_new_primary "$one" "$primary"
  verify_rows
  "$lab" start "$primary"
  settle

  step "a second primary is refused"
  on n1 cluster group set db PrimaryCount=2
  within 120 sh -c "'$lab' exec n1 cluster events -n 50 | grep -q 'needs a clone with one primary'"
  verify_rows
  on n1 cluster offline db
  on n1 cluster group set db PrimaryCount=1
  on n1 cluster online db
  settle

  step "the replication password changes, and ALTER SYSTEM cannot turn synchronous replication off"
  echo "new: \\ 'secret\"" | on n1 cluster resource set db-server ReplicationPassword=-
  sql "$primary" "ALTER SYSTEM SET synchronous_standby_names = ''"
  sql "$primary" "SELECT pg_reload_conf()"
  within 60 on "$primary" sh -c '! grep -q synchronous_standby_names /var/lib/postgresql/*/main/postgresql.auto.conf'
  settle
fi

step "$one lags when $primary loses power: $two takes over"
set_replica_timeout 120000
signal "$one" STOP walreceiver
await_commits
"$lab" kill "$primary"
signal "$one" KILL walreceiver
within 120 has_new_primary "$two" "$primary"
[ "$successor" = "$two" ] || wrong "the lagging replica was promoted"
start_fenced "$primary"
settle

step "$primary has commits that no replica got: it is rewound, and their WAL is kept"
signal "$primary" STOP walsender
sql "$primary" "SET synchronous_commit = local; CREATE TABLE unreplicated ()"
"$lab" kill "$primary"
old=$primary
start_fenced "$old"
settle
has_logged "$old" Rewinding || wrong "$old was not rewound"
! has_logged "$old" Copying || wrong "$old was copied although a rewind was enough"
! has_table "$old" unreplicated || wrong "$old has kept its diverged data"
on "$old" sh -c 'grep COMMIT /var/lib/postgresql/*/main.replaced-wal-*/commits.txt' || wrong "the lost commit is not listed"
on "$old" sh -c 'grep -q unreplicated /var/lib/postgresql/*/main.replaced-wal-*/0*' || wrong "the diverged WAL was not kept"
! on "$old" sh -c 'grep pg_waldump /var/lib/postgresql/*/main.replaced-wal-*/commits.txt' || wrong "the diverged WAL is unreadable"
shows_wal () { [[ "$(on "$old" cluster explain db --verbose)" == *main.replaced-wal-* ]]; }
within 30 shows_wal
! finds "$old" "main.replaced-wal-" || wrong "WAL that was never acknowledged is a problem"
set_replica_timeout 10000

$is_long || exit 0

for how in KILL STOP; do
  step "the primary's server gets SIG$how"
  before=$(generation n1)
  signal "$primary" "$how" bin/postgres
  within 120 has_other_generation n1 "$before"
  settle
done

step "somebody promotes $one by hand: its data is set aside"
on "$one" sh -c 'rm -rf /var/lib/postgresql/*/main.replaced-*'
kill -STOP "$writer"
sql "$one" "SELECT pg_promote(false)"
within 120 has_kept "$one"
kill -CONT "$writer"
settle

step "$one is so far behind that the primary no longer has its log: it is copied again"
on "$one" sh -c 'rm -rf /var/lib/postgresql/*/main.replaced-*'
on n1 cluster resource set db-server CatchUpLimitMb=0
"$lab" stop "$one"
sql "$primary" "ALTER SYSTEM SET wal_keep_size = 0"
sql "$primary" "SELECT pg_reload_conf()"
for _ in 1 2 3; do
  await_commits
  sql "$primary" "SELECT pg_switch_wal()"
  sql "$primary" CHECKPOINT
done
sql "$primary" "ALTER SYSTEM RESET wal_keep_size"
sql "$primary" "SELECT pg_reload_conf()"
"$lab" start "$one"
within 120 has_logged "$one" Copying
settle
! has_kept "$one" 2>/dev/null || wrong "a copy that was merely behind was set aside"
on n1 cluster resource set db-server CatchUpLimitMb=

step "all nodes lose power, and the replicas return first"
"$lab" kill "$one" "$primary" "$two"
"$lab" start "$one"
"$lab" start "$two"
within 240 has_new_primary "$one" "$primary"
verify_rows
start_fenced "$primary"
settle

step "all nodes lose power, and the primary returns with one replica"
"$lab" kill "$primary" "$one" "$two"
"$lab" start "$two"
"$lab" start "$primary"
within 240 has_new_primary "$two" none
verify_rows
start_fenced "$one"
settle

step "with asynchronous replication, a switchover loses nothing and a failover needs confirmation"
on n1 cluster resource set db-server Replication=asynchronous
within 60 record_has n1 copies=0
on n1 cluster promote db "$one"
verify_rows
kill "$writer"
old=$one
one=$primary
on "$old" sh -c 'rm -rf /var/lib/postgresql/*/main.replaced-*'
within 120 streams_to "$old" 2
"$lab" kill "$old"
within 120 explains "$one" "cluster resource control db-server force-promote node=$one"
[ "$(sql "$one" 'SELECT pg_is_in_recovery()')$(sql "$two" 'SELECT pg_is_in_recovery()')" = tt ] || wrong "a replica was promoted without confirmation"
on "$two" cluster resource control db-server force-promote node="$one"
within 180 primary_is "$one" "$one"
on "$one" cluster resource set db-server Replication=synchronous
start_fenced "$old"
within 240 is_healthy
has_kept "$old" || wrong "the old primary's data was not kept"
sql "$primary" "DROP TABLE numbers; DROP ROLE app"
start_writer "$primary"
settle

step "with two copies, the survivor accepts commits alone"
on n1 cluster group set db InstanceCount=2
within 120 streams_to "$primary" 1
within 120 sh -c "'$lab' exec n1 cluster attribute list --json | grep -q 'replicas=n[0-9] copies=1'"
"$lab" kill "$primary"
within 120 has_new_primary "$one" "$primary"
verify_rows
start_fenced "$primary"
on "$one" cluster group set db InstanceCount=0
settle

step "a node that is added later gets a copy"
on n4 cluster join --token="$(on n1 cluster node add n4 --address=10.77.1.4 --address=10.77.2.4)"
on n1 cluster node fence-levels n4 switch
within 240 record_has n1 "/n4 copies=2"
on n1 cluster promote db n4
verify_rows

step "a primary that was lost for good is evicted: a replica can still be forced"
on n1 cluster resource set db-server Replication=asynchronous
within 120 record_has n1 "primary=n4 replicas=n1/n2/n3 copies=0"
"$lab" kill n4
within 120 explains n1 "force-promote node=n1"
on n1 cluster node evict n4 --confirm=lab --yes
on n1 cluster resource control db-server force-promote node=n1
within 180 has_new_primary n1 n4
await_commits

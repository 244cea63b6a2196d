#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests how a replica of PostgreSQL returns after an absence: from the slot, from the archive, and at last by a copy.
#
#   test-postgresql-catch-up.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
command -v pg_ctlcluster >/dev/null || { echo "needs PostgreSQL: apt-get install postgresql"; exit 77; }
open_lab pg-catch-up 3 "$1"
# shellcheck source=tests/lab/database-pair.sh
. "$here/database-pair.sh"

count_copies () { on "$1" journalctl --quiet --grep "Copying the database" CLUSTER_RESOURCE=db-server | wc -l; }
segment_of () { sql "$1" "SELECT pg_walfile_name(pg_current_wal_lsn())"; }
is_recycled () { sql "$1" CHECKPOINT && ! on "$1" test -e "$data/pg_wal/$2"; }
has_all_rows () { sql_says "$1" "SELECT count(*) FROM t" $expected_rows; }
has_problem () { [[ "$(on n2 cluster problems)" == *"$1"* ]]; }
lacks_problem () { ! has_problem "$1"; }
has_only_data () { [ "$(on "$1" sh -c "echo $data*")" = "$data" ]; }

# write_segments PRIMARY COUNT: a segment has 1 MiB. Every server may recycle the earlier ones.
write_segments ()
{
  local node

  for _ in $(seq "$2"); do
    add_rows "$1"
    sql "$1" "SELECT pg_switch_wal()" >/dev/null
  done
  for node in "$1" $(others_of "$1"); do
    sql "$node" CHECKPOINT 2>/dev/null || true
  done
}

# leave NODE PRIMARY: sets needed to a segment that the node will lack.
leave ()
{
  copies=$(count_copies "$1" || true)
  on n2 cluster node drain "$1"
  write_segments "$2" 1
  needed=$(segment_of "$2")
}

# expect_return NODE PRIMARY COPIES
expect_return ()
{
  within 120 has_all_rows "$1"
  within 120 is_protected "$2"
  [ "$(count_copies "$1" || true)" = $((copies + $3)) ] || wrong "$1 was not copied $3 times"
}

step "a database with small segments, an archive and no wal_keep_size"
"$lab" up 3 --tree "$tree"
make_cluster 3
on n1 cluster cluster set Detection=relaxed
find_instance
install -d -m 777 "$shared/archive"
for node in n1 n2 n3; do
  on $node pg_dropcluster "$version" main
  on $node pg_createcluster "$version" main -- --no-sync --wal-segsize=1
  configure $node "wal_keep_size = 0" "min_wal_size = 2MB" "archive_mode = on" "archive_command = 'cp %p /shared/archive/%f'"
done
on n1 pg_ctlcluster "$version" main start
sql n1 "CREATE TABLE t (n int)"
create_group db postgresql-replicated "$address"
on n1 cluster online db
within 120 is_protected n1
on n3 sh -c "rm -rf $data.replaced-*"

step "n3 catches up from the slot, although the primary has changed"
within 30 on n2 sh -c 'grep -x n3 /var/lib/cluster-replicated/*/other-copies'
leave n3 n1
write_segments n1 4
on n1 cluster promote db n2
write_segments n2 4
within 30 shows "WAL is kept for: n3"
! is_recycled n2 "$needed" || wrong "the new primary has not kept the WAL"
on n1 cluster node resume n3
expect_return n3 n2 0
within 60 is_recycled n2 "$needed"

step "beyond the limit, it catches up from the archive, and ignores a foreign timeline there"
on n1 cluster resource set db-server CatchUpLimitMb=4 'Settings.restore_command=cp /shared/archive/%f %p'
leave n3 n2
write_segments n2 3
on n1 cluster promote db n1
write_segments n1 40
within 60 has_logged n1 "WAL is no longer kept for n3"
within 60 is_recycled n1 "$needed"
{ cat "$shared/archive/00000003.history"; printf '3\t%s\tby hand\n' "$(sql n1 'SELECT pg_current_wal_lsn()')"; } >"$shared/archive/00000004.history"
on n1 cluster node resume n3
expect_return n3 n1 0
has_logged n3 "Catching up from the WAL archive" || wrong "the archive was not used"
rm "$shared/archive/00000004.history"

step "a former primary is rewound with WAL from the archive"
copies=$(count_copies n1 || true)
sql n1 "ALTER SYSTEM SET work_mem = '9MB'"
on n1 pkill -STOP --uid postgres --full walsender
sql n1 "SET synchronous_commit = local; INSERT INTO t VALUES (0); SELECT pg_switch_wal(); CREATE TABLE unreplicated ()"
"$lab" kill n1
within 60 on n2 cluster node confirm-down n1 --yes --confirm=lab
within 120 has_new_primary n2 n1
primary=$successor
needed=$(segment_of "$primary")
write_segments "$primary" 10
within 60 is_recycled "$primary" "$needed"
"$lab" start n1
expect_return n1 "$primary" 0
sql_says n1 "SHOW work_mem" 9MB || wrong "the rewind has erased a setting of ALTER SYSTEM"
on n1 sh -c "grep -q unreplicated $data.replaced-wal-*/0*" || wrong "the diverged WAL was not kept"
[ "$(on n1 sh -c "cat $data.replaced-wal-*/commits.txt" | grep -c COMMIT)" -ge 1 ] || wrong "the lost commits are not listed"
within 30 shows "$data.replaced-wal-"
lacks_problem "$data.replaced-wal-" || wrong "WAL that was never acknowledged is a problem"
on n1 sh -c "rm -r $data.replaced-*"

step "with an archive that hangs, it is copied again, and nothing is left over"
on n1 cluster resource set db-server 'Settings.restore_command=sleep 3600'
leave n1 "$primary"
write_segments "$primary" 10
within 60 is_recycled "$primary" "$needed"
on n1 cluster node resume n1
expect_return n1 "$primary" 1
within 30 has_only_data n1
sql_says n1 "SHOW work_mem" 9MB || wrong "the copy has erased a setting of ALTER SYSTEM"
sql n1 "ALTER SYSTEM RESET work_mem"
! has_problem "may hold commits" || wrong "the old copy is reported"

step "a nearly full disk of the database is a problem"
on n1 cluster node drain n1
on n1 sh -ec "mv $data/pg_wal /srv/old; mkdir /srv/wal; mount -t tmpfs -o size=100m,uid=postgres,mode=700 none /srv/wal
  mv /srv/old/* /srv/wal; ln -s /srv/wal $data/pg_wal"
on n1 cluster node resume n1
within 120 is_protected "$primary"
on n1 fallocate -l $(($(on n1 df --output=avail -B1 /srv/wal | tail -n 1) - 20000000)) /srv/wal/filler
within 30 has_problem "The file system of /srv/wal is nearly full"

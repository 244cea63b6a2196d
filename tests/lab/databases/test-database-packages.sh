#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests the restarts of replicated PostgreSQL and Redis after minor upgrades.
#
#   test-database-packages.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab db-packages 2 "$1"
# shellcheck source=tests/lab/database-pair.sh
. "$here/database-pair.sh"

upgrade () { on "$1" python3 - "${@:2}" <"$here/replace-server.py"; }
# is_outdated NODE PROCESS
is_outdated () { on "$1" sh -c "grep -q '/usr/.* (deleted)' /proc/\$(pgrep --oldest --exact $2)/maps"; }
# is_current NODE PROCESS
is_current () { on "$1" pgrep --exact "$2" && ! is_outdated "$@"; }
reports () { [[ "$(on n1 cluster problems --json)" == *"$1"* ]]; }
is_quiet () { ! reports restart-pending; }
redis () { on n1 redis-cli -e -h 10.77.1.101 "$@"; }

expect_only_problem ()
{
  within 60 reports "$1"
  ! reports "automatic restart" || wrong "a restart waits"
  ! reports "about to restart" || wrong "a restart is planned"
  is_outdated n1 postgres || wrong "the server was restarted"
}

step "only the primary is upgraded: it switches over when dpkg has ended"
boot_pair
find_instance
on n1 pg_ctlcluster "$version" main restart
sql n1 "CREATE TABLE t (n int)"
create_group db postgresql-replicated "$address"
on n1 cluster online db
add_rows n1
expect_rows n1
upgrade n1 postgresql --seconds 15 &
within 60 reports "the package manager has not finished"
wait $!
is_outdated n1 postgres || wrong "the server was restarted while dpkg ran"
within 120 is_current n1 postgres
expect_rows n2
within 60 is_quiet

step "a replaced library is only a problem"
upgrade n1 library
expect_only_problem libssl.so

step "the setting turns the restart after an upgrade into a problem too"
on n1 cluster resource set db-server RestartAfterUpgrade=no
upgrade n1 postgresql
expect_only_problem bin/postgres

step "an explicit setting also restarts for a library, and a logical slot follows the primary"
on n1 cluster resource set db-server Settings.wal_level=logical
on n1 cluster resource restart db-server
primary=$(primary_seen_by n1)
await_pair "$primary"
sql "$primary" "SELECT pg_create_logical_replication_slot('cdc', 'test_decoding')"
add_rows "$primary"
on n1 cluster resource set db-server RestartAfterUpgrade=yes
for node in n1 n2; do upgrade $node library; done
for node in n1 n2; do within 120 is_current $node postgres; done
primary=$(other_than "$primary")
expect_rows "$primary"
sql_says "$primary" "SELECT count(*) FROM pg_logical_slot_get_changes('cdc', NULL, NULL) WHERE data LIKE 'table public.t:%'" 100 \
  || wrong "the subscriber has lost changes"
on n1 cluster offline db

step "Redis is upgraded on both nodes"
create_group cache redis-replicated 10.77.1.101 --set=accept-loss=yes --set=anonymous=yes
on n1 cluster online cache
within 60 redis SET key kept
for node in n1 n2; do upgrade $node redis; done
for node in n1 n2; do within 120 is_current $node redis-server; done
within 60 is_quiet
[ "$(redis GET key)" = kept ] || wrong "the key was lost"

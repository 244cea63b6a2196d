#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Stops a cluster of release 0.2 with a replicated PostgreSQL, and upgrades it. The new module continues from the old
# records, loses no row and copies no database again.
#
#   test-upgrade-postgresql.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
need_lab
command -v pg_ctlcluster >/dev/null || { echo "needs PostgreSQL: apt-get install postgresql"; exit 77; }
released=$("$here/../compat/build-release.sh" dbbfc38f)
open_lab upgrade-pg 3 "$1"
# shellcheck source=tests/lab/replicated.sh
. "$here/replicated.sh"
export ROW_CLIENT_PAUSE_S=0.1

ask_all () { local node; for node in n1 n2 n3; do sql "$node" "$1"; done; }
# A new base backup would replace these files.
list_copies () { local node; for node in n1 n2 n3; do on "$node" sh -c 'stat --format=%i /var/lib/postgresql/*/main/base'; done; }

await_replicas ()
{
  within 120 streams_to "$1" 2
  within 120 is_protected "$1"
}

switch_over ()
{
  within 60 on n1 cluster attribute get master-db-server --node="$1"
  on n1 cluster promote db "$1"
  has_address "$1" "$address" || wrong "the address has not followed the primary"
  await_replicas "$1"
  verify_rows
}

step "three nodes of release 0.2, with a replicated database and a client"
tree=$released boot_cluster postgresql
on n1 cluster group create db --template=postgresql-replicated --set=address="$address"
on n1 cluster online db
within 60 has_new_primary n1 none
first=$successor
await_replicas "$first"
start_writer "$first"
await_commits
copies=$(list_copies)

step "the cluster is stopped and upgraded"
stop_and_upgrade n1 n2 n3
within 120 has_new_primary n1 none
first=$successor
await_replicas "$first"
await_commits
verify_rows

step "switchover, and back"
within 60 on n1 cluster cluster raise-level --yes
switch_over "$(others_of "$first" | sed -n 1p)"
switch_over "$first"
on n1 cluster resource set db-server SafeWithoutFencing=auto
[ "$(list_copies)" = "$copies" ] || wrong "a node has copied the database again"
verify_rows
[ "$(ask_all 'SHOW max_wal_senders' | sort -u)" = 32 ] || wrong "the new module has changed a limit"

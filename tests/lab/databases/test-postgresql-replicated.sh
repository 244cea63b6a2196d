#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests the template postgresql-replicated under a client that commits numbered rows: creation on fresh nodes, a
# switchover, a power cut and the return of the old primary.
#
#   test-postgresql-replicated.sh BUILD_DIRECTORY
#
# Fails over templates: postgresql-replicated
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
command -v pg_ctlcluster >/dev/null || { echo "needs PostgreSQL: apt-get install postgresql"; exit 77; }
open_lab postgresql 3 "$1"
# shellcheck source=tests/lab/replicated.sh
. "$here/replicated.sh"

step "three fresh nodes, each running its own empty PostgreSQL"
boot_cluster postgresql
for node in n1 n2 n3; do
  # As autovacuum does after a minute. It uses up object IDs, and the instance still counts as empty.
  within 60 sql "$node" ANALYZE
done

step "the template makes a primary and two synchronous replicas"
on n1 cluster group create db --template=postgresql-replicated --set=address="$address"
on n1 cluster online db
within 60 has_new_primary n1 none
first=$successor
within 120 is_protected "$first"
within 60 streams_to "$first" 2
start_writer "$first"

second=$(others_of "$first" | sed -n 1p)
step "switchover from $first to $second"
within 60 on n1 cluster attribute get master-db-server --node="$second"
on n1 cluster promote db "$second"
has_address "$second" "$address" || wrong "the address has not followed the primary"
verify_rows
within 120 is_protected "$second"

step "$second loses power, and rejoins as a replica"
"$lab" kill "$second"
within 120 has_new_primary "$first" "$second"
verify_rows
within 180 is_protected "$successor"
[ "$(sql "$second" 'SELECT pg_is_in_recovery()')" = t ] || wrong "the old primary is not a replica"
! on "$second" systemctl is-active --quiet 'postgresql@*' || wrong "the distribution's service has started at boot"
verify_rows

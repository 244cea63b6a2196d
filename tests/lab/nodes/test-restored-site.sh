#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Restores three nodes with replicated PostgreSQL from snapshots of different ages, in several orders of boot.
#
#   test-restored-site.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
command -v pg_ctlcluster >/dev/null || { echo "needs PostgreSQL: apt-get install postgresql"; exit 77; }
open_lab restored 3 "$1"
# shellcheck source=tests/lab/replicated.sh
. "$here/replicated.sh"
# shellcheck source=tests/lab/snapshots.sh
. "$here/snapshots.sh"

is_settled () { primary=$(primary_seen_by n1) && is_protected "$primary" && streams_to "$primary" 2; }
insert () { sql "$(primary_seen_by n1)" "INSERT INTO numbers VALUES ($1)"; }
rows_are () { [ "$(sql "$primary" "SELECT string_agg(DISTINCT n::text, ' ') FROM numbers")" = "$1" ]; }
reports_loss () { [[ "$(on n1 cluster problems)" =~ n3:commits-lost\ +Severity:\ critical ]]; }
has_set_aside () { on "$1" sh -c 'ls /var/lib/cluster/cluster.db.damaged-*'; }

step "n1 and n2 are saved while n1 is the primary, and n3 after its own promotion"
"$lab" up 3 --tree "$tree"
make_cluster 3
on n1 cluster cluster set Detection=relaxed --yes
within 60 on n1 cluster group create db --template=postgresql-replicated --set=address="$address"
on n1 cluster online db
within 120 on n1 cluster promote db n1
within 120 is_settled
sql n1 "CREATE TABLE numbers (n int)"
insert 1
take_snapshot n1
take_snapshot n2
within 120 on n1 cluster promote db n3
within 120 is_settled
insert 2
on n1 sh -c 'seq 200 | xargs -P 4 -n 1 cluster database set /applications/lab/count' >/dev/null
take_snapshot n3

step "the newest machine starts first: nothing is lost or set aside"
revert n1 n2 n3
"$lab" start n3
within 60 on n3 cluster node list
"$lab" start n1 n2
within 180 is_settled
rows_are "1 2" || wrong "a row was lost"
for node in n1 n2 n3; do ! has_set_aside $node || wrong "$node set its database aside"; done
! reports_loss || wrong "a loss was reported"

step "it starts last: the others keep their new commits, and the loss is critical"
revert n1 n2 n3
"$lab" start n1 n2
within 180 insert 3
"$lab" start n3
within 60 are_up n1 n2 n3
within 180 is_settled
rows_are "1 3" || wrong "the running history did not win"
has_set_aside n3 || wrong "n3 did not keep its database"
for node in n1 n2; do ! has_set_aside $node || wrong "$node set its database aside"; done
within 30 reports_loss
on n3 sh -c 'rm -r /var/lib/postgresql/*/main.replaced-*'
within 30 eval '! reports_loss'

step "it starts last, but before a promotion: its data wins although its cluster database loses"
revert n1 n2 n3
"$lab" start n1 n2
within 60 on n1 cluster offline db --no-wait
"$lab" start n3
within 60 are_up n1 n2 n3
on n1 cluster online db --no-wait
within 180 is_settled
rows_are "1 2" || wrong "older data was promoted"
step "done"

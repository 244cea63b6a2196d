#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests that the access rules in force on a PostgreSQL primary are in force on its replica and its successor.
#
#   test-postgresql-access-rules.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
command -v pg_ctlcluster >/dev/null || { echo "needs PostgreSQL: apt-get install postgresql"; exit 77; }
open_lab pg-access-rules 2 "$1"
# shellcheck source=tests/lab/database-pair.sh
. "$here/database-pair.sh"

append () { printf '%s\n' "${@:3}" | on "$1" tee -a "$etc/$2" >/dev/null; }
log_in () { on "$1" env PGPASSWORD=secret psql -XAtq -h 127.0.0.1 -U "$2" postgres -c SELECT 2>&1; }
is_rejected () { [[ $(log_in "$@") == *"rejects connection"* ]]; }
reject () { on "$1" sed -i "0,/^local.*peer\$/s##host all $2 all reject\n&#" "$etc/pg_hba.conf"; }

step "a rule, a list of names and a map reach the replica without a command"
boot_pair
find_instance
on n1 pg_ctlcluster "$version" main start
for role in ann bob eve joe kim; do sql n1 "CREATE ROLE $role LOGIN PASSWORD 'secret'"; done
create_group db postgresql-replicated "$address"
on n1 cluster online db
await_pair n1
log_in n2 ann
append n1 banned ann
reject n1 @banned
within 30 is_rejected n2 ann
append n1 pg_ident.conf "staff root postgres"
within 30 on n2 grep -q ^staff "$etc/pg_ident.conf"
on n1 cluster resource diff db-server
on n2 sh -c "ls /var/backups/cluster/*$etc/pg_ident.conf"
lacks_problem "has replaced" || wrong "a routine change is a problem"

step "a file that the primary rejects is not carried, but the other one is"
append n1 pg_hba.conf nonsense
append n1 pg_ident.conf "guests root ann"
within 30 on n2 grep -q ^guests "$etc/pg_ident.conf"
! on n2 grep -q nonsense "$etc/pg_hba.conf" || wrong "a rejected file was carried"
on n1 sed -i /nonsense/d "$etc/pg_hba.conf"

step "a switchover at once after an edit keeps it"
within 60 lacks_problem pg_hba.conf
await_pair n1
append n1 banned bob
on n1 cluster promote db n2
is_rejected n2 bob || wrong "the successor admits a role that was shut out"
await_pair n2

step "a promotion replaces an edit that only the replica has, and keeps it"
on n1 sed -i "0,/^host all @banned/s//host all bob all trust\n&/" "$etc/pg_hba.conf"
within 30 log_in n1 bob
switch_to n1
is_rejected n1 bob || wrong "the replica's own rule is in force on the primary"
within 30 has_problem "has replaced settings or access rules"
on n1 grep -rq "bob all trust" /var/backups/cluster
on n1 rm -r /var/backups/cluster

step "a replica that was away gets the rules"
on n1 cluster node drain n2 --yes
append n1 banned eve
within 30 is_rejected n1 eve
on n1 cluster node resume n2
await_pair n1
is_rejected n2 eve || wrong "the replica admits a role that was shut out"

step "a replica that cannot install the rules is not promoted until it can"
on n1 sh -c "echo joe >/etc/banned"
reject n1 @/etc/banned
within 30 shows "It cannot use the primary's access rules"
[ "$(on n1 cluster attribute get replication-db-server --node=n2)" = lagging ] || wrong "the replica may serve readers"
! on n1 cluster promote db n2 || wrong "the switchover was not refused"
cut_power n1
within 60 on n2 sh -c "cluster explain db --verbose | tr -s ' \n' ' ' | grep 'lacks the last change of the primary.s access rules'"
sql_says n2 "SELECT pg_is_in_recovery()" t || wrong "the replica was promoted"
on n2 sh -c "echo joe >/etc/banned"
"$lab" start n1
within 120 is_rejected n2 joe
within 120 eval 'is_paired n1 || is_paired n2'

step "a power cut keeps them too"
primary=n1
is_paired n1 || primary=n2
heir=$(other_than $primary)
append $primary banned kim
within 30 is_rejected "$heir" kim
cut_power $primary
within 120 has_new_primary "$heir" $primary
for role in ann bob eve joe kim; do is_rejected "$heir" $role || wrong "$role logs in again"; done

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests that a pair under Debian's Patroni is left alone while Patroni runs, and is then taken over with its rows,
# access rules and limits.
#
#   test-patroni-takeover.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
command -v pg_ctlcluster >/dev/null || { echo "needs pg_ctlcluster: apt-get install postgresql"; exit 77; }
open_lab patroni 2 "$1"
# shellcheck source=tests/lab/database-pair.sh
. "$here/database-pair.sh"

layer=$(mktemp -d)
at_end () { umount --lazy --quiet "$layer"; rmdir "$layer"; }
"$here/package-layer.sh" "$layer" patroni python3-etcd etcd-server
export CLUSTER_LAB_ROOT=$layer/layer:/

ask_both () { sql n1 "$1"; sql n2 "$1"; }
list_servers () { ask_both 'SELECT pg_postmaster_start_time(), pg_is_in_recovery()'; }
list_limits () { ask_both "SELECT name, setting FROM pg_settings WHERE name ~ '^(max_.*|port|wal_sender_timeout|wal_keep_size)$'"; }
list_files () { for node in n1 n2; do on $node find "$etc" -name '*.conf' -exec md5sum {} +; done; }

step "Patroni runs a primary on n2 and a replica on n1"
boot_pair
find_instance
unit=patroni@$version-main
on n1 systemd-run etcd --data-dir=/run/etcd-data --{listen,advertise}-client-urls=http://10.77.1.1:2379
for node in n2 n1; do
  on $node sh -e <<END
pg_dropcluster $version main
printf 'etcd3:\n  host: 10.77.1.1:2379\n' >/etc/patroni/dcs.yml
pg_createconfig_patroni --hostip=10.77.1.${node#n} --network=10.77.1.0/24 $version main
systemctl enable --now $unit
END
  within 180 sql_says $node "SELECT count(*) FROM pg_roles WHERE rolname = 'replicator'" 1
done
sql n2 "CREATE TABLE t (n int); ALTER ROLE postgres PASSWORD 'secret'"
servers=$(list_servers)
limits=$(list_limits)
files=$(list_files)

step "the plan names Patroni, and a start changes nothing"
expect_lines "$(on n1 cluster group create db --template=postgresql-replicated --set=address="$address" 2>&1)" "on n1, n2: .*disable --now $unit"
said=$(on n1 cluster online db 2>&1) && wrong "the database was taken from Patroni"
expect_lines "$said" 'is not taken over'
add_rows n2
within 60 sql_says n1 'SELECT count(*) FROM t' $expected_rows
[ "$(list_servers)" = "$servers" ] || wrong "a server was restarted"
diff <(echo "$files") <(list_files) || wrong "a file was changed"

step "a server that Patroni has yet to restart is left alone too"
within 60 on n1 test -e "$data/patroni.dynamic.json"
on n1 cluster offline db
on n1 systemctl kill --kill-whom=main --signal=STOP "$unit"
as_postgres n1 "/usr/lib/postgresql/$version/bin/pg_ctl" stop -D "$data"
on n1 cluster online db --no-wait
within 60 has_problem '“db-server” has failed on node “n1”'
diff <(echo "$files") <(list_files) || wrong "a file was changed"
on n1 systemctl kill --kill-whom=main --signal=CONT "$unit"

step "nothing is promoted while Patroni still runs the primary"
on n1 systemctl disable --now "$unit"
add_rows n2
on n1 cluster online db --no-wait
within 60 on n1 grep 'Cluster Server' "$etc/start.conf"
within 60 explains n1 'is not taken over'
primary_is n1 "" || wrong "there are two primaries"
add_rows n2

step "without Patroni, the primary keeps its node, its rows, its rules and its limits"
on n2 systemctl disable --now "$unit"
on n1 cluster online db
expect_rows n2
diff <(echo "$limits") <(list_limits) || wrong "a limit has changed"
switch_to n1
expect_rows n1
[[ $(on n2 env PGPASSWORD=secret psql -h "$address" -U postgres -c SELECT 2>&1) == *"no pg_hba.conf entry"* ]] || wrong "the superuser is admitted"
on n1 cluster problems
within 60 lacks_problem patroni@
lacks_problem differs || wrong "the nodes have different files"

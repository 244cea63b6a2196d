#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests replicated PostgreSQL with a site's own settings and storage layout: the property Settings, TLS, slots, mount
# points, a separate log, a tablespace, a slow copy and a second instance.
#
#   test-postgresql-site.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
command -v pg_ctlcluster >/dev/null || { echo "needs pg_ctlcluster: apt-get install postgresql"; exit 77; }
open_lab pg-site 2 "$1"
# shellcheck source=tests/lab/database-pair.sh
. "$here/database-pair.sh"

both_say () { sql_says n1 "$1" "$2" && sql_says n2 "$1" "$2"; }
slot_position () { sql "$1" "SELECT restart_lsn FROM pg_replication_slots WHERE slot_name = 'backup'"; }
start_time () { sql "$1" "SELECT pg_postmaster_start_time()"; }
await_any_pair () { within 120 has_new_primary n1 none; expect_rows "$successor"; }

step "the data is on a mount point, with a separate log, a tablespace and hostile settings"
boot_pair
find_instance
for node in n1 n2; do
  on $node sh -ec "mkdir /srv/data; mount -t tmpfs -o size=300m,uid=postgres,mode=700 none /srv/data; mv $data/* /srv/data
    mkdir -m 700 /srv/data/lost+found; mv /srv/data/pg_wal /srv/wal; ln -s /srv/wal /srv/data/pg_wal
    install -d -o postgres /srv/space"
  configure $node "data_directory = '/srv/data'" "wal_level = minimal" "max_wal_senders = 0" "listen_addresses = localhost" \
    "synchronous_commit = off" "idle_session_timeout = 900" "default_transaction_isolation = serializable"
done
data=/srv/data
on n1 pg_ctlcluster "$version" main start
sql n1 "CREATE TABLESPACE space LOCATION '/srv/space'"
sql n1 "CREATE TABLE t (n int) TABLESPACE space; ALTER ROLE postgres SET default_transaction_isolation = 'read committed'"
sql n1 "ALTER SYSTEM SET primary_slot_name = 'leftover'"
add_rows n1
create_group db postgresql-replicated "$address"
on n1 cluster online db
expect_rows n1
on n2 pg_isready -h "$address"
both_say "SHOW synchronous_commit" on || wrong "commits do not wait for the replica"

step "a rebuild that outlasts the timeouts keeps the layout, and the old data does not point at the new"
on n2 sh -c 'rm -rf /srv/*.replaced-*'
on n2 sh -ec "cd /usr/lib/postgresql/$version/bin; mv pg_basebackup slow
  printf '#!/bin/sh\nexec %s --max-rate=1M \"\$@\"\n' \$PWD/slow >pg_basebackup; chmod +x pg_basebackup"
on n1 cluster resource set db-server PendingTimeoutMs=10s DeadlockTimeoutMs=15s
on n1 cluster node drain n2
on n1 cluster resource control db-server rebuild node=n2
on n1 cluster node resume n2
within 60 has_set_aside n2
expect_rows n1
[ "$(on n1 cluster events --kind resource-failed --json | grep -c db-server)" = 0 ] || wrong "the slow copy has failed"
[ "$(on n2 readlink /srv/data/pg_wal)" = /srv/wal ] || wrong "the log has left its disk"
[ "$(on n2 sh -c 'readlink -e /srv/data.replaced-*/pg_wal /srv/data.replaced-*/pg_tblspc/*' | grep -c replaced-)" = 2 ] \
  || wrong "the links of the old data are wrong"
on n2 mv "/usr/lib/postgresql/$version/bin/"{slow,pg_basebackup}
on n1 cluster resource set db-server PendingTimeoutMs= DeadlockTimeoutMs=

step "a primary whose tablespace is not mounted is not promoted"
on n1 cluster offline db
on n1 mount -t tmpfs none /srv/space
on n1 cluster online db --no-wait
within 120 has_new_primary n1 n1
within 60 on n1 journalctl --quiet -u clusterd --grep "The tablespace in /srv/space is missing"
on n1 umount /srv/space
on n1 cluster online db
expect_rows n2

step "a primary whose tablespace turns read-only has failed"
on n2 mount --bind -o ro /srv/space /srv/space
within 120 has_new_primary n1 n2
on n2 umount --lazy /srv/space
on n1 cluster online db
expect_rows n1

step "settings are checked, reloaded and restarted"
for setting in work_mem=plenty no_such_setting=1 hot_standby=off; do
  ! on n1 cluster resource set db-server "Settings.$setting" || wrong "$setting was accepted"
done
on n1 cluster resource set db-server "Settings.log_line_prefix=it's, \\ #1"
for limit in 150 40; do
  on n1 cluster resource set db-server Settings.max_connections=$limit
  within 30 shows "pending restart: max_connections"
  on n1 cluster resource restart db-server
  within 60 both_say "SHOW max_connections" $limit
  await_any_pair
done
both_say "SHOW log_line_prefix" "it's, \\ #1" || wrong "the text of a setting was changed"

step "a restart is refused if a review shows that it would fail"
before=$(start_time n2)
on n1 cluster resource set db-server Settings.shared_preload_libraries=missing
! on n1 cluster resource restart db-server || wrong "the restart has succeeded"
[ "$(start_time n2)" = "$before" ] || wrong "the replica was restarted"
on n1 cluster resource set db-server Settings.shared_preload_libraries=

step "a rolling restart stops at the first instance that does not come back"
before=$(start_time n1)
# No kernel has pages of this size, and only a start finds that out.
on n1 cluster resource set db-server Settings.huge_pages=on Settings.huge_page_size=128kB RestartThreshold=1
! on n1 cluster resource restart db-server || wrong "the restart has succeeded"
[ "$(start_time n1)" = "$before" ] || wrong "the primary was restarted"
on n1 cluster resource set db-server Settings.huge_pages= Settings.huge_page_size=
on n1 cluster online db
expect_rows n2

step "a syntax error in the configuration of all nodes does not prevent a switchover"
for node in n1 n2; do
  echo "work_mem = 16 MB" | on $node tee "$etc/conf.d/typo.conf"
done
switch_to n1
shows "typo.conf" || wrong "the error is not shown"
for node in n1 n2; do
  echo "work_mem = 16MB" | on $node tee "$etc/conf.d/typo.conf"
done
within 30 both_say "SHOW work_mem" 16MB

step "a physical slot follows the primary"
sql n1 "SELECT pg_create_physical_replication_slot('backup', true)"
switch_to n2
add_rows n2
sql n2 "SELECT pg_replication_slot_advance('backup', pg_current_wal_lsn())"
within 30 sql_says n1 "SELECT restart_lsn FROM pg_replication_slots WHERE slot_name = 'backup'" "$(slot_position n2)"
sql n2 "SELECT pg_drop_replication_slot('backup')"
within 30 sql_says n1 "SELECT slot_name FROM pg_replication_slots" cluster_server_catch_up

step "TLS is required and verified, and only the nodes are admitted"
for node in n1 n2; do
  as_postgres $node openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=$node -keyout "$etc/key" -out "$etc/crt"
  on $node cat "$etc/crt" >>"$shared/ca"
done
on n1 cluster resource set db-server Settings.ssl_cert_file="$etc/crt" Settings.ssl_key_file="$etc/key" \
  ReplicationTls=verify-full ReplicationCaFile="$etc/crt"
within 60 has_logged n1 "certificate verify failed"
on n1 cluster resource set db-server ReplicationCaFile=/shared/ca
within 60 sql_says n2 "SELECT ssl FROM pg_stat_replication JOIN pg_stat_ssl USING (pid)" t
on n2 ip address add 10.77.9.2/32 dev lo # in no cluster network
on n1 cluster resource set db-server Settings.listen_addresses=10.77.9.2
within 30 on n2 pg_isready --host=10.77.9.2
for how in "host=10.77.1.2 sslmode=disable" "host=10.77.9.2 sslmode=require"; do
  [[ "$(on n2 psql -w "$how user=cluster_replication dbname=postgres" 2>&1)" == *"pg_hba.conf rejects"* ]] || wrong "admitted with $how"
done
await_pair n2

step "the cluster keeps control with passwords for local users and no free connection slot"
on n1 sed -i '/^local.*peer$/s/peer/scram-sha-256/' "$etc/pg_hba.conf"
on n1 pg_ctlcluster "$version" main reload
within 60 on n1 grep -q "^local postgres postgres peer" "$etc/pg_hba.conf"
within 30 sql n1 SELECT
on n1 systemd-run --unit=readers --uid=postgres sh -c \
  "for i in \$(seq 42); do /usr/lib/postgresql/$version/bin/psql -c 'SELECT pg_sleep(3600)' & done; wait"
within 60 has_logged n1 "too many clients"
switch_to n1
on n1 pkill -INT -x psql
within 30 sql n1 SELECT
expect_rows n1

step "a second instance has its own primary, and a second group for the first one does not start"
for node in n1 n2; do
  on $node pg_createcluster "$version" second -- --no-sync
done
create_group two postgresql-replicated 10.77.1.101 --set=instance=second
on n1 cluster online two
on n2 pg_isready -h 10.77.1.101 -p 5433
create_group three postgresql-replicated 10.77.1.102
[[ "$(on n1 cluster online three 2>&1)" == *'“db-server” already uses'* ]] || wrong "two resources share a directory"
expect_rows n1

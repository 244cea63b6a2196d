#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests that PostgreSQL keeps its access rules and limits when it is taken over, and its process and settings when it
# is handed back.
#
#   test-postgresql-takeover.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
command -v pg_ctlcluster >/dev/null || { echo "needs pg_ctlcluster: apt-get install postgresql"; exit 77; }
open_lab pg-takeover 2 "$1"
# shellcheck source=tests/lab/database-pair.sh
. "$here/database-pair.sh"

login () { on n1 env PGPASSWORD=secret psql -XAtq "host=$1 user=$2 sslmode=$3 dbname=postgres" -c SELECT 2>&1; }
expect_access ()
{
  login "$1" app require || wrong "the application is refused at $1"
  [[ $(login "$1" app disable) == *"no pg_hba.conf entry"* ]] || wrong "$1 admits a client without TLS"
  [[ $(login "$1" postgres require) == *"no pg_hba.conf entry"* ]] || wrong "$1 admits the superuser"
}
list_servers () { sql n1 'SELECT pg_postmaster_start_time()'; sql n2 'SELECT pg_postmaster_start_time()'; }
# Without those that serve only the cluster's own replication and restores.
list_settings ()
{
  sql "$1" "SELECT name, setting FROM pg_settings WHERE name !~ '^(config_file|listen_addresses|primary_conninfo|recovery_target_action|synchronous_standby_names|wal_receiver_timeout)$'"
}
expect_plain_pair ()
{
  add_rows n2
  within 60 sql_says n1 'SELECT count(*) FROM t' $expected_rows
  expect_access 10.77.1.2
  diff <(echo "$settings") <(list_settings n1; list_settings n2) || wrong "the settings have changed"
}

step "the plan lists what changes, and a Patroni that starts at boot"
boot_pair
find_instance
download_package patroni
on n2 sh -ec 'dpkg --extract /shared/patroni_*.deb /tmp/patroni; find /tmp/patroni -name "*.service" | xargs cp -t /lib/systemd/system'
on n2 systemctl enable "patroni@$version-main" "patroni@$version-other"
on n1 openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=db -keyout /shared/tls.pem -out /shared/tls.pem
for node in n1 n2; do on $node install -o postgres -m 600 /shared/tls.pem /var/lib/postgresql/; done
configure n1 "ssl = on" "ssl_"{cert,key}"_file = '/var/lib/postgresql/tls.pem'"
configure n1 "listen_addresses = '10.77.1.1'" "max_wal_senders = 5" "synchronous_commit = off"
echo "hostssl postgres app 10.77.1.0/24 scram-sha-256" | on n1 tee -a "$etc/pg_hba.conf"
on n1 pg_ctlcluster "$version" main start -o '-c temp_buffers=9MB'
sql n1 "CREATE TABLE t (n int); CREATE ROLE app LOGIN PASSWORD 'secret'; ALTER ROLE postgres PASSWORD 'secret'"
expect_access 10.77.1.1
on n1 systemctl set-property "postgresql@$version-main" TasksMax=500
create=(cluster group create db --template=postgresql-replicated --set=address="$address")
within 60 on n1 "${create[@]}" --plan
plan=('on n1: PostgreSQL .* restarts' 'on n1: .*synchronous_commit=on' 'on n1: .*options.*: temp_buffers\.'
  'on n1: .*keeps the restrictions' 'on n2: .*no superuser' "on n2: .*disable --now patroni@$version-main.service\$")
expect_lines "$(on n1 "${create[@]}" --plan)" "${plan[@]}"
expect_lines "$(on n1 "${create[@]}" 2>&1)" "${plan[@]}"
said=$(on n1 cluster online db --plan)
expect_lines "$said" "${plan[@]}"
[[ $said != *max_wal_senders* ]] || wrong "five senders are enough for two nodes"

step "the access rules and the limits stay, on both nodes"
on n1 cluster online db
expect_rows n1
within 60 has_problem "patroni@$version-main"
on n2 systemctl disable "patroni@$version-main"
within 60 lacks_problem patroni
switch_to n2
expect_access "$address"
expect_access 10.77.1.1
sql_says n2 "SELECT current_setting('max_wal_senders'), current_setting('wal_sender_timeout')" '5|1min' || wrong "a limit has changed"
[ "$(as_postgres n1 psql -XAt "$(sql n1 'SHOW primary_conninfo') replication=yes" -c 'SHOW wal_sender_timeout')" = 10s ] \
  || wrong "the replica's connection lacks its timeout"

step "a write freeze holds, and is listed"
sql n2 'ALTER SYSTEM SET default_transaction_read_only = on'
sql n2 'SELECT pg_reload_conf()'
within 60 has_problem 'refuses writes'
! sql n2 'INSERT INTO t VALUES (0)' || wrong "the freeze was undone"
sql n2 'ALTER SYSTEM RESET default_transaction_read_only'
sql n2 'SELECT pg_reload_conf()'
within 60 lacks_problem 'refuses writes'

step "a hand-back restarts nothing, and leaves no slot"
on n1 cluster resource set db-server Settings.work_mem=7MB
for node in n1 n2; do within 30 sql_says $node 'SHOW work_mem' 7MB; done
servers=$(list_servers)
settings=$(list_settings n1; list_settings n2)
on n1 cluster group delete db --keep-running --yes
expect_plain_pair
expect_access "$address"
[ "$(list_servers)" = "$servers" ] || wrong "a server was restarted"
for node in n1 n2; do sql_says $node 'SELECT count(*) FROM pg_replication_slots' 0 || wrong "$node keeps WAL for ever"; done

step "the distribution's service starts, reloads and stops the servers that it was handed"
sql n1 'ALTER SYSTEM SET deadlock_timeout = 2000'
on n1 systemctl start "postgresql@$version-main"
on n1 systemctl reload "postgresql@$version-main"
within 30 sql_says n1 'SHOW deadlock_timeout' 2s
sql n1 'ALTER SYSTEM RESET deadlock_timeout'
[ "$(list_servers)" = "$servers" ] || wrong "a server was restarted"
on n1 systemctl stop "postgresql@$version-main"
on n1 test ! -e "$data/postmaster.pid" || wrong "the server has not stopped cleanly"
[ "$(on n1 systemctl show -P ActiveState "postgresql@$version-main")" = inactive ] || wrong "the unit has failed"
on n1 systemctl start "postgresql@$version-main"

step "the settings survive a restart of the unit and a power cut, and commits need no replica"
on n2 systemctl restart "postgresql@$version-main"
on n2 systemctl is-active "postgresql@$version-main"
"$lab" kill n1
sql_says n2 'SHOW synchronous_standby_names' '' || wrong "commits wait for a replica"
"$lab" start n1
expect_plain_pair

step "the pair can be taken over again"
within 120 are_up n1 n2
create_group db postgresql-replicated 10.77.1.101
on n1 cluster online db
expect_rows n2
expect_access 10.77.1.101
! on n1 systemctl is-enabled "postgresql@$version-main" || wrong "the unit still starts at boot"

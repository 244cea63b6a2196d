#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests that a takeover of PostgreSQL and Redis on localhost opens no more than it must: addresses, clients, TLS between
# the nodes, and the restrictions of their units.
#
#   test-database-exposure.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
hash pg_ctlcluster redis-server || { echo "needs: apt-get install postgresql redis-server"; exit 77; }
open_lab exposure 2 "$1"
# shellcheck source=tests/lab/database-pair.sh
. "$here/database-pair.sh"

cache=10.77.1.102 foreign=10.77.9.1

# login USER [SSLMODE]
login () { as_client env PGPASSWORD=secret PGCONNECT_TIMEOUT=5 psql -XAtq "host=$address user=$1 sslmode=${2:-require} dbname=postgres" -c SELECT 2>&1; }
is_refused () { [[ $(login "$@") == *pg_hba.conf* ]]; }
connects () { as_client timeout 2 bash -c ": </dev/tcp/$1/$2"; }
is_closed () { ! connects $foreign "$1"; }
pid_of () { on "$1" pgrep --oldest --exact "$2"; }
proc_has () { on "$1" grep -E "$4" "/proc/$(pid_of "$1" "$2")/$3"; }
restrict () { printf '%s\n' '[Service]' "${@:2}" | on "$1" sh -ec "mkdir -p $drop_ins; cat >$drop_ins/site.conf; systemctl daemon-reload"; }
expect_closed ()
{
  connects 10.77.1.1 "$1" || wrong "port $1 is closed at the cluster address"
  is_closed "$1" || wrong "port $1 is open in a network that the cluster does not use"
}

step "a setting that cannot be kept is named, and the server stays as it is"
"$lab" up 2 --unified --tree "$tree"
make_cluster 2
on n1 cluster cluster set Detection=relaxed
as_client ip address add 10.77.1.200/24 dev switch0
as_client ip route add $foreign via 10.77.1.1
on n1 ip address add $foreign/32 dev lo
find_instance
drop_ins=/etc/systemd/system/postgresql@.service.d
configure n1 "ssl = off" "ssl_cert_file = 'server.crt'"
on n2 rm -f /etc/ssl/certs/ssl-cert-snakeoil.pem
configure n2 "ssl = on" "ssl_cert_file = '/etc/ssl/certs/ssl-cert-snakeoil.pem'"
on n1 systemctl start "postgresql@$version-main" redis-server
sql n1 "CREATE TABLE t (n int); CREATE ROLE app LOGIN PASSWORD 'secret'; ALTER ROLE postgres PASSWORD 'secret'"
server=$(pid_of n1 postgres)
restrict n1 PrivateNetwork=yes
create_group db postgresql-replicated "$address"
expect_lines "$(on n1 cluster online db --plan)" 'on n1: .*cannot run with .*PrivateNetwork=yes'
[ "$(pid_of n1 postgres)" = "$server" ] || wrong "the server was stopped"

step "so is a rule of pg_hba.conf that has admitted nobody so far"
restrict n1
echo 'host all all all trust' | on n1 tee -a "$etc/pg_hba.conf"
expect_lines "$(on n1 cluster online db --plan)" 'on n1: pg_hba.conf has network rules'
! on n1 cluster online db --wait=20s || wrong "the server was taken over"
expect_lines "$(on n1 cluster events db-server)" 'into force.*db-server Clients=none'
[ "$(pid_of n1 postgres)" = "$server" ] || wrong "the server was stopped"
! connects 10.77.1.1 5432 || wrong "the port is open"
on n1 cluster offline db
on n1 sed -i '/all trust/d' "$etc/pg_hba.conf"

step "PostgreSQL keeps its restrictions, and replicates over TLS without a certificate of the site"
restrict n1 ProtectSystem=full LimitNOFILE=4321 NoNewPrivileges=yes IPAddressDeny=any 'IPAddressAllow=localhost 10.77.1.200'
on n1 cluster online db
expect_rows n1
proc_has n1 postgres limits 'open files +4321'
proc_has n1 postgres mountinfo ' /usr ro'
# systemd does not enforce these two in a container.
expect_lines "$(on n1 systemctl show -p IPAddressDeny,IPAddressAllow "$(on n1 ps -o unit= -p "$(pid_of n1 postgres)")")" \
  '^IPAddressDeny=.*0.0.0.0/0' '^IPAddressAllow=.*10.77.1.200/32' '^IPAddressAllow=.*10.77.2.2/32'
sql_says n1 "SELECT bool_and(ssl) FROM pg_stat_ssl JOIN pg_stat_activity USING (pid) WHERE usename = 'cluster_replication'" t || wrong "no TLS"
[[ $(sql n2 'SHOW primary_conninfo') == *sslmode=require*channel_binding=require* ]] || wrong "the primary is not authenticated"

step "only ordinary roles log in, over TLS"
expect_closed 5432
login app
is_refused app disable || wrong "a client without TLS is admitted"
is_refused postgres || wrong "the superuser is admitted"
sql n1 "CREATE ROLE \"a \"\"b,#\" SUPERUSER; CREATE ROLE deputy LOGIN PASSWORD 'secret' IN ROLE \"a \"\"b,#\"; CREATE ROLE late LOGIN PASSWORD 'secret'"
login late
sql n1 'ALTER ROLE late SUPERUSER'
within 10 is_refused late
within 10 is_refused deputy
switch_to n2
login app
is_refused late || wrong "the successor admits a superuser"

step "listen_addresses and Clients open more"
on n1 cluster resource set db-server Settings.listen_addresses=$foreign Clients=10.77.1.200/32
within 20 connects $foreign 5432
within 20 login postgres disable

step "Redis keeps Debian's sandbox and its addresses"
create_group cache redis-replicated $cache --set=accept-loss=yes --set=anonymous=yes
on n1 redis-cli set key value
on n1 cluster online cache
within 60 connects $cache 6379
[ "$(as_client redis-cli -h $cache get key)" = value ] || wrong "the data is lost"
expect_closed 6379
for node in n1 n2; do proc_has $node redis-server status '^Seccomp:.2'; done

step "a server in its own unit ends with its monitor, which also has the primary of PostgreSQL"
server=$(pid_of n2 redis-server)
monitor=$(on n2 systemctl show -P BindsTo "$(on n2 ps -o unit= -p "$server")")
on n2 systemctl kill --signal=KILL --kill-whom=main "$monitor"
within 10 on n2 test ! -e "/proc/$server"
within 120 group_is n1 cache online n1
within 60 pid_of n2 redis-server

step "it outlives the cluster after a hand-back, with its restrictions"
server=$(pid_of n1 redis-server)
within 60 on n1 cluster group delete cache --keep-running --yes
[ -z "$(on n1 systemctl show -P BindsTo "$(on n1 ps -o unit= -p "$server")")" ] || wrong "Redis would end with the monitor"
expect_closed 6379
on n1 systemctl restart redis-server
[ "$(on n1 redis-cli get key)" = value ] || wrong "the data is lost"
expect_closed 6379

step "PostgreSQL stays as closed after a hand-back and a restart"
on n1 cluster resource set db-server Settings.listen_addresses= Clients=auto
await_pair n1
within 20 is_refused postgres
within 20 is_closed 5432
on n1 cluster group delete db --keep-running --yes
for node in n1 n2; do on $node systemctl restart "postgresql@$version-main"; done
expect_closed 5432
login app
is_refused postgres || wrong "the superuser is admitted"
within 60 streams_to n1 1

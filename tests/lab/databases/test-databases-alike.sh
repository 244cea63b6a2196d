#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests that the nodes of a replicated database are alike: files that are carried, compared and reloaded, access rules,
# errors that would prevent the next start, and the password of Redis.
#
#   test-databases-alike.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
command -v pg_ctlcluster >/dev/null || { echo "needs pg_ctlcluster: apt-get install postgresql"; exit 77; }
command -v redis-server >/dev/null || { echo "needs redis-server: apt-get install redis-server"; exit 77; }
open_lab alike 2 "$1"
# shellcheck source=tests/lab/database-pair.sh
. "$here/database-pair.sh"

append () { printf '%s\n' "${@:3}" | on "$1" tee -a "$2" >/dev/null; }
lists () { [[ "$(on n1 cluster problems | tr -s ' \n' ' ')" == *"$1"* ]]; }
is_quiet () { ! lists db-server && ! lists cache-server; }
logs_in () { on n2 env PGPASSWORD=secret psql -XAtq -h "$address" -U "$1" postgres -c SELECT >/dev/null 2>&1; }
is_refused () { ! logs_in "$1"; }
both_say () { sql_says n1 "$1" "$2" && sql_says n2 "$1" "$2"; }
set_work_mem () { for node in n1 n2; do append $node "$etc/conf.d/site.conf" "work_mem = $1"; done; }
redis () { [[ "$(on "$1" redis-cli --no-auth-warning --user "$2" --pass "$3" "${@:4}" 2>&1)" != *@(WRONGPASS|NOPERM|ERR|refused)* ]]; }
renew_certificate ()
{
  on n1 openssl req -x509 -newkey rsa:2048 -nodes -subj "/CN=$1" "${@:2}" -keyout /shared/tls.pem -out /shared/tls.pem
  for node in n1 n2; do on $node install -o postgres -m 600 /shared/tls.pem /var/lib/postgresql/; done
}
presents () { [[ "$(on n1 openssl s_client -starttls postgres -connect "$address:5432" </dev/null 2>&1)" == *"subject=CN"*"$1"* ]]; }
reviews_list () { on n1 cluster validate >/dev/null 2>&1 || true; lists "$1"; }
repair_collations ()
{
  on n1 cluster problems | tr -s ' \n' ' ' | grep -o 'REINDEX [^)]*' | sort -u | sed 's/$/;/' >"$shared/repair.sql"
  as_postgres n2 psql -Xq -v ON_ERROR_STOP=1 sorted -f /shared/repair.sql
  within 60 sql_says n1 "SELECT datcollversion <> '153.14' FROM pg_database WHERE datname = 'sorted'" t
  on n1 cluster validate >/dev/null 2>&1 || true
}
# expect_reload COMMAND...: the cluster's own reloads must be over, or one of them would pass for that of the command.
expect_reload ()
{
  local before

  within 30 sql_says n1 "SELECT now() - pg_conf_load_time() > '4 s'" t
  before=$(sql n1 "SELECT pg_conf_load_time()")
  on n1 "$@"
  within 30 sql_says n1 "SELECT pg_conf_load_time() > '$before'" t
}
# expect_problem TEXT REPAIR...
expect_problem ()
{
  within 60 lists "$1"
  on n1 cluster problems
  "${@:2}"
  within 60 is_quiet
}

step "a new replica gets the files of the existing server, and keeps its own data directory"
boot_pair
find_instance
lib=/usr/lib/postgresql/$version/lib
configure n1 "include 'extra/one'" "listen_addresses = '10.77.1.1'"
on n1 mkdir "$etc/extra"
append n1 "$etc/extra/one" "maintenance_work_mem = 70MB"
append n1 "$etc/conf.d/site.conf" "work_mem = 5MB"
append n1 "$etc/pg_hba.conf" "host all @banned all reject"
append n1 "$etc/banned" former
append n1 "$etc/pg_ident.conf" "staff root postgres"
on n2 mv "$data" /var/lib/postgresql/own
on n2 sed -i "s|$data|/var/lib/postgresql/own|" "$etc/postgresql.conf"
append n2 "$etc/conf.d/old.conf" "temp_buffers = 9MB"
on n1 pg_ctlcluster "$version" main start
sql n1 "CREATE ROLE former LOGIN PASSWORD 'secret'; CREATE ROLE app LOGIN PASSWORD 'secret'"
sql n1 "CREATE DATABASE shop"
as_postgres n1 psql -Xq shop -c "CREATE EXTENSION hstore"
create_group db postgresql-replicated "$address"
on n1 cluster online db
await_pair n1
on n2 grep -rq temp_buffers /var/backups/cluster
expect_problem "has replaced settings or access rules" on n2 rm -r /var/backups/cluster
on n1 cluster resource diff db-server
switch_to n2
sql_says n2 "SELECT current_setting('maintenance_work_mem'), current_setting('temp_buffers')" "70MB|8MB" || wrong "the settings differ"
logs_in app || wrong "a client is refused"
is_refused former || wrong "the rejected role logs in"

step "a replaced instance gets them too"
on n1 cluster node drain n1
on n1 pg_dropcluster "$version" main
on n1 rm -rf "$etc"
on n1 pg_createcluster "$version" main -- --no-sync
on n1 cluster node resume n1
await_pair n2
on n1 cluster resource diff db-server
within 60 is_quiet

step "access rules are checked, and apply on all nodes"
! on n1 cluster resource set db-server "AccessRules=host all app 10.0.0.0/80 reject" || wrong "a bad rule was accepted"
on n1 cluster resource set db-server 'AccessRules=host all other\,app all reject,local all nobody reject'
within 30 is_refused app
within 30 on n1 grep -q "^host all other,app all reject" "$etc/pg_hba.conf"
on n1 cluster resource set db-server AccessRules=
within 30 logs_in app

step "a difference is listed, and a sync copies a new include but not the data directory"
append n1 "$etc/two" "temp_buffers = 10MB"
configure n1 "include 'two'"
append n1 "$etc/pg_hba.conf" "host all nobody all reject"
expect_problem "pg_hba.conf has different contents" on n1 cluster resource sync db-server --from=n1
on n2 grep -q "^data_directory = '/var/lib/postgresql/own'" "$etc/postgresql.conf"
sql n2 "ALTER SYSTEM SET jit = off"
expect_problem "postgresql.auto.conf is" sql n2 "ALTER SYSTEM RESET jit"
sql n1 "ALTER SYSTEM SET jit = off"
expect_problem "run: cluster resource set db-server Settings.jit=off" on n1 cluster resource set db-server Settings.jit=off
both_say "SHOW jit" off || wrong "the setting was not moved"

step "changed settings, access rules and certificates apply without a reload"
set_work_mem 3MB
within 30 both_say "SHOW work_mem" 3MB
for node in n1 n2; do append $node "$etc/banned" app; done
within 30 is_refused app
for node in n1 n2; do on $node sed -i /app/d "$etc/banned"; done
within 30 logs_in app
for node in n1 n2; do on $node sed -i '/@banned/i host all app all reject' "$etc/pg_hba.conf"; done
within 30 is_refused app
for node in n1 n2; do on $node sed -i '/^host all app all reject/d' "$etc/pg_hba.conf"; done
within 30 logs_in app
renew_certificate first
on n1 cluster resource set db-server Settings.ssl=on Settings.ssl_cert_file=/var/lib/postgresql/tls.pem \
  Settings.ssl_key_file=/var/lib/postgresql/tls.pem
within 30 presents first
renew_certificate second -days 20
within 30 presents second
expect_problem "for /var/lib/postgresql/tls.pem expires on" renew_certificate third

step "a changed collation is listed until the statements in the message have run"
sql n2 "CREATE DATABASE sorted TEMPLATE template0 ENCODING UTF8 LOCALE 'C' LOCALE_PROVIDER icu ICU_LOCALE 'en-US'"
sql n2 "UPDATE pg_database SET datcollversion = '153.14' WHERE datname = 'sorted'"
as_postgres n2 psql -Xq sorted -c "CREATE COLLATION german (provider = icu, locale = 'de', version = '153.15')" \
  -c "CREATE TABLE names (name text COLLATE german PRIMARY KEY)"
within 60 reviews_list "ALTER COLLATION public.german REFRESH VERSION"
expect_problem "ALTER DATABASE sorted REFRESH COLLATION VERSION" repair_collations

step "a restart with Debian's tools names the cluster's command, and leaves the server as it was"
pid=$(on n2 cat "/run/postgresql/$version-main.pid")
! on n2 pg_ctlcluster "$version" main restart || wrong "the unit has started"
within 30 on n2 journalctl --quiet -u "postgresql@$version-main" --grep "run: cluster resource restart db-server"
within 30 on n2 grep -qx "$pid" "/run/postgresql/$version-main.pid"
[[ "$(on n2 pg_lsclusters)" == *online* ]] || wrong "the server is shown as down"

step "each way to reload reaches the server"
expect_reload cluster resource reload db-server
expect_reload systemctl reload postgresql
expect_reload service postgresql reload
expect_reload pg_ctlcluster "$version" main reload
! on n1 systemctl reload "postgresql@$version-main" || wrong "the reload of an inactive unit has succeeded"
! on n1 systemctl reload-or-restart "postgresql@$version-main" || wrong "the unit has started"
expect_reload systemctl reload postgresql
append n1 "$etc/conf.d/typo.conf" "work_mem = 16 MB"
! on n1 systemctl reload postgresql || wrong "a reload that Debian's tools refuse has succeeded"
on n1 rm "$etc/conf.d/typo.conf"

step "a setting means what it does in postgresql.conf"
on n1 cluster resource set db-server "Settings.log_line_prefix='%m [%p] it''s \\\\ #1 '" \
  "Settings.search_path=\"\$user\", public, \"a b\""
within 30 both_say "SELECT current_setting('log_line_prefix') || current_setting('search_path')" "%m [%p] it's \\ #1 \"\$user\", public, \"a b\""
on n1 cluster resource set db-server Settings.log_line_prefix= Settings.search_path=

step "errors and missing libraries are listed before the next start"
append n1 "$etc/pg_hba.conf" "host all app all md5 map=staff"
! on n1 cluster resource reload db-server || wrong "a bad file was reloaded"
! on n1 cluster resource sync db-server --from=n1 || wrong "a bad file was copied"
expect_problem "pg_hba.conf, line" on n1 cluster resource sync db-server --from=n2
on n1 mv "$lib/hstore.so" /root
expect_problem "hstore.so is missing" on n1 mv /root/hstore.so "$lib"
on n1 cluster resource set db-server Settings.archive_library=absent
within 60 lists "absent.so"
on n1 cluster resource set db-server Settings.archive_library=
on n1 cluster offline db
append n1 "$etc/two" "work_mem = plenty"
[[ "$(on n1 cluster validate 2>&1)" == *plenty* ]] || wrong "the error of a stopped server is not found"

step "Redis takes Password although its ACL file has another"
for node in n1 n2; do
  append $node /etc/redis/redis.conf "aclfile /etc/redis/users.acl"
  append $node /etc/redis/users.acl "user default on >leaked ~* &* +@all" 'user reader on >a"b ~* +get'
done
echo fresh | on n1 cluster group create cache --template=redis-replicated --set=accept-loss=yes --set=address=10.77.1.101 --set=password=-
on n1 cluster online cache
for node in n1 n2; do
  redis $node default fresh PING
  redis $node reader 'a"b' GET key
  ! redis $node default leaked PING || wrong "the old password works on $node"
done

step "Redis reloads its users and settings, and a wrong password or file is listed"
for node in n1 n2; do
  on $node sed -i 's/user reader/user viewer/; s/+@all/+@all -keys/' /etc/redis/users.acl
  append $node /etc/redis/redis.conf "maxclients 500"
done
on n1 cluster resource reload cache-server
redis n2 viewer 'a"b' GET key
! redis n2 reader 'a"b' GET key || wrong "a removed user logs in"
! redis n2 default fresh KEYS '*' || wrong "the default user has kept a command"
[[ "$(on n2 env REDISCLI_AUTH=fresh redis-cli CONFIG GET maxclients)" == *500 ]] || wrong "the setting was not applied"
redis n1 default fresh ACL SETUSER worker on +get +set +del +incr +ttl +expire
redis n2 default fresh ACL SETUSER worker reset on +expire +ttl +incr +del +set +get
on n1 cluster validate >/dev/null || true
within 60 is_quiet
redis n1 default fresh CONFIG SET maxmemory-policy allkeys-lru
redis n1 default fresh ACL SETUSER viewer off
on n1 cluster validate >/dev/null || true
lists "ACL LIST is" || wrong "the users of the servers are not compared"
lists "CONFIG GET maxmemory-policy is" || wrong "the settings of the servers are not compared"
redis n1 default fresh CONFIG SET maxmemory-policy noeviction
redis n1 default fresh ACL SETUSER viewer on
redis n2 default fresh CONFIG SET requirepass other
expect_problem "refuses the password" redis n2 default other CONFIG SET requirepass fresh
append n2 /etc/redis/redis.conf "maxmemory plenty"
expect_problem 'Redis rejects “maxmemory”' on n1 cluster resource sync cache-server --from=n1

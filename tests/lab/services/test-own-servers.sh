#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests that a machine keeps its own PostgreSQL, Redis and nginx when it joins a cluster that has resources for them,
# and that a machine on which they were only installed becomes a standby.
#
#   test-own-servers.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
need_lab
hash nginx pg_ctlcluster redis-server || { echo "needs: apt-get install nginx postgresql redis-server"; exit 77; }
open_lab own-servers 3 "$1"
# shellcheck source=tests/lab/replicated.sh
. "$here/replicated.sh"

problems () { on n1 cluster problems; }
lists () { [[ $(problems) == *"$1"* ]]; }
lacks () { ! lists "$1"; }
is_stopped () { ! on "$1" systemctl is-active "$2"; }
list_processes () { on n2 systemctl show --value --property MainPID 'postgresql@*-main' redis-server nginx | xargs; }
serves_own () { [ "$(sql n2 'SELECT id FROM pages')" = 42 ] && ! is_stopped n2 redis-server && ! is_stopped n2 nginx; }
has_redis_replica () { [[ $(on n1 redis-cli info replication) == *"ip=10.77.1.3,"*state=online* ]]; }

join ()
{
  within 60 on "$1" cluster setup show
  on "$1" cluster join --token="$(on n1 cluster node add "$1" --address="10.77.1.${1#n}" --address="10.77.2.${1#n}")"
  within 60 are_up n1 "$1"
}

expect_problems ()
{
  within 90 lists "n2 has a database of its own in /var/lib/postgresql"
  within 90 lists "n2 has a database of its own in /var/lib/redis"
  within 90 lists 'Node “n2” has its own copy of “web-service”'
}

CLUSTER_LAB_SERVICES="postgresql redis-server nginx" "$lab" up 3 --unified --tree "$tree" --setup "$here/services-setup.sh"
make_cluster 1
on n1 cluster cluster set Detection=relaxed --yes
within 60 on n1 cluster group create db --template=postgresql-replicated --set=address=$address
within 60 on n1 cluster group create cache --template=redis-replicated --set=address=10.77.1.101 --set=accept-loss=yes --set=anonymous=yes
on n1 cluster online db cache
on n1 cluster adopt nginx --group=web --address=10.77.1.102 --data=none --harmless-copies --yes
within 60 sql n2 'CREATE TABLE pages AS SELECT 42 AS id'
on n2 redis-cli set session own
processes=$(list_processes)

step "a machine that joins keeps its servers"
join n2
expect_problems
[ "$(list_processes)" = "$processes" ] || wrong "a server was stopped: $processes became $(list_processes)"
[ "$(on n2 redis-cli get session)" = own ] || wrong "Redis has lost its key"

step "servers that were only installed become replicas, and the own ones hold up no switchover or restart"
join n3
within 120 streams_to n1 1
within 60 has_redis_replica
within 60 on n1 cluster promote db n3
on n1 cluster resource restart web-service --yes

step "they start at boot, and Redis is kept although it is empty now"
on n2 redis-cli flushall
"$lab" stop n2
"$lab" start n2
within 60 are_up n1 n2
expect_problems
within 30 serves_own

step "the remedies keep a server, or stop it and keep its data"
follow_remedy n1 own-server:web-service:n2 remove-owner
on n1 cluster resource remove-owner cache-server n2
within 60 lacks /var/lib/redis
serves_own
on n1 cluster resource add-owner web-service n2
within 60 is_stopped n2 nginx
on n3 cluster resource control db-server rebuild node=n2
on n1 cluster online db
within 120 streams_to n3 2
on n2 sh -c 'ls -d /var/lib/postgresql/*/main.replaced-*/base'
on n2 systemctl is-active redis-server

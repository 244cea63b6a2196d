#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests that replicated Redis keeps its keys with a site's own settings, and when an operator works on it.
#
#   test-redis-by-hand.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
command -v redis-server >/dev/null || { echo "needs redis-server: apt-get install redis-server"; exit 77; }
open_lab redis-hand 2 "$1"
# shellcheck source=tests/lab/database-pair.sh
. "$here/database-pair.sh"

data='/var/lib/redis/*'
keys=0

redis () { on "$1" redis-cli -e -s /run/redis/redis-server.sock "${@:2}"; }
add_key () { redis "$1" SET "key$((++keys))" x; }
has_keys () { [ "$(redis "$1" DBSIZE)" = $keys ]; }
expect_keys ()
{
  await_pair "$1"
  has_keys "$1" || wrong "$1 does not have $keys keys"
  within 60 has_keys "$(other_than "$1")"
}
# force NODE REASON: the cluster asks first.
force ()
{
  on n1 cluster online db --no-wait
  within 120 explains n1 "$2"
  primary_is n1 "" || wrong "a node was promoted without confirmation"
  on n1 cluster resource control db-server force-promote node="$1"
  within 120 primary_is n1 "$1"
}

step "a server without persistence is taken over, with a socket and a renamed command"
boot_pair
for node in n1 n2; do
  printf '%s\r\n' 'unixsocket /run/redis/redis-server.sock' 'save ""' "Rename-Command config 'my config'" | on $node tee -a /etc/redis/redis.conf
done
on n1 systemctl start redis-server
add_key n1
create_group db redis-replicated "$address" --set=accept-loss=yes --set=anonymous=yes
on n1 cluster online db
expect_keys n1
delete_set_aside
! redis n1 "my config" REWRITE || wrong "changes were saved to a file that the next start ignores"
! redis n1 FAILOVER || wrong "Redis has changed its primary by itself"

step "a clean restart and a switchover keep every key and set nothing aside, also without the append-only file"
redis n1 "my config" SET appendonly no
add_key n1
on n1 cluster offline db
on n1 cluster online db
expect_keys n1
switch_to n2
add_key n2
expect_keys n2
! { has_set_aside n1 || has_set_aside n2; } || wrong "data was set aside although the primary has all of it"

step "the files are replaced under the running primary"
on n2 sh -c "cd /var/lib/redis && cp -a appendonlydir old && mv old/* appendonlydir/"
add_key n2
on n1 cluster offline db
on n1 cluster online db
expect_keys n2

step "a switchover to a node behind a firewall is refused"
on n1 nft 'table inet closed { chain input { type filter hook input priority 0; iif != lo tcp dport 6379 drop; }; }'
within 60 shows "Check the firewall"
! on n1 cluster promote db n1 || wrong "a node that no client can reach was promoted"
on n1 nft delete table inet closed
expect_keys n2

step "after a forced quorum, the election finishes when all nodes are back"
# The power cut leaves half a command in the primary's file.
on n2 sh -c "pkill -STOP -f 'redis-serve[r] |resource-monito[r]'; printf '*3\\r\\n' | tee -a /var/lib/redis/appendonlydir/*.incr.aof"
"$lab" kill n1
"$lab" kill n2
"$lab" start n1
within 60 on n1 cluster quorum force n1 --confirm=lab --yes
within 120 explains n1 "Quorum was forced"
"$lab" start n2
expect_keys n2

step "a second group does not get the directory, even while the first is offline"
on n1 cluster offline db
create_group two redis-replicated 10.77.1.101 --set=accept-loss=yes --set=anonymous=yes --set=port=6380
[[ "$(on n1 cluster online two 2>&1)" == *'belongs to resource “db-server”'* ]] || wrong "two resources share a directory"
on n1 cluster offline two

step "files with the wrong owner do not count as lost"
on n2 chown -R root: /var/lib/redis/appendonlydir
on n1 cluster online db --no-wait
within 60 on n2 journalctl --quiet -u clusterd --grep "appendonlydir does not belong"
on n2 chown -R redis: /var/lib/redis/appendonlydir
on n1 cluster online db
expect_keys n2
on n1 cluster offline db

step "the primary has lost its files"
on n2 rm -rf /var/lib/redis/appendonlydir /var/lib/redis/dump.rdb
force n1 "n2 has no usable data"
expect_keys n1

step "the primary is started by hand in maintenance mode"
on n1 cluster maintenance on db
redis n1 SHUTDOWN SAVE
on n1 systemctl start redis-server
add_key n1
on n1 cluster maintenance off db --no-wait
force n1 "The data of n1 has changes that the cluster has no record of"
expect_keys n1

step "the group is deleted and created again"
add_key n1
on n1 cluster offline db
on n1 cluster group delete db --destroy --yes
create_group db redis-replicated "$address" --set=accept-loss=yes --set=anonymous=yes
force n1 "Several nodes have data"
has_keys n1 || wrong "keys were lost"

step "an unsupported setting is refused by name"
on n1 cluster offline db
echo "cluster-enabled yes" | on n2 tee -a /etc/redis/redis.conf
[[ "$(on n1 cluster online db 2>&1)" == *'“cluster-enabled”'* ]] || wrong "cluster-enabled was not named"
on n1 cluster offline db
on n2 cluster resource control db-server force-promote node=n1 || wrong "a failed instance takes no confirmation"

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests that a script that blocks replicated Redis is an outage, and that the cluster ends it. Also tests that a drain of
# the only replica refuses no write.
#
#   test-redis-script.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
command -v redis-server >/dev/null || { echo "needs redis-server: apt-get install redis-server"; exit 77; }
open_lab redis-script 2 "$1"
# shellcheck source=tests/lab/database-pair.sh
. "$here/database-pair.sh"

redis () { on n2 timeout 3 redis-cli -e -h "$address" "$@"; }
block () { on n2 systemd-run --quiet --collect redis-cli -h "$address" "$@"; }
is_critical () { [[ "$(on n2 cluster check)" == *CRITICAL* && "$(on n2 cluster problems)" == *"blocks Redis"* ]]; }
is_over () { [[ "$(on n2 cluster problems)" != *"no client is served"* ]] && redis PING; }
find_server () { on n1 pgrep --uid redis --oldest; }

step "a pair with one key"
boot_pair
on n1 systemctl start redis-server
within 60 on n1 redis-cli -e SET kept yes
on n1 cluster group create db --template=redis-replicated --set=accept-loss=yes --set=address="$address" --set=anonymous=yes
on n1 cluster online db
await_pair n1
server=$(find_server)

step "by default, a long script is reported and may finish"
block EVAL 'local stop = redis.call("TIME")[1] + 45; redis.call("SET", "long", "begun")
  while redis.call("TIME")[1] + 0 < stop do end; redis.call("SET", "long", "done")' 0
within 60 is_critical
within 90 is_over
await_pair n1
[ "$(redis GET long) $(find_server)" = "done $server" ] || wrong "the script was interrupted"

step "with CheckTimeoutMs, a function that only reads is killed, and the server stays"
on n1 cluster resource set db-server CheckTimeoutMs=30s
redis FUNCTION LOAD $'#!lua name=lab\nredis.register_function("spin", function () while true do end end)'
block FCALL spin 0
within 60 is_critical
within 60 is_over
await_pair n1
[ "$(find_server)" = "$server" ] || wrong "the server was restarted"

step "a script that has written cannot be killed, so the server fails"
block EVAL 'redis.call("SET", "half", "done") while true do end' 0
within 60 is_critical
within 120 is_over
[ "$(redis GET kept)" = yes ] || wrong "a key was lost"
[ "$(redis EXISTS half)" = 0 ] || wrong "a part of the script took effect"
primary=$(primary_seen_by n1)
await_pair "$primary"

step "the only replica is drained"
on n1 cluster resource set db-server ReplicaTimeoutMs=1h
on n1 cluster node drain "$(other_than "$primary")" --yes
redis SET alone yes || wrong "the primary refuses writes"

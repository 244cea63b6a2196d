#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests the template redis-replicated: existing data, a switchover that loses no write, and failures that lose no write
# that WAIT has confirmed.
#
#   test-redis-replicated.sh BUILD_DIRECTORY
#
# Fails over templates: redis-replicated
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
command -v redis-server >/dev/null || { echo "needs Redis: apt-get install redis-server"; exit 77; }
open_lab redis 3 "$1"
# shellcheck source=tests/lab/replicated.sh
. "$here/replicated.sh"

password='a "b\ c'

redis () { as_client env REDISCLI_AUTH="$password" timeout 3 redis-cli -h "$address" "$@"; }
is_healthy () { primary=$(primary_seen_by n1) && is_protected "$primary" && has_address "$primary" "$address"; }
has_writes () { [ "$(grep -c . "$rows")" -ge "$1" ]; }
await_writes () { within 120 has_writes $(($(grep -c . "$rows") + 10)); }
names_set_aside () { [[ "$(on "$1" cluster problems)" == *":$1:set-aside"* ]]; }
names_no_set_aside () { ! names_set_aside "$1"; }
has_key () { [ "$(on "$1" env REDISCLI_AUTH="$password" redis-cli EXISTS "$2")" = 1 ]; }

follows_at () { [[ "$(on "$1" env REDISCLI_AUTH="$password" redis-cli INFO replication)" == *"master_host:$2"*link_status:up* ]]; }
has_problem () { [[ "$(on n1 cluster problems)" == *"$1"* ]]; }
has_no_tunnel () { ! on "$1" ip link show cluster-wg; }
close_port () { on "$1" nft 'table inet site { chain input { type filter hook input priority 0; udp dport 5414 drop; }; }'; }

# write_numbers REPLICAS: logs each number that so many replicas have confirmed
write_numbers ()
{
  local number

  while :; do
    number=${EPOCHREALTIME/./}
    if [[ "$(printf 'SADD numbers %s\nWAIT %s 1000\n' "$number" "$1" | redis 2>&1)" =~ ^1$'\n'[$1-9]$ ]]; then
      echo "$number" >>"$rows"
    fi
    read -r -t 0.02 <> <(:) || true
  done
}

start_writing ()
{
  [ -z "$writer" ] || kill "$writer"
  write_numbers "$1" &
  writer=$!
  await_writes
}

settle ()
{
  local confirmed stored

  within 240 is_healthy
  await_writes
  confirmed=$(sort "$rows")
  stored=$(redis SMEMBERS numbers | sort)
  [ -z "$(comm -23 <(echo "$confirmed") <(echo "$stored"))" ] || wrong "a confirmed write was lost"
}

step "n2 already has data, which the others copy"
boot_cluster redis-server --set=accept-loss=yes --set=anonymous=yes
within 60 on n2 redis-cli -e SET existing yes
! on n1 cluster group create db --template=redis-replicated --set=accept-loss=yes --set=address="$address" || wrong "no password was required"
for answer in '' no; do
  [[ $(on n1 cluster group create db --template=redis-replicated --set=address="$address" --set=anonymous=yes \
    --set=accept-loss="$answer" 2>&1) == *accept-loss* ]] || wrong "the possible loss need not be accepted"
done
echo "$password" | on n1 cluster group create db --template=redis-replicated --set=accept-loss=yes --set=address="$address" --set=password=-
on n1 cluster online db
within 120 is_healthy
[ "$primary" = n2 ] || wrong "$primary was promoted instead of the node with data"
for node in n1 n2 n3; do
  within 60 has_key "$node" existing
done
[[ "$(as_client redis-cli -h "$address" GET existing)" == NOAUTH* ]] || wrong "a client without the password was served"
[[ "$(on n1 cluster status; on n1 cluster config export)" != *[,=]\ ?(\')synchronous* ]] || wrong "Redis is called synchronous"
[[ "$(on n1 cluster config export)" != *"b\\"* ]] || wrong "the export shows the password"

step "replication is encrypted unless the user turns that off, and changes over when the port is open"
within 30 follows_at n1 169.254.212.2
on n1 cluster cluster set EncryptReplication=no
within 30 follows_at n1 10.77.1.2
within 30 has_no_tunnel n3
close_port n3
on n1 cluster cluster set EncryptReplication=yes
within 60 has_problem "not encrypted yet: the tunnel for replication cannot reach n3"
follows_at n3 10.77.1.2 || wrong "a closed port has interrupted replication"
on n3 nft delete table inet site
within 60 follows_at n3 169.254.212.2
within 30 follows_at n1 169.254.212.2

step "switchovers lose no write, also without WAIT"
: >"$rows"
start_writing 0
for node in n3 n1; do
  on n1 cluster promote db "$node"
  settle
done

step "the replication password changes"
echo 'another one' | on n1 cluster resource set db-server ReplicationPassword=-
on n1 cluster promote db n2
settle

step "$primary loses power, and rejoins as a replica"
start_writing 1
old=$primary
"$lab" kill "$old"
within 120 has_new_primary n1 "$old"
settle

step "the files that the failover has set aside are a problem, however old they are"
first=$old second=$primary
within 30 names_set_aside "$first"
earlier=$(on "$first" sh -c 'ls -d /var/lib/redis/appendonlydir.replaced-* | tail -n 1')
on "$first" find /var/lib -name '*.replaced-*' -exec touch --date='25 hours ago' {} +

step "the primary's server is killed"
process=$(on "$primary" pgrep --uid redis --oldest)
on "$primary" kill -KILL "$process"
await_writes
within 120 on "$primary" pgrep --uid redis
settle

step "all nodes lose power: only the old primary is known to have every write"
if [ "$primary" = "$first" ]; then
  on n1 cluster promote db "$second"
  settle
fi
old=$primary
"$lab" kill n1 n2 n3
for node in $(others_of "$old"); do
  "$lab" start "$node"
done
within 240 primary_is "$node" "$old"
settle
[ "$(redis GET existing)" = yes ] || wrong "the original data is gone"
on "$first" test -e "$earlier" || wrong "the files of the earlier failover were deleted"
within 30 names_set_aside "$first"
on "$first" sh -c 'rm -r /var/lib/redis/*.replaced-*'
within 30 names_no_set_aside "$first"

step "a new database does not wait for a node that may not run it"
kill "$writer"
on n1 cluster offline db
on n1 cluster group delete db --destroy --yes
for node in n1 n2 n3; do
  on "$node" sh -c 'rm -rf /var/lib/redis/*'
done
on n1 cluster group create db --template=redis-replicated --set=accept-loss=yes --set=address="$address" --set=anonymous=yes 'PlacementRules=forbid #uname = n3'
on n1 cluster online db
within 120 as_client redis-cli -e -h "$address" SET open yes

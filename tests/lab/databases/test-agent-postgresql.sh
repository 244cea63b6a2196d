#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests PostgreSQL with the agent pgsql or pgsqlms: replication, a switchover, crashes, a power cut and a rebuild.
#
#   test-agent-postgresql.sh BUILD_DIRECTORY pgsql|pgsqlms
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab agent-"$2" 3 "$1"
# shellcheck source=tests/lab/promotable.sh
. "$here/promotable.sh"
agent=$2
need_file /usr/bin/pg_conftool postgresql
need_file /usr/lib/ocf/resource.d/heartbeat/pgsql resource-agents
[ "$agent" = pgsql ] || download resource-agents-paf

sql () { on "$1" env -C / runuser -u postgres -- psql -qAtc "$2"; }
has_all_rows () { [ "$(sql "$1" 'SELECT count(*) FROM numbers')" = "$rows" ]; }
streams () { [ "$(sql "$primary" "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'")" = 2 ]; }
score_of () { on "$primary" cluster attribute get master-postgres --node="$1"; }
is_candidate () { [[ "$(score_of "$1")" =~ ^[0-9]{3,}$ ]]; }
# Each action of pgsqlms also runs "postgres -C" to read settings.
server_of () { on "$1" pgrep --oldest --full '^[^ ]*/postgres -D '; }
has_new_server () { server_of "$1" && [ "$(server_of "$1")" != "$2" ]; }
is_writable () { has_primary "$old" && has_address "$primary" && [ "$(sql "$primary" 'SELECT pg_is_in_recovery()')" = f ]; }

# The agent has scored a replica, so a failover is possible. Sets $candidate.
has_candidate ()
{
  for candidate in "${nodes[@]}"; do
    [ "$candidate" = "$primary" ] || ! is_candidate "$candidate" || return 0
  done
  return 1
}

# A new row must reach every node, and no earlier row may be missing.
replicates ()
{
  local node

  settles_on "$primary"
  within 120 streams
  sql "$primary" "CREATE TABLE IF NOT EXISTS numbers (n int); INSERT INTO numbers VALUES ($((++rows)))" 2>/dev/null
  for node in "${nodes[@]}"; do
    within 90 has_all_rows "$node"
  done
  within 120 has_candidate
}

step "the recipe"
make_fenced_cluster
group=db rows=0
for node in "${nodes[@]}"; do
  # shellcheck disable=SC2016 # expanded on the node
  on "$node" sh -ec 'version=$(ls /usr/lib/postgresql); pg_dropcluster $version main || true; pg_createcluster $version main -- --no-sync' >/dev/null
done
follow PostgreSQL
if [ "$agent" = pgsql ]; then follow pgsql; else follow 'pgsqlms (PAF)'; fi
within 180 has_primary n1
[ "$primary" = n1 ] || wrong "$primary was promoted, but n1 had the data"
replicates

step "a switchover"
old=$primary primary=$candidate
on n1 cluster promote db "$primary"
if [ "$agent" = pgsql ]; then
  within 120 has_event "$old" PGSQL.lock
  within 120 has_address "$primary"
  follow 'Rebuilding a former primary' "$old"
fi
replicates

step "a replica crashes"
server=$(server_of "$candidate")
on "$candidate" pkill -KILL -x postgres
within 120 has_new_server "$candidate" "$server"
replicates

if [ "$agent" = pgsqlms ]; then
  step "the primary crashes, and the agent recovers it"
  old=$primary
  on "$primary" pkill -KILL -x postgres
  within 120 has_event "$old" 'failed as a primary'
  within 180 is_writable
  [ "$primary" = "$old" ] || wrong "$primary was promoted, but $old has the newest data"
  replicates
fi

step "a power cut of the primary"
cut_primary
within 60 has_all_rows "$primary"
within 120 are_up "${nodes[@]}"
if [ "$agent" = pgsql ]; then refusal=PGSQL.lock; else refusal='probably crashed'; fi
is_refused () { [[ "$(on "$old" journalctl -b --no-pager)" == *"$refusal"* ]]; }
within 120 is_refused
! server_of "$old" || wrong "the old primary runs again"

step "the old primary is rebuilt"
follow 'Rebuilding a former primary' "$old"
replicates

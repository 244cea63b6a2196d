# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# What the tests of replicated databases share. Sourced after open_lab. The group is named db.
# shellcheck disable=SC2154,SC2034

# shellcheck source=tests/lab/switch.sh
. "$here/switch.sh"

address=10.77.1.100
rows=/tmp/cluster-$CLUSTER_LAB/rows
writer=

at_end ()
{
  [ -z "$writer" ] || kill "$writer" 2>/dev/null || true
  disconnect_switch
}

# Clients are attached to the switch, so they survive every node and reach both sides of a partition.
as_client () { ip netns exec "cl-$CLUSTER_LAB-switches" "$@"; }

# boot_cluster SERVICE [ANSWER...]: the nodes run the distribution's service, and the first three become a cluster with fencing.
boot_cluster ()
{
  local node

  CLUSTER_LAB_SERVICES=$1 "$lab" up "$machines" --tree "$tree" --setup "$here/fence-setup.sh" --setup "$here/services-setup.sh"
  as_client ip address add 10.77.1.200/24 dev switch0
  # shellcheck disable=SC2046
  connect_switch $(seq -f 'n%g' "$machines")
  make_cluster 3
  on n1 cluster fence create switch --agent=fence_lab passwd=secret:switch
  for node in n1 n2 n3; do
    on n1 cluster node fence-levels "$node" switch
  done
  # The modules describe their types in the background.
  within 60 on n1 cluster group create db --template="${1%-server}-replicated" --set=address="$address" --plan "${@:2}"
}

primary_seen_by () { on "$1" cluster group show db -g Primaries; }
primary_is () { [ "$(primary_seen_by "$1")" = "$2" ]; }
has_address () { [[ "$(on "$1" ip -o address)" == *" $2/"* ]]; }
# has_new_primary VIEWER OLD: sets successor to the primary, once it has the address.
has_new_primary ()
{
  successor=$(primary_seen_by "$1") && [[ $successor =~ ^n[0-9]$ ]] && [ "$successor" != "$2" ] && has_address "$successor" "$address"
}
record_has () { [[ "$(on "$1" cluster attribute list --json)" == *"$2"* ]]; }
explains () { [[ "$(on "$1" cluster explain db)" == *"$2"* ]]; }
has_logged () { on "$1" journalctl --quiet --grep "$2" CLUSTER_RESOURCE=db-server; }
others_of () { seq -f 'n%g' 3 | grep -vx "$1"; }

# is_protected PRIMARY: both other nodes are its synchronous replicas.
is_protected () { record_has "$1" "primary=$1 replicas=$(others_of "$1" | paste -sd /) copies=1"; }

# From now on, a fenced node stays off until the test starts it.
keep_fenced_nodes_off () { on "$1" cluster fence set switch Action=off; }

# ---- PostgreSQL ----

sql () { on "$1" setpriv --reuid=postgres --regid=postgres --init-groups env -C / psql -XAtqc "$2"; }
streams_to () { [ "$(sql "$1" "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'")" = "$2" ]; }
count_commits () { grep -c "^$address .* [1-9][0-9]*\$" "$rows" || true; }
has_commits () { [ "$(count_commits)" -ge "$1" ]; }
await_commits () { within 120 has_commits $(($(count_commits) + 10)); }

# start_writer PRIMARY
start_writer ()
{
  sql "$1" "CREATE ROLE app LOGIN PASSWORD 'app'; CREATE TABLE numbers (n bigint); GRANT ALL ON numbers TO app"
  : >"$rows"
  ip netns exec "cl-$CLUSTER_LAB-switches" "$here/row_client.py" write "$rows" "$address" 10.77.1.{1,2,3} &
  writer=$!
  await_commits
}

verify_rows ()
{
  await_commits
  as_client "$here/row_client.py" verify "$rows" "$address" || wrong "a row was lost, or two primaries were writable"
}

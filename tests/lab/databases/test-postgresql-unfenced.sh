#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests PostgreSQL on three nodes without fencing: a short failure of the whole network, clients that cancel their
# commits on an isolated primary, clients that stay connected to a replaced one, and a firewall that closes its port.
#
#   test-postgresql-unfenced.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
for program in nft pg_ctlcluster; do
  command -v $program >/dev/null || { echo "needs $program: apt-get install nftables postgresql"; exit 77; }
done
open_lab pg-unfenced 3 "$1"
# shellcheck source=tests/lab/replicated.sh
. "$here/replicated.sh"

at_end () { [ -z "$writer" ] || kill "$writer" 2>/dev/null || true; }
postmaster_of () { on "$1" sh -c 'head -n 1 /var/lib/postgresql/*/main/postmaster.pid'; }
is_frozen () { on "$1" grep -q '^State:.T' "/proc/$2/status"; }
await_frozen () { for _ in $(seq 200); do is_frozen "$@" && return; sleep 0.1; done; wrong "$1 was not frozen"; }
# Commits until SIGINT, so one commit is waiting for a replica whenever the primary is isolated.
start_psql ()
{
  PGPASSWORD=app ip netns exec "cl-$CLUSTER_LAB-switches" timeout --foreground -k 60 300 \
    psql -X -h "10.77.1.${1#n}" -U app postgres >"$rows.canceled" 2>&1 \
    < <(yes "SELECT pg_sleep(0.05); INSERT INTO numbers VALUES (-1);" || true) &
  client=$!
  within 60 count_acknowledged
}
count_acknowledged () { grep -c "INSERT 0 1" "$rows.canceled"; }

# Stays connected to one node, and records the time of each answer.
start_reader ()
{
  PGPASSWORD=app ip netns exec "cl-$CLUSTER_LAB-switches" timeout 300 psql -XAt -h "10.77.1.${1#n}" -U app postgres \
    >"$rows.answers" 2>/dev/null < <(yes "SELECT extract(epoch FROM clock_timestamp()) FROM pg_sleep(0.05);" || true) &
  client=$!
  await_answers
}
has_answers () { [ "$(wc -l <"$rows.answers")" -ge "$1" ]; }
await_answers () { within 60 has_answers $(($(wc -l <"$rows.answers") + 5)); }
signal_unit () { on "$primary" systemctl kill --kill-who=main --signal="$1" "$2"; }
ticker_of () { on "$1" systemctl show --value -p MainPID ticker; }
count_freezes () { on "$primary" journalctl --quiet --output=cat CLUSTER_RESOURCE=db-server | grep -c '^Frozen' || true; }
isolate () { "$lab" partition "$primary" "$(others_of "$primary" | paste -sd ,)"; }
hang_service () { signal_unit STOP clusterd; isolate; }
hang_corosync () { signal_unit STOP corosync; }
# Sets written to the time of a commit on another node.
write_elsewhere ()
{
  for successor in $(others_of "$primary"); do
    written=$(sql "$successor" "INSERT INTO marks VALUES (1) RETURNING extract(epoch FROM clock_timestamp())") && return
  done
  return 1
}

# replace_primary FAULT
replace_primary ()
{
  local ticker last began

  ticker=$(ticker_of "$primary")
  start_reader "$primary"
  began=$EPOCHREALTIME
  "$1"
  within 60 write_elsewhere
  is_frozen "$primary" "$ticker" || ! on "$primary" test -e "/proc/$ticker" || wrong "the unit of the old primary still runs"
  sleep 1
  signal_unit CONT clusterd || true
  signal_unit CONT corosync || true
  "$lab" heal-all
  wait "$client" || true
  last=$(tail -n 1 "$rows.answers")
  awk "BEGIN { printf \"The last answer came after %.1f s, and the next commit after %.1f s.\n\", $last - $began, $written - $began }"
  awk "BEGIN { exit !($last < $written) }" || wrong "the old primary answered after its successor"
  primary=$successor
  within 120 is_protected "$primary"
  within 60 group_is "$primary" db online
}

step "the template, and no other setting"
CLUSTER_LAB_SERVICES=postgresql "$lab" up 3 --tree "$tree" --setup "$here/services-setup.sh"
as_client ip address add 10.77.1.200/24 dev switch0
make_cluster 3
within 60 on n1 cluster group create db --template=postgresql-replicated --set=address=$address
on n1 cluster online db
primary=$(primary_seen_by n1)
within 60 is_protected "$primary"
start_writer "$primary"

step "the whole network fails for a moment, and the primary is not restarted"
pid=$(postmaster_of "$primary")
mapfile -t others < <(others_of "$primary")
"$lab" cut "${others[0]}"
"$lab" cut "${others[1]}"
await_frozen "$primary" "$pid"
# The other two must not form a majority before the primary is back.
"$lab" heal "${others[0]}"
await_commits
"$lab" heal "${others[1]}"
within 60 are_up n1 n2 n3
within 60 is_protected "$primary"
[ "$(postmaster_of "$primary")" = "$pid" ] || wrong "the primary was restarted"

step "a client cancels its commit on an isolated primary, which returns before its lease ends"
other=${others[0]}
start_psql "$primary"
isolate
await_frozen "$primary" "$pid"
# A commit that is canceled before the failure is detected can be lost; see docs/protection.md.
kill -INT "$client"
within 60 has_new_primary "$other" "$primary"
sleep 1
"$lab" heal-all
wait "$client" || true
tail "$rows.canceled"
grep -qi "cancel request" "$rows.canceled" || wrong "the client had no commit to cancel"
primary=$successor
within 120 is_protected "$primary"
[ "$(sql "$primary" "SELECT count(*) FROM numbers WHERE n = -1")" -ge "$(count_acknowledged)" ] \
  || wrong "the canceled commit was acknowledged and lost"
sql "$primary" "DELETE FROM numbers WHERE n = -1"

step "a unit joins the primary"
for node in n1 n2 n3; do
  on $node sh -c 'printf "[Service]\nExecStart=/bin/sleep infinity\n" >/etc/systemd/system/ticker.service; systemctl daemon-reload'
done
on n1 cluster resource create ticker --group db --type generic-service ServiceName=ticker PrimaryOnly=yes SafeWithoutFencing=yes
on n1 cluster online db
sql "$primary" "CREATE TABLE marks (n int)"

step "a restart of clusterd freezes nothing"
start_reader "$primary"
freezes=$(count_freezes)
on "$primary" systemctl stop clusterd
sleep 6 # longer than a deadline
on "$primary" systemctl start clusterd
within 60 are_up n1 n2 n3
within 120 is_protected "$primary"
[ "$(count_freezes)" = "$freezes" ] || wrong "the primary was frozen"

step "clusterd hangs for a moment, and the client keeps its connection; the unit continues although its monitor has died"
pid=$(postmaster_of "$primary")
ticker=$(ticker_of "$primary")
# A successor would start a second after the freeze. The node resumes clusterd itself, well before its lease ends.
on "$primary" cluster group hold db
# shellcheck disable=SC2016
on "$primary" timeout 60 sh -ec 'service=$(systemctl show --value -p MainPID clusterd); kill -STOP "$service"
  monitor=$(pgrep -f "cluster-resource-monito[r] .*generic-service")
  until grep -q "^State:.T" "/proc/$1/status" && grep -qsw "$2" /run/cluster/frozen-*; do sleep 0.1; done
  kill -KILL $monitor; kill -CONT "$service"' - "$pid" "$ticker"
await_answers
within 60 are_up n1 n2 n3
on "$primary" cluster group release db
within 60 on "$primary" grep -q '^State:.S' "/proc/$ticker/status"
within 120 is_protected "$primary"
await_answers
kill "$client"
wait "$client" || true
[ "$(count_freezes)" -gt "$freezes" ] || wrong "the journal does not show the freeze"

for fault in isolate hang_service hang_corosync; do
  step "$fault: the old primary answers nobody after its successor's first commit"
  replace_primary $fault
done

step "a firewall drops everything that is sent to the primary's port"
sleep 10 # the check from outside must have passed here
other=$(others_of "$primary" | head -n 1)
on "$primary" nft 'table inet closed { chain input { type filter hook input priority 0; iif != lo tcp dport 5432 drop; }; }'
within 90 has_new_primary "$other" "$primary"
await_commits
step "the old primary rejoins"
on "$primary" nft delete table inet closed
within 120 is_protected "$successor"
verify_rows
step "done"

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests a rolling upgrade from the binaries of release 0.2 while a client commits rows to a replicated PostgreSQL.
# The upgrade restarts nothing. Then the instances change to the new module, with switchovers between the two modules.
#
#   test-upgrade-postgresql.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
need_lab
command -v pg_ctlcluster >/dev/null || { echo "needs PostgreSQL: apt-get install postgresql"; exit 77; }
released=$("$here/../compat/build-release.sh" dbbfc38f)
open_lab upgrade-pg 3 "$1"
# shellcheck source=tests/lab/replicated.sh
. "$here/replicated.sh"
export ROW_CLIENT_PAUSE_S=0.1

ask_all () { local node; for node in n1 n2 n3; do sql "$node" "$1"; done; }
list_servers () { ask_all 'SELECT pg_postmaster_start_time(), pg_is_in_recovery()'; }
# A new base backup would replace these files.
list_copies () { local node; for node in n1 n2 n3; do on "$node" sh -c 'stat --format=%i /var/lib/postgresql/*/main/base'; done; }
has_lost_address () { on "$1" grep "^Deleted.* $address/" /run/address-changes; }

# module_is NODE old|new: the monitor that started the server is old if the upgrade has replaced its program.
module_is ()
{
  local program found=new

  # shellcheck disable=SC2016
  program=$(on "$1" sh -ec 'unit=$(ps -o unit= -p $(head -n 1 /var/lib/postgresql/*/main/postmaster.pid))
    readlink /proc/$(systemctl show --value --property MainPID $unit)/exe')
  [[ $program == */cluster-resource-monitor* ]] || wrong "the server on $1 belongs to $program"
  [[ $program != *"(deleted)" ]] || found=old
  [ $found = "$2" ] || wrong "$1 runs the $found module"
}

await_replicas ()
{
  within 120 streams_to "$1" 2
  within 120 is_protected "$1"
}

switch_over ()
{
  within 60 on n1 cluster attribute get master-db-server --node="$1"
  on n1 cluster promote db "$1"
  has_address "$1" "$address" || wrong "the address has not followed the primary"
  await_replicas "$1"
  verify_rows
}

step "three nodes of release 0.2, with a replicated database and a client"
tree=$released boot_cluster postgresql
on n1 cluster group create db --template=postgresql-replicated --set=address="$address"
on n1 cluster online db
within 60 has_new_primary n1 none
first=$successor
second=$(others_of "$first" | sed -n 1p)
await_replicas "$first"
start_writer "$first"
servers=$(list_servers)
copies=$(list_copies)
on "$first" systemd-run --quiet --property=StandardOutput=file:/run/address-changes ip -4 monitor address

step "the nodes are upgraded, the coordinator last"
last=$(on n1 cluster cluster show -g Coordinator)
for node in $(others_of "$last") "$last"; do
  [ "$(on "$node" cluster node show "$node" -g Version)" = 0.2.0 ] || wrong "$node does not run release 0.2"
  upgrade_node "$node"
  [ "$(on "$node" cluster node show "$node" -g Version)" != 0.2.0 ] || wrong "$node still runs release 0.2"
  await_commits
done
within 60 group_is n1 db online "$first"
[ "$(list_servers)" = "$servers" ] || wrong "a server was restarted: $servers became $(list_servers)"
! has_lost_address "$first" || wrong "the address was restarted"
verify_rows

step "$second restarts with the new module, and follows the old one"
on n1 cluster node drain "$second"
on n1 cluster node resume "$second"
await_replicas "$first"
module_is "$second" new

step "switchover from the old module to the new one, and back"
switch_over "$second"
within 60 has_lost_address "$first"
switch_over "$first"
module_is "$first" old

step "the old module does not fail over without fencing"
on n1 cluster cluster raise-level --yes
! refusal=$(on n1 cluster resource set db-server SafeWithoutFencing=auto 2>&1) || wrong "the old module counts as safe"
[[ $refusal == *"since before the upgrade"* ]] || wrong "$refusal"

step "a rolling restart brings the new module to all nodes"
on n1 cluster resource restart db-server
within 60 has_new_primary n1 none
await_replicas "$successor"
for node in n1 n2 n3; do module_is "$node" new; done
on n1 cluster resource set db-server SafeWithoutFencing=auto
[ "$(list_copies)" = "$copies" ] || wrong "a node has copied the database again"
verify_rows
[ "$(ask_all 'SHOW max_wal_senders' | sort -u)" = 32 ] || wrong "the new module has changed a limit"

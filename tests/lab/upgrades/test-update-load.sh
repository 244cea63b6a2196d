#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Updates and reboots three nodes that run a web server, replicated PostgreSQL and a guest, while clients use them.
#
#   test-update-load.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/guests.sh
. "$here/guests.sh"
for program in nginx pg_ctlcluster curl; do
  command -v $program >/dev/null || { echo "needs $program: apt-get install nginx postgresql curl"; exit 77; }
done
open_lab updateload 3 "$1"
# shellcheck source=tests/lab/replicated.sh
. "$here/replicated.sh"

site=10.77.1.101
pages=$shared/pages
reader=

at_end ()
{
  kill ${writer:+"$writer"} ${reader:+"$reader"} 2>/dev/null || true
  disconnect_switch
}

read_pages ()
{
  while sleep 0.5; do
    ! as_client curl --noproxy '*' --silent --fail --max-time 1 --output /dev/null "http://$site/" || echo $SECONDS
  done >"$pages"
}

boot_of () { on "$1" cat /proc/sys/kernel/random/boot_id; }

step "three nodes with a web server, a guest and a database"
CLUSTER_LAB_SERVICES=postgresql boot_hypervisors 3 --reboots --setup "$here/fence-setup.sh" --setup "$here/services-setup.sh"
as_client ip address add 10.77.1.200/24 dev switch0
connect_switch n1 n2 n3
make_cluster 3
on n1 cluster cluster set Detection=relaxed --yes
on n1 cluster fence create switch --agent=fence_lab passwd=secret:switch
for node in n1 n2 n3; do
  on n1 cluster node fence-levels "$node" switch
  on "$node" virsh capabilities >/dev/null # libvirt probes QEMU when it is first used
done
within 60 on n1 cluster group create web --template=web-server --set=address=$site
within 60 on n1 cluster group create db --template=postgresql-replicated --set=address="$address"
on n1 cluster move web n1
on n1 cluster online web db
start_guest n2 small
adopt_guest n2 small
within 60 has_new_primary n1 none
primary=$successor
within 120 is_protected "$primary"
start_writer "$primary"
read_pages &
reader=$!
within 60 on n1 cluster node ready "$primary"

step "the update reboots every node"
boots=$(for node in n1 n2 n3; do boot_of $node; done)
on n1 cluster update --yes --no-wait --command='hostname >>/shared/updated && touch /run/reboot-required'
await_update n1
[ "$(sort "$shared/updated" | xargs)" = "n1 n2 n3" ] || wrong "the command did not run once on each node"
[ "$(tail -n 1 "$shared/updated")" = "$primary" ] || wrong "the primary was not updated last"
for node in n1 n2 n3; do
  [[ $boots != *"$(boot_of $node)"* ]] || wrong "$node has not rebooted"
done
events=$(on n1 cluster events --json --limit=5000)
[[ $events == *node-left* && $events != *node-fenced* ]] || wrong "a node did not leave cleanly"

step "everything is back, no commit is lost, and the guest has not rebooted"
are_up n1 n2 n3
group_is n1 web online n1
primary_is n1 "$primary"
is_protected "$primary"
verify_rows
expect_guest small n2 1
gap=$({ cat "$pages"; echo $SECONDS; } | awk 'NR > 1 && $1 - last > gap { gap = $1 - last } { last = $1 } END { print gap }')
echo "$(count_commits) commits; at most $gap s between two pages"
[ "$gap" -le 15 ] || wrong "the web server was away for $gap s"

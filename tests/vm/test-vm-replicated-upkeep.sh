#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# An administrator looks after a replicated volume while a client commits numbered rows to MariaDB.
#
#   test-vm-replicated-upkeep.sh BUILD_DIRECTORY [STEP]...
# shellcheck disable=SC2317,SC2119 # run_steps calls the functions
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/lab/vm-frame.sh
. "$here/vm-frame.sh"
# shellcheck source=tests/lab/vm-shop.sh
. "$here/vm-shop.sh"

steps=("${@:2}")
[ $# -gt 1 ] || steps=(drill grow verify drain lan-cable new-disk forced-quorum hand-back new-node)

is_listed () { [[ $(on "$primary" cluster problems) =~ $1 ]]; }
is_not_listed () { ! is_listed "$1"; }
volume_has () { [[ $(on "$primary" cluster volume show shop --json) =~ $1 ]] || { echo "The volume lacks $1"; false; }; }
has_size () { [ "$(on "$primary" df --block-size=1M --output=size /var/lib/mysql | sed 1d)" -ge "$1" ]; }
list_copies () { on "$1" lvs --noheadings --options lv_path @cluster-volume=shop; }
has_primary () { [ "$(on "$1" cluster group show shop -g Primaries)" = "$1" ]; }
server_id () { process_of_service "$primary" mariadb; }

try_drill () { on n3 cluster drill shop --yes; }

try_grow ()
{
  local server

  server=$(server_id)
  is_refused 'too little' on n3 cluster volume grow shop 500G
  on n3 cluster volume grow shop 260M
  has_size 200 || wrong "the command has not waited for the file system"
  volume_has '"used_percent":[1-9]'
  [ "$(server_id)" = "$server" ] || wrong "the server was restarted"
  await_two_copies shop
  try_move
  primary=$secondary
  has_size 200
}

# The damaged block belongs to a file, so the application does not overwrite it.
try_verify ()
{
  local block copy

  on "$primary" dd if=/dev/urandom of=/var/lib/mysql/sample bs=4k count=1 conv=fsync status=none
  block=$(on "$primary" filefrag -e -b4096 /var/lib/mysql/sample | awk '$1 == "0:" { print $4 + 0 }')
  copy=$(list_copies "$secondary" | awk 'NR == 1 { print $1 }')
  on "$secondary" dd if=/dev/zero of="$copy" bs=4k seek="$block" count=1 oflag=direct status=none
  on n3 cluster volume verify shop
  within 300 is_listed 'copies differ in 4'
  volume_has '"degraded"'
  on n3 cluster resource control shop-volume repair
  within 300 is_not_listed 'copies differ'
  await_two_copies shop
  on "$secondary" dd if="$copy" bs=4k skip="$block" count=1 iflag=direct status=none | on "$primary" cmp - /var/lib/mysql/sample
  volume_has verified_at
}

try_drain ()
{
  start_resynchronization
  within 60 volume_has '"resynchronizing"'
  status_has 'copying, [0-9]+%' || wrong "the status shows no progress"
  on "$primary" cluster metrics | grep -E '^cluster_resource_figure.*resync' || wrong "the metrics show no progress"
  is_refused 'cannot be updated: .*(current copy|No replica)' on n3 cluster update --plan
  on n3 cluster node drain "$primary" --no-wait
  await_commits "$primary"
  drbd_shows "$secondary" SyncTarget
  unlimit_replication
  await_commits "$secondary"
  on n3 cluster node resume "$primary"
  on "$secondary" rm /var/lib/mysql/ballast
}

tunnel_uses () { [[ $(on "$primary" wg show cluster-wg endpoints) == *"$1."* ]]; }

# By default, replication shares the clients' cable. It must continue over the second network for the group to move.
try_lan-cable ()
{
  on n3 cluster resource set shop-volume Network=
  within 120 tunnel_uses 10.77.1
  await_two_copies shop
  "$lab" cut "$primary" 0
  await_commits "$secondary"
  "$lab" heal "$primary" 0
  on n3 cluster resource set shop-volume Network=10.77.3.0/24
  within 240 tunnel_uses 10.77.3
}

# The disk fails while the application writes nothing.
try_new-disk ()
{
  stop_client
  on "$primary" sync
  "$lab" fail-disk "$secondary" vdd
  within 120 is_listed "cluster volume replace '?shop'? $secondary"
  start_client
  volume_has '"degraded"'
  on n3 cluster volume pool "$secondary" /dev/vdb
  is_refused 'too little' on n3 cluster volume replace shop "$secondary" --yes
  on n3 cluster volume pool "$secondary" /dev/vde
  on n3 cluster volume replace shop "$secondary" --yes
  await_two_copies shop
  try_move
}

# The secondary does not know that it has missed commits. The old primary still has them when it returns.
try_forced-quorum ()
{
  "$lab" partition "$primary,n3" "$secondary"
  "$lab" cut "$secondary" $replication_cable
  await_commits "$primary"
  stop_client
  "$lab" kill "$primary" n3
  "$lab" heal "$secondary" $replication_cable
  "$lab" heal-all
  on "$secondary" cluster quorum force "$secondary" --confirm=lab
  within 400 list_lost
  [ -n "$(list_lost)" ] || wrong "the copies have not diverged"
  "$lab" start "$primary" n3
  within 400 is_listed 'have both changed'
  on n3 cluster status || true
  on n3 cluster volume use shop "$primary" --yes
  within 400 has_primary "$primary"
  start_client
}

# The server runs without the cluster, also after a power cut, and then returns to it with its data.
try_hand-back ()
{
  local server record create=(cluster group create shop --template=mariadb "--set=address=$address"
    --set=storage-type=replicated --set=size=260M --set=volume-network=10.77.3.0/24)

  server=$(server_id)
  on n3 cluster group delete shop --keep-running --yes
  check_commits
  [ "$(server_id)" = "$server" ] || wrong "the server was restarted"
  "$lab" kill "$primary"
  "$lab" start "$primary"
  on "$primary" ip address add $address/24 dev eth0
  check_commits
  within 300 are_up n1 n2 n3
  volume_has '"kept"'
  is_refused 'in use outside the cluster' on n3 "${create[@]}"

  record=$(on n3 cluster attribute get volume.shop)
  on n3 cluster attribute delete volume.shop
  is_refused 'has no record' on "$primary" "${create[@]}" --set=source="$primary" --set=second-node="$secondary"
  on n3 cluster attribute set volume.shop "$record"

  on "$primary" sh -c 'systemctl --quiet disable mariadb cluster-volume-shop; sync'
  "$lab" kill "$primary"
  "$lab" start "$primary"
  within 300 are_up n1 n2 n3
  on n3 "${create[@]}"
}

# It must be the last step.
try_new-node ()
{
  on n3 cluster volume pool n3 /dev/vdd
  on n3 cluster volume replace shop "$secondary" n3 --yes
  within 400 volume_has '"healthy"'
  on n3 cluster move shop n3
  await_commits n3
  on n3 cluster volume delete shop --yes
  [ -z "$(list_copies "$secondary")" ] || wrong "the replaced copy still exists"
  check_commits
  exit 0
}

open_vm_lab replicated-upkeep "$1" --slow-clocks
prepared shop
await_two_copies shop
start_client
run_steps "${steps[@]}"

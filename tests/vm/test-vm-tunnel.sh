#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests encrypted replication on Debian's kernel, for a volume and for Redis. A capture of the cables must have the
# written rows while the tunnel is turned off, and none while it is on.
#
#   test-vm-tunnel.sh BUILD_DIRECTORY [STEP...]
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")/lab
# shellcheck source=tests/lab/vm-frame.sh
. "$here/vm-frame.sh"
open_vm_lab tunnel "$1" --slow-clocks
steps=("${@:2}")
[ ${#steps[@]} != 0 ] || steps=(refusals clear change-over strangers repair network power-cut eviction hand-back)

inside=169.254.212
create_volume ()
{
  on n1 cluster group create files --template=service --set=unit=keeper.service --set=address=10.77.1.101 \
    --set=storage-type=replicated --set=size=32M --set=directory=/srv/files --set=source=n1 --set=second-node=n2
}

close_port () { on "$1" nft 'table inet site { chain input { type filter hook input priority 0; udp dport 5414 drop; }; }'; }
open_port () { on "$1" nft delete table inet site; }
has_problem () { [[ $(on n1 cluster problems) == *"$1"* ]]; }
volume_is_at () { [[ $(on n1 cluster attribute get volume.files) =~ current=n./n..*address0=$1.*address1=$1 ]]; }
redis_is_at () { [[ $(on n2 redis-cli INFO replication) == *"master_host:$1"*link_status:up* ]]; }
await_both () { within 240 volume_is_at "$1"; within 240 redis_is_at "$1"; }
list_servers () { on n1 pgrep -x 'sleep|redis-server'; on n2 pgrep -x redis-server; }
has_peers () { [ "$(on "$1" wg show cluster-wg peers | wc -l)" = "$2" ]; }

# expect_rows readable|hidden: writes a row to the volume and one to Redis, and captures all cables of n1 meanwhile.
expect_rows ()
{
  local kind seen

  # shellcheck disable=SC2016
  on n1 sh -ec 'for cable in 0 1 2; do
      tcpdump -Z root --immediate-mode -U -i eth$cable -w /run/seen$cable not udp portrange 5405-5412 2>/run/capture$cable &
      captures="${captures:-} $!"
      until grep -qs listening /run/capture$cable; do sleep 0.2; done
    done
    yes private-volume-row | head -n 50 | dd of=/srv/files/rows conv=fsync status=none
    printf "SET row private-redis-row\nWAIT 1 30000\n" | redis-cli | grep -x "[12]" >/dev/null
    sleep 2; kill $captures; wait; cat /run/seen? >/run/seen'
  for kind in volume redis; do
    on n1 grep -aq "private-$kind-row" /run/seen && seen=readable || seen=hidden
    echo "The $kind's row is $seen in a capture of $(on n1 stat -c %s /run/seen) bytes."
    [ $seen = "$1" ] || wrong "the row should be $1"
  done
}

try_refusals ()
{
  close_port n2
  on n1 mv /usr/bin/wg /usr/bin/wg.away
  is_refused 'apt install wireguard-tools' create_volume
  on n1 mv /usr/bin/wg.away /usr/bin/wg
  is_refused 'ufw allow 5414/udp' create_volume
  open_port n2
  on n2 nft 'table inet site { chain input { type filter hook input priority 0; udp dport 5414 reject; }; }'
  is_refused 'ufw allow 5414/udp' create_volume
  open_port n2
  [ -z "$(on n1 cluster group list --no-legend)" ] || wrong "a refused command has changed something"
}

# The later steps need these groups.
try_clear ()
{
  on n1 cluster cluster set EncryptReplication=no
  create_volume
  on n1 cluster group create cache --template=redis-replicated --set=address=10.77.1.102 --set=accept-loss=yes \
    --set=anonymous=yes 'PlacementRules=forbid #uname = n3' 'PrimaryRules=require #uname = n1'
  on n1 cluster online cache
  await_both 10.77.1
  expect_rows readable
}

try_change-over ()
{
  local servers

  servers=$(list_servers)
  close_port n2
  on n1 cluster cluster set EncryptReplication=yes
  within 120 has_problem "not encrypted yet"
  volume_is_at 10.77.1 || wrong "a closed port has interrupted replication"
  open_port n2
  await_both $inside
  expect_rows hidden
  [ "$(list_servers)" = "$servers" ] || wrong "a server was restarted"
}

try_strangers ()
{
  local key connect=(timeout 8 socat -u /dev/null "TCP:$inside.1:7699")

  on n1 systemd-run --quiet --unit=listener socat -u "TCP-LISTEN:7699,bind=$inside.1,fork" /dev/null
  within 30 on n2 "${connect[@]}"
  ! on n2 setpriv --reuid=nobody "${connect[@]}" || wrong "an ordinary user has reached the peer"
  on n3 ip route add "$inside.1" via 10.77.1.1
  ! on n3 "${connect[@]}" || wrong "the LAN has reached the tunnel's address"
  on n1 systemctl stop listener

  key=$(on n1 wg show cluster-wg private-key)
  on n1 sh -ec 'journalctl; cluster config export; cluster attribute list; cat /var/lib/cluster/cluster.db*' >"$shared/records"
  ! grep -aqF -- "$key" "$shared/records" || wrong "the private key has left its file"
}

try_repair ()
{
  on n2 systemctl restart clusterd
  expect_rows hidden
  on n2 ip link delete cluster-wg
  within 120 has_peers n2 1
  await_both $inside
  expect_rows hidden
}

uses_endpoint () { [[ $(on n1 wg show cluster-wg endpoints) == *"$1:5414"* ]]; }

# The earlier faults may have left the tunnel on either network.
try_network ()
{
  local cable=0

  uses_endpoint 10.77.1.2 || cable=1
  "$lab" cut n2 $cable
  within 120 uses_endpoint "10.77.$((2 - cable)).2"
  await_both $inside
  expect_rows hidden
  "$lab" heal n2 $cable
  on n1 cluster resource set files-volume Network=10.77.3.0/24
  within 200 uses_endpoint 10.77.3.2
  on n1 cluster resource set files-volume Network=
}

# The node returns with a new key.
try_power-cut ()
{
  local key

  key=$(on n2 wg show cluster-wg public-key)
  on n2 sync
  "$lab" kill n2
  "$lab" start n2
  within 400 redis_is_at $inside
  await_both $inside
  [[ $(on n1 wg show cluster-wg peers) != *"$key"* ]] || wrong "the old key is still admitted"
  expect_rows hidden
}

try_eviction ()
{
  on n1 cluster group set cache PlacementRules=
  within 240 has_peers n1 2
  on n1 cluster node drain n3
  on n1 cluster node evict n3 --confirm=lab --yes
  within 120 has_peers n1 1
}

try_hand-back ()
{
  on n1 cluster group delete cache --keep-running --yes
  on n1 cluster offline files
  on n2 sh -c 'systemctl disable clusterd; sync'
  "$lab" kill n2
  "$lab" start n2
  within 240 redis_is_at $inside
}

prepared trio
on_each 'mkdir /srv/files; printf "[Service]\nExecStart=sleep infinity\n" >/etc/systemd/system/keeper.service' n1 n2
for node in n1 n2; do
  on n1 cluster volume pool $node /dev/vdd
done

for name in "${steps[@]}"; do
  step "$name"
  "try_$name"
done

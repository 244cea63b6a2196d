# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# The group "shop", which is MariaDB on a replicated volume, and its client. Sourced after vm-frame.sh.
# shellcheck disable=SC2154,SC2034,SC2119,SC2120

address=10.77.1.101
group=shop
replication_cable=2
client_pid=

# Leaves the server running on n1, with the client's table. Debian's scripts around each start are slow under emulation.
make_mariadb ()
{
  prepared trio
  on_each 'printf "[mysqld]\nbind-address = *\n" >/etc/mysql/mariadb.conf.d/91-listen.cnf
    echo "#!/bin/true" >/etc/mysql/debian-start; rm /usr/bin/galera_recovery; sync'
  on n1 systemctl start mariadb
  on n1 mariadb -e 'create database lab; create table lab.commits (number bigint primary key);
    create user lab; grant all on lab.* to lab'
}

# The pools are files, on ext4 and on XFS. Those have a disk of their own, so that a test can make it fail.
make_shop ()
{
  prepared mariadb
  on n1 mkfs.ext4 -q -E lazy_itable_init=0 /dev/vdd 4G
  on n2 mkfs.xfs -q -d size=4g /dev/vdd
  on_each 'mkdir /var/lib/cluster-pool; echo /dev/vdd /var/lib/cluster-pool auto defaults >>/etc/fstab
    mount /var/lib/cluster-pool' n1 n2
  on n1 cluster group create shop --template=mariadb --set=address=$address --set=storage-type=replicated \
    --set=size=160M --set=volume-network=10.77.3.0/24 --set=second-node=n2
  await_two_copies shop
  on_each sync
}

# start_client [NODE_ADDRESS]...
start_client ()
{
  cp "$here/commit_client.py" "$shared/"
  touch "$shared/commits"
  "$lab" client python3 /shared/commit_client.py write /shared/commits $address "$@" &
  client_pid=$!
  await_commits
}

stop_client ()
{
  [ -z "$client_pid" ] || { kill "$client_pid"; wait "$client_pid"; } || true
  client_pid=
}

at_end () { stop_client; }
count_commits () { grep -c " $address ${1:-}" "$shared/commits" || true; }
has_commits () { [ "$(count_commits "$2")" -ge "$1" ]; }
# await_commits [NODE]: waits until that node has acknowledged more commits at the virtual address.
await_commits () { within 400 has_commits $(($(count_commits "${1:-}") + 8)) "${1:-}"; }
list_lost () { "$lab" client python3 /shared/commit_client.py lost /shared/commits $address; }
serving_node () { awk -v address=$address '$3 == address { node = $4 } END { print node }' "$shared/commits"; }

# longest_outage COUNT: prints the longest time between two commits after the first COUNT, in seconds.
longest_outage ()
{
  awk -v address=$address -v skip="$1" '$3 == address { if (++seen > skip && $2 - last > most) most = $2 - last; last = $2 }
    END { printf "%.1f\n", most }' "$shared/commits"
}

check_commits ()
{
  local lost

  await_commits
  lost=$(list_lost)
  [ -z "$lost" ] || wrong "$(wc -l <<<"$lost") acknowledged commits have vanished: $lost"
  echo "All $(wc -l <"$shared/commits") acknowledged commits exist."
}

status_has () { [[ $(on "${2:-n3}" cluster status) =~ $1 ]]; }
drbd_shows () { on "$1" grep -E "$2" /proc/drbd; }
await_drbd () { within 400 drbd_shows "$@"; }

has_two_copies () { [[ $(on n1 cluster attribute get "volume.$1") =~ current=n./n. ]] && group_is n1 "$1" online; }
await_two_copies () { within 400 has_two_copies "$1"; }

# run_steps STEP...: calls try_STEP with $primary and $secondary set. No commit may vanish, and both copies must return.
run_steps ()
{
  local name count

  for name; do
    primary=$(serving_node)
    [ "$primary" = n1 ] && secondary=n2 || secondary=n1
    count=$(count_commits)
    step "$name, with the primary on $primary"
    "try_$name"
    await_commits
    await_drbd "$(serving_node)" 'Connected.*UpToDate/UpToDate'
    await_two_copies $group
    check_commits
    echo "The longest outage was $(longest_outage "$count") s."
  done
}

try_move () { on n3 cluster move $group "$secondary"; await_commits "$secondary"; }

# limit_replication RATE: slows down the traffic from $primary to $secondary.
limit_replication () { on "$primary" tc qdisc replace dev eth$replication_cable root tbf rate "$1" burst 64k latency 200ms; }
unlimit_replication () { on "$primary" tc qdisc delete dev eth$replication_cable root; }

# The resynchronization stays slow until unlimit_replication or a reboot of $primary.
start_resynchronization ()
{
  "$lab" cut "$secondary" $replication_cable
  on "$primary" timeout 300 dd if=/dev/urandom of=/var/lib/mysql/ballast bs=1M count=24 conv=fsync status=none
  await_commits
  limit_replication 2mbit
  "$lab" heal "$secondary" $replication_cable
  await_drbd "$secondary" SyncTarget
}

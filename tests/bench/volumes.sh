#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Measures a replicated volume beside DRBD resources that were set up manually, first for synced writes, and then for the
# outage of a MariaDB client. Pacemaker runs the plain resource, on the same virtual machines and the same Corosync.
#
#   volumes.sh BUILD_DIRECTORY FIGURES.json [--quick]
# shellcheck disable=SC2317,SC2119,SC2016 # measure_outages calls the functions by name, and the nodes expand their scripts
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/lab/vm-frame.sh
. "$here/vm-frame.sh"
# shellcheck source=tests/lab/vm-shop.sh
. "$here/vm-shop.sh"

rounds=2 write_rounds=20
[[ " $* " != *" --quick "* ]] || rounds=1 write_rounds=4

# The manual resources r0 to r3: a name, a volume group and a network. The last has the layers of the cluster's volume.
layers=("plain manual 10.77.3" "file infile 10.77.3" "tunnel manual 10.77.9" "both infile 10.77.9")

make_manual_layers ()
{
  on_each 'umask 077; wg genkey | tee /root/bench.key | wg pubkey >/shared/$(hostname).key
    fallocate -l 400M /var/lib/cluster-pool/manual; loop=$(losetup --find --show --direct-io=on /var/lib/cluster-pool/manual)
    echo 0 >/sys/block/${loop#/dev/}/queue/discard_max_bytes; vgcreate infile $loop; vgcreate manual /dev/vde
    sed -i "s/usage-count yes/usage-count no/" /etc/drbd.d/global_common.conf' n1 n2
  on_each 'own=$(hostname | tr -d n); peer=$((3 - own)); ip link add bench type wireguard
    wg set bench private-key /root/bench.key listen-port 5499 \
      peer "$(cat /shared/n$peer.key)" endpoint 10.77.3.$peer:5499 allowed-ips 10.77.9.$peer/32
    ip address add 10.77.9.$own/24 dev bench; ip link set bench up' n1 n2
}

# make_manual_drbd NUMBER NAME VOLUME_GROUP NETWORK
# Its timeouts are those that the cluster gives its own volume, so both notice a power cut equally soon.
make_manual_drbd ()
{
  cat >"$shared/r$1.res" <<END
resource r$1 {
  device /dev/drbd$1; disk /dev/$3/r$1; meta-disk internal;
  disk { fencing resource-and-stonith; }
  net {
$timeouts
  }
  handlers { fence-peer "/usr/lib/drbd/crm-fence-peer.sh"; after-resync-target "/usr/lib/drbd/crm-unfence-peer.sh"; }
  on n1 { address $4.1:$((7789 + $1)); }
  on n2 { address $4.2:$((7789 + $1)); }
}
END
  on_each "cp /shared/r$1.res /etc/drbd.d; lvcreate --name r$1 --size 160M $3; drbdadm create-md r$1; drbdadm up r$1; sync" n1 n2
  on n1 sh -ec "timeout 120 drbdadm wait-connect r$1; drbdadm new-current-uuid --clear-bitmap r$1/0; drbdadm primary r$1
    mkfs.ext4 -q -b 4096 -E nodiscard,lazy_itable_init=0,lazy_journal_init=0 /dev/drbd$1; mount --mkdir /dev/drbd$1 /mnt/$2"
}

# The devices take turns, because the host's speed drifts. Appending reaches blocks that the file has only reserved.
measure_writes ()
{
  on n1 python3 - $write_rounds <<'END' | while read -r side rate; do echo "$side $rate"; echo "$rate" >>"$work/$side-writes"; done
import os, sys, time
sides = [("cluster-server", "/var/lib/mysql/probe", 0), ("pacemaker", "/mnt/both/probe", 0)]
sides += [(name, f"/mnt/{name}/probe", 0) for name in ("plain", "file", "tunnel")]
sides += [(f"{name}-new", f"/mnt/{name}/log", os.O_APPEND) for name in ("plain", "file")]
for side, path, appends in sides:
    assert os.major(os.stat(os.path.dirname(path)).st_dev) == 147, f"{path} is not on DRBD"
for turn in range(int(sys.argv[1])):
    for side, path, appends in sides[::-1] if turn % 2 else sides:
        file = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_DSYNC | appends)
        count, start = 0, time.monotonic()
        while time.monotonic() - start < 2 and not (appends and count == 1000):
            count += 1
            os.pwrite(file, b"x" * 4096, count % 256 * 4096)
        print(side, round(count / (time.monotonic() - start)))
        os.close(file)
END
}

list_operations ()
{
  echo "<operations><op id='$1-check' name='monitor' interval='60s'/>${2:-}</operations>"
}

# list_parameters ID NAME=VALUE...
list_parameters ()
{
  local parameter

  for parameter in "${@:2}"; do
    echo "<nvpair id='$1-${parameter%%=*}' name='${parameter%%=*}' value='${parameter#*=}'/>"
  done
}

describe_pacemaker ()
{
  cat <<END
<configuration>
<crm_config><cluster_property_set id='bench'>$(list_parameters bench stonith-action=off)</cluster_property_set></crm_config>
<op_defaults><meta_attributes id='limits'>$(list_parameters limits timeout=180s)</meta_attributes></op_defaults>
<rsc_defaults><meta_attributes id='stay'>$(list_parameters stay resource-stickiness=100)</meta_attributes></rsc_defaults>
<resources>
  <primitive id='switch' class='stonith' type='fence_vm'><instance_attributes id='switch-set'>
    $(list_parameters switch pcmk_host_list=n1,n2,n3 pcmk_host_argument=plug)</instance_attributes></primitive>
  <clone id='disk'>
    <meta_attributes id='disk-set'>$(list_parameters disk promotable=true clone-max=2 notify=true)</meta_attributes>
    <primitive id='drbd' class='ocf' provider='linbit' type='drbd'>
      <instance_attributes id='drbd-set'>$(list_parameters drbd drbd_resource=r0)</instance_attributes>
      $(list_operations drbd "<op id='drbd-primary' name='monitor' role='Promoted' interval='59s'/>")</primitive></clone>
  <group id='shop'>
    <primitive id='files' class='ocf' provider='heartbeat' type='Filesystem'><instance_attributes id='files-set'>
      $(list_parameters files device=/dev/drbd0 directory=/var/lib/mysql fstype=ext4)</instance_attributes>$(list_operations files)</primitive>
    <primitive id='address' class='ocf' provider='heartbeat' type='IPaddr2'><instance_attributes id='address-set'>
      $(list_parameters address ip=$address cidr_netmask=24)</instance_attributes>$(list_operations address)</primitive>
    <primitive id='server' class='systemd' type='mariadb'>$(list_operations server)</primitive></group>
</resources>
<constraints>
  <rsc_location id='voter' rsc='disk' node='n3' score='-INFINITY' resource-discovery='never'/>
  <rsc_colocation id='with' rsc='shop' with-rsc='disk' with-rsc-role='Promoted' score='INFINITY'/>
  <rsc_order id='after' first='disk' first-action='promote' then='shop' then-action='start'/>
</constraints>
</configuration>
END
}

# The database is copied to the manual resource. clusterd then stops, and Corosync keeps its configuration.
change_to_pacemaker ()
{
  on "$(serving_node)" sh -ec 'systemctl stop mariadb; tar -C /var/lib/mysql -cf /shared/mysql.tar .'
  on n3 cluster offline shop
  on n3 cluster group delete shop --destroy --yes
  on n1 sh -ec 'drbdadm up r0; timeout 120 drbdadm wait-connect r0' &
  on n2 drbdadm up r0
  wait $!
  on n1 sh -ec 'drbdadm primary r0; mount /dev/drbd0 /mnt; tar -C /mnt -xpf /shared/mysql.tar; umount /mnt; drbdadm secondary r0'
  on_each 'systemctl kill --signal=KILL clusterd; systemctl --quiet mask --now clusterd
    systemctl --quiet enable --now corosync pacemaker; sync'
  within 400 on n3 sh -c 'crm_mon -1 | grep "Online: . n1 n2 n3"'
  describe_pacemaker | on n3 cibadmin --modify --allow-create --scope configuration --xml-pipe
  await_commits
}

are_in_sync () { drbd_shows n1 'Connected.*UpToDate/UpToDate' && drbd_shows n2 'Connected.*UpToDate/UpToDate'; }
is_unfenced () { [[ $(on n3 cibadmin --query --scope constraints) != *drbd-fence-by-handler* ]]; }
settle_cluster-server () { await_two_copies shop; }
settle_pacemaker () { within 400 are_in_sync; within 400 is_unfenced; on n3 crm_resource --wait --timeout=300s; }
move_cluster-server () { on n3 cluster move shop "$1" --no-wait; }
move_pacemaker () { on n3 crm_resource --quiet --move --resource shop --node "$1"; }
forget_move_cluster-server () { :; }
forget_move_pacemaker () { on n3 crm_resource --quiet --clear --resource shop; }
other_node () { [ "$(serving_node)" = n1 ] && echo n2 || echo n1; }

# measure FILE COMMAND...: appends the outage until the other node serves. Asking the nodes meanwhile would slow them down.
measure ()
{
  local count target

  await_commits
  count=$(count_commits)
  target=$(other_node)
  "${@:2}"
  await_commits "$target"
  longest_outage "$count" | tee -a "$work/$1"
}

measure_outages ()
{
  local victim

  for _ in $(seq $rounds); do
    step "$1: two moves and a power cut"
    for _ in 1 2; do
      "settle_$1"
      measure "$1-move" "move_$1" "$(other_node)"
      "settle_$1"
      "forget_move_$1"
    done
    "settle_$1"
    victim=$(serving_node)
    measure "$1-power" "$lab" kill "$victim"
    "$lab" start "$victim"
    within 400 are_in_sync
  done
  "settle_$1"
  check_commits
}

median () { sort -n "$work/$1" | awk '{ value[NR] = $1 } END { print (value[int((NR + 1) / 2)] + value[int(NR / 2) + 1]) / 2 }'; }
share () { awk -v part="$(median "$1-writes")" -v whole="$(median "$2-writes")" 'BEGIN { print 100 * part / whole }'; }
# figures_of SIDE [MORE]
figures_of () { echo "\"$1\": {${2:-}\"volume_power_s\": $(median "$1-power"), \"volume_move_s\": $(median "$1-move"), \"volume_writes\": $(median "$1-writes")}"; }

open_vm_lab volumes "$1" --slow-clocks
work=$(mktemp -d)
at_end () { stop_client; rm -rf "$work"; }
prepared shop
await_two_copies shop

step "synced writes"
on n3 cluster move shop n1
await_two_copies shop
timeouts=$(on n1 drbdsetup show --show-defaults all | grep -E '^\s*(ping-int|ping-timeout|timeout|ko-count)\s')
make_manual_layers
for number in "${!layers[@]}"; do
  # shellcheck disable=SC2086
  make_manual_drbd "$number" ${layers[number]}
done
measure_writes
on n1 sh -ec 'rm /var/lib/mysql/probe /mnt/plain/probe /mnt/plain/log; umount /mnt/*; drbdadm secondary r0 r1 r2 r3'
on_each 'drbdadm down r0 r1 r2 r3; rm /etc/drbd.d/r[123].res; ip link delete bench; sync' n2 n1

start_client
measure_outages cluster-server
change_to_pacemaker
measure_outages pacemaker
remark="Medians of $rounds power cuts, $((rounds * 2)) moves and $write_rounds periods of writes."
echo "Load average of the host: $(cut -d' ' -f2 /proc/loadavg)"
costs="\"volume_file\": $(share file plain), \"volume_file_new\": $(share file-new plain-new), \"volume_tunnel\": $(share tunnel plain), "
echo "{$(figures_of pacemaker), $(figures_of cluster-server "$costs"), \"remark\": \"$remark\"}" >"$2"

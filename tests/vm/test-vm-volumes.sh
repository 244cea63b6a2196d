#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# The templates' storage types: a web server on LVM and PostgreSQL on DRBD, with their clients on n3.
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/lab/vm-frame.sh
. "$here/vm-frame.sh"

on_both () { on n1 sh -ec "$1"; on n2 sh -ec "$1"; }
sql () { on n3 timeout 120 psql 'host=10.77.1.102 user=postgres connect_timeout=20 sslmode=disable' -XAtqc "$1"; }
has_rows () { [ "$(sql 'select count(*) from t')" = "$1" ]; }
serves () { [ "$(on n3 timeout 20 busybox wget -qO- http://10.77.1.101/page)" = "$1" ]; }
has_primary () { [ "$(on "$1" cluster group show db -g Primaries)" = "$1" ]; }
status_has () { [[ "$(on "$1" cluster status)" == *"$2"* ]]; }
is_redundant () { group_is n2 db online && ! on n2 cluster problems --json | grep -E 'no-replica|degraded'; }

# validate_finds PATTERN...
validate_finds ()
{
  local findings pattern

  findings=$(on n1 cluster validate) || true
  for pattern; do
    grep -E "$pattern" <<<"$findings" || return
  done
}

# DRBD was started by hand, so it is a stray copy until the group is online.
storage_is_valid ()
{
  local findings

  findings=$(on n1 cluster validate) && [ "$(grep -Eic 'lvm|drbd|postgresql|were checked' <<<"$findings")" = 2 ] \
    && [ "$(grep -c 'A copy of “db-drbd” runs' <<<"$findings")" = 2 ]
}

prepare_lvm ()
{
  attach_disks 2
  on_both "sed -i 's/# system_id_source = .*/system_id_source = \"uname\"/' /etc/lvm/lvm.conf"
  on n1 sh -ec "vgcreate --setautoactivation n vg $(disk 0); lvcreate -n www -L 32M vg
    mkfs.ext4 -q -E nodiscard /dev/vg/www; udevadm settle; vgchange -an vg"
}

# The handlers are in the section "common", from which validate must see them inherited.
prepare_drbd ()
{
  local node

  for node in n1 n2; do
    on $node sh -ec 'cat >/etc/drbd.d/r0.res' <<'END'
resource r0 {
  device /dev/drbd0; disk /dev/vdc; meta-disk internal;
  disk { fencing resource-and-stonith; }
  net { ping-timeout 50; }
  on n1 { address 10.77.4.1:7789; }
  on n2 { address 10.77.4.2:7789; }
}
END
    on $node sed -i -e 's/usage-count yes/usage-count no/' \
      -e '/handlers {/a fence-peer "/usr/libexec/cluster/drbd-fence-peer";' \
      -e '/handlers {/a unfence-peer "/usr/libexec/cluster/drbd-fence-peer --unfence";' /etc/drbd.d/global_common.conf
  done
  on_both 'drbdadm create-md r0; drbdadm up r0'
  on n1 sh -ec 'timeout 120 drbdadm wait-connect r0; drbdadm new-current-uuid --clear-bitmap r0/0; drbdadm primary r0
    mkfs.ext4 -q -E nodiscard -d /var/lib/postgresql /dev/drbd0; udevadm settle; drbdadm secondary r0'
}

prepare_postgresql ()
{
  on_both "cd /etc/postgresql/*/main; echo manual >start.conf; echo \"listen_addresses = '*'\" >>postgresql.conf
    echo 'host all all 10.77.1.3/32 trust' >>pg_hba.conf; systemctl daemon-reload"
}

open_vm_lab volumes "$1"
prepared pair

step "one command creates each application"
prepare_lvm
prepare_drbd
prepare_postgresql
on n1 cluster group create web --template=program --set=address=10.77.1.101 --set=directory=/srv/www \
  --set=storage-type=lvm --set=disk="$(disk 0)" --set=lvm-group=vg --set=lvm-volume=www \
  --set=command='/bin/busybox httpd -f -h /srv/www'
on n1 cluster group create db --template=postgresql --set=address=10.77.1.102 --set=directory=/var/lib/postgresql \
  --set=storage-type=drbd --set=drbd-resource=r0 --set=drbd-node=n1 --set=drbd-peer=n2 \
  --set=version="$(on n1 ls /etc/postgresql)"
# The agent's own limit is too short for an emulated machine.
on n1 cluster resource set db-drbd MonitorTimeoutMs=120000

step "validate finds mistakes on the other node"
on n1 vgchange --setautoactivation y vg
on n1 vgextend vg "$(disk 1)"
on n2 sh -e <<'END'
cp -a /etc/lvm /etc/drbd.d /root
echo 'global { system_id_source = "lvmlocal" } local { system_id = "n1" }' >/etc/lvm/lvmlocal.conf
sed -i '/^fence-peer/d' /etc/drbd.d/global_common.conf
systemctl --quiet --no-reload add-wants multi-user.target drbd.service
END
on n1 cluster group set db 'PrimaryRules=prefer #uname = n1'
within 180 validate_finds 'same LVM system ID' 'vg. is activated at boot' 'n2.*s fence handler' \
  'n2.*disable drbd.service' 'No rule keeps an outdated node' 'more physical volumes'
on n1 vgreduce vg "$(disk 1)"
on n1 vgchange --setautoactivation n vg
on n2 sh -ec 'cp -a /root/lvm /root/drbd.d /etc
  rm /etc/systemd/system/multi-user.target.wants/drbd.service'
on n1 cluster group set db 'PrimaryRules=forbid defined drbd-outdated-r0'
within 180 storage_is_valid

step "both start on n2 and move to n1"
on_both sync
for group in web db; do
  on n1 cluster group owners $group n2
done
on n1 cluster move web n2
on n1 cluster online web db
has_primary n2 || on n1 cluster promote db n2
within 120 sql 'select 1'
! status_has n1 "outside the cluster's control" || wrong "DRBD is still listed as a stray copy"
sql 'create table t as select 1'
on n2 sh -c 'echo first >/srv/www/page'
on n1 cluster move web n1
within 120 is_redundant
on n1 cluster move db n1
within 120 serves first
within 120 has_rows 1
! on n2 vgchange -ay vg || wrong "the standby can activate the volume group"

step "the replication link breaks: writes continue, status says so, and the outdated node is refused"
"$lab" cut n2 3
sql 'insert into t values (2)'
within 120 status_has n1 'DRBD is disconnected'
on n1 cluster attribute get drbd-outdated-r0 --node=n2
! on n1 cluster promote db n2 || wrong "the outdated node was promoted"
"$lab" heal n2 3
within 180 is_redundant

step "the handler gives up: I/O resumes without a person once the peer can be marked"
on n1 cluster group set db PrimaryRules=
"$lab" cut n2 3
within 180 status_has n1 'DRBD has suspended I/O'
on n1 cluster group set db 'PrimaryRules=forbid defined drbd-outdated-r0'
sql 'create table resumed ()'
on n1 cluster attribute get drbd-outdated-r0 --node=n2
"$lab" heal n2 3
within 180 is_redundant

step "n1 loses power: no acknowledged write is lost"
sql 'insert into t values (3)'
on n1 sh -c 'echo second >/srv/www/page; sync /srv/www/page'
"$lab" kill n1
within 400 has_rows 3
within 180 serves second

step "n1 boots without activating anything, and catches up"
within 600 are_up n1 n2
within 300 is_redundant
has_primary n2
on n1 test ! -e /dev/vg/www
[ "$(on n1 drbdadm dstate r0)" = UpToDate/UpToDate ] || wrong "DRBD is not in sync, but no problem is listed"

step "the primary loses its disk, and an error makes the other file system read-only"
on n2 sh -e <<'END'
cluster resource set web-files IsAlivePollIntervalMs=10s
drbdadm detach r0
mount -o remount,errors=remount-ro /srv/www
echo test >"/sys/fs/ext4/$(basename "$(readlink -f /dev/vg/www)")/trigger_fs_error"
END
within 120 on n1 sh -c 'cluster events | grep "lost its disk"'
within 120 on n1 sh -c 'cluster events | grep -i "web-files.*read-only"'
within 300 is_redundant
within 180 has_rows 3
within 180 serves second

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Multipath and SCSI reservations on iSCSI disks: lost paths, a restart of the target, and a paused and a dead holder.
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/lab/vm-frame.sh
. "$here/vm-frame.sh"

# reserved: physical-disk and file-system. plain: only a file-system. volume: physical-disk, LVM and file-system.
groups=(reserved plain volume)
watchers=(reserved-disk plain-files volume-disk)

has_working_paths () { [ "$(on "$1" dmsetup status --target multipath | grep -oE ':[0-9]+ A' | wc -l)" = "$2" ]; }
has_all_paths () { has_working_paths "$1" 6; }
reports_lost_paths () { [ "$(on n2 cluster problems | grep -c 'paths to disk')" = "$1" ]; }
# Either the failed restart or a review can raise the problem.
names_lost_disk () { grep '“reserved” .*on node “n1”.*: “reserved-disk”: all paths' <<<"$(on n2 cluster validate)"; }
holder () { on "$1" mpathpersist --in --read-reservation "$(disk 0)" | grep -o 'Key.*'; }
acknowledged () { on "$1" tail -n 1 "/run/acknowledged-$2"; }
has_passed () { [ "$(acknowledged "$1" "$2")" -gt "$3" ]; }

set_watchers ()
{
  local resource

  for resource in "${watchers[@]}"; do on n1 cluster resource set "$resource" "$@"; done
}

expect_owner ()
{
  local group

  for group in "${groups[@]}"; do within 300 group_is "$1" "$group" online "$1"; done
}

# Each writer appends numbers with O_SYNC, notes them in /run, and ends at its first error.
start_writers ()
{
  local group

  for group in "${groups[@]}"; do
    on "$1" rm -f "/run/acknowledged-$group"
    # shellcheck disable=SC2016
    on "$1" systemd-run --quiet bash -o pipefail -c 'cd "/srv/$0" && : >log && while ((++n)) && echo $n |
      dd of=log oflag=sync,append conv=notrunc status=none; do echo $n >>"/run/acknowledged-$0"; sleep 2; done' "$group"
  done
  for group in "${groups[@]}"; do within 60 has_passed "$1" "$group" 0; done
}

expect_undisturbed ()
{
  local group

  for group in "${groups[@]}"; do within 120 has_passed n1 "$group" "$(acknowledged n1 "$group")"; done
  if on n1 cluster events | grep resource-failed; then wrong "a resource has failed"; fi
}

# The file system ends before this block.
write_raw () { on "$1" dd if=/dev/zero "of=$(disk 0)" bs=4k seek=90000 count=1 oflag=direct status=none 2>&1; }

expect_locked_out ()
{
  local error

  if error=$(write_raw "$1"); then wrong "$1 can write to the reserved disk"; fi
  [[ $error == *"Invalid exchange"* ]] || wrong "not a reservation conflict: $error"
}

# Deleting the target's objects discards all reservations in its memory.
stop_target ()
{
  on n3 bash -e <<'END'
cd /sys/kernel/config/target
rmdir iscsi/iqn*/tpgt_1/np/*
echo 0 >iscsi/iqn*/tpgt_1/enable
rm iscsi/iqn*/tpgt_1/{acls/*,lun}/lun_*/disk
rmdir iscsi/iqn*/tpgt_1/{acls/*/lun_*,acls/*,lun/*,} iscsi/iqn* core/fileio_0/disk*
END
}

make_multipath ()
{
  local group node

  prepared pair
  for node in n1 n2; do
    on $node sh -ec 'cat >/etc/multipath.conf; systemctl --quiet enable --now multipathd' <<'END'
defaults {
  reservation_key file
  find_multipaths greedy
}
blacklist {
  devnode "^vd"
}
overrides {
  no_path_retry queue
}
END
    on $node sh -c 'echo "global { system_id_source = \"uname\" }" >/etc/lvm/lvmlocal.conf'
  done
  attach_disks 2 3
  for node in n1 n2; do
    within 120 has_all_paths $node
    on $node udevadm settle
  done
  on n1 sh -e <<END
vgcreate --setautoactivation n shared $(disk 2)
lvcreate --name data --size 64M shared
for device in $(disk 0) $(disk 1) /dev/shared/data; do mkfs.ext4 -qF -E nodiscard \$device 32M; done
udevadm settle
vgchange --activate n shared
for group in ${groups[*]}; do cluster group create \$group; cluster group owners \$group n1 n2; done
cluster resource create reserved-disk --group reserved --type physical-disk Path=$(disk 0) Reservation=scsi
cluster resource create reserved-files --group reserved --type file-system Device=/dev/cluster/reserved-disk MountPoint=/srv/reserved
cluster resource depend reserved-files reserved-disk
cluster resource create plain-files --group plain --type file-system Device=$(disk 1) MountPoint=/srv/plain
cluster resource create volume-disk --group volume --type physical-disk Path=$(disk 2) Reservation=scsi
cluster resource create volume-lvm --group volume --type ocf-agent Agent=ocf:heartbeat:LVM-activate \
  Parameters="{'vgname': 'shared', 'vg_access_mode': 'system_id'}"
cluster resource create volume-files --group volume --type file-system Device=/dev/shared/data MountPoint=/srv/volume
cluster resource depend volume-lvm volume-disk
cluster resource depend volume-files volume-lvm
END
  for group in "${groups[@]}"; do
    [ "$(owner_of n1 "$group")" != n2 ] || on n1 cluster move "$group" n1
    on n1 cluster online "$group"
  done
  for node in n1 n2; do on $node sync; done
}

open_vm_lab storage "$1"
prepared multipath
expect_owner n1
start_writers n1
expect_locked_out n2

step "losing one path is a problem, but disturbs nothing"
# Frequent checks are certain to fall into the path switch.
set_watchers IsAlivePollIntervalMs=3s
on n1 cluster resource set plain-files WriteCheck=yes
"$lab" cut n1 2
within 120 reports_lost_paths 3
expect_undisturbed
within 60 finds n2 '“reserved-disk” is degraded on node “n1”: 1 of 2 paths'
on n1 cluster resource set plain-files WriteCheck=no
"$lab" heal n1 2
within 120 reports_lost_paths 0
expect_undisturbed

step "the reservation survives a restart of the target"
set_watchers IsAlivePollIntervalMs=30s CheckTimeoutMs=280s
before=$(holder n1)
stop_target
within 120 has_working_paths n1 0
on n3 systemctl restart lab-target
for node in n1 n2; do within 120 has_all_paths $node; done
expect_undisturbed
[ "$(holder n2)" = "$before" ] || wrong "the reservation is lost"
expect_locked_out n2

step "losing all paths fails over, although I/O is queued"
set_watchers CheckTimeoutMs=15s
"$lab" cut n1 2
"$lab" cut n1 3
expect_owner n2
for group in "${groups[@]}"; do on n2 grep -x "$(acknowledged n1 "$group")" "/srv/$group/log"; done
if on n1 grep /srv/ /proc/mounts; then wrong "n1 still has a mount"; fi
within 60 names_lost_disk
"$lab" heal n1 2
"$lab" heal n1 3
within 120 has_all_paths n1
expect_locked_out n1

step "a paused holder cannot write when it resumes"
set_watchers CheckTimeoutMs=40s
# Without fencing, and with a wrong confirmation, only the reservation protects the data.
for node in n1 n2; do on n1 cluster node fence-levels $node --yes; done
on n1 cluster move plain n1
groups=(reserved volume)
start_writers n2
write_raw n2
"$lab" freeze n2
"$lab" cut n2 0
"$lab" cut n2 1
within 120 on n1 cluster node confirm-down n2 --confirm=lab --yes
expect_owner n1
[ "$(on n1 dmsetup table | grep -c queue_if_no_path)" = 3 ] || wrong "queueing was not restored on n1"
"$lab" thaw n2
expect_locked_out n2
for group in "${groups[@]}"; do on n1 grep -x "$(acknowledged n2 "$group")" "/srv/$group/log"; done

step "the reservation of a dead holder is taken over"
"$lab" down
prepared multipath
expect_owner n1
start_writers n1
last=$(acknowledged n1 reserved)
"$lab" kill n1
expect_owner n2
on n2 grep -x "$last" /srv/reserved/log
after=$(holder n2)
[ "$after" != "$before" ] || wrong "n1 still holds the reservation"
start_writers n2
step "done"

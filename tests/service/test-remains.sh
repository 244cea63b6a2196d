#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# A file system that cannot be unmounted, or a process that cannot be killed, is not called offline, and people are told how to go on.
set -euo pipefail
source_dir=${CLUSTER_SOURCE_DIR:?the source directory}
{ [ "$(id -u)" = 0 ] && losetup --find >/dev/null; } || { echo "needs root and a loop device, to mount file systems"; exit 77; }
. "$source_dir/tests/service/service.bash"

is_explained () { [[ $(cluster explain web) == *"cannot unmount"*confirm-offline* ]]; }
is_offline () { [ "$(cluster -g State resource show data)" = offline ]; }

# get_stuck DIRECTORY
get_stuck ()
{
  mkdir "$1/below"
  mount -t tmpfs below "$1/below"
  cluster offline web --no-wait >/dev/null
  within $limit_seconds is_explained || die "it says: $(cluster explain web)"
}

start_one_node
cluster group create web >/dev/null
cluster resource create data --group web --type file-system Device=data FileSystemType=tmpfs MountPoint="$place/old" KillUsers=none StopTimeoutMs=0 >/dev/null

step "the cause is removed"
cluster online web >/dev/null
cluster resource set data MountPoint="$place/new" >/dev/null
get_stuck "$place/old"
umount "$place/old/below"
within $limit_seconds is_offline || die "it is not tried again"
! mountpoint -q "$place/old" || die "it is still mounted"

step "the word of an operator"
cluster online web >/dev/null
get_stuck "$place/new"
cluster resource confirm-offline data --confirm="$(cluster -g Name cluster show)" >/dev/null
within $limit_seconds is_offline || die "it is not believed"
umount --recursive "$place/new"

step "a process that no signal ends"
mkdir "$place/frozen"
mkfs.ext4 -q "$place/image" 4m >/dev/null
mount -o loop "$place/image" "$place/frozen"
cluster group create app >/dev/null
cluster resource create writer --group app --type generic-application "CommandLine=touch $place/frozen/file" StopTimeoutMs=100 >/dev/null
tells_of_processes () { [[ $(cluster explain app) == *"killed but have not exited"* ]]; }
is_gone () { [ "$(cluster -g State resource show writer)" = offline ]; }
is_kept ()
{
  cluster online app --no-wait && within $limit_seconds pgrep --runstates D --full "^touch $place" \
    && cluster offline app --no-wait && within 60 tells_of_processes
}
# Nothing ends the test while it is frozen: that process would stay for ever.
was_kept=yes
fsfreeze --freeze "$place/frozen"
is_kept >/dev/null || was_kept=
fsfreeze --unfreeze "$place/frozen"
umount --lazy "$place/frozen"
[ -n "$was_kept" ] || die "it is not told: $(cluster events -n 5)"
within $limit_seconds is_gone || die "it is not tried again"

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Runs a command in a debootstrap, with its own mounts and processes. Unlike chroot, this allows user namespaces inside.
#
#   in-root.sh ROOT COMMAND...
set -euo pipefail

if [ "$1" != --inside ]; then
  exec unshare --mount --pid --fork --kill-child "$(readlink -f "$0")" --inside "$@"
fi
root=$2
shift 2

mount --bind "$root" "$root"
cd "$root"
mount -t proc proc proc
mount --rbind /sys sys
mount --rbind /dev dev
mount -t tmpfs -o mode=755 run run
mkdir run/host
pivot_root . run/host
umount --lazy /run/host
# No exec: this shell is process 1 and reaps orphans.
env -i HOME=/root LANG=C.UTF-8 PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin DEBIAN_FRONTEND=noninteractive "$@" || exit

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# A web server waits for a network file system that the cluster does not manage. A container has no NFS client, so a
# FUSE mount that never answers stands for GlusterFS, and a listener on n2 for its server.
#
#   test-lost-storage.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
grep -qw fuse /proc/filesystems || { echo "the kernel has no FUSE"; exit 77; }
open_lab lost-storage 2 "$1"

# Answers only FUSE_INIT, see fuse(4).
silent_mount='import ctypes, os, signal, struct
device = os.open("/dev/fuse", os.O_RDWR)
options = f"fd={device},rootmode=40000,user_id=0,group_id=0".encode()
assert ctypes.CDLL(None).mount(b"10.77.1.2:/pages", b"/srv/pages", b"fuse.glusterfs", 0, options) == 0
unique = os.read(device, 2**20)[8:16]
os.write(device, struct.pack("Ii8s6I", 40, 0, unique, 7, 22, 0, 0, 0, 4096))
signal.pause()'

shows () { [[ "$(on n1 cluster "${@:2}")" == *"$1"* ]]; }

step "a web server on n1"
"$lab" up 2 --unified --tree "$tree"
make_cluster 2
for node in n1 n2; do
  on $node install -D /etc/hostname /srv/pages/index.html
done
on n2 systemd-run busybox httpd -f -p 24007 -h /srv
within 60 on n1 cluster group create web --template=program --set="command=/bin/busybox httpd -f -p 8000 -h /srv" \
  --set=check=http://:8000/pages/
on n1 cluster group owners web n1 n2
on n1 cluster online web
within 60 group_is n1 web online n1
within 60 shows "check passing" status

step "it stays while n1 reaches the file server"
on n1 sh -c '[ -e /dev/fuse ] || mknod /dev/fuse c 10 229'
on n1 systemd-run /usr/bin/python3 -c "$silent_mount"
within 90 shows "Evidence: it waits for storage" explain web
sleep 40 # longer than a loss must last
! shows resource-failing events || wrong "the server was stopped"

step "it moves when only n2 does"
on n1 nft 'table inet fault { chain out { type filter hook output priority 0; tcp dport 24007 drop; }; }'
within 120 group_is n1 web online n2
shows "a file server that only other nodes reach" events || wrong "no event names the cause"

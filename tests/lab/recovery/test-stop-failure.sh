#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# A node that cannot unmount a file system is fenced, unless the unmount succeeds while its fence device is broken.
#
#   test-stop-failure.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab stop-failure 3 "$1"
# shellcheck source=tests/lab/switch.sh
. "$here/switch.sh"
at_end () { disconnect_switch; }

has_event () { on n3 cluster events -n 60 | grep " $1 .* $2 " >/dev/null; }

# fail_to_move FROM TO: a mount below the file system keeps it busy.
fail_to_move ()
{
  on "$1" sh -ec 'mkdir /srv/data/below; mount -t tmpfs below /srv/data/below'
  on "$1" cluster move app "$2" --no-wait
}

"$lab" up 3 --tree "$tree" --setup "$here/fence-setup.sh"
connect_switch n1 n2 n3
make_cluster 3
on n1 cluster fence create switch --agent=fence_lab passwd=secret:switch
for node in n1 n2 n3; do
  on n1 cluster node fence-levels "$node" switch
  on "$node" mkdir -p /srv/data
done
on n1 cluster group create app
within 60 on n1 cluster resource create data --group=app --type=file-system Device=data FileSystemType=tmpfs \
  MountPoint=/srv/data KillUsers=none StopTimeoutMs=0
on n1 cluster move app n1
on n1 cluster online app

step "a failed fencing is not repeated once the file system is unmounted"
echo fail >"$power/mode"
fail_to_move n1 n2
within 60 has_event fencing-failed n1
on n1 umount /srv/data/below
within 60 group_is n3 app online n2
echo well >"$power/mode"
within 30 has_event fencing-cancelled n1
[ ! -e "$power/cuts" ] || wrong "a healthy node was fenced"

step "a node whose file system stays busy is fenced"
fail_to_move n2 n3
within 90 group_is n3 app online n3
[ "$(<"$power/cuts")" = n2 ] || wrong "fenced: $(<"$power/cuts")"

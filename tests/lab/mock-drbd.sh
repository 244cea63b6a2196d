#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Stands in for drbdadm and drbdsetup of DRBD 8.4 on n1 and n2, by the name that it is called with. It replicates nothing.
# /shared/drbd/NODE has the role of a node that is up, and /shared/drbd/cut exists while the replication link is down.
# Like real DRBD after a lost link, a secondary still calls its own disk UpToDate.
set -eu

state=/shared/drbd
self=$(hostname)
[ "$self" = n1 ] && peer=n2 || peer=n1
role=$(cat "$state/$self" 2>/dev/null || echo Unconfigured)
peer_role=Unknown peer_disk=DUnknown connection=WFConnection
if [ ! -e $state/cut ] && [ -e "$state/$peer" ]; then
  peer_role=$(cat "$state/$peer") peer_disk=UpToDate connection=Connected
fi

set_role () { echo "$1" >"$state/.$self"; mv "$state/.$self" "$state/$self"; }

while [[ $1 == -* ]]; do
  case $1 in
    --version) printf '%s\n' DRBD_KERNEL_VERSION_CODE=0x08040b DRBDADM_VERSION_CODE=0x091600; exit ;;
    -c | --peer) shift ;;
  esac
  shift
done
case $1 in
  sh-dev) echo /dev/drbd0 ;;
  dump) echo "resource r0 { }" ;;
  attach) set_role Secondary ;;
  secondary) set_role Secondary ;;
  resume-io) rm "$state/suspended-$self" ;;
  down) rm -f "$state/$self" ;;
  primary)
    [ "$peer_role" != Primary ] || exit 11
    echo "$self" >>$state/promotions
    set_role Primary
    ;;
  unfence-peer) DRBD_RESOURCE=$2 exec /usr/libexec/cluster/drbd-fence-peer --unfence ;;
  sh-status)
    [ "$role" = Unconfigured ] \
      || echo "_volume=0 _role=$role _peer=$peer_role _cstate=$connection _disk=UpToDate _pdsk=$peer_disk; _sh_status_process"
    ;;
  events2)
    echo "exists resource name:r0 role:$role suspended:$(cat "$state/suspended-$self" 2>/dev/null || echo no)"
    echo "exists connection name:r0 conn-name:peer connection:$connection role:$peer_role"
    echo "exists device name:r0 volume:0 minor:0 disk:UpToDate"
    echo "exists peer-device name:r0 conn-name:peer volume:0 replication:Off peer-disk:$peer_disk resync-suspended:no"
    echo "exists -"
    ;;
  check-resize | new-resource | new-minor | adjust | wait-connect) ;;
  *) echo "mock DRBD: unknown command $1" >&2; exit 20 ;;
esac

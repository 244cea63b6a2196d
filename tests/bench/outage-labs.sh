#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Boots or removes the six labs of the outage benchmark. In each, n1 to n3 form a cluster and n4 is the client.
# In the lab "witness", n3 is the witness server instead.
#
#   outage-labs.sh up BUILD_DIRECTORY TREE     TREE is the installed product
#   outage-labs.sh sickness TREE NAME...       boots these labs of the sickness benchmark instead
#   outage-labs.sh quorum TREE                 boots the labs of outage-quorum.sh instead
#   outage-labs.sh down
#
# The names of the labs begin with CLUSTER_LAB. Their disks are under CLUSTER_BENCH_DISK (default: /var/tmp).
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
lab=$here/../lab/lab.sh
prefix=${CLUSTER_LAB:-lab}
disk=${CLUSTER_BENCH_DISK:-/var/tmp}

# shellcheck source=tests/bench/peers.sh
. "$here/peers.sh"

# make_disk NAME: a block device that all nodes of that lab see. lab.sh down detaches it.
make_disk ()
{
  local shared=$disk/cluster-$prefix-$1/shared

  mkdir -p "$shared" "$common/content/pages"
  echo "A page on the shared disk" >"$common/content/pages/index.html"
  mkfs.ext4 -q -F -E lazy_itable_init=0,lazy_journal_init=0 -d "$common/content" "$shared/web-disk" 64M >/dev/null
  losetup --find --show "$shared/web-disk" >"$shared/web-device"
}

# boot NAME [OPTION...]
boot ()
{
  CLUSTER_LAB=$prefix-$1 "$lab" up 4 --disk "$disk" --setup "$here/outage-setup.sh" \
    --setup "$here/../lab/fence-setup.sh" "${@:2}"
}

# boot_cluster NAME [OPTION...]
boot_cluster ()
{
  boot "$@"
  CLUSTER_LAB=$prefix-$1 "$here/three-nodes-setup.sh" >/dev/null
}

# boot_pair [OPTION...]
boot_pair ()
{
  boot witness "$@"
  CLUSTER_LAB=$prefix-witness here=$here/../lab bash -euc '. "$here/machines.sh"; make_cluster 2; add_witness_server n3' >/dev/null
}

verb_up ()
{
  local build=$1 tree=$2 name process processes=() status=0

  install_peers keepalived nginx iputils-arping psmisc
  install -D -m 755 "$build/tests/bench/watchdog/bench-watchdog" \
    "$common/watchdog/$(find "$tree" -type f -name cluster-watchdog -printf %P)"
  for name in cluster pacemaker keepalived; do
    make_disk "$name"
  done
  # The first lab creates /run/netns, which is not safe to do twice at once.
  boot keepalived
  boot_cluster cluster --tree "$tree" &
  processes+=($!)
  boot_cluster watchdog --tree "$tree" --tree "$common/watchdog" --setup "$here/../lab/watchdog-setup.sh" &
  processes+=($!)
  boot_pair --tree "$tree" --tree "$common/watchdog" --setup "$here/../lab/watchdog-setup.sh" &
  processes+=($!)
  for name in pacemaker fenced; do
    boot "$name" &
    processes+=($!)
  done
  for process in "${processes[@]}"; do
    wait "$process" || status=1
  done
  return $status
}

# boot_plain NAME COUNT TREE: a cluster with the default settings
boot_plain ()
{
  boot "$1" --tree "$3"
  CLUSTER_LAB=$prefix-$1 here=$here/../lab bash -euc '. "$here/machines.sh"; make_cluster "$0"' "$2" >/dev/null
}

verb_quorum ()
{
  local process status=0

  install_peers keepalived nginx nftables
  boot keepalived
  boot_plain two 2 "$1" &
  process=$!
  boot_plain three 3 "$1" &
  wait $! || status=1
  wait $process || status=1
  return $status
}

verb_sickness ()
{
  local tree=$1 name process processes=() status=0

  shift
  [[ ! " $* " =~ \ (keepalived|pacemaker)\  ]] || install_peers keepalived psmisc
  for name; do
    case $name in
      proxy | web) boot_cluster "$name" --unified --tree "$tree" & ;;
      *) boot "$name" --unified & ;;
    esac
    processes+=($!)
    # The first lab creates /run/netns, which is not safe to do twice at once.
    [ "$name" != "$1" ] || mountpoint -q /run/netns || wait $!
  done
  for process in "${processes[@]}"; do
    wait "$process" || status=1
  done
  return $status
}

# remove NAME
remove ()
{
  local shared=$disk/cluster-$prefix-$1/shared

  CLUSTER_LAB=$prefix-$1 "$lab" down || true
  # The disk of a lab that never booted
  if [ -f "$shared/web-disk" ]; then
    losetup --noheadings --output NAME --associated "$shared/web-disk" | xargs -r losetup --detach
    rm -r "${shared%/shared}"
  fi
}

verb_down ()
{
  local name

  for name in two three cluster watchdog witness pacemaker fenced keepalived proxy web tuned; do
    remove "$name" &
  done
  wait
  remove_peers
}

"verb_${1:?up or down?}" "${@:2}"

# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# Snapshots of the state of whole machines. Sourced after open_lab.
# shellcheck disable=SC2154

snapshot_paths=(etc/corosync etc/postgresql var/lib/cluster var/lib/cluster-replicated var/lib/corosync var/lib/postgresql)

# save_disk NODE: of a node that is off or frozen
save_disk ()
{
  tar -C "/tmp/cluster-$CLUSTER_LAB/$1/root" --numeric-owner --ignore-failed-read -cf "/tmp/cluster-$CLUSTER_LAB/$1.tar" "${snapshot_paths[@]}"
}

# take_snapshot NODE: of a running node
take_snapshot ()
{
  "$lab" freeze "$1"
  save_disk "$1"
  "$lab" thaw "$1"
}

# revert NODE...: powers the nodes off first
revert ()
{
  local node

  "$lab" kill "$@"
  for node; do
    (cd "/tmp/cluster-$CLUSTER_LAB/$node/root" && rm -rf --one-file-system "${snapshot_paths[@]}" &&
      tar --numeric-owner -xf "/tmp/cluster-$CLUSTER_LAB/$node.tar")
  done
}

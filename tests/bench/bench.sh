#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# What ./dev bench does once everything is built: boots lab machines with Debian's Pacemaker and Cluster Server in them,
# measures one after the other, then the window of the Administrator on a demo cluster, and prints the tables.
#
#   bench.sh BUILD_DIRECTORY [--record] [--quick] [outage|outage-quorum|sickness|one-node|three-nodes|postgresql|postgresql-clients|guests|nfs|volumes|backups|backups-times|backups-volume|scale|growth|reviews|memory|checkpoints|observation|decision|engine|verbs|witness|administrator]... [pacemaker|patroni|cluster-server]... [PART]...
#
# Everything is measured unless some of it is named; three_nodes.py says which parts there are. What was measured earlier in the
# same build directory is shown too. README.md describes --record. --quick measures less often, and nothing with 1000 resources.
# outage includes outage-quorum, scale includes growth and reviews, and postgresql includes postgresql-clients. backups is backups-times and
# backups-volume. database.py and database_clients.py have their options,
# guests.py those of guests, and sickness.py those of sickness.
# shellcheck disable=SC2317 # the functions are called as "measure_$part"
set -euo pipefail

build=$(readlink -f "${1:?which build directory?}")
here=$(dirname "$(readlink -f "$0")")
shift
record=()
whole=()
arguments=()
for argument; do
  case $argument in
    --record) record=(--record "$here/../../docs/measured.md") ;;
    scale) whole+=(growth reviews scale) ;;
    postgresql) whole+=(postgresql postgresql-clients) ;;
    outage) whole+=(outage outage-quorum) ;;
    backups) whole+=(backups-times backups-volume) ;;
    outage-quorum | sickness | one-node | three-nodes | postgresql-clients | guests | nfs | volumes | backups-times | backups-volume | growth | reviews | memory | checkpoints | observation | decision | engine | verbs | witness | administrator) whole+=("$argument") ;;
    *) arguments+=("$argument") ;;
  esac
done
[ ${#whole[@]} -gt 0 ] || whole=(outage outage-quorum sickness one-node three-nodes postgresql postgresql-clients guests nfs volumes backups-times backups-volume growth reviews memory scale checkpoints observation decision engine verbs witness administrator)

figures=$build/bench
if [[ " ${arguments[*]} " == *" --quick "* ]]; then
  [ ${#record[@]} = 0 ] || { echo "bench: --quick measures too little for --record; leave out one of them" >&2; exit 2; }
  figures=$build/bench-quick
fi
tree=$build/tree
mkdir -p "$figures"

export CLUSTER_LAB=${CLUSTER_LAB:-bench}
lab=$here/../lab/lab.sh
disk=${CLUSTER_BENCH_DISK:-/var/tmp}

# shellcheck source=tests/bench/peers.sh
. "$here/peers.sh"

# What the machines boot with
install_tree ()
{
  trap '"$lab" down; "$here/outage-labs.sh" down' EXIT
  rm -rf "$tree"
  DESTDIR=$tree meson install -C "$build" --no-rebuild --quiet
  install -D -m 755 "$build/tests/bench/bench-changes" "$tree/opt/bench/bench-changes"
}

measure_outage ()
{
  "$here/outage-labs.sh" up "$build" "$tree"
  /usr/bin/python3 "$here/outage.py" "$figures/outage.json" "${arguments[@]}"
  "$here/outage-labs.sh" down
}

measure_outage-quorum () { "$here/outage-quorum.sh" "$tree" "$figures" "${arguments[@]}"; }

measure_sickness ()
{
  local sickness=(/usr/bin/python3 "$here/sickness.py" "$figures/sickness.json" "${arguments[@]}") labs

  read -r -a labs < <("${sickness[@]}" --list-labs)
  "$here/outage-labs.sh" sickness "$tree" "${labs[@]}"
  "${sickness[@]}"
  "$here/outage-labs.sh" down
}

measure_one-node ()
{
  "$lab" up 1 --tree "$tree" --setup "$here/install-pacemaker.sh" --setup "$here/one-node-setup.sh" --disk "$disk"
  "$lab" exec n1 systemctl stop clusterd || true
  "$lab" exec n1 /usr/bin/python3 /opt/bench/one_node.py "${arguments[@]}" >"$figures/one-node.new"
  mv "$figures/one-node.new" "$figures/one-node.json"
  "$lab" down
}

measure_three-nodes ()
{
  "$lab" up 3 --tree "$tree" --setup "$here/install-pacemaker.sh" --setup "$here/../lab/fence-setup.sh" --disk "$disk"
  "$here/three-nodes-setup.sh"
  /usr/bin/python3 "$here/three_nodes.py" "$figures/three-nodes.json" "${arguments[@]}"
  "$lab" down
}

# measure_databases PROGRAM PART [PACKAGE]...
measure_databases ()
{
  local CLUSTER_LAB_ROOT=${CLUSTER_LAB_ROOT:-}

  install_peers patroni python3-etcd etcd-server "${@:3}"
  "$lab" up 3 --tree "$tree" --setup "$here/../lab/fence-setup.sh" --disk "$disk"
  "$here/three-nodes-setup.sh"
  /usr/bin/python3 "$here/$1" "$figures/$2.json" "${arguments[@]}"
  "$lab" down
  remove_peers
}

measure_postgresql () { measure_databases database.py postgresql resource-agents-paf; }
measure_postgresql-clients () { measure_databases database_clients.py postgresql-clients; }

measure_guests ()
{
  local CLUSTER_LAB_ROOT=${CLUSTER_LAB_ROOT:-}

  install_peers libxml2-utils
  "$lab" up 3 --tree "$tree" --setup "$here/../lab/hypervisor-setup.sh" --setup "$here/../lab/fence-setup.sh" --disk "$disk"
  "$here/three-nodes-setup.sh"
  /usr/bin/python3 "$here/guests.py" "$figures/guests.json" "$build" "${arguments[@]}"
  "$lab" down
  remove_peers
}

measure_nfs ()
{
  CLUSTER_VM_TREE=$tree "$here/nfs-stall.sh" "$build" "$figures/nfs.json" "${arguments[@]}"
}

measure_volumes ()
{
  CLUSTER_VM_TREE=$tree "$here/volumes.sh" "$build" "$figures/volumes.json" "${arguments[@]}"
}

measure_backups-times ()
{
  "$lab" up 1 --unified --tree "$tree"
  "$lab" exec n1 /usr/bin/python3 - "${arguments[@]}" <"$here/backups.py" >"$figures/backups-times.new"
  mv "$figures/backups-times.new" "$figures/backups-times.json"
  "$lab" down
}

measure_backups-volume () { CLUSTER_VM_TREE=$tree "$here/backups-volume.sh" "$build" "$figures/backups-volume.json"; }

# Boots $1 nodes. With cgroup v1, the kernel's work for each start would grow with the number of resources.
boot_for_scale ()
{
  "$lab" up "$1" --unified --tree "$tree" --setup "$here/../lab/fence-setup.sh" --setup "$here/scale-setup.sh" --disk "$disk"
}

measure_growth ()
{
  local sizes=(1000 10000)

  [[ " ${arguments[*]} " != *" --quick "* ]] || sizes=(80 800)
  boot_for_scale 4
  /usr/bin/python3 "$here/growth.py" "$figures/growth.json" "${sizes[@]}"
  "$lab" down
}

measure_reviews ()
{
  [[ " ${arguments[*]} " != *" --quick "* ]] || return 0 # a small cluster has no budget
  boot_for_scale 4
  /usr/bin/python3 "$here/reviews.py" "$figures/reviews.json" 1000
  "$lab" down
}

measure_memory ()
{
  local count=10000 version
  local -A trees=([current]=$tree)
  local tree

  [[ " ${arguments[*]} " != *" --quick "* ]] || count=400
  trees[baseline]=$("$here/../compat/build-release.sh" 175650d4) # release 0.3
  rm -f "$figures/memory.new"
  for version in baseline current; do
    tree=${trees[$version]}
    boot_for_scale 4
    /usr/bin/python3 "$here/memory.py" "$figures/memory.new" "$version" "$count"
    "$lab" down
  done
  mv "$figures/memory.new" "$figures/memory.json"
}

measure_checkpoints ()
{
  "$lab" up 2 --unified --tree "$tree"
  /usr/bin/python3 "$here/checkpoints.py" "$figures/checkpoints.json" 900 9000
  "$lab" down
}

measure_observation ()
{
  "$lab" up 1 --unified --tree "$tree"
  "$lab" exec n1 /usr/bin/python3 - "${arguments[@]}" <"$here/observation.py" >"$figures/observation.new"
  mv "$figures/observation.new" "$figures/observation.json"
  "$lab" down
}

# measure_nodes NODES RESOURCES...
measure_nodes ()
{
  boot_for_scale "$1"
  /usr/bin/python3 "$here/scale.py" "$figures/scale.json" "${@:2}"
  "$lab" down
}

measure_scale ()
{
  if [[ " ${arguments[*]} " == *" --quick "* ]]; then
    measure_nodes 4 100
    return
  fi
  measure_nodes 4 1000 10000
  measure_nodes 16 10000
}

measure_decision ()
{
  "$lab" up 1 --setup "$here/install-pacemaker.sh"
  /usr/bin/python3 "$here/decision.py" "$figures/decision.json" "$build/tests/engine/test-engine-team-scale"
  "$lab" down
}

# Needs no lab machine. A verb over its limit fails the run at the end.
limit_status=0
measure_verbs ()
{
  CLUSTER_BUILD_DIR=$build CLUSTER_SOURCE_DIR=$here/../.. "$here/../cli/on-private-bus.sh" "$here/verbs.py" \
    >"$figures/verbs.md" || limit_status=$?
}

measure_engine ()
{
  "$here/engine.py" "$build/tests/engine/test-engine-scale" >"$figures/engine.md" || limit_status=$?
}

measure_witness ()
{
  PYTHONPATH=$here/../network "$here/witness.py" "$build/service/helpers/cluster-witness-server" >"$figures/witness.md" || limit_status=$?
}

measure_administrator ()
{
  /usr/bin/python3 "$here/administrator.py" "$figures/administrator.json" "$build" "${arguments[@]}"
}

[[ ${whole[*]} =~ ^(administrator|engine|verbs|witness)$ ]] || install_tree
for part in "${whole[@]}"; do
  "measure_$part"
done
/usr/bin/python3 "$here/report.py" "$figures" "${whole[@]}" "${record[@]}"
exit "$limit_status"

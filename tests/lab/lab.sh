#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Runs a test cluster in containers. Each node boots the host's own system with a real systemd, D-Bus and polkit, and has
# its own overlay disk. Two virtual cables connect each node to two switches.
#
#   lab.sh up N [--tree DIR]...    boot N nodes, after copying each DIR over their root directories
#              [--unified]         use only cgroup v2, like Debian 12 (default: v1 and v2)
#              [--setup SCRIPT]    run SCRIPT before each node boots, with the node's root directory as its argument
#              [--disk DIR]        keep the nodes' disks under DIR (default: in memory, where syncs are free)
#              [--reboots]         boot a node again when it reboots (default: it stays off)
#              [--vm]              boot virtual machines with Debian's kernel instead (see below)
#              [--packages DIR]    with --vm: install the Cluster Server packages from DIR
#   lab.sh exec NODE COMMAND...    run a command on a node (n1, n2, …)
#   lab.sh enter NODE              open a shell on a node
#   lab.sh kill NODE...            simulate a power cut by killing all processes of the node
#   lab.sh start NODE...           boot the node again from its existing disk
#   lab.sh wait NODE...            wait until the node has booted
#   lab.sh stop NODE               shut the node down cleanly
#   lab.sh freeze NODE             suspend all processes of the node; thaw NODE resumes them
#   lab.sh cut NODE [CABLE]        unplug cable 0 or 1 (default: both); heal NODE [CABLE] plugs it back in
#   lab.sh partition A,B C...      split the network into these sets of nodes; heal-all reconnects them
#   lab.sh loss PERCENT            drop this percentage of packets; 0 turns it off
#   lab.sh status                  list the nodes and their states
#   lab.sh guide                   show commands to try
#   lab.sh down                    stop all nodes and remove the lab
#
# All nodes share the directory /shared and the host's loop devices, so a file there can serve as a shared disk.
# demo-group.sh creates a group that uses one.
#
# Virtual machines (tests/vm/README.md) also have the storage cables 2 and 3, and these verbs:
#
#   lab.sh console NODE            print the output of the serial console
#   lab.sh monitor NODE COMMAND    send a command to QEMU's monitor
#   lab.sh fail-disk NODE DISK     fail all I/O to a disk, such as vdd, until the node's next power cut
#   lab.sh client COMMAND...       run a program of the nodes' system without emulation, at the address 10.77.1.254
#   lab.sh save NAME               save the running lab with its memory; restore NAME then replaces "up"
#   lab.sh install DIR             copy the changed files of DIR to all nodes, and restart the cluster's daemons
#
# CLUSTER_LAB_VM=1 implies --vm.
# CLUSTER_LAB is the name of the lab (default: lab). Labs with different names can run at the same time.
# CLUSTER_LAB_LIST is a file to which the name of each new lab is appended.
# CLUSTER_LAB_ROOT is a directory with another system for the nodes to boot, such as one made by debootstrap.
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
lab=${CLUSTER_LAB:-lab}
base=/tmp/cluster-$lab
subnets=(10.77.1 10.77.2)

say () { printf 'lab: %s\n' "$*" >&2; }
die () { say "$*"; exit 1; }

# shellcheck source=tests/lab/node.sh
. "$here/node.sh"
# shellcheck source=tests/lab/cables.sh
. "$here/cables.sh"

is_vm=false
if [ -e "$base/image" ] || [[ "$* ${CLUSTER_LAB_VM:+--vm} " =~ ^(restore|up\ .*\ --vm)\  ]]; then
  is_vm=true
  # shellcheck source=tests/lab/vm-node.sh
  . "$here/vm-node.sh"
  # shellcheck source=tests/lab/vm-verbs.sh
  . "$here/vm-verbs.sh"
fi

# until_true TENTHS COMMAND...: whether COMMAND became true in that many tenths of a second
until_true ()
{
  local tenths=$1
  shift

  while ! "$@" >/dev/null 2>&1; do
    [ $((tenths -= 1)) -gt 0 ] || return 1
    sleep 0.1
  done
}

known ()
{
  [ -d "$base/$1" ] || die "node $1 does not exist; the lab '$lab' has: $(nodes | tr '\n' ' ')"
}

nodes ()
{
  local directory

  for directory in "$base"/n*/; do
    [ -d "$directory" ] && basename "$directory"
  done | sort -V
}

make_base ()
{
  [ "$(id -u)" = 0 ] || die "booting lab nodes requires root"
  [ -e "$base" ] && die "the lab '$lab' is already up; stop it with: $0 down"
  $is_vm || command -v systemd-nspawn >/dev/null || die "systemd-nspawn is missing: apt-get install systemd-container"

  say "starting the lab '$lab'"
  # Half a lab is of no use.
  trap '[ $? = 0 ] || verb_down' EXIT
  [ -z "${CLUSTER_LAB_LIST:-}" ] || echo "$lab" >>"$CLUSTER_LAB_LIST"
  mkdir -p "$base"
  mount -t tmpfs -o mode=755 "cluster-$lab" "$base"
  echo "$base" >"$base/disk"
}

verb_up ()
{
  local count=${1:?how many nodes?} node packages='' reboots=false

  shift
  make_base
  : >"$base/trees"
  : >"$base/setups"
  echo "$count" >"$base/count"
  echo hybrid >"$base/cgroups"
  while [ $# -gt 0 ]; do
    case $1 in
      --tree) readlink -f "$2" >>"$base/trees"; shift 2 ;;
      --setup) readlink -f "$2" >>"$base/setups"; shift 2 ;;
      --disk) mkdir -p "$2/cluster-$lab"; readlink -f "$2/cluster-$lab" >"$base/disk"; shift 2 ;;
      --unified) echo unified >"$base/cgroups"; shift ;;
      --reboots) reboots=true; shift ;;
      --vm) shift ;;
      --packages) $is_vm || die "--packages requires --vm"; packages=$2; shift 2 ;;
      *) die "unknown option $1" ;;
    esac
  done

  ! $is_vm || use_image "$packages"
  lay_switches
  for node in $(seq -f 'n%g' "$count"); do
    furnish "$node"
    ! $reboots || touch "$base/$node/reboots"
    power_on "$node"
  done
  for node in $(nodes); do
    await_ready "$node"
  done
}

verb_exec ()
{
  local node=$1

  known "$node"
  shift
  inside "$node" "$@"
}

verb_enter ()
{
  verb_exec "$1" /bin/bash -i
}

verb_kill ()
{
  local node

  for node in "${@:?which node?}"; do
    known "$node"
    cut_power "$node"
  done
  for node; do
    power_off "$node"
  done
}

verb_start ()
{
  local node

  for node in "${@:?which node?}"; do
    known "$node"
    is_running "$node" && die "$node is running"
    power_on "$node"
  done
  verb_wait "$@"
}

verb_wait ()
{
  local node

  for node; do
    known "$node"
    await_ready "$node"
  done
}

verb_stop ()
{
  known "$1"
  inside "$1" systemctl --no-block poweroff
  until_true $((900 * ${CLUSTER_VM_SLOWDOWN:-1})) is_gone "$1" || die "$1 did not shut down; power it off with: $0 kill $1"
  power_off "$1"
}

verb_freeze ()
{
  known "$1"
  suspend_node "$1"
}

verb_thaw ()
{
  known "$1"
  resume_node "$1"
}

verb_cut ()
{
  known "$1"
  set_cables down "$@"
}

verb_heal ()
{
  known "$1"
  set_cables up "$@"
}

verb_partition ()
{
  part "$@"
}

verb_heal-all ()
{
  unpart
}

verb_loss ()
{
  lose "${1:?how many percent?}"
}

verb_status ()
{
  local node

  [ -d "$base" ] || { echo "the lab '$lab' is not up"; return; }
  for node in $(nodes); do
    if is_running "$node"; then
      printf '%s  %s\n' "$node" "$(inside "$node" systemctl is-system-running 2>/dev/null || true)"
    else
      printf '%s  off\n' "$node"
    fi
  done
}

verb_guide ()
{
  local last

  last=$(nodes | tail -n 1)
  cat <<G

The nodes are up: $(nodes | tr '\n' ' ')

  ./dev lab exec n1 cluster status                       show the cluster status
  ./dev lab exec n1 curl http://10.77.1.100/             fetch a page through the virtual IP address
  ./dev lab exec n1 cluster move web $last                  move the group; add --plan to preview the move
  ./dev lab exec $last cluster explain web
  ./dev lab kill $last; ./dev lab exec n1 cluster watch     cut the power and watch the failover
  ./dev lab start $last                                     power the node on again
  ./dev lab exec n1 pkill nginx                          crash the web server; the cluster restarts it
  ./dev lab exec n1 systemctl kill -s KILL clusterd      crash clusterd; resources keep running
  ./dev lab cut $last                                       unplug its network; ./dev lab heal $last reconnects it
  ./dev lab exec n1 journalctl -u clusterd -n 20
  ./dev lab enter n1                                     open a shell on n1
  ./dev lab down                                         stop and remove the lab
G
}

verb_down ()
{
  local node disk

  disk=$(cat "$base/disk" 2>/dev/null) || true
  ! $is_vm || disconnect_fencing
  [ ! -e "$base/count" ] || flock --wait 30 "$base/count" rm -f "$base"/n*/reboots || true
  for node in $(nodes); do
    power_off "$node"
  done
  detach_disks "$disk"
  for node in $(nodes); do
    demolish "$node"
  done
  take_switches_away
  mountpoint -q "$base" && umount -l "$base"
  [ -d "$base" ] && rmdir "$base"
  [[ $disk != */cluster-$lab ]] || [ "$disk" = "$base" ] || rm -rf --one-file-system "$disk"
}

verb=${1:-help}
if ! declare -F "verb_$verb" >/dev/null; then
  sed -n '3,/^set /{/^set/d;s/^# \{0,1\}//;p}' "$0"
  [ "$verb" = help ] || exit 2
  exit 0
fi
shift
"verb_$verb" "$@"

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Machines in one: every node boots this machine's own system under a real systemd, D-Bus and polkit, with a disk of
# its own on top, and hangs on two switches by two cables.
#
#   lab.sh up N [--tree DIR]...    boot N nodes; each DIR is copied over their roots first
#              [--unified]         with cgroup v2 alone, as Debian 12 has it (otherwise v1, with v2 beside it)
#              [--setup SCRIPT]    run SCRIPT with a node's root directory as its argument, before the boot
#              [--disk DIR]        the nodes' disks are below DIR; otherwise in memory, where a sync costs nothing
#   lab.sh exec NODE COMMAND...    run a command in a node (n1, n2, …)
#   lab.sh enter NODE              a shell there
#   lab.sh kill NODE               power cut: every process of the node ends at once
#   lab.sh start NODE              boot it again; its disk is as the power cut left it
#   lab.sh stop NODE               shut it down in order
#   lab.sh freeze NODE             stop every process of it; thaw NODE lets them go on
#   lab.sh cut NODE [CABLE]        pull a cable (0 or 1; both if left out); heal NODE [CABLE] plugs it in
#   lab.sh partition A,B C...      those groups of nodes do not hear each other; heal-all undoes it
#   lab.sh loss PERCENT            lose that share of all packets; 0 ends it
#   lab.sh status                  the nodes and how they are
#   lab.sh guide                   what to try
#   lab.sh down                    end all nodes and leave nothing behind
#
# /shared is one directory in all nodes, and they have the loop devices of this machine: a file there stands for a disk
# that all of them reach. demo-group.sh makes a group that uses one.
#
# CLUSTER_LAB names the lab (default: lab): several can be up at the same time.
# CLUSTER_LAB_ROOT names a directory with another system for the nodes to boot, such as a debootstrap.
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
  [ -d "$base/$1" ] || die "no node $1: the lab '$lab' has: $(nodes | tr '\n' ' ')"
}

nodes ()
{
  local directory

  for directory in "$base"/n*/; do
    [ -d "$directory" ] && basename "$directory"
  done | sort -V
}

verb_up ()
{
  local count=${1:?how many nodes?} node

  shift
  [ "$(id -u)" = 0 ] || die "booting machines needs root"
  [ -e "$base" ] && die "the lab '$lab' is up already: $0 down ends it"
  command -v systemd-nspawn >/dev/null || die "systemd-nspawn is missing: apt-get install systemd-container"

  # Half a lab is of no use.
  trap '[ $? = 0 ] || verb_down' EXIT
  mkdir -p "$base"
  mount -t tmpfs -o mode=755 "cluster-$lab" "$base"
  echo "$base" >"$base/disk"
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
      *) die "unknown option $1" ;;
    esac
  done

  lay_switches
  for node in $(seq -f 'n%g' "$count"); do
    furnish "$node"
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
  known "$1"
  power_off "$1"
}

verb_start ()
{
  known "$1"
  is_running "$1" && die "$1 is running"
  power_on "$1"
  await_ready "$1"
}

verb_stop ()
{
  known "$1"
  inside "$1" systemctl --no-block poweroff
  until_true 900 is_gone "$1" || die "$1 does not shut down; $0 kill $1 cuts its power"
  power_off "$1"
}

verb_freeze ()
{
  known "$1"
  signal_all "$1" STOP
}

verb_thaw ()
{
  known "$1"
  signal_all "$1" CONT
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

  ./dev lab exec n1 cluster status                       the cluster, as n1 sees it
  ./dev lab exec n1 curl http://10.77.1.100/             the web server of the group
  ./dev lab exec n1 cluster move web $last                  moves it; add --plan to see first what that would do
  ./dev lab exec $last cluster explain web
  ./dev lab kill $last; ./dev lab exec n1 cluster watch     a power cut, and what becomes of it
  ./dev lab start $last                                     power again
  ./dev lab exec n1 pkill nginx                          the web server dies, and comes back
  ./dev lab exec n1 systemctl kill -s KILL clusterd      nothing else notices
  ./dev lab cut $last                                       pull its cables; ./dev lab heal $last plugs them in
  ./dev lab exec n1 journalctl -u clusterd -n 20
  ./dev lab enter n1                                     a shell there
  ./dev lab down                                         ends it, and leaves nothing behind
G
}

verb_down ()
{
  local node disk

  disk=$(cat "$base/disk" 2>/dev/null) || true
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

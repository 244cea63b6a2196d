# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# For labs with simulated watchdogs. Source it after open_lab.
# shellcheck disable=SC2154

minder=
at_end () { [ -z "$minder" ] || kill "$minder"; }

now () { local up; read -r up _ </proc/uptime; echo $((10#${up/./} * 10)); }

# Resets each node that does not feed its watchdog in time.
mind_watchdogs ()
{
  local file node

  while [ -d "$shared" ]; do
    for file in "$shared"/watchdog/n?; do
      if [ ! -s "$file" ] || [ $((10#$(cat "$file"))) -gt "$(now)" ]; then
        continue
      fi
      node=$(basename "$file")
      "$lab" kill "$node"
      rm -f "$file"
      echo "$node" >>"$shared/bites"
      "$lab" start "$node" &
    done
    read -r -t 0.05 <> <(:) || true
  done
}

# up_with_watchdogs COUNT [OPTION OF lab.sh up]...: boots the machines and makes them a protected cluster.
up_with_watchdogs ()
{
  "$lab" up "$@" --tree "$tree" --setup "$here/watchdog-setup.sh"
  shared=$(cat "/tmp/cluster-$CLUSTER_LAB/disk")/shared
  : >"$shared/bites"
  mind_watchdogs &
  minder=$!
  make_cluster "$1"
  within 30 is_protected n1
}

# make_application GROUP NODE: it logs each start in $shared/starts, and in $shared/clashes if it runs twice.
make_application ()
{
  on n1 cluster group create "$1"
  on n1 cluster resource create "$1-sleep" --group "$1" --type generic-application \
    "CommandLine=sh -c 'exec 9>>/shared/$1.lock; flock --nonblock 9 || { hostname >>/shared/clashes; exit 1; };
      echo $1 \$(hostname) \$(cut -d \" \" -f 1 /proc/uptime) >>/shared/starts; exec sleep 471105'"
  on n1 cluster move "$1" "$2"
  on n1 cluster group online "$1"
  within 30 group_is n1 "$1" online "$2"
  within 30 grep "^$1 $2 " "$shared/starts"
}

starts () { wc -l <"$shared/starts"; }
bites () { grep --count . "$shared/bites" || true; }
were_bites () { [ "$(bites)" = "$1" ]; }
is_protected () { [ "$(on "$1" cluster cluster show -g FencingState)" = protected ]; }

# have_times DETECTION LEASE TAKEOVER NODE...
have_times ()
{
  local node

  for node in "${@:4}"; do
    [ "$(on "$node" cluster cluster show -g DetectionTimeMs,LeaseMs,TakeoverWaitMs)" = "$1"$'\t'"$2"$'\t'"$3" ] || return 1
  done
}

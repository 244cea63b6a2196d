#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Takes the applications of adoption-table.sh through adoption, a hang, a drill, a power cut and the hand-back. They start as plain
# servers on n1, and n2 is the standby. n3 is the witness, and runs their clients. A row that fails does not end the others.
#
#   test-adoption.sh BUILD_DIRECTORY [NAME...]
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/adoption-table.sh
. "$here/adoption-table.sh"
apt-cache show php8.2-fpm >/dev/null 2>&1 || { echo "needs Debian 12, and apt's lists: apt-get update"; exit 77; }
open_lab adoption 2 "$1"
# shellcheck source=tests/lab/switch.sh
. "$here/switch.sh"
layer=$(mktemp -d)
at_end () { disconnect_switch; umount --lazy --quiet "$layer"; rmdir "$layer"; }
[ -n "${CLUSTER_LAB_ROOT:-}" ] || "$here/package-layer.sh" "$layer" "${packages[@]}"
export CLUSTER_LAB_ROOT=${CLUSTER_LAB_ROOT:-$layer/layer:/}

chosen=${*:2}
declare -A failures=()

# call NODE SECONDS FUNCTION [ARGUMENT]: runs a function of the table there.
call () { on "$1" timeout "$2" bash -ec ". /shared/adoption-table.sh; ${*:3}"; }
serves () { call n3 15 "ask_$name" "${1:-$address}"; }
runs_of () { on "$1" systemctl show --property InvocationID,MainPID "${units[@]}"; }
is_listed () { [[ $(on n2 cluster problems) == *$1* ]]; }
is_not_listed () { ! is_listed "$1"; }
have_ended () { ! on n1 ps --pid "$1"; }
is_clone () { [[ ${options[*]} == *--clone* ]]; }
address_group () { if is_clone; then echo "$name-addresses"; else echo "$name"; fi; }
holder () { owner_of n2 "$(address_group)"; }

# The client's own error, and what the cluster and the servers say.
show_evidence ()
{
  serves "$address"
  echo "The client now exits with $?; load: $(</proc/loadavg)"
  on n2 cluster explain "$name"
  for node in n1 n2; do
    for unit in "${units[@]}"; do on $node journalctl --no-pager --lines=30 --unit="${unit%.timer}*"; done
  done
}

# for_each_row FUNCTION: calls it with the variables name, units, victims, options and address.
for_each_row ()
{
  local row columns

  for row in "${!table[@]}"; do
    IFS='|' read -ra columns <<<"${table[row]}|"
    name=${columns[0]} address=10.77.1.$((20 + row))
    read -ra units <<<"${columns[1]}"
    read -ra victims <<<"${columns[2]}"
    read -ra options <<<"${columns[3]}"
    [[ " ${chosen:-$name} " == *" $name "* && ! -v failures[$name] ]] || continue
    step "$name: $1"
    # In the background, because "set -e" has no effect within a condition.
    "$1" &
    wait $! || { failures[$name]=$1; echo "WRONG: $name: $1"; show_evidence || true; }
  done
}

start_plain ()
{
  for node in n1 n2; do
    call $node 120 "set_up_$name"
    on $node systemctl enable --quiet "${units[@]}"
  done
  on n1 systemctl start "${units[@]}"
  within 60 serves 10.77.1.1
}

adopt ()
{
  local command=(cluster adopt "${units[@]}" "--group=$name" --data=none "${options[@]}" --yes) before refusal

  [[ ${units[0]} == *.timer ]] || command+=("--address=$address")
  if declare -F "repair_$name" >/dev/null; then
    if refusal=$(on n1 "${command[@]}" 2>&1) || [[ $refusal != *"UDP port"* ]]; then wrong "not refused for its UDP replies: $refusal"; fi
    on n1 systemctl is-enabled --quiet "${units[@]}"
    for node in n1 n2; do call $node 60 "repair_$name"; done
    on n1 systemctl restart "${units[@]}"
    within 60 serves 10.77.1.1
  fi
  [[ ! -v data[$name] || $(on n1 "${command[@]}" --plan) == *"data in ${data[$name]} on n1"* ]] || wrong "${data[$name]} was not found"
  before=$(runs_of n1)
  on n1 "${command[@]}"
  within 60 group_is n1 "$(address_group)" online n1
  within 60 serves
  [ "$(runs_of n1)" = "$before" ] || wrong "it was restarted"
  for node in n1 n2; do
    is_clone || within 30 is_guarded $node "${units[0]}"
  done
}

refuse_volumes ()
{
  local said

  [ "$name" = compose ] || return 0
  ! said=$(on n1 cluster adopt "${units[@]}" --data=replicated --size=1G --plan 2>&1) || wrong "the adoption is not refused"
  said=$(tr -s ' \n' ' ' <<<"$said")
  [[ $said == *"_data is an anonymous volume"* && $said == *"/srv/shop/jobs.db is a single file"* ]] || wrong "$said"
}

has_no_containers () { [ -z "$(on n2 podman ps --quiet)" ]; }

# The containers run without their unit, as after a crash of a node with Docker.
stop_strays ()
{
  [ "$name" = compose ] || return 0
  # The cluster may stop the stack at once, so the host writes to its volume.
  # shellcheck disable=SC2016
  on n2 sh -ec 'systemctl start podman.socket; DOCKER_HOST=unix:///run/podman/podman.sock /srv/shop/start
    for volume in /var/lib/podman/volumes/*/_data; do echo kept >"$volume/job"; done'
  within 120 has_no_containers
  on n2 sh -c 'grep kept /var/lib/podman/volumes/*/_data/job' || wrong "a volume was removed"
}

report_containers ()
{
  [ "$name" = compose ] || return 0
  on n1 podman kill shop_worker_1
  on n2 sh -c 'tar -C /usr/bin -c busybox sleep | podman import - localhost/shop:1'
  within 120 is_listed "shop_worker_1' has exited with code 137"
  within 120 is_listed localhost/shop:1
  is_not_listed migrate
  on n1 podman start shop_worker_1
  on n2 podman load --input /shared/shop.tar
  within 120 is_not_listed shop_worker_1
  within 120 is_not_listed localhost/shop:1
}

hang ()
{
  for victim in "${victims[@]}"; do
    if [[ $victim == *.service ]]; then
      on n1 systemctl kill --signal=STOP "$victim"
      on n1 cat "/sys/fs/cgroup$(on n1 systemctl show -P ControlGroup "$victim")/cgroup.procs"
    else
      on n1 pkill -STOP --full "$victim"
      on n1 pgrep --full "$victim"
    fi
  done >"$shared/$name.hung"
}

recover ()
{
  local hung

  [ ${#victims[@]} -gt 0 ] || return 0
  hung=$(paste -sd, "$shared/$name.hung")
  [ -n "$hung" ] || wrong "no process was suspended"
  within 180 have_ended "$hung"
  within 120 serves
  within 120 group_is n2 "$name" online
}

drill ()
{
  on n1 cluster drill "$(address_group)" --yes
  [ "$(holder)" = n1 ] || on n1 cluster move "$(address_group)" n1
  within 60 serves
}

fail_over ()
{
  within 240 group_is n2 "$(address_group)" online n2
  within 60 serves
}

hand_back ()
{
  local before

  within 120 group_is n2 "$name" online
  node=$(holder)
  before=$(runs_of "$node")
  if is_clone; then on n2 cluster group delete "$name-addresses" --keep-running --yes; fi
  on n2 cluster group delete "$name" --keep-running --yes
  within 30 serves
  [ "$(runs_of "$node")" = "$before" ] || wrong "it was restarted"
  for unit in "${units[@]}"; do
    is_enabled "$node" "$unit" || wrong "$unit does not start at boot"
  done
}

serve_without_cluster () { within 30 serves; }

# With cgroup v1, the systemd of a container misses the end of Dovecot and Squid.
"$lab" up 3 --unified --tree "$tree" --setup "$here/fence-setup.sh"
cp "$here/adoption-table.sh" "$shared"
make_cluster 2
on n1 cluster cluster set Detection=relaxed --yes
add_witness_server n3
connect_switch n1 n2
on n1 cluster fence create switch --agent=fence_lab passwd=secret:switch
for node in n1 n2; do on n1 cluster node fence-levels $node switch; done

for phase in start_plain refuse_volumes adopt stop_strays report_containers hang recover drill; do for_each_row $phase; done

step "n1 loses its power, and is fenced"
"$lab" kill n1
for_each_row fail_over
within 240 are_up n1 n2
for_each_row hand_back
for node in n1 n2; do on $node systemctl stop clusterd 'cluster-resource-monitor@*'; done
for_each_row serve_without_cluster

[ ${#failures[@]} = 0 ] || wrong "these rows failed: ${failures[*]@K}"

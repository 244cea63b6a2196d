#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Measures how long NFS clients stall when their share moves. Pacemaker and Cluster Server run the same agents on the
# same virtual machines. They take turns, because the host's speed drifts.
#
#   nfs-stall.sh BUILD_DIRECTORY FIGURES.json [--quick]
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/lab/vm-frame.sh
. "$here/vm-frame.sh"
# shellcheck source=tests/lab/nfs.sh
. "$here/nfs.sh"

turns=(cluster-server pacemaker pacemaker cluster-server)
[[ " $* " != *" --quick "* ]] || turns=(cluster-server pacemaker)
resources=(
  "heartbeat Filesystem device=$(disk 0) directory=/srv/files fstype=ext4"
  "cluster nfs-server state_directory=/srv/files/.nfs address=$address"
  "heartbeat exportfs directory=$share clientspec=10.77.1.0/24 options=rw fsid=1 rmtab_backup=none unlock_on_stop=0"
  "heartbeat IPaddr2 ip=$address cidr_netmask=24"
  "cluster nfs-notify address=$address"
)

boot_pacemaker ()
{
  on_each 'systemctl start pacemaker' n1 n2
  within 300 on n1 sh -c 'crm_mon -1 | grep "Online: . n1 n2"'
}

create_groups ()
{
  local resource provider agent parameters parameter map previous='' xml=''

  on n1 cluster group create files
  for resource in "${resources[@]}"; do
    read -r provider agent parameters <<<"$resource"
    map=
    xml+="<primitive id='$agent' class='ocf' provider='$provider' type='$agent'><instance_attributes id='$agent-set'>"
    for parameter in $parameters; do
      map+="${map:+, }'${parameter%%=*}': '${parameter#*=}'"
      xml+="<nvpair id='$agent-${parameter%%=*}' name='${parameter%%=*}' value='${parameter#*=}'/>"
    done
    xml+="</instance_attributes><operations><op id='$agent-check' name='monitor' interval='60s'/></operations></primitive>"
    on n1 cluster resource create "$agent" --group files --type ocf-agent "Agent=ocf:$provider:$agent" "Parameters={$map}" \
      IsAlivePollIntervalMs=60s {Start,Stop,Monitor}TimeoutMs=180s
    [ -z "$previous" ] || on n1 cluster resource depend "$agent" "$previous"
    previous=$agent
  done
  on n1 crm_attribute --name stonith-enabled --update false
  on n1 crm_attribute --type op_defaults --name timeout --update 180s
  on n1 crm_attribute --type rsc_defaults --name target-role --update Stopped
  on n1 cibadmin --create --scope resources --xml-text "<group id='files'>$xml</group>"
  settle_pacemaker
}

settle_pacemaker () { on n1 crm_resource --wait --timeout=300s; }
want_role () { on n1 crm_attribute --type rsc_defaults --name target-role --update "$1"; settle_pacemaker; }
start_pacemaker () { want_role Started; }
stop_pacemaker () { want_role Stopped; }
move_pacemaker () { on n1 crm_resource --quiet --move --resource files --node "$1"; }
settle_cluster-server () { within 300 group_is n1 files online; }
start_cluster-server () { on n1 cluster online files; }
stop_cluster-server () { on n1 cluster offline files; }
move_cluster-server () { on n1 cluster move files "$1" --no-wait; }

await_writes () { await_write 3; await_write 4.2; }

# measure_move SIDE: appends each client's longest write to $work/SIDE-VERSION.
measure_move ()
{
  local target=n1 version online=/run/cluster-nfs/notify-$address/online
  local -A before

  ! on n1 test -e "$online" || target=n2
  await_writes
  for version in "${nfs_versions[@]}"; do
    before[$version]=$(count_writes "$version")
  done
  "move_$1" $target
  # Asking the cluster would slow it down.
  on $target timeout 300 sh -c "until [ -e $online ]; do sleep 2; done"
  await_writes
  "settle_$1"
  for version in "${nfs_versions[@]}"; do
    on n3 cat "/run/writes-$version" | awk "NR > ${before[$version]} && \$2 > most { most = \$2 } END { print most }" \
      | tee -a "$work/$1-$version"
  done
}

# Each file has an even number of lines.
median () { sort -n "$work/$1" | awk '{ value[NR] = $1 } END { print (value[NR / 2] + value[NR / 2 + 1]) / 2 }'; }
figures_of () { echo "\"$1\": {\"stall_3_s\": $(median "$1-3"), \"stall_4_s\": $(median "$1-4.2")}"; }

open_vm_lab nfs-stall "$1"
work=$(mktemp -d)
at_end () { rm -rf "$work"; }
prepared pair
make_nfs_disk
boot_pacemaker
create_groups

active=${turns[0]}
"start_$active"
start_nfs_clients
# The first start on a node loads kernel modules.
measure_move "$active"
rm "$work/$active"-*
for side in "${turns[@]}"; do
  step "$side"
  [ "$side" = "$active" ] || { "stop_$active"; "start_$side"; }
  active=$side
  measure_move "$side"
  measure_move "$side"
done
remark="Medians of ${#turns[@]} moves."
echo "Load average of the host: $(cut -d' ' -f2 /proc/loadavg)"
echo "{$(figures_of pacemaker), $(figures_of cluster-server), \"remark\": \"$remark\"}" >"$2"

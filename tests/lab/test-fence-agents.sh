#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests with two booted machines that devices are held to what the agents of the package fence-agents say of themselves.
#
#   test-fence-agents.sh BUILD_DIRECTORY
set -euo pipefail

[ -x /usr/sbin/fence_virsh ] || { echo "the package fence-agents is not installed"; exit 77; }
here=$(dirname "$(readlink -f "$0")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab agents 2 "$1"

# refused WORDS ARGUMENT...
refused ()
{
  local said

  ! said=$(on n2 cluster "${@:2}" 2>&1) || wrong "not refused: ${*:2}"
  echo "$said"
  [[ $said == *"$1"* ]] || wrong "the refusal does not say: $1"
}

"$lab" up 2 --tree "$tree"
make_cluster 2

step "what is installed"
agents=$(on n2 cluster fence agents)
[[ $agents == *fence_ipmilan* && $agents != *fence_scsi* ]] || wrong "other agents: $agents"
on n2 cluster fence agent fence_ipmilan
refused "install the package" fence create board --agent=fence_ipmilam
refused "no name of a fence agent" fence agent ../bin/sh

step "fence_ipmilan"
on n2 cluster fence create board --agent=fence_ipmilan ip=192.0.2.1 username=admin password=secret:board lanplus=1 privlvl=OPERATOR
refused "no parameter" fence set board pasword=x
refused "no parameter" fence set board version=1
refused "onoff, cycle" fence set board method=hard
refused "another name" fence set board login=root

step "fence_virsh requires a plug, and each parameter under both its names"
on n2 cluster fence create host --agent=fence_virsh
refused "these: ip, username" node fence-levels n1 host
on n2 cluster fence set host ipaddr=192.0.2.2 username=root
on n2 cluster node fence-levels n1 host
refused "cannot work without" fence set host username=

step "fence_dummy"
on n2 cluster fence create dummy --agent=fence_dummy status_file=/run/dummy.status
on n2 cluster fence test dummy n1

step "a node that has lost an agent, or cluster-fence, can still mend fencing"
on n2 rm /usr/sbin/fence_dummy
on n2 cluster node fence-levels n1 dummy
on n2 systemctl stop cluster-fence.socket
refused cluster-fence.socket fence agents
on n2 cluster fence set board ip=192.0.2.3

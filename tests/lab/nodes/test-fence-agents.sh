#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests with two booted machines that devices are held to what the agents of the package fence-agents say of themselves.
#
#   test-fence-agents.sh BUILD_DIRECTORY
set -euo pipefail

[ -x /usr/sbin/fence_virsh ] || { echo "the package fence-agents is not installed"; exit 77; }
here=$(dirname "$(dirname "$(readlink -f "$0")")")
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

step "status says that fencing is missing"
[[ $(on n2 cluster status) == *"Fencing is not configured"*"groups are blocked"*"cluster fence create"* ]] || wrong "status does not say that no failover will happen"

step "what is installed"
agents=$(on n2 cluster fence agents)
[[ $agents == *fence_ipmilan* && $agents != *fence_scsi* ]] || wrong "other agents: $agents"
on n2 cluster fence agent fence_ipmilan
refused "Install the package" fence create board --agent=fence_ipmilam
refused "not a valid fence agent name" fence agent ../bin/sh

step "fence_ipmilan"
on n2 cluster fence create board --agent=fence_ipmilan ip=192.0.2.1 username=admin password=secret:board lanplus=1 privlvl=OPERATOR
refused "no configurable parameter" fence set board pasword=x
refused "no configurable parameter" fence set board version=1
refused "onoff, cycle" fence set board method=hard
refused "is an alias" fence set board login=root

step "a fabric agent is recognized under any name"
on n2 cp /usr/sbin/fence_scsi /usr/sbin/fence_san
refused "does not cut the power" fence create san --agent=fence_san
on n2 tee /root/san.conf <<'END'
format = 1
[/fence-devices/0123456789abcdef]
Name = 'san'
Agent = 'fence_san'
END
refused "does not cut the power" config apply /root/san.conf --merge --yes

# The hypervisor is each node's own sshd with a mock of virsh that knows one guest.
for node in n1 n2; do
  on $node sh -c 'cat >/usr/local/bin/virsh; chmod 755 /usr/local/bin/virsh' <<'END'
#!/bin/sh
[ "$1" != domstate ] || [ "$2" = guest1 ] || { echo "error: failed to get domain $2"; exit 1; }
echo running
END
done

step "fence_virsh requires a plug, and each parameter under both its names"
on n2 cluster fence create host --agent=fence_virsh
refused "these parameters: ip, username" node fence-levels n1 host
on n2 cluster fence set host ipaddr=127.0.0.1 username=root identity_file=/root/.ssh/id_ed25519 Plugs=n1=guest1
on n2 cluster node fence-levels n1 host
refused "requires a value" fence set host username=

step "the agent reads root's key, a false boolean stays false, and the agent's reason is shown"
on n2 cluster fence test host n1
on n2 cluster fence set host missing_as_off=false
refused "existing name" fence test host n2

step "fence_dummy"
on n2 cluster fence create dummy --agent=fence_dummy status_file=/run/dummy.status delay=5
[ "$(on n2 cluster fence show dummy -g DelayMs)" = 5000 ] || wrong "delay=5 is not five seconds"
on n2 cluster fence test dummy n1

step "a node that has lost an agent, or cluster-fence, can still mend fencing"
on n2 rm /usr/sbin/fence_dummy
on n2 cluster node fence-levels n1 dummy
on n2 systemctl stop cluster-fence.socket
refused cluster-fence.socket fence agents
on n2 cluster fence set board ip=192.0.2.3

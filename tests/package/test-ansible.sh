#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Runs the packaged Ansible role and playbooks against machines that have nothing of the product.
#
#   test-ansible.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/package/packages.sh
. "$here/../package/packages.sh"
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/workstation.sh
. "$here/workstation.sh"
need_lab
need_package_tools
{ [ -x /usr/bin/ansible-playbook ] && /usr/bin/python3 -c 'import apt'; } || skip "needs Ansible: apt-get install ansible-core python3-apt"
"$here/../package/build-once.sh" "$1"
packages=$(readlink -f "$1")/packages

export CLUSTER_LAB=ansible-$$
machines=4
tree=$(mktemp -d)
shared=/tmp/cluster-$CLUSTER_LAB/shared
trap close_lab EXIT

# play PLAYBOOK ARGUMENT...
# A shared connection's proxy would keep ssh's standard error open, and each task would wait for it to expire.
play ()
{
  ANSIBLE_HOME=$tree/home ANSIBLE_ROLES_PATH=$tree/usr/share/ansible/roles ANSIBLE_SSH_EXECUTABLE=$tree/ssh ANSIBLE_PIPELINING=1 \
    ANSIBLE_SSH_ARGS='-o ControlMaster=no' \
    /usr/bin/ansible-playbook --inventory "$tree/inventory.yml" "$tree/usr/share/cluster-server/ansible/$1" "${@:2}" </dev/null 2>&1 | tee "$tree/output"
}
changed_nothing () { ! grep -q ' changed=[1-9]' "$tree/output"; }
said () { grep -q -F -- "$1" "$tree/output"; }
boot_of () { on "$1" cat /proc/sys/kernel/random/boot_id; }

# write_inventory COUNT
write_inventory ()
{
  cat <<END
cluster:
  vars:
    ansible_user: root
    ansible_python_interpreter: /usr/bin/python3
    cluster_server_name: lab
    cluster_server_addresses: ["10.77.1.{{ inventory_hostname[1:] }}", "10.77.2.{{ inventory_hostname[1:] }}"]
    cluster_server_package_files: [$(echo "$packages"/cluster-server_*.deb), $(echo "$packages"/cluster-client_*.deb)]
    cluster_server_configuration: $tree/cluster.conf
    cluster_server_online_groups: [web]
  hosts:
    n[1:$1]:
END
} >"$tree/inventory.yml"

# make_update VERSION: the only package in the nodes' only repository
make_update ()
{
  mkdir -p "$tree/update/DEBIAN" "$shared/apt"
  printf 'Package: lab-update\nVersion: %s\nArchitecture: all\nMaintainer: lab\nDescription: an update\n' "$1" >"$tree/update/DEBIAN/control"
  dpkg-deb --build "$tree/update" "$shared/apt/update.deb"
  (cd "$shared/apt" && dpkg-scanpackages . >Packages)
}

step "the role forms a cluster of three"
"$lab" up 4 --unified --reboots --setup "$here/../package/prepare-node.sh"
make_ssh "$tree"
dpkg-deb --extract "$packages"/cluster-client_*.deb "$tree"
cat >"$tree/cluster.conf" <<'END'
format = 2
[group web]
Description = "{{ cluster_server_name }}'s $(web) server"
[resource app]
Type = generic-application
Group = web
CommandLine = sleep 471115
END
write_inventory 3
play site.yml
within 30 are_up n1 n2 n3
within 30 group_is n3 web online
[ "$(on n1 cluster group show web -g Description)" = "lab's \$(web) server" ] || wrong "the description differs"

step "a second run changes nothing, and check mode finds a difference"
play site.yml
changed_nothing || wrong "the second run changed something"
on n1 cluster group set web Description=other
play site.yml --check
! changed_nothing || wrong "check mode found no difference"
[ "$(on n1 cluster group show web -g Description)" = other ] || wrong "check mode changed the cluster"

step "a run that is limited to a new machine adds it"
write_inventory 4
play site.yml --limit n4
within 30 are_up n1 n2 n3 n4

step "patching stops while the cluster has a problem"
make_update 1
for node in n1 n2 n3 n4; do
  on $node sh -c 'rm -f /etc/apt/sources.list.d/*; echo "deb [trusted=yes] file:/shared/apt ./" >/etc/apt/sources.list'
done
for node in n1 n2; do
  on $node dpkg --install /shared/apt/update.deb
done
make_update 2
on n1 cluster group move web n1
boots=("$(boot_of n1)" "$(boot_of n2)" "$(boot_of n3)")
on n1 cluster node pause n3
! play patch.yml --extra-vars cluster_server_health_timeout=2 || wrong "a cluster with a paused node was patched"
{ said "Wait until the cluster is healthy" && ! said "Drain the node"; } || wrong "it did not stop at the health check"
on n1 cluster node resume n3

step "the nodes that have updates are patched and rebooted"
play patch.yml
[[ $(boot_of n1) != "${boots[0]}" && $(boot_of n2) != "${boots[1]}" ]] || wrong "a patched node did not reboot"
[ "$(boot_of n3)" = "${boots[2]}" ] || wrong "a node without updates rebooted"
[ "$(on n2 dpkg-query --show lab-update)" = $'lab-update\t2' ] || wrong "the update is not installed"
within 30 are_up n1 n2 n3 n4
group_is n1 web online n1 || wrong "the group did not return"
play patch.yml
changed_nothing || wrong "the second run changed something"
step "done"

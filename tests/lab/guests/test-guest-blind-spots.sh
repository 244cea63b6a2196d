#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Faults of guests that neither libvirt nor the kernel reports, with real Open vSwitch and NBD servers.
#
#   test-guest-blind-spots.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/guests.sh
. "$here/guests.sh"
[ -x /usr/sbin/fence_virsh ] || { echo "needs fence-agents"; exit 77; }
open_lab blind-spots 2 "$1"

is_listed () { says "$1" n1 cluster problems --json; }
is_over () { answers n1 >/dev/null && ! is_listed "$1"; }

# run_on_nbd GUEST PORT SED_SCRIPT
run_on_nbd ()
{
  "$here/make-guest.sh" "$1" --hertz 1
  on n2 systemd-run --quiet --unit="nbd-$1" qemu-nbd --format=raw --bind=10.77.2.2 --port="$2" --persistent --shared=4 "/shared/$1.img"
  within 60 on n1 qemu-img info "nbd://10.77.2.2:$2"
  run_guest "$1" "s#type='block'#type='network'#; s#<source [^>]*>#<source protocol='nbd'><host name='10.77.2.2' port='$2'/></source>#; $3"
}

step "a guest on a VLAN of a bridge that is patched to the uplink's bridge, and two on network disks"
CLUSTER_HYPERVISOR_PACKAGES=openvswitch-switch boot_hypervisors 2
make_cluster 2
on n1 cluster cluster set Detection=relaxed --yes
# The datapath in user space needs no kernel module.
for node in n1 n2; do
  on $node sh -ec 'ip link add uplink up type veth peer name switch; ip link set switch up
    mkdir -p /run/openvswitch; ovsdb-tool create /run/switch.db
    systemd-run --quiet --unit=switch-database ovsdb-server /run/switch.db --remote=punix:/run/openvswitch/db.sock
    systemd-run --quiet /usr/lib/openvswitch-switch/ovs-vswitchd
    ovs-vsctl --retry --timeout=60 add-br outer -- set bridge outer datapath_type=netdev -- add-port outer uplink \
      -- add-br inner -- set bridge inner datapath_type=netdev -- add-br guests inner 7 \
      -- add-port inner outward -- set interface outward type=patch options:peer=inward \
      -- add-port outer inward -- set interface inward type=patch options:peer=outward'
done
"$here/make-guest.sh" web --hertz 1
run_guest web "s#</devices>#<interface type='bridge'><source bridge='guests'/><virtualport type='openvswitch'/><model type='virtio'/><rom enabled='no'/></interface>&#"
on n2 systemd-run --quiet --unit=idle-disk qemu-nbd --format=raw --bind=10.77.2.2 --port=10811 --persistent --shared=4 null-co://
run_on_nbd scsi 10810 "s#dev='vda' bus='virtio'#dev='sda' bus='scsi'#; s#</devices>#<controller type='scsi' model='virtio-scsi'/>&#"
idle="<disk type='network'><source protocol='nbd'><host name='10.77.2.2' port='10811'/></source><target dev='vdb' bus='virtio'/></disk>"
run_on_nbd block 10809 "s#</devices>#$idle&#"

step "disks that hang are listed, but neither an idle disk nor a silent switch database is"
on n1 systemctl kill --signal=STOP switch-database
on n2 systemctl kill --signal=STOP 'nbd-*'
within 120 is_listed "network disk vda"
within 120 is_listed "network disk sda"
is_over "lost its uplink" || wrong "an unknown uplink counts as lost"
expect_guest web n1 1
on n1 systemctl kill --signal=CONT switch-database
on n2 systemctl kill --signal=CONT 'nbd-*'
for guest in block scsi; do expect_guest $guest n1 1; done
within 60 is_over "does not respond"

step "a guest leaves a node that has lost its uplink, and fails if only its own node has lost the disk server"
on n1 ip link set switch down
on n1 cluster resource set block-machine HangTimeoutMs=20s
on n1 nft 'add table ip nbd; add chain ip nbd output { type filter hook output priority 0; }; add rule ip nbd output tcp dport 10809 drop'
within 60 is_listed "lost its uplink"
within 120 group_is n1 web online n2
expect_guest web n2 1
within 180 says "but another node reaches it" n1 cluster events block-machine --kind=resource-failed
on n1 nft delete table ip nbd
within 180 has_booted block 2

step "a node without the module is a problem, but only while it runs a guest"
on n1 sh -ec 'cluster offline block; cluster offline web'
on n2 sh -ec 'rm -r /usr/lib/*/cluster/resource-types/*virtual-machine.* /etc/libvirt/hooks; systemctl restart clusterd libvirtd'
within 90 are_up n1 n2
start_guest n2 foreign --hertz 1
within 90 says "install cluster-server-libvirt" n1 cluster validate scsi
within 60 is_listed "install cluster-server-libvirt"
on n2 virsh destroy foreign
within 90 eval '! says "install cluster-server-libvirt" n1 cluster validate scsi'
on n1 sh -ec 'cluster offline scsi; cluster online scsi; cluster offline scsi'

step "Debian's fence_virsh calls a saved machine off, and fencing discards its memory all the same"
start_guest n1 node --hertz 1
on n1 sh -ec 'cluster fence create host --agent=fence_virsh ip=127.0.0.1 username=root identity_file=/root/.ssh/id_ed25519 \
    login_timeout=30 shell_timeout=30 Plugs=n2=node Action=off
  cluster node fence-levels n2 host; cluster fence test host n2; virsh managedsave node; test -e /var/lib/libvirt/qemu/save/node.save'
"$lab" kill n2
within 180 says fence n1 cluster events n2 --kind=node-fenced
guest_is n1 node "shut off" || wrong "the machine runs"
on n1 test ! -e /var/lib/libvirt/qemu/save/node.save

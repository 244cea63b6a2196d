#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# No guest starts on a disk that another guest has open, and reviews find what would keep a guest from starting or migrating.
#
#   test-guest-disks.sh BUILD_DIRECTORY
# shellcheck disable=SC1111
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/guests.sh
. "$here/guests.sh"

open_lab disks 2 "$1"

# define_copy NODE NAME SED_SCRIPT: another guest like "one"
define_copy () { on "$1" sh -ec "sed '/uuid/d; s/>one</>$2</; $3' /shared/one.xml >/tmp/copy.xml; virsh --quiet define /tmp/copy.xml"; }
# edit_one NODE SED_SCRIPT
edit_one () { on "$1" sh -ec "virsh dumpxml --inactive one | sed '$2' >/tmp/edited.xml; virsh --quiet define /tmp/edited.xml"; }
expect_finding () { within 60 says "$1" n1 cluster validate one; }
has_no_finding () { ! says "$1" n1 cluster validate one; }
has_restarted () { guest_is n1 one running && [ "$(on n1 virsh domid one)" != "$1" ]; }
count_running () { { on n1 virsh list --name; on n2 virsh list --name; } | grep --count "$1"; }

step "a guest that the cluster does not manage has the disk open under another name"
boot_hypervisors 2
make_cluster 2
on n1 cluster cluster set Detection=relaxed --yes
start_guest n1 one
on n1 cluster group create one --template=virtual-machine --set=domain=one --set=force=yes
on n1 sh -ec 'cluster online one; cluster offline one'
on n2 ln -s one /srv/alias
define_copy n2 foreign 's#/srv/one#/srv/alias#'
on n2 virsh --quiet start foreign
refuses "in use by the guest “foreign” on node “n2”" n1 cluster online one
on n1 sh -ec 'cluster offline one; cluster move one n1'

step "the hook refuses it while the cluster's guest is online"
on n2 virsh --quiet destroy foreign
on n1 cluster online one
refuses "cluster offline one" n2 virsh start foreign

step "a disk that is attached to a running guest is a problem at once"
define_copy n2 bystander '/<disk /,/<.disk>/d'
on n2 virsh --quiet start bystander
for _ in 1 2 3; do # a periodic review could find it once by chance
  on n2 virsh --quiet attach-disk bystander /srv/alias vdb
  within 10 says "in use by the guest “bystander”" n1 cluster problems
  on n2 virsh --quiet 'destroy bystander; start bystander'
  within 60 has_no_finding bystander
done
on n2 virsh --quiet 'destroy bystander; undefine bystander'

step "another user is found while its libvirtd hangs, and a start does not need that libvirtd"
on n2 sh -ec 'cd /etc/libvirt/hooks/qemu.d; chmod -x cluster-server; virsh --quiet start foreign; chmod +x cluster-server'
on n2 systemctl kill --kill-who=main --signal=STOP libvirtd
expect_finding "in use by the guest “foreign”"
on n2 sh -ec 'xargs kill </run/libvirt/qemu/foreign.pid'
within 30 has_no_copy n2 foreign
id=$(on n1 virsh domid one)
on n1 virsh --quiet destroy one
within 60 has_restarted "$id"
on n2 systemctl kill --kill-who=main --signal=CONT libvirtd

step "local disks with the same path are different disks"
for node in n1 n2; do
  on $node truncate --size 1M /srv/local.img
done
define_copy n2 local 's#/srv/one#/srv/local.img#; s#block#file#; s#source dev#source file#'
on n2 virsh --quiet start local
on n1 sh -ec 'virsh --quiet attach-disk one /srv/local.img vdb --config'
expect_finding "only the definition has “disk /srv/local.img vdb”"
on n1 cluster resource restart one-machine
within 60 has_no_finding "only the definition"
on n1 sh -ec 'virsh --quiet detach-disk one vdb --config; cluster resource restart one-machine'
on n2 virsh --quiet destroy local

step "of two simultaneous starts, one is refused"
"$here/make-guest.sh" common
for number in 1 2; do
  define_copy n$number rival$number 's#/srv/one#/srv/common#'
  on n1 sh -ec "cluster group create rival$number --template=virtual-machine --set=domain=rival$number --set=force=yes
    cluster move rival$number n$number; cluster resource set rival$number-machine RestartAction=none"
done
for _ in 1 2 3; do
  on n1 sh -c 'cluster online rival1 & cluster online rival2; wait'
  [ "$(count_running rival)" = 1 ] || wrong "$(count_running rival) guests run"
  on n1 sh -ec 'cluster offline rival1; cluster offline rival2'
done
! ran_twice common || wrong "both guests wrote to the disk"

step "a guest starts without a missing ISO image, which stays in its definition"
edit_one n1 's#</devices>#<disk type="file" device="cdrom"><source file="/srv/gone.iso"/><target dev="hdc"/></disk>&#'
on n1 cluster resource restart one-machine
says gone.iso n1 virsh dumpxml --inactive one || wrong "the definition has lost the image"
expect_finding "“/srv/gone.iso” does not exist"
has_no_finding "only the" || wrong "the empty drive counts as a difference"
on n1 sh -ec 'cluster resource maintenance one-machine on; virsh --quiet managedsave one; cluster offline one
  cluster resource maintenance one-machine off; cluster online one'
on n1 test -s /var/lib/libvirt/qemu/save/one.save.replaced || wrong "the memory image is lost"
on n1 virsh --quiet change-media one hdc --eject --config

step "reviews find a bridge without a carrier, a secret without a value, and a broken connection"
for node in n1 n2; do
  on $node sh -ec 'ip link add guests up type bridge; ip link add uplink up master guests type veth peer name switch; ip link set switch up'
done
secret=7c1f0a52-3b1e-4c57-9d0e-5a6f2b8c4d11
edit_one n1 "s#</devices>#<interface type=\"bridge\"><source bridge=\"guests\"/></interface>\
<tpm><backend type=\"emulator\" version=\"2.0\"><encryption secret=\"$secret\"/></backend></tpm>&#"
on n2 sh -ec "ip link set switch down; mv /root/.ssh /root/away
  echo '<secret private=\"yes\"><uuid>$secret</uuid></secret>' >/tmp/secret.xml; virsh --quiet secret-define /tmp/secret.xml"
expect_finding "no port of the bridge “guests” has a carrier"
expect_finding "secret “$secret”, which is not defined"
expect_finding "secret “$secret” has no value"
expect_finding "Permission denied"
on n2 sh -ec "ip link set uplink nomaster; mv /root/away /root/.ssh; virsh --quiet secret-set-value $secret c2VjcmV0 2>/dev/null"
expect_finding "bridge:guests"
within 60 has_no_finding "Permission denied"
has_no_finding "has no value" || wrong "the secret's value is not noticed"
says "with an uplink" n1 cluster problems || wrong "the difference is not a problem"
edit_one n1 '/<interface/,/<.interface/d; /<tpm/,/<.tpm/d'

step "a guest with its node's CPU cannot migrate to a node that lacks a feature"
edit_one n1 '/<cpu /,/<.cpu>/d; s#<devices>#<cpu mode="maximum"/>&#'
on n1 cluster resource restart one-machine
within 30 on n2 grep --recursive --quiet --text "match=.exact.><model" /var/lib/cluster
has_no_finding CPU || wrong "equal nodes have different CPUs"
on n2 sh -ec "sed -i '/property name=.aes. /s/true/false/' /var/cache/libvirt/qemu/capabilities/*.xml; systemctl restart libvirtd"
expect_finding "lacks its CPU"
says "cannot provide the guest's CPU" n1 cluster move one n2 --plan || wrong "the plan misses the CPU"

step "a restart does not wait for a node that runs guests without its service"
on n1 cluster quorum votes n1 2 --yes # n1 needs quorum without n2
on n1 cluster online rival2
group_is n1 rival2 online n2 || wrong "rival2 is not on n2"
on n2 systemctl stop clusterd
id=$(on n1 virsh domid one)
on n1 virsh --quiet destroy one
within 60 has_restarted "$id"

step "a new start waits for that node, but not for one that is off"
on n1 sh -ec 'cluster offline one; cluster online one --no-wait'
within 60 says "uses the disks of this guest" n1 cluster explain one
on n1 cluster resource confirm-offline one-machine --node=n2 --confirm=lab --yes --reason=test
within 60 group_is n1 one online n1
on n2 systemctl start clusterd
within 90 are_up n1 n2
on n1 cluster move one n2 --cold
"$lab" kill n2
within 90 on n1 cluster node confirm-down n2 --confirm=lab --yes --reason=test
within 60 group_is n1 one online n1

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# A guest on Ceph RBD migrates live, waits for a paused Ceph, and fails over. Ceph runs on n3, with its data in memory.
#
#   test-guest-ceph.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/guests.sh
. "$here/guests.sh"

export CLUSTER_HYPERVISOR_PACKAGES="qemu-block-extra ceph-mon ceph-osd"
open_lab ceph 3 "$1"
# shellcheck source=tests/lab/switch.sh
. "$here/switch.sh"
at_end () { disconnect_switch; }

uuid=5b0c6a1e-7d43-4f0b-9a52-3c8e1f6d2a70

# Replaces the function of guests.sh, which reads a file.
read_counter ()
{
  on n3 timeout 120 rbd export --no-progress "guests/$1" - >"$shared/$1.img"
  echo $(($(od --address-radix=n --format=u4 --skip-bytes="$2" --read-bytes=4 "$shared/$1.img")))
}

start_ceph ()
{
  on n3 install -D -m 644 /dev/stdin /etc/ceph/ceph.conf <<END
[global]
fsid = $uuid
mon_host = 10.77.1.3
public_network = 10.77.1.0/24
keyring = /etc/ceph/keyring
mon_data_avail_crit = 0
osd_objectstore = memstore
osd_pool_default_size = 1
# The read lease must outlast the pause. With a single OSD, a placement group can stay "laggy" once it has expired.
osd_pool_default_read_lease_ratio = 100
osd_crush_chooseleaf_type = 0
osd_class_update_on_start = false
osd_crush_update_on_start = false
END
  on n3 timeout 300 sh -ec "mkdir -p /run/ceph /var/log/ceph /var/lib/ceph/mon/ceph-a /var/lib/ceph/osd/ceph-0; cd /etc/ceph
    ceph-authtool keyring --create-keyring --gen-key --name mon. --cap mon 'allow *'
    for name in client.admin osd.0; do ceph-authtool keyring --gen-key --name \$name --cap mon 'allow *' --cap osd 'allow *'; done
    ceph-authtool keyring --gen-key --name client.libvirt --cap mon 'profile rbd' --cap osd 'profile rbd pool=guests'
    ceph-authtool keyring --print-key --name client.libvirt >/shared/ceph.key
    ceph-mon --mkfs --id a; systemd-run --unit=mon ceph-mon -f --id a
    ceph osd create $uuid; ceph osd crush add osd.0 1 root=default
    ceph-osd --mkfs --id 0 --osd-uuid $uuid; systemd-run --unit=osd ceph-osd -f --id 0
    ceph osd pool create guests 1"
}

define_secret ()
{
  echo "<secret><uuid>$uuid</uuid><usage type='ceph'><name>libvirt</name></usage></secret>" >"$shared/ceph-secret.xml"
  on "$1" virsh --quiet "secret-define /shared/ceph-secret.xml; secret-set-value $uuid --file /shared/ceph.key"
}

has_secret_everywhere () { answers n1 && ! says "$uuid" n1 cluster validate one; }

step "two hypervisors with a fence device, and Ceph"
boot_hypervisors 3 --setup "$here/fence-setup.sh"
connect_switch n1 n2
make_cluster 2
on n1 sh -ec 'cluster cluster set Detection=relaxed --yes; cluster fence create switch --agent=fence_lab
  cluster fence set switch passwd=secret:switch; cluster node fence-levels n1 switch; cluster node fence-levels n2 switch'
start_ceph

step "a running guest is adopted, and the standby's missing secret is reported"
define_secret n1
"$here/make-guest.sh" one
on n3 timeout 120 rbd import --no-progress /shared/one.img guests/one
run_guest one "s#type='block'#type='network'#; s#<source dev=[^>]*>#<auth username='libvirt'><secret type='ceph' uuid='$uuid'/></auth>\
<source protocol='rbd' name='guests/one'><host name='10.77.1.3'/></source>#"
expect_guest one n1 1
within 60 says "$uuid" n1 cluster validate one
define_secret n2
within 60 has_secret_everywhere

step "it migrates without a reboot"
on n1 cluster move one n2
expect_guest one n2 1

step "it survives a pause of Ceph"
on n3 systemctl kill --signal=STOP osd
sleep 70 # the length of the fault, which exceeds the interval of the guest's checks
on n3 systemctl kill --signal=CONT osd
expect_guest one n2 1

step "it fails over after a power cut"
"$lab" kill n2
within 180 group_is n1 one online n1
expect_guest one n1 2

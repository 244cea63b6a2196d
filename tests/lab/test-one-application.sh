#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# An application of a shipped template that not every machine can run: made on one of two booted machines, and found again on the other, with what it
# wrote, once the first has lost its power.
#
#   test-one-application.sh BUILD_DIRECTORY container|virtual-machine|nfs-share
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/applications.sh
. "$here/applications.sh"
address=10.77.1.101

# need_program PROGRAM PACKAGE...
need_program () { PATH=$PATH:/usr/sbin command -v "$1" >/dev/null || { echo "needs $1: apt-get install ${*:2}"; exit 77; }; }

# both COMMANDS: on both machines at once
both ()
{
  on n1 sh -euc "$1" &
  on n2 sh -euc "$1"
  wait $!
}

# A web server in a container whose image holds nothing but busybox. Each machine adds its name to the page.
try_container ()
{
  # shellcheck disable=SC2016
  # Here podman can neither lay an overlay on the overlay, nor make a key ring or a group of processes.
  both 'mkdir -p /etc/containers
    printf "[storage]\ndriver = \"vfs\"\nrunroot = \"/run/podman\"\ngraphroot = \"/var/lib/podman\"\n" >/etc/containers/storage.conf
    printf "[containers]\nkeyring = false\n" >/etc/containers/containers.conf
    image=$(mktemp -d)
    for file in /bin/busybox $(ldd /bin/busybox | grep --only-matching "/lib[^ ]*"); do
      install -D "$file" "$image$file"
    done
    ln -s busybox "$image/bin/true"
    tar -C "$image" -c . | podman import --quiet - localhost/web:1'
  on_disk disk 'echo page >/mnt/page'

  make web container disk /srv/disk --set=address=$address --set=image=localhost/web:1 --set=command='/bin/busybox httpd -f -p 8080 -h /www' \
    --set=options='--network=host --cgroups=disabled -v /srv/disk:/www'
  on n1 sh -c 'hostname >>/srv/disk/page'
  [ "$(on n2 curl --silent http://$address:8080/page | paste -s)" = $'page\tn1' ] || wrong "the container does not serve what is on the disk"
  take_over web
  on n2 sh -c 'hostname >>/srv/disk/page'
  [ "$(on n2 curl --silent http://$address:8080/page | paste -s)" = $'page\tn1\tn2' ] || wrong "on n2 the container does not serve what is on the disk"
}

has_started () { [ "$(on "$1" od -A n -t u1 -j 512 -N 1 /srv/disk/image | tr -d ' ')" = "$2" ]; }

# A machine, without anything but its first sector, that counts in the second one how often it was started.
try_virtual-machine ()
{
  both 'printf "cgroup_controllers = []\nnamespaces = []\nsecurity_driver = \"none\"\n" >>/etc/libvirt/qemu.conf
    cat >/etc/count.xml <<X
<domain type="qemu">
  <name>count</name>
  <memory unit="MiB">32</memory>
  <os><type arch="x86_64">hvm</type></os>
  <devices>
    <disk type="file" device="disk"><driver name="qemu" type="raw"/><source file="/srv/disk/image"/><target dev="vda" bus="virtio"/></disk>
  </devices>
</domain>
X
    systemctl start virtlogd libvirtd'
  # ds and es are 0; int 13h reads sector 2 to 0x7e00, its first byte grows by 1, int 13h writes it back; halt.
  on_disk disk "truncate --size 1M /mnt/image
    printf '\\061\\300\\216\\330\\216\\300\\273\\000\\176\\271\\002\\000\\060\\366\\270\\001\\002\\315\\023' >/mnt/code
    printf '\\376\\006\\000\\176\\270\\001\\003\\315\\023\\364\\353\\375' >>/mnt/code
    dd if=/mnt/code of=/mnt/image conv=notrunc status=none
    printf '\\125\\252' | dd of=/mnt/image bs=1 seek=510 conv=notrunc status=none"

  make count virtual-machine disk /srv/disk --set=config=/etc/count.xml --set=force=yes
  within 60 has_started n1 1
  take_over count
  within 60 has_started n2 2
}

try_nfs-share ()
{
  both 'systemctl start rpcbind'
  on_disk disk 'mkdir -m 1777 /mnt/share'
  make share nfs-share disk /srv/disk --set=address=$address --set=clients=10.77.1.0/24
  on n2 sh -c "mount -t nfs $address:/srv/disk/share /mnt && echo word >/mnt/file"
  take_over share
  [ "$(on n2 cat /mnt/file)" = word ] || wrong "the share is not there"
}

case $2 in
  container) need_program podman podman; need_program busybox busybox ;;
  virtual-machine) need_program virsh libvirt-daemon-system libvirt-clients; need_program qemu-system-x86_64 qemu-system-x86 ;;
  nfs-share)
    modprobe --quiet nfsd 2>/dev/null || true
    grep --quiet --word-regexp nfsd /proc/filesystems || { echo "needs an NFS server in the kernel: this one has no nfsd"; exit 77; }
    need_program exportfs nfs-kernel-server ;;
esac
open_lab "$2" 2 "$1"
"$lab" up 2 --tree "$tree"
make_cluster 2
step "$2"
"try_$2"
step "done"

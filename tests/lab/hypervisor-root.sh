#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Prints the directory of a minimal Debian system with libvirt and virt-install, for CLUSTER_LAB_ROOT. The system is built
# if it is not in the cache. Its directory /opt/kernel has the unpacked package of Debian's kernel, for a guest.
#
#   hypervisor-root.sh SUITE
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
# shellcheck source=tests/package/packages.sh
. "$here/../package/packages.sh"
# shellcheck source=tests/package/debootstrap.sh
. "$here/../package/debootstrap.sh"

suite=${1:?which Debian release?}
packages=(systemd systemd-sysv dbus openssh-server openssh-client iproute2 procps python3 kmod xz-utils
  # What Cluster Server depends on
  corosync polkitd gir1.2-glib-2.0 glib-networking libgda-5.0-4 libjemalloc2 libjson-glib-1.0-0 libnl-route-3-200 libpq5
  libsoup-3.0-0 libsqlite3-0 libvotequorum8
  # The hypervisor
  libvirt-daemon-system libvirt-clients qemu-system-x86 qemu-utils swtpm-tools ovmf virtinst
  # The parts of the guest
  busybox-static mtools qemu-guest-agent systemd-boot-efi tpm2-tools)
cache=/var/cache/cluster-lab-libvirt
root=$cache/$suite-$(cksum <<<"${packages[*]}" | cut -d ' ' -f 1)

build_root ()
{
  need_debootstrap
  rm -rf --one-file-system "$root.new"
  bootstrap "$suite" "$root.new"
  printf 'path-exclude=/usr/share/%s/*\n' doc locale man >"$root.new/etc/dpkg/dpkg.cfg.d/small"
  install_in "$root.new" "${packages[@]}"
  # shellcheck disable=SC2016 # the other shell expands it
  in_root "$root.new" sh -ec 'cd /tmp; apt-get download $(apt-cache depends linux-image-cloud-amd64 | sed -n "s/.*Depends: //p")
    for package in linux-*.deb; do dpkg --extract $package /opt/kernel; done; rm linux-*.deb; apt-get clean'
  rm "$root.new/usr/sbin/policy-rc.d"
  mv "$root.new" "$root"
}

mkdir -p "$cache"
{ flock 9; [ -d "$root" ] || build_root >&2; } 9>"$root.lock"
echo "$root"

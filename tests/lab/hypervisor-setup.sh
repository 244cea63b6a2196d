#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Gives a lab node Debian's libvirt, with UEFI firmware and a TPM emulator: for lab.sh up --setup.
#
# Installing libvirt's daemon would start services on the host and define a NAT network there. Its packages are
# therefore unpacked into a cache, from which only the nodes get them. CLUSTER_HYPERVISOR_PACKAGES names more.
set -euo pipefail

root=$1
packages=(libvirt-daemon-system libvirt-clients qemu-system-x86 swtpm-tools ovmf)
read -ra extras <<<"${CLUSTER_HYPERVISOR_PACKAGES:-}"
packages+=("${extras[@]}")
# The daemon must match the host's library.
cache=/var/cache/cluster-lab-libvirt/$(dpkg-query --show --showformat '${Version}' libvirt0)${extras[*]:+-${extras[*]}}

download ()
{
  apt-get --simulate --no-install-recommends --no-upgrade install "${packages[@]}" | awk '$1 == "Inst" { print $2 }' \
    | xargs apt-get download -qq -o Acquire::Retries=5 -o APT::Sandbox::User=root libvirt-daemon-system
}

fill_cache ()
{
  local package

  rm -rf new ./*.deb
  download || { apt-get update -qq && download; }
  for package in *.deb; do
    dpkg --extract "$package" new
    rm "$package"
  done
  rm -rf new/usr/share/{doc,locale,man} new/usr/include
  mv new tree
}

unpack_libvirt ()
{
  mkdir -p "$cache"
  cd "$cache"
  { flock 9; [ -d tree ] || fill_cache; } 9>lock
  tar -C tree -cf - . | tar -C "$root" -xf - --keep-directory-symlink --no-overwrite-dir
}

# The host may have guests of its own.
rm -rf "$root"/{etc,var/lib,var/cache}/libvirt/{qemu,storage,swtpm}
# A system from hypervisor-root.sh has its own libvirt.
[ -x "${CLUSTER_LAB_ROOT:-/none}/usr/sbin/libvirtd" ] || unpack_libvirt
# libvirt takes seconds to probe each emulator.
rm -rf "$root/etc/libvirt/qemu/networks" "$root/usr/bin/qemu-system-i386"

# This replaces the packages' installation scripts.
systemd-sysusers --root="$root" - 2>/dev/null <<'END'
g kvm -
g libvirt -
u libvirt-qemu 64055
u tss -
END
chroot "$root" install -d -o tss -g tss /var/lib/swtpm-localca
systemctl --root="$root" --quiet enable libvirtd.service

# A container has no DMI table, and cannot give a guest its own cgroups, namespaces or AppArmor profile.
echo 'host_uuid_source = "machine-id"' >>"$root/etc/libvirt/libvirtd.conf"
cat >"$root/etc/libvirt/qemu.conf" <<'END'
security_driver = "none"
remember_owner = 0
namespaces = []
cgroup_controllers = []
swtpm_user = "tss"
swtpm_group = "tss"
END

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Prints the directory of the image that the lab's virtual machines boot, after building it if it is not in the cache.
# With PACKAGE_DIRECTORY, the image has the Cluster Server packages from there.
#
#   vm-image.sh [PACKAGE_DIRECTORY]
#
# CLUSTER_VM_CACHE is the cache (default: /var/cache/cluster-lab). CLUSTER_VM_PACKAGES names more Debian packages.
# CLUSTER_VM_KERNEL names another Debian release, such as trixie, to take the kernel from.
set -euo pipefail
shopt -s nullglob

here=$(dirname "$(readlink -f "$0")")
# shellcheck source=tests/package/packages.sh
. "$here/../package/packages.sh"
# shellcheck source=tests/package/debootstrap.sh
. "$here/../package/debootstrap.sh"
# shellcheck source=tests/lab/vm-qemu.sh
. "$here/vm-qemu.sh"

cache=${CLUSTER_VM_CACHE:-/var/cache/cluster-lab}
read -ra extras <<<"${CLUSTER_VM_PACKAGES:-}"
products=()
if [ -n "${1:-}" ]; then
  products=("$1"/cluster-{client,server,witness-server}_*.deb)
  [ ${#products[@]} -gt 0 ] || wrong "$1 has no packages of Cluster Server" >&2
fi

disable_services ()
{
  find "$root"/etc/systemd/system/*.{wants,requires} -type l -regextype posix-extended \
    ! -regex '.*/((apparmor|ssh|open-iscsi)\.service|(iscsid|dm-event|lvm2-lvmpolld)\.socket|remote-fs\.target)' -delete
  systemctl --root="$root" --quiet mask getty.target systemd-firstboot.service systemd-tmpfiles-clean.timer
}

install_packages ()
{
  [ ${#extras[@]} = 0 ] || install_in "$root" "${extras[@]}"
  disable_services
  if [ ${#products[@]} -gt 0 ]; then
    cp "${products[@]}" "$root/tmp/"
    install_in "$root" "${products[@]/#*\///tmp/}"
  fi
  rm -rf "$root"/tmp/*.deb "$root"/var/{lib/apt/lists,cache/apt}/* "$root/usr/sbin/policy-rc.d" \
    "$root"/etc/{resolv.conf,apt/sources.list,apt/apt.conf.d/50host} "$root/var/lib/dbus/machine-id"
}

configure_system ()
{
  mkdir "$root/shared"
  sed -i 's/^hosts:.*/hosts: files/' "$root/etc/nsswitch.conf"
  printf '%s\n' 'UsePAM no' 'KexAlgorithms curve25519-sha256' 'HostKey /etc/ssh/ssh_host_ed25519_key' \
    'SetEnv LANG=C.UTF-8' 'LogLevel ERROR' 'MaxSessions 100' >"$root/etc/ssh/sshd_config.d/lab.conf"
  : >"$root/root/.bashrc"
  in_root "$root" postconf myhostname=mail.example 'mydestination=mail.example, localhost'
  # The default log of 96 MiB takes long to copy.
  printf '%s\n' '[mysqld]' innodb_log_file_size=8M skip_name_resolve >"$root/etc/mysql/mariadb.conf.d/90-lab.cnf"
  in_root "$root" mariadbd --user=mysql --bootstrap </dev/null
}

make_initrd ()
{
  local directory=$image/initrd.d module

  mkdir -p "$directory"/{bin,dev,proc,root}
  cp "$root/bin/busybox" "$directory/bin/"
  install "$here/vm-init.sh" "$directory/init"
  chroot "$root" modprobe --set-version "$(ls "$root/lib/modules")" --all --show-depends \
    virtio_pci virtio_blk virtio_net virtio_rng crc32c_generic ext4 9pnet_virtio 9p \
    | awk '$1 == "insmod" && !/intel/ && !seen[$2]++ { print $2 }' | while read -r module; do
    cp "$root$module" "$directory/"
    basename "$module"
  done >"$directory/modules"
  (cd "$directory" && find . | bin/busybox cpio -o -H newc) >"$image/initrd"
  rm -r "$directory"
}

# boots_with ACCELERATOR SECONDS: whether the kernel boots in time. It leaves its AppArmor features in /tmp/features.
boots_with ()
{
  timeout --signal=KILL --foreground "$2" "${qemu[@]}" -accel "$1" -kernel "$image/vmlinuz" -initrd "$image/initrd" \
    -append "$kernel_options panic=-1" -no-reboot -virtfs "local,path=$root/tmp,mount_tag=shared,security_model=none" \
    -serial stdio </dev/null >"$image/$1.log" 2>&1 && [ -e "$root/tmp/booted" ]
}

build_image ()
{
  local accelerator=tcg

  echo "lab: building the image $image; this takes a few minutes"
  find "$cache" -maxdepth 1 -name 'image-*' -mtime +2 -exec rm -rf --one-file-system {} +
  if ! cmp -s "$here/vm-packages.txt" "$cache/system/.packages"; then
    "$here/vm-system.sh" "$cache/system"
    cp "$here/vm-packages.txt" "$cache/system/.packages"
  fi

  ! mountpoint -q "$root" || umount "$root"
  rm -rf --one-file-system "$image"
  mkdir -p "$image"/{layer,work,root}
  mount -t overlay overlay -o "lowerdir=$cache/system,upperdir=$image/layer,workdir=$image/work" "$root"
  trap 'umount "$root"' EXIT
  [ ${#extras[@]} = 0 ] || in_root "$root" apt-get -qq update
  [ -z "${CLUSTER_VM_KERNEL:-}" ] || "$here/vm-kernel.sh" "$root" "$CLUSTER_VM_KERNEL"
  install_packages
  configure_system
  cp "$root"/boot/vmlinuz-* "$image/vmlinuz"
  make_initrd

  # In a nested virtual machine, /dev/kvm can exist and still be unable to run a kernel.
  if boots_with kvm 8; then
    accelerator=kvm
  else
    boots_with tcg 600 || wrong "the kernel does not boot: $(tail "$image/tcg.log")"
  fi
  # An emulated node would need minutes to compile the profiles.
  in_root "$root" apparmor_parser --kernel-features /tmp/features --write-cache --skip-kernel-load /etc/apparmor.d
  mke2fs -q -t ext4 -E lazy_itable_init=0 -d "$root" "$image/root.img" 4G
  echo $accelerator >"$image/accelerator"
}

image=$cache/image-$({
  cat "$here"/vm-{packages.txt,image.sh,init.sh,qemu.sh} "${products[@]}"
  echo "${extras[*]}" "${CLUSTER_VM_KERNEL:-}"
  "${qemu[0]}" --version
} | sha256sum | cut -c 1-12)
root=$image/root
if [ ! -e "$image/accelerator" ]; then
  mkdir -p "$cache"
  # The systems in it have setuid programs that get no updates.
  chmod 700 "$cache"
  exec 9>"$cache/lock"
  flock 9
  [ -e "$image/accelerator" ] || build_image >&2
fi
touch "$image"
echo "$image"

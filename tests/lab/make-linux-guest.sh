#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Writes a qcow2 image that UEFI boots: systemd-boot, Debian's kernel, and an initramfs with BusyBox, qemu-ga and tpm2-tools.
# Runs on a node whose system is from hypervisor-root.sh.
#
#   make-linux-guest.sh INIT_SCRIPT DEVICE
set -euo pipefail

script=$1
device=$2
cd "$(mktemp --directory --tmpdir=/var/tmp)"
mkdir -p root/{bin,dev,etc/acpi/PWRF,modules,proc,sbin,sys,tmp,var/log,var/run}

add_programs ()
{
  local applet

  ldd "$@" | grep -o '/[^ :]*' | sort -u | xargs cp --dereference --parents --target-directory=root
  cp /bin/busybox root/bin/
  for applet in $(busybox --list | grep -vx busybox); do
    ln -s busybox "root/bin/$applet"
  done
  ln -s bin/busybox root/init
}

add_modules ()
{
  local kernel version base=/opt/kernel count=10 module

  [ -d $base/lib/modules ] || base+=/usr
  kernel=$(echo $base/lib/modules/*)
  version=${kernel##*/}
  depmod --basedir $base "$version"
  modprobe --dirname $base --set-version "$version" --all --show-depends virtio_pci virtio_blk virtio_console efivarfs button evdev \
    | awk '$1 == "insmod" && !seen[$2]++ { print $2 }' | while read -r module; do
    count=$((count + 1))
    xz --decompress --stdout --force "$module" >root/modules/$count.ko
  done
}

add_programs /usr/sbin/qemu-ga /usr/bin/tpm2 /usr/lib/x86_64-linux-gnu/libtss2-tcti-device.so.0
add_modules
install "$script" root/bin/guest
printf '%s\n' '::sysinit:/bin/guest boot' '::once:/bin/guest agent' '::once:/bin/guest write' '::shutdown:/bin/guest halt' >root/etc/inittab
printf '#!/bin/sh\nexec /bin/poweroff\n' | install /dev/stdin root/etc/acpi/PWRF/00000080
# qemu-ga runs "shutdown -h -P" or "shutdown -h -r".
# shellcheck disable=SC2016 # the guest expands it
printf '#!/bin/sh\n[ "$2" = -r ] && exec /bin/reboot\nexec /bin/poweroff\n' | install /dev/stdin root/sbin/shutdown

mkdir -p boot/{EFI/BOOT,loader/entries}
(cd root && find . | busybox cpio -o -H newc) >boot/initrd
cp /opt/kernel/boot/vmlinuz-* boot/linux
cp /usr/lib/systemd/boot/efi/systemd-bootx64.efi boot/EFI/BOOT/BOOTX64.EFI
printf '%s\n' 'linux /linux' 'initrd /initrd' 'options console=ttyS0 quiet no_timer_check mitigations=off cryptomgr.notests' >boot/loader/entries/guest.conf

truncate --size=80M disk
mformat -i disk -T 131072 -h 64 -s 32 ::
mcopy -i disk -s boot/* ::
qemu-img convert -f raw -O qcow2 disk disk.qcow2
dd if=disk.qcow2 of="$device" bs=1M conv=fsync status=none
rm -r "$PWD"

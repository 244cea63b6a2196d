# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# The virtual hardware of a lab node. Sourced. Saved labs depend on it, so a change here makes a new image.
# shellcheck disable=SC2034

qemu=(qemu-system-x86_64 -m 1024 -nodefaults -display none -device virtio-rng-pci)
# Self-tests and hardening are slow under emulation. Without address randomization, QEMU can reuse translated code.
kernel_options="console=ttyS0 loglevel=5 systemd.show_status=error net.ifnames=0 mitigations=off nokaslr norandmaps \
no_timer_check tsc=reliable cryptomgr.notests init_on_alloc=0 hardened_usercopy=off randomize_kstack_offset=off \
nowatchdog transparent_hugepage=never modprobe.blacklist=i6300esb,ipmi_si,floppy,ata_piix,ata_generic,psmouse,pcspkr,i2c_piix4"
vm_cables=(0 1 2 3 4)
vm_disks=(vda vdb vdc vdd vde)
declare -A vm_disk_sizes=([vdb]=256M [vdc]=256M [vdd]=80G [vde]=80G)

# list_devices NODE DISK_DIRECTORY: prints QEMU's options, one on each line.
list_devices ()
{
  local cable disk

  printf '%s\n' -device i6300esb -device ipmi-bmc-sim,id=bmc -device isa-ipmi-kcs,bmc=bmc \
    -virtfs "local,path=$2/shared,mount_tag=shared,security_model=passthrough"
  for cable in "${vm_cables[@]}"; do
    printf '%s\n' -netdev "tap,id=cable$cable,ifname=$1-$cable,script=no,downscript=no" -device
    printf 'virtio-net-pci,netdev=cable%d,romfile=,mac=02:63:6c:00:%02x:%02x\n' "$cable" "$cable" "${1#n}"
  done
  # The host survives a node's power cut, so the host's cache is as durable as a disk.
  for disk in "${vm_disks[@]}"; do
    printf '%s\n' -drive "file=$2/$1/$disk.qcow2,id=$disk,if=virtio,cache=unsafe,discard=unmap,detect-zeroes=unmap"
  done
}

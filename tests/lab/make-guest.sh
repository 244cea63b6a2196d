#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Creates a guest on shared storage, in a lab that was booted with --setup hypervisor-setup.sh.
#
#   make-guest.sh NAME [--ballast MIB]   fill this much memory, so that a migration has something to copy (default: 0)
#                      [--busy]          rewrite that memory at every tick, so that a slow migration never converges
#                      [--hertz N]       write to the disk this often (default: 4)
#                      [--tpm]           add an emulated TPM
#                      [--nvram]         add a UEFI variable store; the firmware remains SeaBIOS, which boots faster
#
# The definition is /shared/NAME.xml, ready for "virsh define". The disk is /srv/NAME on every node, and guest.s
# describes its contents. CLUSTER_LAB names the lab, as for lab.sh.
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
base=/tmp/cluster-${CLUSTER_LAB:-lab}
name=${1:?which name?}
file=$(cat "$base/disk")/shared/$name
ballast=0 busy=0 hertz=4 tpm='' firmware=''
shift
while [ $# -gt 0 ]; do
  case $1 in
    --ballast) ballast=$2; shift ;;
    --busy) busy=1 ;;
    --hertz) hertz=$2; shift ;;
    --tpm) tpm="<tpm model='tpm-tis'><backend type='emulator' version='2.0'/></tpm>" ;;
    --nvram) firmware="<loader readonly='yes' type='pflash'>/usr/share/seabios/bios-256k.bin</loader>
      <nvram template='/usr/share/OVMF/OVMF_VARS_4M.fd'/>" ;;
    *) echo "make-guest.sh: unknown option $1" >&2; exit 2 ;;
  esac
  shift
done

as --32 --defsym "HERTZ=$hertz" --defsym "BALLAST_MIB=$ballast" --defsym "BUSY=$busy" -o "$file.img" "$here/guest.s"
objcopy -O binary -j .text "$file.img"

# libvirt refuses to migrate an image file on a local file system, so the disk is a loop device.
"$here/share-disk.sh" "$name" "/srv/$name" >/dev/null

cat >"$file.xml" <<END
<domain type='qemu'>
  <name>$name</name>
  <uuid>$(cat /proc/sys/kernel/random/uuid)</uuid>
  <memory unit='MiB'>$((32 + ballast))</memory>
  <os><type arch='x86_64' machine='pc'>hvm</type>$firmware</os>
  <features><acpi/></features>
  <devices>
    <emulator>/usr/bin/qemu-system-x86_64</emulator>
    <disk type='block'>
      <driver name='qemu' type='raw' cache='none'/><source dev='/srv/$name'/><target dev='vda' bus='virtio'/>
    </disk>
    <controller type='usb' model='none'/><memballoon model='none'/><panic model='isa'/>$tpm
  </devices>
</domain>
END

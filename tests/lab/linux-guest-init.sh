#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
#
# The system of the guest that make-linux-guest.sh creates. BusyBox's init and the test call it as /bin/guest.
#
#   guest boot | halt        log to the serial console when the guest has booted, and when it shuts down cleanly
#   guest write              keep writing records to the disk, and acknowledge each on the console once it is synced
#   guest records            print the records on the disk
#   guest remember N WORD    store a word as UEFI variable number N, and in the TPM's NV index N
#   guest recall             print the words in the UEFI variables, and then those in the TPM
set -eu

export PATH=/bin:/usr/bin:/usr/sbin TPM2TOOLS_TCTI=device:/dev/tpm0
variables=/sys/firmware/efi/efivars
# Each record has a sector of its own, behind the 64 MiB of the boot file system.
first_sector=131072

verb_boot ()
{
  mount -t proc proc /proc
  mount -t sysfs sysfs /sys
  mount -t devtmpfs dev /dev
  for module in /modules/*; do
    insmod "$module"
  done
  mount -t efivarfs efivarfs $variables
  acpid
  echo "guest: booted"
}

verb_halt ()
{
  [ ! -e /halt-seconds ] || { killall qemu-ga; sleep "$(cat /halt-seconds)"; }
  echo "guest: halted"
}

verb_agent ()
{
  exec qemu-ga --path "/dev/$(basename /sys/class/virtio-ports/*)" --statedir /tmp --pidfile /tmp/agent.pid
}

verb_records ()
{
  dd if=/dev/vda bs=512 skip=$first_sector count=8192 status=none | tr -d '\0'
}

verb_write ()
{
  number=$(verb_records | wc -l)
  read -r boot </proc/sys/kernel/random/boot_id
  while sleep 0.5; do
    echo "$number-$boot" | dd of=/dev/vda bs=512 seek=$((first_sector + number)) conv=sync,fsync status=none
    echo "guest: wrote $number-$boot."
    number=$((number + 1))
  done
}

verb_remember ()
{
  # The first four bytes make the variable persistent, and visible at run time.
  printf '\7\0\0\0%s ' "$2" >/tmp/variable
  dd if=/tmp/variable of="$variables/Word$1-6c6f2a1e-0b0e-4d5c-9a55-3f1d2b7c8e90" status=none
  printf '%s ' "$2" >/tmp/word
  tpm2 nvdefine --quiet "$1" --hierarchy o --size $((${#2} + 1)) --attributes 'ownerread|ownerwrite'
  tpm2 nvwrite "$1" --hierarchy o --input /tmp/word
}

verb_recall ()
{
  printf 'UEFI: '
  for variable in "$variables"/Word*; do
    dd if="$variable" status=none | tail -c +5
  done
  printf 'TPM: '
  for index in $(tpm2 getcap handles-nv-index | grep -o '0x10000..'); do
    tpm2 nvread "$index" --hierarchy o 2>/dev/null
  done
}

verb=$1
shift
"verb_$verb" "$@"

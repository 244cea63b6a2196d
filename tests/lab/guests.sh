# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# Functions for tests with libvirt guests. Sourced after machines.sh.
# shellcheck disable=SC2154

[ "$HOSTTYPE" = x86_64 ] || { echo "needs an x86 assembler for the guest"; exit 77; }

# boot_hypervisors COUNT [LAB_OPTION]...
boot_hypervisors () { "$lab" up "$1" --tree "$tree" --setup "$here/hypervisor-setup.sh" "${@:2}"; }

# start_guest NODE GUEST [OPTION]...: creates a guest with make-guest.sh, and boots it without the cluster.
start_guest ()
{
  "$here/make-guest.sh" "${@:2}"
  on "$1" virsh --quiet "define /shared/$2.xml; start $2"
  within 60 has_booted "$2" 1
}

read_counter () { echo $(($(od --address-radix=n --format=u4 --skip-bytes="$2" --read-bytes=4 "$shared/$1.img"))); }
boots_of () { read_counter "$1" 512; }
ticks_of () { read_counter "$1" 516; }
shutdowns_of () { read_counter "$1" 520; }
ran_twice () { [ "$(read_counter "$1" 1024)" != 0 ]; }
has_booted () { [ "$(boots_of "$1")" -ge "$2" ]; }
has_ticked () { [ "$(ticks_of "$1")" -gt "$2" ]; }

# guest_is NODE GUEST STATE: in libvirt's words
guest_is () { [ "$(on "$1" virsh --quiet domstate "$2")" = "$3" ]; }
# has_no_copy NODE GUEST: works without libvirtd
has_no_copy () { [ "$(on "$1" pgrep --count --full "guest=$2,")" = 0 ]; }
# is_defined_only_on NODE GUEST: in a lab of two nodes
is_defined_only_on () { [ "$(for node in n1 n2; do ! on $node virsh domuuid "$2" >/dev/null 2>&1 || echo $node; done)" = "$1" ]; }
# is_sending NODE GUEST
is_sending () { [[ "$(on "$1" virsh domjobinfo "$2")" == *"Memory processed"* ]]; }

# expect_guest GUEST NODE BOOTS: waits until the guest works there. It must have booted that often, and never run twice.
expect_guest ()
{
  within 90 guest_is "$2" "$1" running
  within 60 has_booted "$1" "$3"
  within 60 has_ticked "$1" $(($(ticks_of "$1") + 2))
  [ "$(boots_of "$1")" = "$3" ] || wrong "$1 has booted $(boots_of "$1") times, not $3"
  ! ran_twice "$1" || wrong "two copies of $1 wrote to its disk"
}

# adopt_guest NODE GUEST: the group gets the name of the guest.
adopt_guest ()
{
  on "$1" cluster group create "$2" --template=virtual-machine --set=domain="$2"
  on "$1" cluster online "$2"
}

# run_guest NAME SED_SCRIPT: edits the definition from make-guest.sh, boots the guest on n1 and adopts it.
run_guest ()
{
  sed -i "$2" "$shared/$1.xml"
  on n1 virsh --quiet "define /shared/$1.xml; start $1"
  within 60 has_booted "$1" 1
  adopt_guest n1 "$1"
}

# Each node reaches the guest's image through a FUSE daemon. While that is stopped, access blocks as with a silent NAS.
run_guest_on_fuse ()
{
  local node

  for node in n1 n2; do
    on $node sh -ec "[ -e /dev/fuse ] || mknod /dev/fuse c 10 229; touch /srv/$1.img
      systemd-run --quiet --unit=storage-$1 qemu-storage-daemon --blockdev host_device,node-name=disk,filename=/srv/$1,cache.direct=on,locking=off \
        --export fuse,id=disk,node-name=disk,mountpoint=/srv/$1.img,writable=on,allow-other=on"
    within 60 on $node test -s "/srv/$1.img"
  done
  run_guest "$1" "s#type='block'#type='file'#; s#dev='/srv/$1'#file='/srv/$1.img'#"
}

# says TEXT NODE COMMAND...
says () { [[ "$(on "${@:2}" 2>&1 || true)" == *"$1"* ]]; }

# refuses TEXT NODE COMMAND...: the command must fail with that text.
refuses ()
{
  local output

  ! output=$(on "${@:2}" 2>&1) || wrong "${*:3} succeeded: $output"
  [[ $output == *"$1"* ]] || wrong "${*:3} does not say '$1': $output"
}

# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# A lab node as a virtual machine. Sourced by lab.sh after node.sh and cables.sh, whose functions it overrides.
# shellcheck disable=SC2154

# shellcheck source=tests/lab/vm-qemu.sh
. "$here/vm-qemu.sh"

# runs PID_FILE: whether that process exists and belongs to this lab.
runs () { [ -s "$1" ] && grep -qsF -- "$base/" "/proc/$(<"$1")/cmdline"; }
is_running () { runs "$base/$1/pid"; }
in_switches () { nsenter --net="/run/netns/$switches" "$@"; }
tell_qemu () { echo "${*:2}" | socat -t 300 - "UNIX:$base/$1/monitor" | sed '1,2d;/^(qemu)/d'; }
suspend_node () { ! is_running "$1" || tell_qemu "$1" stop; }
resume_node () { ! is_running "$1" || tell_qemu "$1" cont; }

# Makes the machines' clocks CLUSTER_VM_SLOWDOWN times slower than the host's, from now on.
start_clocks ()
{
  echo "$EPOCHSECONDS ${CLUSTER_VM_SLOWDOWN:-1}" >"$base/clock"
  [ "${CLUSTER_VM_SLOWDOWN:-1}" = 1 ] \
    || gcc -std=gnu23 -O2 -shared -fPIC -D_GNU_SOURCE "-DSLOWDOWN=$CLUSTER_VM_SLOWDOWN" -o "$base/slow-clock.so" "$here/slow-clock.c"
}

get_time_of_day ()
{
  local start slowdown

  read -r start slowdown <"$base/clock"
  echo "@$((start + (EPOCHSECONDS - start) / slowdown))"
}

# The switches' namespace has no route to the outside. It has an address on the control network, and one for clients.
lay_switches ()
{
  local cable number

  start_clocks
  ip netns add "$switches"
  for cable in "${vm_cables[@]}"; do
    echo "link add switch$cable address 02:63:6c:00:0$cable:fe up type bridge"
    for number in $(seq "$(<"$base/count")"); do
      echo "tuntap add n$number-$cable mode tap"
      echo "link set n$number-$cable master switch$cable up"
    done
  done | in_switches ip -batch -
  in_switches ip address add 10.77.0.254/24 dev switch4
  in_switches ip address add 10.77.1.254/24 dev switch0
  setsid nsenter --net="/run/netns/$switches" socat -lf "$base/fence-errors" -t 60 \
    TCP-LISTEN:7000,bind=10.77.0.254,fork,reuseaddr "EXEC:$here/lab.sh answer-fence" </dev/null >>"$base/fence.log" 2>&1 &
  echo $! >"$base/fence.pid"
}

disconnect_fencing () { ! runs "$base/fence.pid" || kill "$(<"$base/fence.pid")"; }

set_cables ()
{
  local cable state=on

  [ "$1" = up ] || state=off
  for cable in ${3:-0 1}; do
    tell_qemu "$2" set_link "cable$cable" $state
  done
}

# Prepares the node in an overlay of the image's files. vm-init.sh applies the differences at the first boot.
furnish ()
{
  local node=$1 root=$base/$1/root image disk changes name

  image=$(<"$base/image")
  disk=$(<"$base/disk")/$node
  changes=$(<"$base/disk")/shared/.$node
  mkdir -p "$disk"/{layer,work} "$root" "${changes%/*}"
  mount -t overlay overlay -o "lowerdir=$image/layer:$image/../system,upperdir=$disk/layer,workdir=$disk/work" \
    -o metacopy=off,redirect_dir=off "$root"
  name_node "$node"
  echo "InitiatorName=iqn.2000-01.example:$node" >"$root/etc/iscsi/initiatorname.iscsi"
  install "$here/fence_vm" "$root/usr/sbin/"
  let_in "$root"
  # Packages must create their users and enable their units themselves.
  [[ ! -s $base/trees && ! -s $base/setups ]] || add_trees "$root"
  umount "$root"
  find "$disk/layer" -type c -printf '/%P\0' -delete >"$changes.deleted"
  tar -C "$disk/layer" --numeric-owner -cf "$changes.tar" .
  rm -rf "$disk"/{layer,work}

  qemu-img create -q -f qcow2 -F raw -b "$image/root.img" "$disk/vda.qcow2"
  for name in "${vm_disks[@]:1}"; do
    qemu-img create -q -f qcow2 "$disk/$name.qcow2" "${vm_disk_sizes[$name]}"
  done
}

# power_on NODE [QEMU_OPTION]...
power_on ()
{
  local node=$1 home=$base/$1 image devices

  image=$(<"$base/image")
  mapfile -t devices < <(list_devices "$node" "$(<"$base/disk")")
  (
    enter_cgroups "$node"
    [ ! -e "$base/slow-clock.so" ] \
      || qemu=(env "LD_PRELOAD=$base/slow-clock.so" "${qemu[@]}" -rtc "clock=vm,base=$(date -ud "$(get_time_of_day)" +%FT%T)")
    in_switches "${qemu[@]}" -accel "$(<"$image/accelerator")" -daemonize -pidfile "$home/pid" "${devices[@]}" \
      -kernel "$image/vmlinuz" -initrd "$image/initrd" -append "$kernel_options number=${node#n}" \
      -chardev "file,id=console,path=$home/console,append=on" -serial chardev:console \
      -monitor "unix:$home/monitor,server,nowait" "${@:2}"
  )
}

cut_power () { ! is_running "$1" || kill -KILL "$(<"$base/$1/pid")" || true; }

power_off ()
{
  cut_power "$1"
  # QEMU holds the lock on its disk until it has closed its files.
  until_true 600 is_released "$1" || die "the QEMU process of $1 does not exit"
  connect "$1" -O exit 2>/dev/null || true
  leave_cgroups "$1"
}

is_released ()
{
  local disk

  disk=$(<"$base/disk")/$1/vda.qcow2
  is_gone "$1" && { [ ! -e "$disk" ] || qemu-img info "$disk"; }
}

await_ready ()
{
  local end=$((SECONDS + 600))

  until [[ $(inside "$1" timeout 600 systemctl is-system-running --wait </dev/null 2>/dev/null) =~ running|degraded ]]; do
    [ $SECONDS -lt $end ] || die "$1 does not boot: $(tail -n 5 "$base/$1/console")"
    sleep 1
  done
}

# connect NODE SSH_ARGUMENT...: all commands share one connection, because a login is slow under emulation.
connect ()
{
  in_switches ssh -F none -i "$base/key" -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=QUIET \
    -o BatchMode=yes -o ConnectTimeout=30 -o ServerAliveInterval=5 -o ServerAliveCountMax=6 -o ControlMaster=auto \
    -o ControlPersist=600 -o "ControlPath=$base/$1/ssh" "root@10.77.0.${1#n}" "${@:2}"
}

inside ()
{
  local node=$1 terminal=-T

  shift
  is_running "$node" || die "$node is off"
  [[ $1 != *=* ]] || set -- env "$@"
  [ ! -t 0 ] || [ ! -t 1 ] || terminal=-t
  connect "$node" $terminal -- "cd /; exec ${*@Q}"
}

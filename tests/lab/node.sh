# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# One node of the lab: its disk, its power switch. Sourced by lab.sh.
# shellcheck disable=SC2154

# What runs at boot besides what the distribution's own units pull in. Of the cluster only what README.md says to enable.
enabled_units=(dbus.socket polkit.service ssh.service clusterd.service)
# What the distribution pulls in and a machine in a machine has no use for.
masked_units=(apt-daily.timer apt-daily-upgrade.timer console-getty.service e2scrub_all.timer getty.target man-db.timer
  dpkg-db-backup.timer fstrim.timer logrotate.timer systemd-firstboot.service systemd-machine-id-commit.service
  systemd-networkd.service systemd-networkd-wait-online.service systemd-resolved.service)
# Without the unified cgroup hierarchy, the user manager takes two minutes to stop. That delays the next SSH login, or a shutdown.
masked_units+=(user@.service)

# furnish NODE: its root is this machine's own, never written to, with a layer of its own on top.
furnish ()
{
  local node=$1 root=$base/$1/root disk unit

  disk=$(cat "$base/disk")/$node
  mkdir -p "$disk/layer" "$disk/work" "$root"
  mount -t overlay overlay -o "lowerdir=${CLUSTER_LAB_ROOT:-/},upperdir=$disk/layer,workdir=$disk/work" "$root"

  name_node "$node"

  # Of what was enabled on this machine nothing starts there, and nothing of its own cluster is there.
  rm -rf "$root"/etc/systemd/system/*.wants "$root"/etc/systemd/system/*.requires "$root"/var/lib/cluster \
    "$root"/var/log/journal "$root/etc/fstab"
  mkdir -p "$root/etc/systemd/system" "$root/etc/systemd/journald.conf.d"
  printf '[Journal]\nStorage=volatile\nRateLimitBurst=0\n' >"$root/etc/systemd/journald.conf.d/lab.conf"
  for unit in "${masked_units[@]}"; do
    ln -sf /dev/null "$root/etc/systemd/system/$unit"
  done

  rm -f "$root"/etc/corosync/corosync.conf* "$root"/etc/corosync/authkey*
  rm -rf "$root"/var/lib/corosync/*
  # The host's login scripts would run at each SSH command and su, and can take seconds or wait for a stale lock.
  rm -f "$root"/root/.{bashrc,bash_profile,bash_login,profile}
  use_distribution_libraries "$root"
  let_in "$root"
  mock_wireguard "$root"
  add_trees "$root"
}

mock_wireguard ()
{
  local directory=/usr/local/lib/lab drop_ins=$1/etc/systemd/system/cluster-resource-monitor@.service.d program

  for program in ip modprobe; do
    install -D "$here/mock-wireguard.sh" "$1$directory/$program"
  done
  mkdir -p "$drop_ins"
  printf '[Service]\nEnvironment=PATH=%s:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin\n' $directory >"$drop_ins/wireguard.conf"
}

# use_distribution_libraries ROOT: the host may prefer other libraries, such as those of a newer compiler. A real node
# lacks them, and a unit with NoExecPaths, like Redis's, cannot load them.
use_distribution_libraries ()
{
  find "$1/etc/ld.so.conf.d" -name '*.conf' ! -name libc.conf ! -name '*-linux-*.conf' -delete
  chroot "$1" /sbin/ldconfig -X
}

name_node ()
{
  local node=$1 home=$base/$1 root=$base/$1/root other

  tr -d - </proc/sys/kernel/random/uuid >"$home/machine-id"
  rm -f "$root/etc/machine-id" "$root/etc/hostname" "$root/etc/hosts" "$root/etc/resolv.conf"
  cp "$home/machine-id" "$root/etc/machine-id"
  echo "$node" >"$root/etc/hostname"
  echo "127.0.0.1 localhost" >"$root/etc/hosts"
  for other in $(seq "$(cat "$base/count")"); do
    echo "${subnets[0]}.$other n$other"
  done >>"$root/etc/hosts"
}

# add_trees ROOT: applies the options --tree and --setup.
add_trees ()
{
  local root=$1 path unit

  while read -r path; do
    tar -C "$path" -cf - . | tar -C "$root" -xf - --keep-directory-symlink --no-overwrite-dir --no-same-owner
  done <"$base/trees"
  while read -r path; do
    "$path" "$root"
  done <"$base/setups"

  chroot "$root" systemd-sysusers 2>/dev/null || true
  for unit in "${enabled_units[@]}"; do
    systemctl --root="$root" --quiet enable "$unit" 2>/dev/null || true
  done
}

# let_in ROOT: root of one node may log in at every other, without a question.
let_in ()
{
  local root=$1

  [ -x "$root/usr/sbin/sshd" ] || return 0
  [ -e "$base/key" ] || ssh-keygen -q -t ed25519 -N '' -C "lab $lab" -f "$base/key"
  rm -rf "$root/root/.ssh" "$root"/etc/ssh/ssh_host_*
  # shellcheck disable=SC2174 # root's own folder is there
  mkdir -p -m 700 "$root/root/.ssh"
  cp "$base/key" "$root/root/.ssh/id_ed25519"
  cp "$base/key.pub" "$root/root/.ssh/authorized_keys"
  printf 'StrictHostKeyChecking no\nUserKnownHostsFile /dev/null\nLogLevel ERROR\n' >"$root/root/.ssh/config"
  ssh-keygen -q -t ed25519 -N '' -f "$root/etc/ssh/ssh_host_ed25519_key"
}

# The process that is init in NODE.
init_of ()
{
  cat "$base/$1/init" 2>/dev/null
}

is_running ()
{
  local init

  init=$(init_of "$1") && [ -d "/proc/$init" ]
}

is_gone ()
{
  ! is_running "$1"
}

# A new session must not be in a cgroup of the one that happens to have started the lab.
enter_cgroups ()
{
  local hierarchy

  for hierarchy in /sys/fs/cgroup /sys/fs/cgroup/*; do
    if [ -w "$hierarchy/cgroup.procs" ] && mkdir -p "$hierarchy/cluster-$lab-$1" 2>/dev/null; then
      [ ! -e "$hierarchy/cpuset.cpus" ] || cat "$hierarchy/cpuset.cpus" >"$hierarchy/cluster-$lab-$1/cpuset.cpus" || true
      [ ! -e "$hierarchy/cpuset.mems" ] || cat "$hierarchy/cpuset.mems" >"$hierarchy/cluster-$lab-$1/cpuset.mems" || true
      # A machine weighs more than one process of this one.
      [ ! -e "$hierarchy/cpu.shares" ] || echo 16384 >"$hierarchy/cluster-$lab-$1/cpu.shares" || true
      echo "$BASHPID" >"$hierarchy/cluster-$lab-$1/cgroup.procs" 2>/dev/null || true
    fi
  done
}

leave_cgroups ()
{
  find /sys/fs/cgroup -depth -type d -path "*/cluster-$lab-$1*" -exec rmdir {} + 2>/dev/null || true
}

power_on ()
{
  local node=$1 home=$base/$1 arguments=(systemd.show_status=no) unified=0 device

  if [ "$(cat "$base/cgroups")" = unified ]; then
    unified=1
    arguments+=(systemd.unified_cgroup_hierarchy=yes)
  else
    arguments+=(systemd.unified_cgroup_hierarchy=no systemd.legacy_systemd_cgroup_controller=yes)
  fi

  # Where files stand for disks: a directory that all nodes share, and the loop devices of this machine.
  mkdir -p "$(cat "$base/disk")/shared"
  arguments=(--bind="$(cat "$base/disk")/shared:/shared" "${arguments[@]}")
  for device in /dev/loop-control /dev/loop[0-9]*; do
    [ ! -e "$device" ] || arguments=(--bind="$device" "${arguments[@]}")
  done

  # As on a real machine, a review can read the options of a server's socket, and the observer can watch files.
  arguments=(--system-call-filter='pidfd_getfd fanotify_init fanotify_mark open_by_handle_at' "${arguments[@]}")

  plug_in "$node"
  (
    (
      enter_cgroups "$node"
      exec env SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=$unified setsid systemd-nspawn --quiet --boot --register=no --keep-unit \
        --directory="$home/root" --machine="$node" --hostname="$node" --console=pipe --capability=all \
        --network-namespace-path="/run/netns/$(netns_of "$node")" --kill-signal=SIGRTMIN+3 "${arguments[@]}"
    ) &
    echo $! >"$home/nspawn"
    # systemd-nspawn exits with 133 when its machine reboots.
    [ ! -e "$home/reboots" ] || wait $! || [ $? != 133 ] || boot_again "$node"
  ) </dev/null >>"$home/console" 2>&1 &
  until_true 200 find_init "$node" || die "$node does not boot: $(tail -n 5 "$home/console")"
}

# The lock keeps "lab.sh down" from overlooking a node between two boots.
boot_again ()
{
  exec 8<"$base/count"
  flock 8
  [ ! -e "$base/$1/reboots" ] || { power_off "$1"; power_on "$1"; }
  flock --unlock 8
}

find_init ()
{
  local child

  child=$(pgrep -P "$(cat "$base/$1/nspawn")" -x systemd) && echo "$child" >"$base/$1/init"
}

# await_ready NODE: until its system bus answers and everything that starts at boot has started
await_ready ()
{
  until_true 300 inside "$1" busctl --system --timeout=2 call org.freedesktop.DBus /org/freedesktop/DBus \
    org.freedesktop.DBus GetId || die "$1 has no system bus: $(tail -n 5 "$base/$1/console")"
  inside "$1" timeout 60 systemctl is-system-running --wait >/dev/null 2>&1 || true
}

inside ()
{
  local node=$1 init

  shift
  is_running "$node" || die "$node is off"
  init=$(init_of "$node")
  # A shell waits for the command. nsenter would stop itself when a freeze or a shutdown stops the command, and would
  # never continue.
  nsenter --target "$init" --mount --uts --ipc --net --pid --cgroup --root --wd --no-fork -- /bin/sh -c '"$@"; exit' sh \
    env -i HOME=/root LANG=C.UTF-8 PATH=/usr/sbin:/usr/bin:/sbin:/bin TERM="${TERM:-dumb}" "$@"
}

# The end of init is the end of everything in its process namespace; the disk stays as it is.
cut_power ()
{
  local init

  { init=$(init_of "$1") && kill -KILL "$init" 2>/dev/null; } || true
}

power_off ()
{
  local nspawn

  cut_power "$1"
  if nspawn=$(cat "$base/$1/nspawn" 2>/dev/null); then
    until_true 50 test ! -d "/proc/$nspawn" || kill -KILL "$nspawn" 2>/dev/null || true
  fi
  rm -f "$base/$1/init" "$base/$1/nspawn"
  # The addresses it had go with it.
  unplug "$1"
  leave_cgroups "$1"
}

# detach_disks DIRECTORY: a loop device outlives the machine that made it.
detach_disks ()
{
  local file device

  for file in "$1"/shared/*; do
    [ -f "$file" ] || continue
    for device in $(losetup --noheadings --output NAME --associated "$file"); do
      losetup --detach "$device" || true
    done
  done
}

# signal_all NODE SIGNAL: to every process in the node
signal_all ()
{
  local init namespace processes

  init=$(init_of "$1") || return 0
  namespace=$(ps -o pidns= -p "$init" | tr -d ' ')
  mapfile -t processes < <(ps -eo pidns=,pid= | awk -v "wanted=$namespace" '$1 == wanted { print $2 }')
  [ ${#processes[@]} = 0 ] || kill -"$2" "${processes[@]}" 2>/dev/null || true
}

suspend_node () { signal_all "$1" STOP; }
resume_node () { signal_all "$1" CONT; }

demolish ()
{
  umount -l "$base/$1/root" 2>/dev/null || true
}

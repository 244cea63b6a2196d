# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# The verbs of lab.sh that only virtual machines have. Sourced by lab.sh.
# shellcheck disable=SC2154

verb_console () { known "$1"; cat "$base/$1/console"; }
verb_monitor () { known "$1"; tell_qemu "$@"; }
verb_fail-disk () { known "$1"; tell_qemu "$1" drive_del "${2:?which disk?}"; }

# Runs a program of the nodes' image on the host's processor, which is much faster than an emulated one.
verb_client ()
{
  mkdir -p "$base/client"
  # shellcheck disable=SC2016
  exec nsenter --net="/run/netns/$switches" unshare --mount bash -ec 'mount -t tmpfs client "$0"; cd "$0"
    mkdir layer work root
    mount -t overlay overlay -o "lowerdir=$1/layer:$1/../system,upperdir=layer,workdir=work" root
    mount --bind "$2" root/shared
    mount -t proc proc root/proc
    exec chroot root "${@:3}"' "$base/client" "$(<"$base/image")" "$(<"$base/disk")/shared" "${@:?which command?}"
}

# Answers one request of fence_vm with the agent's exit code.
verb_answer-fence ()
{
  local action node

  read -r action node
  [ "$action" = monitor ] || known "${node:?}"
  case $action in
    monitor) ;;
    status) is_running "$node" || { echo 2; return; } ;;
    off) echo "off $node" >&2; power_off "$node" ;;
    on) is_running "$node" || power_on "$node" >&2 ;;
    *) die "unknown fence action $action" ;;
  esac
  echo 0
}

# on_all_nodes FUNCTION ARGUMENT...: calls FUNCTION NODE ARGUMENT... for all nodes at once.
on_all_nodes ()
{
  local node job jobs=()

  for node in $(nodes); do
    "$1" "$node" "${@:2}" </dev/null &
    jobs+=($!)
  done
  for job in "${jobs[@]}"; do
    wait "$job"
  done
}

qemu_says () { [[ $(tell_qemu "$1" info "$2") =~ $3 ]]; }

# A name without a slash is in the cache.
saved_directory ()
{
  [[ $1 == */* ]] && realpath -m "$1" || echo "${CLUSTER_VM_CACHE:-/var/cache/cluster-lab}/saved-$1"
}

save_node ()
{
  mkdir "$2/$1"
  tell_qemu "$1" migrate_set_parameter max-bandwidth 100G
  tell_qemu "$1" migrate -d "\"exec:cat >'$2/$1.memory'\""
  until_true 3000 qemu_says "$1" migrate 'status: (completed|failed)|blocked'
  qemu_says "$1" migrate 'status: completed' || die "cannot save $1: $(tell_qemu "$1" info migrate)"
  cp "$(<"$base/disk")/$1"/*.qcow2 "$2/$1/"
}

# QEMU cannot save a machine that has /shared mounted.
prepare_to_save ()
{
  inside "$1" sh -c 'sync; umount /shared'
  connect "$1" -O exit
}

continue_saved ()
{
  resume_node "$1"
  inside "$1" mount -t 9p -o trans=virtio,msize=262144 shared /shared
  inside "$1" date --set="$(get_time_of_day)" >/dev/null
}

verb_save ()
{
  local saved

  saved=$(saved_directory "${1:?which name?}")
  [ ! -e "$saved" ] || die "$saved already exists"
  mkdir -m 700 "$saved.$$"
  on_all_nodes prepare_to_save
  on_all_nodes suspend_node
  on_all_nodes save_node "$saved.$$"
  cp -a "$base"/{count,image,key,installed} "$(<"$base/disk")/shared" "$saved.$$/"
  mv "$saved.$$" "$saved"
  on_all_nodes continue_saved
}

load_node ()
{
  power_on "$1" -S -incoming "exec:cat '$2/$1.memory'"
  until_true 3000 qemu_says "$1" status $'paused\r' || die "cannot restore $1; delete $2"
}

verb_restore ()
{
  local saved

  saved=$(saved_directory "${1:?which name?}")
  [ -d "$saved" ] || die "$saved does not exist"
  [ -d "$(<"$saved/image")" ] || die "the image of $saved is no longer in the cache"
  make_base
  cp -a "$saved"/{count,image,key,installed,shared} "$saved"/n*/ "$base/"
  lay_switches
  on_all_nodes load_node "$saved"
  on_all_nodes continue_saved
}

list_checksums () { (cd "$1" && find . -xtype f -exec md5sum {} +) | sort; }

install_on_node ()
{
  inside "$1" sh -ec 'tar -xf /shared/.tree.tar --keep-directory-symlink --no-same-owner --warning=no-timestamp
    systemd-sysusers; sync; systemctl daemon-reload
    systemctl kill --signal=KILL --kill-who=main "cluster-resource-monitor@*" cluster-watchdog || true
    systemctl try-restart clusterd cluster-setup.service'
}

verb_install ()
{
  local tree=${1:?which directory?} archive node

  archive=$(<"$base/disk")/shared/.tree.tar
  comm -23 <(list_checksums "$tree") <(sort "$base/installed") | cut -c 35- >"$base/changed"
  [ -s "$base/changed" ] || return 0
  tar -C "$tree" -cf "$archive" --files-from="$base/changed"
  for node in $(nodes); do
    install_on_node "$node" </dev/null
  done
  rm "$archive"
  list_checksums "$tree" >"$base/installed"
}

# use_image [PACKAGE_DIRECTORY]
use_image ()
{
  local image tree

  hash "${qemu[0]}" qemu-img socat || die "QEMU or socat is missing: apt-get install qemu-system-x86 qemu-utils socat"
  image=$("$here/vm-image.sh" "$1")
  echo "$image" >"$base/image"
  while read -r tree; do
    list_checksums "$tree"
  done <"$base/trees" >"$base/installed"
}

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# One command protects a running Apache and MariaDB on machines that name no pool, so the volume is in a file on their
# root disks. A client commits numbered rows meanwhile.
#
#   test-vm-plain-machines.sh BUILD_DIRECTORY [STEP]...
# shellcheck disable=SC2317,SC2119,SC2016 # run_steps calls the functions, and the nodes expand their scripts
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/lab/vm-frame.sh
. "$here/vm-frame.sh"
# shellcheck source=tests/lab/vm-shop.sh
. "$here/vm-shop.sh"
# shellcheck source=tests/lab/vm-wiki.sh
. "$here/vm-wiki.sh"

steps=("${@:2}")
[ $# -gt 1 ] || steps=(adopt drill power-cut grow full-root shutdown missing-file memory hand-back disk leftovers)

size_of_file () { on "$1" stat -c %s $file; }
size_of_volume () { on "$primary" df --block-size=1M --output=size /var/lib/mysql | sed 1d; }
server_id () { process_of_service "$primary" mariadb; }
# A copy of the whole volume is slow under emulation.
await_full_copy () { within 1200 drbd_shows "$1" 'Connected.*UpToDate/UpToDate'; }
has_only_disk () { on "$1" sh -c '[ "$(pvs --noheadings --options pv_name | xargs)$(losetup)" = /dev/vdd ]'; }

try_drill () { on n3 cluster drill wiki --yes; serves_page; }

try_power-cut ()
{
  "$lab" kill "$primary"
  await_commits "$secondary"
  within 120 serves_page
  "$lab" start "$primary"
}

try_grow ()
{
  local server before size

  server=$(server_id) before=$(size_of_file "$secondary") size=$(size_of_volume)
  is_refused 'must leave.*too little' on n3 cluster volume grow wiki 3G
  on n3 cluster volume grow wiki "$(size_plus 64)"
  [ "$(size_of_volume)" -ge $((size + 50)) ] || wrong "the file system has not grown"
  [ $((($(size_of_file "$secondary") - before) >> 20)) = 64 ] || wrong "the file has not grown by what the volume needs"
  [ "$(server_id)" = "$server" ] || wrong "the server was restarted"
  on "$primary" sh -c '! fstrim /var/lib/mysql'
  check_file n1 n2
}

# The writes go to blocks of the file that were never written. A full node does not vote, so the nodes take turns.
# clusterd can give up its reserve at any moment, so the last loop ends only when a write has failed.
try_full-root ()
{
  local node

  for node in "$secondary" "$primary"; do
    on "$node" sh -c 'name () { mktemp -up /var/tmp filler.XXXXXX; }
      for size in 256M 4M 64K 4K; do while fallocate -l $size "$(name)"; do :; done; done 2>/dev/null
      while head -c 64K /dev/zero >"$(name)"; do :; done; df /'
    on "$primary" dd if=/dev/zero of="/var/lib/mysql/ballast.$node" bs=1M count=100 conv=fsync status=none
    await_commits "$primary"
    drbd_shows "$primary" 'Connected.*UpToDate/UpToDate'
    is_refused "$node.*too little" on n3 cluster volume grow wiki "$(size_plus 64)"
    on "$node" sh -c 'rm /var/tmp/filler.*'
    within 120 survives_next n3
  done
  on "$primary" rm /var/lib/mysql/ballast.n{1,2}
}

# restart_cleanly NODE: the root file system must need no recovery, so nothing has held it open for writing.
restart_cleanly ()
{
  local since=$SECONDS seconds

  "$lab" stop "$1"
  seconds=$(((SECONDS - since) / CLUSTER_VM_SLOWDOWN))
  echo "$1 has shut down in $seconds s."
  [ $seconds -lt 90 ] || wrong "the shutdown has waited for a timeout"
  "$lab" start "$1"
  on "$1" sh -c '! dmesg | grep "(vda): recovery"'
}

try_shutdown () { restart_cleanly "$primary"; await_commits "$secondary"; }

try_missing-file ()
{
  on "$secondary" rm $file
  within 120 is_listed 'pool file has been deleted'
  restart_cleanly "$secondary"
  within 300 is_listed "$file is missing.*cluster volume replace '?wiki'? $secondary"
  # The node tries to open its copy every 15 s.
  let_pass 35
  has_no_file "$secondary" || wrong "the file was created again"
  on n3 cluster volume replace wiki "$secondary" --yes
  await_full_copy "$secondary"
  check_file "$secondary"
}

# Each node keeps 60 MB, and has no swap.
try_memory ()
{
  cat >"$shared/hog.py" <<'END'
import pathlib, re, signal
free = int(re.search(r"MemAvailable: *(\d+)", pathlib.Path("/proc/meminfo").read_text())[1])
kept = b"x" * ((free - 60000) * 1024)
pathlib.Path("/run/hog").touch()
signal.pause()
END
  on_each 'dmesg --clear; systemd-run --quiet --unit=hog python3 /shared/hog.py; timeout 200 sh -c "until rm /run/hog 2>/dev/null; do sleep 1; done"' n1 n2
  on "$secondary" sh -c 'drbdsetup invalidate /dev/drbd[0-9]*'
  await_drbd "$secondary" SyncTarget
  on "$primary" timeout 600 dd if=/dev/zero of=/var/lib/mysql/ballast bs=1M count=250 conv=fsync
  await_full_copy "$primary"
  drbd_shows "$primary" ro:Primary
  on_each 'grep MemAvailable /proc/meminfo; systemctl is-active hog; systemctl stop hog; rm -f /var/lib/mysql/ballast
    ! dmesg | grep -E "blocked for more|Out of memory"' n1 n2
}

# The servers run from the file without the cluster, also after a reboot. The group then returns with its data.
try_hand-back ()
{
  on n3 cluster group delete wiki --keep-running --yes
  "$lab" stop "$primary"
  "$lab" start "$primary"
  on "$primary" ip address add $address/24 dev eth0
  check_commits
  serves_page
  check_file "$primary"
  on "$primary" systemctl --quiet disable apache2 mariadb cluster-volume-wiki
  restart_cleanly "$primary"
  within 300 are_up n1 n2 n3
  on n3 cluster group create wiki --template=mariadb --set=address=$address --set=storage-type=replicated
  await_full_copy "$primary"
}

# No step can follow that needs the file.
try_disk ()
{
  local server

  server=$(server_id)
  is_refused 'cannot take over' on n3 cluster volume pool n1 /dev/vdb
  on n3 cluster volume pool n1 /dev/vdd
  on n3 cluster volume pool n2 /dev/vdd
  within 400 has_no_file n1
  within 400 has_no_file n2
  [ "$(server_id)" = "$server" ] || wrong "the server was restarted"
  within 60 has_only_disk n1
  within 60 has_only_disk n2
  try_move
}

# It follows "disk". One file is as a power cut leaves it at the end of the move. The other was deleted with a copy in it.
try_leftovers ()
{
  local label='fallocate -l 32M /var/tmp/pool; loop=$(losetup --find --show /var/tmp/pool)
    pvcreate --norestorefile --uuid Cluste-rVol-0000-0000-0000-0000-000000 $loop'

  on "$secondary" sh -ec "$label; losetup --detach \$loop; mkdir -p ${file%/*}; mv /var/tmp/pool $file"
  within 120 has_no_file "$secondary"
  within 60 has_only_disk "$secondary"
  on "$primary" sh -ec "$label; vgcreate lost \$loop; lvcreate --size=4M --addtag cluster-volume=lost lost; rm /var/tmp/pool"
  on n3 cluster volume delete lost --node="$primary" --yes
  within 60 has_only_disk "$primary"
}

open_vm_lab plain-machines "$1" --slow-clocks
if [ "${steps[0]}" = adopt ]; then
  make_wiki
  steps=("${steps[@]:1}")
else
  prepared wiki
fi
await_two_copies wiki
serves_page
start_client
run_steps "${steps[@]}"

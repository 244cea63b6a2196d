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
[ $# -gt 1 ] || steps=(adopt drill power-cut grow full-root shutdown missing-file memory hand-back disk)

size_of_file () { on "$1" stat -c %s $file; }
size_of_volume () { on "$primary" df --block-size=1M --output=size /var/lib/mysql | sed 1d; }
server_id () { process_of_service "$primary" mariadb; }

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
  # The file is 5 MiB larger than its volume.
  on n3 cluster volume grow wiki $(((before >> 20) + 59))M
  [ "$(size_of_volume)" -ge $((size + 50)) ] || wrong "the file system has not grown"
  [ $((($(size_of_file "$secondary") - before) >> 20)) = 64 ] || wrong "the file has not grown by what the volume needs"
  [ "$(server_id)" = "$server" ] || wrong "the server was restarted"
  on "$primary" sh -c '! fstrim /var/lib/mysql'
  check_file n1 n2
}

# The writes go to blocks of the file that were never written.
try_full-root ()
{
  on_each 'for size in 256M 4M 64K 4K; do while fallocate -l $size "$(mktemp -up /var/tmp filler.XXXXXX)"; do :; done; done 2>/dev/null
    ! head -c 1M /dev/zero >/var/tmp/filler.last 2>/dev/null' n1 n2
  on "$primary" dd if=/dev/zero of=/var/lib/mysql/ballast bs=1M count=100 conv=fsync status=none
  await_commits "$primary"
  drbd_shows "$primary" 'Connected.*UpToDate/UpToDate'
  is_refused 'too little' on n3 cluster volume grow wiki 900M
  on_each 'rm -f /var/tmp/filler.* /var/lib/mysql/ballast' n1 n2
}

# restart_cleanly NODE: the root file system must need no recovery, so nothing has held it open for writing.
restart_cleanly ()
{
  local since=$SECONDS

  "$lab" stop "$1"
  echo "$1 has shut down in $((SECONDS - since)) s."
  [ $((SECONDS - since)) -lt 90 ] || wrong "the shutdown has waited for a timeout"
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
  sleep 35
  has_no_file "$secondary" || wrong "the file was created again"
  on n3 cluster volume replace wiki "$secondary" --yes
  await_drbd "$secondary" 'Connected.*UpToDate/UpToDate'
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
  await_drbd "$primary" 'Primary.*UpToDate/UpToDate'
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
  within 60 on_each '[ "$(pvs --noheadings --options pv_name | xargs)$(losetup)" = /dev/vdd ]' n1 n2
  try_move
}

open_vm_lab plain-machines "$1"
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

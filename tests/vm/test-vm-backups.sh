#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Backs up a wiki from snapshots of its volume, while a client commits numbered rows. tests/backups has the faults of
# the repository.
#
#   test-vm-backups.sh BUILD_DIRECTORY [STEP]...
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
[ $# -gt 1 ] || steps=(instant overflow grow move power-cut rehearsal restore)

has_snapshot () { on "$1" sh -c 'ls /dev/mapper/*-snap'; }
lacks_snapshot () { ! has_snapshot "$1"; }

# A restic that waits for the test before it reads the snapshot.
set_up ()
{
  local page command

  for page in README.md docs/getting-started.md; do
    for command in 'set wiki --repository=' 'run wiki' 'test wiki'; do
      grep -F "cluster backup $command" "$here/../../$page" || wrong "$page shows another command"
    done
  done
  mkdir -p "$shared/bin"
  printf '%s\n' '#!/bin/sh' '[ "$1" != backup ] || { touch /shared/held; while [ -e /shared/hold ]; do sleep 2; done; }' \
    'exec /usr/bin/restic "$@"' \
    | install /dev/stdin "$shared/bin/restic"
  echo secret >"$shared/password"
  on n1 cluster backup set wiki --repository=/shared/vault --password=@/shared/password --size=32M --schedule=never \
    --env=PATH=/shared/bin:/usr/bin:/bin
}

# Starts a backup, and returns when it has its snapshot. $backup is the process of the command.
hold_backup ()
{
  rm -f "$shared/held"
  touch "$shared/hold"
  on "$primary" cluster backup run wiki >"$shared/said" 2>&1 &
  backup=$!
  within 600 test -e "$shared/held"
}

# release_backup PATTERN: the command's output must match.
release_backup ()
{
  rm "$shared/hold"
  wait "$backup" || true
  tail -n 1 "$shared/said" | grep -E "$1" || wrong "the backup has said: $(<"$shared/said")"
}

try_instant ()
{
  on "$primary" sh -c 'echo before >/var/www/marker'
  hold_backup
  on "$primary" sh -c 'echo after >/var/www/marker'
  release_backup 'Saved the backup'
  lacks_snapshot "$primary" || wrong "the snapshot remains"
  on "$primary" sh -ec 'rm -rf /root/found; cluster backup restore wiki /var/www/marker --to=/root/found; grep -x before /root/found/marker'
}

try_overflow ()
{
  hold_backup
  on "$primary" sh -ec 'dd if=/dev/zero of=/var/www/ballast bs=1M count=36 conv=fsync status=none; rm /var/www/ballast'
  release_backup 'snapshot became invalid'
  within 120 is_listed 'last backup has failed'
  [[ $(on "$primary" cluster backup list wiki | grep -cw complete) = 1 ]] || wrong "the invalid backup counts"
}

try_grow ()
{
  hold_backup
  on "$primary" cluster volume grow wiki "$(size_plus 32)"
  release_backup 'was interrupted'
}

# The new owner reads only what has changed.
try_move ()
{
  hold_backup
  on "$primary" cluster move wiki "$secondary"
  release_backup 'was interrupted'
  within 120 lacks_snapshot "$primary"
  on "$secondary" cluster backup run wiki --json | python3 -c 'import json, sys
result = json.load(sys.stdin)["result"]
print(result)
assert result["unchanged_files"] > 100'
}

try_power-cut ()
{
  hold_backup
  "$lab" kill "$primary"
  rm "$shared/hold"
  await_commits "$secondary"
  primary=$secondary within 300 is_listed 'last backup has failed: It was interrupted'
  "$lab" start "$primary"
  await_drbd "$primary" 'Connected.*UpToDate/UpToDate'
  lacks_snapshot "$primary" || wrong "the snapshot remains"
}

try_rehearsal () { on "$primary" cluster backup test wiki | grep 'read its tables: /var/lib/mysql'; }

# Only the rows that were acknowledged before the backup have to return.
back_up_commits ()
{
  cp "$shared/commits" "$shared/saved-commits"
  on "$(serving_node)" cluster backup run wiki
  await_commits
  stop_client
  mv "$shared/saved-commits" "$shared/commits"
}

# The first volume has taken half of the room on the root disk, and has grown since. A second one must be smaller.
try_restore ()
{
  back_up_commits
  on "$primary" rm /var/www/html/index.html
  on "$primary" cluster backup restore wiki --size=256M --yes
  serves_page
  on "$primary" cluster volume list | grep -E '^wiki +- +kept'
  start_client
}

# The volume of a restored group has another name.
await_two_copies () { within 400 on n1 sh -c 'cluster volume list | grep -E " wiki +healthy"'; }

open_vm_lab backups "$1" --slow-clocks
prepared wiki
await_two_copies
set_up
start_client
run_steps "${steps[@]}"

step "all nodes are destroyed, and a new cluster restores the wiki"
back_up_commits
rescued=$(mktemp -d)
cp -a "$shared"/{vault,password,commits} "$rescued"
"$lab" down
prepared trio
mv "$rescued"/* "$shared"
rmdir "$rescued"
within 180 are_up n1 n2 n3
address=10.77.1.102
on n1 cluster backup restore --repository=/shared/vault --password=@/shared/password --address=$address --yes
serves_page
start_client
check_commits
await_two_copies
on n1 cluster drill wiki --yes
check_commits

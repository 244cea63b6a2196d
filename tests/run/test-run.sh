#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests that ./dev run does what it says, without a terminal, and leaves nothing behind.
#
#   test-run.sh BUILD_DIRECTORY root|user
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
build=$1
who=$2
as=()

if [ "$who" = root ] && [ "$(id -u)" != 0 ]; then
  echo "needs root; as an ordinary user the other test does the same"
  exit 77
fi

# As root, somebody who owns nothing stands for an ordinary user, and sees the tree where he can reach it.
if [ "$who" = user ] && [ "$(id -u)" = 0 ]; then
  if [ $# = 2 ]; then
    place=$(mktemp -d /tmp/cluster-test-run.XXXXXX)
    trap 'rmdir "$place"' EXIT
    unshare --mount bash "$here/test-run.sh" "$build" user "$place"
    exit
  fi
  place=$3
  mount -t tmpfs -o mode=755 tmpfs "$place"
  mkdir "$place/source" "$place/build"
  mount --bind "$here/../.." "$place/source"
  mount --bind "$build" "$place/build"
  here=$place/source/tests/run
  build=$place/build
  as=(setpriv --reuid nobody --regid nogroup --clear-groups env HOME=/ LC_ALL=C.UTF-8 PATH=/usr/local/bin:/usr/bin:/bin) # Debian's for an ordinary user
fi

if [ "$who" = user ] && ! "${as[@]}" unshare --user --map-root-user --net --mount --pid --fork --mount-proc true 2>/dev/null; then
  echo "this system lets ordinary users make no namespaces"
  exit 77
fi

output=$(mktemp)
trap 'rm -f "$output"' EXIT
code=0
"${as[@]}" "$here/run.sh" "$build" </dev/null >"$output" 2>&1 || code=$?
cat "$output"
[ $code = 0 ] || { echo "it did not come back: exit code $code"; exit 1; }
for fault in crash hang; do
  grep -q "It answers again.* after the $fault" "$output" || { echo "it does not say that it came back after the $fault"; exit 1; }
done
if grep -qs '^cluster-run ' /proc/mounts; then
  echo "something is still mounted"
  exit 1
fi

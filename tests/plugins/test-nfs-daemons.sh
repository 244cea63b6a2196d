#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Runs the monitor action of ocf:cluster:nfs-server in namespaces of its own, with copies of sleep as the daemons.
#
#   test-nfs-daemons.sh AGENT
set -euo pipefail

readonly DEGRADED=190
if [ $$ != 1 ]; then
  unshare --mount --pid --fork --mount-proc true 2>/dev/null || { echo "needs root and namespaces"; exit 77; }
  exec unshare --mount --pid --fork --kill-child --mount-proc bash "$0" "$@"
fi

agent=$1
mount -t tmpfs run /run
mount -t tmpfs fs /proc/fs
mkdir -p /run/bin /run/state /run/cluster-nfs /proc/fs/nfsd
echo 8 >/proc/fs/nfsd/threads
ln -s /run/state /run/cluster-nfs/state
# NFS 3 is off, so only rpc.statd is registered.
printf '#!/bin/sh\ncase $* in *100005*) exit 1 ;; esac\n' >/run/bin/rpcinfo
printf '#!/bin/sh\n' >/run/bin/ss
chmod +x /run/bin/*
export PATH=/run/bin:$PATH OCF_RESKEY_state_directory=/run/state OCF_RESKEY_address=192.0.2.15

await_state () { until grep -q "^State:.$2" "/proc/$1/status" && grep -qx "$3" "/proc/$1/comm"; do :; done; }

# expect CODE [MESSAGE]
expect ()
{
  local code=0 said

  said=$(sh "$agent" monitor 2>&1) || code=$?
  [[ $code = "$1" && $said == *"${2:-}"* ]] || { echo "WRONG: expected $*, but got $code: $said"; exit 1; }
}

age_records ()
{
  local file since sleeps

  for file in /run/cluster-nfs/stuck-*; do
    [ -e "$file" ] || continue
    read -r since sleeps <"$file"
    echo "$((since - 60)) $sleeps" >"$file"
  done
}

declare -A pids
for daemon in nfsdcld rpc.statd rpc.mountd rpc.idmapd; do
  cp /bin/sleep /run/bin/$daemon
  $daemon 600 &
  pids[$daemon]=$!
  await_state $! S $daemon
done
expect 0
age_records
expect 0

for daemon in nfsdcld rpc.mountd rpc.idmapd; do
  pid=${pids[$daemon]}
  kill -STOP "$pid"
  await_state "$pid" T $daemon
  expect 0
  age_records
  expect $DEGRADED "$daemon makes no progress"
  # A busy daemon is never seen idle, but it has slept in between.
  kill -CONT "$pid"
  await_state "$pid" S $daemon
  kill -STOP "$pid"
  await_state "$pid" T $daemon
  expect 0
  age_records
  kill -CONT "$pid"
  await_state "$pid" S $daemon
  expect 0
done

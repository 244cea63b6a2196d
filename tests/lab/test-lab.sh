#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests the lab itself: two machines boot, hear each other or not as their cables are, and come back after a power cut
# with their disk as it was.
#
#   test-lab.sh hybrid|unified
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
# shellcheck source=tests/lab/need.sh
. "$here/need.sh"
need_lab

# The number: a run that was cut off leaves its machines behind, and another may be on.
export CLUSTER_LAB=test-$1-$$
lab=$here/lab.sh
options=()
[ "$1" = hybrid ] || options=(--unified)
trap '"$lab" down' EXIT

hears ()
{
  "$lab" exec "$1" busybox ping -c 1 -W 1 "$2" >/dev/null
}

expect () { "$@" || { echo "not so: $*"; exit 1; }; }
refuse () { ! "$@" || { echo "should not be so: $*"; exit 1; }; }

"$lab" up 2 "${options[@]}"
expect hears n1 10.77.1.2
expect hears n1 10.77.2.2

# A node loads no library from a directory that was added to the host's search path.
libraries=$("$lab" exec n1 ldconfig -p | sed -n 's/.* => //p')
expect grep -q '/libc\.so' <<<"$libraries"
refuse grep -Ev '^(/usr(/local)?)?/lib' <<<"$libraries"

"$lab" cut n2 0
refuse hears n1 10.77.1.2
expect hears n1 10.77.2.2
"$lab" heal n2
expect hears n1 10.77.1.2

"$lab" partition n1 n2
refuse hears n1 10.77.2.2
"$lab" heal-all
expect hears n1 10.77.2.2

# A freeze stops and continues all processes of a node, and so does systemd at the end of a shutdown.
code=0
timeout --signal=KILL 30 "$lab" exec n1 sh -c \
  '(until grep -q "^State:.T" /proc/$$/status; do sleep 0.1; done; sleep 0.5; kill -CONT $$) & kill -STOP $$; exit 7' || code=$?
expect test "$code" = 7

"$lab" exec n1 sh -c 'echo kept >/var/lib/kept && sync'
"$lab" kill n1
refuse hears n2 10.77.1.1
"$lab" start n1
expect "$lab" exec n1 grep -q kept /var/lib/kept
expect hears n2 10.77.1.1
expect "$lab" exec n1 systemctl is-active --quiet dbus
if [ "$1" = unified ]; then
  expect "$lab" exec n1 test -f /sys/fs/cgroup/cgroup.controllers
fi

"$lab" down
refuse test -e "/tmp/cluster-$CLUSTER_LAB"
refuse grep -q "cluster-$CLUSTER_LAB" /proc/mounts

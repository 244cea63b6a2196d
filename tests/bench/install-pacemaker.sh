#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Puts Debian's Pacemaker and the measuring programs into a lab node before it boots; nothing of it starts by itself.
#
#   install-pacemaker.sh ROOT
#
# With CLUSTER_PACEMAKER_ONLY=1, nothing is compiled.
set -euo pipefail

root=$1
here=$(dirname "$(readlink -f "$0")")
# The first machine of a lab compiles, the others need no compiler.
compiled=/tmp/cluster-${CLUSTER_LAB:-lab}/pacemaker-changes
[ -z "${CLUSTER_PACEMAKER_ONLY:-}" ] || touch "$compiled"
packages=(corosync pacemaker pacemaker-cli-utils resource-agents)
read -r -a more <<<"${CLUSTER_BENCH_PACKAGES:-}"
packages+=("${more[@]}")
[ -e "$compiled" ] || packages+=(pacemaker-dev gcc libc6-dev pkgconf)

install -d "$root/opt/bench"
cp "$here"/*.py "$here"/*.c "$root/opt/bench/"

# Nothing that is installed starts: it is not this machine's process namespace, but its network.
printf '#!/bin/sh\nexit 101\n' >"$root/usr/sbin/policy-rc.d"
chmod 755 "$root/usr/sbin/policy-rc.d"
cp -L /etc/resolv.conf "$root/etc/resolv.conf"
mount --rbind /dev "$root/dev"
mount -t proc proc "$root/proc"
trap 'umount -l "$root/proc" "$root/dev"' EXIT
chroot "$root" env DEBIAN_FRONTEND=noninteractive sh -c \
  'apt-get update -q && apt-get install -q -y --no-install-recommends --no-upgrade -o Dpkg::Options::=--force-unsafe-io "$@"' sh "${packages[@]}" \
  >"$root/opt/bench/install.log" 2>&1 </dev/null \
  || { tail -n 20 "$root/opt/bench/install.log" >&2; exit 1; }
rm -f "$root/usr/sbin/policy-rc.d"
systemctl --root="$root" --quiet disable pacemaker corosync pcsd 2>/dev/null || true
systemctl --root="$root" --quiet disable etcd patroni 2>/dev/null || true

if [ ! -e "$compiled" ]; then
  # shellcheck disable=SC2016
  chroot "$root" sh -c 'gcc -O2 -o /opt/bench/pacemaker-changes /opt/bench/pacemaker-changes.c \
    $(pkg-config --cflags --libs pacemaker-cib libxml-2.0 glib-2.0) -lcib -lcrmcommon'
  cp "$root/opt/bench/pacemaker-changes" "$compiled"
fi
cp "$compiled" "$root/opt/bench/pacemaker-changes"

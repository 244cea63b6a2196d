#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Installs Debian packages into a layer above this machine's system, which stays unchanged. Lab nodes get them, with dpkg's
# records, from CLUSTER_LAB_ROOT=DIRECTORY/layer:/. The layer is in memory until the caller unmounts DIRECTORY.
#
#   package-layer.sh DIRECTORY PACKAGE...
set -euo pipefail

in_root=$(dirname "$(readlink -f "$0")")/../package/in-root.sh
root=$1/root

mount -t tmpfs layer "$1"
mkdir "$1"/{layer,work,root}
mount -t overlay overlay -o "lowerdir=/,upperdir=$1/layer,workdir=$1/work" "$root"
trap 'umount "$root"' EXIT
printf '#!/bin/sh\nexit 101\n' | install /dev/stdin "$root/usr/sbin/policy-rc.d"
rm -f "$root/var/lib/man-db/auto-update"
"$in_root" "$root" apt-get --yes --quiet --no-install-recommends --no-upgrade install "${@:2}"
# Init scripts would start at each boot.
rm -f "$root"/etc/rc[0-6].d/* "$root/usr/sbin/policy-rc.d"

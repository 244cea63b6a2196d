#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# For lab.sh up --setup: makes a lab node an ordinary Debian machine without Cluster Server.
#
#   prepare-node.sh ROOT
set -euo pipefail

root=${1:?which root directory?}

# The lab boots a copy of this machine, where the product may be installed and packages may be forbidden to start services.
mapfile -t installed < <(dpkg-query --root="$root" --show --showformat='${Package}\n' cluster-{administrator,client,server,server-dev,server-doc} 2>/dev/null)
[ ${#installed[@]} = 0 ] || chroot "$root" dpkg --purge "${installed[@]}"
rm -f "$root/usr/sbin/policy-rc.d"
# Indexing the manual pages would take longer than the test.
rm -f "$root/var/lib/man-db/auto-update"

# Debian's Corosync runs from its installation on, with an example configuration. The lab has deleted that file.
[ -x "$root/usr/sbin/corosync" ] || exit 0
# The dependencies are installed, so apt need not read its package lists.
rm -f "$root"/var/lib/apt/lists/*Packages* "$root"/var/lib/apt/lists/*Translation*
cat >"$root/etc/corosync/corosync.conf" <<'END'
totem {
  version: 2
  cluster_name: debian
  crypto_cipher: none
  crypto_hash: none
}
quorum {
  provider: corosync_votequorum
}
nodelist {
  node {
    name: node1
    nodeid: 1
    ring0_addr: 127.0.0.1
  }
}
END
systemctl --root="$root" --quiet enable corosync.service

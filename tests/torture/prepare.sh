#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Puts the workload into a machine before it boots, and what it takes to see afterwards what happened there.
#
#   prepare.sh ROOT
set -euo pipefail

root=$1
here=$(dirname "$(readlink -f "$0")")

"$here/../lab/fence-setup.sh" "$root"
install -D -t "$root/opt/torture" -m 755 "$here/client.py" "$here/hold.sh"
cat >"$root/etc/systemd/system/torture.service" <<'U'
[Unit]
StartLimitIntervalSec=0
[Service]
ExecStart=/opt/torture/client.py /shared/torture
Restart=always
RestartSec=1
[Install]
WantedBy=multi-user.target
U
systemctl --root="$root" --quiet enable torture.service
for group in g1 g2 g3; do
  printf '[Service]\nExecStart=/bin/sleep infinity\n[Install]\nWantedBy=multi-user.target\n' >"$root/etc/systemd/system/$group-service.service"
done

# Journals that outlive a power cut.
printf '[Journal]\nStorage=persistent\nSyncIntervalSec=1\nSystemMaxUse=200M\nRateLimitBurst=0\n' >"$root/etc/systemd/journald.conf.d/torture.conf"
# A disk that can be full while the others' are not.
mkdir -p "$root/var/lib/cluster"
mount -t tmpfs -o size=200m,mode=755 cluster-database "$root/var/lib/cluster"

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Prepares a node of the scale benchmark. Sixteen busy nodes on two processors each run at an eighth of their speed, so
# systemd must wait eight times as long before it takes clusterd for hung.
#
#   scale-setup.sh ROOT
set -euo pipefail

install -D -m 644 /dev/stdin "${1:?the root of the node}/etc/systemd/system/clusterd.service.d/scale.conf" <<'END'
[Service]
WatchdogSec=80
END

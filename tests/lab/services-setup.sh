#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Enables the services in CLUSTER_LAB_SERVICES in a node, as their packages do. For lab.sh up --setup.
set -euo pipefail

for unit in ${CLUSTER_LAB_SERVICES:?}; do
  systemctl --root="$1" --quiet enable "$unit.service"
done

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Prepares a node for the guest mode, which has libvirt instead of the database clients.
#
#   prepare-guests.sh ROOT
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")

"$here/prepare.sh" "$1"
systemctl --root="$1" --quiet disable torture.service
"$here/../lab/hypervisor-setup.sh" "$1"

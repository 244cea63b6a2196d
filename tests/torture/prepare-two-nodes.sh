#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Like prepare-database.sh, with a simulated watchdog.
#
#   prepare-two-nodes.sh ROOT
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")

"$here/prepare-database.sh" "$1"
"$here/../lab/watchdog-setup.sh" "$1"

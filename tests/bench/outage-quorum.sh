#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Measures the part outage-quorum on an installed tree, and stores the figures in FOLDER for report.py.
#
#   outage-quorum.sh TREE FOLDER [--quick]
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
export CLUSTER_LAB=${CLUSTER_LAB:-bench}

mkdir -p "${2:?usage: outage-quorum.sh TREE FOLDER [--quick]}"
trap '"$here/outage-labs.sh" down' EXIT
"$here/outage-labs.sh" quorum "$1"
/usr/bin/python3 -B "$here/outage_quorum.py" "$2/outage-quorum.json" "${@:3}"

#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Adopts a service onto a volume with Cluster Administrator over SSH, grows the volume and replaces a copy. The volume is a mock.
#
#   test-administrator-volumes.sh BUILD_DIRECTORY MOCK_MODULE
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/workstation.sh
. "$here/workstation.sh"
need_screen_tools
command -v busybox >/dev/null || { echo "needs busybox"; exit 77; }

open_lab volume-window 3 "$1"
cp "$2" "$(find "$tree" -name libreplicated-volume.so)"
"$lab" up 3 --tree "$tree"
make_cluster 3
on n1 cluster cluster set Detection=relaxed --yes
run_jobs --host=n3 "$here/../adoption/job-volume.py"

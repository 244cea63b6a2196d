#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Does the jobs in jobs/ with Cluster Administrator, in the order of their names. The program runs on a workstation, reaches three new machines over SSH,
# and is operated over AT-SPI.
#
#   test-administrator-jobs.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/workstation.sh
. "$here/workstation.sh"

need_screen_tools
open_lab jobs 3 "$1"

step "three machines that belong to no cluster"
"$lab" up 3 --tree "$tree" --setup "$here/fence-setup.sh"
for node in n1 n2 n3; do within 60 on $node cluster setup show; done

run_jobs "$here"/jobs/job-*.py
step "done"

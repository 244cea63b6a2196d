#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests on a booted machine that a Corosync which delivers nothing is reported and restarted.
#
#   test-wedged-corosync.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab wedged 1 "$1"

status_says () { [[ $(on n1 cluster status) == *"$1"* ]]; }
is_recorded () { [[ $(on n1 cluster events) == *"Corosync was hung"* ]]; }

"$lab" up 1 --tree "$tree"
make_cluster 1
corosync=$(process_of_service n1 corosync)

step "status names the cause"
# Without cluster-setup nothing can restart Corosync, so the message stays however slow this machine is.
on n1 systemctl stop cluster-setup.socket cluster-setup.service
on n1 kill -STOP "$corosync"
within 60 status_says "Corosync is hung"

step "Corosync is restarted"
on n1 systemctl start cluster-setup.socket
within 120 is_another_process n1 corosync "$corosync"
within 60 is_recorded
within 60 node_is n1 n1 up
! status_says "is hung" || wrong "status still reports that Corosync is hung"

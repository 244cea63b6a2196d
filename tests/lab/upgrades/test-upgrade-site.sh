#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Stops two nodes of release 0.3, and upgrades them and their witness server. They have a guest, an acknowledged problem
# and an update that failed halfway. Nothing is forgotten.
#
#   test-upgrade-site.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/guests.sh
. "$here/guests.sh"
need_lab
released=$("$here/../compat/build-release.sh" 175650d4)
open_lab upgrade-site 3 "$1"

is_acknowledged () { on "$1" cluster problems --json | /usr/bin/python3 -c '
import json, sys
sys.exit(not any(item["id"] == "maintenance:reports" and item["acknowledged"] for item in json.load(sys.stdin)["items"]))'; }

step "two nodes and a witness server of release 0.3"
tree=$released boot_hypervisors 3
make_cluster 2
add_witness_server n3
start_guest n1 guest --nvram
adopt_guest n1 guest
on n1 sh -e <<'END'
cluster group create app
cluster resource create sleeper --group=app --type=generic-application 'CommandLine=/bin/sleep 4713'
cluster group owners app n1
cluster online app
cluster group create reports
cluster maintenance on reports --reason=audit
cluster acknowledge maintenance:reports --reason=planned
END
group_is n1 app online n1 || wrong "the application does not run on n1"

step "an update fails on n2, which stays paused"
update=(cluster update --yes --reboot=never '--command=test -e /shared/repaired')
refuses n2 n1 "${update[@]}"
node_is n1 n2 paused || wrong "n2 is not paused"
result=$(on n1 cluster update --status 2>&1 || true)
is_acknowledged n1 || wrong "the problem is not acknowledged"

step "the nodes and the witness server are upgraded"
shut_down n1 n2
for node in n1 n2 n3; do install_tree $node; done
on n3 systemctl restart cluster-witness-server.service
for node in n1 n2; do on $node systemctl start clusterd; done
within 60 node_is n1 n2 paused
expect_guest guest n1 2
within 60 group_is n1 app online n1
for node in n1 n2; do within 60 is_acknowledged $node; done
[ "$(on n1 cluster update --status 2>&1 || true)" = "$result" ] || wrong "the result of the update has changed"

step "the update is repeated, and the guest migrates and returns"
touch "$shared/repaired"
on n1 "${update[@]}"
node_is n1 n2 up || wrong "n2 was not resumed"
expect_guest guest n1 2

step "the witness server's old record lets the other node take over"
within 60 survives_next n2
"$lab" kill n1
within 60 on n2 cluster node confirm-down n1 --confirm=lab --yes --reason=test
expect_guest guest n2 3
within 60 group_is n2 app online n2

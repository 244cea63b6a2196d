#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests a checkpoint of release 0.3, in which an application counts its starts, after the cluster was stopped and
# upgraded. One node is forgotten at first, and must not form a majority with an upgraded one.
#
#   test-upgrade-checkpoints.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
need_lab
released=$("$here/../compat/build-release.sh" 175650d4)
open_lab upgrade-checkpoints 3 "$1"

has_starts () { [ "$(on "$1" cat /etc/app/starts | xargs)" = "$2" ]; }
has_file () { on "$1" test -e "$2"; }
is_quiet () { [[ $(on n1 cluster problems --json) != *checkpoint-* ]]; }
has_logged () { on "$1" journalctl --quiet --unit=clusterd --grep="$2"; }
has_given_up () { [ "$(on "$1" systemctl show --value --property ExecMainStatus clusterd)" = 5 ]; }
application () { on "$1" pgrep --full '^sleep 471105$'; }
move () { on n1 cluster move app "$1"; within 30 has_starts "$1" "$2"; }

step "three nodes of release 0.3"
"$lab" up 3 --tree "$released"
make_cluster 3
on n1 sh -e <<'END'
mkdir /etc/app
cluster cluster set Detection=relaxed
cluster group create app
cluster resource create counter --group=app --type=generic-application \
  CommandLine="sh -c 'hostname >>/etc/app/starts; exec sleep 471105'"
cluster resource add-checkpoint counter /etc/app
cluster move app n1
cluster online app
END
within 30 has_starts n1 n1
move n2 'n1 n2'
move n1 'n1 n2 n1'

step "an upgraded node and an old one do not work together"
shut_down n1 n2 n3
install_tree n1
install_tree n2
for node in n1 n3; do on $node systemctl start clusterd; done
within 60 has_logged n1 'runs a release before 0.6'
within 60 has_logged n3 'upgrade the older of the two nodes'
for node in n1 n3; do
  ! on $node cluster database set /applications/lab/mixed yes --timeout 10s || wrong "$node has committed a change"
done
has_starts n1 'n1 n2 n1' || wrong "the application was started without quorum"

step "two upgraded nodes raise the level, at which the old node stops"
on n2 systemctl start clusterd
within 60 has_given_up n3
install_tree n3
on n3 systemctl restart clusterd
within 60 are_up n1 n2 n3
[ "$(on n3 cluster cluster show -g ProtocolLevel)" = 6 ] || wrong "the cluster is not at level 6"

step "the application continues from the old checkpoint, and the standbys get it"
within 60 group_is n1 app online n1
within 30 has_starts n1 'n1 n2 n1 n1'
within 60 has_logged n1 'has replaced changes on node'
on n1 cluster resource resolve-checkpoint counter /etc/app cluster --node=n2
within 60 on n1 cluster cluster raise-level --yes
on n1 ln -s starts /etc/app/link
within 30 has_file n3 /etc/app/link
move n3 'n1 n2 n1 n1 n3'
within 30 has_starts n2 'n1 n2 n1 n1 n3'
within 30 is_quiet

step "a crash of the application loses no state"
on n3 kill -KILL "$(application n3)"
within 30 has_starts n1 'n1 n2 n1 n1 n3 n3'
within 30 is_quiet

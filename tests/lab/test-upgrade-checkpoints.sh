#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests a checkpoint of release 0.3, in which an application counts its starts, during and after a rolling upgrade.
#
#   test-upgrade-checkpoints.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
need_lab
released=$("$here/../compat/build-release.sh" 175650d4)
open_lab upgrade-checkpoints 3 "$1"

has_starts () { [ "$(on "$1" cat /etc/app/starts | xargs)" = "$2" ]; }
has_file () { on "$1" test -e "$2"; }
is_quiet () { [[ $(on n1 cluster problems --json) != *checkpoint-* ]]; }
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

step "the checkpoint moves between the releases in both directions"
upgrade_node n2
move n2 'n1 n2'
move n1 'n1 n2 n1'
process=$(application n1)

step "at the new level, the standbys get what the old monitor saves"
upgrade_node n3
upgrade_node n1
on n1 cluster cluster raise-level --yes
on n1 touch /etc/app/by-old-monitor
within 60 has_file n2 /etc/app/by-old-monitor
within 60 has_file n3 /etc/app/by-old-monitor
[ "$(application n1)" = "$process" ] || wrong "the application was restarted"
on n1 cluster resource resolve-checkpoint counter /etc/app cluster --node=n2
within 30 is_quiet

step "after a restart, it is stored in the new format"
on n1 cluster resource restart counter
within 30 has_starts n1 'n1 n2 n1 n1'
on n1 ln -s starts /etc/app/link
within 30 has_file n3 /etc/app/link
move n3 'n1 n2 n1 n1 n3'
within 30 has_starts n2 'n1 n2 n1 n1 n3'
within 30 is_quiet

step "a crash of the application loses no state"
on n3 kill -KILL "$(application n3)"
within 30 has_starts n1 'n1 n2 n1 n1 n3 n3'
within 30 is_quiet

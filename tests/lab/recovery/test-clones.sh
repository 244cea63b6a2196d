#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests a promotable clone of ocf:heartbeat:Stateful on three booted machines, with the commands that a user types.
#
#   test-clones.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab clones 3 "$1"

shows () { [ "$(on "$1" cluster group show db -g "$2")" = "$3" ]; }
count_promotions () { on n1 cluster events --kind promoted | grep -c promoted || true; }
has_instances () { [ "$(on "$1" cluster group show db -g Instances | tr -cs '[:alnum:]' ' ' | xargs)" = "$2" ]; }

step "a clone starts on every node, and one instance is promoted"
"$lab" up 3 --tree "$tree"
make_cluster 3
on n1 sh -ec '
  cluster group create db --clone --primaries=1
  cluster resource create state --group db --type ocf-agent Agent=ocf:heartbeat:Stateful
  cluster resource create beside --group db --type ocf-agent Agent=ocf:heartbeat:Dummy PrimaryOnly=yes
  cluster online db'
within 30 has_instances n2 "n1 n2 n3"
[ "$(on n1 cluster group list -g Name)" = db ] || wrong "the parts of the clone are listed as groups"

step "a switchover"
on n1 cluster promote db n3 --plan
on n1 cluster promote db n3
within 30 shows n2 Primaries n3
on n2 cluster status
on n2 cluster group show db
on n2 cluster explain db
on n2 cluster validate || true

step "restarting the services promotes nothing"
promotions=$(count_promotions)
for node in n3 n1; do
  on $node systemctl restart clusterd
  within 60 are_up n1 n2 n3
  within 30 group_is n2 db online n3
done
[ "$(count_promotions)" = "$promotions" ] || wrong "a restart of the service caused a promotion"

step "a rolling restart and a drain switch over"
on n1 cluster resource restart state
within 30 group_is n1 db online
on n1 cluster promote db n2
on n1 cluster node drain n2
within 30 has_instances n1 "n1 n3"
on n1 cluster node resume n2
within 30 has_instances n1 "n1 n2 n3"

step "the configuration survives export, deletion, undo and import"
on n1 sh -ec '
  cluster config commands
  cluster offline db
  cluster config export >/root/before
  cluster group delete db --destroy --yes
  cluster config undo --yes
  cluster group delete db --destroy --yes
  cluster config apply /root/before --yes
  cluster online db'
within 30 has_instances n1 "n1 n2 n3"

step "the primary's node loses power"
on n1 cluster promote db n3
"$lab" kill n3
within 60 node_is n1 n3 unclean
on n1 cluster explain db
on n1 cluster node confirm-down n3 --confirm=lab --yes
within 60 has_instances n1 "n1 n2"
within 60 group_is n1 db online
[[ "$(on n1 cluster group show db -g Primaries)" = n[12] ]] || wrong "no survivor was promoted"

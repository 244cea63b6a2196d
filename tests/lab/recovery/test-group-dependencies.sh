#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests dependencies between groups on three booted machines. Every start and stop is appended to one shared file.
#
#   test-group-dependencies.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab depend 3 "$1"

mkdir -p "$tree/opt"
for name in disk db app follower; do
  cat >"$tree/opt/$name" <<END
#!/bin/sh
if [ $name = follower ] && { [ \$1 = online ] || [ \$1 = offline ]; }; then
  grep -qs master /run/stateful.state || touch /shared/unpromoted
fi
case \$1 in
  online) touch /run/$name.state; echo "+$name" >>/shared/order ;;
  offline | terminate) if rm /run/$name.state 2>/dev/null; then echo "-$name" >>/shared/order; fi ;;
  is-alive) test -e /run/$name.state ;;
  *) exit 3 ;;
esac
END
  chmod 755 "$tree/opt/$name"
done

order_is () { [ "$(on n1 cat /shared/order | xargs)" = "$1" ]; }
order_ends_with_app () { [ "$(on n1 tail -n 1 /shared/order)" = +app ]; }
expect_order ()
{
  within 60 order_is "$1"
  on n1 truncate --size=0 /shared/order
}

step "db needs disk on its node, and app needs db anywhere"
"$lab" up 3 --tree "$tree"
make_cluster 3
# shellcheck disable=SC2016 # expanded on the node
on n1 sh -ec '
  for name in disk db app; do
    cluster group create $name
    cluster resource create $name-1 --group $name --type generic-script ScriptPath=/opt/$name
  done
  cluster group depend db disk --same-node
  cluster group depend app db
  cluster group move disk n2
  cluster group online app'
expect_order "+disk +db +app"
within 30 group_is n1 db online n2
within 30 group_is n1 app online n1

step "a move takes the tied group along, and the dependent on another node restarts around it"
on n1 cluster group move db n3
expect_order "-app -db -disk +disk +db +app"
within 30 group_is n1 disk online n3

step "restarting the services restarts no resource"
within 30 group_is n1 app online n1
for node in n3 n1; do
  on $node systemctl restart clusterd
  within 60 are_up n1 n2 n3
done
within 30 group_is n2 app online n1
within 30 group_is n2 db online n3

step "taking a provider offline stops its dependents first, and they return with it"
on n2 cluster group offline disk
expect_order "-app -db -disk"
within 30 group_is n2 app blocked
on n2 cluster group online disk
expect_order "+disk +db +app"

step "a group follows the primary of a clone, and stops before the demotion"
on n1 sh -ec '
  cluster group create stateful --clone --primaries=1
  cluster resource create stateful-1 --group stateful --type ocf-agent Agent=ocf:heartbeat:Stateful \
    Parameters=state=/run/stateful.state
  cluster group create follower
  cluster resource create follower-1 --group follower --type generic-script ScriptPath=/opt/follower
  cluster group depend follower stateful --same-node --primary
  cluster group online follower'
expect_order "+follower"
primary=$(on n1 cluster group show stateful -g OwnerNode)
within 30 group_is n1 follower online "$primary"
[ "$primary" = n1 ] && next=n2 || next=n1
within 30 group_is n1 stateful online
on n1 cluster promote stateful "$next"
expect_order "-follower +follower"
within 30 group_is n1 follower online "$next"
on n1 cluster group offline stateful
expect_order "-follower"
on n1 test ! -e /shared/unpromoted || wrong "the follower started or stopped beside a replica"

step "the providers' node loses power"
within 30 group_is n1 app online n1
on n1 cluster group owners disk n2
"$lab" kill n3
within 60 node_is n1 n3 unclean
on n1 cluster node confirm-down n3 --confirm=lab --yes
within 60 group_is n1 db online n2
within 60 order_ends_with_app
[ "$(on n1 grep -v -x -e -app /shared/order | xargs)" = "+disk +db +app" ] || wrong "the groups did not start in order"
on n1 grep -x -e -app /shared/order || wrong "app was not restarted"
